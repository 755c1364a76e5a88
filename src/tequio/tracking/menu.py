"""Where the pages of this app stand in the menu, and what officials can begin in it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.plans.models import ActionPlan
from tequio.plans.policies import can_manage_plans
from tequio.plans.vocab import State
from tequio.tracking import policies
from tequio.tracking.evaluations.policies import can_change_evaluation_rules
from tequio.web.navigation import MenuEntry, Section, Task, has_rows

_HAS_PLANS = has_rows(lambda: ActionPlan.objects.filter(state=State.PUBLISHED))
SECTIONS = (
    Section(
        MenuEntry.COMMITMENTS,
        _("What is late or unreported"),
        _("Which milestones are past their date, and who is responsible for each."),
        "atrasados",
        _HAS_PLANS,
        below=(
            Section(MenuEntry.COMMITMENTS, _("What has no evidence"), "", "sin-evidencia", _HAS_PLANS),
            Section(MenuEntry.COMMITMENTS, _("What passed its original date"), "", "fuera-de-fecha", _HAS_PLANS),
        ),
        site_route="/atrasados/",
        rank=1,
    ),
    Section(
        MenuEntry.COMMITMENTS,
        _("What changed"),
        _("Progress, evidence and new dates, day by day."),
        "que-cambio",
        _HAS_PLANS,
        below=(Section(MenuEntry.COMMITMENTS, _("Progress reports, with their notes"), "", "cambios", _HAS_PLANS),),
        site_route="/inicio/que-cambio/",
        rank=2,
    ),
    Section(
        MenuEntry.COMMITMENTS,
        _("Every plan"),
        _("The plans in force and the earlier ones, with their evaluations."),
        "planes",
        _HAS_PLANS,
        below=(
            Section(MenuEntry.COMMITMENTS, _("How progress is counted"), "", "reglas-de-seguimiento", _HAS_PLANS),
            Section(MenuEntry.COMMITMENTS, _("How commitments are evaluated"), "", "reglas-de-evaluacion", _HAS_PLANS),
        ),
        routes=("hitos", "importar", "revisiones", "revisar", "ogp"),
        rank=3,
    ),
    Section(
        MenuEntry.COMMITMENTS,
        _("Goals of the 2030 Agenda"),
        _("Which commitments contribute to each Sustainable Development Goal."),
        "agenda-2030",
        _HAS_PLANS,
    ),
)
TASKS = (
    Task(
        MenuEntry.COMMITMENTS,
        _("Report on a milestone"),
        "tracking:mine",
        lambda actor, place: actor.jurisdiction_id == place.pk and policies.can_report_together(actor),
        rank=1,
        is_in_place=False,
    ),
    Task(MenuEntry.COMMITMENTS, _("Review evidence"), "tracking:to_review", policies.can_open_review_queue, rank=1),
    Task(
        MenuEntry.COMMITMENTS,
        _("Open or close a reporting period"),
        "tracking:choose_periods",
        can_manage_plans,
        rank=1,
    ),
    Task(
        MenuEntry.ADMINISTRATION,
        _("Change the tracking rules"),
        "tracking:rules",
        policies.can_change_rules,
    ),
    Task(
        MenuEntry.ADMINISTRATION,
        _("Change the evaluation rules"),
        "tracking:evaluation_rules",
        can_change_evaluation_rules,
    ),
)
