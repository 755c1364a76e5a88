import django.db.models.deletion
import tequio.kit.ids
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("gatherings", "0001_meetings_and_lessons"),
    ]

    operations = [
        migrations.CreateModel(
            name="Registration",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("sector", models.CharField(blank=True, max_length=16)),
                ("sex", models.CharField(blank=True, max_length=8)),
                ("municipality", models.CharField(blank=True, max_length=120)),
                ("groups", models.CharField(blank=True, max_length=250)),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                (
                    "standing",
                    models.CharField(
                        choices=[
                            ("placed", "Has a place"),
                            ("waiting", "On the waiting list"),
                            ("walk-in", "Came without registering"),
                        ],
                        max_length=8,
                    ),
                ),
                ("name", models.CharField(blank=True, max_length=120)),
                ("plain_name", models.TextField(blank=True)),
                ("email", models.EmailField(blank=True, max_length=254)),
                ("language", models.CharField(blank=True, max_length=10)),
                ("needs", models.CharField(blank=True, max_length=500)),
                ("code", models.CharField(blank=True, max_length=6)),
                ("has_arrived", models.BooleanField(default=False)),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="RegistrationLink",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("token_hash", models.CharField(max_length=64, unique=True)),
                (
                    "registration",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="links", to="gatherings.registration"
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="Seating",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("places", models.PositiveIntegerField()),
                ("closes_on", models.DateField()),
                ("keep_days", models.PositiveSmallIntegerField(default=30)),
                ("erased_at", models.DateTimeField(blank=True, null=True)),
                (
                    "gathering",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="seating", to="gatherings.gathering"
                    ),
                ),
            ],
        ),
        migrations.AddField(
            model_name="registration",
            name="seating",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.CASCADE, related_name="registrations", to="gatherings.seating"
            ),
        ),
        migrations.CreateModel(
            name="Table",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("number", models.PositiveSmallIntegerField()),
                ("theme", models.CharField(max_length=250)),
                ("inputs", models.TextField(blank=True)),
                ("conclusions", models.TextField(blank=True)),
                ("proposals", models.TextField(blank=True)),
                ("wording", models.TextField(blank=True)),
                ("is_public", models.BooleanField(default=False)),
                ("reason", models.TextField(blank=True)),
                ("revision", models.PositiveIntegerField(default=0)),
                (
                    "gathering",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="tables", to="gatherings.gathering"
                    ),
                ),
            ],
            options={
                "ordering": ["number"],
            },
        ),
        migrations.AddField(
            model_name="registration",
            name="table",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="+",
                to="gatherings.table",
            ),
        ),
        migrations.AddConstraint(
            model_name="table",
            constraint=models.UniqueConstraint(fields=("gathering", "number"), name="gatherings_table_numbered_once"),
        ),
        migrations.AddIndex(
            model_name="registration",
            index=models.Index(fields=["seating", "standing"], name="gatherings_standing"),
        ),
        migrations.AddConstraint(
            model_name="registration",
            constraint=models.UniqueConstraint(
                condition=models.Q(("code", ""), _negated=True), fields=("seating", "code"), name="gatherings_code"
            ),
        ),
    ]
