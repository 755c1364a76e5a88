import django.db.models.deletion
import tequio.kit.ids
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('catalogue', '0003_plans_that_are_withdrawn'),
        ('files', '0003_cleaned_copies'),
        ('gatherings', '0004_institutions_reminders_and_marks'),
        ('people', '0010_relay_to_account'),
        ('questionnaires', '0003_salt_what_was_asked'),
    ]

    operations = [
        migrations.CreateModel(
            name='Team',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('table', models.PositiveSmallIntegerField()),
                ('side', models.PositiveSmallIntegerField()),
            ],
            options={
                'ordering': ['table', 'side'],
            },
        ),
        migrations.CreateModel(
            name='Cycle',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('title', models.CharField(max_length=250)),
                ('year', models.PositiveSmallIntegerField()),
                ('purpose', models.TextField(blank=True)),
                ('is_public', models.BooleanField(default=False)),
                ('reason', models.TextField(blank=True)),
                ('revision', models.PositiveIntegerField(default=0)),
                ('jurisdiction', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='cycles', to='people.jurisdiction')),
            ],
            options={
                'ordering': ['-year', '-pk'],
            },
        ),
        migrations.CreateModel(
            name='DataCard',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('topic', models.CharField(max_length=80)),
                ('question', models.CharField(max_length=240)),
                ('size', models.PositiveSmallIntegerField()),
                ('is_public', models.BooleanField(default=False)),
                ('grouped', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='catalogue.column')),
                ('summed', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='catalogue.column')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='InvitationRules',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('profiles', models.JSONField(default=list)),
                ('jurisdiction', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='people.jurisdiction')),
            ],
        ),
        migrations.CreateModel(
            name='Stage',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('order', models.PositiveSmallIntegerField()),
                ('title', models.CharField(max_length=250)),
                ('cycle', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='stages', to='training.cycle')),
            ],
            options={
                'ordering': ['order', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='Seat',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('registration', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='seat', to='gatherings.registration')),
                ('team', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='seats', to='training.team')),
            ],
        ),
        migrations.CreateModel(
            name='Handout',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('card', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='handouts', to='training.datacard')),
                ('team', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='handout', to='training.team')),
            ],
        ),
        migrations.CreateModel(
            name='Workshop',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(editable=False, max_length=10, unique=True)),
                ('activity', models.CharField(choices=[('workshop', 'Workshop'), ('webinar', 'Webinar'), ('awareness', 'Awareness session'), ('plain-language', 'Session in plain language'), ('round-table', 'Round table'), ('exchange', 'Exchange of experiences'), ('summit', 'Presentation at a summit')], default='workshop', max_length=16)),
                ('audience', models.CharField(max_length=500)),
                ('starts', models.TimeField(blank=True, null=True)),
                ('minutes', models.PositiveSmallIntegerField()),
                ('facilitator', models.CharField(blank=True, max_length=250)),
                ('university', models.CharField(blank=True, max_length=250)),
                ('is_outreach', models.BooleanField(default=False)),
                ('gathering', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='workshop', to='gatherings.gathering')),
                ('stage', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='workshops', to='training.stage')),
            ],
        ),
        migrations.AddField(
            model_name='team',
            name='workshop',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='teams', to='training.workshop'),
        ),
        migrations.CreateModel(
            name='Survey',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('closes_on', models.DateField()),
                ('mailed', models.ManyToManyField(related_name='+', to='gatherings.registration')),
                ('questionnaire', models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='questionnaires.questionnaire')),
                ('workshop', models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='survey', to='training.workshop')),
            ],
        ),
        migrations.CreateModel(
            name='Segment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('order', models.PositiveSmallIntegerField()),
                ('title', models.CharField(max_length=250)),
                ('minutes', models.PositiveSmallIntegerField(blank=True, null=True)),
                ('role', models.CharField(blank=True, max_length=250)),
                ('organisation', models.CharField(blank=True, max_length=250)),
                ('sector', models.CharField(blank=True, choices=[('government', 'Government'), ('autonomous', 'Autonomous body'), ('oversight', 'Oversight body for transparency'), ('civil-society', 'Civil society'), ('academia', 'Academia'), ('private', 'Private sector'), ('citizens', 'Citizens'), ('students', 'Students'), ('international', 'International'), ('media', 'Media')], max_length=16)),
                ('workshop', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='segments', to='training.workshop')),
            ],
            options={
                'ordering': ['order', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='Report',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.PositiveSmallIntegerField(default=0)),
                ('credit', models.CharField(max_length=200)),
                ('licence', models.CharField(choices=[('cc-by-4.0', 'CC BY 4.0: free to use, naming the author'), ('cc-by-sa-4.0', 'CC BY-SA 4.0: free to use, naming the author and sharing alike'), ('cc0-1.0', 'CC0: no conditions'), ('libre-uso-mx', "Free use MX: the open licence of Mexico's public data"), ('odbl-1.0', 'ODbL 1.0: open database, naming the source and sharing alike'), ('official-text', 'Official text, without copyright'), ('cc-by-nc-sa-4.0', 'CC BY-NC-SA 4.0: not for commercial use, so not open'), ('reserved', 'All rights reserved, shown with permission: not open')], max_length=20)),
                ('issued_on', models.DateField()),
                ('reason', models.TextField(blank=True)),
                ('earlier', models.JSONField(blank=True, default=list)),
                ('revision', models.PositiveIntegerField()),
                ('digest', models.CharField(max_length=64)),
                ('pdf', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='files.blob')),
                ('workshop', models.OneToOneField(on_delete=django.db.models.deletion.PROTECT, related_name='report', to='training.workshop')),
            ],
        ),
        migrations.CreateModel(
            name='Material',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('title', models.CharField(max_length=250)),
                ('kind', models.CharField(choices=[('slides', 'Slides'), ('sheet', 'Worksheet'), ('infographic', 'Infographic'), ('video', 'Video'), ('guide', 'Guide'), ('other', 'Other')], max_length=12)),
                ('topic', models.CharField(blank=True, max_length=250)),
                ('credit', models.CharField(max_length=200)),
                ('licence', models.CharField(choices=[('cc-by-4.0', 'CC BY 4.0: free to use, naming the author'), ('cc-by-sa-4.0', 'CC BY-SA 4.0: free to use, naming the author and sharing alike'), ('cc0-1.0', 'CC0: no conditions'), ('libre-uso-mx', "Free use MX: the open licence of Mexico's public data"), ('odbl-1.0', 'ODbL 1.0: open database, naming the source and sharing alike'), ('official-text', 'Official text, without copyright'), ('cc-by-nc-sa-4.0', 'CC BY-NC-SA 4.0: not for commercial use, so not open'), ('reserved', 'All rights reserved, shown with permission: not open')], max_length=20)),
                ('link', models.URLField(blank=True, max_length=500)),
                ('is_public', models.BooleanField(default=False)),
                ('is_withdrawn', models.BooleanField(default=False)),
                ('reason', models.TextField(blank=True)),
                ('revision', models.PositiveIntegerField(default=0)),
                ('file', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='files.file')),
                ('jurisdiction', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='materials', to='people.jurisdiction')),
                ('workshops', models.ManyToManyField(related_name='materials', to='training.workshop')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Layout',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('least', models.PositiveSmallIntegerField(default=6)),
                ('most', models.PositiveSmallIntegerField(default=8)),
                ('teams', models.PositiveSmallIntegerField(default=2)),
                ('crowd', models.CharField(choices=[('expected', 'Everybody who has a place or has arrived'), ('arrived', 'Only those who have arrived')], default='expected', max_length=8)),
                ('workshop', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='layout', to='training.workshop')),
            ],
        ),
        migrations.CreateModel(
            name='GalleryPicture',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('alt', models.CharField(max_length=300)),
                ('credit', models.CharField(max_length=200)),
                ('consent', models.CharField(choices=[('makers', 'Nobody appears in it, and whoever made it agreed to publish it'), ('everybody', 'Whoever made it and everybody who appears agreed; for minors, their guardians')], max_length=10)),
                ('card', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='training.datacard')),
                ('file', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='files.file')),
                ('preview', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='files.file')),
                ('team', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='training.team')),
                ('workshop', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='pictures', to='training.workshop')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.AddField(
            model_name='datacard',
            name='workshop',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='cards', to='training.workshop'),
        ),
        migrations.CreateModel(
            name='CertificateList',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sha256', models.CharField(max_length=64, unique=True)),
                ('document', models.TextField()),
                ('workshop', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='certificate_lists', to='training.workshop')),
            ],
        ),
        migrations.CreateModel(
            name='Certificate',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('key', models.CharField(max_length=64, unique=True)),
                ('name', models.CharField(blank=True, max_length=120)),
                ('plain_name', models.TextField(blank=True)),
                ('code', models.CharField(blank=True, max_length=16)),
                ('revoked_for', models.CharField(blank=True, choices=[('absent', 'The person did not attend'), ('twice', 'It was issued twice'), ('wrong', 'It tells the workshop wrongly'), ('asked', 'Its holder asked for it')], max_length=8)),
                ('registration', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='certificates', to='gatherings.registration')),
                ('issued_in', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='training.certificatelist')),
                ('workshop', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='certificates', to='training.workshop')),
            ],
            options={
                'ordering': ['plain_name', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='Invitee',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('name', models.CharField(blank=True, max_length=120)),
                ('email', models.EmailField(blank=True, max_length=254)),
                ('institution', models.CharField(blank=True, max_length=200)),
                ('profile', models.CharField(blank=True, max_length=80)),
                ('invited_on', models.DateField(blank=True, null=True)),
                ('reminded_on', models.DateField(blank=True, null=True)),
                ('has_declined', models.BooleanField(default=False)),
                ('registration', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='gatherings.registration')),
                ('seating', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='invitees', to='gatherings.seating')),
            ],
            options={
                'ordering': ['pk'],
                'constraints': [models.UniqueConstraint(condition=models.Q(('email', ''), _negated=True), fields=('seating', 'email'), name='training_invited_once')],
            },
        ),
        migrations.AddConstraint(
            model_name='team',
            constraint=models.UniqueConstraint(fields=('workshop', 'table', 'side'), name='training_team_once'),
        ),
    ]
