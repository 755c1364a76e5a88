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
        migrations.AddConstraint(
            model_name='application',
            constraint=models.UniqueConstraint(fields=('call', 'number'), name='practices_folio_once'),
        ),
    ]
