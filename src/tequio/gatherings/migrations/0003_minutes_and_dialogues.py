from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("gatherings", "0002_registration_and_tables"),
    ]

    operations = [
        migrations.AddField(
            model_name="gathering",
            name="decisions",
            field=models.TextField(blank=True, verbose_name="what was decided"),
        ),
        migrations.AddField(
            model_name="gathering",
            name="on_implementation",
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name="gathering",
            name="parties",
            field=models.TextField(blank=True, verbose_name="who met"),
        ),
        migrations.AddField(
            model_name="gathering",
            name="practices",
            field=models.TextField(blank=True, verbose_name="practices that were shared"),
        ),
        migrations.AddField(
            model_name="gathering",
            name="presence",
            field=models.CharField(
                blank=True,
                choices=[("in-person", "In person"), ("remote", "From afar"), ("both", "In person and from afar")],
                max_length=10,
                verbose_name="how people take part",
            ),
        ),
        migrations.AddField(
            model_name="gathering",
            name="region",
            field=models.CharField(blank=True, max_length=250, verbose_name="region"),
        ),
        migrations.AlterField(
            model_name="gathering",
            name="kind",
            field=models.CharField(
                choices=[
                    ("accountability", "Accountability session"),
                    ("meeting", "Working meeting"),
                    ("table", "Co-creation table"),
                    ("forum", "Participation forum"),
                    ("dialogue", "Dialogue forum"),
                    ("future", "Future workshop"),
                    ("focus-group", "Focus group"),
                    ("workshop", "Workshop"),
                    ("presentation", "Public presentation"),
                    ("other", "Other"),
                ],
                max_length=16,
                verbose_name="kind",
            ),
        ),
    ]
