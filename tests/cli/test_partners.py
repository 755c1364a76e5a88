"""Two installations under plain `tequio serve` become witnesses of each other; then one tells another past."""

from __future__ import annotations

import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from tequio.tlog.checkpoint import cosignature_times
from tequio.tlog.note import Note
from tequio.tlog.policy import Policy
from tests.cli.installation import Installation, installation
from tests.cli.test_cloned_site import read
from tests.cli.test_log import FACT
from tests.cli.test_serve import serving
from tests.ports import free_port
from tests.waiting import until

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]


@dataclass(frozen=True)
class Site(Installation):
    """An installation with an address and a log of its own."""

    port: int = 0

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    @property
    def environment(self) -> dict[str, str]:
        return super().environment | {"TEQUIO_BASE_URL": self.url, "TEQUIO_LOG_ORIGIN": f"s{self.port}.example/log"}

    @contextmanager
    def serve(self) -> Iterator[None]:
        with serving(self, "--port", str(self.port)):
            read(f"{self.url}/registro/testigos/")  # on a busy machine, a first page takes longer than a partner waits
            yield

    def partner(self, *options: str) -> Any:
        return self.answer("record", "partners", *options)[0]

    def policy(self) -> Policy:
        return Policy.parse(read(f"{self.url}/bitacora/policy.txt"))

    def is_cosigned(self) -> bool:
        note = Note.parse(read(f"{self.url}/bitacora/checkpoint").encode())
        return bool(cosignature_times(note, [one.key for one in self.policy().witnesses.values()]))


@pytest.fixture
def stack() -> Iterator[ExitStack]:
    with ExitStack() as made:
        yield made


@pytest.mark.soak
def test_two_sites_cosign_each_other_and_a_rewrite_is_refused(
    peopled: Installation, tmp_path: Path, stack: ExitStack
) -> None:
    def make(name: str, like: Installation, port: int) -> Site:
        made = stack.enter_context(installation(tmp_path, name, like=like))
        return Site(made.home, made.database_url, port)

    north, south = (make(name, peopled, free_port()) for name in ("north", "south"))
    for site in (north, south):
        site.run("record", "sequence", "--once")
        site.run("record", "rules", "--every", "1")
    with north.serve():
        with south.serve():
            link = north.run("record", "invite-partner", south.url, "--private").split()[0]
            south.run("record", "accept-partner", link, "--private")
            until(lambda: north.is_cosigned() and south.is_cosigned())
            said = north.run(
                "record", "monitor", south.url, "--state", str(tmp_path / "seen"), "--pages", "0", "--json"
            )
            assert '"witnessed"' in said
            assert "place-silent" not in said

        forged, before = make("forged", south, south.port), north.partner()["signed_here"]
        south.tell(FACT)
        forged.tell(FACT * 2)
        with south.serve():
            until(lambda: north.partner()["signed_here"] > before)
        with forged.serve():
            until(lambda: "Firmó dos historias distintas" in read(f"{north.url}/registro/testigos/"))
            assert not forged.is_cosigned()
            proof, _headers = urllib.request.urlretrieve(f"{link}/prueba.txt", tmp_path / "prueba.txt")
            assert "signed two histories" in north.run("record", "verify", str(proof), code=1)

            north.run("record", "drop-partner", south.url)
            until(lambda: not north.policy().witnesses and not forged.policy().witnesses)

    kept = north.partner()
    north.run("backup", str(tmp_path / "north.tar"))
    north.run("restore", str(tmp_path / "north.tar"), "--force")
    assert {name for name, value in north.partner().items() if value != kept[name]} == {"own_witness_key"}
