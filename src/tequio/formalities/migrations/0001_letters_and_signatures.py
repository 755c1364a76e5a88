import django.db.models.deletion
import tequio.kit.ids
from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True

    dependencies = [
        ("files", "0003_cleaned_copies"),
        ("people", "0009_who_is_spoken_for"),
    ]

    operations = [
        migrations.CreateModel(
            name="Folio",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("year", models.PositiveSmallIntegerField()),
                ("number", models.PositiveIntegerField()),
                ("written", models.CharField(max_length=120)),
                ("about", models.CharField(max_length=160)),
                ("taken_at", models.DateTimeField()),
            ],
            options={
                "ordering": ["year", "number"],
            },
        ),
        migrations.CreateModel(
            name="Instrument",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("about", models.CharField(max_length=160)),
                ("title", models.CharField(max_length=500)),
                ("is_public", models.BooleanField(default=True)),
                ("is_final", models.BooleanField(default=False)),
                (
                    "state",
                    models.CharField(
                        choices=[("open", "Waiting for signatures"), ("complete", "Signing ended"), ("void", "Void")],
                        default="open",
                        max_length=8,
                    ),
                ),
                ("frozen_at", models.DateTimeField()),
                ("completed_at", models.DateTimeField(blank=True, null=True)),
                ("voided_at", models.DateTimeField(blank=True, null=True)),
                ("reason", models.TextField(blank=True)),
                (
                    "jurisdiction",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="instruments",
                        to="people.jurisdiction",
                    ),
                ),
                (
                    "keeper",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="people.office",
                    ),
                ),
                (
                    "pdf",
                    models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name="+", to="files.blob"),
                ),
                (
                    "signed",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="files.blob",
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="Letter",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                (
                    "direction",
                    models.CharField(choices=[("in", "Came in"), ("out", "Went out")], default="in", max_length=3),
                ),
                (
                    "state",
                    models.CharField(
                        choices=[("draft", "Draft"), ("filed", "In the register"), ("voided", "Voided")],
                        default="filed",
                        max_length=6,
                    ),
                ),
                ("number", models.CharField(blank=True, max_length=120, verbose_name="number")),
                ("number_key", models.TextField(blank=True)),
                ("subject", models.CharField(max_length=500)),
                ("place", models.CharField(blank=True, max_length=250)),
                ("dated_on", models.DateField(blank=True, null=True)),
                ("sender", models.CharField(blank=True, max_length=500)),
                ("addressee", models.CharField(blank=True, max_length=500)),
                ("text", models.TextField(blank=True)),
                ("legal_basis", models.TextField(blank=True)),
                ("copies", models.TextField(blank=True)),
                ("initials", models.CharField(blank=True, max_length=120)),
                ("is_public", models.BooleanField(default=False)),
                ("reason", models.TextField(blank=True)),
                ("withdrawal", models.TextField(blank=True)),
                ("revision", models.PositiveIntegerField(default=0)),
                (
                    "answers",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="replies",
                        to="formalities.letter",
                    ),
                ),
                (
                    "cited_in",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="cited",
                        to="formalities.letter",
                    ),
                ),
                (
                    "folio",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="letter",
                        to="formalities.folio",
                    ),
                ),
                (
                    "instrument",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="formalities.instrument",
                    ),
                ),
                (
                    "jurisdiction",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="letters", to="people.jurisdiction"
                    ),
                ),
                (
                    "office",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="people.office",
                    ),
                ),
                (
                    "scan",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="files.file",
                    ),
                ),
            ],
            options={
                "ordering": ["-dated_on", "-pk"],
            },
        ),
        migrations.CreateModel(
            name="Annex",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "file",
                    models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name="+", to="files.file"),
                ),
                (
                    "letter",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="annexes", to="formalities.letter"
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="LetterTemplate",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("name", models.CharField(max_length=250)),
                ("subject", models.CharField(max_length=500)),
                ("addressee", models.CharField(blank=True, max_length=500)),
                ("text", models.TextField()),
                ("legal_basis", models.TextField(blank=True)),
                ("copies", models.TextField(blank=True)),
                (
                    "jurisdiction",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="letter_templates",
                        to="people.jurisdiction",
                    ),
                ),
            ],
            options={
                "ordering": ["name", "pk"],
            },
        ),
        migrations.CreateModel(
            name="Routing",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("on", models.DateField()),
                ("time", models.TimeField(blank=True, null=True)),
                ("reason", models.TextField(blank=True)),
                ("noted_at", models.DateTimeField()),
                ("post", models.CharField(max_length=500)),
                ("instruction", models.TextField(blank=True)),
                ("due_on", models.DateField(blank=True, null=True)),
                ("seen_on", models.DateField(blank=True, null=True)),
                ("outcome", models.TextField(blank=True)),
                (
                    "corrects",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="correction",
                        to="formalities.routing",
                    ),
                ),
                (
                    "letter",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="routings", to="formalities.letter"
                    ),
                ),
                (
                    "office",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="people.office",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
                "abstract": False,
            },
        ),
        migrations.CreateModel(
            name="Stamp",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("on", models.DateField()),
                ("time", models.TimeField(blank=True, null=True)),
                ("reason", models.TextField(blank=True)),
                ("noted_at", models.DateTimeField()),
                ("office", models.CharField(max_length=250)),
                ("annexes", models.CharField(blank=True, max_length=250)),
                (
                    "corrects",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="correction",
                        to="formalities.stamp",
                    ),
                ),
                (
                    "letter",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="stamps", to="formalities.letter"
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
                "abstract": False,
            },
        ),
        migrations.CreateModel(
            name="Unit",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("name", models.CharField(max_length=250)),
                ("pattern", models.CharField(max_length=120)),
                ("digits", models.PositiveSmallIntegerField(default=3)),
                ("first_year", models.PositiveSmallIntegerField()),
                ("first_number", models.PositiveIntegerField(default=1)),
                (
                    "institution",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="issuing_units",
                        to="people.institution",
                    ),
                ),
            ],
            options={
                "ordering": ["name", "pk"],
            },
        ),
        migrations.AddField(
            model_name="letter",
            name="unit",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="letters",
                to="formalities.unit",
            ),
        ),
        migrations.AddField(
            model_name="folio",
            name="unit",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.PROTECT, related_name="folios", to="formalities.unit"
            ),
        ),
        migrations.CreateModel(
            name="Signatory",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("order", models.PositiveSmallIntegerField()),
                ("title", models.CharField(max_length=250)),
                ("institution", models.CharField(blank=True, max_length=250)),
                ("name", models.CharField(blank=True, max_length=200)),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("waiting", "Has not signed yet"),
                            ("platform", "Signed here, with a second step"),
                            ("pades", "Signed with a certificate"),
                            ("scan", "Signed by hand, on paper"),
                            ("declined", "Declined to sign"),
                            ("unsigned", "Did not sign"),
                        ],
                        default="waiting",
                        max_length=8,
                    ),
                ),
                ("settled_at", models.DateTimeField(blank=True, null=True)),
                ("reason", models.TextField(blank=True)),
                ("signed_on", models.DateField(blank=True, null=True)),
                ("certificate", models.JSONField(blank=True, default=dict)),
                (
                    "edition",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="files.blob",
                    ),
                ),
                (
                    "instrument",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="signatories",
                        to="formalities.instrument",
                    ),
                ),
                (
                    "noted_by",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="people.office",
                    ),
                ),
                (
                    "office",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="people.office",
                    ),
                ),
                (
                    "scan",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="files.file",
                    ),
                ),
            ],
            options={
                "ordering": ["order"],
                "constraints": [
                    models.UniqueConstraint(fields=("instrument", "order"), name="formalities_line_numbered_once")
                ],
            },
        ),
        migrations.AddIndex(
            model_name="letter",
            index=models.Index(fields=["jurisdiction", "number_key"], name="formalities_letter_number"),
        ),
        migrations.AddConstraint(
            model_name="folio",
            constraint=models.UniqueConstraint(fields=("unit", "year", "number"), name="formalities_folio_given_once"),
        ),
        migrations.AddConstraint(
            model_name="folio",
            constraint=models.UniqueConstraint(fields=("unit", "about"), name="formalities_folio_taken_once"),
        ),
    ]
