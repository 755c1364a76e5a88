"""A machine is cloned, and the copy is started once beside the original: it signs with the same key.

Two sites are served for real, and a witness in a process of its own.
"""

from __future__ import annotations

import json
import re
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest

from tequio.tlog.checkpoint import Checkpoint, cosignature_times
from tequio.tlog.note import Note, VerifierKey
from tests.cli.installation import Installation, installation
from tests.cli.test_log import FACT
from tests.cli.test_serve import serving
from tests.waiting import HANG, until

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]

REFRESH = """
from datetime import timedelta
from tequio.kit.clock import now
from tequio.record import cosigning
from tequio.record.models import Log
print(cosigning.refresh(Log.objects.get(), at=now() + timedelta(hours=2)))
"""


class Neighbour:
    """A witness that runs elsewhere."""

    def __init__(self, site: Installation, folder: Path) -> None:
        self.site, self.folder, self.url = site, folder, ""
        said = site.run("witness", "new", str(folder), "--name", "testigo.example.org")
        self.key = VerifierKey.parse(re.findall(r"\S+\+[0-9a-f]{8}\+\S+", said)[0])
        self.watch()

    def watch(self) -> None:
        """Be given the keys of the site's log."""
        for key in self.site.answer("record", "state")["keys"]:
            self.site.run("witness", "watch", str(self.folder), key)

    @contextmanager
    def serve(self) -> Iterator[None]:
        """Answer until the end of the block."""
        process = self.site.start("witness", "serve", str(self.folder), "--port", "0")
        assert process.stdout
        self.url = re.findall(r"http://\S+", process.stdout.readline())[0]
        try:
            yield
        finally:
            process.terminate()
            process.communicate(timeout=HANG)

    def size(self, origin: str) -> int:
        """Return the size of the log that it signed last."""
        with urllib.request.urlopen(f"{self.url}/{sha256(origin.encode()).hexdigest()}/checkpoint") as answer:
            return Checkpoint.parse(Note.parse(answer.read()).text).size


@pytest.fixture
def original(logged: Installation, tmp_path: Path) -> Iterator[Installation]:
    with installation(tmp_path, "original", like=logged) as made:
        yield made


@pytest.fixture
def witness(original: Installation, tmp_path: Path) -> Iterator[Neighbour]:
    """A witness that has signed the log of the original."""
    made = Neighbour(original, tmp_path / "witness")
    with made.serve():
        original.run("record", "name-witness", str(made.key), "--name", "Universidad", "--url", made.url)
        original.run("record", "rules", "--quorum", "1", "--every", "1")
        original.run("record", "sequence", "--once")
        yield made


@pytest.fixture
def clone(original: Installation, witness: Neighbour, tmp_path: Path) -> Iterator[Installation]:
    """The whole machine, copied."""
    with installation(tmp_path, "clone", like=original) as made:
        yield made


def state_of(site: Installation) -> Any:
    return site.answer("record", "state")


def read(url: str) -> str:
    with urllib.request.urlopen(url) as answer:
        return str(answer.read().decode())


@pytest.mark.soak
def test_a_copy_that_published_something_is_named_and_the_true_site_goes_on_in_the_next_log(
    original: Installation, clone: Installation, witness: Neighbour
) -> None:
    before = state_of(original)
    with serving(original) as (_process, address):
        with serving(clone):
            clone.tell(FACT)
            until(lambda: witness.size(before["origin"]) > before["size"])
            original.tell(FACT)
            until(lambda: state_of(original)["rivals"])

        (rival,) = state_of(original)["rivals"]
        assert re.search(r"Universidad follows another history of this log: on \d{4}-\d\d-\d\d \d\d:\d\d UTC", rival)
        assert "tequio record reopen --yes" in rival
        assert "Universidad" in read(f"{address}/registro/bitacora/")
        found = [one for one in original.answer("doctor", code=2) if "Universidad follows" in one["says"]]
        assert [(one["level"], "reopen" in one["do"]) for one in found] == [("fault", True)]
        assert state_of(original)["size"] == before["size"], "nothing was published that contradicts the copy's"

        original.run("record", "reopen", "--yes")
        witness.watch()
        original.run("record", "sequence", "--once")
        after = state_of(original)

        assert (after["origin"], after["trouble"], after["rivals"]) == (f"{before['origin']}/2", "", [])
        assert after["size"] == after["witnesses"][0]["size"] > 0
        signed = Note.parse(read(f"{address}/bitacora/2/checkpoint").encode())
        assert cosignature_times(signed, [witness.key])
    assert original.answer("record", "check") == []
    facts = [json.loads(one) for one in original.tell(TOLD).splitlines()]
    (evidence,) = (one["data"] for one in facts if one["type"] == "record.copy-found")
    ours, theirs = (Note.parse(evidence[name].encode()) for name in ("ours", "theirs"))
    keys = [VerifierKey.parse(one) for one in before["keys"]]
    assert ours.verify(keys)
    assert theirs.verify(keys)
    assert Checkpoint.parse(ours.text).size < Checkpoint.parse(theirs.text).size
    assert len(list((witness.folder / "kept").glob("*.checkpoint"))) == 2, "the witness keeps the proof of the fork"


TOLD = """
from tequio.record.models import Entry
for row in Entry.objects.filter(subject__contains=":log:").order_by("id"):
    print(bytes(row.entry).decode())
"""


@pytest.mark.soak
def test_a_copy_that_only_refreshed_its_checkpoint_is_in_nobodys_way(
    original: Installation, clone: Installation, witness: Neighbour
) -> None:
    before = state_of(original)
    with serving(original):
        with serving(clone):
            assert clone.tell(REFRESH).strip() == "1"
            assert witness.size(before["origin"]) == before["size"]

            original.tell(FACT)
            until(lambda: state_of(original)["witnesses"][0]["size"] > before["size"])
            assert (state_of(original)["rivals"], state_of(original)["trouble"]) == ([], "")

            clone.tell(FACT)
            until(lambda: state_of(clone)["rivals"])
        until(lambda: state_of(original)["size"] == state_of(original)["witnesses"][0]["size"])

        assert (state_of(original)["rivals"], state_of(original)["trouble"]) == ([], "")
    assert original.answer("record", "check") == []
    assert "reopen" in original.run("record", "reopen", "--help")
    assert "key of the log is here" in original.run("record", "reopen", "--yes", code=1)
