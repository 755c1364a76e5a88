"""The time zones of all places are found without reading every place."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('files', '0003_cleaned_copies'),
        ('people', '0007_unused_parts'),
    ]

    operations = [
        migrations.AddIndex(
            model_name='jurisdiction',
            index=models.Index(fields=['time_zone'], name='people_place_zone'),
        ),
    ]
