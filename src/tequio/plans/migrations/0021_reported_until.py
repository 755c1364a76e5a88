from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("plans", "0020_rule_changes"),
    ]

    operations = [
        migrations.AddField(
            model_name="actionplan",
            name="reported_source",
            field=models.TextField(blank=True, db_default=""),
        ),
        migrations.AddField(
            model_name="actionplan",
            name="reported_until",
            field=models.DateField(blank=True, null=True),
        ),
    ]
