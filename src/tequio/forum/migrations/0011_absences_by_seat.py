"""A seat finds its justifications. No table changes."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('forum', '0010_corrected_counts'),
    ]

    operations = [
        migrations.AlterField(
            model_name='justification',
            name='seat',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='justifications', to='forum.seat'),
        ),
    ]
