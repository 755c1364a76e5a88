import django.core.validators
import django.db.models.deletion
import tequio.kit.ids
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('catalogue', '0003_plans_that_are_withdrawn'),
        ('consultations', '0001_calls_and_proposals'),
        ('files', '0003_cleaned_copies'),
        ('gatherings', '0005_only_for_servants'),
        ('people', '0011_electoral_guard'),
        ('plans', '0011_principles_of_open_parliament'),
        ('tracking', '0015_evidence_that_is_a_version'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='Work',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('revision', models.PositiveIntegerField(default=0)),
                ('state', models.CharField(choices=[('draft', 'Draft'), ('published', 'Published'), ('withdrawn', 'Withdrawn')], default='draft', max_length=10)),
                ('reason', models.TextField(blank=True)),
                ('kind', models.CharField(max_length=30)),
                ('title', models.CharField(max_length=200, verbose_name='Title')),
                ('summary', models.TextField(blank=True, max_length=2000, verbose_name='In a few words')),
                ('credit', models.CharField(blank=True, help_text='Your name, a nickname or your group. It is public, and you can erase it at any time.', max_length=200, verbose_name='How you want to be credited')),
                ('published_at', models.DateTimeField(blank=True, null=True)),
                ('sent_at', models.DateTimeField(blank=True, db_index=True, null=True)),
                ('objection', models.TextField(blank=True)),
                ('proposal', models.JSONField(blank=True, default=dict)),
                ('author', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('jurisdiction', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.jurisdiction')),
                ('origin', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lab.work')),
                ('sender', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('versions', models.ManyToManyField(related_name='+', to='catalogue.version')),
            ],
            options={
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='Initiative',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('sort', models.CharField(choices=[('application', 'An application or a site'), ('reporting', 'A piece of journalism'), ('research', 'A study or a thesis'), ('teaching', 'Teaching material'), ('cause', 'An action of neighbours or of a group'), ('other', 'Something else')], max_length=12, verbose_name='What it is')),
                ('link', models.URLField(blank=True, max_length=500, validators=[django.core.validators.URLValidator(schemes=('http', 'https'))], verbose_name='Where it can be seen')),
                ('sources', models.JSONField(blank=True, default=list, verbose_name='Data of the catalogue that it uses')),
                ('other_data', models.CharField(blank=True, help_text='A census, the answer to a request for information, another portal…', max_length=500, verbose_name='Other public data that it uses')),
                ('outcome', models.TextField(blank=True, max_length=2000, verbose_name='What changed thanks to it')),
                ('licence', models.CharField(blank=True, help_text='On which terms others may use it, such as CC BY 4.0 or MIT.', max_length=200, verbose_name='Licence')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Map',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('layers', models.JSONField(blank=True, default=list, verbose_name='Layers')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Story',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('text', models.TextField(max_length=40000, verbose_name='Your story')),
                ('maps', models.JSONField(blank=True, default=dict, verbose_name='Maps')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Chart',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('wish', models.TextField(blank=True, verbose_name='What was chosen')),
                ('sql', models.TextField(blank=True, verbose_name='Your question in SQL')),
                ('shape', models.CharField(blank=True, choices=[('barras', 'Bars'), ('lineas', 'Lines'), ('areas', 'Areas'), ('puntos', 'Dots'), ('mapa', 'Map'), ('multiples', 'Small charts')], max_length=12, verbose_name='Kind of chart')),
                ('reflection', models.TextField(blank=True, help_text='What surprised you, what these data do not tell, or what you would ask next.', max_length=2000, verbose_name='What do you see in it?')),
                ('version', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='catalogue.version', verbose_name='Version')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Reading',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('url', models.CharField(max_length=2000)),
                ('name', models.TextField(blank=True)),
                ('box', models.JSONField(default=list)),
                ('at', models.DateTimeField()),
                ('trouble', models.CharField(blank=True, max_length=20)),
                ('detail', models.TextField(blank=True)),
                ('protocol', models.CharField(blank=True, max_length=20)),
                ('choices', models.JSONField(default=list)),
                ('title', models.CharField(blank=True, max_length=120)),
                ('places', models.PositiveIntegerField(default=0)),
                ('columns', models.JSONField(default=list)),
                ('left_out', models.JSONField(default=list)),
                ('extent', models.JSONField(default=list)),
                ('was_public', models.BooleanField(default=False)),
                ('blob', models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='files.blob')),
                ('jurisdiction', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.jurisdiction')),
                ('map', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='readings', to='lab.map')),
            ],
        ),
        migrations.CreateModel(
            name='Pilot',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('why', models.TextField(blank=True, help_text='Needed unless it came first in its ranking. Everybody reads it.', max_length=2000, verbose_name='Why this topic')),
                ('plan', models.TextField(max_length=6000, verbose_name='What the team will do')),
                ('starts_on', models.DateField(verbose_name='First day')),
                ('prototype_by', models.DateField(verbose_name='Last day for the prototype')),
                ('report_by', models.DateField(verbose_name='Last day for the results')),
                ('evaluation_by', models.DateField(verbose_name='Last day for the evaluation')),
                ('handover_by', models.DateField(verbose_name='Last day for the adoption')),
                ('sources', models.JSONField(blank=True, default=list, verbose_name='Data of the catalogue that it uses')),
                ('maps', models.JSONField(blank=True, default=list, verbose_name='Maps that it uses')),
                ('stopped_on', models.DateField(blank=True, null=True)),
                ('why_stopped', models.TextField(blank=True)),
                ('commitment', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='plans.commitment', verbose_name='Commitment that it is part of')),
                ('evaluation', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='tracking.evaluation')),
                ('topic', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='consultations.candidate', verbose_name='Topic')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Handover',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('answer_by', models.DateField(verbose_name='Last day for its answer')),
                ('answer', models.CharField(blank=True, choices=[('accepted', 'We adopt it'), ('declined', 'We do not adopt it')], max_length=10)),
                ('reply', models.TextField(blank=True)),
                ('answered_on', models.DateField(blank=True, null=True)),
                ('became', models.CharField(blank=True, max_length=200)),
                ('commitment', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='plans.commitment')),
                ('institution', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.institution', verbose_name='Institution that would adopt it')),
                ('milestone', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='plans.milestone')),
                ('pilot', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lab.pilot', verbose_name='Pilot project')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='PilotReport',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('results', models.TextField(max_length=6000, verbose_name='What was achieved, and what was not')),
                ('learnings', models.TextField(max_length=6000, verbose_name='What the pilot taught')),
                ('adjustments', models.TextField(max_length=6000, verbose_name='What must be adjusted')),
                ('pilot', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lab.pilot', verbose_name='Pilot project')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Programme',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('guidelines', models.URLField(blank=True, max_length=500, verbose_name='Address of its guidelines')),
                ('commitment', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='plans.commitment', verbose_name='Commitment')),
                ('gathering', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='gatherings.gathering', verbose_name='Its launch')),
                ('institution', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='people.institution', verbose_name='Who runs it')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Challenge',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('terms', models.TextField(blank=True, max_length=6000, verbose_name='What is asked and what is offered')),
                ('presence', models.CharField(choices=[('in-person', 'In person'), ('remote', 'From afar'), ('both', 'In person and from afar')], default='both', max_length=10, verbose_name='Way of taking part')),
                ('opens_on', models.DateField(verbose_name='First day')),
                ('closes_on', models.DateField(blank=True, help_text='Leave it empty for a permanent call.', null=True, verbose_name='Last day')),
                ('programme', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lab.programme', verbose_name='Programme')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Prototype',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('problem', models.TextField(max_length=2000, verbose_name='The problem that it takes on')),
                ('hypothesis', models.TextField(help_text='What you expect, so that it can be checked: “If we do this, then that will happen”.', max_length=2000, verbose_name='Hypothesis')),
                ('sort', models.CharField(choices=[('application', 'Application or website'), ('board', 'Map or dashboard'), ('service', 'Service or way of working'), ('device', 'Object or sensor'), ('material', 'Printed or audiovisual material')], max_length=12, verbose_name='Type of prototype')),
                ('licence', models.CharField(choices=[('mit', 'MIT'), ('apache-2.0', 'Apache 2.0'), ('bsd-3-clause', 'BSD-3'), ('mpl-2.0', 'MPL 2.0'), ('gpl-3.0-or-later', 'GPL 3.0+'), ('agpl-3.0-or-later', 'AGPL 3.0+'), ('cc-by-4.0', 'CC BY 4.0: free to use, naming the author'), ('cc-by-sa-4.0', 'CC BY-SA 4.0: free to use, naming the author and sharing alike'), ('cc0-1.0', 'CC0: no conditions'), ('libre-uso-mx', "Free use MX: the open licence of Mexico's public data"), ('odbl-1.0', 'ODbL 1.0: open database, naming the source and sharing alike'), ('official-text', 'Official text, without copyright'), ('cc-by-nc-sa-4.0', 'CC BY-NC-SA 4.0: not for commercial use, so not open'), ('reserved', 'All rights reserved, shown with permission: not open')], max_length=20, verbose_name='Licence')),
                ('repository', models.URLField(blank=True, max_length=500, validators=[django.core.validators.URLValidator(schemes=('http', 'https'))], verbose_name='Repository of its code or files')),
                ('editions', models.JSONField(blank=True, default=list, verbose_name='Versions')),
                ('pilot', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lab.pilot', verbose_name='Pilot project')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='SavedQuestion',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('wish', models.TextField(blank=True, verbose_name='What was chosen')),
                ('sql', models.TextField(blank=True, verbose_name='Your question in SQL')),
                ('version', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='catalogue.version', verbose_name='Version')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Space',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('presence', models.CharField(choices=[('in-person', 'In person'), ('remote', 'From afar'), ('both', 'In person and from afar')], default='both', max_length=10, verbose_name='Way of taking part')),
                ('venue', models.CharField(blank=True, help_text='Street and number. The link of a virtual room is private: you give it after saving.', max_length=300, verbose_name='Where it is')),
                ('capacity', models.PositiveIntegerField(validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(10000)], verbose_name='People who fit')),
                ('equipment', models.TextField(blank=True, max_length=2000, verbose_name='Equipment')),
                ('accessibility', models.TextField(help_text='What it has and what it lacks: steps, lift, toilet, sign language, captions, joining by phone.', max_length=2000, verbose_name='Accessibility')),
                ('monday', models.CharField(blank=True, help_text='Opening hours, such as “9:00 a 14:00, 16:00 a 19:00”. An empty day is a closed day.', max_length=60, verbose_name='Monday')),
                ('tuesday', models.CharField(blank=True, max_length=60, verbose_name='Tuesday')),
                ('wednesday', models.CharField(blank=True, max_length=60, verbose_name='Wednesday')),
                ('thursday', models.CharField(blank=True, max_length=60, verbose_name='Thursday')),
                ('friday', models.CharField(blank=True, max_length=60, verbose_name='Friday')),
                ('saturday', models.CharField(blank=True, max_length=60, verbose_name='Saturday')),
                ('sunday', models.CharField(blank=True, max_length=60, verbose_name='Sunday')),
                ('opens_on_holidays', models.BooleanField(default=False, verbose_name='It also opens on the days off of this place')),
                ('longest_hours', models.PositiveIntegerField(default=4, validators=[django.core.validators.MinValueValidator(1), django.core.validators.MaxValueValidator(17)], verbose_name='Longest booking, in hours')),
                ('link', models.URLField(blank=True, max_length=500)),
                ('programme', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lab.programme', verbose_name='Programme')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Team',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('seeks', models.TextField(blank=True, help_text='If you write something, anybody can ask to join. If not, people join only by invitation.', max_length=500, verbose_name='Whom the team is looking for')),
                ('invited_at', models.DateTimeField(blank=True, null=True)),
                ('challenge', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lab.challenge', verbose_name='Call for teams')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.AddField(
            model_name='pilot',
            name='team',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lab.team', verbose_name='Team in charge'),
        ),
        migrations.CreateModel(
            name='Mentor',
            fields=[
                ('work', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, parent_link=True, primary_key=True, related_name='as_%(class)s', serialize=False, to='lab.work')),
                ('presence', models.CharField(choices=[('in-person', 'In person'), ('remote', 'From afar'), ('both', 'In person and from afar')], default='both', max_length=10, verbose_name='Way of taking part')),
                ('availability', models.CharField(blank=True, max_length=200, verbose_name='Time that can be given')),
                ('programme', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='lab.programme', verbose_name='Programme')),
                ('teams', models.ManyToManyField(related_name='mentors', to='lab.team')),
            ],
            options={
                'abstract': False,
            },
            bases=('lab.work',),
        ),
        migrations.CreateModel(
            name='Booking',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('starts_at', models.DateTimeField()),
                ('ends_at', models.DateTimeField()),
                ('people', models.PositiveIntegerField()),
                ('needs', models.TextField(blank=True)),
                ('language', models.CharField(blank=True, max_length=15)),
                ('is_cancelled', models.BooleanField(default=False)),
                ('reason', models.TextField(blank=True)),
                ('revision', models.PositiveIntegerField(default=0)),
                ('account', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('space', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='bookings', to='lab.space')),
            ],
            options={
                'ordering': ['starts_at', 'pk'],
                'indexes': [models.Index(fields=['space', 'ends_at'], name='lab_bookings_ahead')],
                'constraints': [models.CheckConstraint(condition=models.Q(('starts_at__lt', models.F('ends_at'))), name='lab_booking_forward')],
            },
        ),
        migrations.CreateModel(
            name='Member',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('public_id', models.CharField(default=tequio.kit.ids.public_id, editable=False, max_length=10, unique=True)),
                ('name', models.CharField(max_length=80)),
                ('presence', models.CharField(choices=[('in-person', 'In person'), ('remote', 'From afar'), ('both', 'In person and from afar')], default='both', max_length=10)),
                ('note', models.TextField(blank=True)),
                ('is_credited', models.BooleanField(default=False)),
                ('is_reviewed', models.BooleanField(default=False)),
                ('is_admitted', models.BooleanField(default=False)),
                ('saved_at', models.DateTimeField()),
                ('account', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('team', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='members', to='lab.team')),
            ],
            options={
                'ordering': ['pk'],
                'constraints': [models.UniqueConstraint(fields=('team', 'account'), name='lab_member_once')],
            },
        ),
    ]
