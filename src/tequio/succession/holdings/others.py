"""What is still open in the rooms whose things all pass on alike: they keep their words, and get an heir."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.agreements.models import Pledge
from tequio.agreements.pacts.models import PactParty
from tequio.agreements.pacts.vocab import PactState
from tequio.consultations.clarity.models import ClaritySurvey
from tequio.consultations.deliveries.models import Programme as Support
from tequio.diagnostics.models import Area, Recommendation
from tequio.diagnostics.vocab import DiagnosisState, Uptake
from tequio.drafting.models import Authorship
from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.vocab import State
from tequio.lab.pilots.models import Handover
from tequio.lab.pilots.vocab import Answer
from tequio.lab.programme.models import Programme
from tequio.outreach.accounts.models import Handle
from tequio.outreach.campaigns.models import Bulletin
from tequio.people.vocab import Publicity
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.models import Call
from tequio.practices.rulings.models import Ruling
from tequio.practices.vocab import CallState
from tequio.succession.holdings.inherited import make_item, make_kind
from tequio.succession.holdings.kind import Item

_SIGNED = _("What was signed stays as it is, and the successor is responsible for it.")


def _read_standing(table: Any) -> QuerySet[Any]:
    rows: QuerySet[Any] = table.objects.exclude(state=Publicity.WITHDRAWN)
    return rows.select_related("jurisdiction", "institution")


def read_unruled_calls(_day: date) -> QuerySet[Call]:
    """Return the calls for practices that are neither cancelled nor ruled on."""
    ruled = Ruling.objects.exclude(published_on=None).values("call")
    return Call.objects.exclude(state=CallState.CANCELLED).exclude(pk__in=ruled).select_related("jurisdiction")


def _describe_task(one: Lesson) -> Item:
    met = one.gathering
    url = met.get_absolute_url() if met else reverse("gatherings:lessons", args=[one.jurisdiction.slug])
    return Item(one.public_id, one.short, url, one.names_in_public, one, met.urn if met else "")


KINDS = (
    make_kind("pledges", _("Pledges"), lambda _day: _read_standing(Pledge), note=_SIGNED),
    make_kind(
        "pacts",
        _("Data agreements"),
        lambda _day: PactParty.objects.exclude(pact__state__in=(PactState.ENDED, PactState.AMENDED)).select_related(
            "pact__jurisdiction"
        ),
        note=_SIGNED,
    ),
    make_kind("practice-calls", _("Calls for practices"), read_unruled_calls),
    make_kind("practice-sheets", _("Bank of practices"), lambda _day: _read_standing(PracticeSheet)),
    make_kind(
        "diagnosis-areas",
        _("Diagnoses that it follows up on"),
        lambda _day: Area.objects.filter(
            diagnosis__state__in=(DiagnosisState.DRAFT, DiagnosisState.ASKING)
        ).select_related("diagnosis__jurisdiction"),
        describe=lambda one: make_item(one, f"{one.diagnosis}: {one.name}"),
    ),
    make_kind(
        "diagnosis-recommendations",
        _("Recommendations of diagnoses"),
        lambda _day: (
            Recommendation.objects.exclude(state__in=(Uptake.FULFILLED, Uptake.DECLINED))
            .exclude(diagnosis__state=DiagnosisState.WITHDRAWN)
            .select_related("diagnosis__jurisdiction")
        ),
        describe=lambda one: make_item(one, f"{one.diagnosis}: {one.topic}"),
    ),
    make_kind(
        "gatherings",
        _("Upcoming events and workshops"),
        lambda day: Gathering.objects.filter(
            Q(on__gte=day) | Q(~Q(precision="day"), on__year=day.year), state__in=(State.DRAFT, State.ANNOUNCED)
        ).select_related("jurisdiction"),
    ),
    make_kind(
        "gathering-tasks",
        _("Tasks and recommendations from events"),
        lambda _day: Lesson.objects.open().select_related("jurisdiction", "gathering__jurisdiction"),
        describe=_describe_task,
    ),
    make_kind(
        "clarity-surveys",
        _("Surveys of plain language"),
        lambda _day: ClaritySurvey.objects.filter(is_open=True).select_related("jurisdiction"),
    ),
    make_kind(
        "deliveries",
        _("Programmes whose deliveries are being confirmed"),
        lambda _day: Support.objects.filter(is_erased=False).select_related("jurisdiction"),
    ),
    make_kind(
        "documents",
        _("Documents that it writes"),
        lambda _day: Authorship.objects.select_related("document__jurisdiction"),
    ),
    make_kind("lab-programmes", _("Programmes of the lab"), lambda _day: _read_standing(Programme)),
    make_kind(
        "lab-pilots",
        _("Pilots that it adopted or was offered"),
        lambda _day: _read_standing(Handover).exclude(answer=Answer.DECLINED),
    ),
    make_kind("outreach-accounts", _("Official accounts"), lambda _day: _read_standing(Handle)),
    make_kind(
        "outreach-posts",
        _("Posts that have yet to go out"),
        lambda _day: _read_standing(Bulletin).filter(released_on=None),
    ),
)
