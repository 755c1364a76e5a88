import django.db.models.deletion
import tequio.kit.secret
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("people", "0009_who_is_spoken_for"),
        ("questionnaires", "0001_questions_versions_and_answers"),
    ]

    operations = [
        migrations.AddField(
            model_name="question",
            name="rows",
            field=models.JSONField(blank=True, default=list),
        ),
        migrations.AddField(
            model_name="question",
            name="translations",
            field=models.JSONField(blank=True, default=dict),
        ),
        migrations.AddField(
            model_name="questionnaire",
            name="asks_profile",
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name="questionnaire",
            name="naming",
            field=models.CharField(
                choices=[
                    ("anonymous", "Anonymous: no name is asked"),
                    ("optional", "With a name, if they wish"),
                    ("named", "With their name"),
                ],
                default="anonymous",
                max_length=10,
            ),
        ),
        migrations.AddField(
            model_name="questionnaire",
            name="population",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to="people.population",
            ),
        ),
        migrations.AddField(
            model_name="questionnaire",
            name="retention_days",
            field=models.PositiveIntegerField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name="questionnaire",
            name="salt",
            field=models.CharField(default=tequio.kit.secret.make, editable=False, max_length=43),
        ),
        migrations.AddField(
            model_name="questionnaire",
            name="shows_results",
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name="response",
            name="channel",
            field=models.CharField(
                choices=[("web", "On the site"), ("paper", "On paper, typed in by staff")], default="web", max_length=8
            ),
        ),
        migrations.AddField(
            model_name="response",
            name="entered_by",
            field=models.ForeignKey(
                blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name="+", to="people.office"
            ),
        ),
        migrations.AddField(
            model_name="response",
            name="erased_at",
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name="response",
            name="fingerprint",
            field=models.CharField(blank=True, db_index=True, max_length=64),
        ),
        migrations.AddField(
            model_name="response",
            name="groups",
            field=models.CharField(blank=True, max_length=250),
        ),
        migrations.AddField(
            model_name="response",
            name="is_distinct",
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name="response",
            name="language",
            field=models.CharField(blank=True, max_length=20),
        ),
        migrations.AddField(
            model_name="response",
            name="merge_number",
            field=models.PositiveIntegerField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name="response",
            name="merged_at",
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name="response",
            name="merged_into",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="duplicates",
                to="questionnaires.response",
            ),
        ),
        migrations.AddField(
            model_name="response",
            name="municipality",
            field=models.CharField(blank=True, max_length=120),
        ),
        migrations.AddField(
            model_name="response",
            name="name",
            field=models.CharField(blank=True, max_length=120),
        ),
        migrations.AddField(
            model_name="response",
            name="sector",
            field=models.CharField(blank=True, max_length=16),
        ),
        migrations.AddField(
            model_name="response",
            name="sex",
            field=models.CharField(blank=True, max_length=8),
        ),
        migrations.AddField(
            model_name="section",
            name="shown_if",
            field=models.JSONField(blank=True, default=dict),
        ),
        migrations.AddField(
            model_name="section",
            name="translations",
            field=models.JSONField(blank=True, default=dict),
        ),
        migrations.AddField(
            model_name="version",
            name="languages",
            field=models.JSONField(blank=True, default=list),
        ),
        migrations.AlterField(
            model_name="question",
            name="kind",
            field=models.CharField(
                choices=[
                    ("short", "Short text"),
                    ("long", "Long text"),
                    ("number", "Number"),
                    ("money", "Amount of money"),
                    ("yes-no", "Yes or no"),
                    ("single", "One of several options"),
                    ("multiple", "Several options"),
                    ("date", "Day"),
                    ("month", "Month"),
                    ("evidence", "File or address"),
                    ("ranking", "Options put in order"),
                    ("matrix", "The same options for several rows"),
                    ("scale", "A point on a scale"),
                    ("location", "A location"),
                ],
                max_length=10,
                verbose_name="what it takes",
            ),
        ),
        migrations.CreateModel(
            name="PurgeNotice",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("days", models.PositiveIntegerField()),
                ("starts_on", models.DateField()),
                (
                    "questionnaire",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to="questionnaires.questionnaire"
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="Rules",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("most_per_hour", models.PositiveIntegerField(default=300)),
                ("least", models.PositiveSmallIntegerField(default=5)),
                (
                    "jurisdiction",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to="people.jurisdiction"
                    ),
                ),
            ],
            options={
                "verbose_name_plural": "rules",
            },
        ),
        migrations.CreateModel(
            name="Snapshot",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("erased", models.JSONField(blank=True, default=dict)),
                ("shown", models.JSONField(blank=True, default=dict)),
                ("through_at", models.DateTimeField(blank=True, null=True)),
                ("through_key", models.BigIntegerField(default=0)),
                ("revision", models.PositiveIntegerField(default=0)),
                ("shown_revision", models.PositiveIntegerField(default=0)),
                (
                    "questionnaire",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to="questionnaires.questionnaire"
                    ),
                ),
            ],
        ),
    ]
