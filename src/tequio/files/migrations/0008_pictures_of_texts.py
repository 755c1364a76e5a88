from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('files', '0007_blackout'),
    ]

    operations = [
        migrations.AddField(
            model_name='file',
            name='owner',
            field=models.CharField(blank=True, db_default='', db_index=True, default='', max_length=160),
        ),
    ]
