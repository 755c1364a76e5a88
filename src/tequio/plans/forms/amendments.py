"""What an amendment asks: its reason, the session where one must be named, and what its kind needs."""

from __future__ import annotations

from collections.abc import Mapping
from difflib import SequenceMatcher
from functools import partial
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _

from tequio.kit.days import write_day
from tequio.people.queries import InstitutionNames
from tequio.plans import checks, queries
from tequio.plans.forms.fields import Plain, clean_dates
from tequio.plans.forms.steps import StepRow
from tequio.plans.models import Commitment, Milestone
from tequio.plans.queries.moves import LONGEST_REFERENCE
from tequio.plans.queries.tables import format_number
from tequio.plans.vocab import AmendmentKind, AmendmentRule
from tequio.web.fields import NumberField, WhenField
from tequio.web.forms import reason_field

PARTS = 4  # into which a milestone is split at once; each can be split again


class AmendmentForm(Plain):
    """Why, and who approved it: all that dropping or restoring needs."""

    def __init__(
        self, data: QueryDict | None, *, commitment: Commitment, milestone: Milestone | None, **more: Any
    ) -> None:
        super().__init__(data, **more)
        self.commitment, self.milestone = commitment, milestone
        self.add_own_fields()
        self.fields["reason"] = reason_field()
        if (rule := queries.amendment_rule_of(commitment)) != AmendmentRule.VOTED:
            self.fields["reference"] = forms.CharField(
                label=_("Session or agreement that approves it"),
                help_text=_("Its number and date."),
                max_length=LONGEST_REFERENCE,
                required=rule == AmendmentRule.CITED,
            )

    def add_own_fields(self) -> None:
        """Ask what this kind needs, before the reason."""

    @property
    def arguments(self) -> dict[str, Any]:
        """What amend_commitment is given besides the kind."""
        said = {name: self.cleaned_data.get(name, "") for name in ("reason", "reference")}
        return said | {"commitment": self.commitment, "milestone": self.milestone}


class AddForm(AmendmentForm, StepRow):
    """One more milestone, and after which it stands."""

    def add_own_fields(self) -> None:
        """Ask its place and its target too; whoever is not named is the one who answers above it."""
        leaves = {one.public_id: one for one in self.commitment.milestones.all()}
        self.fields["end"].required = True
        for name in ("start", "name", "means"):
            self.fields[name].is_needed = False  # type: ignore[attr-defined]
        self.fields["name"].help_text = _("An institution. If you name none, whoever answers for the commitment.")
        del self.fields["name"].widget.attrs["list"]  # this page has no list of names: the form asks which is meant
        self.fields["end"].help_text = _("A month runs to its last day. For example, 06/2023.")
        self.fields["target"] = _target_field(_("Target, as a number"))
        self.fields["unit"] = forms.CharField(label=_("Unit of the target"), max_length=80, required=False)
        self.fields["after"] = forms.TypedChoiceField(
            label=_("It goes after"),
            help_text=_("It stands under the same key action or heading as that one."),
            choices=[(key, f"{one.label} {one.short}".strip()) for key, one in leaves.items()],
            coerce=leaves.__getitem__,
            initial=next(reversed(leaves), None),
        )

    def clean(self) -> dict[str, Any]:
        """Ask about what would stay for good: an end after the commitment's, or a milestone that is there already."""
        values = super().clean()
        due = self.commitment.ends_on or self.commitment.plan.ends_on
        if (end := Milestone(end=values["end"], precision=values.get("precision", "")).ends_on) and end > due:
            asked = _("It would end on %(day)s, but the commitment ends on %(due)s. That stays its original date.")
            said = {"day": write_day(end), "due": write_day(due)}
            self.ask_first(asked % said, _("Keep %(day)s as the last day") % said)
        if twin := self._find_twin(values.get("title", "")):
            asked = _("There is a milestone “%(title)s” already. To correct its words, go to its page instead.")
            self.ask_first(asked % {"title": twin.short}, _("Add another one all the same"))
        return values

    def _find_twin(self, title: str) -> Milestone | None:
        """Return a milestone that says nearly the same: whoever goes back to mend a letter would add a second."""
        likeness = partial(SequenceMatcher, None, title.casefold())
        return next(
            (one for one in self.commitment.milestones.all() if likeness(one.title.casefold()).ratio() > 0.9), None
        )

    @property
    def arguments(self) -> dict[str, Any]:
        """The new milestone too."""
        return super().arguments | {"milestone": self.cleaned_data["after"], "steps": [self.cleaned_data]}


class SplitForm(AmendmentForm):
    """The parts that take the place of a milestone."""

    def add_own_fields(self) -> None:
        """Ask for each part what will be done, by when and, of a number, how much."""
        for number in range(1, PARTS + 1):
            said = {"n": number}
            self.fields[f"title{number}"] = forms.CharField(
                label=_("Part %(n)s: what will be done") % said,
                widget=forms.Textarea(attrs={"rows": 2}),
                required=number <= 2,
            )
            self.fields[f"end{number}"] = WhenField(
                label=_("Part %(n)s: by when, if it is earlier") % said, is_end=True, required=False
            )
            if self.milestone and self.milestone.target:
                label = _("Part %(n)s: how much of the target") % said
                self.fields[f"target{number}"] = _target_field(label, required=number <= 2)

    def clean(self) -> dict[str, Any]:
        values: dict[str, Any] = super().clean() or {}
        for number in range(3, PARTS + 1):
            if not values.get(f"title{number}") and (values.get(f"end{number}") or values.get(f"target{number}")):
                self.add_error(f"title{number}", _("Write at least a few words here."))
        return values

    @property
    def arguments(self) -> dict[str, Any]:
        """The parts that were written too."""
        said = self.cleaned_data
        steps = [
            {"title": said[f"title{n}"], "target": said.get(f"target{n}"), **clean_dates({"end": said[f"end{n}"]})}
            for n in range(1, PARTS + 1)
            if said[f"title{n}"]
        ]
        return super().arguments | {"steps": steps}


class WeightsForm(AmendmentForm):
    """The weight of every key action and milestone."""

    def add_own_fields(self) -> None:
        """Ask each weight, and say before each set what it must add up to."""
        self.urns: dict[str, str] = {}
        for name, parts in checks.sibling_sets(self.commitment):
            rule = _("The weights of %(name)s add up to 100. Leave them all empty to count them alike.")
            for part in parts:
                self.urns[f"weight_{part.public_id}"] = part.urn
                field: Any = NumberField(
                    label=f"{part.label} {part.title} (%)".strip(),
                    help_text=rule % {"name": name} if part == parts[0] else "",
                    initial=part.weight and format_number(part.weight),
                    max_digits=6,
                    decimal_places=3,
                    signs="%",
                    required=False,
                )
                field.is_needed = True
                self.fields[f"weight_{part.public_id}"] = field

    @property
    def arguments(self) -> dict[str, Any]:
        """The weights by urn too."""
        return super().arguments | {"weights": {urn: self.cleaned_data[name] for name, urn in self.urns.items()}}


_FORMS: Mapping[str, type[AmendmentForm]] = {AmendmentKind.SPLIT: SplitForm, AmendmentKind.REWEIGH: WeightsForm}


def build_amendment_form(
    kind: str, data: QueryDict | None, commitment: Commitment, milestone: Milestone | None
) -> AmendmentForm:
    """Return the form of a kind of amendment."""
    if kind == AmendmentKind.ADD:
        directory = InstitutionNames(commitment.plan.jurisdiction)
        return AddForm(data, commitment=commitment, milestone=milestone, directory=directory)
    return _FORMS.get(kind, AmendmentForm)(data, commitment=commitment, milestone=milestone)


def _target_field(label: Any, *, required: bool = False) -> NumberField:
    return NumberField(label=label, max_digits=14, decimal_places=2, min_value=0, required=required)


class AmendmentRuleForm(Plain):
    """Who approves amendments from now on, and why."""

    rule = forms.ChoiceField(
        label=_("Who approves an amendment"),
        help_text=_("Adding, splitting or dropping a milestone of a published commitment, or changing its weights."),
        choices=AmendmentRule.choices,
        widget=forms.RadioSelect,
    )
    reason = reason_field()
