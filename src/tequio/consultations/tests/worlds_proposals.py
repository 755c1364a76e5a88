"""Worlds for tests of proposals and of committees, built by calling actions."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.consultations import actions as calls
from tequio.consultations.models import Consultation
from tequio.consultations.proposals import actions, queries
from tequio.consultations.proposals.models import Proposal
from tequio.consultations.selection import actions as selection
from tequio.consultations.selection.models import Committee
from tequio.consultations.tests import worlds
from tequio.people.tests.worlds import STRANGER

TITLE = "Alumbrado en los parques"
CRITERIA = (("Impacto social", 3), ("Innovación", 1))
STATEMENTS = {"Impacto social": "Se podrá jugar de noche.", "Innovación": "Lámparas solares."}


def open_call(world: SimpleNamespace, at: datetime, **more: Any) -> Consultation:
    """Publish a consultation that takes proposals."""
    return worlds.published(world, at, takes_proposals=True, **more)


def close(world: SimpleNamespace, call: Consultation, at: datetime) -> Consultation:
    """End it before its time."""
    return calls.close_consultation(consultation=call, reason="Ya hay bastantes.", actor=world.coordination, at=at)


def propose(call: Consultation, at: datetime, title: str = TITLE, **more: Any) -> tuple[Proposal, str]:
    """Propose, as a stranger unless told otherwise."""
    return actions.submit_proposal(consultation=call, title=title, at=at, **{"actor": STRANGER, **more})


def type_in(world: SimpleNamespace, call: Consultation, at: datetime, **more: Any) -> Proposal:
    """Type in a proposal, of paper unless told otherwise."""
    said = {"origin": "paper", "title": "Banquetas para caminar", "actor": world.coordination, **more}
    return actions.enter_proposal(consultation=call, at=at, **said)[0]


def support(proposal: Proposal, people: Iterable[Any], at: datetime, **more: Any) -> None:
    """Let some people support it."""
    for person in people:
        actions.support_proposal(proposal=proposal, supporter=[f"browser {person}"], actor=STRANGER, at=at, **more)


def again(proposal: Proposal) -> Any:
    """Return it as the database has it."""
    return queries.proposals().get(pk=proposal.pk)


def seat(world: SimpleNamespace, call: Consultation, at: datetime, **more: Any) -> Committee:
    """Seat the liaison and the monitoring body, to select one."""
    said = {"seats": [world.liaison.office, world.monitoring.office], "criteria": CRITERIA, "places": 1, **more}
    return selection.seat_committee(consultation=call, actor=world.coordination, at=at, **said)


def document(proposal: Proposal, token: str, at: datetime) -> None:
    """Write its dossier, with its private link."""
    selection.file_dossier(proposal=proposal, statements=STATEMENTS, token=token, actor=STRANGER, at=at)


def score(proposal: Proposal, by: Any, at: datetime, *marks: int) -> None:
    """Give it marks, in the order of the criteria."""
    selection.score_proposal(proposal=proposal, marks=dict(zip(STATEMENTS, marks, strict=True)), actor=by, at=at)


def stand(world: SimpleNamespace, at: datetime) -> None:
    """Add to the standing world proposals of each kind, a committee at work, one about to rule, and one that ruled."""
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    world.offered, world.offered_token = propose(world.call, at, text="Están a oscuras.")
    world.offered_twin, _token = propose(world.call, at, "Luz en los parques")
    world.offered_paper = type_in(world, world.call, at)
    propose(world.call, at, "Contraloría vecinal", actor=world.civil_society, is_of_core=True)
    support(world.offered, range(5), at)
    actions.merge_proposal(proposal=world.offered_twin, kept=world.offered, **by)
    actions.answer_proposal(proposal=world.offered, ruling="viable", text="Entra al plan.", commitment=world.lab, **by)
    world.committee = seat(world, world.call, at)
    document(world.offered, world.offered_token, at)
    world.committee_ready = _score_call(world, "Proyectos para los barrios", at)
    ruling = _score_call(world, "Proyectos para las escuelas", at)
    world.committee_ruled = selection.publish_ruling(committee=ruling, reasons="Sirve a más personas.", **by)


def _score_call(world: SimpleNamespace, title: str, at: datetime) -> Committee:
    call = open_call(world, at, title=title)
    made, token = propose(call, at)
    committee = seat(world, call, at)
    document(made, token, at)
    score(made, world.monitoring, at, 4, 3)
    close(world, call, at)
    return committee
