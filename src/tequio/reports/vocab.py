"""The kinds of report, each a template in `data/`, and the limits of what people write."""

from __future__ import annotations

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from django.utils.translation import gettext_lazy as _

PART_CODE = "reports"
LONGEST_LINE, LONGEST_PASSAGE, MOST_CHAPTERS = 300, 20_000, 40
MOST_REMEMBERED = 30  # earlier wordings of a passage, by which a file that is older than they is known as untouched
MOST_OUTSIDE = 10  # changes outside people's words that a returned file is told of
MOST_CARDS = 3  # reports on the page of a plan or of a commitment
FIRST_FIGURES = 3  # that open a report
MOST_PHOTOS = 60  # that people can place; any more stay where the site puts them
PATIENT_SECONDS = 300  # after which nobody waits for the worker any more

# What a report may be about, and how its form asks for it. A report about the place asks for nothing.
ABOUT = {
    "plan": _("Plan"),
    "commitment": _("Commitment"),
    "milestone": _("Milestone"),
    "workshop": _("Workshop"),
    "diagnosis": _("Diagnosis"),
    "institution": _("Institution"),
}
# Their data grow with the place, so the worker gathers them while a page says how far it is.
LONG = ("plan", "place", "institution")


@dataclass(frozen=True)
class Kind:
    """A template. Each of its `chapters` has a key, a heading, and a `section` of data or a `prompt`, or both."""

    code: str
    name: Any
    purpose: Any
    about: str
    period: bool
    licence: str
    chapters: list[dict[str, Any]]

    @property
    def is_long(self) -> bool:
        """Whether its data take a while."""
        return self.about in LONG


def _read_kind(path: Path) -> Kind:
    told = json.loads(path.read_text(encoding="utf-8"))
    words = {name: _(told[name]) for name in ("name", "purpose")}
    return Kind(code=path.name.partition(".")[0], **told | words)


KINDS = {one.code: one for one in map(_read_kind, sorted(Path(__file__).with_name("data").glob("*.outline.json")))}
