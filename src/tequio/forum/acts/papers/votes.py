"""How an act tells a vote: with the quorum that was frozen at it, and of a secret one the totals only."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.forum.acts.papers import blocks
from tequio.forum.acts.papers.blocks import Block
from tequio.forum.acts.papers.counting import name_seats, read_figures
from tequio.forum.acts.papers.phrases import find_day, say_hour
from tequio.forum.floor.models import Vote
from tequio.forum.floor.vocab import Ballot, VoteMethod, VotePurpose
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SKELETON, ItemKind
from tequio.kit.days import spell_day
from tequio.kit.event import json_value
from tequio.kit.text import fold


def say_result(vote: Vote) -> str:
    """Say how a vote ended, in words that follow "it was"."""
    if vote.casting:
        if vote.is_approved:
            return _("approved, after a tie, by the casting vote")
        return _("rejected, after a tie, by the casting vote")
    if vote.yes == vote.no > 0:
        return _("a tie, so it was not approved")
    if vote.is_unanimous:
        return _("approved unanimously")
    return _("approved by a majority of votes") if vote.is_approved else _("rejected, for want of the votes required")


def tell_vote(session: Session, vote: Vote) -> list[Block]:
    """Return the paragraph of a vote, with its count below."""
    said = {"question": " ".join(vote.question.split()).rstrip(".")}
    sentence = _("The matter “%(question)s” was put to a vote, and was {result}.")
    usual = (pgettext("act", "Agenda"), VotePurpose.AGENDA.label, ItemKind.AGENDA.label, SKELETON[ItemKind.AGENDA])
    if vote.purpose == VotePurpose.AGENDA and fold(said["question"]) in {fold(str(one)) for one in usual}:
        sentence = _("The agenda was put to a vote, and was {result}.")
    before, _result, after = sentence.rpartition("{result}")
    paragraph = blocks.make_paragraph(before % said, blocks.make_strong(say_result(vote)), after)
    return [paragraph, *note_count(session, vote)]


def tell_approval(session: Session, vote: Vote) -> list[Block]:
    """Return that the act of a session was approved, in it or in a later one, with the count."""
    said = {"result": say_result(vote), "session": vote.session, "day": spell_day(find_day(vote.session))}
    sentence = _("These minutes were read, and their text was %(result)s.")
    if vote.session_id != session.pk:
        sentence = _("The text of these minutes was %(result)s in the %(session)s, of %(day)s.")
    return [blocks.make_paragraph(sentence % said), *note_count(vote.session, vote)]


def note_count(session: Session, vote: Vote) -> list[Block]:
    """Return the lines below a vote: how it was taken, its totals, its quorum, and what each seat said aloud."""
    totals = _("in favour, %(yes)s; against, %(no)s; abstentions, %(abstain)s")
    totals %= {"yes": vote.yes, "no": vote.no, "abstain": vote.abstain}
    how = {
        VoteMethod.ROLL_CALL: pgettext("act", "Vote by roll call"),
        VoteMethod.SECRET: pgettext("act", "Vote by secret ballot"),
        VoteMethod.TOTALS: pgettext("act", "Vote by show of hands"),
    }.get(VoteMethod(vote.method), pgettext("act", "Vote"))
    term = f"{how}, {say_hour(session, vote.closed_at)}" if vote.closed_at and not session.is_retold else how
    if not vote.frozen:
        return blocks.make_note(term, [totals])
    said = [*blocks.make_note(term, [totals]), *note_quorum(vote.frozen)]
    for ballot in Ballot if vote.method == VoteMethod.ROLL_CALL else ():
        seats = name_seats(session, (seat for seat, cast in vote.ballots.items() if cast == ballot))
        said += blocks.make_note(str(ballot.label), seats)
    return said + blocks.make_note(_("Stood aside"), name_seats(session, vote.frozen["recused"]))


def note_quorum(frozen: Mapping[str, Any]) -> list[Block]:
    """Return the line that says the quorum of a moment."""
    said = _("%(present)s of %(seats)s seats present, of %(needed)s required")
    return blocks.make_note(pgettext("act", "Quorum"), [said % read_figures(frozen)]) if frozen else []


def describe_vote(vote: Vote) -> dict[str, Any]:
    """Return what is frozen of a vote for programs."""
    told = {name: json_value(getattr(vote, name)) for name in ("question", "purpose", "method", "result", "closed_at")}
    return told | {
        "id": vote.urn,
        "totals": {"yes": vote.yes, "no": vote.no, "abstain": vote.abstain},
        "casting": vote.casting,
        "ballots": vote.ballots if vote.method == VoteMethod.ROLL_CALL else None,
        "quorum": read_figures(vote.frozen) if vote.frozen else None,
    }
