"""A stranger's SQL is answered, refused or killed within four seconds, and nobody else notices."""

from __future__ import annotations

import os
import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import date, datetime
from datetime import time as clock_time
from decimal import Decimal
from pathlib import Path

import pytest

from tequio.tables.query.refused import Refused
from tequio.tables.query.sandbox import _BOOT, GRACE, Child, Sandbox
from tequio.tables.query.tests import attacks, versions
from tests.chance import IS_SOAK
from tests.waiting import HANG, until

# The child as it is, but for the judge: what stands when the gate has a hole.
UNGATED = _BOOT.replace("[1]))", "[1]), judge=lambda sql, parser: None)")
LONGEST = 4.0  # seconds


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("server-folder-not-to-be-told")


@pytest.fixture(scope="module")
def attacked(folder):
    return versions.make(folder, rows=20_000)


@pytest.fixture(scope="module")
def version(tmp_path_factory):
    return versions.make(tmp_path_factory.mktemp("neighbour"), rows=20_000)


class Shared(Sandbox):
    """Ends in time what is asked about one version; all other questions take what this machine needs."""

    def __init__(self, attacked: Path, **bounds) -> None:
        self.attacked = str(attacked.resolve())
        super().__init__(workers=2, patience=HANG, **bounds)

    def _start_child(self) -> Child:
        return Judged(self.attacked, self.bounds, *self._boot)


class Judged(Child):
    """One process of it."""

    def __init__(self, attacked: str, *how) -> None:
        self.attacked = attacked
        super().__init__(*how)

    def open(self, version: str) -> None:
        if version != self.attacked:
            self.bounds = replace(self.bounds, deadline=HANG)
        super().open(version)


@pytest.fixture(scope="module")
def gated(attacked):
    with Shared(attacked, deadline=2.0) as sandbox:
        yield sandbox


@pytest.fixture(scope="module")
def ungated(attacked):
    with Shared(attacked, deadline=1.0, boot=[UNGATED]) as sandbox:
        yield sandbox


def still_answers(sandbox: Sandbox, attacked: Path) -> bool:
    """Ask the attacked version something honest until this machine answers in time; tell whether it is right."""

    def rows() -> object:
        try:
            return sandbox.ask(attacked, "SELECT sum(folio) FROM data").rows
        except Refused as no:
            if no.code != "too-slow":
                raise
            return None

    return until(rows) == ((199_990_000,),)


class Neighbour(threading.Thread):
    """Somebody else, who asks all the while and counts right answers."""

    def __init__(self, sandbox: Sandbox, version: Path) -> None:
        super().__init__()
        self.sandbox, self.version = sandbox, version
        self.right, self.wrong, self.is_over = 0, [], threading.Event()

    def run(self) -> None:
        while not self.is_over.is_set():
            try:
                rows = self.sandbox.ask(self.version, "SELECT count(*), max(folio) FROM data").rows
                if rows == ((20_000, 19_999),):
                    self.right += 1
                else:
                    self.wrong.append(rows)
            except Refused as no:
                self.wrong.append(no)
            self.is_over.wait(0.02)


@pytest.fixture
def neighbour(request, version):
    sandbox = request.getfixturevalue(request.param)
    sandbox.ask(version, "SELECT 1")
    asking = Neighbour(sandbox, version)
    asking.start()
    yield asking
    asking.is_over.set()
    asking.join()


# Bombs that nothing but the kernel's limits and the kill stop, one of each kind; make soak tries all.
WORST = {
    "levenshtein", "20,000 UNION ALL", "repeat of repeat", "range", "lpad", "regexp_replace", "cross joins",
    "ten WITHs inside each other", "WITHs that double", "sleep",
}  # fmt: skip
TRIED = [one for one in attacks.ALL if IS_SOAK or one not in attacks.BOMBS or one in WORST]


@pytest.mark.slow
@pytest.mark.parametrize("neighbour", ["gated"], indirect=True)
@pytest.mark.parametrize("name", TRIED)
def test_an_attack_is_refused_or_killed_while_another_is_answered(name, neighbour, gated, attacked):
    right = neighbour.right

    with pytest.raises(Refused) as no:
        gated.ask(attacked, attacks.ALL[name])

    assert until(lambda: neighbour.wrong or neighbour.right > right)
    assert neighbour.wrong == []
    assert "server-folder-not-to-be-told" not in str(no.value)
    assert still_answers(gated, attacked)


# Without the gate these may be answered, and tell nothing that matters (the paths are checked below).
HARMLESS = {*attacks.LEAKS, "factorial in a loop"}


@pytest.mark.slow
@pytest.mark.parametrize("neighbour", ["ungated"], indirect=True)
@pytest.mark.parametrize("name", TRIED)
def test_without_the_gate_an_attack_is_refused_harmless_or_killed(name, neighbour, ungated, attacked, folder):
    said = told(ungated, attacked, attacks.ALL[name])

    assert neighbour.wrong == []
    assert is_refusal(said) or name in HARMLESS
    assert "server-folder-not-to-be-told" not in said
    assert "root:" not in said
    assert sorted(path.name for path in folder.iterdir()) == ["version.duckdb"]
    assert still_answers(ungated, attacked)


def test_no_question_is_waited_for_longer_than_four_seconds():
    with Sandbox() as sandbox:
        assert sandbox.bounds.deadline + GRACE < LONGEST


@pytest.mark.slow
def test_a_child_that_says_nothing_is_killed(version):
    with Sandbox(workers=1, deadline=0.1) as sandbox:
        child = sandbox._start_child()
        child.open(str(version))
        child._process.send_signal(signal.SIGSTOP)

        with pytest.raises(Refused) as no:
            child.ask("SELECT 1")

        assert no.value.code == "too-slow"
        assert child._process.wait(HANG) == -signal.SIGKILL


def told(sandbox: Sandbox, version: Path, sql: str) -> str:
    """Ask a worker, also what the server itself would find too long."""
    child = sandbox._take_child(str(version))
    try:
        if not child.version:
            child.open(str(version))
        return str(child.ask(sql))
    except Refused as no:
        return f"refused {no.code} {no}"
    finally:
        sandbox._give_back(child)


def is_refusal(said: str) -> bool:
    return said.startswith("refused")


def test_every_kind_of_value_survives(gated, version):
    sql = r"""
        SELECT NULL, true, 170141183460469231731687303715884105727::HUGEINT, 1.10::DECIMAL(9, 2), 'ñandú “1”',
               '\xAA\x00'::BLOB, DATE '2026-01-31', TIME '10:00:00.123', TIMESTAMP '2026-01-31 10:00:00.5',
               0.1::DOUBLE, [1.50, NULL], {'a': [DATE '2026-01-31'], 'b': {'c': 'x'}}, map {'k': 2}, (1, 'y')
    """

    (row,) = gated.ask(version, sql).rows

    assert row == (
        None, True, 2**127 - 1, Decimal("1.10"), "ñandú “1”", b"\xaa\x00", date(2026, 1, 31),
        clock_time(10, 0, 0, 123000), datetime.fromisoformat("2026-01-31T10:00:00.500"), 0.1, [Decimal("1.50"), None],
        {"a": [date(2026, 1, 31)], "b": {"c": "x"}}, {"k": 2}, (1, "y"),
    )  # fmt: skip
    assert str(row[3]) == "1.10"


def test_what_python_would_blur_comes_as_text(gated, version):
    sql = (
        "SELECT INTERVAL 3 MONTH, TIMESTAMPTZ '2026-01-31 10:00+02', "
        "'2026-01-31 10:00:00.123456789'::TIMESTAMP_NS, 'nan'::DOUBLE -- a last word"
    )

    answer = gated.ask(version, sql + ";")

    assert answer.rows[0][:3] == ("3 months", "2026-01-31 08:00:00+00", "2026-01-31 10:00:00.123456789")
    assert answer.rows[0][3] != answer.rows[0][3]
    assert answer.types[0] == "INTERVAL"


@pytest.mark.slow
def test_an_answer_is_cut_at_the_most_rows(version):
    with Sandbox(workers=1, deadline=HANG, most_rows=10) as sandbox:
        cut = sandbox.ask(version, "SELECT folio FROM data ORDER BY folio")
        whole = sandbox.ask(version, "SELECT folio FROM data WHERE folio < 10 ORDER BY folio")

    assert (len(cut.rows), cut.is_cut) == (10, True)
    assert (len(whole.rows), whole.is_cut) == (10, False)


@pytest.mark.slow
def test_an_answer_is_cut_at_the_most_bytes(version):
    with Sandbox(workers=1, deadline=HANG, most_bytes=5_000) as sandbox:
        answer = sandbox.ask(version, "SELECT pregunta FROM data")
        with pytest.raises(Refused) as no:
            sandbox.ask(version, "SELECT string_agg(pregunta, ' ') FROM data")

    assert answer.is_cut
    assert 50 < len(answer.rows) < 200
    assert no.value.code == "too-big"


@pytest.mark.slow
def test_many_people_at_once_each_get_their_own_answer(gated, version):
    wrong = []

    def ask(who: int) -> None:
        for turn in range(15):
            number = who * 1_000 + turn
            if gated.ask(version, f"SELECT {number} + min(folio) FROM data").rows != ((number,),):
                wrong.append(number)

    people = [threading.Thread(target=ask, args=(who,)) for who in range(6)]
    for person in people:
        person.start()
    for person in people:
        person.join()

    assert wrong == []


@pytest.mark.slow
def test_a_process_never_sees_two_versions(folder, tmp_path, gated, version):
    other = versions.make(tmp_path, name="other", rows=5)

    counts = [gated.ask(path, "SELECT count(*) FROM data").rows[0][0] for path in (version, other) * 3]

    assert counts == [20_000, 5] * 3


def test_nothing_of_a_question_stays_for_the_next(ungated, version):
    chances = []
    for _turn in range(2):
        ungated.ask(version, "SELECT setseed(0.5)")
        chances.append(ungated.ask(version, "SELECT random()").rows)
    with pytest.raises(Refused):
        ungated.ask(version, "SET VARIABLE mine = 7")

    assert chances[0] != chances[1]  # a seed that stayed would give the same twice
    assert ungated.ask(version, "SELECT getvariable('mine')").rows == ((None,),)


@pytest.mark.slow
def test_the_child_has_given_up_what_the_machine_lets_it(version):
    with Sandbox(workers=1, boot=[UNGATED]) as sandbox:
        child = sandbox._start_child()
        child.open(str(version))
        status = Path(f"/proc/{child._process.pid}/status").read_text()
        child.end()

    fields = dict(line.split(":\t", 1) for line in status.splitlines() if ":\t" in line)
    assert fields["NoNewPrivs"].strip() == "1"
    assert fields["Threads"].strip() == "1"
    if os.geteuid() == 0:
        assert fields["Uid"].split() == ["65534"] * 4
        assert int(fields["CapEff"], 16) == 0
    if "calls" in child.walls:
        assert fields["Seccomp"].strip() == "2"


@pytest.mark.slow
def test_the_pool_outlives_a_child_that_dies(version):
    with Sandbox(workers=1, deadline=HANG) as sandbox:
        sandbox.ask(version, "SELECT 1")
        sandbox._pool.idle[0]._process.kill()
        sandbox._pool.idle[0]._process.wait()

        assert sandbox.ask(version, "SELECT 2").rows == ((2,),)


def test_a_version_that_is_not_there_is_said_without_its_path(gated, folder):
    (folder.parent / "broken.duckdb").write_bytes(b"this is not a database")

    for path in (folder / "none.duckdb", folder.parent / "broken.duckdb"):
        with pytest.raises(Refused) as no:
            gated.ask(path, "SELECT 1")
        assert str(no.value) == "This version of the data cannot be opened."


@contextmanager
def at_work(sandbox: Sandbox, version: Path) -> Iterator[None]:
    """Keep a question at work until the end of the block, when it is answered."""
    answers = []
    sandbox.ask(version, "SELECT 1")
    process = sandbox._pool.idle[0]._process
    process.send_signal(signal.SIGSTOP)
    asking = threading.Thread(target=lambda: answers.append(sandbox.ask(version, "SELECT 2").rows))
    asking.start()
    until(lambda: sandbox._pool.busy)
    try:
        yield
    finally:
        process.send_signal(signal.SIGCONT)
        asking.join()
    assert answers == [((2,),)]


@pytest.mark.slow
def test_while_one_question_is_at_work_another_is_answered(version):
    with Sandbox(workers=2, deadline=HANG) as sandbox, at_work(sandbox, version):
        assert sandbox.ask(version, "SELECT 3").rows == ((3,),)


@pytest.mark.slow
def test_who_comes_when_all_are_busy_is_told_so(version):
    with Sandbox(workers=1, deadline=HANG, patience=0) as sandbox, at_work(sandbox, version):
        with pytest.raises(Refused) as no:
            sandbox.ask(version, "SELECT 3")

        assert no.value.code == "busy"


@pytest.mark.slow
def test_a_fork_of_the_server_begins_with_its_own_children(version):
    with Sandbox(workers=1, deadline=HANG) as sandbox:
        sandbox.ask(version, "SELECT 1")
        before = sandbox._pool
        before.owner = -1  # as if this were the process that was forked

        sandbox.ask(version, "SELECT 1")

        assert sandbox._pool.idle[0] not in [*before.idle, *before.blank]
        for child in [*before.idle, *before.blank]:
            child.end()
