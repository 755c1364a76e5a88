"""A survey of plain language or a programme can be withdrawn, with a reason."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("consultations", "0004_withdrawn_calls"),
    ]

    operations = [
        migrations.AddField(
            model_name="claritysurvey",
            name="reason",
            field=models.TextField(blank=True),
        ),
        migrations.AddField(
            model_name="claritysurvey",
            name="state",
            field=models.CharField(
                choices=[("draft", "Draft"), ("published", "Published"), ("withdrawn", "Withdrawn")],
                default="published",
                max_length=10,
            ),
        ),
        migrations.AddField(
            model_name="programme",
            name="reason",
            field=models.TextField(blank=True),
        ),
        migrations.AddField(
            model_name="programme",
            name="state",
            field=models.CharField(
                choices=[("draft", "Draft"), ("published", "Published"), ("withdrawn", "Withdrawn")],
                default="published",
                max_length=10,
            ),
        ),
    ]
