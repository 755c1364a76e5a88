from django.db import migrations


def make_places_strict(apps, _editor):
    """Places that exist go on refusing what a form lacks, and choosing the form of each commitment."""
    rules = apps.get_model("plans", "FormRules").objects
    for key in apps.get_model("people", "Jurisdiction").objects.values_list("pk", flat=True):
        rules.get_or_create(jurisdiction_id=key, defaults={"is_strict": True, "default_form": ""})


class Migration(migrations.Migration):
    dependencies = [("plans", "0013_plain_form")]

    operations = [migrations.RunPython(make_places_strict, migrations.RunPython.noop)]
