from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('files', '0005_consent'),
    ]

    operations = [
        migrations.AddField(
            model_name='screening',
            name='scans',
            field=models.JSONField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='screening',
            name='shows_personal_data',
            field=models.BooleanField(blank=True, null=True),
        ),
    ]
