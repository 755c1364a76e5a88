"""A call can be withdrawn."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("consultations", "0003_labels"),
    ]

    operations = [
        migrations.AlterField(
            model_name="consultation",
            name="state",
            field=models.CharField(
                choices=[
                    ("draft", "Draft"),
                    ("public", "Called in public"),
                    ("closed", "Closed early"),
                    ("concluded", "Results published"),
                    ("withdrawn", "Consultation withdrawn"),
                ],
                default="draft",
                max_length=10,
            ),
        ),
    ]
