import django.core.validators
import django.db.models.deletion
import tequio.kit.ids
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('catalogue', '0003_plans_that_are_withdrawn'),
        ('files', '0003_cleaned_copies'),
        ('gatherings', '0005_only_for_servants'),
        ('people', '0011_electoral_guard'),
        ('plans', '0011_principles_of_open_parliament'),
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
                ('text', models.TextField(max_length=60000, verbose_name='Your story')),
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
            bases=('lab.work', models.Model),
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
            bases=('lab.work', models.Model),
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
