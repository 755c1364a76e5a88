from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("gatherings", "0002_registration_and_tables"),
    ]

    operations = [
        migrations.AddField(
            model_name="gathering",
            name="on_implementation",
            field=models.BooleanField(default=False),
        ),
    ]
