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
            name="Diagnosis",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("title", models.CharField(max_length=200)),
                ("scope", models.TextField()),
                ("starts_on", models.DateField()),
                ("ends_on", models.DateField()),
                ("caveat", models.TextField(blank=True)),
                ("theory", models.TextField(blank=True)),
                ("closes_on", models.DateField()),
                ("reminder_days", models.PositiveSmallIntegerField(default=7)),
                ("topics_code", models.CharField(blank=True, max_length=60)),
                ("reasons_code", models.CharField(blank=True, max_length=60)),
                ("topic_names", models.JSONField(blank=True, default=dict)),
                ("figures", models.JSONField(blank=True, default=list)),
                (
                    "state",
                    models.CharField(
                        choices=[("draft", "Draft"), ("asking", "Gathering answers"), ("published", "Published")],
                        default="draft",
                        max_length=10,
                    ),
                ),
                ("reason", models.TextField(blank=True)),
                ("revision", models.PositiveIntegerField(default=0)),
                (
                    "jurisdiction",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="diagnoses", to="people.jurisdiction"
                    ),
                ),
                (
                    "questionnaire",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.PROTECT, related_name="+", to="questionnaires.questionnaire"
                    ),
                ),
            ],
            options={
                "ordering": ["-ends_on", "-pk"],
            },
        ),
        migrations.CreateModel(
            name="Area",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("name", models.CharField(max_length=200)),
                ("activated_on", models.DateField(blank=True, null=True)),
                ("letter", models.CharField(blank=True, max_length=200)),
                (
                    "comptroller",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="+", to="people.institution"
                    ),
                ),
                (
                    "diagnosis",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="areas", to="diagnostics.diagnosis"
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Note",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                (
                    "kind",
                    models.CharField(
                        choices=[
                            ("source", "Source that was reviewed"),
                            ("finding", "Finding"),
                            ("practice", "Good practice"),
                        ],
                        max_length=8,
                    ),
                ),
                ("title", models.CharField(max_length=200)),
                ("text", models.TextField(blank=True)),
                ("url", models.URLField(blank=True, max_length=500)),
                (
                    "diagnosis",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="notes", to="diagnostics.diagnosis"
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Recipient",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("name", models.CharField(max_length=200)),
                ("email", models.EmailField(blank=True, max_length=254)),
                ("salt", models.CharField(default=tequio.kit.ids.public_id, max_length=10)),
                ("written_on", models.DateField(blank=True, null=True)),
                ("reminders", models.PositiveSmallIntegerField(default=0)),
                ("answered_on", models.DateField(blank=True, null=True)),
                (
                    "channel",
                    models.CharField(
                        blank=True,
                        choices=[("web", "On the site"), ("paper", "On paper, typed in by staff")],
                        max_length=8,
                    ),
                ),
                ("duplicates", models.PositiveIntegerField(default=0)),
                (
                    "area",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="recipients", to="diagnostics.area"
                    ),
                ),
                (
                    "institution",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="people.institution",
                    ),
                ),
                (
                    "response",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="questionnaires.response",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Recommendation",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("topic", models.CharField(max_length=200)),
                ("text", models.TextField()),
                (
                    "order",
                    models.CharField(
                        choices=[
                            ("federal", "Federal government"),
                            ("state", "State government"),
                            ("municipal", "Municipal government"),
                        ],
                        max_length=10,
                    ),
                ),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("made", "Made"),
                            ("accepted", "Accepted"),
                            ("in-progress", "In progress"),
                            ("fulfilled", "Fulfilled"),
                            ("declined", "Declined"),
                        ],
                        default="made",
                        max_length=12,
                    ),
                ),
                (
                    "diagnosis",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="recommendations",
                        to="diagnostics.diagnosis",
                    ),
                ),
                (
                    "institution",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="people.institution",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
    ]
