"""What the migrations share that take the priority groups out of people's rows. Once released, it is never edited."""

from collections import Counter

LEAST = 5


def keep_counts(apps, kind, public_id, said, *, people=0, counts=None):
    """Keep the sums of what some people `said`, added to earlier ones. Of fewer than five nothing is kept."""
    counted = Counter(counts) + Counter(code for groups in said for code in groups.split())
    if counted and people + len(said) >= LEAST:
        site = apps.get_model("record", "Installation").objects.values_list("site", flat=True).get()
        apps.get_model("people", "SensitiveCount").objects.create(
            subject=f"urn:tequio:{site}:{kind}:{public_id}",
            question="groups",
            people=people + len(said),
            counts=dict(sorted(counted.items())),
        )


def blank_groups(model, schema_editor):
    """Overwrite the column in every row alike: PostgreSQL only hides one that is dropped."""
    model.objects.update(groups="")
    if schema_editor.connection.vendor == "postgresql":
        schema_editor.connection.check_constraints()  # a table with deferred checks cannot be altered
