"""A long form is cut into pages, saved in parts, and guarded against floods."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any
from unittest.mock import patch

import pytest
from django.test import Client, RequestFactory

from tequio.people.tests.rows import put
from tequio.questionnaires import actions, queries
from tequio.questionnaires.models import Answer, Question, Response, Version
from tequio.questionnaires.tests.worlds_answering import (
    address_of,
    open_survey,
    read_kept,
)
from tequio.questionnaires.tests.worlds_kinds import LANGUAGES, rule
from tequio.questionnaires.tests.worlds_results import QUESTIONS, crowd, survey
from tequio.questionnaires.views import guards, paging
from tequio.questionnaires.vocab import TRAP

TEXTS = [{"code": f"q{n}", "kind": "short", "text": "¿?"} for n in range(6)]
SECTIONS = [
    {"title": "Una", "questions": TEXTS[:1]},
    {"title": "Dos", "questions": TEXTS[1:3], "shown_if": rule("q0", "is", "sí")},
    {"title": "Tres", "questions": [TEXTS[3], TEXTS[4] | {"shown_if": rule("q3", "answered")}, TEXTS[5]]},
]


@pytest.fixture
def version(here: Any, at: datetime, monkeypatch: pytest.MonkeyPatch) -> Version:
    monkeypatch.setattr(paging, "PAGE_QUESTIONS", 2)
    return open_survey(here, at, SECTIONS, naming="optional")


def test_pages_skip_what_does_not_apply_and_resume_at_the_last_answer(version: Version) -> None:
    sections, asked = queries.sections_of(version), queries.questions_of(version)
    no, yes = (paging.Pages(sections, [Answer(question=one, text=said) for one in asked[:2]]) for said in ("no", "SI"))

    assert [no.list_codes(n) for n in range(1, 5)] == [["q0"], [], ["q3", "q4"], ["q5"]]
    assert [no.find_neighbour(*way) for way in ((1, 1), (3, -1), (1, -1), (4, 1))] == [3, 1, 1, 4]
    assert [yes.choose(word) for word in ("", "0", "3", "99", "todo")] == [2, 1, 3, 4, 0]
    assert (no.choose(""), yes.find_neighbour(1, 1)) == (1, 2)
    assert yes.tell_script(["q1"]) == ({"q0": {"kind": "short", "values": ["SI"]}}, {})
    for spare, count, whole in ((0, 4, 0), (-1, 6, 1)):
        with patch.multiple(paging, PAGE_FIELDS=4 + spare, WHOLE_FIELDS=12 + spare):
            assert (paging.Pages(sections).count, no.choose("todo")) == (count, whole)
    assert [paging._count_fields(Question(**QUESTIONS[n])) for n in (0, 1, 4, 5)] == [2, 5, 5, 4]


def test_a_page_or_a_script_saves_its_part_unless_it_is_trapped_or_too_frequent(
    version: Version, client: Client
) -> None:
    assert client.post(address_of(version, "start"), {TRAP: "x"}).status_code == 403
    link = client.post(address_of(version, "start"))["Location"]
    assert client.post(f"{link}?pagina=1", {"q0": "no", "step.go": "next"})["Location"] == f"{link}?pagina=3"
    assert client.post(f"{link}?pagina=3", {"step.go": "back"})["Location"] == f"{link}?pagina=1"
    quiet = {"q3": "Luz", "q4": "a\nb", "q5": "Gas", "step.only": "q3 q4", "step.quietly": "1"}

    told = client.post(link, quiet).json()

    assert (list(told["read"]), list(told["wrong"])) == (["q3"], ["q4"])
    assert client.post(link, {"q0": "Otra", TRAP: "x"}).status_code == 422
    with patch.object(guards, "MOST_SAVES", 4):
        assert client.post(link, quiet | {"q3": "Otra"}).status_code == 429
    assert read_kept(Response.objects.get()) == {"q0": "no", "q3": "Luz"}


def test_a_browser_has_its_own_limit_and_origin_until_its_address_is_hasty(
    here: Any, at: datetime, version: Any
) -> None:
    actions.set_rules(jurisdiction=here.jurisdiction, most_per_hour=11, **here.by)
    one, other = (RequestFactory().post("/", CSRF_COOKIE=name) for name in "ab")
    one.jurisdiction = other.jurisdiction = here.jurisdiction
    spent = [guards.has_begun_enough(request, version.questionnaire) for request in [one] * 11 + [other] * 2]
    assert spent == [False] * 10 + [True, False, True]
    assert Client().post(address_of(version, "start")).status_code == 429

    calm, hasty = (Response(version=version, started_at=at - timedelta(seconds=n)) for n in (3, 2))
    origins = [guards.name_origin(one, hasty) for _each in range(6)]
    assert set(origins[:5]) == {guards.name_origin(one, calm)} != {guards.name_origin(other, calm)}
    assert origins[0] != origins[5] == guards.name_origin(other, hasty)
    assert (
        guards.name_origin(one, Response(channel="paper")) == guards.name_origin(one, Response(institution_id=1)) == ""
    )


def test_the_page_for_paper_counts_its_sheets_and_offers_the_institutions_of_the_place(
    here: Any, at: datetime, client_of: Any
) -> None:
    version, staff = open_survey(here, at, languages=LANGUAGES, naming="optional"), client_of(here.coordination)
    staff.post(address_of(version, "paper"), {"years": "3", "about.you-name": "Ana", "about.you-language": "en"})
    sheet = Response.objects.get(name="Ana", language="en", channel="paper")
    crowd(version, at, [{}])
    crowd(version, at, [{}], channel="paper", state="draft")
    crowd(survey(here, at, QUESTIONS[:1]), at, [{}], channel="paper")
    put(version.questionnaire, audience="offices")
    put(here.institutions.monitoring, is_listed=False)

    page = staff.get(address_of(version, "paper")).context

    assert (page["typed"], page["newest"][0][0]) == (1, sheet)
    assert len(page["form"].fields["about.you-institution"].choices) == 1 + 4
