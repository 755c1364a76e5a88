"""Whom a diagnosis asks, by which link, and what each office owes it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime
from typing import Any

from django.conf import settings
from django.core import signing
from django.db.models import Count, Min, Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.diagnostics.models import Area, Diagnosis, Recipient
from tequio.diagnostics.vocab import DiagnosisState
from tequio.kit.actor import Actor
from tequio.kit.duty import Duty
from tequio.kit.text import fold
from tequio.people.models import Institution, InstitutionQuerySet, Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, institution_and_merged
from tequio.people.vocab import COORDINATION, Sector
from tequio.questionnaires.models import Questionnaire
from tequio.questionnaires.queries import Owner
from tequio.questionnaires.vocab import Audience


def areas_of(jurisdiction: Jurisdiction, actor: Actor) -> QuerySet[Area]:
    """Return the areas of the diagnoses of a place that an actor may know of."""
    found = Area.objects.filter(diagnosis__jurisdiction=jurisdiction)
    found = found.select_related("diagnosis__jurisdiction", "diagnosis__questionnaire", "comptroller")
    return found if coordinates(actor, jurisdiction) else found.exclude(diagnosis__state=DiagnosisState.DRAFT)


def recipients() -> QuerySet[Recipient]:
    """Return every recipient, with what its policies ask about."""
    above = ("area__diagnosis__jurisdiction", "area__diagnosis__questionnaire", "area__comptroller")
    return Recipient.objects.select_related(*above, "institution")


def find_own_recipient(diagnosis: Diagnosis, actor: Actor) -> Recipient | None:
    """Return the actor's institution among those that a diagnosis asks."""
    if not isinstance(actor, Officer):
        return None
    own = institution_and_merged(actor.institution_id)
    return recipients().filter(area__diagnosis=diagnosis, institution__in=own).first()


def list_silent(diagnosis: Diagnosis) -> list[tuple[Area, list[Recipient]]]:
    """Return each area that was activated and lacks an answer, with who has not answered (C18)."""
    found = Recipient.objects.filter(area__diagnosis=diagnosis, area__activated_on__isnull=False, answered_on=None)
    by_area: dict[int, list[Recipient]] = defaultdict(list)
    named = found.select_related("institution__jurisdiction", "institution__merged_into__jurisdiction")
    for one in sorted(named, key=lambda one: fold(one.name)):
        by_area[one.area_id].append(one)
    return [(area, by_area[area.pk]) for area in diagnosis.areas.all() if area.pk in by_area]


def find_owner(questionnaire: Questionnaire) -> Owner | None:
    """Say which diagnosis asks with a questionnaire."""
    if questionnaire.audience != Audience.ASKED:
        return None
    found = Diagnosis.objects.filter(questionnaire=questionnaire).select_related("jurisdiction").first()
    url = found.get_absolute_url() if found and found.is_public else ""
    return Owner(found.title, url, closes_on=found.closes_on) if found else None


def offer_institutions(jurisdiction: Jurisdiction) -> InstitutionQuerySet:
    """Return the directory of a place and of the places inside it."""
    here = Q(jurisdiction=jurisdiction) | Q(jurisdiction__parent=jurisdiction)
    return Institution.objects.listed().filter(here, merged_into=None).select_related("jurisdiction")


def offer_recipients(diagnosis: Diagnosis) -> QuerySet[Institution]:
    """Return the obliged and the governing institutions of the directory that a diagnosis does not ask yet."""
    asked = Recipient.objects.filter(area__diagnosis=diagnosis, institution__isnull=False).values("institution")
    obliged = Q(is_obliged=True) | Q(sector=Sector.GOVERNMENT)
    return offer_institutions(diagnosis.jurisdiction).filter(obliged, ended_on=None).exclude(pk__in=asked)


def write_link(recipient: Recipient, place: Jurisdiction) -> str:
    """Return the private link of a recipient. It is signed, not stored, so that it can be handed over again."""
    token = _make_signer(recipient).sign(recipient.public_id)
    return f"{settings.BASE_URL}{reverse('diagnostics:answer_by_link', args=[place.slug, token])}"


def recipient_by_token(token: str) -> Recipient | None:
    """Return the recipient that a private link opens."""
    found = recipients().filter(public_id=token.partition(".")[0]).first()
    try:
        return found if found and _make_signer(found).unsign(token) else None
    except signing.BadSignature:
        return None


def _make_signer(recipient: Recipient) -> signing.Signer:
    return signing.Signer(salt=f"diagnostics.link {recipient.salt}", sep=".")


def list_duties(officer: Officer, at: datetime) -> list[Duty]:
    """Say what an office owes the diagnoses that ask: to activate, to answer, to follow up, to publish. One query."""
    own, waits = institution_and_merged(officer.institution_id), Q(recipients__answered_on=None)
    areas = Area.objects.filter(diagnosis__state=DiagnosisState.ASKING).annotate(
        waiting=Count("recipients", filter=waits),
        owed=Min("recipients__public_id", filter=waits & Q(recipients__institution__in=own)),
    )
    mine = Area.answered_by(own) | Q(owed__isnull=False)
    if officer.role == COORDINATION:
        mine |= Q(diagnosis__jurisdiction=officer.jurisdiction_id)
    found = areas.filter(mine).select_related("diagnosis__jurisdiction", "comptroller").order_by("pk")
    return list({duty.uid: duty for area in found for duty in _list_area_duties(area, officer, at)}.values())


def _list_area_duties(area: Any, officer: Officer, at: datetime) -> Iterator[Duty]:
    diagnosis, place = area.diagnosis, area.diagnosis.jurisdiction

    def owe(verb: str, what: str, url: str, step: str, *, has_end: bool = True) -> Duty:
        due = diagnosis.closes_on if has_end else None
        return Duty(f"{diagnosis.urn}#{verb}", str(_("Diagnoses")), what, url, due, about=diagnosis.title, step=step)

    if place.day_of(at) > diagnosis.closes_on:
        if coordinates(officer, place):
            what = _("The time to answer is over: publish the diagnosis, or give more days.")
            yield owe("publish", what, diagnosis.workbench_url, _("Work on it"), has_end=False)
        return
    if area.activated_on and area.owed:
        url = reverse("diagnostics:answer", args=[place.slug, area.owed])
        yield owe("answer", _("Answer the form for your institution."), url, _("Send the answer"))
    if area.answerer.current_id != officer.institution_id:
        return
    told = {"area": area.name, "n": area.waiting}
    if not area.activated_on:
        what = _("Activate the form for the institutions of %(area)s.") % told
        yield owe(f"activate-{area.public_id}", what, area.get_absolute_url(), _("Activate the form"))
    elif area.waiting:
        what = ngettext(
            "%(n)s institution of %(area)s has not answered.",
            "%(n)s institutions of %(area)s have not answered.",
            area.waiting,
        )
        yield owe(f"follow-{area.public_id}", what % told, area.get_absolute_url(), _("Follow up on it"))
