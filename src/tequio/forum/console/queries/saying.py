"""Each step of a session in a sentence."""

from __future__ import annotations

from django.utils import timezone
from django.utils.text import Truncator, capfirst
from django.utils.translation import gettext as _

from tequio.forum.floor.models import Attendee, Step, Vote
from tequio.forum.floor.vocab import Ballot, StepKind
from tequio.kit.days import write_moment


def name_attendee(one: Attendee) -> str:
    """Say who somebody is, and of where."""
    who = ", ".join(filter(None, (one.name, one.title)))
    return f"{who} ({one.institution})" if one.institution and one.institution not in who else who


def tell_outcome(vote: Vote) -> str:
    """Say how a vote ended, with its figures."""
    said = {"result": vote.get_result_display(), "yes": vote.yes, "no": vote.no, "abstain": vote.abstain}
    if vote.is_unanimous:
        return _("Approved by unanimity: %(yes)s in favour.") % said
    words = _("%(result)s. In favour: %(yes)s. Against: %(no)s. Abstentions: %(abstain)s.") % said
    if vote.casting:
        words += " " + _("Casting vote of the presidency: %(ballot)s.") % {"ballot": Ballot(vote.casting).label.lower()}
    return words


def tell_quorum(opening: Step) -> str:
    """Say afterwards whether there was quorum when the roll was called."""
    said: dict[str, object] = opening.frozen
    if opening.frozen["present"] >= opening.frozen["needed"]:
        return _("There was quorum at the opening: %(present)s of %(seats)s seats; needed: %(needed)s.") % said
    return _("There was no quorum: %(present)s of %(seats)s seats; needed: %(needed)s.") % said


def tell_step(step: Step) -> str:
    """Say what a step notes, and the words that were kept with it."""
    kind = step.get_kind_display()
    if step.attendee:
        afar = (" · " + _("remotely")) * step.is_remote
        who = f"{name_attendee(step.attendee)}{afar}".removesuffix(".")
        return f"{kind}: {who}. {step.text}".strip()
    if step.holder:
        return f"{kind}: {step.holder.title} ({step.holder.seat.label})."
    if step.agreement:
        return f"{kind}: {step.agreement.ordinal}."
    if step.vote:
        question = Truncator(step.vote.question).words(40, truncate="…")
        return f"«{question}». {tell_outcome(step.vote)}" if step.kind == StepKind.RESULT else f"{kind}: «{question}»."
    if step.kind == StepKind.ITEM and step.item:
        return f"{capfirst(step.item.cite)}: {Truncator(step.item.text).words(40, truncate='…')}"
    return " ".join(filter(None, (f"{kind}.", _tell_seats(step), step.text, _tell_return(step))))


def _tell_seats(step: Step) -> str:
    return _("Seats that count: %(present)s of %(seats)s.") % step.frozen if step.frozen else ""


def _tell_return(step: Step) -> str:
    if step.resumes_at is None:
        return ""
    return _("It is to be resumed on %(moment)s.") % {"moment": write_moment(timezone.localtime(step.resumes_at))}
