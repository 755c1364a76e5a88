"""What people say of a dataset, and what a place decides about its catalogue."""

from __future__ import annotations

import re
from datetime import date
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Dataset, Rules
from tequio.catalogue.vocab import (
    DEFAULT_MOST_MB,
    DESCRIBING,
    INCLUDING,
    LARGEST_MOST_MB,
    LONGEST_LINE,
    BySex,
    Frequency,
    Theme,
)
from tequio.files.vocab import OPEN_LICENCES, Licence
from tequio.kit.month import Precision, last_day
from tequio.kit.when import When
from tequio.people.models import Institution, Jurisdiction
from tequio.people.vocab import PriorityGroup
from tequio.web.fields import NumberField, WhenField
from tequio.web.forms import RefusableForm, reason_field

_LONGEST_TEXT = 5000
_LICENCES = [
    (_("Open licences"), [(one.value, one.label) for one in Licence if one in OPEN_LICENCES]),
    (_("Licences that are not open"), [(one.value, one.label) for one in Licence if one not in OPEN_LICENCES]),
]


def _ask_line(label: Any, help_text: Any, *, required: bool = False, **attrs: str) -> forms.CharField:
    widget = forms.TextInput(attrs=attrs)
    return forms.CharField(label=label, help_text=help_text, max_length=LONGEST_LINE, required=required, widget=widget)


def _ask_text(label: Any, help_text: Any, *, required: bool = False, rows: int = 2) -> forms.CharField:
    widget = forms.Textarea(attrs={"rows": rows})
    return forms.CharField(label=label, help_text=help_text, max_length=_LONGEST_TEXT, required=required, widget=widget)


def list_institutions(jurisdiction: Jurisdiction, chosen: int | None = None) -> QuerySet[Institution]:
    """Return the institutions that can publish a dataset in a place; the `chosen` one also if it has ended."""
    return Institution.objects.with_unlisted().existing(chosen).filter(jurisdiction=jurisdiction, merged_into=None)


class DatasetForm(RefusableForm):
    """What a dataset is (R120). Whoever works for one `institution` is not asked whose it is."""

    institution = forms.ModelChoiceField(
        Institution.objects.none(), label=_("Institution that publishes it"), empty_label=_("Choose one…")
    )
    title = _ask_line(_("Title"), _("As somebody would search for it: “Scholarships granted”."), required=True)
    description = _ask_text(
        _("What it holds"), _("Say what each row is, and what one can learn from it."), required=True, rows=3
    )
    theme = forms.ChoiceField(label=_("Topic"), choices=[("", _("Choose one…")), *Theme.choices])
    unit = _ask_line(_("Responsible unit"), _("A unit or department, never a person."), required=True)
    frequency = forms.ChoiceField(
        label=_("How often it will be updated"),
        help_text=_("If an update is overdue, everybody will see that."),
        choices=[("", _("Choose one…")), *Frequency.choices],
    )
    licence = forms.ChoiceField(label=_("Licence"), choices=_LICENCES, initial=Licence.CC_BY)
    by_sex = forms.ChoiceField(
        label=_("Does it distinguish between women and men?"), choices=BySex.choices, widget=forms.RadioSelect
    )
    sex_plan = _ask_text(
        _("What will be done to disaggregate it, and by when"),
        _("Only if it is about people and is not disaggregated by sex. If it cannot be, say why. This is public."),
    )
    keywords = forms.CharField(
        label=_("Keywords"),
        help_text=_("Other words people might search for, separated by commas."),
        max_length=_LONGEST_TEXT,
        required=False,
    )
    has_gender_focus = forms.BooleanField(label=_("It was made with a gender perspective"), required=False)
    groups = forms.MultipleChoiceField(
        label=_("Groups that it tells of"),
        help_text=_("Write any other group among the keywords."),
        choices=PriorityGroup.choices,
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )
    covers_from = WhenField(label=_("It covers from"), help_text=_("A year, a month or a day: 2023."), required=False)
    covers_to = WhenField(
        label=_("It covers until"), help_text=_("Leave it empty if it is ongoing."), is_end=True, required=False
    )
    territory = _ask_line(_("Territory that it covers"), _("The whole state, or some municipalities."))
    source = _ask_text(
        _("Where its figures come from"), _("For example, a register, a survey or a system, and who manages it.")
    )
    series = _ask_line(
        _("Series"),
        _("If there is a dataset like this for each year or area, choose their series or name a new one."),
        list="series",
        autocomplete="off",
    )

    def __init__(
        self,
        data: Any = None,
        *,
        jurisdiction: Jurisdiction,
        institution: Institution | None = None,
        dataset: Dataset | None = None,
        initial: dict[str, Any] | None = None,
    ) -> None:
        super().__init__(data, initial=(self.initial_of(dataset) if dataset else {}) | (initial or {}))
        self.own = institution
        self.fields["sex_plan"].is_needed = True  # type: ignore[attr-defined]
        if institution:
            del self.fields["institution"]
        else:
            found = list_institutions(jurisdiction, self.initial.get("institution"))
            self.fields["institution"].queryset = found  # type: ignore[attr-defined]
        if dataset:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=dataset.revision)
        if dataset and dataset.is_public:
            self.fields["reason"] = reason_field()

    @staticmethod
    def initial_of(dataset: Dataset) -> dict[str, Any]:
        """Return what the form shows of a dataset."""
        return {name: getattr(dataset, name) for name in (*DESCRIBING, *INCLUDING)} | {
            "institution": dataset.institution.current_id,
            "keywords": ", ".join(dataset.keywords),
            "covers_from": _shorten_day(dataset.covers_from, is_end=False),
            "covers_to": _shorten_day(dataset.covers_to, is_end=True),
            "series": str(dataset.series or ""),
        }

    @property
    def details(self) -> list[forms.BoundField]:
        """The fields that may be left empty, which the page folds away."""
        names = ("keywords", *INCLUDING, "covers_from", "covers_to", "territory", "source", "series")
        return [self[name] for name in names]

    @property
    def has_details(self) -> bool:
        """Whether any of those holds something."""
        return any(one.value() for one in self.details)

    def clean(self) -> dict[str, Any]:
        """Ask for the plan of a dataset about people that does not tell them apart (R127)."""
        said = self.cleaned_data
        if said.get("by_sex") == BySex.NO and said.get("sex_plan") == "":
            self.add_error("sex_plan", _("Say what will be done to disaggregate it, or why it cannot be."))
        return said

    @property
    def arguments(self) -> dict[str, Any]:
        """What is said of it and whose it is; of one that is there already, which revision changes and why."""
        said = self.cleaned_data
        values = {name: said[name] for name in (*DESCRIBING, *INCLUDING, "series")} | {
            "keywords": re.split("[,;]", said["keywords"]),
            "covers_from": said["covers_from"] and said["covers_from"].on,
            "covers_to": said["covers_to"] and said["covers_to"].last,
        }
        more: dict[str, Any] = {name: said[name] for name in ("revision", "reason") if name in said}
        return {"values": values, "institution": self.own or said["institution"], **more}


class RulesForm(RefusableForm):
    """What a place decides about its catalogue."""

    most_mb = NumberField(
        label=_("Largest file of a dataset, in megabytes"),
        min_value=1,
        max_value=LARGEST_MOST_MB,
        is_whole=True,
    )

    def __init__(self, data: Any = None, *, rules: Rules) -> None:
        super().__init__(data, initial={"most_mb": rules.most_mb})
        says = _("%(default)s unless you say otherwise. Before you raise it, ask whether the server has room.")
        self.fields["most_mb"].help_text = says % {"default": DEFAULT_MOST_MB}


def _shorten_day(day: date | None, *, is_end: bool) -> When | None:
    """Return a day as the year or the month that it begins or ends, as somebody probably typed it."""
    if day is None:
        return None
    if day != (last_day(day.year, day.month) if is_end else day.replace(day=1)):
        return When(day, Precision.DAY)
    return When(day, Precision.YEAR if day.month == (12 if is_end else 1) else Precision.MONTH)
