"""Whom a diagnosis asks: its lists, their activation, and reminders."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics import events, policies, queries
from tequio.diagnostics.actions._stating import (
    _lock_area,
    _lock_diagnosis,
    _lock_recipient,
    _name_subject,
    _send_links,
    _take_words,
)
from tequio.diagnostics.imports import read_list
from tequio.diagnostics.models import Area, Diagnosis, Recipient
from tequio.diagnostics.vocab import MOST_RECIPIENTS
from tequio.kit import ids
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Refused, require
from tequio.kit.text import fold, tidy
from tequio.kit.words import split_words
from tequio.people.models import Contact, Institution
from tequio.people.queries import InstitutionNames
from tequio.people.vocab import ContactKind
from tequio.record.actions import audit, record


@transaction.atomic
def add_recipients(
    *, area: Area, institutions: Sequence[Institution] = (), pasted: str = "", actor: Actor, at: datetime
) -> tuple[int, int]:
    """Ask institutions of the directory and of a pasted list; return how many are new, and how many were there.

    One that was there without an address takes the one that comes. Where the form is active, each gets its link.
    """
    area = _lock_area(area)
    require(policies.can_keep_recipients(actor, area))
    coming = list(_gather_recipients(area, institutions, pasted, at))
    if not coming:
        raise Refused("pasted", _("Choose an institution, or paste a list."))
    held = list(Recipient.objects.filter(area__diagnosis=area.diagnosis).select_related("institution"))
    by_name = {_spell_name(one.name): one for one in held if one.area_id == area.pk}
    by_body = {one.institution.current_id: one for one in held if one.institution}
    new, mended = [], []
    for one in coming:
        same = by_name.get(_spell_name(one.name)) or by_body.get(one.institution_id or 0)
        if same is None:
            new.append(by_name.setdefault(_spell_name(one.name), one))
            by_body |= {one.institution_id: one} if one.institution_id else {}
        elif one.email and not same.email and same.area_id == area.pk:
            same.email = one.email
            mended += [same] if same.pk else []
    if len(held) + len(new) > MOST_RECIPIENTS:
        raise Refused("pasted", _("A diagnosis asks at most %(n)s institutions.") % {"n": MOST_RECIPIENTS})
    Recipient.objects.bulk_create(new, batch_size=200)
    Recipient.objects.bulk_update(mended, ["email"], batch_size=200)
    _invite_recipients(area, [*new, *mended], at)
    after = {"area": area.name, "added": len(new)}
    audit(events.RecipientsChanged(**_name_subject(area.diagnosis), after=after), actor=actor, at=at)
    return len(new), len(coming) - len(new)


@transaction.atomic
def change_recipient(
    *, recipient: Recipient, name: str, email: str, is_renewed: bool = False, actor: Actor, at: datetime
) -> Recipient:
    """Mend the name or the address of a recipient, or end its link and make another.

    So does a change of address, since the link went to the wrong one. The new link is mailed.
    """
    recipient = _lock_recipient(recipient)
    area = recipient.area
    require(policies.can_keep_recipients(actor, area))
    before, address = {"name": recipient.name}, recipient.email
    _take_words(recipient, {"name": name, "email": email.lower()}, needed=("name",), more=("email",))
    others = area.recipients.exclude(pk=recipient.pk).values_list("name", flat=True)
    if _spell_name(recipient.name) in map(_spell_name, others):
        raise Refused("name", _("This institution is already on the list: merge the two instead."))
    if is_renewed := is_renewed or bool(address and recipient.email not in ("", address)):
        recipient.salt = ids.public_id()
    recipient.save()
    if is_renewed or recipient.email != address:
        _invite_recipients(area, [recipient], at)
    after = {"name": recipient.name, "is_renewed": is_renewed}
    audit(events.RecipientsChanged(**_name_subject(area.diagnosis), before=before, after=after), actor=actor, at=at)
    return recipient


@transaction.atomic
def remove_recipient(*, recipient: Recipient, actor: Actor, at: datetime) -> None:
    """Ask an institution no more. Raises Refused once it has answered."""
    recipient = _lock_recipient(recipient)
    require(policies.can_keep_recipients(actor, recipient.area))
    if recipient.answered_on:
        raise Refused(None, policies.HAS_ANSWERED)
    trace = events.RecipientsChanged(**_name_subject(recipient.area.diagnosis), before={"name": recipient.name})
    recipient.delete()
    audit(trace, actor=actor, at=at)


@transaction.atomic
def activate_area(
    *, area: Area, letter: str = "", activated_on: date | None = None, actor: Actor, at: datetime
) -> Area:
    """Activate the form for the institutions of an area, and mail each its link. Once more changes nothing.

    Coordination only notes that the comptroller's office did so: it says by which letter, and of which day.
    """
    area = _lock_area(area)
    require(policies.can_activate_area(actor, area, at))
    if area.activated_on:
        return area
    today, waiting = area.diagnosis.jurisdiction.day_of(at), list(area.recipients.all())
    area.letter, area.activated_on = tidy(letter), activated_on or today
    if not (area.letter or policies.is_comptroller(actor, area)):
        raise Refused("letter", _("Say by which letter the comptroller's office activated it."))
    if area.activated_on > today:
        raise Refused("activated_on", _("This day has not come yet."))
    if not waiting:
        raise Refused(None, policies.IS_EMPTY)
    area.save()
    _send_links(area, waiting, at)
    fact = events.AreaActivated(
        **_name_subject(area.diagnosis),
        comptroller=area.answerer.urn,
        is_by_letter=bool(area.letter),
        text=queries.write_text(area.diagnosis)[1],
    )
    record(fact, actor=actor, at=at)
    return area


@transaction.atomic
def remind_recipients(*, area: Area, actor: Actor, at: datetime) -> int:
    """Mail its link again to each institution that has not answered, never twice on a day; return to how many.

    The installation waits the days that the diagnosis says, but for its last day.
    """
    area = _lock_area(area)
    require(policies.can_remind(actor, area, at))
    diagnosis, today = area.diagnosis, area.diagnosis.jurisdiction.day_of(at)
    pause = diagnosis.reminder_days if isinstance(actor, System) and today < diagnosis.closes_on else 1
    rested = Q(written_on=None) | Q(written_on__lte=today - timedelta(days=max(pause, 1)))
    due = list(area.recipients.filter(rested, answered_on=None, institution__ended_on=None).exclude(email=""))
    if not due:
        return 0
    _send_links(area, due, at, is_reminder=True)
    audit(events.RecipientsReminded(**_name_subject(diagnosis), recipients=len(due)), actor=actor, at=at)
    return len(due)


@transaction.atomic
def forget_addresses(*, diagnosis: Diagnosis, actor: Actor, at: datetime) -> None:
    """Erase the mail addresses of a withdrawn diagnosis whose last day to answer has passed; else do nothing."""
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(YES if isinstance(actor, System) else policies.can_keep_diagnoses(actor, diagnosis.jurisdiction))
    is_over = diagnosis.is_withdrawn and diagnosis.closes_on < diagnosis.jurisdiction.day_of(at)
    if not (is_over and Recipient.objects.filter(area__diagnosis=diagnosis).exclude(email="").update(email="")):
        return
    audit(events.RecipientsChanged(**_name_subject(diagnosis)), actor=actor, at=at)


@transaction.atomic
def forget_recipient_address(*, recipient: Recipient, actor: Actor, at: datetime) -> None:
    """Erase the mail address of one recipient. The institution is still asked, and its link still opens."""
    diagnosis = _lock_diagnosis(recipient.area.diagnosis_id)
    require(YES if isinstance(actor, System) else policies.can_keep_recipients(actor, recipient.area))
    if not Recipient.objects.filter(pk=recipient.pk).exclude(email="").update(email=""):
        return
    audit(events.RecipientsChanged(**_name_subject(diagnosis)), actor=actor, at=at)


def _invite_recipients(area: Area, recipients: list[Recipient], at: datetime) -> None:
    if policies.is_asking(area, at):
        _send_links(area, recipients, at)


def _spell_name(name: str) -> str:
    """Return what the spellings of a name have in common: no case, accents or punctuation."""
    return " ".join(split_words(name)) or fold(name)


def _gather_recipients(
    area: Area, institutions: Sequence[Institution], pasted: str, at: datetime
) -> Iterator[Recipient]:
    """Yield a recipient for each line and each institution; of the directory, with the mail of its transparency unit.

    A name is looked for in the directory of the area's comptroller, unless another area shares that directory and
    comes first: the state and a municipality may each have a “Secretaría de Cultura”.
    """
    place, home = area.diagnosis.jurisdiction, area.comptroller.jurisdiction
    offered = {one.pk for one in queries.offer_institutions(place)}
    if not offered.issuperset(one.pk for one in institutions):
        raise Refused("institutions", _("Choose an institution from this government's directory."))
    is_its_own = area.diagnosis.areas.filter(comptroller__jurisdiction=home).first() == area
    known = InstitutionNames(home) if pasted and is_its_own else None
    lines = [(one.name, one.email, known.find(one.name) if known else None) for one in read_list(pasted)]
    lines += [(one.name, "", one) for one in institutions]
    serving = Q(ends_on=None) | Q(ends_on__gte=place.day_of(at))
    posts = {body.transparency_post_id for _name, _email, body in lines if body} - {None}
    mails = dict(Contact.objects.filter(serving, post__in=posts, kind=ContactKind.EMAIL).values_list("post", "value"))
    for name, email, body in lines:
        if body and body.pk in offered:
            address = email or mails.get(body.transparency_post_id or 0, "")
            yield Recipient(area=area, name=body.name, email=address, institution=body)
        else:
            yield Recipient(area=area, name=name, email=email)
