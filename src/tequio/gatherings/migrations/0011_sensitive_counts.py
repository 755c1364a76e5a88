"""Priority groups leave registrations for a count: of those who came, where a report has published it."""

from django.db import migrations, models

from tequio.people.migrations._groups import blank_groups, keep_counts


def count_apart(apps, schema_editor):
    Registration = apps.get_model("gatherings", "Registration")
    if not Registration.objects.exists():  # a new site never has the column
        return
    lists = Registration.objects.exclude(groups="").values("seating")
    for seating in apps.get_model("gatherings", "Seating").objects.filter(pk__in=lists).select_related("gathering"):
        people = Registration.objects.filter(seating=seating)
        if seating.gathering.state == "reported":
            people = people.filter(has_arrived=True)
        keep_counts(apps, "gathering", seating.gathering.public_id, list(people.values_list("groups", flat=True)))
    blank_groups(Registration, schema_editor)


class Migration(migrations.Migration):
    dependencies = [
        ("gatherings", "0010_lesson_reason"),
        ("people", "0020_sensitive_counts"),
    ]

    operations = [
        migrations.RunPython(count_apart, migrations.RunPython.noop),
        migrations.RemoveField(
            model_name="registration",
            name="groups",
        ),
        migrations.AddField(
            model_name="seating",
            name="asks_groups",
            field=models.BooleanField(default=False),
        ),
    ]
