"""DATABASE_URL: where the rows are kept."""

from __future__ import annotations

from importlib import import_module
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, unquote

from tequio.config.given.trouble import WRONG_USAGE, Trouble
from tequio.kit.tongue import gettext_noop as _

# Nobody waits long for a database that is away. The address may say otherwise.
_PATIENCE = {
    "connect_timeout": "2",
    "keepalives_idle": "10",
    "keepalives_interval": "3",
    "keepalives_count": "3",
    "tcp_user_timeout": "10000",
}


def configure_database(url: str, home: Path, *, is_test: bool) -> dict[str, Any]:
    """Return what Django needs to reach a database; without an address, a file in the home."""
    scheme, separator, rest = url.partition("://")
    if not url:
        return _configure_sqlite(str(home / "tequio.sqlite3"), 20, is_test=is_test)
    if separator and scheme == "sqlite":
        return _read_sqlite(rest, is_test=is_test)
    if separator and scheme in ("postgres", "postgresql", "pgsql"):
        return _read_postgresql(rest, is_test=is_test)
    raise _refuse(_("DATABASE_URL begins with neither postgres:// nor sqlite:///"), _("correct how it begins"))


def _refuse(says: str, do: str, **values: str) -> Trouble:
    return Trouble(says, do, WRONG_USAGE, values)


def _read_sqlite(rest: str, *, is_test: bool) -> dict[str, Any]:
    path, _mark, query = rest.partition("?")
    if path not in ("", ":memory:") and not path.startswith("/"):
        do = _("write sqlite:/// and then the path, which begins with one more / if it is a whole one")
        raise _refuse(_("DATABASE_URL names no file"), do)
    options = dict(parse_qsl(query))
    timeout = options.pop("timeout", "20")
    if options or not timeout.isdecimal():
        says = _("Of the options of DATABASE_URL, SQLite only knows timeout, in whole seconds")
        raise _refuse(says, _("take the others away"))
    return _configure_sqlite(unquote(path.removeprefix("/")) or ":memory:", int(timeout), is_test=is_test)


def _configure_sqlite(name: str, timeout: int, *, is_test: bool) -> dict[str, Any]:
    return {
        "ENGINE": "tequio.config.sqlite3",
        "NAME": name,
        "OPTIONS": {
            # A write that starts as a read cannot wait for another writer: begin as one (never ATOMIC_REQUESTS, then).
            "transaction_mode": "IMMEDIATE",
            "timeout": timeout,
            # Python keeps 128: fewer than the usual pages ask, so that each would be compiled again every time.
            "cached_statements": 2048 if is_test else 512,
            "init_command": "PRAGMA journal_mode=WAL;PRAGMA synchronous=FULL;PRAGMA temp_store=MEMORY;"
            "PRAGMA cache_size=-20000;PRAGMA secure_delete=ON;",
        },
        "CONN_MAX_AGE": 0 if is_test else 600,
        "CONN_HEALTH_CHECKS": True,
    }


def _read_postgresql(rest: str, *, is_test: bool) -> dict[str, Any]:
    """Read an address as libpq does, with all its options. What it leaves open, libpq finds where it always does."""
    try:
        psycopg = import_module("psycopg")
    except ImportError:
        says = _("The driver of PostgreSQL is not installed")
        raise _refuse(says, _("in Tequio's source folder, run: pip install '.[postgres]'")) from None
    known = {one.keyword.decode(): one.val for one in psycopg.pq.Conninfo.get_defaults()}
    for name, _value in parse_qsl(rest.partition("?")[2], keep_blank_values=True):
        if name not in known and name != "ssl":
            says = _("DATABASE_URL has an option %(option)s, which PostgreSQL does not know")
            raise _refuse(says, _("correct it, or take it away"), option=name)
    try:
        options: dict[str, Any] = psycopg.conninfo.conninfo_to_dict(f"postgresql://{rest}")
    except psycopg.Error, UnicodeError:
        options = {"host": "@"}
    name, user, password, host, port = (
        options.pop(each, "") for each in ("dbname", "user", "password", "host", "port")
    )
    # A password that was not escaped goes on in what comes after it: nothing of that may be told.
    if "@" in host + name or port.strip("0123456789,"):
        says = _("DATABASE_URL cannot be read")
        raise _refuse(says, _("write the special characters of its password as codes, such as %%40 for @"))
    if not name and "service" not in options:
        raise _refuse(_("DATABASE_URL names no database"), _("end it with / and its name"))
    return {
        "ENGINE": "tequio.config.postgresql",
        "NAME": name,
        "USER": user,
        "PASSWORD": password,
        "HOST": host,
        "PORT": port,
        "OPTIONS": {each: value for each, value in _PATIENCE.items() if not known.get(each)} | options,
        "CONN_MAX_AGE": 0 if is_test else 600,
        "CONN_HEALTH_CHECKS": True,
    }
