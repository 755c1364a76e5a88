"""An act says who presided and who was the secretary."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("forum", "0011_absences_by_seat")]

    operations = [
        migrations.AddField(model_name="act", name="officers", field=models.JSONField(blank=True, default=dict)),
    ]
