import datetime

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("portal", "0003_tally_of_all_places"),
    ]

    operations = [
        migrations.AlterModelOptions(
            name="placetally",
            options={"ordering": ["due_on", "-reported_due_on", "-commitments", "words", "jurisdiction_id"]},
        ),
        migrations.RemoveIndex(
            model_name="commitmenttally",
            name="portal_tally_due",
        ),
        migrations.RemoveIndex(
            model_name="commitmenttally",
            name="portal_tally_state",
        ),
        migrations.RemoveIndex(
            model_name="commitmenttally",
            name="portal_tally_place",
        ),
        migrations.RemoveIndex(
            model_name="placetally",
            name="portal_place_due",
        ),
        migrations.RemoveIndex(
            model_name="placetally",
            name="portal_place_state",
        ),
        migrations.AddField(
            model_name="commitmenttally",
            name="reported_due_on",
            field=models.DateField(default=datetime.date(9999, 12, 31)),
        ),
        migrations.AddField(
            model_name="placetally",
            name="reported_due_on",
            field=models.DateField(default=datetime.date(9999, 12, 31)),
        ),
        migrations.AddField(
            model_name="statetally",
            name="unreported",
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AddIndex(
            model_name="commitmenttally",
            index=models.Index(fields=["due_on", "-reported_due_on", "commitment"], name="portal_tally_due"),
        ),
        migrations.AddIndex(
            model_name="commitmenttally",
            index=models.Index(fields=["state", "due_on", "-reported_due_on", "commitment"], name="portal_tally_state"),
        ),
        migrations.AddIndex(
            model_name="commitmenttally",
            index=models.Index(
                fields=["place_words", "due_on", "-reported_due_on", "commitment"], name="portal_tally_place"
            ),
        ),
        migrations.AddIndex(
            model_name="placetally",
            index=models.Index(
                fields=["due_on", "-reported_due_on", "-commitments", "words", "jurisdiction"], name="portal_place_due"
            ),
        ),
        migrations.AddIndex(
            model_name="placetally",
            index=models.Index(
                fields=["state", "due_on", "-reported_due_on", "-commitments", "words"], name="portal_place_state"
            ),
        ),
    ]
