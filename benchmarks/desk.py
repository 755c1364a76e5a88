"""Both desks with a plan of 30 and of 300 commitments, of 20 milestones each, all of one liaison.

Bounds: no more queries, and at most twice the time and bytes, when opened `again`, `after` a report of its owner,
and `cold`: with nothing cached, as the first of a day.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
from collections import defaultdict
from contextlib import ExitStack
from pathlib import Path
from statistics import median

import django

from benchmarks import SETTINGS, seed
from benchmarks.usual import ROOT, open_site, report_status

FEW, MANY, ROUNDS = 30, 300, 5
BOUNDS = {"queries": 1, "seconds": 2, "bytes": 2}
DESK = "/escritorio/"


def main() -> int:
    """Compare the sizes, by turns."""
    kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
    costs: dict[tuple[str, str], dict[int, list[dict[str, float]]]] = defaultdict(lambda: defaultdict(list))
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as folder, ExitStack() as stack:
        sites = []
        for size in (FEW, MANY):
            environment = kept | SETTINGS | {"TEQUIO_HOME": tempfile.mkdtemp(dir=folder)}
            said = subprocess.check_output(
                [sys.executable, "-m", "benchmarks.desk", str(size)], cwd=ROOT, env=environment
            )
            sites.append((size, stack.enter_context(open_site(Path(sys.executable), environment)), *json.loads(said)))
        for size, ask, milestone, users in sites * ROUNDS:
            for turn, (role, user) in enumerate(users.items()):
                costs[role, "cold"][size].append(ask(DESK, user, is_cold=True))
                costs[role, "again"][size].append(ask(DESK, user))
                report_status(ask, milestone, user, turn)
                costs[role, "after"][size].append(ask(DESK, user))
    is_broken = False
    for (role, how), sizes in costs.items():
        few, many = ({name: median(one[name] for one in found) for name in BOUNDS} for found in sizes.values())
        print(
            f"{role:<13}{how:<6}",
            *(f"{few[one]:.5g} → {many[one]:.5g} {one} ({many[one] / few[one]:.1f})" for one in BOUNDS),
        )
        is_broken |= any(many[one] > most * few[one] for one, most in BOUNDS.items())
    return int(is_broken)


def fill(size: int) -> None:
    """Seed the installation that the environment names; print a milestone's address, and who may report on it."""
    django.setup()
    from tequio.config.ops.migrating import migrate
    from tequio.people.models import Tenure
    from tequio.tracking.models import StatusChange

    migrate()
    seed.fill(1, each=size)
    change = StatusChange.objects.filter(status="in-progress").earliest("pk")
    coordinator = Tenure.objects.filter(office__role="coordination").earliest("pk").user
    users = {"coordination": coordinator.email, "liaison": change.person.email}
    print(json.dumps([change.milestone.get_absolute_url(), users]))


if __name__ == "__main__":
    sys.exit(fill(int(sys.argv[1])) if len(sys.argv) > 1 else main())
