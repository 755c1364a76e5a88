"""Entries, bundles and copies of a log that do not hold are refused."""

from __future__ import annotations

import base64
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from tequio.tlog import bundle, note, page, remote
from tequio.tlog.entry import Disclosure, Entry
from tequio.tlog.mirror import mirror
from tequio.tlog.note import Malformed, Unverified
from tequio.tlog.tests.logs import KEY, Memory, publish
from tequio.tlog.tests.loopback import answering, saying
from tequio.tlog.tests.stories import Site
from tequio.tlog.tiles import CHECKPOINT, Broken


@pytest.mark.parametrize(
    ("said", "words"),
    [
        ({"data": []}, "has no data"),
        ({"seq": 2, "prev": "ayer"}, "not a hash"),
        ({"evidence": {}}, "evidence is not a list"),
        ({"_sd": "abc"}, "digests are not a list"),
    ],
)
def test_an_entry_with_a_part_of_the_wrong_kind(site: Site, said: dict[str, Any], words: str) -> None:
    site.alter(0, **said)
    with pytest.raises(Malformed, match=words):
        Entry.parse(site.entries[0])


def test_a_disclosure_without_its_value() -> None:
    with pytest.raises(Malformed, match="a salt, a name and a value"):
        Disclosure.parse(base64.urlsafe_b64encode(b'["salt", "name"]').decode())


def test_a_signature_under_another_text() -> None:
    with pytest.raises(Unverified, match="is false"):
        replace(note.sign("Yes.\n", KEY), text="No.\n").signed_by(KEY.verifier)


def test_a_folder_of_too_many_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(bundle, "MOST_FILES", 2)
    for name in "abc":
        bundle.read(tmp_path)
        (tmp_path / name).touch()
    with pytest.raises(Malformed, match="at most 2 files"):
        bundle.read(tmp_path)


def test_a_copy_whose_files_are_missing_or_of_another_history_gets_no_checkpoint() -> None:
    other = Memory()
    publish(other, 3, entry=lambda _index: b"another")
    for source, words in ((Memory(), "is missing"), (other, "do not give the root")):
        source.write(CHECKPOINT, publish(Memory(), 3))
        with pytest.raises(Broken, match=words):
            mirror(source, copy := Memory(), [KEY.verifier])
        assert CHECKPOINT not in copy.files


def test_a_page_that_offers_no_bundle_is_gone_or_takes_too_long() -> None:
    with answering(saying("200 OK", b"<p>Hola")) as site, pytest.raises(Malformed, match="offers no bundle"):
        page.bundle_of(site.url)
    with answering(saying("404 Not Found")) as site:
        with pytest.raises(remote.Unreachable, match="answered 404"):
            page.bundle_of(site.url)
        with pytest.raises(remote.Unreachable, match="too long"):
            remote.fetch(site.url, whole=-1)


def test_a_page_that_leads_on_to_no_address() -> None:
    link = b'<a type="application/zip" href="http://[">'
    for script in (saying("302 Found", Location="http://["), saying("200 OK", link)):
        with answering(script) as site, pytest.raises(remote.Unreachable, match="is not an address"):
            page.bundle_of(site.url)
