"""A call to civil society has a state, since it can be withdrawn."""

from django.db import migrations, models


def give_states(apps, schema_editor):
    appeals = apps.get_model("forum", "Appeal").objects.using(schema_editor.connection.alias)
    if appeals.exists():  # a new database is made as it is today, without the former column
        appeals.filter(is_public=True).update(state="published")


class Migration(migrations.Migration):
    dependencies = [("forum", "0006_roll_corrections")]

    operations = [
        migrations.AddField(
            model_name="appeal",
            name="state",
            field=models.CharField(
                choices=[("draft", "Draft"), ("published", "Published"), ("withdrawn", "Withdrawn")],
                default="draft",
                max_length=10,
            ),
        ),
        migrations.RunPython(give_states),
        migrations.RemoveField(model_name="appeal", name="is_public"),
    ]
