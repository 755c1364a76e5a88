"""The tally of all places, which whoever reads it first fills."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('people', '0008_place_zone'),
        ('plans', '0010_a_baseline_that_was_guessed'),
        ('portal', '0002_spellings'),
    ]

    operations = [
        migrations.CreateModel(
            name='PlaceTally',
            fields=[
                ('jurisdiction', models.OneToOneField(db_constraint=False, on_delete=django.db.models.deletion.DO_NOTHING, primary_key=True, related_name='+', serialize=False, to='people.jurisdiction')),
                ('state', models.CharField(max_length=2)),
                ('time_zone', models.CharField(max_length=64)),
                ('words', models.CharField(max_length=240)),
                ('due_on', models.DateField()),
                ('commitments', models.PositiveIntegerField()),
                ('kept', models.PositiveIntegerField()),
                ('first', models.JSONField(default=list)),
            ],
            options={
                'ordering': ['due_on', '-commitments', 'words', 'jurisdiction_id'],
                'indexes': [models.Index(fields=['due_on', '-commitments', 'words', 'jurisdiction'], name='portal_place_due'), models.Index(fields=['state', 'due_on', '-commitments', 'words'], name='portal_place_state')],
            },
        ),
        migrations.CreateModel(
            name='StateTally',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('state', models.CharField(max_length=2)),
                ('time_zone', models.CharField(max_length=64)),
                ('places', models.PositiveIntegerField()),
                ('commitments', models.PositiveIntegerField()),
                ('kept', models.PositiveIntegerField()),
                ('late', models.PositiveIntegerField()),
                ('counted_on', models.DateField()),
            ],
            options={
                'constraints': [models.UniqueConstraint(fields=('state', 'time_zone'), name='portal_state_counted_once')],
            },
        ),
        migrations.CreateModel(
            name='CommitmentTally',
            fields=[
                ('commitment', models.OneToOneField(db_constraint=False, on_delete=django.db.models.deletion.DO_NOTHING, primary_key=True, related_name='+', serialize=False, to='plans.commitment')),
                ('state', models.CharField(max_length=2)),
                ('time_zone', models.CharField(max_length=64)),
                ('due_on', models.DateField()),
                ('is_kept', models.BooleanField()),
                ('place_words', models.CharField(max_length=240)),
                ('plan_words', models.TextField()),
                ('answerer_words', models.TextField()),
                ('words', models.TextField()),
                ('jurisdiction', models.ForeignKey(db_constraint=False, on_delete=django.db.models.deletion.DO_NOTHING, related_name='+', to='people.jurisdiction')),
            ],
            options={
                'indexes': [models.Index(fields=['due_on', 'commitment'], name='portal_tally_due'), models.Index(fields=['state', 'due_on', 'commitment'], name='portal_tally_state'), models.Index(fields=['place_words', 'due_on', 'commitment'], name='portal_tally_place')],
            },
        ),
    ]
