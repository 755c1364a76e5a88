import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("people", "0003_directories"), ("plans", "0012_what_successors_inherit")]

    operations = [
        migrations.AddField(
            model_name="milestone",
            name="is_single_step",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.CreateModel(
            name="ExtraSection",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("order", models.PositiveSmallIntegerField(default=0)),
                ("heading", models.TextField(verbose_name="heading")),
                ("text", models.TextField(verbose_name="text")),
                (
                    "commitment",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="sections", to="plans.commitment"
                    ),
                ),
            ],
            options={"ordering": ["order", "pk"]},
        ),
        migrations.CreateModel(
            name="FormRules",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("default_form", models.CharField(blank=True, default="plain", max_length=40)),
                ("is_strict", models.BooleanField(default=False)),
                (
                    "jurisdiction",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="form_rules", to="people.jurisdiction"
                    ),
                ),
            ],
            options={"verbose_name_plural": "form rules"},
        ),
    ]
