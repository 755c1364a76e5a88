"""Worlds for tests of this room, built by calling actions.

world = worlds.nuevo_leon(at)              # plans' world: .plan .lab .sheet, .liaison .coordination ...
leaf = worlds.milestone(world.lab, "Convenios")
worlds.report(leaf, "in-progress", world.liaison, at)
piece = worlds.hand_in(leaf, world.liaison, at, kind="agreement")
worlds.accept(piece, world.coordination, at);  worlds.give_back(piece, world.coordination, at)
filled = worlds.filled_format(world, at);  piece = worlds.prove(filled, world.liaison, at)    # of an indicator
worlds.finish(leaf, world.liaison, world.coordination, at)    # hands in all it announces, reports, accepts
"""

from __future__ import annotations

import itertools
from datetime import datetime, timedelta
from decimal import Decimal
from types import SimpleNamespace
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.files.vocab import Licence
from tequio.kit.actor import SYSTEM
from tequio.people import actions as offices
from tequio.people.tests import worlds as people
from tequio.plans.models import Commitment, Milestone, Party
from tequio.plans.tests import worlds as plans
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires.checks import Given
from tequio.tracking import actions, queries
from tequio.tracking.formats import actions as formats
from tequio.tracking.formats.models import FilledFormat, FormatEvidence
from tequio.tracking.models import Evidence, Standing
from tequio.tracking.vocab import SOCIETY, USUAL_ANSWERERS

STRANGER = people.STRANGER
nuevo_leon = plans.nuevo_leon
drafts = plans.drafts
milestone = plans.milestone
_numbers = itertools.count(1)


def report(leaf: Milestone, status: str, by: Any, at: datetime, note: str = "", **more: Any) -> Standing:
    """Report a status."""
    return actions.report_status(milestone=leaf, status=status, note=note, actor=by, at=at, **more)


def text_file(words: str = "") -> SimpleUploadedFile:
    """A small text file, unlike any other unless its words are given."""
    body = words or f"Minuta número {next(_numbers)}: se acordó publicar los datos.\n"
    return SimpleUploadedFile("minuta.txt", body.encode(), content_type="text/plain")


def hand_in(leaf: Milestone, by: Any, at: datetime, kind: str = "report", **more: Any) -> Evidence:
    """Hand in an address as evidence, or whatever `upload` brings."""
    said = {"title": "Minuta de la mesa", "credit": "Unidad de Datos", "licence": Licence.CC_BY}
    if "upload" not in more:
        more.setdefault("url", f"https://datos.example/pieza/{next(_numbers)}")
    return actions.submit_evidence(milestone=leaf, kind=kind, actor=by, at=at, **said | more)


def accept(piece: Evidence, by: Any, at: datetime) -> None:
    """Accept a piece."""
    actions.review_evidence(evidence=piece, decision="accepted", shows_personal_data=False, actor=by, at=at)


def give_back(piece: Evidence, by: Any, at: datetime, reason: str = "Falta la firma.") -> None:
    """Return a piece with a reason."""
    actions.review_evidence(evidence=piece, decision="returned", reason=reason, actor=by, at=at)


def finish(leaf: Milestone, by: Any, reviewer: Any, at: datetime) -> Standing:
    """Hand in one piece of each announced kind, report it as finished, and have it accepted."""
    lacking = queries.evidence_lacking(leaf)
    pieces = [hand_in(leaf, by, at, kind=kind or "report") for kind in lacking]
    report(leaf, "finished", by, at)
    for piece in pieces:
        accept(piece, reviewer, at)
    return Standing.objects.get(milestone=leaf)


def filled_format(world: SimpleNamespace, at: datetime) -> FilledFormat:
    """Ask the lab's axis a format that was observed and approved before, and let its liaison send it."""
    by, before = {"actor": world.coordination, "at": at}, at - timedelta(days=20)
    made = formats.open_format(plan=world.plan, actor=world.coordination, at=before)
    days = {"opens_on": before.date(), "closes_on": before.date() + timedelta(days=13)}
    formats.propose_format(format=made, **days, actor=world.coordination, at=before)
    made = formats.approve_format(format=made, session="Tercera sesión", **by)
    (one,) = formats.ask_format(format=made, axes=[world.lab], label="2023-1", due_on=at.date(), **by)
    given = {asked.code: Given(text="7") for asked in one.response.version.questions.filter(is_required=True)}
    questionnaires.save_answers(response=one.response, given=given, actor=world.liaison, at=at)
    return formats.submit_format(filled=one, actor=world.liaison, at=at)


def prove(filled: FilledFormat, by: Any, at: datetime, kind: str = "report", **more: Any) -> FormatEvidence:
    """Hand in an address as evidence of an indicator, or whatever `upload` brings."""
    said = {"indicator": "datasets", "title": "Lista de datos", "credit": "Unidad de Datos", "licence": Licence.CC_BY}
    if "upload" not in more:
        more.setdefault("url", f"https://datos.example/pieza/{next(_numbers)}")
    return formats.prove_indicator(filled=filled, kind=kind, actor=by, at=at, **said | more)


def add_steps(commitment: Commitment, count: int) -> list[Milestone]:
    """Add milestones without announced evidence to a commitment."""
    found = [Milestone(commitment=commitment, title=f"Paso {number}", order=100 + number) for number in range(count)]
    Milestone.objects.bulk_create(found)
    return list(Milestone.objects.filter(commitment=commitment, order__gte=100))


def counted(leaf: Milestone, target: str, unit: str = "personas", *, at: datetime | None = None) -> Milestone:
    """Give a milestone a numeric target, as its author would have before publication.

    With `at`, the record hears of it: a public commitment that says more than that moves no date.
    """
    Milestone.objects.filter(pk=leaf.pk).update(target=Decimal(target), unit=unit)
    if at:
        said = {"values": {}, "revision": None, "reason": "Su meta.", "actor": SYSTEM, "at": at}
        plans.actions.save_milestone(commitment=leaf.commitment, milestone=leaf, **said)
    return Milestone.objects.get(pk=leaf.pk)


def written_otherwise(world: SimpleNamespace, body: Any, at: datetime) -> None:
    """Let the parties of all commitments name a twin of an institution, which was merged into it since (X05)."""
    by = {"actor": world.coordination, "at": at}
    twin = offices.add_institution(
        jurisdiction=world.jurisdiction, name=f"{body.name} del Estado", sector=body.sector, **by
    )
    Party.objects.filter(institution=body).update(institution=twin)
    Commitment.objects.filter(author=body).update(author=twin)
    offices.merge_institutions(kept=body, merged=twin, **by)


def activities(sheet: Commitment, key_action: str) -> list[Milestone]:
    """Return the activities of a key action by its number."""
    found = Milestone.objects.filter(commitment=sheet, key_action__label=key_action)
    return list(found.select_related("commitment__plan__jurisdiction", "key_action").order_by("order", "pk"))


def let_society_answer(world: SimpleNamespace, at: datetime) -> None:
    """Let organised society report on the milestones that name it, besides those who usually do."""
    chosen = (*USUAL_ANSWERERS, SOCIETY)
    actions.change_answerers(jurisdiction=world.jurisdiction, answerers=chosen, actor=world.coordination, at=at)


def standing(leaf: Milestone) -> Standing:
    """Return how a milestone stands in the database."""
    return Standing.objects.filter(milestone=leaf).first() or Standing(milestone=leaf)


def also(world: SimpleNamespace, role: str, body: Any, at: datetime, user: Any = None) -> Any:
    """Give a role in an institution to a new account, or to one that exists."""
    email = f"persona{next(_numbers)}@nl.example"
    return people.officer(body, role, email, at, world.coordination, user=user)
