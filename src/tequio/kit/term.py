"""A word that a law replaced on a day. Codes never change: only what people read for them."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.utils.functional import lazy

from tequio.kit.slot import Slot
from tequio.kit.text import fold


@dataclass(frozen=True)
class Term:
    """What the law said `before` a day and says `after`. Where it `is_local`, a place may state a day of its own.

    `spellings` are all that search takes for it, folded, a longer one before its beginning. `labels` are what the
    site shows for its code, then and now.
    """

    code: str
    before: str
    after: str
    since: date
    source: Any
    meaning: Any
    spellings: tuple[str, ...]
    labels: tuple[Any, Any] = ("", "")
    is_local: bool = False

    @property
    def label(self) -> Any:
        """The label of today in the place at hand, chosen each time that it is read."""
        return lazy(_choose_label, str)(self)


# Filled by the room that knows places: whether a term has changed by today, in the place whose page is being made.
changed_terms: Slot[[Term], bool] = Slot("kit.changed_terms")


def list_wordings(text: str, terms: Iterable[Term]) -> list[str]:
    """Return a search in each spelling of the first term that it names; what has quotation marks is exact."""
    typed = fold(text)
    for term in () if '"' in text else terms:
        plurals = (" ".join(f"{word}(?:e?s)?" for word in one.split()) for one in term.spellings)
        if found := re.search(rf"\b(?:{'|'.join(plurals)})\b", typed):
            return [f"{typed[: found.start()]}{one}{typed[found.end() :] or ' '}" for one in term.spellings]
    return []


def _choose_label(term: Term) -> str:
    return str(term.labels[any(changed_terms.ask(term))])
