from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("plans", "0019_shortened_reviews"),
    ]

    operations = [
        migrations.AddField(
            model_name="formrules",
            name="rule_changes",
            field=models.JSONField(blank=True, default=list),
        ),
    ]
