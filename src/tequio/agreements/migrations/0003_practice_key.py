from django.db import migrations, models

import tequio.kit.ids


def give_keys(apps, schema_editor):
    for practice in apps.get_model("agreements", "Practice").objects.using(schema_editor.connection.alias):
        practice.key = tequio.kit.ids.public_id()
        practice.save(update_fields=["key"])


class Migration(migrations.Migration):
    dependencies = [("agreements", "0002_pledge_revision")]

    operations = [
        migrations.AddField(
            model_name="practice",
            name="key",
            field=models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10),
        ),
        migrations.RunPython(give_keys, migrations.RunPython.noop),
    ]
