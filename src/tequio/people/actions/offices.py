"""Who holds an office, from when and until when, and who is invited to it."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.articles import fill_sentence
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import tidy
from tequio.people import policies, queries
from tequio.people.actions.institutions import _lock_institution, list_institution
from tequio.people.events import InvitationMade, OfficeCorrected, OfficeEnded, OfficeGranted, OfficeRetitled
from tequio.people.models import Institution, Invitation, Jurisdiction, Office, Role, Tenure, User
from tequio.people.vocab import INVITATION_DAYS
from tequio.record.actions import audit, record


@transaction.atomic
def grant_office(
    *,
    user: User,
    institution: Institution,
    role: str,
    actor: Actor,
    at: datetime,
    title: str = "",
    starts_on: date | None = None,
    ends_on: date | None = None,
) -> Tenure:
    """Give an office to an account that exists, for a period (from today, until further notice).

    Raises Denied for whoever is not coordination, and Refused for a backward period or one already held.
    """
    require(policies.can_grant_office(actor, institution.jurisdiction))
    office = _get_or_add_office(institution=institution, role=role, title=title)
    tenure = _create_tenure(office=office, user=user, starts_on=starts_on, ends_on=ends_on, at=at)
    _state_grant(tenure, actor, at)
    return tenure


@transaction.atomic
def invite(
    *,
    institution: Institution,
    role: str,
    email: str,
    actor: Actor,
    at: datetime,
    title: str = "",
    starts_on: date | None = None,
    ends_on: date | None = None,
) -> Invitation:
    """Offer an office to whoever reads an address. The mail leaves once this is committed.

    Raises Denied for whoever is not coordination, and Refused for a wrong address, role or period.
    """
    require(policies.can_grant_office(actor, institution.jurisdiction))
    address = email.strip().lower()
    try:
        validate_email(address)
    except ValidationError as wrong:
        raise Refused("email", " ".join(wrong.messages)) from wrong
    starts_on = starts_on or institution.jurisdiction.day_of(at)
    _check_period(starts_on, ends_on)
    office = _get_or_add_office(institution=institution, role=role, title=title)
    invitation = Invitation.objects.create(
        office=office,
        email=address,
        starts_on=starts_on,
        ends_on=ends_on,
        invited_at=at,
        expires_at=at + timedelta(days=INVITATION_DAYS),
    )
    audit(InvitationMade(**_invitation_fields(invitation)), actor=actor, at=at)
    return invitation


@transaction.atomic
def end_office(*, tenure: Tenure, reason: str, successor: str = "", actor: Actor, at: datetime) -> Tenure:
    """End the tenure of an office now, and invite to it whoever reads the address of the successor, if there is one.

    The reason is private; that the office is vacant is public. Raises Denied for anybody but coordination and the
    holder, and Refused for the last coordination of a place. Where the invitation is refused, the office does not end.
    """
    # Two coordinations that end each other wait here, so that one of them stays.
    lock_row(Jurisdiction.objects, tenure.office.institution.jurisdiction_id)
    ended = Tenure.objects.select_related("office__institution__jurisdiction", "user")
    tenure = lock_row(ended, tenure.pk)
    require(policies.can_end_office(actor, tenure))
    jurisdiction = tenure.office.institution.jurisdiction
    day = jurisdiction.day_of(at)
    if not (may := policies.is_endable(tenure, at)):
        raise Refused(None, may.reason)
    tenure.cut_on, tenure.cut_reason = day, tidy(reason)
    tenure.save()
    if successor:
        _invite_successor(tenure, successor, actor=actor, at=at)
    fact = OfficeEnded(
        tenant=jurisdiction.urn,
        subject=jurisdiction.urn,
        office=tenure.office.urn,
        role=tenure.office.role_id,
        institution=tenure.office.institution.urn,
        tenure=tenure.public_id,
        ended_on=day,
    )
    record(fact, actor=actor, at=at)
    return tenure


@transaction.atomic
def correct_office(*, office: Office, title: str, reason: str = "", actor: Actor, at: datetime) -> Office:
    """Correct the title of an office. The page of its institution, if that is public, says what it was and why.

    Whoever holds it goes on holding it. Raises Refused for a title that another office like it has.
    """
    institution = _lock_institution(office.institution)
    office, place = lock_row(Office.objects, office.pk), institution.jurisdiction
    require(policies.can_grant_office(actor, place))
    was, office.title = office.title, _take_title(title, office.role, institution)
    if office.title == was:
        return office
    if institution.offices.filter(role=office.role_id, title=office.title).exists():
        raise Refused("title", _("This institution has a role with that title already: tell them apart."))
    if not institution.is_listed:
        office.save()
        audit(OfficeRetitled(tenant=place.urn, subject=office.urn, before={"title": was}), actor=actor, at=at)
        return office
    reason = take_reason(reason)
    office.corrections.append({"on": place.day_of(at).isoformat(), "was": was, "reason": reason})
    office.save()
    cited: dict[str, Any] = {"was": hash_text(was), "text": hash_text(office.title), "why": hash_text(reason)}
    named: dict[str, Any] = {"tenant": place.urn, "subject": place.urn, "office": office.urn}
    record(OfficeCorrected(**named | cited, institution=institution.urn), actor=actor, at=at)
    return office


def _invite_successor(tenure: Tenure, email: str, *, actor: Actor, at: datetime) -> None:
    if email.strip().lower() == tenure.user.email.lower():
        raise Refused(
            "successor", _("This is the email address of the person who is leaving: write their successor's.")
        )
    office = tenure.office
    invite(institution=office.institution, role=office.role_id, title=office.title, email=email, actor=actor, at=at)


def _get_or_add_office(*, institution: Institution, role: str, title: str) -> Office:
    """Return the office of that name, made if there is none. Its title is public: no person in it."""
    if _lock_institution(institution).ended_on:
        raise Refused("institution", fill_sentence(_("%(name)s no longer exists."), {"name": institution.name}))
    known = Role.objects.filter(code=role).first()
    if known is None:
        raise Refused("role", _("Choose a role from the list."))
    called = _take_title(title, known, institution)
    return Office.objects.get_or_create(institution=institution, role=known, title=called)[0]


def _take_title(title: str, role: Role, institution: Institution) -> str:
    called = tidy(title) or f"{role.name_es} · {institution}"
    if "@" in called or queries.names_person(tidy(title)):
        raise Refused(
            "title", _("The title of a role is public: write the title, never a person's name or an email address.")
        )
    return called[:160]


def _check_period(starts_on: date, ends_on: date | None) -> None:
    if ends_on is not None and ends_on < starts_on:
        raise Refused("ends_on", _("The end date is before the start date."))


def _create_tenure(*, office: Office, user: User, starts_on: date | None, ends_on: date | None, at: datetime) -> Tenure:
    day = office.institution.jurisdiction.day_of(at)
    starts_on = starts_on or day
    _check_period(starts_on, ends_on)
    for held in Tenure.objects.filter(office=office, user=user, cut_on__isnull=True):
        if (held.ends_on is None or held.ends_on >= starts_on) and (ends_on is None or held.starts_on <= ends_on):
            raise Refused(None, _("This account already holds that role in that period."))
    return Tenure.objects.create(office=office, user=user, starts_on=starts_on, ends_on=ends_on)


def _state_grant(tenure: Tenure, actor: Actor, at: datetime) -> None:
    """State that somebody holds an office; its institution is public from then on."""
    institution = tenure.office.institution
    if not institution.is_listed:
        list_institution(institution=institution, actor=actor, at=at)
    fact = OfficeGranted(
        tenant=institution.jurisdiction.urn,
        subject=institution.jurisdiction.urn,
        office=tenure.office.urn,
        role=tenure.office.role_id,
        institution=institution.urn,
        tenure=tenure.public_id,
        starts_on=tenure.starts_on,
        ends_on=tenure.ends_on,
    )
    record(fact, actor=actor, at=at)


def _invitation_fields(invitation: Invitation) -> dict[str, Any]:
    office: Office = invitation.office
    return {
        "tenant": office.institution.jurisdiction.urn,
        "subject": office.urn,
        "office": office.urn,
        "invitation": invitation.public_id,
    }
