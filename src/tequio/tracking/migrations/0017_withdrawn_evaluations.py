"""An evaluation can be withdrawn, with a reason."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("tracking", "0016_what_successors_inherit"),
    ]

    operations = [
        migrations.AddField(
            model_name="evaluation",
            name="reason",
            field=models.TextField(blank=True),
        ),
        migrations.AlterField(
            model_name="evaluation",
            name="state",
            field=models.CharField(
                choices=[
                    ("draft", "Draft"),
                    ("open", "Open to its evaluators"),
                    ("published", "Published"),
                    ("withdrawn", "Evaluation withdrawn"),
                ],
                default="draft",
                max_length=10,
            ),
        ),
    ]
