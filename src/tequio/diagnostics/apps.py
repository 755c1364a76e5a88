from django.apps import AppConfig


class DiagnosticsConfig(AppConfig):
    name = "tequio.diagnostics"
    default_auto_field = "django.db.models.BigAutoField"
