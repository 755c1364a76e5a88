"""The twelve stories, S01 to S12, one after the other on one installation.

They are the very browser tests of `test_s01_….py` to `test_s12_….py`, on one database, folder of files, key, public
log and server. Each founds a place of its own and brings its own browsers. Between two of them the worker and the
log's keeper do what they would do on any site, by today's clock; nothing is emptied. So a story that passes alone and
fails here either takes the site for empty, or has found something that leaks from one place into another.
"""

from __future__ import annotations

import csv
import inspect
import io
import zipfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
from django.conf import settings as live
from django.test import Client
from pytest_django import fixtures

from tequio.config.api import root
from tequio.jobs import worker
from tequio.jobs.queries import failures
from tequio.kit import clock
from tequio.kit.dataset import PAGE
from tequio.people.models import Jurisdiction
from tequio.record import keeper
from tequio.record.models import Delivery, Entry, Log
from tequio.replay.monitor import Asked, watch
from tests import browser, smtp
from tests.waiting import moment, until

pytestmark = [pytest.mark.soak, pytest.mark.browser, pytest.mark.usefixtures("nothing_counted")]

FILES = sorted(Path(__file__).parent.glob("test_s[0-9][0-9]_*.py"))
# What each story gets anew, as it does alone, besides the fixtures of its own file. None of them touches the database.
ANEW = {"visit": browser.visit, "smtp": smtp.smtp, "settings": fixtures.settings, "client": fixtures.client}
ONE = ("BASE_URL", "LOG_ORIGIN", "LOG_ROOT", "KEYS_ROOT", "FILES_ROOT")


def test_the_twelve_stories_are_told_one_after_the_other_on_one_installation(
    request: pytest.FixtureRequest, live_server: Any, settings: Any, tmp_path: Path
) -> None:
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/nl"
    settings.LOG_ROOT, settings.KEYS_ROOT, settings.FILES_ROOT = (tmp_path / name for name in ("log", "keys", "files"))
    stories = list(list_stories())
    assert {int(one.__module__.partition(".test_s")[2][:2]) for one in stories} == set(range(1, 13))

    for story in stories:
        tell(story, request)
        let_the_site_work()

    slugs = sorted(Jurisdiction.objects.values_list("slug", flat=True))
    assert len(slugs) == len(stories)
    assert sorted(list_places_at_home(request.getfixturevalue("visit"))) == slugs
    assert sorted(list_places_in_download()) == slugs
    hold_the_site_to_its_log(live_server.url, tmp_path / "monitor")


def list_stories() -> Iterator[Callable[..., None]]:
    """Yield the tests of the stories' files that are told in a browser, in their order."""
    for file in FILES:
        found = vars(import_module(f"{__package__}.{file.stem}"))
        tests = (one for name, one in found.items() if name.startswith("test_"))
        yield from (one for one in tests if "visit" in inspect.signature(one).parameters)


def tell(story: Callable[..., None], request: pytest.FixtureRequest) -> None:
    """Call a story with what it asks for, and close what was opened for it alone."""
    before = [getattr(live, name) for name in ONE]
    with ExitStack() as opened:
        made: dict[str, Any] = {"monkeypatch": opened.enter_context(pytest.MonkeyPatch.context())}

        def call(function: Callable[..., Any]) -> Any:
            asked = {name: provide(name) for name in inspect.signature(function).parameters}
            if inspect.isgeneratorfunction(function):
                return opened.enter_context(contextmanager(function)(**asked))
            return function(**asked)

        def provide(name: str) -> Any:
            if name not in made:
                fixture = ANEW.get(name) or story.__globals__.get(name)
                made[name] = call(inspect.unwrap(fixture)) if fixture else request.getfixturevalue(name)
            return made[name]

        made["both_widths"] = browser.Look(browser.WIDE)
        call(story)
        assert [getattr(live, name) for name in ONE] == before, "it is the same installation"


def let_the_site_work() -> None:
    """Do the jobs that a story left, and publish its facts; nothing fails, and nothing stays unheard."""
    worker.drain()
    keeper.settle()
    worker.drain()  # the keeper states facts of its own
    assert list(failures().values_list("task_path", "traceback")) == []
    assert list(Delivery.objects.values_list("reaction", "error")) == []


def list_places_at_home(visit: browser.Visit) -> Iterator[str]:
    """Yield the place of each row of the home page, page after page."""
    page = visit("/")
    assert (browser.axe(page), browser.overflow(page)) == ([], 0)
    while True:
        links = page.locator("#tejido .band h3 a").evaluate_all("all => all.map(one => one.pathname)")
        yield from (one.strip("/") for one in links)
        if not page.locator("#tejido a[rel=next]").count():
            return
        page.click("#tejido a[rel=next]")


def list_places_in_download() -> list[str]:
    """Return the places of the ZIP, once the site has written it."""

    def ask() -> Any:
        answer = Client().get("/datos/todo.zip")
        if answer.status_code != 503:
            return answer
        moment(1)  # a site of this size writes it aside, and says to ask again
        return None

    with zipfile.ZipFile(io.BytesIO(until(ask).getvalue())) as book:
        rows = list(csv.DictReader(io.StringIO(book.read("lugares.csv").decode("utf-8-sig"))))
    return [row[PAGE].rstrip("/").rpartition("/")[2] for row in rows]


def hold_the_site_to_its_log(site: str, state: Path) -> None:
    """Every fact has its number under one signed head, and the monitor finds nothing that the site says otherwise."""
    log = Log.objects.get()
    assert keeper.is_published(log)
    asked = Asked(per_minute=1_000_000, rest=lambda _seconds: None)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(root.throttle, "most", 1_000_000)
        found = watch(site, state, asked, edition="", now=clock.now)
    assert found.size == log.size == Entry.objects.count()
    assert [(one.code, dict(one.values)) for one in found.findings if one.exit] == []
    looked_at = {"log-signed", "entries-audited", "things-match", "texts-match", "pages-match", "files-match"}
    assert looked_at <= {one.code for one in found.findings}
