"""Results that a process keeps until a table which they read is written, or their time ends (decision 0009)."""

from __future__ import annotations

import pickle
import time
from collections import OrderedDict
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from functools import wraps
from hashlib import blake2b
from io import BytesIO
from threading import Lock
from typing import Any, cast

from django.core.cache import caches
from django.core.cache.backends.base import DEFAULT_TIMEOUT, BaseCache
from django.core.cache.backends.dummy import DummyCache
from django.db.models import Model, Q, QuerySet
from django.utils.functional import Promise
from django.utils.timezone import get_current_timezone_name
from django.utils.translation import get_language

from tequio.kit import clock, dependencies
from tequio.kit.days import is_keeping_digits
from tequio.kit.slot import Slot
from tequio.kit.versions import list_apps, read_again, read_versions

# What else any function may know without being told, such as the place of the page.
contexts: Slot[[], object] = Slot("kit.cache.contexts")

MOST_BYTES = 24 * 2**20
LONGEST = 7 * 24 * 3600  # seconds
RECHECK = 60  # seconds
_BY_HAND = "by hand"  # stands among the tables of a result
_OVERHEAD = 300  # bytes of an entry besides its value


def cached[T](function: Callable[..., T], *arguments: Any) -> T:
    """Return `function(*arguments)`, from the cache while its queries bring the same rows.

    The function may use its arguments, the database, the clock and the reader's language, and nothing else.
    It is known by its identity: pass no closure. An argument that is an instant stands for the present.
    """
    return cached_each([function], *arguments)[0]


def cached_each[T](functions: Iterable[Callable[..., T]], *arguments: Any) -> list[T]:
    """Do the same for several functions, such as those of a slot."""
    at = next((one for one in arguments if isinstance(one, datetime)), None)
    # Each gets its own copy: what one loads into a model, the next would use without being seen to read it.
    pickled = _pack([... if at and one is at else one for one in arguments])
    digest, answers = blake2b(pickled).digest(), []
    with dependencies.collect():
        results = Results(at)
        for function in functions:
            if (kept := results.get((function, digest))) is not None:
                answers.append(pickle.loads(kept))  # noqa: S301
                continue
            given = [clock.track(at) if at and one is ... else one for one in pickle.loads(pickled)]  # noqa: S301
            with dependencies.collect() as found:
                answers.append(function(*given))
                with suppress(pickle.PicklingError, AttributeError, TypeError):  # then it is made each time
                    results.store((function, digest), _pack(answers[-1]), found)  # which reads lazy querysets
    return answers


class _Pickler(pickle.Pickler):
    def reducer_override(self, value: Any) -> Any:
        """Translate a lazy text now: Django would make a class each time that it is unpickled."""
        return (str, (str(value),)) if isinstance(value, Promise) else NotImplemented


def _pack(value: object) -> bytes:
    _Pickler(file := BytesIO()).dump(value)
    return file.getvalue()


def copy_as_cached[T](value: T) -> T:
    """Copy a result that becomes an argument: it then gives one key, whether just made or taken from the cache."""
    return cast("T", pickle.loads(_pack(value)))  # noqa: S301


def cached_in_pages[**P, T](function: Callable[P, T]) -> Callable[P, T]:
    """Cache a read while a page is made, so that it outlasts a change to the rest of that page."""

    def call(names: tuple[str, ...], *values: Any) -> T:
        plain: Callable[..., T] = function
        return plain(*values[len(names) :], **dict(zip(names, values, strict=False)))

    @wraps(function)
    def read(*args: P.args, **kwargs: P.kwargs) -> T:
        if dependencies.current.get() is None:
            return function(*args, **kwargs)
        return cached(call, tuple(kwargs), *kwargs.values(), *args)

    return read


def is_empty(app: str) -> bool:
    """Tell, while a page is made, whether an app never had a row: then it need not be asked."""
    known = Results().apps_with_rows if dependencies.current.get() else None
    return app not in known if known else False


def unless_empty[M: Model](rows: QuerySet[M]) -> QuerySet[M]:
    """Return the same rows, at no query if their app is empty."""
    return rows.none() if is_empty(rows.model._meta.app_label) else rows


def keep_if_any[M: Model](rows: QuerySet[M]) -> QuerySet[M]:
    """Ask first whether there are rows: if not, what is joined to them is never read, nor checked after a change."""
    return rows if rows.exists() else rows.none()


def watch_edits_by_hand() -> None:
    """Let the result that is being made run all its queries again once a minute: such an edit changes no version."""
    if found := dependencies.current.get():
        found.reads.append((b"", frozenset([_BY_HAND]), b""))
        found.shared[_BY_HAND] = True  # its parts too


def compare_in_sql(at: datetime, rows: QuerySet[Any], *columns: str, after: timedelta = timedelta()) -> datetime:
    """Return `at - after`, for a condition on some columns: the result is then cached until it reaches one of them."""
    limit = clock.untrack(at) - after
    if clock.untrack(at) is not at:
        coming = Q(*((f"{one}__gte", limit) for one in columns), _connector=Q.OR)
        values = (one for row in rows.filter(coming).order_by().values_list(*columns) for one in row)
        if first := min((one for one in values if one and one >= limit), default=None):
            dependencies.depend_on(until=(max(first, limit + timedelta.resolution) + after).timestamp())
    return limit


class Results:
    """The results that hold at an instant, for one reader. Make it before reading what is to be kept."""

    def __init__(self, at: datetime | None = None) -> None:
        self._shared = (dependencies.current.get() or dependencies.Dependencies()).shared
        self._cache = caches["pages"]
        if "versions" not in self._shared:
            self._shared["versions"] = {} if isinstance(self._cache, DummyCache) else read_versions()
            self._shared["apps"] = list_apps(tuple(self._shared["versions"]))
        # Those of which a table was ever written; none is known without a cache.
        self.apps_with_rows: frozenset[str] = self._shared["apps"]
        self._versions: Mapping[str, int] = self._shared["versions"]
        self._time = datetime.timestamp(at or clock.now())
        # A restore and an upgrade write the table of migrations.
        site = self._versions.get("django_migrations"), hash(self.apps_with_rows)
        self._reader = ascii((site, get_language(), get_current_timezone_name(), contexts.ask(), is_keeping_digits()))

    def get(self, key: object) -> Any:
        """Return what was kept under a key, or None if it holds no longer."""
        if (kept := self._cache.get(self._name(key))) is None:
            return None
        value, versions, reads, since, until = kept
        if not since <= self._time < until:
            return None
        if _BY_HAND in versions:
            self._shared[_BY_HAND] = True
        is_due = _BY_HAND in self._shared and self._time >= since + RECHECK
        changed = {name for name, version in versions.items() if is_due or self._versions.get(name) != version}
        if changed:
            if not all(
                self._hash_now(query) == digest for query, tables, digest in reads if query and tables & changed
            ):
                return None
            self.store(key, value, dependencies.Dependencies(reads, until), since=None if is_due else since)
        dependencies.depend_on(reads, until=until)
        return value

    def store(self, key: object, value: object, found: dependencies.Dependencies, since: float | None = None) -> None:
        """Keep a value for as long as what it was made from holds."""
        if found.until > self._time:
            versions = {name: self._versions.get(name) for _query, tables, _digest in found.reads for name in tables}
            kept = value, versions, found.reads, since or self._time, found.until
            self._cache.set(self._name(key), kept, LONGEST)

    def _hash_now(self, query: bytes) -> object:
        if query not in self._shared:
            self._shared[query] = read_again(query)
        return self._shared[query]

    def _name(self, key: object) -> str:
        return blake2b(f"{self._reader}{key!a}".encode(), digest_size=20).hexdigest()


class BoundedCache(BaseCache):
    """A cache in the memory of the process, limited in bytes: Django's own counts entries, whatever their size."""

    _entries: OrderedDict[str, tuple[bytes, float | None]] = OrderedDict()
    _lock, _size = Lock(), 0

    def __init__(self, location: str, params: dict[str, Any]) -> None:
        super().__init__(params)

    def get(self, key: Any, default: Any = None, version: int | None = None) -> Any:
        """Return a copy of an entry whose time has not run out."""
        with self._lock:
            pickled, end = self._entries.get(key, (b"", 0))
            if end is not None and end <= time.time():
                return default
            self._entries.move_to_end(key)
        return pickle.loads(pickled)  # noqa: S301 - written by `set`

    def set(self, key: Any, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> None:
        """Keep an entry of up to a quarter of the room, and drop those that were unused for longest."""
        pickled = pickle.dumps(value)
        with self._lock:
            self._drop(key)
            if len(pickled) <= MOST_BYTES / 4:
                self._entries[key] = pickled, self.get_backend_timeout(timeout)
                BoundedCache._size += len(pickled) + _OVERHEAD
            while self._size > MOST_BYTES:
                self._drop(next(iter(self._entries)))

    def add(self, key: Any, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> bool:
        """Keep an entry unless there is one."""
        if is_new := key not in self:
            self.set(key, value, timeout)
        return is_new

    def clear(self) -> None:
        """Forget everything."""
        with self._lock:
            self._entries.clear()
            BoundedCache._size = 0

    def _drop(self, key: str) -> None:
        if old := self._entries.pop(key, None):
            BoundedCache._size -= len(old[0]) + _OVERHEAD
