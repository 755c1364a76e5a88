"""The agreements of a place, what was said of them, and the votes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.db.models import Count, Q
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.forum.floor.queries import standing_votes
from tequio.forum.floor.vocab import AgreementKind, VoteMethod, VoteResult
from tequio.forum.followup import queries
from tequio.forum.followup.vocab import BADGES, OPEN, AgreementState, NoteKind
from tequio.kit.clock import now
from tequio.people.models import Jurisdiction
from tequio.web.heirs import HEIR
from tequio.web.lists import API, DATA, FILES, PAGE, Badge, Column, Filter, ForPrograms, Order, PublicList, Urn
from tequio.web.ways import Link, Way


def show_state(agreement: Any) -> Badge:
    """Return the word for how an agreement stands today."""
    if queries.is_late(agreement, agreement.session.jurisdiction.day_of(now())):
        return Badge(_("Overdue"), "late")
    return Badge(AgreementState(agreement.state).label, BADGES.get(agreement.state, ""))


def _count_agreements(place: Jurisdiction) -> Sequence[tuple[int, Any]]:
    found = queries.brief_agreements().filter(session__body__jurisdiction=place)
    counted = found.aggregate(
        open=Count("pk", filter=Q(state__in=OPEN)),
        late=Count("pk", filter=Q(state=AgreementState.PENDING, due_on__lt=place.day_of(now()))),
        done=Count("pk", filter=Q(state=AgreementState.FULFILLED)),
    )
    words = {"open": _("Agreements that are open"), "late": _("Of those, overdue"), "done": _("Agreements fulfilled")}
    return [(counted[name], said) for name, said in words.items() if any(counted.values())]


def _link_responsible(agreement: Any) -> Link | str:
    return Link(str(agreement.answerer), agreement.answerer.name_url) if agreement.answerer else ""


def _link_seat(note: Any) -> Link | str:
    return Link(note.seat.label, note.seat.get_absolute_url()) if note.seat else ""


_SESSION = (
    Column("body", _("Body"), value=lambda one: str(one.session.body), where=PAGE | FILES),
    Column("session", _("Session (urn)"), Urn, lambda one: one.session.urn, where=DATA),
)
_BESIDE = (
    Way(_("Agreements of sessions"), "forum:agreements"),
    Way(_("Follow-up of agreements"), "forum:agreement_notes"),
    Way(_("Votes in sessions"), "forum:votes"),
)

AGREEMENTS = PublicList(
    name="agreements",
    route="acuerdos",
    title=_("Agreements of sessions"),
    lede=_("What each body agreed, who is responsible, by when, and how it is going."),
    empty=_("What is agreed in a session will be here, until it is fulfilled and after."),
    rows=queries.brief_agreements,
    place="session__body__jurisdiction",
    columns=(
        Column("agreement", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("name", _("Agreement of a session"), value=queries.name_agreement, where=PAGE | FILES, is_title=True),
        *_SESSION,
        Column("number", _("Its number in the session"), int, where=DATA),
        Column("kind", _("Decision or informative"), AgreementKind, where=DATA),
        Column("text", _("What was agreed"), cell=lambda one: Truncator(one.text).chars(160)),
        Column(
            "responsible",
            _("Who owes it"),
            value=lambda one: one.answerer.name if one.answerer else "",
            cell=_link_responsible,
            where=PAGE | FILES,
        ),
        Column(
            "responsible",
            _("Institution (urn)"),
            str | None,
            lambda one: one.responsible and one.responsible.urn,
            where=API,
        ),
        HEIR,
        Column("due_on", _("By when"), date | None),
        Column("observations_until", _("Last day for observations"), date | None, where=DATA),
        Column("state", _("How it stands"), AgreementState, cell=show_state),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=(
        "text",
        "session__body__name",
        "session__body__short_name",
        "responsible__name",
        "responsible__short_name",
        "heir__name",
    ),
    filters=(Filter("state", _("How it stands"), AgreementState.choices),),
    orders=(
        Order(_("The newest first"), ("-session__starts_at", "number")),
        Order(_("By the day that it is due"), ("due_on", "pk"), "due"),
    ),
    beside=_BESIDE[1:],
    figures=_count_agreements,
    programs=ForPrograms("agreement", "What a body decided or took note of in a session.", lambda one: one.session.urn),
)

NOTES = PublicList(
    name="agreement_notes",
    route="seguimiento-de-acuerdos",
    title=_("Follow-up of agreements"),
    lede=_("Milestones, answers and observations, as they came after each session."),
    empty=_("Nobody has reported on an agreement yet."),
    rows=queries.all_notes,
    place="agreement__session__body__jurisdiction",
    columns=(
        Column("note", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column(
            "name",
            _("Agreement of a session"),
            value=lambda one: queries.name_agreement(one.agreement),
            where=PAGE | FILES,
            is_title=True,
        ),
        Column("agreement", _("Agreement (urn)"), Urn, lambda one: one.agreement.urn, where=DATA),
        Column("kind", _("What it is"), NoteKind),
        Column("text", _("What was said")),
        Column(
            "seat",
            _("Seat that observes"),
            value=lambda one: one.seat.label if one.seat else "",
            cell=_link_seat,
            where=PAGE | FILES,
        ),
        Column("seat", _("Seat (urn)"), str | None, lambda one: one.seat and one.seat.urn, where=API),
        Column("on", _("Last day of a milestone, or day of an observation"), date | None, where=DATA),
        Column("is_late", _("It came after the period"), bool, where=DATA),
        Column("proof", _("Where it can be seen"), where=DATA),
        Column("noted_at", _("When it was noted"), datetime, lambda one: one.at),
        Column("reason", _("Why this note was corrected")),
    ),
    url=lambda one: one.get_absolute_url(),
    searched=("text", "agreement__text", "seat__label"),
    filters=(Filter("kind", _("What it is"), NoteKind.choices),),
    orders=(Order(_("The newest first"), ("-pk",)),),
    beside=_BESIDE[::2],
    programs=ForPrograms("agreement_note", "What was said of an agreement.", lambda one: one.agreement.session.urn),
)

VOTES = PublicList(
    name="votes",
    route="votaciones",
    title=_("Votes in sessions"),
    lede=_("Every vote, with the quorum that there was when it closed."),
    empty=_("No vote has been taken yet."),
    rows=standing_votes,
    place="session__body__jurisdiction",
    columns=(
        Column("vote", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("question", _("What was voted")),
        *_SESSION,
        Column("closed_at", _("When it closed"), datetime, where=PAGE | FILES),
        Column("method", _("How it was taken"), VoteMethod, where=DATA),
        Column("present", _("Seats that counted"), int, lambda one: one.frozen["present"], where=DATA),
        Column("needed", _("Seats needed for quorum"), int, lambda one: one.frozen["needed"], where=DATA),
        Column("yes", _("In favour"), int),
        Column("no", _("Against"), int),
        Column("abstain", _("Abstentions"), int),
        Column("casting", _("The casting vote, if there was one"), where=DATA),
        Column("ballots", _("What each seat said, by its id"), dict[str, str], where=API),
        Column("result", _("Result of a vote"), VoteResult),
    ),
    url=lambda one: one.session.get_absolute_url(),
    searched=("question", "session__body__name", "session__body__short_name"),
    filters=(Filter("result", _("Result of a vote"), VoteResult.choices),),
    orders=(Order(_("The newest first"), ("-closed_at", "-pk")),),
    beside=_BESIDE[:2],
    programs=ForPrograms("vote", "A vote of a session, with its quorum.", lambda one: one.session.urn),
)
