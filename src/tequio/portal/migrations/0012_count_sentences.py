"""Empty the sums, which lack what the sentence of a place needs: without them the whole tally is counted again."""

from typing import Any

from django.db import migrations


def delete_sums(apps: Any, editor: Any) -> None:
    apps.get_model("portal", "StateTally").objects.using(editor.connection.alias).delete()


class Migration(migrations.Migration):
    dependencies = [("portal", "0011_sentences_in_tally")]

    operations = [migrations.RunPython(delete_sums, migrations.RunPython.noop)]
