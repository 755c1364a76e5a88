"""Which account did what an office says in following a plan."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.db.models import Model
from django.utils.translation import gettext_lazy as _

from tequio.kit.personal import PersonalData, Table
from tequio.people.models import User
from tequio.tracking.evaluations.models import Evaluator
from tequio.tracking.formats.models import FormatEvidence
from tequio.tracking.models import (
    Assessment,
    AssessmentReply,
    Evidence,
    MoveProposal,
    PeriodReport,
    Review,
    StatusChange,
)

_PIECE = {"title": _("Title"), "credit": _("Whose work it is")}


def _describe_acts(model: type[Model], columns: Mapping[str, Any], account: str = "person") -> Table:
    return Table(model, columns, (account,), parent=account)


# Nothing is erased while the account lives: without the tie, its owner could review her own work.
REGISTER = (
    PersonalData(
        "progress-reports",
        _("Reports, evidence and reviews made in a role"),
        whose=_("Whoever reports on a plan, or reviews it, for an institution."),
        what=_("Which account did each thing, and what it wrote."),
        purpose=_("To keep anybody from reviewing their own work."),
        period=_("The tie to your account is erased when you delete the account."),
        public=_("The role, the institution and what it reported; never the account."),
        stays=_("What you did in a role stays with that role, because the institution answers for it."),
        tables=(
            Table(User, addresses=("tenures__user__email",)),  # only an account that holds a role, or held one
            _describe_acts(StatusChange, {"note": _("Note")}),
            _describe_acts(Evidence, _PIECE, "submitted_by"),
            _describe_acts(FormatEvidence, _PIECE, "submitted_by"),
            _describe_acts(Review, {"reason": _("Reason")}),
            _describe_acts(MoveProposal, {"reason": _("Reason")}),
            _describe_acts(PeriodReport, {"summary": _("In a few words")}),
            _describe_acts(Assessment, {"explanation": _("Reason")}),
            _describe_acts(AssessmentReply, {"text": _("Text")}),
            _describe_acts(Evaluator, {"comment": _("Comment")}),
        ),
        is_duty=True,
    ),
)
