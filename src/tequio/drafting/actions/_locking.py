"""What every action of this room shares: the document that it locks, before its thread and its chain."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.drafting.models import Document, Draft
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused


def lock_document(document: Document) -> Document:
    """Return a document as it stands, locked. Rows that only point at it are still written meanwhile."""
    return lock_row(Document.objects.select_related("jurisdiction", "commitment"), document.pk, no_key=True)


def take_working_copy(document: Document, revision: int | None) -> Draft:
    """Return the working copy of a locked document. Raises Refused if somebody saved it since `revision`."""
    if revision not in (None, document.revision):
        raise Refused("revision", _("Somebody else saved this meanwhile: look at it again before you save."))
    return document.drafts.get(issued_at=None)
