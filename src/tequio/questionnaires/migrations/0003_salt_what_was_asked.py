"""Questionnaires from before take their salt from the site's key: an old copy, restored again, rounds alike."""

from typing import Any

from django.db import migrations
from django.utils.crypto import salted_hmac


def salt_questionnaires(apps: Any, schema_editor: Any) -> None:
    """Give each its own."""
    found = apps.get_model("questionnaires", "Questionnaire").objects.using(schema_editor.connection.alias)
    for key, public_id in list(found.values_list("pk", "public_id")):
        salt = salted_hmac("tequio.questionnaires.salt", public_id, algorithm="sha256").hexdigest()[:43]
        found.filter(pk=key).update(salt=salt)


class Migration(migrations.Migration):
    dependencies = [("questionnaires", "0002_whole_questionnaires")]

    operations = [migrations.RunPython(salt_questionnaires, migrations.RunPython.noop)]
