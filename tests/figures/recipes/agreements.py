"""Pledges and data agreements."""

from __future__ import annotations

from tests.figures.site import Label, Near, figures_of


@figures_of("agreements:pledges", "agreements:pledge")
def count_pledges(page, data):
    pledges = [one for one in data.api("pledges") if f"/{page.place}/" in one["url"]]
    practices = [it for one in pledges for it in one["practices"]]
    yield f"{len({one['institution'] for one in pledges})} Instituciones que se comprometieron"
    yield f"{sum(one['progress'] == 'published' for one in practices)} De ellas, informadas como publicadas"
    yield f"{sum(not one['reported_on'] for one in practices)} De ellas, sin informe"
    if page.name == "agreements:pledge":
        practices = data.json(f"/api/v1/pledges/{page.id}")["practices"]
    yield f"{len(practices)} práctica… comprometida"


@figures_of("agreements:pacts", "agreements:pact")
def count_pacts(page, data):
    yield Label(r"\b\d{3}/\d{4}|CC BY\S* 4\.0|CC0 1\.0")
    rows = {one["urn"]: one for one in data.csv(f"/{page.place}/convenios.csv")}
    pacts = [one for one in data.api("pacts", state="in-force") if one["urn"] in rows]
    yield f"{len(pacts)} Convenios vigentes"
    yield f"{sum(len(one['promises']) for one in pacts)} Conjuntos comprometidos"
    yield f"{sum(int(rows[one['urn']]['kept'] or 0) for one in pacts)} De esos conjuntos, al día"
    for one in (one for one in data.api("pacts") if one["urn"] in rows):
        yield Near(one["title"], f"Conjuntos comprometidos: {len(one['promises'])}")
        counts = [int(line.rpartition(": ")[2]) for line in rows[one["urn"]]["deliveries"].splitlines()]
        yield Near(one["title"], "Conjuntos comprometidos: " + " ".join(f"…: {count}" for count in counts))
