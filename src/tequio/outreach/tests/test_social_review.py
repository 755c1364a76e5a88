"""A person reviews a report of networks, publishes it with its doubts, and later corrects or withdraws it."""

from __future__ import annotations

import csv
import hashlib
import json
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.kit.policy import Denied, Held, Refused
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.social import actions, demo, exports, queries
from tequio.outreach.social.models import SocialReport, SocialSource
from tequio.outreach.tests import worlds_social as worlds
from tequio.outreach.tests.worlds import browse
from tequio.people.tests import worlds as places
from tequio.people.tests import worlds_electoral
from tequio.record import queries as record

pytestmark = pytest.mark.django_db
NEW = "/nl/difusion/informe/agregar/"


@pytest.fixture
def world(at: datetime) -> SimpleNamespace:
    world = places.nuevo_leon(at)
    world.by = {"actor": world.coordination, "at": at}
    return world


def list_cited(report: SocialReport) -> list[str]:
    facts = (json.loads(bytes(one.entry)) for one in record.feed())
    return [one["data"]["text"] for one in facts if one["subject"] == report.urn]


def upload(day: str, value: int) -> SimpleUploadedFile:
    return SimpleUploadedFile("Visualizaciones.csv", worlds.suite("Visualizaciones de Facebook", {day: value}))


def test_page_file_and_interface_tell_the_same_and_name_nobody(world: Any) -> None:
    demo.tell_social_report(world, worlds.TOLD, world.by)
    report = SocialReport.objects.get()
    url = report.get_absolute_url()
    paths = (url, url + "cifras-de-redes.csv", f"/api/v1/social_reports/{report.public_id}")
    page, table, answer = (browse().get(one).text for one in paths)

    for words in ("61,961 veces", "unas 29,300 veces", "5 dudas", "52k", "Respuesta inventada", "≈20,900"):
        assert words in page
    rows = list(csv.DictReader(table.splitlines()))
    assert [one["value"] for one in rows] == [one["value"] for one in json.loads(answer)["figures"]]
    for text in (page, table, answer):
        assert ("Celaya" in text, "Chicago" in text, "cuenta_inventada" in text) == (True, False, False)


def test_the_annex_quotes_its_source_tells_what_it_withholds_and_names_nobody(world: Any, at: datetime) -> None:
    report = WORKFLOW.publish(item=worlds.draft(world, at), **world.by)
    annex = str(exports.print_report({"public_id": report.public_id}))

    for words in ("Retuits: 1,490", "(“Alcance potencial”)", "antes, 19", "107 + 1 = 108", "grupos muy pequeños"):
        assert words in annex
    assert not any(one in annex for one in ("Chicago", "cuenta_inventada", "(“Reacciones”)"))
    assert "<code>Retuits: 1,490" in browse(world.coordination).get(report.review_url).text


def test_a_public_correction_has_its_reason_and_can_be_undone(world: Any, at: datetime) -> None:
    report = WORKFLOW.publish(item=worlds.draft(world, at), **world.by)
    how = {"report": report, "id": worlds.ORGANIC, **world.by}
    for wrong in ({"value": "61.870"}, {"value": "3,5", "reason": "Errata."}):
        with pytest.raises(Refused):
            actions.correct_figure(**wrong, **how)
    for _again in range(2):
        actions.correct_figure(value="61.870", reason="Faltaban las virales.", **how)

    page = browse().get(report.get_absolute_url()).text
    assert all(one in page for one in ("Faltaban las virales.", "61,870 + 0 = 61,870", "60.339", "5 dudas"))
    newest, first = list_cited(report)
    assert newest == hashlib.sha256(browse().get(report.address("item_text")).content).hexdigest()
    actions.correct_figure(value="60339", reason="Estaba bien.", **how)
    assert list_cited(report) == [first, newest, first]


@pytest.mark.slow
def test_a_rounded_figure_that_is_saved_as_offered_stays_as_it_was(world: Any, at: datetime) -> None:
    report = worlds.draft(world, at)
    rows = [one for one in queries.list_read(queries.work_report(report)) if one["figure"].margin]
    for row in rows:
        actions.correct_figure(report=report, id=row["id"], value=queries.retype_figure(report, row), **world.by)
    assert (len(rows), SocialReport.objects.get().figures) == (6, report.figures)


def test_an_answer_does_not_cover_other_figures(world: Any, at: datetime) -> None:
    report = worlds.draft(world, at)
    doubt = next(one for one in report.doubts if one["code"] == "sum")
    actions.answer_doubt(report=report, id=doubt["id"], answer="El resto es viral.", **world.by)
    assert SocialReport.objects.get().open_doubts == 5
    actions.correct_figure(report=report, id=worlds.ORGANIC, value="100", **world.by)
    assert SocialReport.objects.get().open_doubts == 6


def test_a_corrected_post_keeps_its_written_date_and_stays_text(world: Any, at: datetime) -> None:
    report = worlds.draft(world, at)
    url, keeper = report.get_absolute_url(), browse(world.coordination)
    keeper.post(f"{url}publicaciones/{report.posts[2]['id']}/", {"day": "2019-07-02", "text": "=1 <b>y</b> @vecina"})
    page = keeper.get(url).text
    assert all(one in page for one in ("2 de julio de 2019", "mar. 27/2019", "=1 &lt;b&gt;y&lt;/b&gt; @…", "5 dudas"))
    assert ",'=1" in keeper.get(url + "cifras-de-redes.csv").text


@pytest.mark.postgres
def test_files_are_added_once_and_taken_out_again(world: Any) -> None:
    keeper = browse(world.coordination)
    keeper.post(NEW, {"title": "Enero", "uploads": [upload("2023-01-01", 40)]})
    report = SocialReport.objects.get()
    url = report.get_absolute_url() + "fuentes/"
    more = {"uploads": [upload("2023-01-01", 40), upload("2023-01-02", 60)]}
    assert "100 veces" in keeper.post(url, more, follow=True).text
    first, second = report.sources.all()
    assert "60 veces" in keeper.post(f"{url}{first.key}/", follow=True).text
    assert "única fuente" in keeper.post(f"{url}{second.key}/").text
    assert SocialSource.objects.count() == 1
    WORKFLOW.delete(item=report, **world.by)
    assert not SocialSource.objects.exists()


@pytest.mark.postgres
def test_what_is_refused_saves_nothing(world: Any) -> None:
    keeper, days = browse(world.coordination), {"starts_on": "2020-01-01", "ends_on": "2020-12-31"}
    cases: dict[str, dict[str, Any]] = {
        "Elige un archivo": {},
        "qué días abarcan": {"pasted": "Clics en X: 4"},
        "los dos días": {"pasted": "Clics en X: 4", "starts_on": "2020-01-01"},
        "diez años": days | {"pasted": "Clics en X: 4", "ends_on": "2019-01-01"},
        "dentro del periodo": days | {"uploads": [upload("2023-01-01", 4)]},
        "foto.png": {"uploads": [upload("2023-01-01", 4), SimpleUploadedFile("foto.png", b"\x89PNG")]},
    }
    for words, sent in cases.items():
        assert words in keeper.post(NEW, {"title": "Redes", **sent}).context["form"].errors.as_text()
    assert not SocialReport.objects.exists()


@pytest.mark.slow
@pytest.mark.postgres
def test_in_an_electoral_period_figures_go_out_and_posts_wait_for_a_sign_off(world: Any, at: datetime) -> None:
    worlds_electoral.period(world, at, at.date() - timedelta(1), at.date() + timedelta(30))
    bare, report = worlds.draft(world, at), worlds.draft(world, at)
    for post in bare.posts:
        actions.correct_post(report=bare, id=post["id"], day=None, text="", **world.by)
    assert WORKFLOW.publish(item=bare, **world.by).is_public

    with pytest.raises(Held) as held:
        WORKFLOW.publish(item=report, **world.by)
    assert browse().get(report.get_absolute_url()).status_code == 404
    held.value.note()
    worlds_electoral.sign(world, report.urn, at)
    how = {"report": WORKFLOW.publish(item=report, **world.by), "reason": "Errata.", **world.by}
    actions.correct_figure(id=worlds.ORGANIC, value="61870", **how)
    with pytest.raises(Held):
        actions.correct_post(id=report.posts[0]["id"], day=None, text="Lo logramos todo.", **how)


def test_a_withdrawn_report_says_why_and_changes_no_more(world: Any, at: datetime) -> None:
    report = WORKFLOW.publish(item=worlds.draft(world, at), **world.by)
    WORKFLOW.withdraw(item=report, reason="Era de otra cuenta.", **world.by)
    page = browse().get(report.get_absolute_url()).text
    assert ("Era de otra cuenta." in page, "61,961" in page) == (True, False)
    assert browse().get(report.get_absolute_url() + "cifras-de-redes.csv").status_code == 404
    with pytest.raises(Denied):
        actions.choose_period(report=report, period=(), reason="Otro.", **world.by)
