"""One form for each thing that the secretary notes. `do` names it in what is sent, with or without a script."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, ClassVar

from django import forms
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from tequio.forum.approvals.queries import is_approvable
from tequio.forum.console.queries import Board, offering
from tequio.forum.floor.vocab import Ballot, StepKind, VoteMethod, VotePurpose
from tequio.forum.sessions.vocab import ItemKind
from tequio.forum.vocab import LONGEST_LINE, LONGEST_TEXT, LONGEST_TITLE, SEATED, Capacity
from tequio.people.queries import institutions_of
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import RefusableForm

_GONE = _("That is no longer in this session, or was never saved. Choose again.")


class Pick(forms.ChoiceField):
    """One of some things. A note that waited in a browser may name one that is `known`, and no longer offered."""

    known: Mapping[str, Any] = {}

    def offer(self, known: Mapping[str, Any], shown: Iterable[tuple[str, Any]] = (), blank: Any = "—") -> None:
        """Say what may be named, and what is shown."""
        self.known, self.choices = known, [("", blank), *((name, offering.shorten_words(x)) for name, x in shown)]

    def valid_value(self, value: str) -> bool:
        if value not in self.known:
            raise forms.ValidationError(_GONE)
        return True

    def clean(self, value: Any) -> Any:
        return self.known.get(super().clean(value))


def _words(label: Any, rows: int = 3, most: int = LONGEST_TEXT, **more: Any) -> forms.CharField:
    return forms.CharField(label=label, max_length=most, widget=forms.Textarea(attrs={"rows": rows}), **more)


def _ask_hour(label: Any, help_text: Any) -> forms.DateTimeField:
    widget = forms.DateTimeInput(attrs={"type": "datetime-local"})
    return forms.DateTimeField(label=label, help_text=help_text, required=False, widget=widget)


class NoteForm(RefusableForm):
    """What every note has: its key, its hour if it waited, and the point that was at hand on its page."""

    heading: ClassVar[Any] = ""
    button: ClassVar[Any] = ""
    lede: ClassVar[Any] = ""
    caution: ClassVar[Any] = ""  # only on a point that waits for approval
    shown_if, shortcut, is_final = "open", "", False
    further: ClassVar[tuple[str, ...]] = ()
    further_heading: ClassVar[Any] = ""

    key = forms.RegexField(r"^[-a-zA-Z0-9_]{1,60}\Z", widget=forms.HiddenInput)
    when = forms.DateTimeField(required=False, widget=forms.HiddenInput)
    on = Pick(required=False, widget=forms.HiddenInput)

    def __init__(self, board: Board, do: str, data: Any = None) -> None:
        super().__init__(data, auto_id=f"{do}-%s")
        self.board, self.do = board, do
        if self.is_bound:
            self.pick("on").offer(offering.name_items(board))
        self.prepare()

    def prepare(self) -> None:
        """Fill in what its choices offer."""

    def pick(self, name: str) -> Any:
        """Return one of its choices."""
        return self.fields[name]

    @property
    def hidden(self) -> str:
        return "" if self.is_bound else self.board.hide[self.shown_if]

    @property
    def first_fields(self) -> list[Any]:
        return [one for one in self.visible_fields() if one.name not in self.further]

    @property
    def further_fields(self) -> list[Any]:
        return [one for one in self.visible_fields() if one.name in self.further]

    def offer_people(self, *, is_seated: bool = False) -> None:
        """Offer whoever is here. A guest is also known by the key of any arrival."""
        people = self.board.people
        guests = {one.attendee.pk: one for one in self.board.guests if one.attendee}
        known = {one.key: guests[one.attendee_id] for one in self.board.floor.steps if one.attendee_id in guests}
        shown = [(one.id, one.label) for one in people if one.is_here and (one.holder or not is_seated)]
        self.pick("who").offer(known | {one.id: one for one in people}, shown)

    def offer_votes(self, blank: Any, before: str = "") -> None:
        """Offer the votes that approved; the latest step is chosen, if it is one."""
        votes, steps = self.board.floor.votes, self.board.floor.steps
        shown = [(one.key, f"{before} {one.question}".strip()) for one in votes if one.is_approved]
        self.pick("vote").offer({one.key: one for one in votes}, shown, blank)
        turns = [one for one in steps if one.kind in (StepKind.RESULT, StepKind.AGREEMENT, StepKind.ITEM)]
        if turns and turns[-1].vote:
            self.initial["vote"] = turns[-1].vote.key


class PersonForm(NoteForm):
    """Somebody of the roll comes or leaves."""

    who = Pick(widget=forms.HiddenInput)

    def prepare(self) -> None:
        self.offer_people()


class GuestForm(NoteForm):
    """Somebody without a seat comes."""

    heading, button, shown_if = _("Note a guest or presenter"), _("Note the arrival"), "running"
    lede = _("They do not vote, and do not count for quorum. What you write is public.")

    title = forms.CharField(label=_("Post"), max_length=LONGEST_TITLE)
    institution = forms.CharField(label=_("Institution"), max_length=LONGEST_TITLE, required=False)
    name = forms.CharField(label=_("Name"), max_length=200, required=False)
    capacity = forms.ChoiceField(
        label=_("Takes part as"), choices=[one for one in Capacity.choices if one[0] not in SEATED], initial="guest"
    )
    is_remote = forms.BooleanField(label=_("From afar"), required=False)


class ItemForm(NoteForm):
    """Another point is taken."""

    item = Pick(widget=forms.HiddenInput)

    def prepare(self) -> None:
        self.pick("item").offer(offering.name_items(self.board))


class MatterForm(NoteForm):
    """A general matter is added."""

    heading, button, shown_if = _("Add a general matter"), _("Add it to the agenda"), "running"

    text = _words(_("The matter"), most=LONGEST_LINE)
    presenter = forms.CharField(label=_("Who brings it"), max_length=LONGEST_TITLE, required=False)


class RecusalForm(NoteForm):
    """A holder stands aside."""

    heading, button = _("Note a recusal"), _("Note the recusal")
    lede = _("Whoever is recused does not vote on the point at hand or on its sub-items.")

    who = Pick(label=_("Who is recused"))
    text = _words(_("Why?"), 2, required=False)

    def prepare(self) -> None:
        self.offer_people(is_seated=True)


class InterventionForm(NoteForm):
    """What somebody said is kept."""

    heading, button, shortcut = _("Record an intervention"), _("Record it for the minutes"), "i"

    who = Pick(label=_("Who speaks"))
    text = _words(_("What they said"), 4)
    about = Pick(label=_("Axis or commitment that it is about"), required=False)

    def prepare(self) -> None:
        self.offer_people()
        subjects = offering.offer_subjects(self.board)
        self.pick("about").offer({one.urn: one.urn for one in subjects}, [(one.urn, one) for one in subjects])


class VoteForm(NoteForm):
    """A question is put. Without words, it is the point at hand."""

    heading, button, shortcut, shown_if = _("Put something to a vote"), _("Open the vote"), "v", "votable"
    caution = _("This matter waits for approval. If you write a question, say below what it would approve.")

    question = _words(_("What is voted"), 2, required=False, help_text=_("If it stays empty: the point at hand."))
    method = forms.ChoiceField(
        label=_("How it is voted"), choices=VoteMethod.choices, initial="unanimity", widget=forms.RadioSelect
    )
    purpose = forms.ChoiceField(
        label=_("What it would approve"),
        choices=[("", _("What the point deals with")), *VotePurpose.choices],
        required=False,
    )
    seen = forms.CharField(required=False, widget=forms.HiddenInput)
    purpose.is_needed = True  # type: ignore[attr-defined]

    def clean(self) -> dict[str, Any]:
        said = self.cleaned_data
        if said.get("purpose") == VotePurpose.OTHER and not said.get("question"):
            self.add_error("question", _("Write what is voted: that it is postponed, say."))
        elif item := said.get("on") or self.board.item:
            has_effect = is_approvable(item.matter) or self.board.find_nominee(item)
            if has_effect and said.get("question") and not said.get("purpose"):
                self.add_error("purpose", _("Say whether it approves the matter, or postpones, rejects or returns it."))
            of_act = item.kind == ItemKind.ACT or ":act:" in item.matter
            usual = VotePurpose.ACT if of_act else VotePurpose.AGENDA if item.kind == ItemKind.AGENDA else ""
            said["question"], said["purpose"] = said.get("question") or item.text, said.get("purpose") or usual
        elif not said.get("question"):
            self.add_error("question", _("No point is at hand: take one, or write what is voted."))
        return said


class UnanimityForm(VoteForm):
    """The point at hand is approved by all, in one press."""

    def prepare(self) -> None:
        self.fields["method"].required = False


class CountForm(NoteForm):
    """The open vote is counted: seat by seat, or in totals."""

    vote = Pick(widget=forms.HiddenInput)
    seen = forms.CharField(required=False, widget=forms.HiddenInput)
    casting = forms.ChoiceField(
        label=_("If it is a tie, the casting vote of the presidency"),
        choices=[("", "—"), *Ballot.choices[:2]],
        required=False,
    )
    casting.is_needed = True  # type: ignore[attr-defined]

    def prepare(self) -> None:
        self.pick("vote").offer({one.key: one for one in self.board.floor.votes})
        for seat in self.board.seats:
            self.fields[f"seat-{seat.id}"] = forms.ChoiceField(
                label=seat.label, choices=Ballot.choices, widget=forms.RadioSelect, required=False
            )
        for name, label in Ballot.choices:
            self.fields[name] = NumberField(label=label, is_whole=True, min_value=0, max_value=999, required=False)

    @property
    def seat_fields(self) -> list[tuple[Any, Any]]:
        return [(seat, self[f"seat-{seat.id}"]) for seat in self.board.seats]

    @property
    def total_fields(self) -> list[Any]:
        return [self[name] for name in Ballot.values]


class AgreementForm(NoteForm):
    """What was agreed."""

    heading, button, shortcut = _("Write down an agreement"), _("Save the agreement"), "a"
    caution = _(
        "A decision here is published as the approval of this matter, whatever its wording. If it is postponed, "
        "rejected or sent back, first put that to a vote as “To postpone, reject or send back”, and choose that vote."
    )
    further = ("responsible", "due_on", "observations_until", "cites", "papers")
    further_heading = _("Who is responsible, deadlines, annexes and citations")

    text = _words(_("What was agreed"), 4)
    vote = Pick(label=_("Decision, or informative"), required=False)
    responsible = Pick(label=_("Who owes it"), required=False)
    due_on = forms.DateField(label=pgettext_lazy("agreement", "By when"), required=False, widget=DayInput)
    observations_until = forms.DateField(label=_("Last day for observations"), required=False, widget=DayInput)
    papers = forms.MultipleChoiceField(label=_("Annexes"), required=False, widget=forms.CheckboxSelectMultiple)
    cites = forms.MultipleChoiceField(
        label=_("Agreements that it cites"), required=False, widget=forms.CheckboxSelectMultiple
    )

    def prepare(self) -> None:
        session = self.board.session
        self.offer_votes(gettext("Informative: without a vote"), gettext("Decision, by the vote on:"))
        self.pick("vote").is_needed = True
        day, listed = session.jurisdiction.day_of(session.starts_at), institutions_of(session.jurisdiction)
        known = {one.public_id: one for one in listed if not one.ended_on or day < one.ended_on}
        self.pick("responsible").offer(known, known.items())
        self.annexes = {one.public_id: one for one in session.papers.all()}
        self.pick("papers").choices = [(name, one.title) for name, one in self.annexes.items()]
        if not self.annexes:
            self.fields["papers"].widget = forms.MultipleHiddenInput()
        self.offer_cites(offering.offer_citable(self.board))

    def offer_cites(self, agreements: Iterable[Any]) -> None:
        """Offer some agreements: one of this session by its key, which a browser knows before the site does."""
        self.citable = {one.key if one.session == self.board.session else one.public_id: one for one in agreements}
        self.pick("cites").choices = [
            (name, offering.shorten_words(f"{one.ordinal} ({one.session.numeral}). {one.text}"))
            for name, one in self.citable.items()
        ]

    @property
    def arguments(self) -> dict[str, Any]:
        said = self.cleaned_data
        return {
            "values": {name: said[name] for name in ("text", "responsible", "due_on", "observations_until")},
            "cites": [self.citable[one] for one in said["cites"]],
            "papers": [self.annexes[one] for one in said["papers"]],
        }


class CorrectionForm(AgreementForm):
    """An agreement is put right; its vote stays."""

    def begin_with(self, agreement: Any) -> None:
        """Show what it says now."""
        for name in ("key", "when", "on", "vote"):
            del self.fields[name]
        cited = list(agreement.cites.all())
        self.offer_cites([one for one in (*cited, *self.citable.values()) if one != agreement])
        self.initial = {name: getattr(agreement, name) for name in ("text", "due_on", "observations_until")}
        self.initial["responsible"] = agreement.responsible and agreement.responsible.public_id
        self.initial["cites"] = [name for name, one in self.citable.items() if one in cited]
        self.initial["papers"] = [one.public_id for one in agreement.papers.all()]


class AccreditationForm(NoteForm):
    """The body takes note of a substitute."""

    heading, button, shown_if = _("Accredit a substitute"), _("Note the accreditation"), "accredits"
    lede = _("Take the vote first. From this note on, the substitute counts for the seat, and no earlier one.")

    who = Pick(label=_("Who is accredited"))
    vote = Pick(label=_("By which vote"))

    def prepare(self) -> None:
        holders = [one for one in self.board.people if one.holder]
        waiting = [(one.id, one.label) for one in holders if one.holder and one.holder.is_waiting]
        self.pick("who").offer({one.id: one for one in holders}, waiting)
        self.offer_votes("—")
        self.initial["vote"] = next((one.key for one in reversed(self.board.approvals)), None)
        self.initial["who"] = (nominee := self.board.find_nominee(self.board.item)) and nominee.id


class SuspensionForm(NoteForm):
    """A recess, or until another day."""

    heading, button, shown_if = _("Call a recess, or suspend"), _("Suspend the session"), "idle"

    text = _words(_("Why?"), 2, required=False)
    resumes_at = _ask_hour(_("When it is resumed"), _("On another day the roll is always called again."))


class StrikeForm(NoteForm):
    """A note was wrong."""

    NEEDED = ("text",)
    heading, button, shown_if = _("Strike out an earlier note"), _("Strike it out"), "undoable"
    lede = _("It stays in sight, struck out, with your reason.")

    step = Pick(label=_("Which note"))
    text = _words(_("Why?"), 2)

    def prepare(self) -> None:
        shown = [(one.key, one.words) for one in self.board.strikable]
        self.pick("step").offer({one.key: one for one in self.board.floor.log}, shown)


class NotHeldForm(NoteForm):
    """Too few came."""

    heading, button = _("Not enough members for a quorum"), _("Record it as not held")
    lede = _("It is recorded in public, with who came. A second call can then be made.")
    shown_if, is_final = "fails", True


class ClosingForm(NoteForm):
    """The session ends."""

    heading, button = _("End the session"), _("Close the session now")
    lede = _("Put the minutes to a vote first. If you close without approving them, they wait for the next session.")
    shown_if, is_final = "closes", True

    ended_at = _ask_hour(_("When it ended"), _("Only if it was earlier: you forgot to close it, or undid the closing."))
