"""What people write about the data of a place, and about those that they want."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from django import forms
from django.db.models import Q, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory import imports
from tequio.catalogue.inventory.models import Appraisal, Holding, Line, Want
from tequio.catalogue.inventory.vocab import CHECKS, LONGEST_TEXT, LONGEST_WANT, MOST_MB, Outcome, Result
from tequio.catalogue.models import Dataset
from tequio.catalogue.policies.datasets import can_open_data
from tequio.catalogue.vocab import State
from tequio.files import queries as files
from tequio.kit.canonical import hash_text
from tequio.people.models import Institution, Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import InstitutionNames
from tequio.web.fields import DayInput
from tequio.web.forms import RefusableForm, TrappedForm, reason_field

MOST_PROBLEMS = 20
_CHOOSE = _("Choose one…")


def _institutions_of(place: Jurisdiction, named: int | None = None) -> QuerySet[Institution]:
    return Institution.objects.listed().existing(named).filter(jurisdiction=place, merged_into=None)


def _own_institutions(actor: Any, place: Jurisdiction, named: int | None = None) -> QuerySet[Institution]:
    found = _institutions_of(place, named)
    return found if coordinates(actor, place) else found.filter(pk=actor.institution_id)


def _datasets_of(place: Jurisdiction, chosen: int | None) -> QuerySet[Dataset]:
    found = Dataset.objects.filter(Q(state=State.PUBLISHED) | Q(pk=chosen), jurisdiction=place)
    return found.only("title").order_by("title")


class LineForm(RefusableForm):
    """A line of any kind, by the fields of its table."""

    def __init__(self, data: Any, *, line: Line, actor: Any) -> None:
        super().__init__(data)
        self.line = line
        self.fields |= dict(self.build_fields(actor))
        if line.pk:
            self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=line.revision)
        if line.is_public:
            self.fields["reason"] = reason_field()

    def build_fields(self, actor: Any) -> Iterator[tuple[str, forms.Field]]:
        """Yield what is filled in, with what the line says now."""
        line, place = self.line, self.line.jurisdiction
        for name in line.TOLD:
            column: Any = line._meta.get_field(name)
            one = column.formfield(initial=getattr(line, column.attname))
            if name == "institution":
                one.initial = named = one.initial and getattr(line, name).current_id
                is_own = isinstance(line, Holding)
                one.queryset = _own_institutions(actor, place, named) if is_own else _institutions_of(place, named)
                one.empty_label = _CHOOSE if one.required else _("Nobody yet")
            elif name == "dataset":
                one.queryset, one.empty_label = _datasets_of(place, one.initial), _("They are not open yet")
            elif column.choices:
                one.choices = [("", _CHOOSE), *column.choices]
            elif isinstance(one, forms.DateField):
                one.widget = DayInput()
            elif isinstance(one.widget, forms.Textarea):
                one.widget.attrs["rows"] = 3
            yield name, one

    def gather_values(self) -> dict[str, Any]:
        """Return what the line is to say."""
        return {name: self.cleaned_data[name] for name in self.line.TOLD}

    @property
    def arguments(self) -> dict[str, Any]:
        """What it says; of one that is there already, which revision changes and why."""
        more = {name: value for name, value in self.cleaned_data.items() if name in ("revision", "reason")}
        return {"values": self.gather_values(), **more}


class AppraisalForm(LineForm):
    """A result for each quality, and the issue where there is one."""

    line: Appraisal

    def build_fields(self, actor: Any) -> Iterator[tuple[str, forms.Field]]:
        """Yield two fields for each check."""
        before = {one["check"]: one for one in self.line.checks}
        for name, (label, question) in CHECKS.items():
            found = before.get(name, {})
            result = forms.ChoiceField(
                label=label, help_text=question, choices=Result.choices, widget=forms.RadioSelect
            )
            issue = forms.CharField(
                label=_("%(name)s: if it is not fully met, what is the problem?") % {"name": label},
                required=False,
                max_length=LONGEST_TEXT,
                widget=forms.Textarea(attrs={"rows": 2}),
            )
            issue.is_needed = True  # type: ignore[attr-defined]
            result.initial, issue.initial = found.get("result"), found.get("issue")
            yield from ((name, result), (f"{name}_issue", issue))

    def gather_values(self) -> dict[str, Any]:
        """Return what was found, in which version and by whom."""
        checks = {name: (self.cleaned_data[name], self.cleaned_data[f"{name}_issue"]) for name in CHECKS}
        return {"version": self.line.version, "institution": self.line.institution, "checks": checks}


class DraftsForm(RefusableForm):
    """Yes to some drafts, as they stood when they were named: none that came or changed since goes unseen."""

    seen = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, data: Any, *, drafts: Sequence[Line]) -> None:
        self.mark = hash_text(" ".join(f"{one.public_id}.{one.revision}" for one in drafts))
        super().__init__(data, initial={"seen": self.mark})

    def clean(self) -> None:
        """Refuse once, and ask again about the drafts as they stand."""
        if self.cleaned_data.get("seen") != self.mark:
            self.data = {"seen": self.mark}
            raise forms.ValidationError(_("The drafts changed meanwhile: look at them again before you go on."))

    @property
    def arguments(self) -> dict[str, Any]:
        """Nothing."""
        return {}


class SheetForm(RefusableForm):
    """A spreadsheet with the lines of an inventory."""

    file = forms.FileField(
        label=_("The spreadsheet"),
        help_text=_(
            "Excel, OpenDocument or CSV, with the headings Dataset, Institution, Description, Exists, "
            "Format and Quality, or some like them. Only the first is needed; other columns are not read."
        ),
    )
    institution = forms.ModelChoiceField(
        Institution.objects.none(), label=_("Institution, where the file names none"), empty_label=_CHOOSE
    )

    def __init__(self, data: Any, sent: Any, *, place: Jurisdiction, actor: Any) -> None:
        super().__init__(data, sent, initial={} if coordinates(actor, place) else {"institution": actor.institution_id})
        self.place, self.actor, self.sheet = place, actor, imports.Sheet()
        chosen: Any = self.fields["institution"]
        chosen.queryset, chosen.required = _own_institutions(actor, place), False

    def clean(self) -> None:
        """Read the file, and say all that is wrong in it."""
        upload = self.cleaned_data.get("file")
        if self.errors or upload is None:
            return
        if upload.size > MOST_MB * 1_000_000:
            said = _("It is larger than %(most)s MB. Upload only the list of your data, not the data themselves.")
            raise forms.ValidationError({"file": said % {"most": MOST_MB}})
        allowed = partial(can_open_data, self.actor)
        bodies = imports.Bodies(InstitutionNames(self.place), self.cleaned_data["institution"], allowed)
        with TemporaryDirectory(dir=files.incoming_folder()) as folder:
            (path := Path(folder, "inventario")).write_bytes(upload.read())
            self.sheet = imports.read_inventory(path, bodies)
        for problem in self.sheet.problems[:MOST_PROBLEMS]:
            self.add_error(None, problem)
        if (more := len(self.sheet.problems) - MOST_PROBLEMS) > 0:
            self.add_error(None, _("Other problems: %(n)s.") % {"n": more})

    @property
    def arguments(self) -> dict[str, Any]:
        """The lines of the file."""
        return {"rows": self.sheet.rows}


class WantForm(TrappedForm):
    """Which data somebody wants. It asks for no name; whoever fills `website` is no person."""

    title = forms.CharField(label=_("Which data do you need?"), max_length=LONGEST_WANT)
    purpose = forms.CharField(
        label=_("What would they be used for?"),
        help_text=_("It is published as you write it: leave out personal data, yours and others'."),
        required=False,
        max_length=LONGEST_TEXT,
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    institution = forms.ModelChoiceField(
        Institution.objects.none(), label=_("Who should have them?"), empty_label=_("I do not know"), required=False
    )
    email = forms.EmailField(
        label=_("Your email"),
        required=False,
        help_text=_("Only to send you the answer. It is never shown, and it is deleted some days after the answer."),
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )

    def __init__(self, data: Any, *, place: Jurisdiction, title: str) -> None:
        super().__init__(data, initial={"title": title})
        self.fields["institution"].queryset = _institutions_of(place)  # type: ignore[attr-defined]


class AddressForm(RefusableForm):
    """Who answers a want."""

    institution = forms.ModelChoiceField(Institution.objects.none(), label=_("Institution"), empty_label=_CHOOSE)

    def __init__(self, data: Any, *, want: Want) -> None:
        super().__init__(data, initial={"institution": want.institution_id})
        self.fields["institution"].queryset = _institutions_of(want.jurisdiction)  # type: ignore[attr-defined]


class OutcomeForm(RefusableForm):
    """What becomes of some wanted data."""

    SCREENED = ("text",)

    NEEDED = ("promised_on", "dataset")

    outcome = forms.ChoiceField(label=_("What is decided"), choices=Outcome.choices, widget=forms.RadioSelect)
    promised_on = forms.DateField(label=_("If they will be opened: by what date"), required=False, widget=DayInput())
    dataset = forms.ModelChoiceField(
        Dataset.objects.none(), label=_("If they are in the catalogue: where"), empty_label=_CHOOSE, required=False
    )
    text = forms.CharField(
        label=_("The answer and its reasons"),
        help_text=_("It is published with your role and the date. Write it for whoever asked, in plain words."),
        max_length=LONGEST_TEXT,
        widget=forms.Textarea(attrs={"rows": 4}),
    )

    def __init__(self, data: Any, *, want: Want) -> None:
        super().__init__(data)
        self.fields["dataset"].queryset = _datasets_of(want.jurisdiction, None)  # type: ignore[attr-defined]
