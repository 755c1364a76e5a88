from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("forum", "0006_roll_corrections")]

    operations = [migrations.AddField("appeal", "is_withdrawn", models.BooleanField(default=False))]
