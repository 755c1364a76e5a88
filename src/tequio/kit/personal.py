"""The register of personal data: what each app keeps about people, why, for how long, and how it leaves.

An app lists its kinds as `REGISTER` in its `personal.py`. A person's page, her download, her erasure and each place's
privacy notice are made from them. Every other column of text stands in the app's `tests/impersonal.csv`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from django.db.models import Model

from tequio.kit.slot import Slot


@dataclass(frozen=True)
class Table:
    """The personal columns of one table, and how the rows of a person are found.

    `columns` are shown and handed to her, each under its label; a file's column hands over the file. `internal` ones
    are never handed over: copies for searching, keys, secrets. `addresses` are the lookups, such as `author__email`,
    whose text holds her mail address. A table that belongs to the first of its kind names its foreign key as `parent`.
    With neither, its rows cannot be found from an address. `where` keeps the rows of a table that holds several kinds.
    `words` has the labels of a column's codes, where its field has no choices.
    """

    model: type[Model]
    columns: Mapping[str, Any] = field(default_factory=dict)
    internal: Sequence[str] = ()
    addresses: Sequence[str] = ()
    parent: str = ""
    where: Mapping[str, Any] = field(default_factory=dict)
    words: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)


@dataclass(frozen=True)
class PersonalData:
    """One kind of personal data, in the words that a citizen reads. Each row of its first table is one item of hers.

    `name` is a short plural. `whose`, `what`, `purpose` and `period` are a sentence each; `public` says what everybody
    reads of it, and `stays` what an erasure leaves, and why. `part` is the part of the site (`kit/part.py`) without
    which none is collected, and `routes` are the pages whose forms collect it. `folders` are those of the data folder.
    What `is_duty` is kept whether or not somebody agrees: a notice proposes that it needs no consent.

    `title` is the lookup that names an item, `place` that of its jurisdiction. `erase(row, at)` erases one as the site
    itself, through its app's actions, so that its address no longer finds it; it raises Refused where the office must
    decide. Without it, the whole item stays. She may change the `correctable` columns herself: they are saved as they
    are, or by `correct(row, values, at)` where more follows from them. `remedy` says how else it is put
    right, if the office cannot.
    """

    code: str
    name: Any
    whose: Any
    what: Any
    purpose: Any
    period: Any
    tables: Sequence[Table] = ()
    folders: Sequence[str] = ()
    public: Any = ""
    stays: Any = ""
    is_sensitive: bool = False
    is_duty: bool = False
    part: str = ""
    routes: Sequence[str] = ()
    title: str = ""
    place: str = ""
    erase: Callable[[Any, datetime], object] | None = None
    correctable: Sequence[str] = ()
    remedy: Any = ""
    correct: Callable[[Any, Mapping[str, Any], datetime], object] | None = None

    @property
    def is_erasable(self) -> bool:
        """Tell whether its owner can erase an item. A template that asked `erase` would call it."""
        return self.erase is not None

    @property
    def is_findable(self) -> bool:
        """Tell whether a mail address leads to its items."""
        return bool(self.tables and self.tables[0].addresses)


# Filled by `config`, with the `REGISTER` of every app.
registers: Slot[[], Sequence[PersonalData]] = Slot("kit.personal_data")


def list_personal_data() -> list[PersonalData]:
    """Return every kind that the site keeps, from the lowest app up."""
    return [kind for register in registers.ask() for kind in register]
