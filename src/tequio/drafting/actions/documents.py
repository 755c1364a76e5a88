"""Beginning a document, saying what it is and who writes it, and deleting one that nobody outside saw."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.drafting import events, policies, queries
from tequio.drafting.actions._locking import lock_document
from tequio.drafting.actions.issuing import issue_draft
from tequio.drafting.models import Document, Draft
from tequio.drafting.vocab import LONGEST_SUMMARY, LONGEST_TITLE, MOST_ALIASES, OF_THE_EDITION, Genre, Phase
from tequio.files.actions import forget_file
from tequio.files.queries import list_kept_pictures
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.text import fold, tidy
from tequio.people.actions import Workflow

_BESIDE_ISBN = re.compile(r"^ISBN(-1[03])?:?|[\s.\u2010-\u2015-]")


class DocumentWorkflow(Workflow[Document]):
    """The life of a document. It is private until its first draft is issued; only its drafts are withdrawn."""

    model = Document
    drafted, deleted = events.DocumentDescribed, events.DocumentDeleted
    published, corrected = events.DraftIssued, events.DocumentCorrected

    def can_keep(self, actor: Actor, item: Document) -> Decision:
        return policies.can_keep_documents(actor, item.jurisdiction_id)

    def lock(self, item: Document) -> Document:
        return lock_document(item)

    def fill(self, item: Document, values: Mapping[str, Any], at: datetime) -> None:
        """Give it title and authors and, if there are any, summary, kind, aliases, commitment, isbn and print_run."""
        if item.phase == Phase.FINAL and set(values) - set(OF_THE_EDITION):
            raise Refused(None, _("This document is final: it cannot be changed."))
        if item.pk:
            _fill_document(item, values)
        else:
            _fill_document(item, {"authors": (), **values})
            Draft.objects.create(document=item, number=1)

    def prepare(self, item: Document, step: str, actor: Actor, at: datetime) -> None:
        for file in list_kept_pictures(item.urn) if step == "delete" else ():
            forget_file(file=file, tenant=item.jurisdiction.urn, actor=SYSTEM, at=at)

    def hash_words(self, item: Document) -> str:
        return queries.write_details(item)[1]

    def describe_facts(self, item: Document) -> dict[str, Any]:
        return {"details": lambda: self.hash_words(item)}

    @transaction.atomic
    def publish(self, *, item: Document, actor: Actor, at: datetime, **more: Any) -> Document:
        """Issue its first draft; `more` is for `issue_draft`."""
        item = self.lock(item)
        require(self.can_request(actor, item, "publish"))
        return item if item.is_public else issue_draft(document=item, **more, actor=actor, at=at).document


WORKFLOW = DocumentWorkflow()


@transaction.atomic
def change_details(
    *,
    document: Document,
    values: Mapping[str, Any],
    reason: str = "",
    seen: str | None = None,
    actor: Actor,
    at: datetime,
) -> Document:
    """Change what is said of a document; once it is public, with a reason. A reason alone changes nothing.

    Of a final document, only its edition changes. Raises Refused if the hash of its details is no longer the one that
    was `seen`.
    """
    document = WORKFLOW.lock(document)
    require(WORKFLOW.can_change(actor, document))
    before = WORKFLOW.hash_words(document)
    WORKFLOW.fill(document, values, at)
    if WORKFLOW.hash_words(document) == before:
        return document
    if seen not in (None, before):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    return WORKFLOW.save_revision(document, reason, None, actor, at)


def _fill_document(document: Document, values: Mapping[str, Any]) -> None:
    """Give a document the values that are told, tidy, and save it."""
    # What it cites already may stay, though it was withdrawn since.
    cited = None if values.get("commitment") == document.commitment else values.get("commitment")
    for name in ("title", "summary", "kind", "commitment", *OF_THE_EDITION):
        setattr(document, name, values.get(name, getattr(document, name)))
    document.title, document.summary = " ".join(tidy(document.title).split()), tidy(document.summary)
    document.aliases, document.isbn = _take_aliases(document), _take_isbn(document.isbn)
    if not document.title:
        raise Refused("title", _("Write something here."))
    for name, most in (("title", LONGEST_TITLE), ("summary", LONGEST_SUMMARY)):
        if len(getattr(document, name)) > most:
            raise Refused(name, _("Shorten this to %(most)s characters.") % {"most": most})
    if document.kind not in Genre.values:
        raise Refused("kind", _("Choose what kind of document it is."))
    if cited and not cited.is_public_in(document.jurisdiction_id):
        raise Refused("commitment", _("Choose one of this government's public commitments."))
    document.save()
    if "authors" in values:
        authors = list(values["authors"])
        if not authors or any(one.jurisdiction_id != document.jurisdiction_id for one in authors):
            raise Refused("authors", _("Choose an institution from this government's directory."))
        document.authors.set(authors)


def _take_aliases(document: Document) -> list[str]:
    """Return its other names, each once; its title is none of them."""
    names = {fold(document.title): "", "": ""}
    for one in map(tidy, document.aliases):
        names.setdefault(fold(one), " ".join(one.split()))
    found = [one for one in names.values() if one]
    if len(found) > MOST_ALIASES or any(len(one) > LONGEST_TITLE for one in found):
        told = {"most": MOST_ALIASES, "longest": LONGEST_TITLE}
        raise Refused("aliases", _("At most %(most)s other names, each of up to %(longest)s characters.") % told)
    return found


def _take_isbn(typed: str) -> str:
    """Return the bare digits of an ISBN (ISO 2108), of thirteen or of the ten that it had until 2007."""
    isbn = _BESIDE_ISBN.sub("", tidy(typed).upper())
    if re.fullmatch("97[89][0-9]{10}", isbn):
        is_right = sum(int(digit) * (3 if at % 2 else 1) for at, digit in enumerate(isbn)) % 10 == 0
    elif re.fullmatch("[0-9]{9}[0-9X]", isbn):
        is_right = sum("0123456789X".index(digit) * (10 - at) for at, digit in enumerate(isbn)) % 11 == 0
    else:
        is_right = not isbn
    if not is_right:
        raise Refused("isbn", _("This is not an ISBN: check its 13 digits, one is missing or mistyped."))
    return isbn
