from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("training", "0001_initial")]

    operations = [migrations.AddField("cycle", "is_withdrawn", models.BooleanField(default=False))]
