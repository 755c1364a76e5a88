"""What the coordination, whoever proposed and the seats write."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.consultations.selection import queries, vocab
from tequio.consultations.selection.models import Committee
from tequio.kit.canonical import encode_document
from tequio.kit.criteria import LONGEST_CRITERION, MOST_CRITERIA
from tequio.people.models import Jurisdiction
from tequio.web.fields import NumberField, list_box, read_criteria
from tequio.web.forms import PublicForm, RefusableForm


class SeatsField(forms.ModelMultipleChoiceField):  # type: ignore[type-arg]
    """Offices, each with its institution."""

    def label_from_instance(self, obj: Any) -> str:
        return str(obj.full_title)


class CommitteeForm(RefusableForm):
    """Seat a committee."""

    seats = SeatsField(
        None, label=_("Roles on the committee"), to_field_name="public_id", widget=forms.CheckboxSelectMultiple
    )
    criteria = forms.CharField(
        label=_("Criteria and their weights"),
        help_text=_("One on each line, with its weight after a colon. They are fixed when the first score is given."),
        max_length=MOST_CRITERIA * LONGEST_CRITERION * 2,
        widget=list_box(12),
    )
    places = NumberField(label=_("How many proposals are selected"), is_whole=True)

    def __init__(self, data: Any, *, place: Jurisdiction, committee: Committee | None) -> None:
        criteria = committee.criteria if committee else [{"name": one, "weight": 1} for one in vocab.DEFAULT_CRITERIA]
        initial: dict[str, Any] = {"criteria": "\n".join(f"{one['name']}: {one['weight']}" for one in criteria)}
        if committee:
            initial |= {"places": committee.places, "seats": list(committee.seats.all())}
        super().__init__(data, initial=initial)
        seated = Q(pk__in=[one.pk for one in initial.get("seats", ())])
        offered = queries.offer_seats(place).filter(seated | Q(institution__ended_on=None))
        self.fields["seats"].queryset = offered  # type: ignore[attr-defined]

    def clean_criteria(self) -> list[tuple[str, int]]:
        """Read its lines."""
        return read_criteria(self.cleaned_data["criteria"])


class GuardedForm(RefusableForm):
    """A form that knows what its page showed, and is refused once, with all that was typed, if that changed."""

    seen = forms.CharField(widget=forms.HiddenInput)
    changed: Any = _("The criteria changed meanwhile: look at them again.")

    def __init__(self, data: Any, *, shown: Any) -> None:
        mark = encode_document(shown)[1]
        self.is_stale = data is not None and data.get("seen", mark) != mark
        super().__init__(None if data is None else data.dict() | {"seen": mark}, initial={"seen": mark})

    def clean(self) -> None:
        if self.is_stale:
            raise forms.ValidationError(self.changed)


class DossierForm(GuardedForm, PublicForm):
    """Say something to each criterion."""

    SHOWS_SAVED = True

    def __init__(self, data: Any, *, committee: Committee, said: Mapping[str, str]) -> None:
        super().__init__(data, shown=committee.names)
        self.names = {f"c{number}": name for number, name in enumerate(committee.names, start=1)}
        for key, name in self.names.items():
            box = forms.Textarea(attrs={"rows": 3})
            most = vocab.LONGEST_STATEMENT * 2  # the action counts characters as the page does
            self.fields[key] = forms.CharField(label=name, initial=said.get(name), max_length=most, widget=box)

    @property
    def arguments(self) -> dict[str, Any]:
        """What was said, by criterion."""
        return {"statements": {name: self.cleaned_data[key] for key, name in self.names.items()}}


class MarksForm(GuardedForm):
    """Give a mark for each criterion."""

    def __init__(self, data: Any, *, committee: Committee, marks: Sequence[int]) -> None:
        super().__init__(data, shown=committee.names)
        self.names = {f"c{number}": name for number, name in enumerate(committee.names, start=1)}
        self.initial = {**self.initial, **dict(zip(self.names, marks, strict=False))}
        choices = [("", "—"), *((str(mark), str(mark)) for mark in range(vocab.BEST_MARK + 1))]
        for key, name in self.names.items():
            label = _("Mark for “%(name)s”") % {"name": name}
            self.fields[key] = forms.TypedChoiceField(label=label, choices=choices, coerce=int)

    @property
    def arguments(self) -> dict[str, Any]:
        """The marks, by criterion."""
        return {"marks": {name: self.cleaned_data[key] for key, name in self.names.items()}}


class RulingForm(GuardedForm):
    """Give the reasons of a ruling."""

    reasons = forms.CharField(
        label=_("The committee's reasons"),
        help_text=_("Why these, and why not the others. It is public for ever: name proposals by their number."),
        widget=forms.Textarea(attrs={"rows": 8}),
        max_length=vocab.LONGEST_REASONS * 2,
    )
    changed = _("The scores changed meanwhile: read the ranking again before you publish it.")
