"""The facts of versions. Their subject is the dataset; `contents` cites the text of the version (queries/texts.py)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from functools import partial
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.events.datasets import DESCRIPTION
from tequio.catalogue.vocab import Shape, Standing
from tequio.kit.event import Fact, Trace
from tequio.kit.shown import SUBJECT, File, Shown, Text, at, just
from tequio.kit.topic import Topic

_VERSIONS, _VERSION = "dataset-versions", {"urn": "version"}
_MOST_CELLS, _MOST_BYTES = 2_000_000, 50_000_000  # of a table whose every cell a monitor compares


def _read_hash(shape: Shape, text: Mapping[str, Any]) -> str:
    return str(text["files"][shape]["sha256"])


def _read_small_csv(text: Mapping[str, Any]) -> str:
    is_small = text["rows"] * max(2, len(text["columns"])) <= _MOST_CELLS
    return _read_hash(Shape.CSV, text) if is_small and text["files"][Shape.CSV]["size"] <= _MOST_BYTES else ""


_CONTENTS = Text(
    cited="contents",
    says={name: name for name in ("note", "columns", "sha256")},
    files=(
        *(File(f"{{url}}/datos.{one}", partial(_read_hash, one)) for one in (Shape.ROWS, Shape.CELLS)),
        # Neither is stored: one comes from the copy that the explorer asks, the other is made once and kept.
        *(File(f"{{url}}/{one}.json", _read_small_csv, rows_of="{csv_url}") for one in ("respuesta", "datos")),
    ),
)
# Which version is the current one once one has gone or come back, since when, and when the next is due.
_FALLEN_BACK = Shown("datasets", says={"version": "current", "due_on": "due_on", "updated_at": "updated_at"})


class VersionKept(Trace):
    """A file became a version, which waits to be published."""

    name = "catalogue.version-kept"
    sentence = _("%(actor)s prepared a version of a dataset.")


class VersionDiscarded(Trace):
    """A version that was never public was deleted, with its files."""

    name = "catalogue.version-discarded"
    sentence = _("%(actor)s discarded a version of a dataset.")


class ColumnsDescribed(Trace):
    """Somebody said what the columns mean of a version that is not public yet."""

    name = "catalogue.columns-described"
    sentence = _("%(actor)s described the columns of a dataset.")


class VersionPublished(Fact):
    """A version is public, and so its dataset, as `text` describes it. The first files cited are Parquet and CSV."""

    name = "catalogue.version-published"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s published version %(number)s of a dataset.")
    shown = (
        Shown(
            "datasets",
            is_listed=True,
            says={"version": "number", "updated_at": at, "due_on": "due_on"},
            text=DESCRIPTION,
        ),
        Shown(
            _VERSIONS,
            key=_VERSION,
            is_listed=True,
            says={
                "dataset": SUBJECT,
                "number": "number",
                "rows": "rows",
                "published_at": at,
                "standing": just(Standing.PUBLISHED.value),
                "is_shown": just(True),
                "reason": just(""),
            },
            files={"parquet_url": lambda body: body["evidence"][0], "csv_url": lambda body: body["evidence"][1]},
            text=_CONTENTS,
        ),
    )

    version: str
    number: int
    rows: int
    text: str
    contents: str
    due_on: date | None


class ColumnsCorrected(Fact):
    """The dictionary of a public version was corrected, and none of its rows; `why` is the SHA-256 of the reason."""

    name = "catalogue.columns-corrected"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s corrected the dictionary of version %(number)s of a dataset.")
    shown = (Shown(_VERSIONS, key=_VERSION, cites={"reason": "why"}, text=_CONTENTS),)

    version: str
    number: int
    contents: str
    why: str


class VersionWithdrawn(Fact):
    """The rows of a version are served no more; its page stays, with the reason that `why` is the SHA-256 of."""

    name = "catalogue.version-withdrawn"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s withdrew version %(number)s of a dataset.")
    shown = (
        _FALLEN_BACK,
        Shown(
            _VERSIONS,
            key=_VERSION,
            says={"standing": just(Standing.WITHDRAWN.value), "is_shown": just(False)},
            cites={"reason": "why"},
        ),
    )

    version: str
    number: int
    why: str
    current: int | None
    updated_at: datetime | None
    due_on: date | None


class VersionRestored(Fact):
    """A withdrawn version is served again, as it was; `why` is the SHA-256 of what its page says of that."""

    name = "catalogue.version-restored"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s published version %(number)s of a dataset again.")
    shown = (
        _FALLEN_BACK,
        Shown(
            _VERSIONS,
            key=_VERSION,
            says={"standing": just(Standing.PUBLISHED.value), "is_shown": just(True)},
            cites={"reason": "why"},
        ),
    )

    version: str
    number: int
    why: str
    current: int | None
    updated_at: datetime | None
    due_on: date | None


class VersionErased(Fact):
    """All that a version held was erased; its hash stays, and the reason that `why` is the SHA-256 of.

    `source` is the hash of the file that was delivered: a backup may hold that one alone.
    """

    name = "catalogue.version-erased"
    topic = Topic.EVIDENCE
    sentence = _("%(actor)s erased version %(number)s of a dataset.")
    shown = (
        _FALLEN_BACK,
        Shown(
            _VERSIONS,
            key=_VERSION,
            says={"standing": just(Standing.ERASED.value), "is_shown": just(False)},
            cites={"reason": "why"},
            text=_CONTENTS,
        ),
    )

    version: str
    number: int
    source: str
    contents: str
    why: str
    current: int | None
    updated_at: datetime | None
    due_on: date | None
