"""The round of an observatory: each look is a process of its own, for which no job and no other site waits.

A look is claimed in the database and leaves its result in a file. One whose worker died ends by itself; if it left
nothing, the site is put in line again, and nothing is said against it.
"""

from __future__ import annotations

import json
import logging
import shutil
import subprocess
import sys
import threading
from dataclasses import asdict
from datetime import datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.db import OperationalError

from tequio.kit.actor import SYSTEM
from tequio.kit.build import identify_build
from tequio.kit.event import BY_NAME, Fact
from tequio.kit.link import host_of
from tequio.observatory.models import ObservedSite
from tequio.observatory.sites.actions import keep_survey
from tequio.observatory.sites.vocab import AT_ONCE, DAILY, WHOLE_WHILE_DOUBTED
from tequio.observatory.vocab import PART_CODE
from tequio.replay.manners import Pace
from tequio.replay.survey import OVERTIME, Errand, Survey, report_trouble
from tequio.tlog.folder import Folder

log = logging.getLogger("tequio.observatory")

PACE = Pace()


def tend_looks(at: datetime, due: datetime | None = None) -> int:
    """Keep what ended, and begin what is due by now or by another instant; return how many looks are going on."""
    for site in ObservedSite.objects.filter(began_at__isnull=False):
        _gather_look(site, at)
    busy = {_name_server(one) for one in ObservedSite.objects.filter(began_at__isnull=False)}
    waiting = ObservedSite.objects.filter(began_at=None, next_at__lte=due or at)
    for site in (
        waiting.select_related("jurisdiction").defer("findings", "policy", "checkpoint").order_by("next_at", "pk")
    ):
        if len(busy) >= AT_ONCE:
            break
        is_free = _name_server(site) not in busy and PART_CODE not in site.jurisdiction.unused_parts
        if is_free and waiting.filter(pk=site.pk).update(began_at=at):
            site.began_at = at
            busy.add(_name_server(site))
            threading.Thread(target=_run_look, args=(write_errand(site, at), _name_result(site)), daemon=True).start()
    return len(busy)


def call_all(at: datetime) -> None:
    """Make every site due."""
    ObservedSite.objects.filter(next_at__gt=at).update(next_at=at)


def write_errand(site: ObservedSite, at: datetime) -> Errand:
    """Say what the next look at a site is. The first one is brief, so that there soon is a copy."""
    after = WHOLE_WHILE_DOUBTED if site.findings else DAILY
    is_whole = bool(site.copied_at) and not site.misses and (site.whole_at is None or at - site.whole_at >= after)
    doubts = [one for one in site.findings if is_whole or not one["is_daily"]]
    return Errand(
        site.address,
        str(_find_folder(site)),
        edition=identify_build(),
        policy=site.policy,
        checkpoint=site.checkpoint,
        doubted=[one[name] for one in doubts for name in ("thing", "url") if one[name]],
        is_whole=is_whole,
        is_private=site.is_private,
    )


def sweep_memories() -> None:
    """Delete what this machine remembers of sites that were erased, or trusted anew."""
    found = set((settings.HOME / "observatory").glob("*-*"))
    for folder in found - set(map(_find_folder, ObservedSite.objects.only("public_id", "beginnings"))):
        shutil.rmtree(folder, ignore_errors=True)


def _run_look(errand: Errand, name: str) -> None:
    events = sorted(
        {one.__module__ for one in BY_NAME.values() if issubclass(one, Fact) and ".events" in one.__module__}
    )
    given = {"errand": asdict(errand), "pace": asdict(PACE), "events": events, "name": name}
    for forgotten in Path(errand.folder).glob("look-*"):
        forgotten.unlink(missing_ok=True)
    ended = subprocess.run(
        [sys.executable, "-P", "-m", "tequio.replay.survey"],
        input=json.dumps(given).encode(),
        capture_output=True,
        env={"LC_ALL": "C.UTF-8", **settings.BARE_ENVIRONMENT},
        check=False,
    )
    if ended.returncode:
        log.warning("the look at %s ended with %s: %r", errand.address, ended.returncode, ended.stderr[-500:])
        broken = report_trouble("broken", is_whole=errand.is_whole)
        Folder(Path(errand.folder)).write(name, json.dumps(vars(broken)).encode())


def _gather_look(site: ObservedSite, at: datetime) -> None:
    path = _find_folder(site) / _name_result(site)
    try:
        keep_survey(site=site, survey=Survey(**json.loads(path.read_bytes())), actor=SYSTEM, at=at)
    except FileNotFoundError:
        lost = at - timedelta(seconds=PACE.whole + 2 * OVERTIME)
        ObservedSite.objects.filter(pk=site.pk, began_at__lt=lost).update(began_at=None)
        return
    except OperationalError:
        raise
    except Exception:
        # A stranger's words fail in ways that no list holds; the other sites have their turn.
        log.exception("what was read of %s could not be kept", site.address)
        keep_survey(site=site, survey=report_trouble("broken"), actor=SYSTEM, at=at)
    path.unlink(missing_ok=True)


def _name_server(site: ObservedSite) -> str:
    return site.address if site.is_private else host_of(site.address)


def _find_folder(site: ObservedSite) -> Path:
    return Path(settings.HOME, "observatory", f"{site.public_id}-{site.beginnings}")


def _name_result(site: ObservedSite) -> str:
    return f"look-{site.began_at:%Y%m%d%H%M%S%f}.json"
