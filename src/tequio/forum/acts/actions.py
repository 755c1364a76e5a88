"""Every change of acts. Each locks the session, as the floor does: no step slips in while an act is frozen."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files.actions import forget_file, keep_file, keep_picture
from tequio.files.models import File
from tequio.files.queries import examine_first, find_pictures
from tequio.files.vocab import Licence
from tequio.formalities.correspondence import actions as correspondence
from tequio.formalities.signing import actions as signing
from tequio.formalities.signing.models import Instrument
from tequio.forum.acts import events, policies, queries
from tequio.forum.acts.models import Act, Addendum
from tequio.forum.acts.papers import addenda, assembly, printing, sheet
from tequio.forum.acts.vocab import (
    CLOSING,
    LONGEST_PLACE,
    NOBODY,
    OWN_PLACES,
    PLAIN_PLACES,
    SOMEBODY_ELSE,
    WHY_NOT,
    ActKind,
)
from tequio.forum.floor.queries import read_floor
from tequio.forum.sessions.models import Session
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.canonical import encode_document
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import length, tidy
from tequio.kit.versions import read_versions
from tequio.paper.richtext import PictureLine, escape_text, list_pictures, replace_pictures
from tequio.record.actions import audit, record
from tequio.web.editor import NewPicture


@examine_first
@transaction.atomic
def write_act(
    *,
    session: Session,
    words: Mapping[str, str],
    revision: int | None = None,
    knows_approval: bool = False,
    is_rich: bool = False,
    picture: NewPicture | None = None,
    picture_in: str = CLOSING,
    pictures: Mapping[str, NewPicture | None] | None = None,
    actor: Actor,
    at: datetime,
) -> Act:
    """Write in some free places of a draft: opening, closing, legal_basis, or the public id of an item.

    If `is_rich`, all but the legal basis are in the notation of `paper/richtext.py`; a new `picture` goes into one.
    Of the `pictures` that come with a file, by the references that the words have for them, each is kept or left out.
    Raises Refused if somebody else saved since `revision`, or if it was approved and whoever writes was not told.
    """
    act = _lock_act(session)
    require(policies.can_write_act(actor, act))
    if not is_rich:
        words = {place: text if place in PLAIN_PLACES else escape_text(text) for place, text in words.items()}
    if picture:
        text = {**act.words, **words}.get(picture_in, "")
        words = {**words, picture_in: picture.insert(text, _keep_picture(act, picture, actor, at).reference)}
    if pictures:
        lines = {name: _keep_picture(act, one, actor, at) if one else None for name, one in pictures.items()}
        words = {place: replace_pictures(text, lines) for place, text in words.items()}
    _check_pictures(act, words)
    new = {place: text for place, text in (act.words | _take_words(act.session, words)).items() if text}
    if new == act.words:
        return act
    if revision not in (None, act.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    approval = queries.find_approval(act)
    if approval.is_given and approval.vote:
        if not knows_approval:
            raise Refused(
                "knows_approval",
                _("The minutes were approved as they stand. If you change them, they need a new vote."),
            )
        act.approved = {"vote": approval.vote.public_id, "words": act.words}
    before, act.words = act.words, new
    act.revision, act.written_at, act.written_after = act.revision + 1, at, queries.find_newest_step()
    act.save()
    changed = [place for place in before | new if before.get(place) != new.get(place)]
    told = {name: {one: side.get(one, "") for one in changed} for name, side in (("before", before), ("after", new))}
    audit(events.ActWritten(**_name_act(act), before=told["before"], after=told["after"]), actor=actor, at=at)
    return act


@transaction.atomic
def restore_act(*, session: Session, actor: Actor, at: datetime) -> Act:
    """Go back to the words that the body approved, so that its vote holds again."""
    act = _lock_act(session)
    require(policies.can_write_act(actor, act))
    if not queries.find_approval(act).is_restorable:
        raise Refused(None, _("There is no approved text to go back to."))
    trace = events.ActWritten(**_name_act(act), before=act.words, after=act.approved["words"])
    act.words, act.revision = act.approved["words"], act.revision + 1
    act.written_at, act.written_after = at, queries.find_newest_step()
    act.save()
    audit(trace, actor=actor, at=at)
    return act


@transaction.atomic
def adjust_sheet(
    *,
    session: Session,
    signers: Collection[str],
    officers: Mapping[str, str] | None = None,
    actor: Actor,
    at: datetime,
) -> Act:
    """Say which attendees, by their keys, stand on the signature sheet; whoever comes later does as usual.

    `officers` may have the `president` and the `secretary`, each a key, and the `name` and `title` of a secretary who
    is not on the roll. What it leaves out is as the roll has it.
    """
    act = _lock_act(session)
    require(policies.can_write_act(actor, act))
    floor = read_floor(act.session)
    came, usual = {one.key for one in floor.attendees}, sheet.find_usual_signers(floor)
    if (came and not signers) or not came.issuperset(signers):
        raise Refused("signers", _("Choose at least one of those who came."))
    before, act.sheet = act.sheet, {key: key in signers for key in sorted(came) if (key in signers) != (key in usual)}
    named, act.officers = act.officers, act.officers if officers is None else _check_officers(act, officers, came)
    if (before, named) == (act.sheet, act.officers):
        return act
    act.save()
    before, after = (before | _trace_officers(named), act.sheet | _trace_officers(act.officers))
    audit(events.SheetAdjusted(**_name_act(act), before=before, after=after), actor=actor, at=at)
    return act


def freeze_act(*, session: Session, seen: str = "", actor: Actor, at: datetime) -> Act:
    """Make an act final and public with the letters that it annexes, seal its session, and put it to its signers.

    A letter that was withdrawn stays so: only its keeper publishes it again, with a reason.
    `seen` is the SHA-256 of the draft that was looked at. Raises Refused if it says something else now, or something
    else than was approved. The record of a session that was not held needs no vote: there was no quorum for one.
    It is typeset before the transaction, and in it only if it changed meanwhile.
    """
    versions = read_versions()
    act = queries.find_act(reload_row(Session.objects.select_related("body__jurisdiction"), session.pk))
    require(policies.can_freeze_act(actor, act))
    draft = _assemble_final(act)
    document, pdf = draft.document, printing.write_act_pdf(act, draft.document)
    with transaction.atomic():
        locked = _lock_act(session)
        if read_versions() != versions:
            require(policies.can_freeze_act(actor, locked))
            act, draft = locked, _assemble_final(locked)
            pdf = pdf if draft.document == document else printing.write_act_pdf(act, draft.document)
        _seal_act(act, draft, at)
        if seen not in ("", act.sha256):
            raise Refused(
                None, _("The minutes changed while you were looking at them. Read them again before you publish them.")
            )
        for letter in (one.letter for one in draft.annexes if one.letter and one.goes_out):
            correspondence.WORKFLOW.publish(item=letter, actor=SYSTEM, at=at)
        act.instrument = _put_to_signers(act, draft.document, pdf, draft.lines, actor, at)
        act.save()
        vote = draft.approval.vote.urn if draft.approval.vote else ""
        said: dict[str, Any] = {"session": session.urn, "vote": vote, "text": act.sha256, "pdf": act.instrument.sha256}
        record(events.ActFrozen(**_name_act(act), **said), actor=actor, at=at)
    return act


def _assemble_final(act: Act) -> assembly.Draft:
    draft = assembly.assemble_act(act)
    if act.kind == ActKind.ACT and not draft.approval.is_given:
        raise Refused(None, WHY_NOT[draft.approval.standing])
    if any(one.is_private for one in draft.pictures.values()):
        raise Refused(None, _("A picture of the minutes is private. Decide that it may be published, or take it out."))
    return draft


@transaction.atomic
def keep_paper_act(*, session: Session, file: File, legal_basis: str = "", actor: Actor, at: datetime) -> Act:
    """Publish an act that was signed on paper, with an extract of what is noted of its session, and seal that."""
    act = _lock_act(session)
    require(policies.can_freeze_act(actor, act))
    return _publish_paper(act, file, actor, at, tidy(legal_basis).strip())


@examine_first
@transaction.atomic
def bring_paper_act(*, session: Session, upload: UploadedFile[bytes], actor: Actor, at: datetime) -> Act:
    """Keep the file of an act that was signed on paper, and publish it as the act: both, or nothing."""
    act = _lock_act(session)
    require(policies.can_freeze_act(actor, act))
    return _publish_paper(act, _keep_paper(session, upload, actor, at), actor, at)


@examine_first
@transaction.atomic
def replace_paper_act(*, session: Session, upload: UploadedFile[bytes], reason: str, actor: Actor, at: datetime) -> Act:
    """Erase the file that was published as an act by mistake, and publish the right one. Its hash and why stay."""
    act = _lock_act(session)
    require(policies.can_replace_paper(actor, act))
    wrong, document = reload_row(File.objects, act.original_id or 0), json.loads(act.text)
    told = {"sha256": wrong.original_id, "text": act.sha256, "reason": take_reason(reason)}
    act.original = right = _keep_paper(session, upload, actor, at)
    if right.original_id == wrong.original_id:
        raise Refused("upload", _("This is the file that is published already."))
    replaced = [*document.get("replaced", ()), told | {"on": act.jurisdiction.day_of(at).isoformat()}]
    act.text, act.sha256 = encode_document(document | {"original_sha256": right.original_id, "replaced": replaced})
    act.save()
    forget_file(file=wrong, tenant=act.jurisdiction.urn, actor=SYSTEM, at=at)
    said: dict[str, Any] = {"text": act.sha256, "original": right.original_id, "replaces": wrong.original_id}
    record(events.PaperActWithdrawn(**_name_act(act), **said), actor=actor, at=at)
    return act


@transaction.atomic
def add_addendum(
    *, act: Act, values: Mapping[str, str], number: int | None = None, actor: Actor, at: datetime
) -> Addendum:
    """Correct a frozen act by an addendum, which is frozen at once and put to the same signers.

    `values` has part, says (empty where something was left out), should_say and reason. Raises Refused if the act does
    not say that, or if the addendum would not have the `number` that its writer saw.
    """
    act = _lock_act(act.session)
    require(policies.can_correct_act(actor, act))
    made = Addendum(act=act, number=act.addenda.count() + 1, frozen_at=at)
    if number not in (None, made.number):
        raise Refused(None, _("Somebody else added an addendum meanwhile. Read it before you add yours."))
    document = addenda.assemble_addendum(act, made.number, addenda.take_correction(act, values), at)
    made.title, (made.text, made.sha256) = document["title"], encode_document(document)
    pdf = printing.write_act_pdf(act, document)
    made.instrument = _put_to_signers(act, document, pdf, sheet.recall_lines(act), actor, at)
    made.save()
    fact = events.AddendumFrozen(**_name_act(act), number=made.number, text=made.sha256, pdf=made.instrument.sha256)
    record(fact, actor=actor, at=at)
    return made


def _lock_act(session: Session) -> Act:
    locked = lock_row(Session.objects.select_related("body__jurisdiction"), session.pk)
    return queries.find_act(locked)


def _name_act(act: Act) -> dict[str, Any]:
    return {"tenant": act.jurisdiction.urn, "subject": act.urn}


def _keep_picture(act: Act, picture: NewPicture, actor: Actor, at: datetime) -> PictureLine:
    file = keep_picture(picture=picture, owner=act.urn, tenant=act.jurisdiction.urn, actor=actor, at=at)
    return PictureLine(picture.text, file.public_id, picture.credit)


def _check_pictures(act: Act, words: Mapping[str, str]) -> None:
    for place, text in words.items():
        if place not in PLAIN_PLACES and text != act.words.get(place):
            kept = find_pictures(act.urn, text, is_public=False)
            if strange := [one.text for one in list_pictures(text) if one.reference not in kept]:
                said = _("The picture “%(title)s” is not one of these minutes. Delete its line, and add it again.")
                raise Refused(place, said % {"title": strange[0]})


def _check_officers(act: Act, officers: Mapping[str, str], came: Collection[str]) -> dict[str, str]:
    said = {
        name: " ".join(tidy(officers.get(name, "")).split()) for name in ("president", "secretary", "name", "title")
    }
    for name, others in (("president", (NOBODY,)), ("secretary", (NOBODY, SOMEBODY_ELSE))):
        if said[name] not in ("", *came, *others):
            raise Refused(name, _("Choose one of those who came."))
    if said["secretary"] != SOMEBODY_ELSE:
        if said["name"] or said["title"]:
            raise Refused("secretary", _("You wrote a name or a post: choose “Somebody else”, or delete them."))
        return {name: value for name, value in said.items() if value}
    if not (said["title"] or act.session.body.secretary_id):
        raise Refused("title", _("Write the post of whoever was the secretary."))
    return said


def _trace_officers(officers: Mapping[str, str]) -> dict[str, str]:
    return {f"({name})": value for name, value in officers.items() if name != "name"}


def _take_words(session: Session, words: Mapping[str, str]) -> dict[str, str]:
    places = {*OWN_PLACES, *session.items.values_list("public_id", flat=True)}
    for place, text in words.items():
        if place not in places:
            raise Refused(None, _("The agenda changed meanwhile: look at it again before you save."))
        if length(text) > LONGEST_PLACE:
            raise Refused(place, _("This is too long for the minutes. Annex it as a document."))
    return {place: tidy(text) for place, text in words.items()}


def _keep_paper(session: Session, upload: UploadedFile[bytes], actor: Actor, at: datetime) -> File:
    place = session.jurisdiction
    said: dict[str, Any] = {"title": str(session), "credit": str(session.body)[:200], "licence": Licence.OFFICIAL_TEXT}
    return keep_file(
        upload=upload, dated_on=place.day_of(session.starts_at), tenant=place.urn, **said, actor=actor, at=at
    )


def _publish_paper(act: Act, file: File, actor: Actor, at: datetime, legal_basis: str = "") -> Act:
    act.kind, act.original = ActKind.PAPER, file
    _seal_act(act, assembly.assemble_act(act, legal_basis=legal_basis), at)
    act.save()
    fact = events.PaperActKept(**_name_act(act), session=act.session.urn, text=act.sha256, original=file.original_id)
    record(fact, actor=actor, at=at)
    return act


def _seal_act(act: Act, draft: assembly.Draft, at: datetime) -> None:
    act.text, act.sha256 = encode_document(draft.document)
    act.title, act.searched, act.frozen_at = draft.document["title"], draft.searched, at
    act.pages = {one.page.sha256: one.page.text for one in draft.annexes if one.page}
    act.session.sealed_at = at
    act.session.save(update_fields=["sealed_at"])


def _put_to_signers(
    act: Act, document: Mapping[str, Any], pdf: bytes, lines: Iterable[sheet.Line], actor: Actor, at: datetime
) -> Instrument:
    return signing.freeze_instrument(
        jurisdiction=act.jurisdiction,
        about=act.urn,
        title=f"{document['title']} · {document['body']}"[:500],
        pdf=pdf,
        is_final=True,
        signatories=[one.public_data | {"office": one.office} for one in lines],
        actor=actor,
        at=at,
    )
