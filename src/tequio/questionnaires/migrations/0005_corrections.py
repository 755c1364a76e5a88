"""A response may correct an earlier one, with a reason."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("questionnaires", "0004_labels"),
    ]

    operations = [
        migrations.AddField(
            model_name="response",
            name="corrects",
            field=models.OneToOneField(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="correction",
                to="questionnaires.response",
            ),
        ),
        migrations.AddField(
            model_name="response",
            name="reason",
            field=models.TextField(blank=True),
        ),
    ]
