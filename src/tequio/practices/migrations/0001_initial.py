import django.db.models.deletion
import tequio.kit.ids
import tequio.practices.models
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('files', '0003_cleaned_copies'),
        ('people', '0009_who_is_spoken_for'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='Application',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('applicant', models.CharField(blank=True, max_length=200)),
                ('is_individual', models.BooleanField(default=False)),
                ('affiliations', models.JSONField(default=list)),
                ('sector', models.CharField(blank=True, choices=[('government', 'Government'), ('autonomous', 'Autonomous body'), ('oversight', 'Oversight body for transparency'), ('civil-society', 'Civil society'), ('academia', 'Academia'), ('private', 'Private sector'), ('citizens', 'Citizens'), ('students', 'Students'), ('international', 'International'), ('media', 'Media')], max_length=16)),
                ('contact', models.CharField(blank=True, max_length=200)),
                ('title', models.CharField(max_length=200)),
                ('began_on', models.DateField(blank=True, null=True)),
                ('stage', models.CharField(blank=True, choices=[('early', 'In an early stage'), ('advanced', 'In an advanced stage'), ('concluded', 'Concluded')], max_length=10)),
                ('components', models.JSONField(default=list)),
                ('partners', models.JSONField(default=list)),
                ('objective', models.TextField(blank=True)),
                ('before', models.TextField(blank=True)),
                ('milestones', models.TextField(blank=True)),
                ('participation', models.TextField(blank=True)),
                ('transparency', models.TextField(blank=True)),
                ('accountability', models.TextField(blank=True)),
                ('social_innovation', models.TextField(blank=True)),
                ('technology', models.TextField(blank=True)),
                ('results', models.TextField(blank=True)),
                ('cost', models.TextField(blank=True)),
                ('needs', models.TextField(blank=True)),
                ('allows_bank', models.BooleanField(default=False)),
                ('accepts_bases', models.BooleanField(default=False)),
                ('state', models.CharField(choices=[('draft', 'Draft, not sent'), ('submitted', 'Received'), ('admitted', 'Admitted'), ('rejected', 'Not admitted'), ('withdrawn', 'Withdrawn')], default='draft', max_length=10)),
                ('number', models.PositiveIntegerField(blank=True, null=True)),
                ('submitted_at', models.DateTimeField(blank=True, null=True)),
                ('fact', models.UUIDField(blank=True, null=True)),
                ('reason', models.TextField(blank=True)),
                ('revision', models.PositiveIntegerField(default=0)),
                ('erased_at', models.DateTimeField(blank=True, null=True)),
                ('is_expired', models.BooleanField(default=False)),
                ('account', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('institution', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.institution')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Attachment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('kind', models.CharField(choices=[('photograph', 'Photographs'), ('beneficiaries', 'Testimony of those who benefit'), ('implementers', 'Testimony of those who carried it out'), ('document', 'Documents of its activities'), ('portal', 'Portal of the practice'), ('other', 'Other evidence')], max_length=16)),
                ('title', models.CharField(max_length=200)),
                ('url', models.URLField(blank=True, max_length=500)),
                ('consented_at', models.DateTimeField()),
                ('application', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='attachments', to='practices.application')),
                ('file', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='files.file')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Call',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('title', models.CharField(max_length=200)),
                ('legal_basis', models.TextField(blank=True)),
                ('considerations', models.JSONField(default=list)),
                ('objective', models.TextField()),
                ('objectives', models.JSONField(default=list)),
                ('bases', models.JSONField(default=list)),
                ('contact', models.TextField()),
                ('guide_title', models.CharField(blank=True, max_length=200)),
                ('guide_url', models.URLField(blank=True, max_length=500)),
                ('time_zone', models.CharField(max_length=64)),
                ('opens_at', models.DateTimeField()),
                ('closes_at', models.DateTimeField()),
                ('is_extensible', models.BooleanField(default=False)),
                ('jury_by', models.DateField(blank=True, null=True)),
                ('results_by', models.DateField()),
                ('ceremony_on', models.DateField(blank=True, null=True)),
                ('ceremony', models.CharField(blank=True, max_length=200)),
                ('winners', models.PositiveSmallIntegerField(default=3)),
                ('mentions', models.PositiveSmallIntegerField(default=2)),
                ('limits', models.JSONField(default=tequio.practices.models._default_limits)),
                ('tolerance', models.PositiveSmallIntegerField(default=0)),
                ('began_from', models.DateField(blank=True, null=True)),
                ('began_until', models.DateField(blank=True, null=True)),
                ('sectors', models.JSONField(default=tequio.practices.models._default_sectors)),
                ('stages', models.JSONField(default=tequio.practices.models._default_stages)),
                ('components', models.JSONField(default=tequio.practices.models._default_components)),
                ('needs_partners', models.BooleanField(default=True)),
                ('needs_evidence', models.BooleanField(default=True)),
                ('state', models.CharField(choices=[('draft', 'Draft'), ('published', 'Published'), ('cancelled', 'Cancelled')], default='draft', max_length=10)),
                ('changes', models.JSONField(default=list)),
                ('revision', models.PositiveIntegerField(default=0)),
                ('changed_at', models.DateTimeField()),
                ('convener', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='practice_calls', to='people.institution')),
                ('jurisdiction', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='practice_calls', to='people.jurisdiction')),
            ],
            options={
                'ordering': ['-closes_at', '-pk'],
            },
        ),
        migrations.AddField(
            model_name='application',
            name='call',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='applications', to='practices.call'),
        ),
        migrations.CreateModel(
            name='Juror',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('email', models.EmailField(blank=True, max_length=254)),
                ('token_hash', models.CharField(blank=True, max_length=64, null=True, unique=True)),
                ('expires_at', models.DateTimeField(blank=True, null=True)),
                ('conflicts', models.JSONField(blank=True, default=list)),
                ('explanation', models.TextField(blank=True)),
                ('account', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
            ],
        ),
        migrations.CreateModel(
            name='Jury',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('stage', models.CharField(choices=[('forming', 'Forming the jury'), ('rubric', 'Rubric'), ('scoring', 'Sealed round'), ('calibration', 'Calibration'), ('closed', 'Final order'), ('published', 'Public scores')], default='forming', max_length=12)),
                ('published_on', models.DateField(blank=True, null=True)),
                ('scores_due', models.DateField()),
                ('quorum', models.PositiveSmallIntegerField(blank=True, null=True)),
                ('least_scores', models.PositiveSmallIntegerField(default=3)),
                ('outlier_points', models.PositiveSmallIntegerField(default=20)),
                ('motions_made', models.PositiveIntegerField(default=0)),
                ('rubric', models.JSONField(blank=True, default=dict)),
                ('amendments', models.JSONField(blank=True, default=list)),
                ('scores_sha256', models.CharField(blank=True, max_length=64)),
                ('call', models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='jury', to='practices.call')),
            ],
        ),
        migrations.CreateModel(
            name='Envelope',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('text', models.TextField()),
                ('jury', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='envelopes', to='practices.jury')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='JuryMotion',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.PositiveIntegerField()),
                ('matter', models.CharField(choices=[('rubric', 'Rubric'), ('close', 'End of the calibration'), ('tie', 'Tie-break')], max_length=8)),
                ('content', models.JSONField()),
                ('mover', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='motions', to='practices.juror')),
            ],
            options={
                'ordering': ['number'],
            },
        ),
        migrations.CreateModel(
            name='JurySeat',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('post', models.CharField(blank=True, max_length=160)),
                ('designated_by', models.CharField(blank=True, max_length=160)),
                ('state', models.CharField(choices=[('invited', 'Has not accepted yet'), ('accepted', 'Accepted the seat'), ('declared', 'Made the declaration of conflicts'), ('sealed', 'Sealed the ballot')], default='invited', max_length=8)),
                ('is_absent', models.BooleanField(default=False)),
                ('digest', models.CharField(blank=True, max_length=64)),
                ('institution', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='jury_seats', to='people.institution')),
                ('jury', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='seats', to='practices.jury')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.AddField(
            model_name='juror',
            name='seat',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='member', to='practices.juryseat'),
        ),
        migrations.CreateModel(
            name='JuryVote',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('is_for', models.BooleanField()),
                ('member', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='practices.juror')),
                ('motion', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='votes', to='practices.jurymotion')),
            ],
        ),
        migrations.CreateModel(
            name='Scorecard',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('marks', models.JSONField()),
                ('for_applicant', models.TextField(blank=True)),
                ('for_jury', models.TextField(blank=True)),
                ('application', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='scorecards', to='practices.application')),
                ('member', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='cards', to='practices.juror')),
            ],
        ),
        migrations.CreateModel(
            name='ScoreFile',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('text', models.TextField()),
                ('jury', models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='practices.jury')),
            ],
        ),
        migrations.AddConstraint(
            model_name='application',
            constraint=models.UniqueConstraint(fields=('call', 'number'), name='practices_folio_once'),
        ),
        migrations.AddConstraint(
            model_name='juryseat',
            constraint=models.UniqueConstraint(fields=('jury', 'institution'), name='practices_seat_once'),
        ),
        migrations.AddConstraint(
            model_name='juryvote',
            constraint=models.UniqueConstraint(fields=('motion', 'member'), name='practices_vote_once'),
        ),
        migrations.AddConstraint(
            model_name='scorecard',
            constraint=models.UniqueConstraint(fields=('member', 'application'), name='practices_scorecard_once'),
        ),
    ]
