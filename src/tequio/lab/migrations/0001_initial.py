import django.core.validators
import django.db.models.deletion
import tequio.kit.ids
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('catalogue', '0003_plans_that_are_withdrawn'),
        ('people', '0011_electoral_guard'),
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
    ]
