"""What people write about publication plans."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.dates import MONTHS
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Dataset
from tequio.catalogue.planning import queries
from tequio.catalogue.planning.models import PlanLine, PublicationPlan
from tequio.catalogue.planning.vocab import Start
from tequio.catalogue.queries.datasets import of_institution
from tequio.catalogue.vocab import LONGEST_LINE, Frequency
from tequio.people.models import Institution
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import RefusableForm, reason_field


class PlanForm(RefusableForm):
    """Whose plan it is, for which year, and what it begins with."""

    institution = forms.ModelChoiceField(Institution.objects.none(), label=_("Institution"), empty_label=None)
    year = NumberField(label=_("Year"), is_whole=True)
    start = forms.ChoiceField(label=_("Which datasets it begins with"), choices=Start.choices, widget=forms.RadioSelect)

    def __init__(self, data: Any = None, *, officer: Officer, year: int) -> None:
        own = PublicationPlan.objects.filter(of_institution(officer.institution_id), withdrawal="")
        years = set(own.values_list("year", flat=True))
        said = {"year": year + 1 if year in years else year, "start": Start.LAST if years else Start.DATASETS}
        super().__init__(data, initial=said | {"institution": officer.institution_id})
        bodies = Institution.objects.listed().existing().filter(jurisdiction=officer.jurisdiction_id, merged_into=None)
        if not coordinates(officer, officer.jurisdiction_id):
            bodies = bodies.filter(pk=officer.institution_id)
        self.fields["institution"].queryset = bodies  # type: ignore[attr-defined]


class RemoveLineForm(RefusableForm):
    """Why a line leaves a plan, if that is public."""

    def __init__(self, data: Any = None, *, plan: PublicationPlan) -> None:
        super().__init__(data)
        if plan.is_public:
            self.fields["reason"] = reason_field()


class LineForm(RefusableForm):
    """A dataset of a plan."""

    NEEDED = ("title",)

    dataset = forms.ModelChoiceField(
        Dataset.objects.none(), label=_("Dataset"), empty_label=_("It is not on this site yet"), required=False
    )
    title = forms.CharField(
        label=_("Its name in the plan"),
        help_text=_("Leave it empty to use the title of the dataset that you chose."),
        max_length=LONGEST_LINE,
        required=False,
    )
    due_on = forms.DateField(label=_("Committed date"), widget=DayInput)
    frequency = forms.ChoiceField(label=_("Update period"), choices=Frequency.choices, initial=Frequency.YEARLY)
    grounds = forms.CharField(
        label=_("Grounds for the period"),
        help_text=_("The rule or reason behind that period."),
        widget=forms.Textarea(attrs={"rows": 2}),
        max_length=1000,
        required=False,
    )

    def __init__(self, data: Any = None, *, plan: PublicationPlan, line: PlanLine | None = None) -> None:
        super().__init__(data, initial={name: getattr(line, name) for name in self.base_fields} if line else None)
        own = Dataset.objects.filter(pk=line.dataset_id) if line and line.dataset_id else Dataset.objects.none()
        self.fields["dataset"].queryset = queries.datasets_to_plan(plan.answerer) | own  # type: ignore[attr-defined]
        if line:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=line.revision)
        if plan.is_public:
            self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        """What the line says; which revision changes, and why."""
        values = self.cleaned_data
        return {"values": values} | {name: values[name] for name in ("revision", "reason") if name in values}


class DeadlineForm(RefusableForm):
    """By which day of each year plans are due."""

    day = NumberField(label=_("Day"), min_value=1, max_value=31, is_whole=True)
    month = forms.TypedChoiceField(label=_("Month"), choices=list(MONTHS.items()), coerce=int)
