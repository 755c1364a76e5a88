"""One DuckDB for many small tables, a pytest plugin: starting one takes longer than reading most. Not in a soak."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pytest

from tests.chance import IS_SOAK

_EMPTY = "ATTACH ':memory:' AS spare; USE spare; DETACH memory; ATTACH ':memory:' AS memory; USE memory; DETACH spare"
_STATE = (
    "SELECT name, value FROM duckdb_settings() UNION ALL SELECT database_name, path FROM duckdb_databases() ORDER BY 1"
)


@pytest.fixture(scope="session", autouse=True)
def reused_engines(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Lend an emptied database to whoever asks for one in memory with the usual limits; close one that changed."""
    from tequio.tables import engine

    open_new, spilled, idle = engine.open_database, tmp_path_factory.mktemp("spilled"), []

    def start() -> tuple[ExitStack, Any, list[Any]]:
        held = ExitStack()
        base = held.enter_context(open_new(scratch=spilled / str(id(held))))
        base.execute(_EMPTY)
        return held, base, base.execute(_STATE).fetchall()

    @contextmanager
    def open_database(database: Path | str = engine.MEMORY, *, scratch: Path, **how: Any) -> Iterator[Any]:
        is_narrow = engine.block_bytes(how.get("width", 1)) == engine.block_bytes(1)
        if database != engine.MEMORY or how.get("limits", engine.DEFAULT) != engine.DEFAULT or not is_narrow:
            with open_new(database, scratch=scratch, **how) as connection:
                yield connection
            return
        scratch.mkdir(parents=True, exist_ok=True)
        try:
            held, base, state = idle.pop()
        except IndexError:
            held, base, state = start()
        with held:  # an error goes through the engine's own handling, which closes it
            with base.cursor() as connection:
                yield connection.execute("SET enable_progress_bar = false")
            if base.execute(_STATE).fetchall() == state:
                base.execute(_EMPTY)
                idle.append((held.pop_all(), base, state))

    with pytest.MonkeyPatch.context() as patch:
        if not IS_SOAK:
            patch.setattr(engine, "open_database", open_database)
        yield
    for held, _base, _state in idle:
        held.close()
