"""The forms that correct a roll call, a count or a guest. They need the line: only the site can count again."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from copy import deepcopy
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.forum.acts.queries import find_act, find_approval
from tequio.forum.console.forms import CountForm, GuestForm
from tequio.forum.console.queries import Board, offering
from tequio.forum.floor.models import Vote
from tequio.forum.floor.queries import label_every_seat
from tequio.forum.floor.queries.recount import Unseen, list_moments, name_moment
from tequio.forum.floor.vocab import Ballot, StepKind
from tequio.kit.ids import public_id
from tequio.kit.policy import Refused
from tequio.web.fields import NumberField
from tequio.web.forms import RefusableForm, reason_field


def _tick(label: Any, help_text: Any) -> forms.MultipleChoiceField:
    widget = forms.CheckboxSelectMultiple
    return forms.MultipleChoiceField(label=label, help_text=help_text, required=False, widget=widget)


def _ask_moment(label: Any) -> forms.ChoiceField:
    field: Any = forms.ChoiceField(label=label, required=False)
    field.is_needed = True
    return field  # type: ignore[no-any-return]


def _hide_key() -> forms.RegexField:
    return forms.RegexField(r"^[-a-zA-Z0-9_]{1,60}\Z", widget=forms.HiddenInput, initial=public_id)


class RecountForm(RefusableForm):
    """A correction that counts again. It is sent twice: `seen` confirms."""

    key = _hide_key()

    board: Board
    consequences: Sequence[str] = ()
    digest = ""

    def refuse(self, refusal: Refused) -> None:
        """Keep for the page what is still to be confirmed."""
        if not isinstance(refusal, Unseen):
            return super().refuse(refusal)
        self.consequences, self.digest = refusal.lines, refusal.digest
        if find_approval(find_act(self.board.session)).is_given:
            self.consequences = [*refusal.lines, str(_("The minutes were approved: they will need a new vote."))]
        return None


class RollForm(RecountForm):
    """What was noted and did not happen, and what happened and was not noted."""

    wrong = _tick(_("Noted by mistake"), _("An arrival of somebody who was not there, or a departure that never was."))
    came = _tick(_("Was there, and was not noted"), _("Also whoever you noted late."))
    came_before = _ask_moment(_("Was there since"))
    is_remote = forms.BooleanField(label=_("From afar"), required=False)
    left = _tick(_("Left, and was not noted"), _("Also whoever you noted late."))
    left_before = _ask_moment(_("Was no longer there at"))
    reason = reason_field()

    def __init__(self, board: Board, data: Any = None) -> None:
        super().__init__(data)
        self.board, floor = board, board.floor
        moves = {one.key: one for one in floor.of_kind(StepKind.ARRIVAL, StepKind.DEPARTURE)}
        moments = {one.key: one for one in list_moments(floor)}
        people = [(one.id, one.label) for one in board.people if one.holder]
        when = [(key, offering.shorten_words(name_moment(one))) for key, one in moments.items()]
        self.known: Mapping[str, Any] = moves | moments | {one.id: one.holder for one in board.people if one.holder}
        noted = [(one.key, one.words) for one in board.notes if one.key in moves]
        offered = {
            "wrong": noted,
            "came": people,
            "came_before": when,
            "left": people,
            "left_before": [("", "—"), *when],
        }
        for name, choices in offered.items():
            self.fields[name].choices = choices  # type: ignore[attr-defined]
        if not board.has_remote:
            del self.fields["is_remote"]

    @property
    def arguments(self) -> dict[str, Any]:
        said = self.cleaned_data | {"seen": self.data.get("seen", "")}
        said |= {name: [self.known[one] for one in said[name]] for name in ("wrong", "came", "left")}
        return said | {name: self.known.get(said[name]) for name in ("came_before", "left_before")}


class TallyForm(RecountForm):
    """How a vote really went, asked as it was counted: seat by seat, or in totals."""

    def __init__(self, board: Board, vote: Vote, data: Any = None) -> None:
        super().__init__(data)
        self.board, self.vote, labels = board, vote, label_every_seat(board.session)
        self.seats = vote.frozen["voters"] if vote.is_named else []
        for seat in self.seats:
            said = {"label": labels[seat], "initial": vote.ballots.get(seat), "widget": forms.RadioSelect}
            self.fields[f"seat-{seat}"] = forms.ChoiceField(choices=Ballot.choices, **said)
        for name, label in () if vote.is_named else Ballot.choices:
            said = {"label": label, "initial": getattr(vote, name), "min_value": 0, "max_value": 999}
            self.fields[name] = NumberField(is_whole=True, **said)
        if board.has_casting:
            self.fields["casting"], self.initial["casting"] = deepcopy(CountForm.base_fields["casting"]), vote.casting
        self.fields["reason"] = reason_field()

    @property
    def arguments(self) -> dict[str, Any]:
        said = self.cleaned_data
        return {name: said.get(name, "") for name in ("key", "casting", "reason")} | {
            "ballots": {seat: said[f"seat-{seat}"] for seat in self.seats},
            "totals": {name: int(said[name]) for name in Ballot.values if name in said},
            "seen": self.data.get("seen", ""),
        }


class GuestDetailsForm(RefusableForm):
    """What a guest is really called."""

    TOLD = ("title", "institution", "name")

    key = _hide_key()
    title, institution, name = (GuestForm.base_fields[one] for one in TOLD)
    reason = reason_field()
