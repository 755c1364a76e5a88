"""What a recount changed, in the sentences that its preview, the log and the act all use."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.utils.translation import gettext as _

from tequio.forum.floor.models import Step, Vote
from tequio.forum.floor.queries import Floor, label_every_seat
from tequio.forum.floor.vocab import RECOUNTS, Ballot, Fate, StepKind
from tequio.forum.models import Body
from tequio.forum.queries.wording import quote_sentences
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.queries import Matter
from tequio.forum.sessions.vocab import SessionState
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused
from tequio.record.queries import urn

_MOMENTS = (StepKind.OPENING, StepKind.NOT_HELD, StepKind.RESUMPTION, StepKind.VOTING, StepKind.CLOSING)


class Unseen(Refused):
    """A correction has consequences that its writer has not confirmed: `lines` tell them."""

    def __init__(self, lines: Sequence[str]) -> None:
        super().__init__(None, " ".join(lines))
        self.lines, self.digest = lines, hash_text("\n".join(lines))


def list_moments(floor: Floor) -> list[Step]:
    """Return the steps before which somebody may be said to have come or left."""
    return floor.of_kind(*_MOMENTS)


def name_moment(step: Step) -> str:
    """Name a step at which the seats are counted."""
    if step.vote:
        return _("The vote on «%(question)s»") % {"question": quote_sentences(step.vote.question)}
    names = {
        StepKind.RESUMPTION: _("The resumption"),
        StepKind.SUCCESSION: _("The passing of a seat"),
        StepKind.CLOSING: _("The end of the session"),
    }
    return names.get(StepKind(step.kind), _("The roll call"))


def tell_changes(floor: Floor, correction: Step) -> list[str]:
    """Say all that a correction changed, each thing beside what stood before."""
    steps = {one.number: one for one in floor.log}
    lines = [_tell_change(steps, steps[one["step"]], one) for one in correction.changes]
    if correction.kind == StepKind.RETALLY:
        lines[1:1] = _tell_ballots(floor, correction.changes[0])
    if not any("before" in one for one in correction.changes):
        lines.append(_("No quorum and no result changes."))
    return lines


def find_annulled(floor: Floor) -> list[Vote]:
    """Return the votes that a correction struck out, and whose question was not put again."""
    numbers = {one["step"] for step in floor.of_kind(*RECOUNTS) for one in step.changes if _is_annulled(one)}
    asked = [(one.vote.question, one.number) for one in floor.of_kind(StepKind.VOTING) if one.vote]
    return [
        one.vote
        for one in floor.log
        if one.vote and one.number in numbers
        if not any(question == one.vote.question and number > one.number for question, number in asked)
    ]


def list_annulled(body: Body, _at: datetime) -> list[Matter]:
    """Return for the next agenda the votes that were annulled in a session that has ended, until one is taken again."""
    corrections = Step.objects.filter(session__body=body, session__state=SessionState.CLOSED, kind__in=RECOUNTS)
    sessions = {one.session for one in corrections.select_related("session__body__jurisdiction").defer("changes")}
    found = [vote for one in sorted(sessions, key=lambda one: one.pk) for vote in find_annulled(Floor(one))]
    taken = Vote.objects.filter(session__body=body, is_struck=False).exclude(result="")
    again = set(taken.filter(item__matter__in=[one.urn for one in found]).values_list("item__matter", flat=True))
    text = _("New vote on «%(question)s», which a correction annulled")
    # A matter that came from elsewhere, and an act, return by themselves.
    return [
        Matter(one.urn, text % {"question": quote_sentences(one.question)})
        for one in found
        if one.urn not in again and one.purpose not in ("agenda", "act") and not (one.item and one.item.matter)
    ]


def is_on_frozen_act(vote: Vote) -> bool:
    """Tell whether a vote approved the act of an earlier session, which is frozen; an act has its session's id."""
    if not (vote.purpose == "act" and vote.is_approved and vote.item and vote.item.matter):
        return False
    named = vote.item.matter.removeprefix(urn("act", ""))
    return Session.objects.filter(public_id=named, sealed_at__isnull=False).exists()


def _is_annulled(change: Mapping[str, Any]) -> bool:
    return change["fate"] in (Fate.NO_QUORUM, Fate.OVERTURNED, Fate.UNSURE)


def _tell_change(steps: Mapping[int, Step], step: Step, change: Mapping[str, Any]) -> str:
    if who := step.attendee:
        named = (
            ", ".join(filter(None, (who.name, who.title, who.institution))) + (" · " + _("remotely")) * step.is_remote
        )
        said = {"kind": step.get_kind_display(), "who": named.removesuffix(".")}
        if change["fate"] == Fate.STRUCK:
            return _("Struck out. %(kind)s: %(who)s.") % said
        return _("Added. %(kind)s: %(who)s. Since: %(moment)s.") % (
            said | {"moment": _lower_first(name_moment(steps[step.before or 0]))}
        )
    if step.agreement:
        said = {"ordinal": step.agreement.ordinal, "text": step.agreement.text}
        return _("Agreement %(ordinal)s falls with its vote. It said: «%(text)s»") % said
    if step.holder:
        return _("The accreditation of %(who)s falls with its vote.") % {"who": step.holder.title}
    return " ".join(filter(None, (f"{name_moment(step)}.", *_tell_count(step, change))))


def _tell_ballots(floor: Floor, change: Mapping[str, Any]) -> list[str]:
    """Say who voted otherwise than was noted: the totals may be the same."""
    labels = label_every_seat(floor.session) | {"": _("Casting vote of the presidency")}
    old, new = (one["ballots"] | {"": one["casting"]} for one in (change["before"], change["after"]))
    words = {name: str(label).lower() for name, label in Ballot.choices} | {"": _("no vote")}
    said = _("%(seat)s: %(right)s (it was noted as: %(wrong)s).")
    return [
        said % {"seat": label, "right": words[new[seat]], "wrong": words[old.get(seat, "")]}
        for seat, label in labels.items()
        if seat in new and new[seat] != old.get(seat)
    ]


def _lower_first(words: str) -> str:
    return words[:1].lower() + words[1:]


def _tell_count(step: Step, change: Mapping[str, Any]) -> list[str]:
    before, after = change["before"], change["after"]
    said = after | {"before": before["present"]}
    told = [_("Seats that count: %(present)s, not %(before)s; needed: %(needed)s.") % said]
    told *= after["present"] != before["present"]
    is_met = after["present"] >= after["needed"]
    if step.vote is None:
        if is_met != (before["present"] >= before["needed"]):
            told.append(_("So there was quorum.") if is_met else _("So there was no quorum."))
        return told
    old, new = (_("%(yes)s in favour, %(no)s against, %(abstain)s abstaining") % one for one in (before, after))
    told.append(_("It was noted as: %(result)s, %(tally)s.") % {"result": step.vote.get_result_display(), "tally": old})
    told += [_("Counted again: %(tally)s.") % {"tally": new}] * (new != old)
    if (cast := after["yes"] + after["no"] + after["abstain"]) != after["voters"]:
        told.append(_("Votes noted: %(cast)s; seats that could vote: %(voters)s.") % (after | {"cast": cast}))
    return [str(Fate(change["fate"]).label), *told]
