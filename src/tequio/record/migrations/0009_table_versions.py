"""The table of kit/versions.py. It has no model: no backup or ark holds it."""

from django.db import migrations


def mark_filled_tables(apps, editor):
    """A table without a version is taken to be empty."""
    with editor.connection.cursor() as cursor:
        for name in editor.connection.introspection.table_names(cursor):
            cursor.execute(
                f"INSERT INTO record_tableversion SELECT %s, 1 WHERE EXISTS (SELECT 1 FROM {editor.quote_name(name)})"
                " ON CONFLICT DO NOTHING",
                [name],
            )


class Migration(migrations.Migration):
    dependencies = [("record", "0008_partners")]

    operations = [
        migrations.RunSQL(
            "CREATE TABLE IF NOT EXISTS record_tableversion (name varchar(100) PRIMARY KEY, version bigint NOT NULL)",
            migrations.RunSQL.noop,
        ),
        migrations.RunPython(mark_filled_tables, migrations.RunPython.noop),
    ]
