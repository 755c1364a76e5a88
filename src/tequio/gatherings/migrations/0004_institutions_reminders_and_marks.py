import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('gatherings', '0003_minutes_and_dialogues'),
        ('people', '0009_who_is_spoken_for'),
    ]

    operations = [
        migrations.AlterField(
            model_name='attendance',
            name='sector',
            field=models.CharField(choices=[('government', 'Government'), ('autonomous', 'Autonomous body'), ('oversight', 'Oversight body for transparency'), ('civil-society', 'Civil society'), ('academia', 'Academia'), ('private', 'Private sector'), ('citizens', 'Citizens'), ('students', 'Students'), ('international', 'International'), ('media', 'Media'), ('unsorted', 'Not broken down')], max_length=16, verbose_name='sector'),
        ),
        migrations.AddField(
            model_name='registration',
            name='institution',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='people.institution'),
        ),
        migrations.AddField(
            model_name='registration',
            name='marks',
            field=models.JSONField(blank=True, default=dict),
        ),
        migrations.AddField(
            model_name='registration',
            name='other_institution',
            field=models.CharField(blank=True, max_length=200),
        ),
        migrations.AddField(
            model_name='seating',
            name='remind_days',
            field=models.PositiveSmallIntegerField(default=1),
        ),
        migrations.AddField(
            model_name='seating',
            name='reminded_of',
            field=models.DateField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='seating',
            name='walked_in',
            field=models.JSONField(blank=True, default=list),
        ),
    ]
