"""What people write about data agreements."""

from __future__ import annotations

from collections.abc import Iterable
from copy import deepcopy
from typing import Any

from django import forms
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.agreements.pacts.models import Pact, PactParty, PromisedDataset
from tequio.agreements.pacts.queries import reading
from tequio.agreements.pacts.vocab import (
    LONGEST_NOTE,
    LONGEST_TEXT,
    MOST_PROMISES,
    NEEDED,
    NEW_PROMISE,
    PLACEHOLDERS,
    OpenFormat,
)
from tequio.agreements.vocab import LONGEST_LINE
from tequio.catalogue.vocab import Frequency
from tequio.files.vocab import OPEN_LICENCES, Licence
from tequio.kit.actor import Actor
from tequio.people.models import Institution, Jurisdiction, Office
from tequio.people.vocab import OrganisationState, Sector
from tequio.plans.models import Milestone
from tequio.tracking.policies import can_submit_evidence
from tequio.tracking.vocab import NO_MILESTONE
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm, ValuesForm, reason_field

_DAY = forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d")
_LINES = forms.Textarea(attrs={"rows": 4})


def _read_initial(row: Any, names: Iterable[str]) -> dict[str, Any]:
    return {name: getattr(row, name, None) for name in names} if row else {}


def _offer_rows(field: Any, rows: Any, label: Any = str) -> None:
    field.label_from_instance = lambda one: Truncator(label(one)).chars(120)
    field.queryset = rows


class WordingForm(RefusableForm):
    """The words of a template."""

    text = forms.CharField(
        label=_("Declarations and clauses"), max_length=LONGEST_TEXT, widget=forms.Textarea(attrs={"rows": 28})
    )

    def __init__(self, data: Any, *, text: str) -> None:
        super().__init__(data, initial={"text": text})
        names = [f"{{{one}}}" for one in PLACEHOLDERS]
        said = _("Each line is a paragraph; one in capitals is a heading. It needs %(needed)s, and may have %(more)s.")
        self.fields["text"].help_text = said % {
            "needed": ", ".join(names[: len(NEEDED)]),
            "more": ", ".join(names[len(NEEDED) :]),
        }


class ApprovalForm(RefusableForm):
    """Who approved a template, and when."""

    approved_by = forms.CharField(
        label=_("Who approved it"),
        help_text=_("The legal unit, or the body and its session. Never a person."),
        max_length=LONGEST_LINE,
    )
    approved_on = forms.DateField(label=_("Day of the approval"), widget=_DAY)


class PactForm(ValuesForm):
    """What an agreement is for, until when, and when it was presented."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_LINE)
    purpose = forms.CharField(
        label=_("Its object"),
        help_text=_("What the parties work together for."),
        max_length=LONGEST_NOTE,
        widget=_LINES,
    )
    ends_on = forms.DateField(label=_("Last day of its term"), widget=_DAY)
    commitment: forms.Field = forms.ModelChoiceField(
        None, label=_("Commitment that it adheres to"), empty_label=_("None"), required=False
    )
    presented_on = forms.DateField(
        label=_("Day of the presentation meeting"),
        help_text=_("Nobody signs before that meeting."),
        widget=_DAY,
        required=False,
    )
    presented_on.is_needed = True  # type: ignore[attr-defined]
    meeting: forms.Field = forms.ModelChoiceField(
        None,
        label=_("Or the event at which it was presented"),
        help_text=_("If the event has an exact date, it replaces the one above."),
        empty_label=_("None"),
        required=False,
    )

    def __init__(self, data: Any, *, place: Jurisdiction, pact: Pact | None) -> None:
        super().__init__(data, initial=_read_initial(pact, self.base_fields))
        _offer_rows(self.fields["commitment"], reading.commitments_to_join(place))
        _offer_rows(self.fields["meeting"], reading.meetings_to_cite(place), lambda one: f"{one.on:%m/%Y} · {one}")


class AddendumForm(ValuesForm):
    """Why an agreement is amended, and its words, term and datasets from then on."""

    motive = forms.CharField(
        label=_("Why it is amended"),
        help_text=_("It is written in the amending agreement, and is public once that is in force."),
        max_length=LONGEST_NOTE,
        widget=_LINES,
    )
    title, purpose, ends_on = (PactForm.base_fields[name] for name in ("title", "purpose", "ends_on"))

    def __init__(self, data: Any, *, pact: Pact) -> None:
        super().__init__(
            data, initial=_read_initial(pact, self.base_fields) | ({"motive": ""} if pact.is_public else {})
        )
        self.parties, held = list(pact.parties.all()), list(pact.promises.all())
        self.held: dict[str, PromisedDataset | None] = {one.origin: one for one in held}
        if len(held) < MOST_PROMISES:
            self.held[NEW_PROMISE] = None
        if self.is_bound:  # what the page did not show stays as it is
            self.held = {key: one for key, one in self.held.items() if f"{key}-title" in data}
        for key, one in self.held.items():
            self._ask_terms(key, one or (held[-1] if held else None))

    def _ask_terms(self, key: str, like: PromisedDataset | None) -> None:
        fields: dict[str, Any] = deepcopy(PromiseForm.base_fields)
        names = list(enumerate(map(str, self.parties)))
        fields["party"] = forms.TypedChoiceField(label=fields["party"].label, choices=names, coerce=int)
        start = _read_initial(like, fields) | ({"party": self.parties.index(like.party)} if like else {})
        if key == NEW_PROMISE:
            for name in ("title", "first_due_on"):
                fields[name].required, fields[name].is_needed, start[name] = False, True, None
        else:
            fields["drop"] = forms.BooleanField(label=_("It is no longer promised."), required=False)
        self.fields |= {f"{key}-{name}": one for name, one in fields.items()}
        self.initial = {**self.initial, **{f"{key}-{name}": one for name, one in start.items()}}

    def clean(self) -> None:
        """Ask for a new dataset's name and day together."""
        names = (f"{NEW_PROMISE}-title", f"{NEW_PROMISE}-first_due_on")
        for name in names if any(map(self.data.get, names)) else ():
            if not (self.cleaned_data.get(name) or name in self.errors or name not in self.fields):
                self.add_error(name, self.fields[name].error_messages["required"])

    @property
    def own_fields(self) -> list[Any]:
        """The fields that are of no dataset."""
        return [self[name] for name in self.base_fields]

    @property
    def rows(self) -> list[tuple[PromisedDataset | None, list[Any], bool]]:
        """Each promise, and then a new one, with its fields and whether something was typed in them."""
        found = [(one, [self[name] for name in self._name_fields(key)]) for key, one in self.held.items()]
        typed = {*self.errors, *self.changed_data} if self.is_bound else set()
        return [(one, own, any(field.name in typed for field in own)) for one, own in found]

    def _name_fields(self, key: str) -> list[str]:
        return [name for name in self.fields if name.startswith(f"{key}-")]

    @property
    def arguments(self) -> dict[str, Any]:
        """Its words, the promises that change, and whether it goes to signature."""
        said, promises = self.cleaned_data, {}
        for key in self.held:
            terms = {name: said[f"{key}-{name}"] for name in PromiseForm.base_fields}
            if terms["title"] and set(self._name_fields(key)) & set(self.changed_data):
                promises[key] = None if said.get(f"{key}-drop") else terms
        values = {name: said[name] for name in self.base_fields}
        return {"values": values, "promises": promises, "is_sent": "send" in self.data}


class PartyForm(ValuesForm):
    """Who signs for a party, and how."""

    who = forms.TypedChoiceField(
        label=_("Institution or organisation"),
        help_text=_("It needs no account. If it is not here, add it to the directory first."),
    )
    signatory = forms.CharField(
        label=_("Office or post that signs"),
        help_text=_("Give a post, not a person's name, so it stays valid when the holder changes."),
        max_length=LONGEST_LINE,
    )
    office: forms.Field = forms.ModelChoiceField(
        None,
        label=_("Account with which it signs here"),
        empty_label=_("None: on paper, or with a signed PDF"),
        required=False,
    )
    declaration = forms.CharField(
        label=_("What it declares"),
        help_text=_("Its legal nature, what empowers that post, and its official address. It will be public."),
        max_length=LONGEST_NOTE,
        widget=_LINES,
        required=False,
    )

    def __init__(self, data: Any, *, pact: Pact, part: PactParty | None) -> None:
        super().__init__(data, initial=_read_initial(part, self.base_fields))
        place = pact.jurisdiction
        bodies = list(
            Institution.objects.listed()
            .existing(part.institution_id if part else None)
            .filter(jurisdiction=place, merged_into=None)
        )
        groups: list[Any] = [(label, [one for one in bodies if one.sector == code]) for code, label in Sector.choices]
        groups.append((_("Mapped organisations"), place.organisations.filter(state=OrganisationState.PUBLISHED)))
        who: Any = self.fields["who"]
        who.choices = [
            ("", _("Choose one…")),
            *((label, [(one.public_id, one.name) for one in own]) for label, own in groups if own),
        ]
        who.coerce = {one.public_id: one for _label, own in groups for one in own}.get
        offices = Office.objects.existing(part.office_id if part else None).filter(institution__jurisdiction=place)
        _offer_rows(self.fields["office"], offices.select_related("institution"), lambda one: one.full_title)
        if part and (named := part.institution.current if part.institution else part.organisation):
            self.initial["who"] = named.public_id
        if pact.amends_id:
            del self.fields["who"]


class PromiseForm(ValuesForm):
    """A promised dataset. A new one begins with the terms of the one before."""

    title = forms.CharField(label=_("Dataset"), max_length=LONGEST_LINE)
    party: forms.Field = forms.ModelChoiceField(None, label=_("Who delivers it"), empty_label=_("Choose one…"))
    format = forms.ChoiceField(label=_("Open format"), choices=OpenFormat.choices)
    frequency = forms.ChoiceField(label=_("Frequency"), choices=Frequency.choices, initial=Frequency.QUARTERLY)
    licence = forms.ChoiceField(label=_("Licence"), choices=[one for one in Licence.choices if one[0] in OPEN_LICENCES])
    first_due_on = forms.DateField(label=_("Last day for the first delivery"), widget=_DAY)

    def __init__(self, data: Any, *, pact: Pact, part: PromisedDataset | None) -> None:
        like = _read_initial(part or pact.promises.last(), self.base_fields)
        super().__init__(data, initial=like if part else like | {"title": ""})
        _offer_rows(self.fields["party"], pact.parties.all())


class LinkForm(RefusableForm):
    """Which dataset keeps a promise."""

    dataset: forms.Field = forms.ModelChoiceField(
        None,
        label=_("Dataset"),
        help_text=_("One of the parties publishes it in the catalogue first. Its page will name this data agreement."),
        empty_label=_("None"),
        required=False,
    )

    def __init__(self, data: Any, *, promise: PromisedDataset) -> None:
        super().__init__(data, initial={"dataset": promise.dataset_id})
        _offer_rows(self.fields["dataset"], reading.datasets_to_link(promise.pact))


class WhyForm(RefusableForm):
    """Why an agreement comes back, or ends."""

    reason = reason_field()

    def __init__(self, data: Any, *, pact: Pact) -> None:
        super().__init__(data)
        if not pact.is_public:
            self.fields["reason"].help_text = _("Only the coordination and the parties read it.")


class BackingForm(RefusableForm):
    """Which milestone an agreement proves; all else is known."""

    milestone: forms.Field = forms.ModelChoiceField(
        None,
        label=_("Milestone"),
        help_text=_("Those that ask for a data agreement, and those of its commitment."),
        empty_label=_("Choose one…"),
    )
    value = NumberField(
        label=_("Value reached, if it has a numeric target"),
        required=False,
        min_value=0,
        decimal_places=2,
        max_digits=14,
    )

    def __init__(self, data: Any, *, pact: Pact, actor: Actor) -> None:
        super().__init__(data)
        self.pact, self.actor, offered = pact, actor, reading.milestones_to_back(pact)
        _offer_rows(self.fields["milestone"], offered)
        targets = list(offered.values_list("target", flat=True))
        self.obstacle = "" if targets else NO_MILESTONE
        if all(one is None for one in targets):
            del self.fields["value"]

    def clean_milestone(self) -> Milestone:
        """Return the milestone, if this office answers for it."""
        chosen: Milestone = self.cleaned_data["milestone"]
        if not (allowed := can_submit_evidence(self.actor, chosen)):
            raise forms.ValidationError(str(allowed.reason))
        return chosen

    @property
    def arguments(self) -> dict[str, Any]:
        """The piece of evidence."""
        return self.cleaned_data | reading.describe_piece(self.pact)
