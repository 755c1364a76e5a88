"""A diagnosis can be withdrawn. No table changes."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("diagnostics", "0004_labels"),
    ]

    operations = [
        migrations.AlterField(
            model_name="diagnosis",
            name="state",
            field=models.CharField(
                choices=[
                    ("draft", "Draft"),
                    ("asking", "Receiving answers"),
                    ("published", "Published"),
                    ("withdrawn", "Withdrawn"),
                ],
                default="draft",
                max_length=10,
            ),
        ),
    ]
