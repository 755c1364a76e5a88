"""Priority groups leave participants for a count, of the whole batches that were public."""

from django.db import migrations, models

from tequio.people.migrations._groups import LEAST, blank_groups, keep_counts


def count_apart(apps, schema_editor):
    Participant = apps.get_model("consultations", "Participant")
    if not Participant.objects.exists():  # a new site never has the column
        return
    rules = dict(apps.get_model("questionnaires", "Rules").objects.values_list("jurisdiction", "least"))
    calls = Participant.objects.exclude(groups="").values("consultation")
    for call in apps.get_model("consultations", "Consultation").objects.filter(pk__in=calls):
        said = list(Participant.objects.filter(consultation=call).order_by("pk").values_list("groups", flat=True))
        least = rules.get(call.jurisdiction_id, LEAST)
        keep_counts(apps, "consultation", call.public_id, said[: len(said) // least * least])
    blank_groups(Participant, schema_editor)


class Migration(migrations.Migration):
    dependencies = [
        ("consultations", "0005_withdrawn_surveys"),
        ("people", "0020_sensitive_counts"),
        ("questionnaires", "0005_corrections"),
    ]

    operations = [
        migrations.RunPython(count_apart, migrations.RunPython.noop),
        migrations.RemoveField(
            model_name="participant",
            name="groups",
        ),
        migrations.AddField(
            model_name="consultation",
            name="asks_groups",
            field=models.BooleanField(default=False),
        ),
    ]
