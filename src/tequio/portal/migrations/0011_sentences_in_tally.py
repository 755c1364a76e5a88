from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("portal", "0010_amended_in_tally"),
    ]

    operations = [
        migrations.AddField(
            model_name="commitmenttally",
            name="claimed",
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddField(
            model_name="commitmenttally",
            name="claimed_steps",
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddField(
            model_name="commitmenttally",
            name="reported_until",
            field=models.DateField(null=True),
        ),
        migrations.AddField(
            model_name="commitmenttally",
            name="steps",
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddField(
            model_name="commitmenttally",
            name="unknown",
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddField(
            model_name="placetally",
            name="claimed",
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddField(
            model_name="placetally",
            name="claimed_steps",
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddField(
            model_name="placetally",
            name="reported_until",
            field=models.DateField(null=True),
        ),
        migrations.AddField(
            model_name="placetally",
            name="steps",
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddField(
            model_name="placetally",
            name="unknown",
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddField(
            model_name="statetally",
            name="unknown",
            field=models.PositiveIntegerField(default=0),
        ),
    ]
