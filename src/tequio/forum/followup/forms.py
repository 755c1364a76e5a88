"""What is typed about an agreement."""

from __future__ import annotations

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.forum.floor.models import Agreement
from tequio.forum.followup import queries
from tequio.forum.followup.models import Note
from tequio.forum.followup.vocab import OPEN, NoteKind
from tequio.forum.models import Seat
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TEXT
from tequio.web.fields import DayInput
from tequio.web.forms import RefusableForm, reason_field


def _published_box(label: Any) -> forms.CharField:
    box = forms.Textarea(attrs={"rows": 5})
    return forms.CharField(label=label, widget=box, max_length=LONGEST_TEXT, help_text=_("It is published."))


def _proof_field() -> forms.URLField:
    return forms.URLField(label=_("Where it can be seen"), max_length=500, required=False, assume_scheme="https")


def _offer_kinds(label: Any, kinds: list[NoteKind]) -> forms.ChoiceField:
    choices = [(one.value, one.label) for one in kinds]
    return forms.ChoiceField(label=label, choices=choices, widget=forms.RadioSelect, initial=choices[0][0])


class DecisionField(forms.ModelChoiceField):  # type: ignore[type-arg]
    """A later decision, by its name and its first words."""

    def label_from_instance(self, obj: Agreement) -> str:
        return f"{queries.name_agreement(obj)}: {Truncator(obj.text).chars(80)}"


class MilestoneForm(RefusableForm):
    """A step on the way."""

    text = forms.CharField(label=_("What will be done"), max_length=LONGEST_LINE, help_text=_("It is published."))
    on = forms.DateField(label=_("By when"), widget=DayInput())


class ReportForm(RefusableForm):
    """How it goes."""

    NEEDED = ("ends",)

    def __init__(self, *args: Any, agreement: Agreement) -> None:
        super().__init__(*args)
        waiting = agreement.notes.filter(kind=NoteKind.MILESTONE, ended_by=None).order_by("on")
        endings = [NoteKind.REACHED, NoteKind.WITHDRAWN] if waiting else []
        self.fields["kind"] = _offer_kinds(_("What you report"), [NoteKind.PROGRESS, *endings, NoteKind.REPORTED])
        if waiting:
            self.fields["ends"] = forms.ModelChoiceField(waiting, label=_("Which milestone"), required=False)
            self.fields["ends"].help_text = _("Only if you report that one was reached or withdrawn.")
        self.fields["text"] = _published_box(_("What was done"))
        self.fields["proof"] = _proof_field()


class ObservationForm(RefusableForm):
    """What a seat has to say; whoever keeps the body also writes down what came by mail."""

    def __init__(self, *args: Any, seats: QuerySet[Seat], keeps: bool) -> None:
        super().__init__(*args)
        self.fields["seat"] = forms.ModelChoiceField(seats, label=_("Whose it is"), empty_label="" if keeps else None)
        self.fields["text"] = _published_box(_("The observation"))
        if keeps:
            self.fields["on"] = forms.DateField(label=_("Day on which it came"), widget=DayInput(), required=False)


class SettlingForm(RefusableForm):
    """How it ends."""

    NEEDED = ("decision",)

    def __init__(self, *args: Any, agreement: Agreement, state: str) -> None:
        super().__init__(*args)
        kinds = [NoteKind.FULFILLED, NoteKind.DROPPED] if state in OPEN else []
        self.fields["kind"] = _offer_kinds(
            _("How it stands"), [one for one in [*kinds, NoteKind.PENDING] if one != state]
        )
        self.fields["text"] = _published_box(_("Why"))
        self.fields["decision"] = DecisionField(
            queries.later_decisions(agreement),
            label=_("The decision of the body that says so"),
            help_text=_(
                "Needed to leave the agreement without effect, or to close one that your own institution is "
                "responsible for."
            ),
            required=False,
        )


class NoteCorrectionForm(RefusableForm):
    """What a note should say, and why."""

    def __init__(self, *args: Any, note: Note) -> None:
        super().__init__(*args)
        self.initial = {"text": note.text, "proof": note.proof}
        self.fields["text"] = _published_box(_("What was said"))
        if note.proof or note.kind in (NoteKind.PROGRESS, NoteKind.REACHED, NoteKind.REPORTED):
            self.fields["proof"] = _proof_field()
        self.fields["reason"] = reason_field()
