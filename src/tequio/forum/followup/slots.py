"""Agreements on desks, on agendas, and on the pages of their session and body."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Any

from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.copies.queries import Citation, citations
from tequio.forum.floor.models import Agreement
from tequio.forum.floor.queries import undoers
from tequio.forum.followup import actions, queries
from tequio.forum.followup.lists import AGREEMENTS, NOTES, VOTES, show_state
from tequio.forum.models import Body
from tequio.forum.queries import body_panels
from tequio.forum.queries.wording import quote_sentences
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.queries import Matter, session_panels, waiting_matters
from tequio.gatherings.queries import Panel
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.aspect import Aspect
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.people import queries as people
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer
from tequio.plans.models import Commitment
from tequio.record import queries as record
from tequio.tracking.queries import commitment_aspects

_LISTS = (AGREEMENTS, NOTES, VOTES)
_ON_A_BODY = 10  # open agreements that its page names


def fill() -> None:
    """Speak in the slots below."""
    record.resolvers.add(queries.resolve_urns)
    finding.sources.add(queries.findable_agreements)
    dictionaries.add(lambda: [field for one in _LISTS for field in one.fields])
    open_tables.add(lambda: [one.open_table(part="forum") for one in _LISTS])
    people.duties.add_if_used(list_agreements_owed)
    waiting_matters.add(list_open_matters)
    session_panels.add(show_agreed)
    body_panels.add(show_pending)
    commitment_aspects.add_if_used(tell_suggestions)
    undoers.add(reopen_what_it_closed)
    citations.add(lambda: [Citation(queries.all_notes(), "proof", place="agreement__session__body__jurisdiction")])


def reopen_what_it_closed(decision: Agreement, actor: Actor, at: datetime) -> None:
    """Leave no agreement closed by a decision that is struck out."""
    for one in Agreement.objects.filter(notes__decision=decision).distinct().order_by("pk"):
        actions.reopen_agreement(agreement=one, decision=decision, actor=actor, at=at)


def list_agreements_owed(officer: Officer, at: datetime) -> list[Duty]:
    """Say what an officer owes of agreements: the next milestone or the whole, an observation, or a closing."""
    duties = []
    for one in queries.owed_by(officer, at):
        said: dict[str, Any] = {"kind": _("Agreement of a session"), "url": one.get_absolute_url()}
        said["about"], words = f"{queries.name_agreement(one)}, {one.session.body}", Truncator(one.text).chars(140)
        if one.is_owed:
            what, due = one.next_text or words, one.next_on or one.due_on
            duties.append(Duty(f"{one.urn}:fulfil", what=what, due=due, step=_("Report how it is going"), **said))
        if one.may_observe:
            step = _("Send an observation")
            duties.append(Duty(f"{one.urn}:observe", what=words, due=one.observations_until, step=step, **said))
        if one.may_close:
            duties.append(
                Duty(f"{one.urn}:close", what=words, step=_("Check and close the agreement"), is_awaited=True, **said)
            )
    return duties


def list_open_matters(body: Body, starts_at: datetime) -> list[Matter]:
    """Bring each agreement back until it is closed; one that asked for observations, with those."""
    matters = []
    for one in queries.open_agreements().filter(session__body=body, session__starts_at__lt=starts_at):
        said = {
            "ordinal": one.ordinal,
            "session": one.session,
            "words": quote_sentences(one.text),
        }
        if one.observations_until:
            text = _("Observations on agreement %(ordinal)s of the %(session)s: «%(words)s»") % said
        else:
            text = _("Follow-up of agreement %(ordinal)s of the %(session)s: «%(words)s»") % said
        presenter = one.answerer.name if one.answerer else ""
        matters.append(Matter(one.urn, text, one.get_absolute_url(), queries.name_agreement(one), presenter))
    return matters


def show_agreed(session: Session, _actor: Actor, _at: datetime) -> Panel | None:
    """Show what a session agreed."""
    lines = [(one, one.ordinal) for one in queries.brief_agreements().filter(session=session)]
    return _make_panel(30, _("What was agreed"), session.jurisdiction, lines)


def show_pending(body: Body, _actor: Actor, _at: datetime) -> Panel | None:
    """Show what a body has waited for longest."""
    found = queries.open_agreements().filter(session__body=body)[:_ON_A_BODY]
    lines = [(one, f"{one.ordinal}, {one.session}") for one in found]
    return _make_panel(45, _("Agreements that are open"), body.jurisdiction, lines)


def tell_suggestions(commitment: Commitment, _actor: Actor, _at: datetime) -> Aspect | None:
    """Quote on a commitment's page the last thing that was said of it in a session."""
    if not (last := queries.suggestions_about(commitment.urn).first()):
        return None
    url = reverse("forum:suggestions", args=[commitment.plan.jurisdiction.slug, commitment.public_id])
    return Aspect(_("What was suggested in sessions"), Truncator(last.text).chars(200), url)


def _make_panel(order: int, title: str, place: Jurisdiction, named: Iterable[tuple[Any, str]]) -> Panel | None:
    lines = [(one, name, show_state(one)) for one, name in named]
    told = {"title": title, "place": place, "lines": lines}
    return Panel(order, "forum/followup/_agreements.html", told) if lines else None
