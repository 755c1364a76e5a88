"""The monitor believes no site that changes its key, its entries or the log that it goes on from."""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.replay import monitor
from tequio.replay.earlier import follow_logs
from tequio.replay.figures import read_figures
from tequio.replay.site import Site
from tequio.replay.tests.told import MISSING, said, serving
from tequio.tlog.monitor import Watch
from tequio.tlog.note import Malformed, VerifierKey
from tequio.tlog.tests import stories
from tequio.tlog.tests.stories import EVENING, LOG, NEW_KEY, STRANGER
from tequio.tlog.tiles import CHECKPOINT

POLICY = str(stories.policy()).encode()


def test_a_page_where_the_list_of_what_is_late_should_be() -> None:
    with serving(lambda _path: said("<html>\n<p>Hola")) as url:
        found = read_figures(Site(url, rest=lambda _seconds: None))
    assert found.late is None
    assert "is not a list" in found.silent[found.late_url]


def test_an_earlier_log_that_is_not_the_cited_one_and_an_opening_that_was_rewritten(tmp_path: Path) -> None:
    old, new = stories.story(), stories.Site(key=STRANGER)
    ark = [{"sha256": "a" * 64, "size": 1}]
    new.state("record.log-opened", data={"previous": old.checkpoint.decode()}, evidence=ark)
    signed = new.publish()
    new.store.write("policy.txt", POLICY)

    def follow() -> list[str]:
        return follow_logs([old.store, new.store], Watch(tmp_path), [LOG.verifier], EVENING)[0]

    assert follow() == [LOG.name]
    stories.grow(old, 1)
    with pytest.raises(Malformed, match=LOG.name):
        follow()
    new.alter(0, data={"previous": old.checkpoint.decode()})
    new.republish()
    new.store.write(CHECKPOINT, signed)
    with pytest.raises(Malformed, match=STRANGER.name):
        follow()


@pytest.mark.slow
def test_another_key_or_other_entries_than_those_that_are_remembered(tmp_path: Path) -> None:
    site = stories.story()

    def answer(path: str) -> tuple:
        body = (site.store.files | {"policy.txt": POLICY}).get(path.removeprefix("/bitacora/"))
        return (200, {}, body) if body else MISSING

    def watch(key: VerifierKey, edition: str) -> str:
        asked = monitor.Asked(key=key, rest=lambda _seconds: None)
        found = monitor.watch(url, tmp_path, asked, edition=edition, now=lambda: EVENING)
        return " ".join(one.say() for one in found.findings if one.exit)

    with serving(answer) as url:
        watch(LOG.verifier, "1")
        assert "remembers another key" in watch(NEW_KEY.verifier, "1")
        site.alter(0, data={"text": "otra cosa"})
        site.republish()
        assert "not those of the root that was verified" in watch(LOG.verifier, "2")  # a new edition reads all again
