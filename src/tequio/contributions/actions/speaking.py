"""Asking, commenting, disagreeing, proposing; reporting an error; keeping what a document brought."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from pathlib import PurePath
from typing import Any

from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.core.validators import validate_email
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.contributions import policies, queries
from tequio.contributions.actions import _letters, _locking
from tequio.contributions.events import (
    CommentsBrought,
    CommentsTakenBack,
    ContributionEdited,
    ContributionEntered,
    ContributionPlaced,
    ContributionSubmitted,
    ErrorReported,
)
from tequio.contributions.models import Answer, Attachment, Contribution, Point, Thread, Voice
from tequio.contributions.vocab import (
    LONGEST_NAME,
    LONGEST_QUOTE,
    LONGEST_SOURCE,
    LONGEST_TEXT,
    MOST_FILES,
    OPEN_KINDS,
    SIGNATURE,
    Channel,
    Kind,
    Origin,
    Purpose,
)
from tequio.files import actions as stored
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.kit import secret, urn
from tequio.kit import text as words
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.event import Fact
from tequio.kit.policy import Refused, require
from tequio.people.models import Jurisdiction, User
from tequio.people.queries import Officer, Visitor, account_of
from tequio.record.actions import audit, record

LONGEST_PATH = 300


@examine_first
@transaction.atomic
def submit_contribution(
    *,
    thing: str,
    jurisdiction: Jurisdiction,
    kind: str,
    text: str,
    name: str = "",
    email: str = "",
    files: Sequence[UploadedFile[bytes]] = (),
    purpose: str = Purpose.TALK,
    passage: str = "",
    quote: str = "",
    channel: str = Channel.WEB,
    source: str = "",
    voice: Voice | None = None,
    invitation: str = "",
    consent: str | None = None,
    actor: Actor,
    at: datetime,
) -> tuple[Contribution, str]:
    """Say something about a public thing; return it with the secret of its private link, which nobody keeps.

    `thing` is a urn; a name or pseudonym is optional, and so are an address for the answer and files. In a window,
    what comes after its last day is marked late, and it joins the account's voice, the given one or a new one. The
    caller makes sure that `quote` is the thing's own words. `invitation` is for the slot of that name;
    `consent`, for `files.keep_file`.
    Raises Denied where nothing is taken, Refused if the words or the files cannot be.
    """
    about = queries.find_thing(thing)
    review = queries.thread_about(thing, purpose) if purpose == Purpose.REVIEW else None
    require(policies.can_contribute(actor, about, review, invitation))
    if about is None or about.tenant != jurisdiction.urn:
        raise Refused(None, _("This belongs to another government."))
    if review is None and (purpose == Purpose.REVIEW or queries.comment_page_of(thing)):
        raise Refused(None, _("This is not open to comments."))
    thread = _locking.ensure_thread(
        thing=thing, subject=about.subject or thing, purpose=purpose, jurisdiction=jurisdiction, at=at
    )
    require(policies.can_contribute(actor, about, thread, invitation))
    where = _check_whereabouts(passage, quote, channel, source)
    # A group may share the computer of an office: what it says is not that office's, and waits for its answer.
    speaker = Visitor() if channel != Channel.WEB and isinstance(actor, Officer) else actor
    who: dict[str, Any] = _name_author(speaker, name) | {
        "voice": _choose_voice(thread, voice, account_of(speaker)) if review else None
    }
    made, token = _create_contribution(thread, _check_kind(kind), text, email=email, at=at, **where, **who)
    withheld = _personal_values(made) | _attach_files(made, files, consent, actor=actor, at=at)
    made.fact = record(_state_new(made, withheld), actor=actor, at=at).event_id
    made.save(update_fields=["fact"])
    _letters.acknowledge(made, token, title=about.title)
    return made, token


@examine_first
@transaction.atomic
def enter_contribution(
    *,
    thing: str,
    jurisdiction: Jurisdiction,
    text: str,
    channel: str,
    kind: str = Kind.COMMENT,
    source: str = "",
    name: str = "",
    email: str = "",
    passage: str = "",
    quote: str = "",
    said_on: date | None = None,
    voice: Voice | None = None,
    files: Sequence[UploadedFile[bytes]] = (),
    purpose: str = Purpose.REVIEW,
    consent: str | None = None,
    actor: Actor,
    at: datetime,
) -> tuple[Contribution, str]:
    """Write down what somebody said elsewhere about a thing; return it with the secret of their link.

    It is theirs and not the office's: it waits for its answer like any other. It is late if it was said after the last
    day, whenever it is written down. Raises Denied as policies.can_enter tells, and Refused if the words cannot be.
    """
    found = queries.thread_about(thing, purpose)
    about = queries.find_thing(thing)
    if found is None and purpose == Purpose.TALK and about and about.is_open and about.tenant == jurisdiction.urn:
        subject = about.subject or thing
        found = _locking.ensure_thread(thing=thing, subject=subject, purpose=purpose, jurisdiction=jurisdiction, at=at)
    if found is None or found.jurisdiction_id != jurisdiction.pk:
        raise Refused(None, _("This is not open to comments."))
    thread = _locking.lock_thread(found)
    require(policies.can_enter(actor, thread))
    if channel == Channel.WEB:
        raise Refused("channel", _("Choose where it was said."))
    if said_on is not None and said_on > jurisdiction.day_of(at):
        raise Refused("said_on", _("This day has not come yet: write the day on which it was said."))
    fields = _check_whereabouts(passage, quote, channel, source) | {
        "origin": Origin.ENTERED,
        "entered_by": _locking.as_officer(actor).office,
        "name": _check_name(name),
        "voice": _choose_voice(thread, voice, None) if purpose == Purpose.REVIEW else None,
    }
    made, token = _create_contribution(thread, _check_kind(kind), text, email=email, said_on=said_on, at=at, **fields)
    withheld = _personal_values(made) | _attach_files(made, files, consent, actor=actor, at=at)
    made.fact = record(_state_new(made, withheld), actor=actor, at=at).event_id
    made.save(update_fields=["fact"])
    if about:
        _letters.acknowledge(made, token, title=about.title)
    return made, token


@transaction.atomic
def edit_contribution(*, contribution: Contribution, token: str, text: str, actor: Actor, at: datetime) -> Contribution:
    """Change the text of what one wrote, while nothing rests on it; it is marked as edited from then on.

    The earlier words are shown no more, and are erased with the new ones. The same words again change nothing.
    """
    contribution = _locking.lock_contribution(contribution)
    require(policies.can_edit(actor, contribution, token, at))
    said = _check_text(text)
    if said == contribution.text:
        return contribution
    if 0 < (most := queries.find_longest_title(contribution, at)) < words.length(said.partition("\n")[0]):
        raise Refused("title", _("Say it in one line, of up to %(most)s characters.") % {"most": most})
    fact = ContributionEdited(**_locking.event_fields(contribution), withheld={"text": said})
    contribution.text, contribution.edited_at = said, at
    contribution.edit = record(fact, actor=actor if contribution.office_id else Visitor(), at=at).event_id
    contribution.save(update_fields=["text", "edited_at", "edit"])
    return contribution


@transaction.atomic
def report_error(
    *, jurisdiction: Jurisdiction, path: str, text: str, email: str = "", actor: Actor, at: datetime
) -> tuple[Contribution, str]:
    """Tell the coordination of a place that a page is wrong; return it with the secret of its private link.

    It is nobody else's business, so the record says nothing. Raises Refused if the words cannot be taken.
    """
    require(policies.can_report_error(actor, jurisdiction))
    thread = _locking.ensure_thread(
        thing=jurisdiction.urn, subject=jurisdiction.urn, purpose=Purpose.ERRORS, jurisdiction=jurisdiction, at=at
    )
    fields: dict[str, Any] = _name_author(actor, "") | {"path": words.tidy(path)[:LONGEST_PATH]}
    made, token = _create_contribution(thread, Kind.ERROR, text, email=email, at=at, **fields)
    place = jurisdiction.urn
    audit(ErrorReported(tenant=place, subject=place, contribution=made.urn), actor=actor, at=at)
    _letters.acknowledge(made, token, title=made.path)
    return made, token


@transaction.atomic
def bring_comments(
    *, thing: str, subject: str, jurisdiction: Jurisdiction, texts: Sequence[str], actor: Actor, at: datetime
) -> list[Contribution]:
    """Keep the comments that a document carries beside what it promises, without anybody's name or a deadline."""
    require(policies.can_bring_comments(actor, jurisdiction))
    thread = _locking.ensure_thread(
        thing=thing, subject=subject, purpose=Purpose.TALK, jurisdiction=jurisdiction, at=at
    )
    made = []
    for text in texts:
        if not (said := words.tidy(text)):
            continue
        one = Contribution.objects.create(
            thread=thread, kind=Kind.COMMENT, origin=Origin.DOCUMENT, text=said, submitted_at=at
        )
        Point.objects.create(contribution=one)
        made.append(one)
    trace = CommentsBrought(**_locking.thread_event_fields(thread), contributions=len(made))
    audit(trace, actor=actor, at=at)
    return made


@transaction.atomic
def take_back_comments(*, thing: str, jurisdiction: Jurisdiction, actor: Actor, at: datetime) -> None:
    """Delete the comments that a document brought to something that nobody outside ever saw, and that goes now.

    Raises Refused if somebody else spoke of it, or answered one of them.
    """
    require(policies.can_bring_comments(actor, jurisdiction))
    thread = Thread.objects.filter(thing=thing, purpose=Purpose.TALK).first()
    if thread is None:
        return
    thread = _locking.lock_thread(thread)
    brought = thread.contributions.filter(origin=Origin.DOCUMENT)
    if (
        brought.count() < thread.contributions.count()
        or Answer.objects.filter(point__contribution__in=brought).exists()
    ):
        raise Refused(None, _("Somebody commented on it or answered a comment here, so it cannot be deleted."))
    trace = CommentsTakenBack(**_locking.thread_event_fields(thread))
    brought.delete()
    thread.delete()
    audit(trace, actor=actor, at=at)


def _attach_files(
    contribution: Contribution,
    uploads: Sequence[UploadedFile[bytes]],
    consent: str | None,
    *,
    actor: Actor,
    at: datetime,
) -> dict[str, str]:
    """Keep the files that came with a contribution, and return their hashes under the names that the record withholds.

    Nothing said whose they are but the pseudonym, which may be erased alone: neither their credit nor their name, which
    stands in an address, repeats what the visitor called them.
    """
    if len(uploads) > MOST_FILES:
        raise Refused("files", _("Choose at most %(most)s files.") % {"most": MOST_FILES})
    withheld = {}
    for number, upload in enumerate(uploads, start=1):
        upload.name = f"adjunto-{number}{PurePath(upload.name or '').suffix}"
        try:
            kept = stored.keep_file(
                upload=upload,
                title=str(_("File %(number)s") % {"number": number}),
                credit=str(_("Whoever wrote the contribution")),
                licence=Licence.RESERVED,
                dated_on=None,
                consent=consent,
                tenant=contribution.thread.jurisdiction.urn,
                # A visitor may hand in nothing by herself: the installation keeps it, as it keeps her words.
                actor=SYSTEM if actor.is_visitor else actor,
                at=at,
            )
        except Refused as refusal:
            raise Refused("consent" if refusal.field == "consent" else "files", refusal.reason) from refusal
        attached = Attachment.objects.create(contribution=contribution, number=number, file=kept)
        withheld[attached.withheld_as] = kept.ref.sha256
    return withheld


def _create_contribution(
    thread: Thread, kind: str, text: str, *, email: str, said_on: date | None = None, at: datetime, **fields: Any
) -> tuple[Contribution, str]:
    place = thread.jurisdiction
    today = place.day_of(at)
    token = secret.make()
    made = Contribution.objects.create(
        thread=thread,
        kind=kind,
        text=_check_text(text),
        email=_check_email(email),
        token_hash=secret.hash_of(token),
        is_late=thread.is_past(said_on or today),
        submitted_at=at,
        due_on=queries.answer_deadline(place, today, queries.rules_of(place).answer_days),
        **fields,
    )
    Point.objects.create(contribution=made)
    return made, token


def _state_new(made: Contribution, withheld: dict[str, str]) -> Fact:
    """Return the fact that tells a new contribution, with its passage and its channel where it has them."""
    told: dict[str, Any] = _locking.event_fields(made) | {
        "kind": made.kind,
        "is_late": made.is_late,
        "answer_by": made.due_on,
    }
    if made.is_from_web and not made.passage:
        return ContributionSubmitted(**told, withheld=withheld)
    fact = ContributionEntered if made.origin == Origin.ENTERED else ContributionPlaced
    return fact(**told, passage=made.passage or None, channel=made.channel, withheld=withheld)


def _personal_values(made: Contribution) -> dict[str, str]:
    return {name: said for name in (*SIGNATURE, "text", "quote") if (said := getattr(made, name))}


def _name_author(actor: Actor, name: str) -> dict[str, Any]:
    """Say in whose name somebody speaks: an office in its own, anybody else as they choose."""
    if isinstance(actor, Officer):
        return {"office": actor.office}
    return {"name": _check_name(name), "account": account_of(actor)}


def _choose_voice(thread: Thread, given: Voice | None, user: User | None) -> Voice:
    """Return the voice that somebody speaks with in a thread, which is locked."""
    if user is not None:
        return Voice.objects.get_or_create(thread=thread, user=user)[0]
    if given is not None and given.thread_id == thread.pk and given.user_id is None:
        return given
    return Voice.objects.create(thread=thread)


def _check_kind(kind: str) -> str:
    if kind not in OPEN_KINDS:
        raise Refused("kind", _("Choose what kind of contribution it is."))
    return kind


def _check_whereabouts(passage: str, quote: str, channel: str, source: str) -> dict[str, Any]:
    """Check which part of a thing somebody speaks about, and where they did."""
    if channel not in Channel.values:
        raise Refused("channel", _("Choose where it was said."))
    try:
        passage = str(urn.parse(passage)) if passage else ""
    except ValueError as wrong:
        raise Refused("passage", _("Choose one of the passages of the text.")) from wrong
    said = {"quote": words.tidy(quote), "source": " ".join(words.tidy(source).split())}
    for field, most in (("quote", LONGEST_QUOTE), ("source", LONGEST_SOURCE)):
        if len(said[field]) > most:
            raise Refused(field, _("It has more than %(most)s characters: shorten it.") % {"most": most})
    return said | {"passage": passage, "channel": channel}


def _check_text(text: str) -> str:
    said = words.tidy(text)
    if not said:
        raise Refused("text", _("Write what you want to say."))
    if words.length(said) > LONGEST_TEXT:
        raise Refused(
            "text", _("It has more than %(most)s characters: shorten it, or send it in parts.") % {"most": LONGEST_TEXT}
        )
    return said


def _check_name(name: str) -> str:
    said = " ".join(words.tidy(name).split())
    if words.length(said) > LONGEST_NAME:
        raise Refused("name", _("Write a shorter name or pseudonym."))
    return said


def _check_email(email: str) -> str:
    address = email.strip()
    if not address:
        return ""
    try:
        validate_email(address)
    except ValidationError as wrong:
        raise Refused("email", _("Write a full email address, such as name@example.org, or leave it empty.")) from wrong
    return address
