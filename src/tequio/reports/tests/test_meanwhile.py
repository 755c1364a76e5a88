"""Whatever changes while somebody has a page of a report open, or its file…"""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from lxml import html

from tequio.kit import clock
from tequio.plans.actions import save_roadmap
from tequio.reports import actions
from tequio.reports.models import Edition, Report
from tequio.reports.queries.documents import write_document
from tequio.reports.queries.passages import find_moved, list_chapters, list_strays
from tequio.reports.tests import worlds
from tequio.reports.tests.test_returning import bring, confirm, retype
from tequio.reports.tests.test_writing import draft_of, prove, renew
from tequio.reports.vocab import KINDS

pytestmark = pytest.mark.slow


@pytest.fixture
def report(small: SimpleNamespace, client: Client, at: datetime) -> Any:
    client.force_login(small.coordination.user)
    with clock.frozen(at):
        yield worlds.write(small, worlds.begin(small, at, "small"), at, opening="Así empezó.")


def send(client: Client, shown: Any, **typed: str) -> Any:
    form = html.fromstring(shown.text).xpath("//main//form")[0]
    return client.post(shown.request["PATH_INFO"], dict(form.form_values()) | typed, follow=True)


def open_passage(client: Client, report: Report, key: str) -> Any:
    return client.get(f"/nl/informes/{report.public_id}/texto/{key}/")


def read_typed(shown: Any) -> str:
    return str(html.fromstring(shown.text).xpath("//textarea[@name='text']")[0].text.strip())


@pytest.mark.postgres
@pytest.mark.parametrize("is_open", [False, True], ids=["while the draft is read", "while the yes is asked"])
@pytest.mark.parametrize("what", ["words", "title", "data"])
def test_is_not_published_unseen(
    small: SimpleNamespace, report: Report, client: Client, at: datetime, what: str, is_open: bool
) -> None:
    def find_way() -> str:
        return str(
            html.fromstring(client.get(report.draft_url).text).xpath("//main//a[contains(@href, '/publicar/')]/@href")[
                0
            ]
        )

    way = find_way()
    shown = client.get(way)
    if what == "words":
        worlds.write(small, report, at, ending="Nadie leyó esto.")
    elif what == "title":
        actions.describe_report(report=report, details={"title": "Otro"}, actor=small.coordination, at=at)
    else:
        prove(small, at)
        renew(small, report, at)

    refused = send(client, shown if is_open else client.get(way))
    assert "Vuelve al borrador" in refused.text
    send(client, refused)
    assert not Edition.objects.exists()

    send(client, client.get(find_way()))
    assert Edition.objects.count() == 1


@pytest.mark.parametrize(("key", "text"), [("proofs", "Son mil."), ("ending", "Van 1,000.")])
def test_is_said_before_words_count_as_checked(
    small: SimpleNamespace, report: Report, client: Client, at: datetime, key: str, text: str
) -> None:
    shown = open_passage(client, report, key)
    prove(small, at)
    renew(small, report, at)

    refused = send(client, shown, text=text)
    assert ("mientras escribías" in refused.text, read_typed(refused)) == (True, text)
    assert key not in draft_of(report).words

    send(client, refused, text="Van 1,001.")
    assert (draft_of(report).words[key]["text"], find_moved(draft_of(report))) == ("Van 1,001.", {})


def test_stops_no_words_that_lean_on_no_figure(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    shown = open_passage(client, report, "ending")
    prove(small, at)
    renew(small, report, at)

    send(client, shown, text="Gracias.")
    assert draft_of(report).words["ending"]["text"] == "Gracias."


@pytest.mark.parametrize("when", ["never", "before it is read", "before it is taken"])
def test_marks_the_words_of_a_file_with_older_data(
    small: SimpleNamespace, report: Report, client: Client, at: datetime, when: str
) -> None:
    worlds.write(small, report, at, ending="Fin.")
    file = retype(worlds.draft_file(report, "docx"), {"Así empezó.": "Van 1,000.", "Fin.": "Gracias."})
    prove(small, at)
    if when == "before it is read":
        renew(small, report, at)
    shown = bring(client, report, file)
    if when == "before it is taken":
        renew(small, report, at)
    taken = confirm(client, shown)

    assert ("datos anteriores" in shown.text) == (when == "before it is read")
    assert ("datos anteriores" in taken.text) == (when != "never")
    assert list(find_moved(draft_of(report))) == ([] if when == "never" else ["opening"])
    send(client, open_passage(client, report, "opening"))
    assert not find_moved(draft_of(report))


def test_loses_no_words_of_a_chapter_that_was_left_out(
    small: SimpleNamespace, report: Report, client: Client, at: datetime
) -> None:
    def hide(*, is_hidden: bool) -> None:
        chapters = [{"key": "ending", "heading": "Cierre", "is_hidden": is_hidden}]
        actions.arrange_chapters(report=report, chapters=chapters, actor=small.coordination, at=at)

    shown = open_passage(client, report, "ending")
    hide(is_hidden=True)

    refused = send(client, shown, text="Me costó una hora.")
    assert "Copia tu texto antes de salir" in refused.text
    assert read_typed(refused) == "Me costó una hora."
    assert open_passage(client, report, "ending").status_code == 404

    hide(is_hidden=False)
    send(client, refused)
    assert draft_of(report).words["ending"]["text"] == "Me costó una hora."


@pytest.fixture
def phased(small: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch) -> Report:
    """A report of the phases A, B and C, under which somebody wrote a, b and c."""
    monkeypatch.setitem(KINDS["small"].chapters[1], "section", "final_phases")
    lay_phases(small, at, "ABC")
    said = {f"proofs.phase-{number}": text for number, text in enumerate("abc", start=1)}
    return worlds.write(small, worlds.begin(small, at, "small"), at, **said)


def lay_phases(world: SimpleNamespace, at: datetime, titles: str) -> None:
    days = {"start": date(2020, 1, 1), "end": date(2030, 1, 1)}
    rows = [{"title": title} | (days if title == "B" else {}) for title in titles]
    save_roadmap(commitment=world.lab, rows=rows, revision=None, reason="Se acordó.", actor=world.coordination, at=at)


def read_phases(report: Report) -> str:
    parts = write_document(draft_of(report), with_prompts=True)["parts"]
    return " ".join(one["heading"] + one["words"] for one in parts if ".phase-" in one["key"])


@pytest.mark.parametrize(
    ("roadmaps", "told", "strays"),
    [
        ("NABC", "N Aa Bb Cc", ""),
        ("CBA", "Cc Bb Aa", ""),
        ("BC", "Bb Cc", "a"),
        ("BC BCA", "Bb Cc Aa", ""),
        ("NABX", "N Aa Bb Xc", ""),
        ("ABXY", "Aa Bb X Y", "c"),
        ("ABCA", "Aa Bb Cc A", ""),
        ("NABC XABC NXABC", "N X Aa Bb Cc", ""),
    ],
)
def test_leaves_words_with_their_phase(
    small: SimpleNamespace, phased: Report, at: datetime, roadmaps: str, told: str, strays: str
) -> None:
    for titles in roadmaps.split():
        lay_phases(small, at, titles)
        renew(small, phased, at)

    draft = draft_of(phased)
    assert (read_phases(phased), "".join(one["text"] for one in list_strays(draft))) == (told, strays)
    assert len({one.key for one in list_chapters(draft)}) == len(list_chapters(draft))
    assert not find_moved(draft)
    assert not renew(small, phased, at)
    assert worlds.publish(small, phased, at.replace(day=13)).version == 1


@pytest.mark.postgres
def test_leaves_them_there_in_a_file_and_in_a_report_that_begins_with_them(
    small: SimpleNamespace, phased: Report, client: Client, at: datetime
) -> None:
    client.force_login(small.coordination.user)
    file = retype(worlds.draft_file(phased, "docx"), {"a": "z"})
    lay_phases(small, at, "NABC")
    assert read_phases(worlds.begin(small, at, "small", like=phased)) == "N Aa Bb Cc"

    renew(small, phased, at)
    confirm(client, bring(client, phased, file))
    assert read_phases(phased) == "N Az Bb Cc"
