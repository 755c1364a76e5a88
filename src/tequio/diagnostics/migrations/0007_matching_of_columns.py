"""An import of requests keeps, sealed, what is asked about its columns."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("diagnostics", "0006_revisions_of_reports"),
    ]

    operations = [
        migrations.AddField(
            model_name="requestimport",
            name="matching",
            field=models.TextField(blank=True, default=""),
        ),
    ]
