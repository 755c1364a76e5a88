import django.db.models.deletion
import tequio.kit.ids
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("people", "0008_place_zone"),
    ]

    operations = [
        migrations.CreateModel(
            name="Population",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("name", models.CharField(max_length=160, verbose_name="name")),
                ("source", models.CharField(max_length=300, verbose_name="source")),
                ("total", models.PositiveIntegerField()),
                ("counts", models.JSONField(default=dict)),
                (
                    "jurisdiction",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="populations",
                        to="people.jurisdiction",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
    ]
