import django.db.models.deletion
import tequio.kit.ids
from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True

    dependencies = [
        ("people", "0009_who_is_spoken_for"),
        ("questionnaires", "0002_whole_questionnaires"),
    ]

    operations = [
        migrations.CreateModel(
            name="Consultation",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("title", models.CharField(max_length=200)),
                ("purpose", models.TextField()),
                ("audience", models.CharField(max_length=200)),
                ("channels", models.JSONField(default=list)),
                ("directions", models.TextField(blank=True)),
                ("opens_on", models.DateField()),
                ("closes_on", models.DateField()),
                ("takes_proposals", models.BooleanField(default=False)),
                ("invited", models.PositiveIntegerField(blank=True, null=True)),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("draft", "Draft"),
                            ("public", "Public"),
                            ("closed", "Closed early"),
                            ("concluded", "Results published"),
                        ],
                        default="draft",
                        max_length=10,
                    ),
                ),
                ("moves", models.JSONField(blank=True, default=list)),
                ("reason", models.TextField(blank=True)),
                ("revision", models.PositiveIntegerField(default=0)),
                ("conclusions", models.TextField(blank=True)),
                ("decision", models.TextField(blank=True)),
                ("results", models.JSONField(blank=True, default=dict)),
                ("concluded_on", models.DateField(blank=True, null=True)),
                (
                    "jurisdiction",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="consultations",
                        to="people.jurisdiction",
                    ),
                ),
                (
                    "population",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="people.population",
                    ),
                ),
                (
                    "questionnaire",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="consultation",
                        to="questionnaires.questionnaire",
                    ),
                ),
            ],
            options={
                "ordering": ["-closes_on", "-pk"],
            },
        ),
        migrations.CreateModel(
            name="Need",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("title", models.CharField(max_length=200)),
                (
                    "mechanism",
                    models.CharField(
                        choices=[
                            ("coded", "Open answers, read and sorted"),
                            ("chosen", "A question with options"),
                            ("gathering", "A forum, table or workshop"),
                            ("interviews", "Interviews or calls"),
                            ("networks", "Social networks"),
                            ("requests", "Requests for information"),
                        ],
                        default="coded",
                        max_length=12,
                    ),
                ),
                ("question", models.SlugField(blank=True, max_length=60)),
                ("option", models.CharField(blank=True, max_length=120)),
                ("stated", models.PositiveIntegerField(blank=True, null=True)),
                (
                    "consultation",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="needs",
                        to="consultations.consultation",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Quotation",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("text", models.TextField()),
                ("is_public", models.BooleanField(default=False)),
                (
                    "answer",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="quotation",
                        to="questionnaires.answer",
                    ),
                ),
                (
                    "consultation",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="quotations",
                        to="consultations.consultation",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Reading",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "answer",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="reading", to="questionnaires.answer"
                    ),
                ),
                ("needs", models.ManyToManyField(related_name="readings", to="consultations.need")),
            ],
        ),
    ]
