import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('people', '0017_corrected_offices'),
    ]

    operations = [
        migrations.AddField(
            model_name='jurisdiction',
            name='short_notice',
            field=models.JSONField(default=dict),
        ),
        migrations.CreateModel(
            name='PrivacyNotice',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.PositiveIntegerField()),
                ('published_on', models.DateField()),
                ('stated', models.JSONField()),
                ('sections', models.JSONField()),
                ('language', models.CharField(max_length=12)),
                ('jurisdiction', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='privacy_notices', to='people.jurisdiction')),
            ],
            options={
                'ordering': ['-number'],
                'constraints': [models.UniqueConstraint(fields=('jurisdiction', 'number'), name='people_one_privacy_version')],
            },
        ),
    ]
