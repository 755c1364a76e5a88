"""A report is written between its data…"""

from __future__ import annotations

from datetime import date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.plans.tests.worlds import milestone
from tequio.record.queries import trail_of
from tequio.reports import actions
from tequio.reports.models import Draft, Report
from tequio.reports.queries.documents import write_document
from tequio.reports.queries.passages import Moved, choose_figures, find_moved, list_strays, mark_figures, mark_text
from tequio.reports.sections import SECTIONS
from tequio.reports.tests import worlds
from tequio.reports.vocab import KINDS, LONGEST_PASSAGE
from tequio.tracking.tests import worlds as tracking


def prove(world: SimpleNamespace, at: datetime) -> Any:
    piece = tracking.hand_in(milestone(world.lab, "Inventario"), world.liaison, at)
    tracking.accept(piece, world.coordination, at)
    return piece


def draft_of(report: Report) -> Draft:
    return Draft.objects.get(report=report)


def renew(world: SimpleNamespace, report: Report, at: datetime) -> bool:
    return actions.renew_report(report=report, actor=world.coordination, at=at)


@pytest.fixture
def keeper(small: SimpleNamespace, client: Client, at: datetime) -> Any:
    client.force_login(small.coordination.user)
    with clock.frozen(at):
        yield client


def test_by_templates_whose_sections_all_exist_and_are_used() -> None:
    named = {one["section"] for kind in KINDS.values() for one in kind.chapters if "section" in one}

    assert len(KINDS) == 8
    assert named == set(SECTIONS)


def test_and_keeps_its_words_marked_where_their_figures_moved(small: SimpleNamespace, at: datetime) -> None:
    said = {"opening": "Reunimos 1,000 pruebas.", "proofs": "Son muchas.", "ending": "Faltan 10 000 pasos."}
    report = worlds.write(small, worlds.begin(small, at, "small"), at, **said)
    prove(small, at)

    assert renew(small, report, at)
    draft = draft_of(report)
    assert {key: one["text"] for key, one in draft.words.items()} == said
    assert find_moved(draft) == {
        "opening": [Moved("Evidencias aceptadas", "1000", "1001", is_quoted=True)],
        "proofs": [Moved("Evidencias aceptadas", "1000", "1001", is_quoted=False)],
    }
    with pytest.raises(Refused, match="Apertura; Pruebas"):
        worlds.publish(small, report, at)

    worlds.write(small, report, at, opening="Reunimos 1,001 pruebas.", proofs="Son muchas.")
    assert worlds.publish(small, report, at).version == 1


@pytest.mark.slow
@pytest.mark.parametrize("shape", ["pdf", "docx", "odt"])
def test_and_has_the_same_bytes_until_its_data_change(small: SimpleNamespace, at: datetime, shape: str) -> None:
    report = worlds.write(small, worlds.begin(small, at, "small"), at, opening="Así fue.")
    first, later = worlds.draft_file(report, shape), at + timedelta(days=3)
    tracking.report(
        milestone(small.lab, "Inventario"), "in-progress", small.liaison, at
    )  # a fact that it does not tell

    assert not renew(small, report, later)
    with clock.frozen(later):
        assert worlds.draft_file(report, shape) == first

    prove(small, later)
    renew(small, report, later)
    assert worlds.draft_file(report, shape) != first
    assert draft_of(report).data_on == date(2023, 6, 15)


def test_where_nobody_undoes_another_unseen(small: SimpleNamespace, keeper: Client, at: datetime) -> None:
    report = worlds.write(small, worlds.begin(small, at, "small"), at, opening="De la otra persona.")
    address = f"/nl/informes/{report.public_id}/texto/opening/"
    typed = {"text": "Lo mío.", "beside": mark_figures(draft_of(report))}

    refused = keeper.post(address, typed | {"seen": mark_text("")}, follow=True)

    assert "De la otra persona." in refused.text
    assert "Lo mío." in refused.text
    assert draft_of(report).words["opening"]["text"] == "De la otra persona."
    assert mark_text("De la otra persona.") in refused.text
    keeper.post(address, typed | {"seen": mark_text("De la otra persona.")})
    assert "De la otra persona." in keeper.get(address).text  # to undo it
    assert draft_of(report).words["opening"]["text"] == "Lo mío."


def test_where_a_day_is_no_figure(small: SimpleNamespace, at: datetime) -> None:
    draft = draft_of(worlds.begin(small, at, "small"))
    draft.data["proofs"][0]["figures"] = {"late": ["Atrasados", "21"]}

    said = ("Nos vimos el 21 de julio, y el 21/07/2023.", "Van tarde 21 de ellos.")
    assert [bool(choose_figures(draft, "opening", one)) for one in said] == [False, True]


def test_from_what_is_pasted(small: SimpleNamespace, keeper: Client, at: datetime) -> None:
    report = worlds.write(small, worlds.begin(small, at, "small"), at, opening="•\tUno 🎉\r\n\r\n• Dos")

    assert draft_of(report).words["opening"]["text"] == "- Uno 🎉\n- Dos"
    assert "El PDF no puede dibujar" in keeper.get(report.draft_url).text


def test_up_to_a_limit_and_only_where_a_chapter_asks(small: SimpleNamespace, at: datetime) -> None:
    report = worlds.begin(small, at, "small")
    with pytest.raises(Refused, match="20001"):
        worlds.write(small, report, at, opening="a" * (LONGEST_PASSAGE + 1))
    with pytest.raises(Refused, match="ya no está"):
        worlds.write(small, report, at, nowhere="Algo.")
    assert draft_of(report).words == {}


def test_in_chapters_that_are_moved_added_and_left_out(small: SimpleNamespace, keeper: Client, at: datetime) -> None:
    report = worlds.write(small, worlds.begin(small, at, "small"), at, opening="Uno.", ending="Tres.")
    typed = {"opening": ("Apertura", 1), "proofs": ("Pruebas", 2), "ending": ("Lo último", 1), "new": ("Gracias", 4)}
    sent = {
        f"{key}-{name}": one for key, two in typed.items() for name, one in zip(("heading", "place"), two, strict=True)
    }

    keeper.post(f"/nl/informes/{report.public_id}/capitulos/", sent | {"opening-hidden": "on"})

    draft = draft_of(report)
    assert [one["heading"] for one in draft.outline] == ["Lo último", "Apertura", "Pruebas", "Gracias"]
    assert [one["heading"] for one in write_document(draft)["parts"]] == ["Lo último", "Pruebas"]
    assert [one["text"] for one in list_strays(draft)] == ["Uno."]
    worlds.write(small, report, at, **{draft.outline[-1]["key"]: "A todas."})
    assert write_document(draft_of(report))["parts"][-1]["words"] == "A todas."


@pytest.mark.postgres
def test_also_from_the_words_of_an_earlier_one(small: SimpleNamespace, at: datetime) -> None:
    earlier = worlds.write(small, worlds.begin(small, at, "small"), at, opening="Van 1000.")
    prove(small, at)

    assert list(find_moved(draft_of(worlds.begin(small, at, "small", like=earlier)))) == ["opening"]
    with pytest.raises(Refused, match="mismo idioma"):
        worlds.begin(small, at, "small", like=earlier, language="en")


@pytest.mark.postgres
def test_and_a_long_one_by_the_worker_while_its_page_says_how_far(small: SimpleNamespace, keeper: Client) -> None:
    asked = {"about": small.plan.public_id, "first_on": "2023-01-01", "last_on": "2023-06-30", "language": "es-mx"}
    waiting = keeper.post("/nl/informes/nuevo/long/", asked, follow=True)
    report = Report.objects.get()

    assert (waiting["Refresh"], "<progress" in waiting.text) == ("1", True)
    drain()

    assert trail_of(report.urn).filter(type="reports.data-gathered").count() >= 2
    done = keeper.get(report.draft_url)
    assert "Refresh" not in done
    assert "01/01/2023 – 30/06/2023" in done.text
    assert "Falta la fotografía de la firma." in done.text


def test_which_says_so_if_no_worker_comes(small: SimpleNamespace, keeper: Client, at: datetime) -> None:
    period = {"first_on": date(2023, 1, 1), "last_on": date(2023, 6, 30)}
    report = worlds.begin(small, at - timedelta(minutes=6), "long", about=small.plan, is_later=True, **period)

    assert "Los datos no llegaron" in keeper.get(report.draft_url).text
    with pytest.raises(Refused, match="Actualizar los datos"):
        worlds.publish(small, report, at)


@pytest.mark.postgres
def test_by_an_institution_only_about_itself(small: SimpleNamespace, client: Client, at: datetime) -> None:
    own = worlds.begin(small, at, "own", about=small.institutions.culture, actor=small.liaison)
    for kind, about in (("own", small.institutions.participation), ("small", small.lab)):
        with pytest.raises(Denied):
            worlds.begin(small, at, kind, about=about, actor=small.liaison)

    for actor, status in ((small.liaison, 200), (small.other_liaison, 404), (small.coordination, 200)):
        client.force_login(actor.user)
        assert client.get(own.draft_url).status_code == status


@pytest.mark.postgres
def test_about_what_is_public_over_a_real_period(small: SimpleNamespace, at: datetime) -> None:
    with pytest.raises(Refused, match="Elige"):
        worlds.begin(small, at, "small", about=small.plan)
    with pytest.raises(Refused, match="último día"):
        worlds.begin(small, at, "long", about=small.plan, first_on=date(2023, 6, 1), last_on=date(2023, 1, 1))
    assert not Report.objects.exists()
