"""Every large download: a browser watches it, a program gets it at its first request, none outlives a withdrawal."""

from __future__ import annotations

import io
from functools import partial
from types import SimpleNamespace

import pytest
from django.test import Client
from openpyxl import load_workbook

from tequio.catalogue.models import Dataset
from tequio.kit import clock
from tequio.plans import actions as plans
from tequio.plans.queries import sizes
from tequio.portal.dataset import Sweeper
from tequio.tracking.tests import worlds as following
from tequio.web import keeper, large
from tests.contracts import test_pages
from tests.standing import AT

pytestmark = pytest.mark.slow

BROWSER = {"Accept": "text/html,application/xhtml+xml,*/*;q=0.8"}
STEPS = "tracking:plan_milestones_csv"


@pytest.fixture
def world(standing, db, settings, tmp_path):
    settings.HOME, settings.BASE_URL = tmp_path, "http://testserver"
    with clock.frozen(AT):
        yield standing


@pytest.fixture
def writers(monkeypatch):
    """Let every file be large, and wait to be written until the test says so: a thread sees no test's transaction."""
    waiting = []
    monkeypatch.setattr(sizes, "MOST_AT_ONCE", -1)
    monkeypatch.setattr("tequio.portal.views.cloth.LONG", -1)
    monkeypatch.setattr("tequio.reports.views.files._MOST_AT_ONCE", 0)
    monkeypatch.setattr("tequio.web.views.lists.MOST_AT_ONCE", -1)
    monkeypatch.setattr("tequio.observatory.country.views.MOST_AT_ONCE", 0)
    monkeypatch.setattr("tequio.catalogue.explorer.views.answers._COSTLY", -1)
    monkeypatch.setattr("tequio.catalogue.maps.views.AT_ONCE", 0)
    monkeypatch.setattr(keeper, "connection", io.BytesIO())
    monkeypatch.setattr(
        keeper,
        "Thread",
        lambda target, args, daemon: SimpleNamespace(start=lambda: waiting.append(partial(target, *args))),
    )
    return waiting


def ask(name, world, client=None, **more):
    url, sent = test_pages.asked(next(row for row in test_pages.ROWS if row["name"] == name), world)
    return (client or Client(headers=BROWSER)).get(url, sent | more)


def follow(answer, client=None):
    return (client or answer.client).get(answer["Refresh"].partition("url=")[2])


@pytest.mark.parametrize(
    "name",
    [
        pytest.param(STEPS, marks=pytest.mark.postgres),
        "catalogue:datasets_csv",
        "catalogue:take_answer",
        "observatory:commitments_csv",
        "observatory:country_xlsx",
        "plans:plan_pdf",
        "plans:plan_xlsx",
        "portal:late_steps_csv",
        "reports:version_file",
        "tracking:institution_steps_json",
        "tracking:place_ogp_csv",
        "tracking:plan_progress_csv",
    ],
)
def test_a_browser_watches_and_gets_what_a_small_file_says(world, request, name):
    small = ask(name, world)
    writers = request.getfixturevalue("writers")

    waiting = ask(name, world)
    assert (waiting.status_code, "no-store" in waiting["Cache-Control"], "<progress" in waiting.text) == (
        202,
        True,
        True,
    )
    writers.pop()()
    file = follow(follow(waiting))

    for header in ("Content-Type", "Content-Disposition", "Link", "Access-Control-Allow-Origin"):
        assert file.get(header) == small.get(header)
    read = read_cells if name.endswith("xlsx") else bytes
    assert read(file.getvalue()) == read(small.getvalue())


@pytest.mark.parametrize(("name", "beginning"), [("catalogue:geojson", b'{"type"'), ("catalogue:shapefile", b"PK")])
def test_a_browser_watches_a_map_only_the_first_time(world, writers, settings, tmp_path, name, beginning):
    settings.COPIES_ROOT = tmp_path / "copies"
    waiting = ask(name, world)
    writers.pop()()
    assert follow(follow(waiting)).getvalue().startswith(beginning)
    assert ask(name, world).getvalue().startswith(beginning)


def test_an_answer_that_proves_too_large_says_so_to_whoever_watches(world, writers, monkeypatch):
    waiting = ask("catalogue:take_answer", world)
    with monkeypatch.context() as patched:
        patched.setattr("tequio.catalogue.explorer.exports.count_most_rows", lambda *_given: 0)
        writers.pop()()
    assert "demasiado grande" in follow(waiting).text


def test_a_column_may_be_called_as_the_words_of_the_page_of_progress(rf):
    asked = "/?copia=si&avance=1"
    for address in (asked, f"{asked}&copia={large.hash_words()}&avance=1"):
        assert large.list_asked(rf.get(address)) == [("copia", ["si"]), ("avance", ["1"])]
        assert large.is_watching(rf.get(address)) == (address != asked)


def read_cells(book):
    return [list(sheet.values) for sheet in load_workbook(io.BytesIO(book))]


@pytest.mark.parametrize(
    ("name", "more"), [("portal:everything", {}), ("reports:evidence", {}), (STEPS, {"formato": "xlsx"})]
)
def test_a_browser_watches_a_zip_or_a_workbook(world, writers, name, more):
    waiting = ask(name, world, **more)
    writers.pop()()
    assert b"".join(follow(follow(waiting))).startswith(b"PK")


@pytest.mark.parametrize("headers", [{}, {"Accept": "*/*"}, {"Accept": "text/html, image/gif, */*; q=.2"}])
def test_a_program_gets_the_file_at_once_also_if_another_has_begun_it(world, writers, monkeypatch, headers):
    assert world.milestone.title in ask(STEPS, world, Client(headers=headers), otra="1").text
    ask(STEPS, world)
    monkeypatch.setattr(large, "sleep", lambda _seconds: writers.pop()())
    assert world.milestone.title in ask(STEPS, world, Client(headers=headers)).text


def test_on_two_machines_it_comes_though_the_site_changes_and_goes_with_a_withdrawal(
    world, writers, settings, tmp_path
):
    waiting = ask(STEPS, world)
    writers.pop()()
    following.report(world.milestone, "stuck", world.liaison, AT, note="Falta una firma.")
    settings.HOME = tmp_path / "other"
    waiting = follow(waiting)
    writers.pop()()
    for settings.HOME in (tmp_path, tmp_path / "other"):
        assert world.milestone.title in follow(ready := follow(waiting)).text

    plans.withdraw_commitment(commitment=world.lab, reason="Error.", actor=world.coordination, at=AT)

    assert world.milestone.title not in follow(ready, Client()).text
    settings.HOME = tmp_path
    assert large.list_kept()
    Sweeper().sweep_downloads()
    assert not large.list_kept()


def test_nobody_gets_the_file_of_an_office_or_has_one_written_by_inventing_a_state(world, writers):
    office = Client(headers=BROWSER)
    office.force_login(world.coordination.user)
    waiting = ask(STEPS, world, office)
    writers.pop()()

    assert follow(follow(waiting), Client(headers=BROWSER)).status_code == 202
    writers.pop()()
    assert [ask(STEPS, world, copia=one).status_code for one in ("0" * 24, "../ñ")] == [200, 200]


def test_whoever_waits_reads_why_a_file_is_refused(world, writers, monkeypatch):
    monkeypatch.setattr("tequio.paper.spreadsheet.LONGEST", 1)
    waiting = ask("plans:plan_xlsx", world)
    writers.pop()()
    assert "celda de Excel" in waiting.client.get(follow(waiting).url).text


def test_a_browser_watches_the_workbook_of_a_dataset_only_the_first_time(
    world, writers, monkeypatch, settings, tmp_path
):
    settings.COPIES_ROOT = tmp_path / "copies"
    monkeypatch.setattr("tequio.catalogue.reading.views.downloads._MOST_AT_ONCE", 0)
    url = f"{Dataset.objects.get(pk=world.dataset.pk).current.get_absolute_url()}datos.xlsx"
    waiting = Client(headers=BROWSER).get(url)
    writers.pop()()
    assert b"".join(follow(follow(waiting))) == b"".join(waiting.client.get(url))
