"""Write what a release leaves behind, for all later ones to read. Run it once, in a checkout of that release:

    cd CHECKOUT && make venv && .venv/bin/python PATH/TO/tests/released/write_samples.py PATH/TO/tests/released/v3

It tells the world of `tests/contracts/world.py` to a new installation, through the actions of the release itself.
No worker runs, so its jobs and deliveries stay waiting. It is written for the newest release: adapt it to the next.
"""

from __future__ import annotations

import csv
import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

HERE = Path(__file__).resolve().parent
CHECKOUT = Path.cwd()
sys.path.insert(0, str(CHECKOUT))
AT = datetime(2023, 6, 12, 15, tzinfo=UTC)
LATER = AT + timedelta(hours=2)
# What a site makes again.
MADE_AGAIN = ("static", "copies")
# Recurring jobs of these rooms wait too. None of them asks another server.
RECURRING = tuple(f"tequio.{room}." for room in ("notices", "portal", "record", "sendings", "files"))


def main(into: Path) -> None:
    """Write every sample of a release into a folder of its own."""
    if changed := _run(["git", "status", "--porcelain"]):
        raise SystemExit(f"This checkout is not the release as it was committed:\n{changed}")
    into.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="tequio-samples-") as folder:
        made = Path(folder) / "made"
        home = made / "home"
        os.environ |= {
            "TEQUIO_HOME": str(home),
            "TEQUIO_LOG_ORIGIN": "log.example/bitacora",
            "TEQUIO_COPY_LINKS": "0",
            "LC_ALL": "C.UTF-8",
            "DJANGO_SETTINGS_MODULE": "tequio.config.settings",
        }
        _tequio("migrate")
        asked = _tell(made)
        answers = _run([sys.executable, str(HERE / "walking.py")], input=json.dumps(asked | {"at": LATER.isoformat()}))
        _write(
            made / "answers.json", {"at": LATER.isoformat(), "names": asked["names"], "answers": json.loads(answers)}
        )
        _tequio("backup", str(made / "backup.tar"), "--with-secret")
        _table(made / "table")
        _postgresql(made)
        for name in MADE_AGAIN:
            shutil.rmtree(home / name)
        (home / "backup.json").unlink()  # it names this folder
        _write(made / "release.json", {"commit": _run(["git", "rev-parse", "HEAD"]).strip()})
        with tarfile.open(into / "samples.tar.xz", "w:xz", preset=9) as packed:
            # Files of one kind beside each other: they pack smaller.
            for part in sorted(made.rglob("*"), key=lambda path: (path.is_file(), path.suffix, path.name)):
                packed.add(part, arcname=str(part.relative_to(made)), recursive=False, filter=_nobodys)
    (into / "offered.json").write_text(_run([sys.executable, str(HERE / "offered.py")]), encoding="utf-8")


def _tell(made: Path) -> dict[str, Any]:
    """Tell the world to the installation, publish its log, and return what a visitor may ask about it."""
    import django

    django.setup()
    from django.db import connection, transaction
    from django.test import Client

    from tequio.ark import cli as arks
    from tequio.kit import clock
    from tequio.portal import cli as search
    from tequio.record import cli as log
    from tests.contracts import world as worlds

    with clock.frozen(AT), transaction.atomic():
        world = worlds.build(AT)
        _judge(world)
        _report_progress(world)
        _enqueue_recurring()
        search.rebuild_search()
        search.count_commitments()
    with clock.frozen(AT + timedelta(hours=1)):
        log.settle()
        assert not arks.write_ark(world.jurisdiction.slug, made / "ark").failures
    with clock.frozen(LATER):
        asked = _addresses(world)
        bundle = Client(SERVER_NAME="localhost").get(asked["names"]["record:bundle"][1])
    (made / "bundle.zip").write_bytes(b"".join(bundle))
    connection.close()
    return asked


def _judge(world: SimpleNamespace) -> None:
    """Add evidence of both kinds in each state, and files with what somebody said."""
    from tequio.contributions import actions as contributions
    from tequio.people.tests.worlds import STRANGER
    from tequio.tracking.formats import actions
    from tequio.tracking.tests import worlds as tracking

    for judged in (tracking.accept, tracking.give_back):
        judged(tracking.hand_in(world.milestone, world.liaison, AT, kind="agreement"), world.coordination, AT)
    proof = {"kind": "report", "credit": "Cultura", "actor": world.liaison, "at": AT, "indicator": "web"}
    for decision, reason in (("accepted", ""), ("returned", "Falta la firma.")):
        piece = actions.prove_indicator(
            filled=world.filled, title=f"Informe {decision}", url=f"https://nl.example/{decision}", **proof
        )
        actions.review_indicator(piece=piece, decision=decision, reason=reason, actor=world.coordination, at=AT)
    contributions.submit_contribution(
        thing=world.lab.urn,
        jurisdiction=world.jurisdiction,
        kind="comment",
        text="Adjunto la minuta de la última mesa.",
        files=[tracking.text_file()],
        actor=STRANGER,
        at=AT,
    )


def _report_progress(world: SimpleNamespace) -> None:
    """Close a period over steps that are finished, stuck, under way and overdue without a report; open the next."""
    from tequio.tracking import actions
    from tequio.tracking.queries import Span
    from tequio.tracking.tests import worlds as tracking

    tracking.finish(tracking.milestone(world.lab, "Reglas"), world.liaison, world.coordination, AT)
    tracking.report(world.slow, "in-progress", world.liaison, AT, "Va a la mitad.")
    _report_by_form(world)
    reasons = {one.public_id: "Faltó personal." for one in type(world.milestone).objects.all()}
    actions.send_report(period=world.period, reasons=reasons, summary="Vamos tarde.", actor=world.liaison, at=AT)
    by = {"actor": world.coordination, "at": AT}
    actions.close_period(period=world.period, reason="Venció el plazo.", **by)
    coming = Span("Segundo semestre", date(2023, 6, 11), date(2023, 12, 31), date(2024, 1, 1), date(2024, 1, 20))
    actions.lay_periods(plan=world.plan, spans=[coming], **by)


def _report_by_form(world: SimpleNamespace) -> None:
    """Report as a browser does, which leaves a session and a form that was sent."""
    from django.test import Client
    from django.urls import reverse

    browser, step = Client(SERVER_NAME="localhost"), world.milestone
    browser.force_login(world.liaison.user)
    name = re.findall(r'name="sent_once" value="([^"]+)"', browser.get(step.get_absolute_url()).text)[0]
    address = reverse("tracking:report_status", args=[world.jurisdiction.slug, step.public_id, step.slug])
    typed = {"sent_once": name, "report-status": "stuck", "report-note": "Falta el convenio."}
    assert browser.post(address, typed).status_code == 302


def _enqueue_recurring() -> None:
    """Write down when each recurring job is due, and put some in line."""
    from tequio.jobs import queries, worker

    worker.keep_appointments(AT)
    for appointment in (one for timetable in queries.timetables.ask() for one in timetable):
        if appointment.name.startswith(RECURRING):
            appointment.job.enqueue()


def _addresses(world: SimpleNamespace) -> dict[str, Any]:
    """Fill every line of the tables of pages: what a visitor may read is asked, the others keep their address."""
    from django.urls import reverse

    names, paths = {}, []
    for table in sorted(CHECKOUT.glob("src/tequio/*/tests/pages.csv")):
        for row in csv.DictReader(table.read_text(encoding="utf-8").splitlines()):
            pairs = [part.split("=", 1) for part in row["arguments"].split(";") if part]
            filled = {name.format(**vars(world)): value.format(**vars(world)) for name, value in pairs}
            given = {name: value for name, value in filled.items() if not name.startswith("?")}
            path = reverse(row["name"], kwargs=given)
            names.setdefault(row["name"], [given, path])
            is_public = row["anonymous"] == "200" or row["name"] == "tracking:snapshot_json"  # all three closed here
            if row["method"] == "GET" and is_public and len(given) == len(filled):
                paths.append(path)
    return {"names": names, "paths": list(dict.fromkeys(paths))}


def _table(into: Path) -> None:
    """Publish a table as a version, beside the file that it was read from."""
    from tequio.tables import loading
    from tequio.tables.assessment import assess
    from tequio.tables.reading.opening import open_table
    from tequio.tables.store.exporting import as_csv
    from tequio.tables.store.publishing import publish

    into.mkdir()
    source = into / "obras.csv"
    lines = ["clave;municipio;fecha;monto;estado"]
    for number in range(1, 201):
        day = f"{number % 28 + 1:02}/{number % 12 + 1:02}/2023"
        lines.append(
            f"{number:05};{('Apodaca', 'García', 'Monterrey')[number % 3]};{day};{number * 1234.5:.2f};{_state(number)}"
        )
    source.write_text("\n".join(lines) + "\n", encoding="latin-1")
    with tempfile.TemporaryDirectory() as folder:
        with loading.loaded(open_table(source, scratch=Path(folder)), scratch=Path(folder)) as table:
            found = assess(table, is_personal=False)
            version = publish(table, found, into / "version", source="0" * 64, sort=())
        as_csv(version.database, into / "version.csv")


def _state(number: int) -> str:
    return "pendiente de licitación" if number % 7 else "n/d"


def _postgresql(made: Path) -> None:
    """Restore the backup on PostgreSQL, as the release does, and dump what it made there."""
    from tests import postgres

    programs = postgres.binaries()
    with postgres.cluster() as url, tempfile.TemporaryDirectory() as home:
        _tequio("restore", str(made / "backup.tar"), DATABASE_URL=url, TEQUIO_HOME=home)
        dump = [str(programs / "pg_dump"), "--no-owner", "--no-privileges", "--inserts", "--rows-per-insert=100", url]
        said = _run(dump)
    # Lines for its own client begin with a backslash.
    kept = [line for line in said.splitlines(keepends=True) if not line.startswith("\\")]
    (made / "postgresql.sql").write_text("".join(kept), encoding="utf-8")


def _tequio(*words: str, **more: str) -> str:
    return _run([sys.executable, "-m", "tequio.config.cli", *words], **more)


def _run(command: list[str], input: str | None = None, **more: str) -> str:
    done = subprocess.run(command, env=os.environ | more, input=input, capture_output=True, text=True)
    if done.returncode:
        raise SystemExit(f"{command}: {done.stdout}{done.stderr}")
    return done.stdout


def _write(path: Path, told: Any) -> None:
    path.write_text(json.dumps(told, ensure_ascii=False, indent=1), encoding="utf-8")


def _nobodys(member: tarfile.TarInfo) -> tarfile.TarInfo:
    """Keep no trace of whoever wrote it."""
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    member.mtime = int(AT.timestamp())
    return member


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
