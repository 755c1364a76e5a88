"""The counts that take the place of sensitive answers."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("people", "0019_rights_requests"),
        ("record", "0009_table_versions"),
    ]

    operations = [
        migrations.CreateModel(
            name="SensitiveCount",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("subject", models.CharField(max_length=160)),
                ("question", models.CharField(max_length=80)),
                ("people", models.PositiveIntegerField(default=0)),
                ("counts", models.JSONField(default=dict)),
                ("batch", models.TextField(blank=True)),
                ("asked_on", models.DateField(blank=True, null=True)),
            ],
            options={
                "constraints": [
                    models.UniqueConstraint(fields=("subject", "question"), name="people_sensitive_count_once")
                ],
            },
        ),
    ]
