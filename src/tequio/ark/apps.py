from django.apps import AppConfig


class ArkConfig(AppConfig):
    name = "tequio.ark"
    default_auto_field = "django.db.models.BigAutoField"
