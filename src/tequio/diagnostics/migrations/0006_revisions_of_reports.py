"""A report on requests counts its changes, as all that is published does."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("diagnostics", "0005_withdrawn_diagnoses"),
    ]

    operations = [
        migrations.AddField(
            model_name="requestreport",
            name="revision",
            field=models.PositiveIntegerField(default=0),
        ),
    ]
