"""Priority groups leave responses, their fingerprints and their stored sums for a count."""

from django.db import migrations, models

from tequio.people.migrations._groups import blank_groups, keep_counts


def count_apart(apps, schema_editor):
    Response, Snapshot = (apps.get_model("questionnaires", name) for name in ("Response", "Snapshot"))
    if not Response.objects.exists():  # a new site never has the column
        return
    for asked in apps.get_model("questionnaires", "Questionnaire").objects.all():
        responses, erased = Response.objects.filter(version__questionnaire=asked), {}
        for snapshot in Snapshot.objects.filter(questionnaire=asked):
            heard = snapshot.erased.get("heard", {})
            erased = {"people": heard.get("total", 0), "counts": heard.get("counts", {}).get("groups")}
            for sums in (snapshot.erased, snapshot.shown):
                if "heard" in sums:
                    sums["heard"]["counts"]["groups"] = {}
            snapshot.save()
        standing = responses.filter(state="submitted", merged_into=None, erased_at=None).order_by()
        keep_counts(apps, "questionnaire", asked.public_id, list(standing.values_list("groups", flat=True)), **erased)
        # A fingerprint is a hash of the groups, among things that stay. All go: the missing ones would tell too.
        if responses.exclude(groups="").exists():
            responses.filter(institution=None).update(fingerprint="")
    blank_groups(Response, schema_editor)


class Migration(migrations.Migration):
    dependencies = [
        ("questionnaires", "0005_corrections"),
        ("people", "0020_sensitive_counts"),
    ]

    operations = [
        migrations.RunPython(count_apart, migrations.RunPython.noop),
        migrations.RemoveField(
            model_name="response",
            name="groups",
        ),
        migrations.AddField(
            model_name="question",
            name="is_sensitive",
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name="questionnaire",
            name="asks_groups",
            field=models.BooleanField(default=False),
        ),
    ]
