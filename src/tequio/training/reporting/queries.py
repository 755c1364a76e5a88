"""Reads of reports: what one begins with, what it proves, and what all of them count."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from datetime import date, timedelta
from typing import Any

from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db.models import Exists, F, Q, QuerySet, Sum
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.files import queries as files
from tequio.gatherings.queries import find_least, find_named, headcount
from tequio.gatherings.registration.queries import count_attendance
from tequio.gatherings.vocab import COUNTS, State
from tequio.kit.actor import Actor
from tequio.kit.cache import unless_empty
from tequio.kit.part import leads_on
from tequio.kit.requirement import MOST_SHOWN, WARNING_DAYS, Light, Showing, Standing
from tequio.kit.text import fold
from tequio.paper.writing import Block, Heading, Items, Paragraph, table
from tequio.people.models import Jurisdiction
from tequio.plans.models import Commitment, Milestone
from tequio.tracking.models import Evidence
from tequio.tracking.queries import evidence_visible_to
from tequio.tracking.queries.counts import Counted
from tequio.training.library.queries import public_materials
from tequio.training.models import Workshop
from tequio.training.queries.workshops import (
    commitments_served,
    commitments_to_serve,
    describe_workshop,
    read_programme,
    say_speakers,
)
from tequio.training.reporting import vocab
from tequio.training.reporting.models import Report
from tequio.training.vocab import Activity

_PEOPLE = Sum(sum(F(f"gathering__attendance__{name}") for name in COUNTS))


def report_of(workshop: Workshop) -> Report | None:
    """Return the frozen report of a workshop, if it has one."""
    return Report.objects.select_related("pdf").filter(workshop=workshop).first()


def find_reported_gatherings(hashes: Collection[str]) -> set[int]:
    """Return the gatherings of which some files are the frozen report, in any of its versions."""
    found = Report.objects.values_list("workshop__gathering", "pdf", "earlier") if hashes else ()
    return {met for met, pdf, earlier in found if not {pdf, *earlier}.isdisjoint(hashes)}


def read_pdf(workshop: Workshop) -> bytes | None:
    """Return the bytes that the record cites; None before there are any."""
    if not (report := report_of(workshop)):
        return None
    with files.open(report.pdf) as stored:
        return stored.read()


def offer_institutions(workshop: Workshop) -> list[str]:
    """Name the institutions that came through the door: never how many of each, and none of a small crowd."""
    came = count_attendance(workshop.gathering)
    if came.total < find_least(workshop.jurisdiction):
        return []
    return sorted([*(one.name for one in came.institutions), *came.others], key=fold)


def name_once(place: Jurisdiction, names: list[str]) -> list[str]:
    """Return some names as the directory writes them, and each institution once."""
    found: dict[str, str] = {}
    for typed, known in find_named(place, names):
        name = known.name if known else typed
        found.setdefault(fold(name), name)
    return list(found.values())


def count_institutions(workshop: Workshop) -> int:
    """Count the institutions that its report names."""
    return len(workshop.gathering.parties.splitlines())


def list_figures(workshop: Workshop) -> list[tuple[str, str]]:
    """Return the figures with which a report opens, each with its words."""
    return list(name_figures(workshop).values())


def name_figures(workshop: Workshop) -> dict[str, tuple[str, str]]:
    """Return the same, each under a name that no language changes."""
    found = {
        "institutions": (count_institutions(workshop), _("Institutions that took part")),
        "people": (headcount(workshop.gathering).total, _("People who came")),
        "hours": (workshop.hours, _("Duration in hours")),
    }
    return {name: (str(value), words) for name, (value, words) in found.items() if value}


def lay_terms(workshop: Workshop) -> Block:
    """Say on paper whom it is for, how long it lasts, and what it belongs to."""
    said = describe_workshop(workshop)
    if stage := workshop.public_stage:
        said.append((_("Cycle and stage"), f"{stage.cycle} ({stage.order}. {stage})"))
    said += [(_("Commitment that it serves"), one.title) for one in commitments_served(workshop.gathering)]
    return Paragraph("\n".join(f"{term}: {words}" for term, words in said))


def lay_programme(workshop: Workshop) -> Iterator[Block]:
    """Say on paper what is done in it, and who speaks."""
    if not (lines := read_programme(workshop)):
        return
    rows = [
        (begins, one.title, ", ".join(filter(None, (one.role, one.organisation))), one.get_sector_display())
        for begins, one in ((line.begins, line.segment) for line in lines)
    ]
    yield Heading(_("Programme"))
    yield table((_("Time at which it begins"), _("What is done"), _("Who speaks"), _("Sector")), rows, (1, 4, 3, 1.5))
    if speakers := say_speakers(lines):
        yield Paragraph(speakers, "note")


def lay_materials(workshop: Workshop) -> Iterator[Block]:
    """Say on paper where its links and its public materials are."""
    told = tuple(
        f"{one.title}\n{one.credit} · {one.get_licence_display()}\n{settings.BASE_URL}{one.get_absolute_url()}"
        for one in public_materials().filter(workshops=workshop)
    )
    if addresses := workshop.gathering.addresses:
        yield from (Heading(_("Photographs, recordings and documents")), Items(tuple(addresses)))
    if told:
        yield from (Heading(_("Materials")), Items(told))


def milestones_to_prove(workshop: Workshop) -> QuerySet[Milestone]:
    """Return the milestones of the commitments that a workshop serves; without any, all public ones of its place."""
    served, public = commitments_served(workshop.gathering), commitments_to_serve(workshop.jurisdiction)
    found = Milestone.objects.filter(Q(commitment__in=served) | ~Exists(served), commitment__in=public)
    return found.select_related("commitment__plan__jurisdiction").order_by("commitment_id", "order", "pk")


def describe_evidence(report: Report, milestone: Milestone) -> dict[str, Any]:
    """Return the arguments with which `tracking` takes a report as evidence of a milestone."""
    met, announced = report.workshop.gathering, {one.kind for one in milestone.means.all()}
    with translation.override(settings.LANGUAGE_CODE):
        title = _("Report of “%(title)s”, version %(n)s") % {"title": met.title, "n": report.number}
    return {
        "milestone": milestone,
        "kind": next((one for one in vocab.AS_EVIDENCE if one in announced), vocab.AS_EVIDENCE[0]).value,
        "title": title,
        "credit": report.credit,
        "licence": report.licence,
        "dated_on": report.issued_on,
        "upload": SimpleUploadedFile(f"reporte-{met.slug}.pdf", read_pdf(report.workshop), vocab.PDF),
    }


def list_pieces(report: Report, actor: Actor) -> list[Evidence]:
    """Return the evidence that any version was handed in as, as far as an actor may see it."""
    found = evidence_visible_to(actor).filter(file__original__in=[*report.earlier, report.pdf_id])
    return list(found.select_related("milestone__commitment__plan__jurisdiction"))


def sum_matrix(place: Jurisdiction) -> list[tuple[int, str]]:
    """Return the sums of a place's reported activities; one query."""
    found = list(_count_reported(gathering__jurisdiction=place).values_list("people", "university", "pk"))
    sums = (
        (len(found), _("Activities with a report")),
        (sum(row[0] for row in found), _("Attendances in all")),
        (sum(bool(row[1]) for row in found), _("With universities")),
    )
    return [one for one in sums if one[0]]


def count_activities(commitment: Commitment, first: date, last: date) -> list[Counted]:
    """Count a commitment's reported activities by kind, for its indicators (R118); one query."""
    found = _count_reported(gathering__occasions__commitment=commitment, gathering__on__range=(first, last))
    rows = [one for one in found if leads_on(one.get_absolute_url())]
    groups = [(str(label), [one for one in rows if one.activity == code]) for code, label in Activity.choices]
    groups.append((_("Of these, with universities"), [one for one in rows if one.university]))
    return [Counted(what, _show_workshops(own), sum(one.people for one in own)) for what, own in groups if own]


def judge_outreach(place: Jurisdiction, today: date) -> list[Standing]:
    """Say how a place stands with requirement 3.2; one query."""
    lasts = timedelta(days=vocab.OUTREACH_DAYS)
    found = _count_reported(
        gathering__jurisdiction=place, gathering__on__range=(today - lasts, today), is_outreach=True
    )
    shown = [
        Showing(str(one), one.get_absolute_url(), met.on, met.urn, (met.address("report_pdf"),))
        for one in found
        for met in [one.gathering]
    ]
    says = _("Outreach activities in the last two years: %(n)s.") % {"n": len(shown)}
    if not shown:
        return [Standing(vocab.OUTREACH, Light.UNMET, says)]
    due = shown[0].on + lasts
    light = Light.SOON if (due - today).days <= WARNING_DAYS else Light.MET
    return [Standing(vocab.OUTREACH, light, says, shown[:MOST_SHOWN], due)]


def _count_reported(**asked: Any) -> QuerySet[Any]:
    found = Workshop.objects.select_related("gathering__jurisdiction").filter(gathering__state=State.REPORTED, **asked)
    return unless_empty(found).annotate(people=_PEOPLE).order_by("-gathering__on", "-pk")


def _show_workshops(workshops: Iterable[Workshop]) -> list[Showing]:
    return [Showing(str(one), one.get_absolute_url(), one.gathering.on) for one in workshops]
