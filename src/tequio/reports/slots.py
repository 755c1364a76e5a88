"""What this room says in the pages of others."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from functools import partial
from urllib.parse import urlencode

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.files.queries import Illustrated, illustrated
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.aspect import Aspect
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.part import Part, parts
from tequio.people import queries as people
from tequio.people.queries import Ability, Officer
from tequio.people.vocab import Publicity
from tequio.plans.models import ActionPlan, Commitment
from tequio.record import queries as record
from tequio.reports import policies
from tequio.reports.lists import REPORTS
from tequio.reports.partnership import slots as partnership
from tequio.reports.proofs import slots as proofs
from tequio.reports.queries import reports as queries
from tequio.reports.vocab import KINDS, MOST_CARDS, PART_CODE
from tequio.reports.workshops import slots as workshops
from tequio.reports.yearbook import slots as yearbook
from tequio.tracking.models import Period
from tequio.tracking.queries.aspects import commitment_aspects, period_aspects, plan_aspects

PART = Part(
    PART_CODE,
    _("Reports"),
    _("Write reports from the data of the site, fill in the Partnership's forms, and sum up each year."),
    ("informes", "alianza", "anuario"),
    lambda place: queries.all_reports().filter(jurisdiction=place).exists(),
    is_basic=True,
)


def _lead_to_reports(thing: ActionPlan | Commitment, _actor: Actor, _at: datetime) -> list[Aspect]:
    """Lead from a plan or a commitment to the newest reports about it; a final one stands in sight."""
    about = {"commitment": thing} if isinstance(thing, Commitment) else {"plan": thing, "commitment": None}
    found = queries.published_reports().filter(**about)[:MOST_CARDS]
    return [Aspect(one.template.name, one.title, one.get_absolute_url(), one.kind == "final") for one in found]


def _lead_from_period(period: Period, actor: Actor) -> Iterator[Aspect]:
    """Lead from a closed period to the reports of its days, and an office to those that it can still begin."""
    plan, place = period.plan, period.plan.jurisdiction
    own = actor.institution_id if isinstance(actor, Officer) else None
    subjects = {"self-assessment": plan.public_id, "oversight": "", "institution": ""}
    found = queries.reports_for(actor, place).filter(Q(plan=plan) | Q(plan=None), kind__in=subjects)
    written = list(found.filter(first_on=period.starts_on, last_on=period.ends_on).exclude(state=Publicity.WITHDRAWN))
    for one in written:
        url, state = (one.get_absolute_url(), one.credit) if one.is_public else (one.draft_url, _("Draft"))
        yield Aspect(one.title, state, url)
    if isinstance(actor, Officer):
        subjects["institution"] = actor.office.institution.public_id
    begun = {one.kind for one in written if one.institution_id in (None, own)}
    for code, about in subjects.items():
        if code not in begun and policies.can_choose_kind(actor, place, kind := KINDS[code]):
            asked = urlencode({"de": about, "desde": period.starts_on, "hasta": period.ends_on})
            url = f"{reverse('reports:begin', args=[place.slug, code])}?{asked}"
            yield Aspect(_("Write: %(kind)s") % {"kind": kind.name}, kind.purpose, url)


def _find_illustrated(urn: str, actor: Actor) -> Illustrated | None:
    if not (report := queries.find_report_by_urn(urn)):
        return None
    is_writer = bool(policies.is_writer(actor, report))
    return Illustrated(report.title, report.edit_link.url, is_writer, partial(queries.publishes_picture, report))


def fill() -> None:
    """Speak in the slots below."""
    parts.add(lambda: [PART])
    record.resolvers.add(queries.resolve_urns)
    finding.sources.add(queries.findable_reports)
    dictionaries.add(lambda: REPORTS.fields)
    open_tables.add(lambda: [REPORTS.open_table(part=PART_CODE)])
    commitment_aspects.add_if_used(_lead_to_reports)
    plan_aspects.add_if_used(_lead_to_reports)
    illustrated.add(_find_illustrated)
    period_aspects.add(lambda period, actor: list(_lead_from_period(period, actor)))
    people.abilities.add(lambda: [Ability(_("Write and publish any report"), policies.can_keep_reports, PART_CODE)])
    for subject in (partnership, proofs, workshops, yearbook):
        subject.fill()
