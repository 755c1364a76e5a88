"""What is open in an institution's name and that no successor can simply take over, each with its way out."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from tequio.consultations.selection.queries import committees
from tequio.diagnostics.models import Diagnosis, Recipient
from tequio.diagnostics.vocab import DiagnosisState
from tequio.formalities.signing.models import Instrument
from tequio.formalities.signing.queries import waiting_lines
from tequio.outreach.inbox.queries import all_messages
from tequio.outreach.inbox.vocab import Fate
from tequio.people.electoral.models import HeldItem
from tequio.people.electoral.vocab import Clearance
from tequio.people.models import Institution, Tenure
from tequio.people.queries import institution_and_merged
from tequio.people.vocab import COORDINATION, LIAISON
from tequio.practices.applications.vocab import SENT
from tequio.succession.holdings.others import read_unruled_calls
from tequio.tracking.evaluations.models import Evaluation
from tequio.tracking.evaluations.vocab import EvaluationState
from tequio.web.ways import Link

_MOST_LINKS = 10


@dataclass(frozen=True)
class Remainder:
    """Things of one kind that stay behind, what becomes of them, and the way to the first ones."""

    title: str
    way_out: str
    count: int
    links: list[Link]


def find_remains(institution: Institution, day: date) -> list[Remainder]:
    """Return what would stay behind in its own place, if it ended on a day."""
    own, place = institution_and_merged(institution.pk), institution.jurisdiction_id
    found = [*_find_papers(own, place, day), *_find_voices(own, place, day), _find_roles(institution, day)]
    return [one for one in found if one.count]


def _sum_up(title: str, way_out: str, rows: QuerySet[Any], place: int, way: str = "jurisdiction") -> Remainder:
    found = list(dict.fromkeys(rows.filter(**{way: place}).select_related(way).order_by("pk")))
    return Remainder(title, way_out, len(found), [Link(one, one.get_absolute_url()) for one in found[:_MOST_LINKS]])


def _find_papers(own: QuerySet[Institution], place: int, day: date) -> list[Remainder]:
    held = HeldItem.objects.filter(state=Clearance.WAITING, period__ends_on__gte=day, period__is_cancelled=False)
    return [
        _sum_up(
            _("Documents that wait for its signature"),
            _("Nobody signs for it. They go on the coordination's to-do list, to note whether it signed."),
            Instrument.objects.filter(signatories__in=waiting_lines().filter(office__institution__in=own)),
            place,
        ),
        _sum_up(
            _("Held by an electoral period"),
            _("They still wait for approval from this government's legal unit."),
            held.filter(institution__in=own),
            place,
        ),
        Remainder(
            _("Messages from networks assigned to it"),
            _("They go back to the whole team that replies, with their deadline."),
            all_messages().filter(office__institution__in=own, fate=Fate.WAITING).count(),
            [],
        ),
    ]


def _find_voices(own: QuerySet[Institution], place: int, day: date) -> list[Remainder]:
    silent = Recipient.objects.filter(institution__in=own, answered_on=None)
    return [
        _sum_up(
            _("Juries in which it sits"),
            _("The person it named stays on the jury. Until their ballot is sealed, the convener can replace them."),
            read_unruled_calls(day).filter(jury__seats__institution__in=own),
            place,
        ),
        _sum_up(
            _("Calls to which it applied"),
            _("The application goes on in its name. Whoever sent it keeps it, and can withdraw it."),
            read_unruled_calls(day).filter(applications__institution__in=own, applications__state__in=SENT),
            place,
        ),
        _sum_up(
            _("Selection committees in which it sits"),
            _("Its scores count, and the ruling does not wait for it. The coordination can seat a successor."),
            committees().prefetch_related(None).filter(seats__institution__in=own, ruling={}),
            place,
            "consultation__jurisdiction",
        ),
        _sum_up(
            _("Diagnoses that it has not answered"),
            _("It is no longer reminded, and counts as not having answered. A successor is asked in its own name."),
            Diagnosis.objects.filter(
                areas__recipients__in=silent, state__in=(DiagnosisState.DRAFT, DiagnosisState.ASKING)
            ),
            place,
        ),
        _sum_up(
            _("Open evaluations that it scored"),
            _("Its scores count as it left them."),
            Evaluation.objects.filter(evaluators__institution__in=own, state=EvaluationState.OPEN),
            place,
            "commitment__plan__jurisdiction",
        ),
    ]


def _find_roles(institution: Institution, day: date) -> Remainder:
    """Find those that nobody else has here. The review tells of liaisons and of the coordination apart."""
    held = Tenure.objects.in_force(on=day).filter(
        office__institution__jurisdiction=institution.jurisdiction_id, user__is_active=True
    )
    lost = (
        held.exclude(office__role__in=held.exclude(office__institution=institution).values("office__role"))
        .exclude(office__role__in=(COORDINATION, LIAISON))
        .select_related("office__role")
    )
    names = sorted({str(one.office.role.name) for one in lost})
    return Remainder(
        _("Roles that nobody else has here"),
        _("What only these roles review or sign off will wait until you invite somebody to them."),
        len(names),
        [Link(name, "") for name in names],
    )
