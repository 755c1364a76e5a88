"""Datasets in a whole installation: backed up, restored, and a leak erased from every byte, also after a restore."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.cli.installation import Installation, installation

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]

PLANTED = "xilotepetl"
BEGIN = """
from tequio.catalogue.models import Dataset
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import rows
from tequio.jobs.worker import drain
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.people.models import Institution
from types import SimpleNamespace
culture = Institution.objects.listed().get(name="Secretaría de Cultura")
world = SimpleNamespace(liaison=SYSTEM, institutions=SimpleNamespace(culture=culture))
"""
PUBLISH = f"""
from tequio.catalogue.tests.worlds_checking import check_here, send_file
from tequio.catalogue.uploads.actions import publish_upload
dataset = worlds.published(world, now(), rows("Cine"))
upload = check_here(send_file(world, dataset, now(), "taller,{PLANTED}\\nCine,1\\n{PLANTED},2\\n"), now())
publish_upload(upload=upload, actor=SYSTEM, at=now())
drain()
"""
# A file goes, with its row, while the backup copies the tables.
BACK_UP = """
import threading
from django.conf import settings
from django.db import connection
from tequio.catalogue.actions.versions import discard_version
from tequio.config.ops.backup import backup
waiting = [worlds.keep(world, Dataset.objects.get(), now(), rows("Circo"))]
def discard():
    discard_version(version=waiting.pop(), actor=SYSTEM, at=now())
    connection.close()
def meanwhile(*told):
    if waiting:
        (other := threading.Thread(target=discard)).start()
        other.join()
print(backup(settings.BACKUPS_ROOT / "older.tar", with_secret=True, progress=meanwhile).missing, waiting)
"""
ERASE = """
from pathlib import Path
from django.conf import settings
from tequio.catalogue.erasure.actions import erase_version
dataset = Dataset.objects.get()
worlds.publish(world, dataset, now(), rows("Ópera"))
erase_version(version=dataset.versions.get(number=2), reason="Tenía un domicilio.", actor=SYSTEM, at=now())
drain()
# While the database is open: SQLite empties its journal anyhow when the last one closes it.
print([one.name for one in Path(settings.HOME).glob("*-wal") if b"xilotepetl" in one.read_bytes()])
"""
GO_ON = """
from tequio.catalogue.queries.copies import ask_version
from tequio.tables.query.question import Question
dataset = Dataset.objects.get()
first = dataset.current
worlds.publish(world, dataset, now(), rows("Teatro"))
print(list(dataset.versions.values_list("number", "standing")), ask_version(first, Question()).rows)
"""


def find_planted(site: Installation) -> set[str]:
    """Name every file of an installation that holds the planted value."""
    return {one.name for one in site.home.rglob("*") if one.is_file() and PLANTED.encode() in one.read_bytes().lower()}


def warnings(site: Installation) -> str:
    """Return what the doctor says: no worker runs, so something is always amiss."""
    with site.start("doctor", "--json") as doctor:
        return doctor.communicate()[0]


def test_a_leak_is_in_no_byte_but_older_backups_and_a_restore_does_not_bring_it_back(
    peopled: Installation, tmp_path: Path
) -> None:
    with installation(tmp_path, "site", like=peopled) as site:
        site.tell(BEGIN + PUBLISH)
        site.run("record", "sequence", "--once")
        assert site.tell(BEGIN + BACK_UP).strip() == "[] []"
        assert len(find_planted(site)) > 2

        assert site.tell(BEGIN + ERASE).strip() == "[]"
        site.run("record", "sequence", "--once")

        assert find_planted(site) == {"older.tar"}
        assert "(1): " in warnings(site)
        older = next(site.home.rglob("older.tar"))
        (site.home / "copies").rename(tmp_path / "lost")
        site.run("restore", str(older), "--force")
        older.unlink()
        site.tell(BEGIN + "drain()")

        assert find_planted(site) == set()
        assert "(1): " not in warnings(site)
        # The third version is lost with the database that had it; the record knows its number.
        assert site.tell(BEGIN + GO_ON) == "[(4, 'published'), (2, 'erased'), (1, 'published')] (('Cine', 10),)\n"
