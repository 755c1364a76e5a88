"""A scan travels in an ark only if its reviewer saw no personal data in it."""

from __future__ import annotations

from datetime import datetime

import pytest

from tequio.ark.heritage.exports import write_cargo
from tequio.files.tests import makers, scans
from tequio.tracking.actions import review_evidence
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("answer", [None, True, False])
def test_the_bytes_follow_the_answer(db: None, at: datetime, answer: bool | None) -> None:
    world, upload = worlds.nuevo_leon(at), makers.upload("scan.pdf", scans.draw("PDF"))
    piece = worlds.hand_in(worlds.milestone(world.lab, "Convenios"), world.liaison, at, upload=upload)

    review_evidence(evidence=piece, decision="accepted", shows_personal_data=answer, actor=world.coordination, at=at)

    travels = any(piece.file.public_copy_id in name for name, _bytes in write_cargo(world.jurisdiction, at))
    assert travels == (answer is False)
