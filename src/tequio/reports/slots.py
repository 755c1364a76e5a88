"""What this room says in the pages of others."""

from __future__ import annotations

from datetime import datetime
from functools import partial

from django.utils.translation import gettext_lazy as _

from tequio.files.queries import Illustrated, illustrated
from tequio.gatherings.queries import Panel
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.aspect import Aspect
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.part import Part, leads_on, parts
from tequio.people import queries as people
from tequio.people.queries import Ability
from tequio.plans.models import ActionPlan, Commitment
from tequio.record import queries as record
from tequio.reports import policies
from tequio.reports.lists import REPORTS
from tequio.reports.partnership import slots as partnership
from tequio.reports.proofs import slots as proofs
from tequio.reports.queries import reports as queries
from tequio.reports.vocab import MOST_CARDS, PART_CODE
from tequio.reports.yearbook import slots as yearbook
from tequio.tracking.queries.aspects import commitment_aspects, plan_aspects
from tequio.training import queries as training
from tequio.training.models import Workshop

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


def _lead_from_workshop(workshop: Workshop, _actor: Actor, _at: datetime) -> Panel | None:
    found = [one for one in queries.published_reports().filter(workshop=workshop) if leads_on(one.get_absolute_url())]
    return Panel(7, "reports/_of_workshop.html", {"reports": found}) if found else None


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
    training.panels.add(_lead_from_workshop)
    people.abilities.add(lambda: [Ability(_("Write and publish any report"), policies.can_keep_reports, PART_CODE)])
    for subject in (partnership, proofs, yearbook):
        subject.fill()
