"""The register finds a dossier by the address of whoever proposed."""

from __future__ import annotations

from datetime import datetime
from typing import Any

import pytest

from tequio.consultations.selection.models import Dossier
from tequio.consultations.tests.worlds_proposals import document, open_call, propose, seat
from tests.dumping import dump_database
from tests.erasing import erase_items

pytestmark = [pytest.mark.postgres, pytest.mark.usefixtures("that_day")]


def test_her_dossier_and_her_proposal_go_and_no_other(world: Any, at: datetime) -> None:
    call, address = open_call(world, at), "zenaida@example.org"
    seat(world, call, at)
    hers, other = propose(call, at, "El parque de Zenaida", email=address), propose(call, at)
    for proposal, token in (hers, other):
        document(proposal, token, at)

    assert erase_items("dossiers", address, at) == ["¿Qué necesita tu colonia?"]
    assert len(erase_items("contributions", address, at)) == 1

    assert Dossier.objects.get().proposal == other[0]
    assert "zenaida" not in dump_database().lower()
