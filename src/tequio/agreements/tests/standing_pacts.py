"""What data agreements add to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.agreements.pacts import actions
from tequio.agreements.tests import worlds_pacts as worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a template and its next draft; agreements: in force with its dataset, signed, in signature, proposed."""
    by = {"actor": world.coordination, "at": at}
    world.pact_template = worlds.approve(world, at)
    world.pact_template_draft = actions.word_template(
        jurisdiction=world.jurisdiction, text=f"{worlds.SHORT} Fin.", **by
    )
    world.pact, world.pact_draft = worlds.enact(world, at), worlds.propose(world, at)
    world.pact_signing = actions.send_pact(pact=worlds.propose(world, at), **by)
    world.pact_signed = worlds.sign(world, worlds.propose(world, at), at)
    world.pact_promise, world.pact_party = world.pact.promises.get(), world.pact_draft.parties.last()
    actions.end_pact(pact=world.pact, reason="Cerró el programa.", **by)
    actions.resume_pact(pact=world.pact, reason="Era otro convenio.", **by)
    actions.link_promise(promise=world.pact_promise, dataset=world.dataset, **by)
