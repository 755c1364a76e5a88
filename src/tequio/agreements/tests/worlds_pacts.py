"""Worlds with data agreements: the coordination and Culture sign, and Culture promises."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from allauth.mfa.models import Authenticator

from tequio.agreements.pacts import actions
from tequio.agreements.pacts.models import Pact, PactTemplate
from tequio.agreements.pacts.queries import reading
from tequio.formalities.signing.actions import sign_in_platform
from tequio.formalities.tests import worlds_signing

SHORT = "Convienen {partes} en esto: {objeto}.\nCLÁUSULAS\n{conjuntos}\nHasta el {vigencia}."


def approve(world: SimpleNamespace, at: datetime, text: str = SHORT) -> PactTemplate:
    by = {"actor": world.coordination, "at": at}
    made = actions.word_template(jurisdiction=world.jurisdiction, text=text, **by)
    return actions.approve_template(template=made, approved_by="Unidad Jurídica", approved_on=at.date(), **by)


def words(at: datetime, **more: Any) -> dict[str, Any]:
    days = {"presented_on": at.date(), "ends_on": at.date() + timedelta(days=365)}
    return {"title": "Datos de los recintos", "purpose": "abrir sus cifras"} | days | more


def terms(pact: Pact, at: datetime, **more: Any) -> dict[str, Any]:
    said = {"title": "Visitas", "format": "csv", "frequency": "quarterly", "licence": "cc-by-4.0"}
    return said | {"party": pact.parties.last(), "first_due_on": at.date() + timedelta(days=30)} | more


def propose(world: SimpleNamespace, at: datetime, ally: Any = None, **promised: Any) -> Pact:
    """Propose an agreement that lacks nothing; an `ally` has no account, and takes Culture's place."""
    by = {"actor": world.coordination, "at": at}
    pact = actions.save_pact(jurisdiction=world.jurisdiction, values=words(at), **by)
    own, other = ({"who": one.office.institution, "office": one.office} for one in (world.coordination, world.liaison))
    for party in (own, {"who": ally} if ally else other):
        actions.save_party(pact=pact, values=party | {"signatory": "Titular"}, **by)
    actions.save_promise(pact=pact, values=terms(pact, at, **promised), **by)
    return reading.pacts().get(pk=pact.pk)


def sign(world: SimpleNamespace, pact: Pact, at: datetime) -> Pact:
    """Put a proposal to signature, and let every party sign."""
    return sign_sent(world, actions.send_pact(pact=pact, actor=world.coordination, at=at), at)


def sign_sent(world: SimpleNamespace, sent: Any, at: datetime) -> Pact:
    for line, officer in zip(sent.instrument.signatories.all(), (world.coordination, world.liaison), strict=True):
        if line.office_id:
            # Unsaved, so that no account of the world gains a second step.
            factor, shown = Authenticator(user=officer.user, last_used_at=at), sent.instrument.sha256
            sign_in_platform(signatory=line, sha256=shown, factor=factor, actor=officer, at=at)
        else:
            worlds_signing.scan(sent.instrument, world.coordination, at)
    return reading.pacts().get(pk=sent.pk)


def enact(world: SimpleNamespace, at: datetime, ally: Any = None, **promised: Any) -> Pact:
    signed = sign(world, propose(world, at, ally, **promised), at)
    return actions.WORKFLOW.publish(item=signed, actor=world.coordination, at=at)
