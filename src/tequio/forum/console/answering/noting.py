"""Which form each note has, and which action it becomes."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from typing import Any, NamedTuple

from django.http import QueryDict
from django.utils.translation import gettext as _

from tequio.forum.console import forms
from tequio.forum.console.queries import Board, Person
from tequio.forum.console.vocab import SECOND_HALF
from tequio.forum.floor import actions
from tequio.forum.floor.models import Attendee
from tequio.forum.floor.vocab import Ballot, VoteMethod, VotePurpose
from tequio.forum.sessions.actions import save_item
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused

Said = dict[str, Any]


class Kind(NamedTuple):
    """A kind of note. `take` is given its form, what that holds, and what every action of the floor takes."""

    form: type[forms.NoteForm]
    take: Callable[[Any, Said, Said], object]


def read_note(board: Board, sent: QueryDict) -> forms.NoteForm:
    """Return the form of what was sent."""
    do = str(sent.get("do", ""))
    return NOTES[do].form(board, do, sent) if do in NOTES else forms.NoteForm(board, "", sent)


def take_note(form: forms.NoteForm, *, actor: Actor, at: datetime) -> None:
    """Do what a form says, if it holds. One that was done, and whose answer was lost, holds whatever came since."""
    if not form.is_valid():
        if any(one.key == form.data.get("key") for one in form.board.floor.log):
            form.errors.clear()
        return
    if form.do not in NOTES:
        raise Refused(None, _("Press one of the buttons of the page."))
    said = form.cleaned_data
    how = {"session": form.board.session, "key": said["key"], "when": said["when"], "actor": actor, "at": at}
    NOTES[form.do].take(form, said, how)


def _find_attendee(who: Person) -> Attendee:
    if who.attendee is None:
        raise Refused("who", _("%(who)s is not noted as present.") % {"who": who.label})
    return who.attendee


def _note_arrival(form: forms.NoteForm, said: Said, how: Said) -> None:
    who = said["who"]
    words = {} if who.holder else {one: getattr(who.attendee, one) for one in _OF_GUESTS}
    if who.holder or not who.is_here:
        actions.note_arrival(holder=who.holder, **words, is_remote=form.do == "connect", **how)


def _add_matter(form: forms.NoteForm, said: Said, how: Said) -> None:
    if form.board.general is None:
        raise Refused(None, _("This agenda has no point for general matters."))
    values = {"text": " ".join(said["text"].split()), "presenter": said["presenter"]}
    save_item(session=how["session"], values=values, parent=form.board.general, actor=how["actor"], at=how["at"])


def _read_seen(form: forms.NoteForm) -> list[str] | None:
    return form.cleaned_data["seen"].split() if "seen" in form.data else None


def _open_vote(form: forms.NoteForm, said: Said, how: Said) -> None:
    method, purpose = said["method"] or VoteMethod.UNANIMITY, said["purpose"] or VotePurpose.MATTER
    asked = {"question": said["question"], "purpose": purpose, "item": said["on"], **how}
    if method == VoteMethod.UNANIMITY:
        actions.vote_unanimously(seen=_read_seen(form), closing_key=how["key"] + SECOND_HALF, **asked)
    else:
        actions.open_vote(method=method, **asked)


def _count_vote(form: forms.CountForm, said: Said, how: Said) -> None:
    vote, seen = said["vote"], _read_seen(form)
    if vote.is_named:
        ballots = {seat.id: said[field.name] for seat, field in form.seat_fields if seen is None or seat.id in seen}
        counted: Said = {"ballots": {seat: ballot for seat, ballot in ballots.items() if ballot}}
    else:
        counted = {"totals": {name: said[name] for name in Ballot.values}}
    actions.close_vote(vote=vote, **counted, casting=said["casting"], seen=seen, **how)


def _take_agreement(form: forms.AgreementForm, said: Said, how: Said) -> None:
    arguments = form.arguments
    arguments["values"]["item"] = None if said["vote"] else said["on"]
    actions.take_agreement(**arguments, vote=said["vote"], **how)


def _pass_on(action: Callable[..., object], *names: str) -> Callable[[Any, Said, Said], object]:
    """Give an action some fields as they are; `attendee` is who was chosen, and `on` its item."""

    def take(_form: Any, said: Said, how: Said) -> object:
        given = {name: _find_attendee(said["who"]) if name == "attendee" else said[name] for name in names}
        return action(**{"item" if name == "on" else name: value for name, value in given.items()}, **how)

    return take


def _keep_intervention(_form: Any, said: Said, how: Said) -> None:
    words = {"text": said["text"], "about": said["about"] or ""}
    actions.keep_intervention(attendee=_find_attendee(said["who"]), item=said["on"], **words, **how)


def _accredit_holder(_form: Any, said: Said, how: Said) -> None:
    actions.accredit_substitute(holder=said["who"].holder, vote=said["vote"], **how)


_OF_GUESTS = ("capacity", "title", "name", "institution")
NOTES = {
    "arrive": Kind(forms.PersonForm, _note_arrival),
    "connect": Kind(forms.PersonForm, _note_arrival),
    "guest": Kind(forms.GuestForm, _pass_on(actions.note_arrival, *_OF_GUESTS, "is_remote")),
    "depart": Kind(forms.PersonForm, _pass_on(actions.note_departure, "attendee")),
    "recuse": Kind(forms.RecusalForm, _pass_on(actions.note_recusal, "attendee", "on", "text")),
    "accredit": Kind(forms.AccreditationForm, _accredit_holder),
    "open": Kind(forms.NoteForm, _pass_on(actions.open_session)),
    "fail": Kind(forms.NotHeldForm, _pass_on(actions.declare_not_held)),
    "item": Kind(forms.ItemForm, _pass_on(actions.take_item, "item")),
    "matter": Kind(forms.MatterForm, _add_matter),
    "suspend": Kind(forms.SuspensionForm, _pass_on(actions.suspend_session, "text", "resumes_at")),
    "resume": Kind(forms.NoteForm, _pass_on(actions.resume_session)),
    "speak": Kind(forms.InterventionForm, _keep_intervention),
    "vote": Kind(forms.VoteForm, _open_vote),
    "unanimity": Kind(forms.UnanimityForm, _open_vote),
    "count": Kind(forms.CountForm, _count_vote),
    "agree": Kind(forms.AgreementForm, _take_agreement),
    "strike": Kind(forms.StrikeForm, _pass_on(actions.strike_step, "step", "text")),
    "close": Kind(forms.ClosingForm, _pass_on(actions.close_session, "ended_at")),
}
