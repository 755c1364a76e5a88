"""Several sections on one page: each is saved whole or not at all, whatever becomes of the others."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.kit import clock
from tequio.plans import sections
from tequio.plans.models import Commitment, Template
from tequio.plans.tests import worlds
from tequio.plans.tests.test_writing import as_officer, page_of
from tequio.record import queries as record


@pytest.fixture(autouse=True)
def stopped(at: datetime) -> Any:
    """Let the pages live at the instant of the world."""
    with clock.frozen(at):
        yield


def read_page(client: Client, address: str) -> dict[str, Any]:
    """Return what a browser sends back of a page where nobody wrote."""
    return read_chapter(client.get(address))


def read_chapter(answer: Any) -> dict[str, Any]:
    data: dict[str, Any] = {}
    for part in answer.context["chapter"].parts:
        forms = [part.form] if part.rows is None else [part.form, part.rows.management_form, *part.rows.forms]
        for field in (field for form in forms for field in form):
            value = field.value()
            if value is not None and value is not False:
                data[field.html_name] = "on" if value is True else value
    return data


def count_traces(thing: Any) -> int:
    return len(record.trail_of(thing.urn))


def test_what_is_right_is_saved_and_what_is_wrong_comes_back_with_its_reason(drafts: SimpleNamespace) -> None:
    client, address = as_officer(drafts.liaison), page_of(drafts.lab, "edit_section", "title")
    wrong = {"title": "Otro título", "period-start": "ayer", "period-end": "06/2024"}

    answer = client.post(address, read_page(client, address) | wrong)

    lab = Commitment.objects.get(pk=drafts.lab.pk)
    assert answer.status_code == 422
    assert (lab.title, lab.months) == ("Otro título", 18)
    assert [name for part in answer.context["chapter"].parts for name in part.form.errors] == ["start"]
    assert 'value="ayer"' in answer.content.decode()
    again = read_chapter(answer) | {"period-start": "01/2024"}
    assert client.post(address, again).status_code == 302
    assert Commitment.objects.get(pk=drafts.lab.pk).months == 6


@pytest.mark.slow
def test_a_section_where_nobody_wrote_is_not_saved_again(drafts: SimpleNamespace) -> None:
    client = as_officer(drafts.coordination)
    for commitment in (drafts.lab, drafts.sheet):
        before = count_traces(commitment)
        for _chapter, asked in sections.chapters_of(commitment.template):
            address = page_of(commitment, "edit_section", asked[0]["key"])
            assert client.post(address, read_page(client, address)).status_code == 302, address
        assert count_traces(commitment) == before


@pytest.mark.slow
def test_somebody_elses_section_on_the_same_page_stays_theirs(drafts: SimpleNamespace, at: datetime) -> None:
    client, address = as_officer(drafts.liaison), page_of(drafts.lab, "edit_section", "problem")
    mine = read_page(client, address) | {"problem": "Lo mío."}
    worlds.section(drafts.lab, "gender", drafts.coordination, at, gender="Lo suyo.")

    assert client.post(address, mine).status_code == 302

    lab = Commitment.objects.get(pk=drafts.lab.pk)
    assert (lab.problem, lab.gender) == ("Lo mío.", "Lo suyo.")


@pytest.mark.slow
def test_two_people_in_one_section_are_told_and_the_rest_of_the_page_is_saved(
    drafts: SimpleNamespace, at: datetime
) -> None:
    client, address = as_officer(drafts.liaison), page_of(drafts.lab, "edit_section", "problem")
    mine = read_page(client, address) | {"problem": "Lo mío.", "gender-gender": "También mío."}
    worlds.section(drafts.lab, "gender", drafts.coordination, at, gender="Lo suyo.")

    answer = client.post(address, mine)

    lab = Commitment.objects.get(pk=drafts.lab.pk)
    assert answer.status_code == 409
    assert (lab.problem, lab.gender) == ("Lo mío.", "Lo suyo.")
    assert all(text in answer.content.decode() for text in ("Lo suyo.", "También mío."))
    assert client.post(address, read_chapter(answer)).status_code == 302
    assert Commitment.objects.get(pk=drafts.lab.pk).gender == "También mío."


@pytest.mark.postgres
def test_more_rows_in_one_list_lose_nothing_on_the_page(drafts: SimpleNamespace) -> None:
    client, address = as_officer(drafts.liaison), page_of(drafts.lab, "edit_section", "government")
    typed = {"coresponsible-rows-2-name": "Vecinas del Norte", "more": "rows"}

    answer = client.post(address, read_page(client, address) | typed)

    assert answer.status_code == 200
    assert 'value="Vecinas del Norte"' in answer.content.decode()
    assert len(answer.context["rows"].forms) == len(drafts.lab.parties.filter(section="government")) + 4


@pytest.mark.slow
@pytest.mark.postgres
def test_one_reason_corrects_each_public_section_of_a_page(world: SimpleNamespace) -> None:
    client, address = as_officer(world.coordination), page_of(world.lab, "edit_section", "problem")
    typed = read_page(client, address) | {"problem": "Otro problema.", "gender-gender": "Otro texto."}

    refused = client.post(address, typed)
    assert refused.status_code == 422
    assert "reason" in refused.context["reason"].errors
    assert client.post(address, typed | {"reason": "Había un dato viejo."}).status_code == 302

    kinds = list(world.lab.publications.values_list("kind", "reason"))
    assert kinds[:2] == [("corrected", "Había un dato viejo.")] * 2
    assert record.feed(type="plans.commitment-corrected").count() == 2


def test_every_section_of_every_form_stands_on_one_page(drafts: SimpleNamespace) -> None:
    for template in Template.objects.all():
        pages = [asked["key"] for _chapter, page in sections.chapters_of(template) for asked in page]
        assert len(sections.chapters_of(template)) <= 5
        assert sorted(pages) == sorted({one["key"] for one in template.sections} - sections.TREES)
