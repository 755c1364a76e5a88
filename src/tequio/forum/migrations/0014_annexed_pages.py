"""An act keeps the text of the pages that it annexes."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("forum", "0013_shaped_words")]

    operations = [
        migrations.AddField(model_name="act", name="pages", field=models.JSONField(blank=True, default=dict)),
    ]
