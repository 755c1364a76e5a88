"""The narrative of an act may be shaped; what is stored is marked as plain."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("forum", "0012_officers")]

    operations = [
        migrations.AddField(model_name="act", name="is_rich", field=models.BooleanField(default=False)),
    ]
