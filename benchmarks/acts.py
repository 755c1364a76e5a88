"""From the click to an act of 40 pages ready to sign, and one of 400: the whole request, beside Typst alone.

python -m benchmarks.acts            ends with 1 if a bound breaks
python -m benchmarks.acts here       in the installation that the environment names

The peer is Typst setting the same words as bare paragraphs, as PDF/UA and PDF/A too. No two rounds share a paragraph,
for Typst remembers what it has set. Bounds: 40 pages in 1 s, and ten times as many in at most 15 times as long.
"""

from __future__ import annotations

import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from io import BytesIO
from pathlib import Path
from typing import Any

import django
import pikepdf
import typst

from benchmarks import SETTINGS

ROOT = Path(__file__).resolve().parent.parent
SIZES = {40: (42, 3), 400: (420, 1)}  # by pages: how many agreements make them, and how many rounds
SECONDS, GROWTH = 1.0, 15
WORDS = "Se aprueba que cada institución publique en datos abiertos el avance de su eje, con la evidencia que lo pruebe"
_BARE = b'#set document(title: "Acta", date: datetime.today())\n#for one in json(bytes(sys.inputs.words)) { par(one) }'


def main() -> int:
    """Measure in an installation of its own, and judge."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as home:
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
        environment = kept | {"TEQUIO_HOME": home, **SETTINGS}
        command = [sys.executable, "-m", "benchmarks.acts", "here"]
        done = subprocess.run(command, cwd=ROOT, env=environment, check=True, stdout=subprocess.PIPE, text=True)
    few, many = said = json.loads(done.stdout.splitlines()[-1])
    print(f"{'pages':>8}{'queries':>9}{'request s':>11}{'Typst alone s':>15}{'times':>7}")
    for one in said:
        ratio = one["seconds"] / one["peer"]
        print(f"{one['pages']:>8.0f}{one['queries']:>9.0f}{one['seconds']:>11.2f}{one['peer']:>15.2f}{ratio:>7.1f}")
    is_whole = all(one["pages"] >= pages for one, pages in zip(said, SIZES, strict=True))
    is_quick = few["seconds"] <= SECONDS and many["seconds"] <= GROWTH * few["seconds"]
    return int(not (is_whole and is_quick and few["queries"] == many["queries"]))


def measure() -> int:
    """Hold sessions, freeze the act of each, and say what it cost."""
    django.setup()
    from django.test import Client

    from tequio.config.ops.migrating import migrate
    from tequio.forum.tests import worlds
    from tequio.kit.clock import now

    migrate()
    board, client, said = worlds.secretariat(worlds.nuevo_leon(now()), now()), Client(SERVER_NAME="localhost"), []
    client.force_login(board.keeper.user)
    _freeze(client, _hold(board, 1))  # fonts and templates are found once
    for agreements, rounds in SIZES.values():
        found = [_freeze(client, _hold(board, agreements)) for _round in range(rounds)]
        said.append({name: statistics.median(one[name] for one in found) for name in found[0]})
    print(json.dumps(said))
    return 0


def _hold(board: Any, agreements: int) -> Any:
    """Hold a session of so many long agreements, each with its vote. All but the first are copied in bulk."""
    from django.db import transaction

    from tequio.forum.floor.models import Step
    from tequio.forum.tests import worlds_acts, worlds_floor
    from tequio.kit import ids
    from tequio.kit.clock import now

    with transaction.atomic():
        session = worlds_floor.opened(board, now())
        agreement = worlds_floor.agreed(board, session, now())
        vote, steps = agreement.vote, list(session.log.all())[-3:]
        assert vote
        session.refresh_from_db()
        for number in range(2, agreements + 1):
            for row in (vote, agreement):
                row.pk, row.public_id, row.key = None, ids.public_id(), ids.public_id()
            vote.question = f"Propuesta {vote.public_id}"
            vote.save()
            agreement.number, agreement.vote = number, vote
            agreement.text = "\n\n".join(f"{WORDS}, {vote.public_id}-{n}. " * 7 for n in range(4))
            agreement.save()
            for step in steps:
                session.steps += 1
                step.pk, step.number, step.key = None, session.steps, ids.public_id()
                step.vote, step.agreement = step.vote and vote, step.agreement and agreement
            Step.objects.bulk_create(steps)
        session.save(update_fields=["steps"])
        return worlds_acts.close(board, session, now())


def _freeze(client: Any, session: Any) -> dict[str, float]:
    from django.db import connection
    from django.test.utils import CaptureQueriesContext

    from tequio.formalities.signing.queries import read_pdf
    from tequio.forum.acts.papers.blocks import list_texts
    from tequio.forum.acts.queries import find_act

    connection.queries_log.clear()
    with CaptureQueriesContext(connection) as caught:
        began = time.perf_counter()
        assert client.post(session.address("freeze_act")).status_code == 302
        seconds = time.perf_counter() - began
    queries, act = len(caught), find_act(session)
    assert act.instrument
    with pikepdf.open(BytesIO(read_pdf(act.instrument.pdf))) as made:
        pages = len(made.pages)
    fonts, words = typst.Fonts(include_system_fonts=False), json.dumps(list(list_texts(act.document["blocks"])))
    began = time.perf_counter()
    typst.Compiler(_BARE, font_paths=fonts, sys_inputs={"words": words}).compile(pdf_standards=["ua-1", "a-2a"])
    return {"pages": pages, "queries": queries, "seconds": seconds, "peer": time.perf_counter() - began}


if __name__ == "__main__":
    sys.exit(measure() if len(sys.argv) > 1 else main())
