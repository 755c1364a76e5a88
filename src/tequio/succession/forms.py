"""The three steps of a succession, and the correction of its decree."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.kit.text import tidy
from tequio.people.models import Institution
from tequio.people.queries import institution_called, names_person
from tequio.people.vocab import Sector
from tequio.succession.holdings import Lot
from tequio.succession.models import Succession
from tequio.succession.vocab import CITATION, MOST_SUCCESSORS, SuccessionState
from tequio.web.fields import DayInput, list_box
from tequio.web.forms import RefusableForm, reason_field

_NAME_LENGTH = 200


class _DecreeForm(RefusableForm):
    """How a decree is cited."""

    NEEDED: tuple[str, ...] = ("decree_url", "upload")
    decree_title = forms.CharField(label=_("Title of the decree"), max_length=600, widget=list_box(3))
    gazette = forms.CharField(
        label=_("Gazette that published it"), help_text=_("With its number and section, if it has any."), max_length=200
    )
    published_on = forms.DateField(label=_("Day on which it was published"), widget=DayInput)
    decree_url = forms.URLField(
        label=_("Address of the decree"),
        help_text=_("Give a link to the decree, its file, or both."),
        max_length=500,
        required=False,
        assume_scheme="https",
    )
    upload = forms.FileField(label=_("File of the decree"), required=False)
    drops_file = forms.BooleanField(required=False)
    note = forms.CharField(
        label=_("Public note"),
        help_text=_("What else people should know: the article that says it, or where their procedures go on."),
        widget=forms.Textarea(attrs={"rows": 3}),
        max_length=2000,
        required=False,
    )

    def __init__(self, data: Any, files: Any, *, succession: Succession | None) -> None:
        super().__init__(data, files or None, initial={name: getattr(succession, name, None) for name in CITATION})
        if succession and succession.decree_file and not succession.is_withdrawn:  # one called off keeps its file
            self.fields["drops_file"].label = _("Remove the file “%(name)s”") % {"name": succession.decree_file.name}
        else:
            del self.fields["drops_file"]
        if files:  # only seen if the form comes back
            self.fields["upload"].help_text = _("Files have to be chosen again.")

    @property
    def decree_fields(self) -> list[Any]:
        """The fields of the citation."""
        return [self[name] for name in _DecreeForm.base_fields if name in self.fields]


class CorrectionForm(_DecreeForm):
    """The citation of a public succession, its day while it is only announced, and why they change."""

    ends_on = forms.DateField(label=_("First day on which it no longer exists"), widget=DayInput, required=False)
    reason = reason_field()
    NEEDED = (*_DecreeForm.NEEDED, "ends_on")

    def __init__(self, data: Any, files: Any, *, succession: Succession) -> None:
        super().__init__(data, files, succession=succession)
        self.initial = {**self.initial, "ends_on": succession.ends_on}
        if succession.state != SuccessionState.ANNOUNCED:
            del self.fields["ends_on"]

    @property
    def arguments(self) -> dict[str, Any]:
        """The citation, the day and the reason."""
        said = self.cleaned_data
        return {"decree": said, "ends_on": said.get("ends_on"), "reason": said["reason"]}


class SuccessionForm(_DecreeForm):
    """The decree, the day and the successors."""

    ends_on = forms.DateField(
        label=_("First day on which it no longer exists"),
        help_text=_(
            "If the date is in the future, the succession is announced and takes effect automatically that day."
        ),
        widget=DayInput,
    )
    successor = forms.ChoiceField(
        label=_("Main successor"),
        help_text=_("It is responsible for everything that you do not assign to another."),
        required=False,
    )
    name = forms.CharField(label=_("If it is not on the list, its name"), max_length=_NAME_LENGTH, required=False)
    others = forms.MultipleChoiceField(label=_("Other successors"), widget=forms.CheckboxSelectMultiple, required=False)
    other_names = forms.CharField(
        label=_("Others that are not on the list, one on each line"),
        widget=list_box(3),
        max_length=4000,
        required=False,
    )
    sector = forms.ChoiceField(label=_("Sector of the new ones"), choices=Sector.choices, initial=Sector.GOVERNMENT)

    def __init__(self, data: Any, files: Any, *, institution: Institution, succession: Succession | None) -> None:
        super().__init__(data, files, succession=succession)
        self.place = institution.jurisdiction
        rows = Institution.objects.with_unlisted().filter(jurisdiction=self.place, merged_into=None, ended_on=None)
        self.bodies = {one.public_id: one for one in rows.exclude(pk=institution.pk)}
        fields: dict[str, Any] = self.fields
        fields["others"].choices = [(key, one.name) for key, one in self.bodies.items()]
        fields["successor"].choices = [("", _("Choose one…")), *fields["others"].choices]
        fields["successor"].is_needed = True
        if succession:
            main, *others = (one.current.public_id for one in succession.successors)
            self.initial = {**self.initial, "ends_on": succession.ends_on, "successor": main, "others": others}

    def clean_name(self) -> str:
        """Return the name of a new main successor."""
        return self._check_name(self.cleaned_data["name"])

    def clean_other_names(self) -> list[str]:
        """Return the name on each line."""
        lines = [line for line in self.cleaned_data["other_names"].splitlines() if tidy(line)]
        if len(lines) >= MOST_SUCCESSORS:
            raise forms.ValidationError(_("Name one successor, or up to %(most)s.") % {"most": MOST_SUCCESSORS})
        return [self._check_name(line) for line in lines]

    def clean(self) -> dict[str, Any]:
        """Ask for one main successor."""
        said = self.cleaned_data
        if {"successor", "name"} <= said.keys() and bool(said["successor"]) == bool(said["name"]):
            self.add_error("successor", _("Choose it from the list, or write its name: one of the two."))
        return said

    @property
    def arguments(self) -> dict[str, Any]:
        """The citation, the day, and the successors with the main one first."""
        said = self.cleaned_data
        heirs = [said["name"] or self.bodies[said["successor"]], *(self.bodies[key] for key in said["others"])]
        return {
            "decree": said,
            "ends_on": said["ends_on"],
            "successors": heirs + said["other_names"],
            "sector": said["sector"],
        }

    def _check_name(self, name: str) -> str:
        if len(name) > _NAME_LENGTH or (names_person(name) and not institution_called(self.place, name)):
            why = _("“%(name)s” does not read like an institution. If it is one, add it to the directory first.")
            raise forms.ValidationError(why % {"name": name})
        return tidy(name)


class AllotmentForm(RefusableForm):
    """Who gets each kind, and each thing that goes another way. With one successor there is nothing to choose."""

    def __init__(self, data: Any, *, succession: Succession, lots: Sequence[Lot]) -> None:
        super().__init__(data, initial=succession.choices)
        main, *others = [(one.public_id, one.name) for one in succession.successors]
        self.lots = lots
        for lot in lots if others else ():
            self._offer(lot.kind.code, _("Who gets these"), [("", main[1]), *others])
            self._offer(lot.name, lot.item.title, [("", _("Like the rest of its kind")), main, *others])

    def _offer(self, name: str, label: Any, choices: list[tuple[str, Any]]) -> None:
        field: Any = forms.ChoiceField(label=label, choices=choices, required=False)
        field.is_needed = True
        self.fields[name] = field

    @property
    def rows(self) -> list[dict[str, Any]]:
        """Each thing, with its field and that of its kind, if there is a choice."""
        bound = {one.name: one for one in self}
        return [
            {"kind": lot.kind, "item": lot.item, "field": bound.get(lot.name), "of_kind": bound.get(lot.kind.code)}
            for lot in self.lots
        ]

    @property
    def arguments(self) -> dict[str, Any]:
        """What was chosen on the page that was sent."""
        return {"choices": {name: heir for name, heir in self.cleaned_data.items() if name in self.data}}


class ConfirmationForm(RefusableForm):
    """That the review was read, and which."""

    seen = forms.CharField(required=False)
    is_sure = forms.BooleanField(
        label=_("I checked the day and the successors. Once in effect, this cannot be undone.")
    )

    @property
    def arguments(self) -> dict[str, Any]:
        """The fingerprint of what was read."""
        return {"seen": self.cleaned_data["seen"]}
