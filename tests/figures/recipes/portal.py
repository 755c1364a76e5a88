"""The pages that show several apps together, and the one sentence wherever it stands."""

from __future__ import annotations

from tests.figures.promises import list_promises, list_steps, tell_commitment, tell_score, tell_steps
from tests.figures.site import Near, figures_of


@figures_of("tracking:*", "portal:*")
def tell_sentences(page, data):
    """A sentence holds on the page of its own thing, and elsewhere beside that thing's name."""
    own = page.arguments.get("public_id")
    things = [(one.row["id"], one.row["title"], [*tell_commitment(one)]) for one in list_promises(data)]
    for kind, name in (("plan", "plans"), ("jurisdiction", "jurisdictions")):
        for row in data.api(name):
            if found := list_promises(data, **{kind: row["urn"]}):
                things.append(
                    (row.get("slug", row["id"]), row["name"], [*tell_score(found), *tell_steps(list_steps(found))])
                )
    for key, title, phrases in things:
        yield from (one if key == (own or page.place) else Near(title, one) for one in phrases)
