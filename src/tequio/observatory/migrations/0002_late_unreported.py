from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("observatory", "0001_initial"),
    ]

    operations = [
        migrations.AddField(
            model_name="observedcommitment",
            name="is_late_unreported",
            field=models.BooleanField(default=False),
        ),
    ]
