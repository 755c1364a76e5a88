"""Every lie of the table is told to one site: the monitor names it, or the page of what is proven owns up to it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from html import unescape
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import cache
from django.test import Client
from django.urls import reverse
from django.utils import translation

from tequio.config.api import root
from tequio.kit import clock
from tequio.kit.held import find_held
from tequio.kit.tongue import Phrase
from tequio.record import keeper
from tequio.record.vocab import GAPS
from tequio.replay.monitor import Asked, watch
from tequio.replay.words import name_place
from tests.chance import IS_SOAK, dice
from tests.contracts.test_shown import lists
from tests.house.sources import nobody
from tests.scenarios import lying
from tests.scenarios.lies import PLACES, PLANS, PROGRESS, REPORTS, VOICES, Lie
from tests.scenarios.lies_of_asking import ASKING, DOCUMENTS
from tests.scenarios.lies_of_figures import FIGURES
from tests.scenarios.unseen import DERIVED, UNHELD, UNSEEN
from tests.standing import AT

pytestmark = pytest.mark.slow

NAMED = (*PLACES, *PLANS, *PROGRESS, *REPORTS, *DOCUMENTS, *VOICES, *ASKING, *FIGURES)
OF_FILES = frozenset({"file", "paper", "cell"})  # making every paper of a site takes half a minute
EVERYWHERE = frozenset({"id", "urn", "url", "entry"})


@pytest.fixture
def world(live_server: Any, settings: Any, tmp_path: Path, monkeypatch: Any) -> Iterator[SimpleNamespace]:
    """A site that shows all that it can, served and logged."""
    cache.clear()
    monkeypatch.setattr(root.throttle, "most", 1_000_000)
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT, settings.FILES_ROOT = (tmp_path / name for name in ("log", "keys", "files"))
    with clock.frozen(AT):
        made = lying.build(AT)
        made.at, made.site, made.folder = AT, live_server.url, tmp_path
        keeper.settle(at=AT)
        yield made


def look(world: SimpleNamespace, state: str) -> list[dict[str, Any]]:
    """Look at the site for the first time, and return what it says otherwise; in a soak, every page and file too."""
    most = 1000 if IS_SOAK else 0
    asked = Asked(pages=most, files=most, per_minute=1_000_000, rest=lambda _seconds: None)
    found = watch(world.site, world.folder / state, asked, edition="", now=clock.now)
    return [dict(one.values) | {"code": one.code} for one in found.findings if one.verdict == "SAYS OTHERWISE"]


def names(found: dict[str, Any], lie: Lie, thing: str) -> bool:
    """Tell whether a finding names a lie: the thing, the kind and the field."""
    return (
        bool(thing)
        and thing in found["thing"]
        and found["code"] == lie.code
        and str(found.get("field", "")).startswith(lie.field)
    )


def batches() -> Iterator[Sequence[Lie]]:
    """Yield all lies at once; in a soak, also some at a time, as chance has it."""
    yield [lie for lie in NAMED if IS_SOAK or lie.code not in OF_FILES]
    if IS_SOAK:
        shuffled = dice(11).sample(NAMED, len(NAMED))
        yield from (shuffled[start::3] for start in range(3))


def test_every_lie_is_named_or_owned_up_to(world: SimpleNamespace) -> None:
    owned = [lie.tell(world) for lie in UNSEEN]
    assert look(world, "unseen") == []
    for change in reversed(owned):
        change.undo()

    for number, lies in enumerate(batches()):
        told = [(lie, lie.tell(world)) for lie in lies]
        found = look(world, str(number))
        nobody(
            f"{lie.words}: unseen" for lie, change in told if not any(names(one, lie, change.thing) for one in found)
        )
        for _lie, change in reversed(told):
            change.undo()
    assert look(world, "after") == [] or not IS_SOAK


@pytest.mark.parametrize("language", ["en", "es-mx"])
@pytest.mark.usefixtures("site")
def test_the_page_that_says_what_is_proven_owns_up_to_exactly_what_is_unseen(language: str) -> None:
    page = Client(headers={"accept-language": language}).get(reverse("record:proven")).content.decode()
    (owned,) = re.findall(r'<ul id="unseen">(.*?)</ul>', page, re.DOTALL)
    said = {unescape(one) for one in re.findall(r"<li [^>]*>(.*?)</li>", owned, re.DOTALL)}

    with translation.override(language):
        assert said == {str(one.sentence) for one in GAPS.values()}
    assert {lie.gap for lie in UNSEEN} <= set(GAPS)


def test_a_report_calls_every_list_in_words() -> None:
    nobody(place for place in lists() if not isinstance(name_place(place), Phrase))


def test_whatever_the_interface_says_is_held_or_owned_up_to() -> None:
    told = {place: {name for names in UNHELD.get(place, ()) for name in names.split()} for place in lists()}

    nobody(
        f"{place}.{name} is told by no fact, and by no lie of the table"
        for place, fields in lists().items()
        if place != "entries"  # held whole (replay/entries.py)
        for name in set(fields) - find_held(place).fields - told[place] - EVERYWHERE
    )
    assert {one for fields in UNHELD.values() for one in fields.values()} - set(GAPS) == {DERIVED}
