"""What people write about bodies, seats and holders."""

from __future__ import annotations

from datetime import date
from typing import Any

from django import forms
from django.db.models import Q, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence.models import Letter
from tequio.forum.models import Body, Holder, Seat
from tequio.forum.vocab import (
    LONGEST_LINE,
    LONGEST_TITLE,
    MOST_DAYS,
    MOST_MONTHS,
    MOST_SEATS,
    PROCEDURE,
    SEATED,
    BodyKind,
    Majority,
    Threshold,
    Tie,
)
from tequio.kit.days import write_digits
from tequio.people.models import Institution, Jurisdiction, Office
from tequio.people.vocab import Sector, Sex
from tequio.plans.models import Commitment
from tequio.plans.vocab import State as Publicity
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import RefusableForm, WithdrawalForm, reason_field

_PUBLIC = _("Optional. It is published.")


def _ask_day(label: Any, help_text: Any = "", *, required: bool = False) -> forms.DateField:
    return forms.DateField(label=label, help_text=help_text, widget=DayInput(), required=required)


def _ask_line(label: Any, help_text: Any = "", most: int = LONGEST_LINE) -> forms.CharField:
    return forms.CharField(label=label, help_text=help_text, max_length=most, required=False)


def _ask_lines(label: Any, help_text: Any = "") -> forms.CharField:
    box = forms.Textarea(attrs={"rows": 4})
    return forms.CharField(label=label, help_text=help_text, widget=box, max_length=4000, required=False)


def _ask_count(label: Any, most: int, help_text: Any = "", *, least: int = 0, required: bool = True) -> NumberField:
    return NumberField(
        label=label, help_text=help_text, min_value=least, max_value=most, is_whole=True, required=required
    )


def _ask_box(label: Any, *, initial: bool = False) -> forms.BooleanField:
    return forms.BooleanField(label=label, required=False, initial=initial)


class _Choice(forms.ModelChoiceField):  # type: ignore[type-arg]
    """One of some things of a place, or none; each by the words that tell it from the others."""

    def __init__(self, label: Any, help_text: Any = "") -> None:
        super().__init__(None, label=label, help_text=help_text, required=False, empty_label=_("None"))

    def label_from_instance(self, obj: Any) -> str:
        if isinstance(obj, Letter):
            return " · ".join(filter(None, [obj.number, write_digits(obj.dated_on), obj.subject[:60]]))
        return obj.full_title if isinstance(obj, Office) else str(getattr(obj, "name", obj))


class _RowForm(RefusableForm):
    """The columns of a row. What is among `apart` its action takes by name, beside the `values`."""

    apart: tuple[str, ...] = ("reason", "revision")

    def offer(self, name: str, rows: QuerySet[Any]) -> None:
        """Say what may be chosen in a field."""
        self.fields[name].queryset = rows  # type: ignore[attr-defined]

    def offer_offices(self, name: str, place: Jurisdiction, body: Body | None, named: int | None = None) -> None:
        """Offer the offices of a place, and of those whose bodies meet in a national space."""
        here = Q(institution__jurisdiction=place)
        if body and body.kind == BodyKind.NATIONAL:
            here |= Q(institution__jurisdiction__in=body.joined.values("jurisdiction"))
        self.offer(name, Office.objects.existing(named).filter(here).select_related("institution"))

    def start_from(self, row: Any) -> None:
        """Show what a row says now."""
        self.initial = {name: getattr(row, name) for name in self.fields if hasattr(row, name)}

    def ask_why(self, body: Body, name: str = "reason") -> None:
        """Ask for the reason of a change, if it is public."""
        if body.is_public:
            self.fields[name] = reason_field()

    def guard_revision(self, body: Body) -> None:
        """Remember which revision is being changed."""
        self.fields["revision"] = forms.IntegerField(widget=forms.HiddenInput, initial=body.revision)

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written."""
        said = self.cleaned_data
        values = {name: value for name, value in said.items() if name not in self.apart}
        return {"values": values} | {name: said[name] for name in self.apart if name in said}


class BodyForm(_RowForm):
    """What a body is, and what it is for; with a `parent`, a commission."""

    kind = forms.ChoiceField(
        label=_("Kind of body"), choices=[one for one in BodyKind.choices if one[0] != "commission"]
    )
    name = forms.CharField(label=_("Name"), max_length=LONGEST_TITLE)
    short_name = _ask_line(_("Short name"), most=60)
    purpose = _ask_lines(_("What it is for"))
    commitment = _Choice(_("Axis or commitment that it works on"))
    tasks = _ask_lines(_("Its tasks"), _("One task on each line."))
    founded_on = _ask_day(_("Day on which it was installed"))
    secretary = _Choice(
        _("Who is its secretary"),
        _("This role calls and runs the sessions. The presidency and the coordination can too."),
    )
    joined = forms.ModelMultipleChoiceField(
        Body.objects.none(),
        label=_("Bodies that meet in it"),
        help_text=_("Only for a national coordination space."),
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )

    def __init__(self, data: Any, *, place: Jurisdiction, body: Body | None = None, parent: Body | None = None) -> None:
        super().__init__(data)
        self.parent = parent
        self.offer_offices("secretary", place, body, body.secretary_id if body else None)
        public = {"state": Publicity.PUBLISHED, "plan__state": Publicity.PUBLISHED}
        cited = Q(**public) | Q(pk=body.commitment_id if body else None)
        self.offer("commitment", Commitment.objects.filter(cited, plan__jurisdiction=place))
        others = Body.objects.filter(is_public=True, parent=None).exclude(pk__in=[body.pk] if body else [])
        self.offer("joined", others.select_related("jurisdiction"))
        self.fields["joined"].label_from_instance = lambda one: f"{one.name} ({one.jurisdiction})"  # type: ignore[attr-defined]
        if body:
            self.start_from(body)
            self.initial["joined"] = list(body.joined.all())
            self.guard_revision(body)
            self.ask_why(body)
        if parent or (body and body.parent_id):
            del self.fields["kind"]
        if not (body and body.kind == BodyKind.NATIONAL):
            del self.fields["joined"]

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written; of a new commission, also whom it works for."""
        said = super().arguments
        said["values"] |= {"parent": self.parent, "kind": BodyKind.COMMISSION} if self.parent else {}
        return said


class ProcedureForm(_RowForm):
    """How a body decides."""

    quorum = forms.ChoiceField(label=_("How many must attend?"), choices=Threshold.choices)
    second_quorum = forms.ChoiceField(label=_("And on second call?"), choices=Threshold.choices)
    remote_counts = _ask_box(_("Taking part remotely counts."))
    recused_counts = _ask_box(_("A member who recuses still counts for quorum."))
    majority = forms.ChoiceField(label=_("How many votes approve?"), choices=Majority.choices)
    tie = forms.ChoiceField(label=_("And if there is a tie?"), choices=Tie.choices)
    notice_days = _ask_count(_("Days of notice of an ordinary session"), MOST_DAYS)
    urgent_notice_days = _ask_count(_("Days of notice of an extraordinary session"), MOST_DAYS)
    second_notice_days = _ask_count(_("Days of notice of a second call"), MOST_DAYS)
    notice_in_working_days = _ask_box(_("Only working days count for a notice."))
    most_absences = _ask_count(_("Absences in a row after which a seat gets a notice"), 99, _("With 0, it gets none."))
    after_absences = _ask_line(_("What else follows from those absences"), _("As the rules of the body say it."))
    term_months = _ask_count(_("Months of a term"), MOST_MONTHS, _("Empty: no fixed term."), least=1, required=False)
    most_renewals = _ask_count(_("Times that a term may be renewed"), 99, _("Empty: no limit."), required=False)
    renewal_conditions = _ask_line(_("Conditions of a renewal"), _("As the rules of the body say it."))

    def __init__(self, data: Any, *, body: Body) -> None:
        super().__init__(data)
        self.start_from(body)
        self.guard_revision(body)
        self.ask_why(body)
        for name in PROCEDURE:
            field, usual = self.fields[name], getattr(Body(), name)
            if usual and not isinstance(usual, bool):
                words = _("By default: %(value)s.") % {"value": getattr(usual, "label", usual)}
                field.help_text = f"{words} {field.help_text}".strip()


class SeatForm(_RowForm):
    """Whose a seat is, and what it may do."""

    NEEDED = ("institution", "label", "sector")
    institution = _Choice(_("Institution or organisation"), _("None, if the seat belongs to a person or to a sector."))
    label = _ask_line(_("Name of the seat"), _("Empty: as its institution."), LONGEST_TITLE)
    sector = forms.ChoiceField(
        label=_("Sector"), choices=[("", _("As its institution")), *Sector.choices], required=False
    )
    presides = _ask_box(_("It presides"))
    facilitates = _ask_box(_("It facilitates"))
    counts = _ask_box(_("It counts for quorum"), initial=True)
    has_vote = _ask_box(_("It has a vote"), initial=True)
    starts_on = _ask_day(_("First day as part of the body"), _("Empty: from the beginning."))
    ends_on = _ask_day(_("Last day as part of the body"), _("Empty: until further notice."))
    order = _ask_count(_("Its place in the roll call"), MOST_SEATS * 10)

    def __init__(self, data: Any, *, body: Body, today: date, seat: Seat | None = None) -> None:
        super().__init__(data, initial={"starts_on": today if body.is_public else None})
        here = Q(jurisdiction=body.jurisdiction) | Q(jurisdiction__in=body.joined.values("jurisdiction"))
        offered = Q(here, merged_into=None, ended_on=None) | Q(pk=seat.institution_id if seat else None)
        self.offer("institution", Institution.objects.listed().filter(offered).select_related("jurisdiction"))
        if body.kind == BodyKind.NATIONAL:
            chosen: Any = self.fields["institution"]
            chosen.label_from_instance = lambda one: f"{one.name} ({one.jurisdiction})"
        self.ask_why(body)
        if seat:
            self.start_from(seat)
        else:
            del self.fields["order"]


class HolderForm(_RowForm):
    """Who fills a seat, and how they were named."""

    NEEDED = ("why",)
    apart = ("why",)

    capacity = forms.ChoiceField(label=_("As what"), choices=[(one.value, one.label) for one in SEATED])
    title = forms.CharField(
        label=_("Their post"), help_text=_("As it will appear in the minutes."), max_length=LONGEST_TITLE
    )
    name = _ask_line(_("Their name, as they sign"), _PUBLIC, 200)
    sex = forms.ChoiceField(
        label=_("Sex"), help_text=_("It is published: only if the person said it for that."), choices=Sex.choices[::-1]
    )
    office = _Choice(_("Their role on this site"), _("Whoever holds it gets the calls and signs the minutes."))
    email = forms.EmailField(
        label=_("E-mail"), help_text=_("For calls and notices. It is never published."), max_length=254, required=False
    )
    since = _ask_day(_("Holds the seat since"), _("Empty: from now. Whoever held it that day leaves it."))
    term_ends_on = _ask_day(_("Last day of the term"), _("Empty: as the procedure of the body says."))
    letter = _Choice(_("Letter that names them"), _("Its number and its date are published."))
    letter_number = _ask_line(_("Or the number of a letter that is not registered here"), most=120)
    named_on = _ask_day(_("Date of that letter"))
    named_by = _ask_line(_("Named by"), _("Give a post. A substitute is named by the titular member."), LONGEST_TITLE)
    basis = _ask_line(_("Legal basis"), _("Word for word, as the letter cites it."))
    reason = _ask_line(_("Reason for the nomination"), _("It is published: write nothing about anybody’s health."))

    def __init__(self, data: Any, *, seat: Seat, letters: QuerySet[Letter], holder: Holder | None = None) -> None:
        super().__init__(data)
        self.offer_offices("office", seat.body.jurisdiction, seat.body, holder.office_id if holder else None)
        offered = Q(pk__in=letters.values("pk")) | Q(pk=holder.letter_id if holder else None)
        self.offer("letter", Letter.objects.filter(offered).order_by("-pk"))
        if holder:
            del self.fields["capacity"], self.fields["since"]
            self.start_from(holder)
            self.fields["term_ends_on"].help_text = _("Empty: until further notice.")
            if seat.body.is_public:
                self.fields["why"] = reason_field()
                self.fields["why"].required = False
                self.fields["why"].help_text = _("It is published. Needed unless only their email or role changes.")


class NominationForm(HolderForm):
    """Whom a letter names as substitute."""

    apart = ("letter",)

    def __init__(self, data: Any, *, seat: Seat, letters: QuerySet[Letter]) -> None:
        super().__init__(data, seat=seat, letters=letters)
        for name in ("capacity", "since", "letter_number", "named_on"):
            del self.fields[name]
        self.fields["letter"].required = True
        self.order_fields(["letter"])


class EndForm(WithdrawalForm):
    """When something ended, and why."""

    field_order = ["on"]
    on = _ask_day(_("On what day"), _("Empty: today."))


class RenewalForm(WithdrawalForm):
    """Until when a term is renewed, and why."""

    field_order = ["until"]
    until = _ask_day(_("Last day of the new term"), _("Empty: as the procedure of the body says."))
