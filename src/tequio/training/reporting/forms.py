"""What a workshop's report asks beside a gathering's, and which milestone it proves."""

from __future__ import annotations

from itertools import groupby
from operator import attrgetter
from typing import Any

from django import forms
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import CREDIT_LENGTH, Licence
from tequio.kit.actor import Actor
from tequio.plans.models import Milestone
from tequio.tracking.policies import can_submit_evidence
from tequio.tracking.vocab import NO_MILESTONE
from tequio.training.models import Workshop
from tequio.training.reporting import queries
from tequio.training.reporting.models import Report
from tequio.web.fields import NumberField, list_box
from tequio.web.forms import RefusableForm


def list_report_fields(workshop: Workshop) -> dict[str, forms.Field]:
    """Return the fields, filled in with what the door and the workshop know."""
    report, met = queries.report_of(workshop), workshop.gathering
    return {
        "parties": forms.CharField(
            label=_("Institutions that took part"),
            help_text=_("One on each line; no persons. Those noted at the door are here already: check them."),
            initial="" if met.is_reported else "\n".join(queries.offer_institutions(workshop)),
            widget=list_box(6),
            required=False,
        ),
        "credit": forms.CharField(
            label=_("Unit that writes the report"),
            initial=report.credit if report else workshop.facilitator or (met.convener or met.jurisdiction).name,
            max_length=CREDIT_LENGTH,
        ),
        "licence": forms.ChoiceField(
            label=_("Licence"), choices=Licence.choices, initial=report.licence if report else Licence.CC_BY
        ),
    }


class ProofForm(RefusableForm):
    """Which milestone a report proves; all else is known."""

    def __init__(self, data: Any, *, report: Report, actor: Actor) -> None:
        super().__init__(data)
        self.report, self.actor = report, actor
        self.milestones = {one.public_id: one for one in queries.milestones_to_prove(report.workshop)}
        self.obstacle = "" if self.milestones else NO_MILESTONE
        groups: list[Any] = [
            (commitment.title, [(one.public_id, Truncator(f"{one.label} {one}").chars(120)) for one in own])
            for commitment, own in groupby(self.milestones.values(), attrgetter("commitment"))
        ]
        self.fields["milestone"] = forms.ChoiceField(label=_("Milestone"), choices=[("", "—"), *groups])
        if any(one.target for one in self.milestones.values()):
            self.fields["value"] = NumberField(label=_("Value reached, if it has a numeric target"), required=False)

    def clean_milestone(self) -> Milestone:
        """Return the milestone, if this office answers for it."""
        chosen = self.milestones[self.cleaned_data["milestone"]]
        if not (allowed := can_submit_evidence(self.actor, chosen)):
            raise forms.ValidationError(str(allowed.reason))
        return chosen

    @property
    def arguments(self) -> dict[str, Any]:
        """The piece of evidence."""
        return self.cleaned_data | queries.describe_evidence(self.report, self.cleaned_data["milestone"])
