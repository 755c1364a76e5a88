"""Changing the working copy of a document."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.drafting import difference, events, policies, queries
from tequio.drafting.actions._locking import lock_document, take_working_copy
from tequio.drafting.marks import tidy_lines
from tequio.drafting.models import Document, Draft, Paragraph, Wording
from tequio.drafting.shapes import find_picture, rename_pictures
from tequio.drafting.vocab import LONGEST_DOCUMENT, LONGEST_PARAGRAPH, MOST_PARAGRAPHS, Line, Style
from tequio.files.actions import keep_picture
from tequio.files.queries import examine_first
from tequio.files.vocab import MOST_PICTURES
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit
from tequio.web.editor import NewPicture


@examine_first
@transaction.atomic
def save_text(
    *,
    document: Document,
    lines: Sequence[Line],
    pictures: Mapping[str, NewPicture] | None = None,
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Document:
    """Make some lines the whole working copy of a document; the same again changes nothing.

    A line keeps the anchor that it brings, if that is this document's; the others take that of the paragraph that they
    continue. `pictures` are kept with it, each by the reference that the lines give it meanwhile. Raises Refused if
    somebody else saved since `revision`, for more than a document holds, or for a picture that is not its own.
    """
    document = lock_document(document)
    require(policies.can_write(actor, document))
    copy, lines = take_working_copy(document, revision), tidy_lines(lines)
    _check_lines(lines)
    whose = {"owner": document.urn, "tenant": document.jurisdiction.urn}
    kept = {name: keep_picture(picture=one, **whose, actor=actor, at=at) for name, one in (pictures or {}).items()}
    lines = rename_pictures(lines, {name: file.public_id for name, file in kept.items()})
    _check_pictures(document, lines)
    before = queries.lines_of(copy)
    lines = _find_anchors(document, before, lines)
    if lines == before:
        return document
    audit(_keep_lines(document, copy, lines), actor=actor, at=at)
    return document


@transaction.atomic
def discard_changes(*, document: Document, revision: int | None = None, actor: Actor, at: datetime) -> Document:
    """Make the working copy say again what the newest draft says. Raises Refused if it changed since `revision`."""
    document = lock_document(document)
    require(policies.can_write(actor, document))
    copy, newest = take_working_copy(document, revision), queries.newest_draft(document)
    if newest is None:
        raise Refused(None, _("No draft was issued yet, so there is none to go back to."))
    lines = queries.lines_of(newest)
    if lines == queries.lines_of(copy):
        return document
    audit(_keep_lines(document, copy, lines), actor=actor, at=at)
    return document


def _check_lines(lines: Sequence[Line]) -> None:
    if len(lines) > MOST_PARAGRAPHS or sum(len(one.shaped or one.text) for one in lines) > LONGEST_DOCUMENT:
        said = _("A document holds up to %(most)s paragraphs and %(longest)s characters: divide it in two.")
        raise Refused("text", said % {"most": f"{MOST_PARAGRAPHS:,}", "longest": f"{LONGEST_DOCUMENT:,}"})
    for one in lines:
        if one.style not in Style.values:
            raise ValueError(f"no paragraph is a {one.style!r}")
        if len(one.text) > LONGEST_PARAGRAPH:
            said = _("The paragraph that begins “%(start)s…” has more than %(most)s characters: divide it.")
            raise Refused("text", said % {"start": one.text[:40], "most": f"{LONGEST_PARAGRAPH:,}"})


def _check_pictures(document: Document, lines: Sequence[Line]) -> None:
    named = [picture for one in lines if (picture := find_picture(one))]
    if len(named) > MOST_PICTURES:
        raise Refused(
            "text", _("A document holds up to %(most)s pictures: divide it in two.") % {"most": MOST_PICTURES}
        )
    known = queries.find_pictures(document, lines, is_public=False)
    for picture in named:
        if picture.reference not in known:
            said = _("This document has no picture “%(name)s”. Delete that line, and add the picture again.")
            raise Refused("text", said % {"name": picture.reference})
        if not picture.text:
            said = _("Write between the square brackets what the picture “%(name)s” shows.")
            raise Refused("text", said % {"name": picture.reference})


def _find_anchors(document: Document, before: Sequence[Line], lines: Sequence[Line]) -> list[Line]:
    """Anchor lines in the working copy, or else in the newest draft: what was cut and is pasted back is the same."""
    known = set(document.paragraphs.values_list("public_id", flat=True))
    found = difference.align(before, [one if one.anchor in known else replace(one, anchor="") for one in lines])
    if all(one.anchor for one in found):
        return found
    return difference.align(queries.lines_of(queries.newest_draft(document)), found)


def _keep_lines(document: Document, copy: Draft, lines: Sequence[Line]) -> events.TextSaved:
    """Write the working copy anew. A paragraph that no draft has any more goes; an issued one always stays."""
    keys = dict(document.paragraphs.values_list("public_id", "pk"))
    new = iter(Paragraph.objects.bulk_create(Paragraph(document=document) for one in lines if not one.anchor))
    copy.wordings.all().delete()
    Wording.objects.bulk_create(
        Wording(
            draft=copy,
            paragraph_id=keys[one.anchor] if one.anchor else next(new).pk,
            position=position,
            style=one.style,
            text=one.text,
            shaped=one.shaped,
        )
        for position, one in enumerate(lines, start=1)
    )
    document.paragraphs.filter(wordings=None).delete()
    document.revision += 1
    document.save(update_fields=["revision"])
    place = document.jurisdiction.urn
    return events.TextSaved(tenant=place, subject=document.urn, revision=document.revision, paragraphs=len(lines))
