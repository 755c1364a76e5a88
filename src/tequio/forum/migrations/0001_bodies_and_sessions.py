import django.db.models.deletion
import tequio.kit.clock
import tequio.kit.ids
from django.db import migrations, models


class Migration(migrations.Migration):
    initial = True

    dependencies = [
        ("files", "0003_cleaned_copies"),
        ("formalities", "0001_letters_and_signatures"),
        ("gatherings", "0003_minutes_and_dialogues"),
        ("people", "0009_who_is_spoken_for"),
        ("plans", "0010_a_baseline_that_was_guessed"),
    ]

    operations = [
        migrations.CreateModel(
            name="Body",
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
                            ("secretariat", "Technical secretariat"),
                            ("coalition", "Coalition"),
                            ("committee", "Coordinating committee"),
                            ("working-group", "Working group"),
                            ("commission", "Working commission"),
                            ("monitoring", "Monitoring body"),
                            ("jury", "Jury"),
                            ("core", "Civil-society core"),
                            ("national", "National coordination space"),
                        ],
                        max_length=16,
                        verbose_name="kind",
                    ),
                ),
                ("name", models.CharField(max_length=250, verbose_name="name")),
                ("short_name", models.CharField(blank=True, max_length=60, verbose_name="short name")),
                ("purpose", models.TextField(blank=True, verbose_name="what for")),
                ("tasks", models.TextField(blank=True)),
                ("founded_on", models.DateField(blank=True, null=True)),
                ("dissolved_on", models.DateField(blank=True, null=True)),
                ("is_public", models.BooleanField(default=False)),
                ("changes", models.JSONField(blank=True, default=list)),
                ("revision", models.PositiveIntegerField(default=0)),
                (
                    "quorum",
                    models.CharField(
                        choices=[
                            ("any", "Whoever is present"),
                            ("third", "At least a third of the seats"),
                            ("half", "At least half of the seats"),
                            ("majority", "More than half of the seats"),
                            ("two-thirds", "At least two thirds of the seats"),
                            ("three-quarters", "At least three quarters of the seats"),
                            ("all", "All the seats"),
                        ],
                        default="majority",
                        max_length=16,
                    ),
                ),
                (
                    "second_quorum",
                    models.CharField(
                        choices=[
                            ("any", "Whoever is present"),
                            ("third", "At least a third of the seats"),
                            ("half", "At least half of the seats"),
                            ("majority", "More than half of the seats"),
                            ("two-thirds", "At least two thirds of the seats"),
                            ("three-quarters", "At least three quarters of the seats"),
                            ("all", "All the seats"),
                        ],
                        default="third",
                        max_length=16,
                    ),
                ),
                (
                    "majority",
                    models.CharField(
                        choices=[
                            ("simple", "More votes in favour than against"),
                            ("present", "More than half of those present who may vote"),
                            ("two-thirds", "At least two thirds of those present who may vote"),
                            ("seats", "More than half of all the seats that have a vote"),
                            ("unanimity", "All those present who may vote"),
                        ],
                        default="present",
                        max_length=16,
                    ),
                ),
                (
                    "tie",
                    models.CharField(
                        choices=[
                            ("fails", "A tie does not approve"),
                            ("casting", "Whoever presides has the casting vote"),
                        ],
                        default="fails",
                        max_length=16,
                    ),
                ),
                ("remote_counts", models.BooleanField(default=True)),
                ("recused_counts", models.BooleanField(default=True)),
                ("notice_days", models.PositiveSmallIntegerField(default=5)),
                ("urgent_notice_days", models.PositiveSmallIntegerField(default=2)),
                ("second_notice_days", models.PositiveSmallIntegerField(default=1)),
                ("notice_in_working_days", models.BooleanField(default=True)),
                ("most_absences", models.PositiveSmallIntegerField(default=3)),
                ("after_absences", models.CharField(blank=True, max_length=500)),
                ("term_months", models.PositiveSmallIntegerField(blank=True, null=True)),
                ("most_renewals", models.PositiveSmallIntegerField(blank=True, null=True)),
                ("renewal_conditions", models.CharField(blank=True, max_length=500)),
                (
                    "commitment",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="plans.commitment",
                    ),
                ),
                ("joined", models.ManyToManyField(blank=True, related_name="spaces", to="forum.body")),
                (
                    "jurisdiction",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="bodies", to="people.jurisdiction"
                    ),
                ),
                (
                    "parent",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="commissions",
                        to="forum.body",
                    ),
                ),
                (
                    "secretary",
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
                "ordering": ["name", "pk"],
            },
        ),
        migrations.CreateModel(
            name="Appeal",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("title", models.CharField(max_length=250)),
                ("text", models.TextField()),
                ("legal_basis", models.TextField(blank=True)),
                ("closes_on", models.DateField(blank=True, null=True)),
                ("is_public", models.BooleanField(default=False)),
                ("reason", models.TextField(blank=True)),
                ("revision", models.PositiveIntegerField(default=0)),
                (
                    "body",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="appeals", to="forum.body"
                    ),
                ),
            ],
            options={
                "ordering": ["-pk"],
            },
        ),
        migrations.CreateModel(
            name="Interest",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("applicant", models.CharField(max_length=250)),
                ("signatories", models.PositiveIntegerField()),
                ("legal_basis", models.TextField(blank=True)),
                ("dated_on", models.DateField()),
                ("is_listed", models.BooleanField(default=False)),
                ("contact", models.CharField(blank=True, max_length=250)),
                ("email", models.EmailField(blank=True, max_length=254)),
                ("message", models.TextField(blank=True)),
                ("language", models.CharField(blank=True, max_length=10)),
                (
                    "answer",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="formalities.letter",
                    ),
                ),
                (
                    "appeal",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="interests", to="forum.appeal"
                    ),
                ),
                (
                    "letter",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="formalities.letter",
                    ),
                ),
                (
                    "mailed",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="formalities.letter",
                    ),
                ),
            ],
            options={
                "ordering": ["-dated_on", "-pk"],
            },
        ),
        migrations.CreateModel(
            name="Item",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("order", models.PositiveSmallIntegerField()),
                (
                    "kind",
                    models.CharField(
                        choices=[
                            ("roll", "Roll call and declaration of quorum"),
                            ("proposals", "Proposal of general matters"),
                            ("agenda", "Reading and approval of the agenda"),
                            ("specific", "Specific matters"),
                            ("general", "General matters"),
                            ("act", "Reading, approval and signature of the act"),
                            ("other", "Other"),
                        ],
                        default="other",
                        max_length=10,
                    ),
                ),
                ("text", models.TextField(verbose_name="what")),
                ("presenter", models.CharField(blank=True, max_length=250, verbose_name="who presents it")),
                ("matter", models.CharField(blank=True, db_index=True, max_length=160)),
                ("is_withdrawn", models.BooleanField(default=False)),
                (
                    "parent",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="children",
                        to="forum.item",
                    ),
                ),
            ],
            options={
                "ordering": ["order", "pk"],
            },
        ),
        migrations.CreateModel(
            name="Paper",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("title", models.CharField(max_length=250, verbose_name="title")),
                ("url", models.CharField(blank=True, max_length=500)),
                (
                    "file",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="files.file",
                    ),
                ),
                (
                    "item",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="papers",
                        to="forum.item",
                    ),
                ),
                (
                    "letter",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="formalities.letter",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Agreement",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("key", models.CharField(max_length=64)),
                ("number", models.PositiveSmallIntegerField()),
                (
                    "kind",
                    models.CharField(
                        choices=[("decision", "Decision"), ("informative", "Informative")],
                        max_length=12,
                        verbose_name="kind",
                    ),
                ),
                ("text", models.TextField(verbose_name="what was agreed")),
                ("due_on", models.DateField(blank=True, null=True, verbose_name="due")),
                ("observations_until", models.DateField(blank=True, null=True, verbose_name="observations until")),
                ("is_struck", models.BooleanField(default=False)),
                ("cites", models.ManyToManyField(blank=True, related_name="cited_by", to="forum.agreement")),
                (
                    "responsible",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="people.institution",
                    ),
                ),
                (
                    "item",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="agreements",
                        to="forum.item",
                    ),
                ),
                ("papers", models.ManyToManyField(blank=True, related_name="agreements", to="forum.paper")),
            ],
            options={
                "ordering": ["number", "pk"],
            },
        ),
        migrations.CreateModel(
            name="Reform",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("title", models.CharField(max_length=250)),
                ("considerations", models.TextField(blank=True)),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("study", "Under study"),
                            ("presented", "Presented to the body"),
                            ("concluded", "Concluded"),
                            ("dropped", "Given up"),
                        ],
                        default="study",
                        max_length=10,
                    ),
                ),
                ("is_public", models.BooleanField(default=False)),
                ("revision", models.PositiveIntegerField(default=0)),
                ("changed_on", models.DateField()),
                (
                    "body",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="reforms", to="forum.body"
                    ),
                ),
                ("meetings", models.ManyToManyField(blank=True, related_name="reforms", to="gatherings.gathering")),
            ],
            options={
                "ordering": ["-pk"],
            },
        ),
        migrations.CreateModel(
            name="ReformTopic",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("number", models.PositiveSmallIntegerField()),
                ("text", models.TextField()),
                ("proposal", models.TextField(blank=True)),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("open", "To be discussed"),
                            ("taken", "It goes into the rules"),
                            ("set-aside", "Set aside"),
                        ],
                        default="open",
                        max_length=10,
                    ),
                ),
                (
                    "reform",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="topics", to="forum.reform"
                    ),
                ),
            ],
            options={
                "ordering": ["number"],
            },
        ),
        migrations.CreateModel(
            name="Rotation",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("months", models.PositiveSmallIntegerField(default=6)),
                ("duties", models.TextField(blank=True)),
                ("reason", models.TextField(blank=True)),
                ("revision", models.PositiveIntegerField(default=0)),
                ("changed_at", models.DateTimeField()),
                (
                    "body",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.PROTECT, related_name="rotation", to="forum.body"
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="Seat",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("order", models.PositiveSmallIntegerField(default=0)),
                ("label", models.CharField(max_length=250, verbose_name="seat")),
                (
                    "sector",
                    models.CharField(
                        choices=[
                            ("government", "Government"),
                            ("autonomous", "Autonomous body"),
                            ("oversight", "Oversight body for transparency"),
                            ("civil-society", "Civil society"),
                            ("academia", "Academia"),
                            ("private", "Private sector"),
                            ("citizens", "Citizens"),
                            ("students", "Students"),
                            ("international", "International"),
                            ("media", "Media"),
                        ],
                        max_length=16,
                        verbose_name="sector",
                    ),
                ),
                ("presides", models.BooleanField(default=False)),
                ("facilitates", models.BooleanField(default=False)),
                ("counts", models.BooleanField(default=True)),
                ("has_vote", models.BooleanField(default=True)),
                ("starts_on", models.DateField(blank=True, null=True, verbose_name="from")),
                ("ends_on", models.DateField(blank=True, null=True, verbose_name="until")),
                (
                    "body",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="seats", to="forum.body"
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
                "ordering": ["order", "pk"],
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
                            ("milestone", "A milestone is set"),
                            ("reached", "A milestone is reached"),
                            ("withdrawn", "A milestone is withdrawn"),
                            ("progress", "Progress"),
                            ("observation", "Observation"),
                            ("reported", "Reported as fulfilled"),
                            ("fulfilled", "Closed as fulfilled"),
                            ("dropped", "Left without effect"),
                            ("pending", "It is pending again"),
                        ],
                        max_length=12,
                    ),
                ),
                ("text", models.TextField()),
                ("proof", models.URLField(blank=True, max_length=500, verbose_name="where it can be seen")),
                ("at", models.DateTimeField()),
                ("on", models.DateField(blank=True, null=True)),
                ("is_late", models.BooleanField(default=False)),
                (
                    "agreement",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="notes", to="forum.agreement"
                    ),
                ),
                (
                    "decision",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="forum.agreement",
                    ),
                ),
                (
                    "ends",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="ended_by",
                        to="forum.note",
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
                    "seat",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="forum.seat",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Holder",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                (
                    "capacity",
                    models.CharField(
                        choices=[
                            ("titular", "Titular"),
                            ("substitute", "Substitute"),
                            ("facilitation", "Facilitation"),
                            ("guest", "Guest"),
                            ("presenter", "Presenter"),
                        ],
                        max_length=12,
                    ),
                ),
                ("title", models.CharField(max_length=250, verbose_name="post")),
                ("name", models.CharField(blank=True, max_length=200, verbose_name="name")),
                (
                    "sex",
                    models.CharField(
                        choices=[
                            ("women", "Women"),
                            ("men", "Men"),
                            ("other", "Another identity"),
                            ("unsaid", "Not said"),
                        ],
                        default="unsaid",
                        max_length=8,
                        verbose_name="sex",
                    ),
                ),
                ("email", models.EmailField(blank=True, max_length=254, verbose_name="e-mail")),
                ("since", models.DateTimeField(blank=True, null=True)),
                ("ended_at", models.DateTimeField(blank=True, null=True)),
                ("term_ends_on", models.DateField(blank=True, null=True)),
                ("letter_number", models.CharField(blank=True, max_length=120)),
                ("named_on", models.DateField(blank=True, null=True)),
                ("named_by", models.CharField(blank=True, max_length=250)),
                ("basis", models.CharField(blank=True, max_length=500)),
                ("reason", models.CharField(blank=True, max_length=500)),
                ("end_reason", models.TextField(blank=True)),
                ("renewals", models.JSONField(blank=True, default=list)),
                (
                    "letter",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="formalities.letter",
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
                    "replaces",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.SET_NULL,
                        related_name="+",
                        to="forum.holder",
                    ),
                ),
                (
                    "seat",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="holders", to="forum.seat"
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="ContactPoint",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("role", models.CharField(max_length=250)),
                (
                    "channel",
                    models.CharField(
                        choices=[("email", "E-mail"), ("phone", "Telephone"), ("other", "Another way")], max_length=8
                    ),
                ),
                ("value", models.CharField(max_length=254)),
                ("starts_on", models.DateField()),
                ("ends_on", models.DateField(blank=True, null=True)),
                ("is_public", models.BooleanField(default=False)),
                (
                    "seat",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="contact_points", to="forum.seat"
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Session",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                (
                    "kind",
                    models.CharField(
                        choices=[("ordinary", "Ordinary"), ("extraordinary", "Extraordinary")],
                        default="ordinary",
                        max_length=16,
                        verbose_name="kind",
                    ),
                ),
                ("number", models.PositiveSmallIntegerField(verbose_name="number")),
                ("objective", models.TextField(blank=True, verbose_name="what for")),
                ("starts_at", models.DateTimeField()),
                ("time_zone", models.CharField(blank=True, max_length=64)),
                ("minutes", models.PositiveSmallIntegerField(default=120)),
                (
                    "mode",
                    models.CharField(
                        choices=[("in-person", "In person"), ("remote", "Remote"), ("both", "In person and remote")],
                        default="in-person",
                        max_length=10,
                    ),
                ),
                ("venue", models.CharField(blank=True, max_length=500, verbose_name="place")),
                ("room", models.CharField(blank=True, max_length=250)),
                ("street", models.CharField(blank=True, max_length=500)),
                ("remote_url", models.URLField(blank=True, max_length=500)),
                ("remote_is_public", models.BooleanField(default=False)),
                ("watch_url", models.URLField(blank=True, max_length=500)),
                ("on_implementation", models.BooleanField(default=True)),
                ("is_retold", models.BooleanField(default=False)),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("draft", "Draft"),
                            ("called", "Called"),
                            ("cancelled", "Cancelled"),
                            ("not-held", "Not held, for lack of quorum"),
                            ("open", "In session"),
                            ("suspended", "Suspended"),
                            ("closed", "Held"),
                        ],
                        default="draft",
                        max_length=10,
                    ),
                ),
                ("called_at", models.DateTimeField(blank=True, null=True)),
                ("notice_owed", models.PositiveSmallIntegerField(blank=True, null=True)),
                ("notice_given", models.PositiveSmallIntegerField(blank=True, null=True)),
                ("notice_in_working_days", models.BooleanField(default=True)),
                ("short_notice", models.TextField(blank=True)),
                ("sequence", models.PositiveIntegerField(default=0)),
                ("changed_at", models.DateTimeField(default=tequio.kit.clock.now)),
                ("revision", models.PositiveIntegerField(default=0)),
                ("steps", models.PositiveIntegerField(default=0)),
                ("procedure", models.JSONField(blank=True, default=dict)),
                ("opened_at", models.DateTimeField(blank=True, null=True)),
                ("agenda_approved_at", models.DateTimeField(blank=True, null=True)),
                ("closed_at", models.DateTimeField(blank=True, null=True)),
                ("sealed_at", models.DateTimeField(blank=True, null=True)),
                (
                    "body",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="sessions", to="forum.body"
                    ),
                ),
                (
                    "first_call",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="second_call",
                        to="forum.session",
                    ),
                ),
            ],
            options={
                "ordering": ["-starts_at", "-pk"],
            },
        ),
        migrations.AddField(
            model_name="paper",
            name="session",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.CASCADE, related_name="papers", to="forum.session"
            ),
        ),
        migrations.CreateModel(
            name="Justification",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("reason", models.TextField()),
                (
                    "seat",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="forum.seat"),
                ),
                (
                    "session",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to="forum.session"
                    ),
                ),
            ],
        ),
        migrations.AddField(
            model_name="item",
            name="session",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.CASCADE, related_name="items", to="forum.session"
            ),
        ),
        migrations.CreateModel(
            name="Dispatch",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("sequence", models.PositiveIntegerField()),
                ("at", models.DateTimeField()),
                (
                    "holder",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="forum.holder"),
                ),
                (
                    "session",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="dispatches", to="forum.session"
                    ),
                ),
            ],
            options={
                "ordering": ["sequence"],
            },
        ),
        migrations.CreateModel(
            name="BroughtAct",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("name", models.CharField(max_length=200)),
                ("sha256", models.CharField(max_length=64)),
                ("data", models.BinaryField()),
                ("typed", models.JSONField(blank=True, default=dict)),
                ("brought_at", models.DateTimeField()),
                (
                    "body",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="forum.body"),
                ),
                (
                    "session",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="forum.session",
                    ),
                ),
            ],
            options={
                "ordering": ["-brought_at", "-pk"],
            },
        ),
        migrations.CreateModel(
            name="Attendee",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("key", models.CharField(max_length=64)),
                ("seat", models.CharField(blank=True, max_length=10)),
                (
                    "capacity",
                    models.CharField(
                        choices=[
                            ("titular", "Titular"),
                            ("substitute", "Substitute"),
                            ("facilitation", "Facilitation"),
                            ("guest", "Guest"),
                            ("presenter", "Presenter"),
                        ],
                        max_length=12,
                    ),
                ),
                ("title", models.CharField(max_length=250, verbose_name="post")),
                ("name", models.CharField(blank=True, max_length=200, verbose_name="name")),
                ("institution", models.CharField(blank=True, max_length=250, verbose_name="institution")),
                (
                    "holder",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="forum.holder",
                    ),
                ),
                (
                    "session",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="attendees", to="forum.session"
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Amendment",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("sequence", models.PositiveIntegerField()),
                (
                    "change",
                    models.CharField(
                        choices=[
                            ("moved", "The day or the hour changed."),
                            ("details", "The place, the purpose or the way to take part changed."),
                            ("added", "A matter was added."),
                            ("reworded", "A matter was worded anew."),
                            ("withdrawn", "A matter was withdrawn."),
                            ("paper-added", "A paper was added."),
                            ("paper-removed", "A paper was taken away."),
                            ("cancelled", "This session was cancelled."),
                        ],
                        max_length=14,
                    ),
                ),
                ("reason", models.TextField(blank=True)),
                ("was_at", models.DateTimeField(blank=True, null=True)),
                ("at", models.DateTimeField()),
                (
                    "item",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="forum.item",
                    ),
                ),
                (
                    "session",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="amendments", to="forum.session"
                    ),
                ),
            ],
            options={
                "ordering": ["sequence"],
            },
        ),
        migrations.AddField(
            model_name="agreement",
            name="session",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.PROTECT, related_name="agreements", to="forum.session"
            ),
        ),
        migrations.CreateModel(
            name="Act",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("title", models.CharField(blank=True, max_length=250)),
                ("text", models.TextField(blank=True)),
                ("sha256", models.CharField(blank=True, max_length=64)),
                ("frozen_at", models.DateTimeField(blank=True, null=True)),
                ("public_id", models.CharField(editable=False, max_length=10, unique=True)),
                (
                    "kind",
                    models.CharField(
                        choices=[
                            ("act", "Act"),
                            ("not-held", "Record that the session was not held"),
                            ("paper", "Act signed on paper"),
                        ],
                        default="act",
                        max_length=8,
                    ),
                ),
                ("words", models.JSONField(blank=True, default=dict)),
                ("sheet", models.JSONField(blank=True, default=dict)),
                ("revision", models.PositiveIntegerField(default=0)),
                ("written_at", models.DateTimeField(blank=True, null=True)),
                ("written_after", models.BigIntegerField(default=0)),
                ("approved", models.JSONField(blank=True, default=dict)),
                ("searched", models.TextField(blank=True)),
                (
                    "instrument",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="formalities.instrument",
                    ),
                ),
                (
                    "original",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="files.file",
                    ),
                ),
                (
                    "session",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.PROTECT, related_name="act", to="forum.session"
                    ),
                ),
            ],
            options={
                "ordering": ["-pk"],
            },
        ),
        migrations.CreateModel(
            name="AbsenceNotice",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("given_on", models.DateField()),
                ("addresses", models.PositiveSmallIntegerField()),
                (
                    "seat",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="forum.seat"),
                ),
                (
                    "session",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to="forum.session"
                    ),
                ),
            ],
        ),
        migrations.CreateModel(
            name="Turn",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("number", models.PositiveSmallIntegerField()),
                ("starts_on", models.DateField()),
                ("ends_on", models.DateField()),
                (
                    "rotation",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="turns", to="forum.rotation"
                    ),
                ),
                (
                    "seat",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="turns", to="forum.seat"
                    ),
                ),
            ],
            options={
                "ordering": ["number"],
            },
        ),
        migrations.CreateModel(
            name="Vote",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("key", models.CharField(max_length=64)),
                ("question", models.TextField(verbose_name="what is voted")),
                (
                    "purpose",
                    models.CharField(
                        choices=[
                            ("matter", "A matter"),
                            ("agenda", "The agenda"),
                            ("act", "An act"),
                            ("other", "To postpone, reject or send back"),
                        ],
                        default="matter",
                        max_length=8,
                    ),
                ),
                (
                    "method",
                    models.CharField(
                        choices=[
                            ("unanimity", "By unanimity"),
                            ("roll-call", "Seat by seat"),
                            ("totals", "By show of hands"),
                            ("secret", "By secret ballot"),
                        ],
                        max_length=10,
                    ),
                ),
                (
                    "result",
                    models.CharField(
                        blank=True, choices=[("approved", "Approved"), ("rejected", "Not approved")], max_length=8
                    ),
                ),
                ("yes", models.PositiveSmallIntegerField(default=0)),
                ("no", models.PositiveSmallIntegerField(default=0)),
                ("abstain", models.PositiveSmallIntegerField(default=0)),
                ("casting", models.CharField(blank=True, max_length=8)),
                ("ballots", models.JSONField(blank=True, default=dict)),
                ("frozen", models.JSONField(blank=True, default=dict)),
                ("closed_at", models.DateTimeField(blank=True, null=True)),
                ("is_struck", models.BooleanField(default=False)),
                (
                    "item",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="votes",
                        to="forum.item",
                    ),
                ),
                (
                    "session",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="votes", to="forum.session"
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="Step",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("number", models.PositiveIntegerField()),
                ("key", models.CharField(max_length=64)),
                (
                    "kind",
                    models.CharField(
                        choices=[
                            ("arrival", "Arrival"),
                            ("departure", "Departure"),
                            ("recusal", "Recusal"),
                            ("opening", "Quorum is declared"),
                            ("not-held", "There is no quorum"),
                            ("item", "Point of the agenda"),
                            ("suspension", "The session is suspended"),
                            ("resumption", "The session is resumed"),
                            ("intervention", "Intervention"),
                            ("voting", "A vote is opened"),
                            ("result", "Result of a vote"),
                            ("agreement", "Agreement"),
                            ("accreditation", "Accreditation of a substitute"),
                            ("correction", "An agreement is corrected"),
                            ("strike", "A note is struck out"),
                            ("closing", "The session is closed"),
                        ],
                        max_length=14,
                    ),
                ),
                ("when", models.DateTimeField()),
                ("noted_at", models.DateTimeField()),
                ("text", models.TextField(blank=True)),
                ("about", models.CharField(blank=True, db_index=True, max_length=160)),
                ("is_remote", models.BooleanField(default=False)),
                ("is_accredited", models.BooleanField(default=False)),
                ("resumes_at", models.DateTimeField(blank=True, null=True)),
                ("frozen", models.JSONField(blank=True, default=dict)),
                ("is_struck", models.BooleanField(default=False)),
                (
                    "agreement",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="steps",
                        to="forum.agreement",
                    ),
                ),
                (
                    "attendee",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="steps",
                        to="forum.attendee",
                    ),
                ),
                (
                    "holder",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="forum.holder",
                    ),
                ),
                (
                    "item",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="forum.item",
                    ),
                ),
                (
                    "session",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE, related_name="log", to="forum.session"
                    ),
                ),
                (
                    "strikes",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="forum.step",
                    ),
                ),
                (
                    "vote",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="steps",
                        to="forum.vote",
                    ),
                ),
            ],
            options={
                "ordering": ["number"],
            },
        ),
        migrations.AddField(
            model_name="agreement",
            name="vote",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="agreements",
                to="forum.vote",
            ),
        ),
        migrations.CreateModel(
            name="Addendum",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("title", models.CharField(blank=True, max_length=250)),
                ("text", models.TextField(blank=True)),
                ("sha256", models.CharField(blank=True, max_length=64)),
                ("frozen_at", models.DateTimeField(blank=True, null=True)),
                ("number", models.PositiveSmallIntegerField()),
                (
                    "act",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="addenda", to="forum.act"
                    ),
                ),
                (
                    "instrument",
                    models.OneToOneField(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="formalities.instrument",
                    ),
                ),
            ],
            options={
                "ordering": ["number"],
                "constraints": [models.UniqueConstraint(fields=("act", "number"), name="forum_addendum_numbered_once")],
            },
        ),
        migrations.CreateModel(
            name="Charter",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "public_id",
                    models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True),
                ),
                ("number", models.PositiveSmallIntegerField()),
                ("title", models.CharField(max_length=250)),
                ("clauses", models.TextField(blank=True)),
                ("changes", models.TextField(blank=True)),
                (
                    "state",
                    models.CharField(
                        choices=[
                            ("draft", "Draft"),
                            ("proposed", "Waiting for approval"),
                            ("enacted", "Approved"),
                            ("withdrawn", "Withdrawn"),
                        ],
                        default="draft",
                        max_length=10,
                    ),
                ),
                ("dated_on", models.DateField()),
                ("basis", models.CharField(blank=True, max_length=500)),
                ("in_force_on", models.DateField(blank=True, null=True)),
                ("reason", models.TextField(blank=True)),
                ("revision", models.PositiveIntegerField(default=0)),
                (
                    "agreement",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="forum.agreement",
                    ),
                ),
                (
                    "body",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="charters", to="forum.body"
                    ),
                ),
                (
                    "file",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="+",
                        to="files.file",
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
                    "reform",
                    models.ForeignKey(
                        blank=True,
                        null=True,
                        on_delete=django.db.models.deletion.PROTECT,
                        related_name="charters",
                        to="forum.reform",
                    ),
                ),
            ],
            options={
                "ordering": ["-number"],
                "constraints": [
                    models.UniqueConstraint(fields=("body", "number"), name="forum_charter_numbered_once"),
                    models.UniqueConstraint(
                        condition=models.Q(("state__in", ("draft", "proposed"))),
                        fields=("body",),
                        name="forum_one_charter_under_way",
                    ),
                ],
            },
        ),
        migrations.AddConstraint(
            model_name="holder",
            constraint=models.UniqueConstraint(
                condition=models.Q(("ended_at", None), ("since__isnull", False)),
                fields=("seat", "capacity"),
                name="forum_seat_held_once",
            ),
        ),
        migrations.AddConstraint(
            model_name="holder",
            constraint=models.UniqueConstraint(
                condition=models.Q(("ended_at", None), ("since", None)),
                fields=("seat",),
                name="forum_seat_awaited_once",
            ),
        ),
        migrations.AddIndex(
            model_name="session",
            index=models.Index(fields=["body", "-starts_at"], name="forum_sessions_of_body"),
        ),
        migrations.AddConstraint(
            model_name="justification",
            constraint=models.UniqueConstraint(fields=("session", "seat"), name="forum_absence_justified_once"),
        ),
        migrations.AddConstraint(
            model_name="dispatch",
            constraint=models.UniqueConstraint(fields=("session", "holder", "sequence"), name="forum_call_sent_once"),
        ),
        migrations.AddConstraint(
            model_name="broughtact",
            constraint=models.UniqueConstraint(fields=("body", "sha256"), name="forum_act_brought_once"),
        ),
        migrations.AddConstraint(
            model_name="attendee",
            constraint=models.UniqueConstraint(fields=("session", "key"), name="forum_attendee_keyed_once"),
        ),
        migrations.AddConstraint(
            model_name="attendee",
            constraint=models.UniqueConstraint(fields=("session", "holder"), name="forum_holder_attends_once"),
        ),
        migrations.AddConstraint(
            model_name="amendment",
            constraint=models.UniqueConstraint(fields=("session", "sequence"), name="forum_amendment_numbered_once"),
        ),
        migrations.AddConstraint(
            model_name="absencenotice",
            constraint=models.UniqueConstraint(fields=("session", "seat"), name="forum_absence_noticed_once"),
        ),
        migrations.AddConstraint(
            model_name="turn",
            constraint=models.UniqueConstraint(fields=("rotation", "number"), name="forum_turn_numbered_once"),
        ),
        migrations.AddConstraint(
            model_name="turn",
            constraint=models.CheckConstraint(
                condition=models.Q(("starts_on__lte", models.F("ends_on"))), name="forum_turn_ends_after_its_start"
            ),
        ),
        migrations.AddConstraint(
            model_name="vote",
            constraint=models.UniqueConstraint(fields=("session", "key"), name="forum_vote_keyed_once"),
        ),
        migrations.AddConstraint(
            model_name="step",
            constraint=models.UniqueConstraint(fields=("session", "number"), name="forum_step_numbered_once"),
        ),
        migrations.AddConstraint(
            model_name="step",
            constraint=models.UniqueConstraint(fields=("session", "key"), name="forum_step_keyed_once"),
        ),
        migrations.AddConstraint(
            model_name="agreement",
            constraint=models.UniqueConstraint(fields=("session", "key"), name="forum_agreement_keyed_once"),
        ),
        migrations.AddConstraint(
            model_name="agreement",
            constraint=models.UniqueConstraint(
                condition=models.Q(("is_struck", False)),
                fields=("session", "number"),
                name="forum_agreement_numbered_once",
            ),
        ),
    ]
