"""What the record says of a report. A version is read only if its text is the one that was signed under its number."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from hashlib import sha256
from typing import Any

from django.utils.translation import gettext as _

from tequio.kit.canonical import hash_text
from tequio.people.vocab import Publicity
from tequio.record.queries.truth import read_history
from tequio.reports.events import ReportPublished, ReportWithdrawn
from tequio.reports.models import Edition, Report


@dataclass
class Signed:
    """The SHA-256 of the `texts` that stand, by number; the `newest` number; what its `withdrawal` says, if any."""

    report: Report
    texts: dict[int, str] = field(default_factory=dict)
    newest: int = 0
    withdrawal: Mapping[str, Any] | None = None
    withdrawn_on: date | None = None
    # What the withdrawal took from the public, and the id of its entry.
    taken: dict[int, str] = field(default_factory=dict)
    taken_by: str | None = None

    def read_editions(self, *numbers: int) -> dict[int, Edition]:
        """Return those of some versions that are kept as they were signed, by number."""
        return self._read_as_signed(self.texts, *numbers) if self.report.state == Publicity.PUBLISHED else {}

    def read_taken(self) -> Edition | None:
        """Return the newest version of a withdrawn report, if it is kept as it was signed."""
        return self._read_as_signed(self.taken, self.newest).get(self.newest)

    def _read_as_signed(self, texts: Mapping[int, str], *numbers: int) -> dict[int, Edition]:
        kept = self.report.editions.filter(number__in=texts.keys() & numbers)
        return {one.number: one for one in kept if sha256(one.text.encode()).hexdigest() == texts[one.number]}

    @property
    def reason(self) -> str:
        """Why it was withdrawn, if the words that are kept were signed."""
        return self.report.reason if self.withdrawal and self.withdrawal["why"] == hash_text(self.report.reason) else ""

    def list_unlike(self) -> list[str]:
        """Say what differs on the page of a report that has no version to show: nothing, if it was just withdrawn."""
        if (self.report.state == Publicity.WITHDRAWN) != bool(self.withdrawal):
            return [_("whether it is published")]
        if not self.withdrawal:
            return [_("the text of this version, which is missing or is another")]
        title = [] if self.withdrawal["title"] == hash_text(self.report.title) else [_("its title")]
        return title + ([] if self.reason else [_("the reason that was given")])


def read_signed(report: Report) -> Signed:
    """Return what the entries of a report say; nothing, if their chain does not hold. One query."""
    signed = Signed(report)
    for fact in read_history(report.urn)[0] if report.is_public else ():
        if fact.type == ReportPublished.name:
            if fact.corrects and fact.corrects == signed.taken_by:
                signed.texts = signed.taken
            signed.taken, signed.taken_by = {}, None
            signed.texts.setdefault(fact.data["number"], fact.data["text"])
            signed.newest, signed.withdrawal = max(signed.texts), None
        elif fact.type == ReportWithdrawn.name:
            signed.taken, signed.taken_by = signed.texts, str(fact.id)
            signed.texts, signed.withdrawal = {}, fact.data
            signed.withdrawn_on = report.jurisdiction.day_of(datetime.fromisoformat(fact.at))
    return signed
