"""Every slip has its remedy or is asked about first; nothing is offered and then refused, or optional and demanded.

`<room>/tests/remedies.csv` lists every address that takes a form, with the way to put a slip right:

    remedy   `nothing`: it changes nothing that lasts. `again`: the same page saves again. The name of the address that
             puts it right. Or `final`: it cannot be undone.
    button   where an address does several things, how the label of this one's button begins.
    asks     of what is final, words of the question that comes first and spells out the consequence.
    why      of what is final, why it has no remedy.
"""

from __future__ import annotations

import csv
from collections.abc import Iterator
from types import SimpleNamespace
from unittest.mock import patch

import pytest
from django.core.cache.backends.locmem import LocMemCache

from tests.contracts import rooms
from tests.contracts.hurry import TYPED, Form, Walk, read_words
from tests.contracts.test_pages import ROWS, TABLES, names
from tests.house.sources import SRC, nobody

REMEDIES = [
    row for path in rooms.find_files("remedies.csv").values() for row in csv.DictReader(path.read_text().splitlines())
]
LISTED = {row["name"] for row in REMEDIES}
FINAL = [row for row in REMEDIES if row["remedy"] == "final"]
REFUSED = (403, 404, 409, 500)


def test_every_address_that_takes_a_form_has_its_remedy() -> None:
    taking = {row["name"] for row in ROWS if row["method"] == "POST" and ":" in row["name"]}
    known = {*names(), "nothing", "again", "final"}

    nobody(f"{name} lacks a line in remedies.csv" for name in sorted(taking - LISTED) if not name.startswith("api:"))
    nobody(f"{one} is no address" for row in REMEDIES for one in (row["name"], row["remedy"]) if one not in known)


def test_what_is_final_says_why_and_what_it_asks() -> None:
    catalogues = " ".join(path.read_text() for path in SRC.glob("*/locale/es/*/django.po")).replace('"\n"', "")

    assert FINAL
    nobody(f"{row['name']} does not say why" for row in FINAL if len(row["why"]) < 20)
    nobody(f"no page asks «{row['asks']}»" for row in FINAL if len(row["asks"]) < 12 or row["asks"] not in catalogues)


def judge_remedy(form: Form) -> Iterator[str]:
    if form.name not in LISTED:
        yield f"{form.name} lacks a line in remedies.csv"
    for row in FINAL:
        is_meant = row["name"] == form.name and form.label.startswith(row["button"])
        if is_meant and not (form.is_confirmed and row["asks"] in read_words(form.node.getroottree().getroot())):
            yield f"{form} cannot be undone, and does not first say «{row['asks']}»"


def judge_answers(walk: Walk, form: Form) -> Iterator[str]:
    for sent in form.vary():
        answer = walk.ask(form.role, form.url, sent)
        for name, error in answer.list_wrong().items():
            if name in form.optional and not any(sent.get(name, "")):
                yield f"{form} says «(opcional)» and demands {name}: {error}"
        if answer.status in REFUSED or (answer.list_errors() and not form.asked):
            yield f"{form} is offered and refused: {answer.status} {answer.list_errors()}"


def judge_typing(walk: Walk, form: Form) -> Iterator[str]:
    if any(box.tag == "textarea" for box in form.asked):
        left_out = {box.name: "" for box in form.asked if box.tag != "textarea" and box.get("required") is not None}
        answer = walk.ask(form.role, form.url, form.fill(is_thorough=True) | left_out)
        if answer.list_errors() and TYPED not in answer.page.text_content():
            yield f"{form} loses what was typed: {answer.list_errors()[:1]}"


@pytest.fixture(scope="module")
def readings_kept() -> Iterator[None]:
    """Read a document once, as a site does."""
    with patch("tequio.plans.queries.documents.caches", {"pages": LocMemCache("readings", {})}):
        yield


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.usefixtures("no_contexts", "readings_kept")
@pytest.mark.parametrize("room", TABLES)
def test_whoever_is_in_a_hurry_is_not_misled(standing: SimpleNamespace, room: str) -> None:
    walk = Walk(standing, is_untouched=True)
    walk.open_room(room)
    found = {f"{link}: {to.status} {to.list_errors()}" for link, to in walk.follow_links() if to.status in REFUSED}

    for form in walk.list_forms(room):
        found |= {*judge_remedy(form), *judge_answers(walk, form), *judge_typing(walk, form)}

    nobody(sorted(found))
