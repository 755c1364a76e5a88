"""Commenting on a passage of a draft, and writing down what somebody said of one elsewhere."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.contributions import actions as contributions
from tequio.contributions.models import Contribution, Voice
from tequio.contributions.vocab import LONGEST_QUOTE, Channel, Kind, Purpose
from tequio.drafting import difference
from tequio.drafting.margins import policies, queries
from tequio.drafting.margins.events import CommentPlaced
from tequio.drafting.margins.models import Remark
from tequio.drafting.models import Document, Draft
from tequio.drafting.queries import issued_drafts
from tequio.kit.actor import Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit


@transaction.atomic
def comment_passage(
    *,
    document: Document,
    text: str,
    anchor: str = "",
    quote: str = "",
    draft: Draft | None = None,
    kind: str = Kind.COMMENT,
    name: str = "",
    email: str = "",
    voice: Voice | None = None,
    invitation: str = "",
    actor: Actor,
    at: datetime,
) -> tuple[Contribution, str]:
    """Comment on a document, a paragraph or some of its words; return it with the secret of its private link.

    `draft` is the one that was read; the newest if none is given. With the `invitation` of a focus group, it is told
    as that group's. Raises Refused for a paragraph that the draft lacks, or words that the paragraph lacks.
    """
    document = _read_again(document)
    group = queries.find_guests(document, invitation)
    require(policies.can_comment_passage(actor, document, group))
    draft, passage, quote = _find_passage(document, draft, anchor, quote)
    made, token = contributions.submit_contribution(
        thing=document.urn,
        jurisdiction=document.jurisdiction,
        purpose=Purpose.REVIEW,
        kind=kind,
        text=text,
        name=name,
        email=email,
        passage=passage,
        quote=quote,
        channel=Channel.FOCUS_GROUP if group else Channel.WEB,
        source=group,
        voice=voice,
        invitation=invitation,
        actor=actor,
        at=at,
    )
    _place_comment(made, draft, actor=actor, at=at)
    return made, token


@transaction.atomic
def enter_comment(
    *,
    document: Document,
    text: str,
    channel: str,
    source: str = "",
    anchor: str = "",
    quote: str = "",
    draft: Draft | None = None,
    kind: str = Kind.COMMENT,
    name: str = "",
    email: str = "",
    said_on: date | None = None,
    voice: Voice | None = None,
    actor: Actor,
    at: datetime,
) -> tuple[Contribution, str]:
    """Write down what somebody said of a draft at a table, in a group, by letter or on a network.

    It returns and refuses as `comment_passage` does.
    """
    document = _read_again(document)
    require(policies.can_enter_comment(actor, document))
    draft, passage, quote = _find_passage(document, draft, anchor, quote)
    made, token = contributions.enter_contribution(
        thing=document.urn,
        jurisdiction=document.jurisdiction,
        kind=kind,
        text=text,
        name=name,
        email=email,
        passage=passage,
        quote=quote,
        channel=channel,
        source=source,
        said_on=said_on,
        voice=voice,
        actor=actor,
        at=at,
    )
    _place_comment(made, draft, actor=actor, at=at)
    return made, token


def _read_again(document: Document) -> Document:
    """Return it in its present phase. Speaking and closing take turns at its thread, so this row is not locked."""
    return reload_row(Document.objects.select_related("jurisdiction"), document.pk)


def _find_passage(document: Document, draft: Draft | None, anchor: str, quote: str) -> tuple[Draft, str, str]:
    """Return the draft, the urn of the paragraph, and the quoted words as that paragraph writes them."""
    issued = issued_drafts(document)
    read = (issued.filter(pk=draft.pk) if draft else issued).last()
    if read is None:
        raise Refused(None, _("Only a draft that was published takes comments."))
    if not anchor:
        if quote.strip():
            raise Refused("quote", _("Choose the paragraph that has these words, or leave them out."))
        return read, "", ""
    wording = read.wordings.filter(paragraph__public_id=anchor).select_related("paragraph").first()
    if wording is None:
        raise Refused("anchor", _("This draft does not have that paragraph. Choose another, or the whole document."))
    found = difference.find_quote(quote, wording.text)
    if quote.strip() and not found:
        raise Refused("quote", _("These words are not in the paragraph. Copy them as they stand, or leave this empty."))
    if len(found) > LONGEST_QUOTE:
        found = found[: LONGEST_QUOTE + 1].rsplit(None, 1)[0][:LONGEST_QUOTE]
    return read, wording.paragraph.urn, found


def _place_comment(made: Contribution, draft: Draft, *, actor: Actor, at: datetime) -> None:
    Remark.objects.create(contribution=made, draft=draft)
    about: dict[str, Any] = {"tenant": draft.document.jurisdiction.urn, "subject": draft.document.urn}
    audit(CommentPlaced(**about, contribution=made.urn, number=draft.number), actor=actor, at=at)
