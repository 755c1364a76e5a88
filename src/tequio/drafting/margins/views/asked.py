"""The document that a request asks for, and what every page of it tells."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property

from django.http import Http404

from tequio.drafting import policies as drafting
from tequio.drafting.margins import policies, queries
from tequio.drafting.models import Document, Draft
from tequio.drafting.queries import find_document
from tequio.drafting.vocab import Phase
from tequio.kit import clock
from tequio.kit.policy import Decision
from tequio.people.queries import Request


@dataclass
class Reader:
    """Somebody before a document: which drafts they may see, and what they may do."""

    request: Request
    document: Document
    issued: list[Draft]
    working: Draft | None

    @property
    def drafts(self) -> list[Draft]:
        """Those that were issued and, for whoever writes it, the working copy."""
        return [*self.issued, *([self.working] if self.working else [])]

    @property
    def newest(self) -> Draft:
        return (self.issued or self.drafts)[-1]

    @property
    def invitation(self) -> str:
        """What this browser was let into a focus group with; it counts only while those work."""
        if self.document.phase != Phase.FOCUS:
            return ""
        return str(self.request.session.get(queries.key_in_session(self.document), ""))

    @cached_property
    def group(self) -> str:
        return queries.find_guests(self.document, self.invitation)

    @cached_property
    def may_comment(self) -> Decision:
        return policies.can_comment_passage(self.request.actor, self.document, self.group)

    @property
    def days_left(self) -> int | None:
        """After today, to comment in time; fewer than none when it is late."""
        last = self.document.closes_on
        return (last - self.document.jurisdiction.day_of(clock.now())).days if last else None

    def find_before(self, draft: Draft) -> Draft | None:
        """Return the public draft that comes before another."""
        return next((one for one in reversed(self.issued) if one.number < draft.number), None)

    def find_draft(self, number: object) -> Draft | None:
        """Return the draft of some number, however it was written."""
        return next((one for one in self.drafts if str(one.number) == str(number)), None)


def find_reader(request: Request, public_id: str, *, is_public: bool = False, may_be_blank: bool = False) -> Reader:
    """Return a document of this place as its reader may see it; 404 if they may see no draft of it.

    With `may_be_blank`, also one whose drafts were all withdrawn.
    """
    document = find_document(request, public_id)
    drafts = list(document.drafts.filter(is_withdrawn=False))
    may_write = not is_public and drafting.can_write(request.actor, document)
    working = next((one for one in drafts if not one.is_issued and may_write), None)
    reader = Reader(request, document, [one for one in drafts if one.is_issued], working)
    if not (reader.drafts or (may_be_blank and document.is_blank)):
        raise Http404
    return reader
