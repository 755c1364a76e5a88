"""Empty the sums, which know nothing of unreported steps: without them the whole tally is counted again."""

from typing import Any

from django.db import migrations


def delete_sums(apps: Any, editor: Any) -> None:
    apps.get_model("portal", "StateTally").objects.using(editor.connection.alias).delete()


class Migration(migrations.Migration):
    dependencies = [("portal", "0004_late_unreported")]

    operations = [migrations.RunPython(delete_sums, migrations.RunPython.noop)]
