"""A slip in a public document is asked about, or put right in the open."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.drafting import actions, queries, slots
from tequio.drafting.margins import actions as margins
from tequio.drafting.models import Document
from tequio.drafting.tests import worlds, worlds_margins
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.notices import actions as notices
from tequio.notices import queries as news
from tequio.people.tests import worlds as places
from tequio.record import queries as record
from tequio.web.ways import Link

pytestmark = pytest.mark.postgres
SPANISH = {"accept-language": "es-mx"}


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        yield places.nuevo_leon(at)


def client_of(actor: Any) -> Client:
    client = Client()
    client.force_login(actor.user)
    return client


def test_a_long_review_is_asked_about_in_words_and_days(world, at) -> None:
    document = worlds.issued(world, at)
    url = document.address("open_review")

    with clock.frozen(datetime(2026, 12, 31, 18, tzinfo=UTC)):
        client = client_of(world.coordination)
        asked = client.post(url, {"closes_on": "2027-12-01"}, headers=SPANISH)
        assert "Son 335 días, hasta el 1 de diciembre de 2027" in asked.text
        assert "¿Quisiste decir el 12 de enero de 2027?" in asked.text
        assert "Dejar el 1 de diciembre de 2027 como último día" in asked.text
        assert client.post(url, {"closes_on": "2027-11-01", "until_20271201": "on"}).status_code == 422
        assert worlds.again(document).phase == "draft"
        assert client.post(url, {"closes_on": "2027-12-01", "until_20271201": "on"}).status_code == 302

    assert worlds.again(document).closes_on == date(2027, 12, 1)


def test_a_long_review_is_shortened_in_the_open_and_followers_are_told(world, client, at) -> None:
    document, keeper = worlds.in_review(world, at), client_of(world.coordination)
    usual, url = document.closes_on, document.address("shorten")
    assert url not in keeper.get(document.address("workbench")).text
    assert keeper.get(url).status_code == 403
    by = {"document": document, "actor": world.coordination, "at": at}
    actions.change_phase(phase="review", closes_on=date(2023, 12, 7), **by)
    follow = notices.follow(subject=document.urn, rhythm="daily", language="es", actor=world.liaison, at=at)

    assert url in keeper.get(document.address("workbench")).text
    assert "1 persona sigue" in keeper.get(url, headers=SPANISH).text
    assert keeper.post(url, {"closes_on": usual.isoformat(), "reason": "Se erró el mes."}).status_code == 302

    assert worlds.again(document).closes_on == queries.thread_of(document).deadline == usual
    shown = client.get(document.get_absolute_url(), headers=SPANISH).text
    assert "7 de diciembre de 2023" in shown
    assert "Se erró el mes." in shown
    newest = record.entries_of(document.urn).first()
    told, _more = news.news_of(follow.reader, after=newest.pk - 1, until=newest.pk)
    assert (newest.type, [len(one.lines) for one in told]) == ("drafting.phase-shortened", [1])


def test_people_keep_the_usual_days_and_no_last_day_is_in_the_past(world, at) -> None:
    document = worlds.in_review(world, at)
    usual, later = document.closes_on, at + timedelta(days=40)
    by = {"document": document, "actor": world.coordination}
    actions.change_phase(phase="review", closes_on=date(2023, 12, 7), at=at + timedelta(days=5), **by)

    for day, reason, when in (
        (usual - timedelta(days=1), "Error.", at + timedelta(days=6)),
        (later.date() - timedelta(days=1), "Error.", later),
        (date(2023, 12, 7), "Error.", later),
        (later.date(), " ", later),
    ):
        with pytest.raises(Refused):
            actions.shorten_phase(closes_on=day, reason=reason, at=when, **by)
    with pytest.raises(Denied):
        actions.shorten_phase(document=document, closes_on=usual, reason="Error.", actor=world.liaison, at=at)

    assert actions.shorten_phase(closes_on=usual, reason="Error.", at=at + timedelta(days=6), **by).closes_on == usual


WRONG = worlds.SECOND.replace("Reúne las", "Zacualpan reúne las") + "\n\n? Escribe a Zacualpan."


def read_everything(document: Document, anchors: list[str]) -> str:
    """Return all that a stranger finds of a document; no page may fail."""
    names = ("comments", "compare", "drafts", "exercises", "groups")
    urls = [document.get_absolute_url(), queries.thread_of(document).matrix_url, "/nl/documentos/", "/api/v1/drafts"]
    urls += [document.address(name) for name in names] + [document.address("paragraph", one) for one in anchors]
    for number in (1, 2, 3):
        urls += [document.address(name, number) for name in ("draft", "draft_json", "draft_clarity")]
        urls += [f"{document.address('compare')}?desde=1&a={number}"]
    answers = [Client().get(url, headers=SPANISH) for url in urls]
    assert {one.status_code for one in answers} == {200, 404}
    return " ".join(one.text for one in answers)


def test_a_withdrawn_draft_is_read_nowhere_and_its_comments_stay(world, client, at) -> None:
    document = worlds.in_review(world, at)
    wrong = worlds.reissue(world, document, at, WRONG)
    anchors = [one.anchor for one in queries.lines_of(wrong) if "Zacualpan" in one.text]
    said = [worlds_margins.comment(document, at, words, text=f"Sobre {words}") for words in ("elige", "Escribe a")]
    author, url = client_of(world.liaison), document.address("withdraw", 2)
    assert "Zacualpan" in read_everything(document, anchors)

    assert url in author.get(document.get_absolute_url()).text
    assert "2 comentarios" in author.get(url, headers=SPANISH).text
    assert client_of(world.other_liaison).post(url, {"reason": "No me gusta."}).status_code == 403
    assert author.post(url, {"reason": "Era otro archivo."}).status_code == 302

    assert "Zacualpan" not in read_everything(document, anchors)
    assert client.get(document.address("draft_file", 2, "docx")).status_code == 404
    stone = client.get(wrong.get_absolute_url()).text
    assert ("Era otro archivo." in stone, wrong.sha256 in stone) == (True, True)
    assert "Era otro archivo." in client.get(document.get_absolute_url()).text
    assert all(one.text in client.get(document.address("comments")).text for one in said)
    assert queries.count_waiting(document) == 2
    assert author.get(url).url == document.address("draft", 2)

    worlds_margins.take_in(world, said[0], at, worlds_margins.anchor_of(document, "elige"))
    third = worlds.reissue(world, document, at)
    assert "Zacualpan" not in read_everything(document, anchors)
    compared = client.get(document.address("compare")).context
    assert (compared["old"].number, compared["new"]) == (1, third)


def test_without_a_draft_nobody_comments_until_the_next(world, client, at) -> None:
    document = worlds.in_review(world, at, WRONG)
    anchor, last = worlds_margins.anchor_of(document, "Escribe a"), document.closes_on
    worlds_margins.comment(document, at)
    by = {"actor": world.coordination, "at": at}

    document = actions.DRAFT_WORKFLOW.withdraw(
        item=queries.newest_draft(document), reason="Era otro archivo.", **by
    ).document

    assert "Zacualpan" not in read_everything(document, [anchor])
    assert "Era otro archivo." in client.get(document.get_absolute_url()).text
    assert not queries.documents_under_review(None)
    assert len(slots.list_duties(world.liaison, at)) == 1
    with pytest.raises(Denied):
        margins.comment_passage(document=document, text="Algo.", actor=places.STRANGER, at=at)
    keeper = client_of(world.coordination)
    standing = keeper.get(document.address("workbench")).context["standing"]
    ways = [*standing.writing, *standing.listening, *standing.phases, Link("", document.address("draft", 2))]
    assert {keeper.get(one.url).status_code for one in ways} == {200}

    worlds.reissue(world, document, at)
    assert worlds_margins.comment(document, at).remark.draft.number == 2
    assert worlds.again(document).closes_on == last


def test_a_wrong_final_version_is_withdrawn_by_the_coordination_and_issued_again(world, at) -> None:
    document, by = worlds.issued(world, at), {"actor": world.coordination, "at": at}
    final = actions.issue_final(document=worlds.rewrite(world, document, at, WRONG), changes="Otro.", **by)
    with pytest.raises(Denied):
        actions.DRAFT_WORKFLOW.withdraw(item=final, reason="Error.", actor=world.liaison, at=at)
    with pytest.raises(Refused):
        actions.DRAFT_WORKFLOW.withdraw(item=final, reason=" ", **by)

    document = actions.DRAFT_WORKFLOW.withdraw(item=final, reason="No es la que se aprobó.", **by).document

    assert (document.phase, queries.lines_of(queries.working_copy(document))) == ("closed", queries.lines_of(final))
    again = actions.issue_final(document=worlds.rewrite(world, document, at), changes="La aprobada.", **by)
    assert (again.number, again.document.phase) == (3, "final")


@pytest.mark.parametrize("address", ["close", "issue_final", "open_focus"])
def test_what_would_be_refused_is_not_offered_and_its_page_says_why(world, at, address) -> None:
    document = worlds.in_review(world, at)
    url, keeper = document.address(address), client_of(world.coordination)

    assert url not in keeper.get(document.address("workbench")).text
    barred = keeper.get(url, headers=SPANISH).text.partition("<main")[2].partition("</main")[0]
    assert ("Recibe comentarios hasta" in barred, "<button" in barred) == (True, False)

    with clock.frozen(worlds.after_review(document)):
        keeper = client_of(world.coordination)
        assert url in keeper.get(document.address("workbench")).text
        assert "<button" in keeper.get(url).text.partition("<main")[2].partition("</main")[0]
