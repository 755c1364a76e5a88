"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.practices.actions import cancel_call
from tequio.practices.applications.actions import attach_evidence
from tequio.practices.tests import standing_bank, standing_juries, worlds


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a call in draft, a cancelled one, and an open one with a sent application and a draft of a citizen."""
    world.award_draft = worlds.draft(world, at, title="Premio sin publicar")
    world.award = worlds.published(world, at, is_extensible=True)
    world.application = worlds.submitted(world.award, world.citizen, at)
    world.application_draft = worlds.drafted(world.award, world.citizen, at)
    piece = worlds.LINK | {"url": "", "upload": SimpleUploadedFile("voces.txt", b"Ya tenemos banqueta.\n")}
    world.attachment = attach_evidence(application=world.application_draft, **piece, actor=world.citizen, at=at)
    cancelled = worlds.published(world, at, title="Premio cancelado")
    world.award_cancelled = cancel_call(call=cancelled, reason="Sin jurado.", actor=world.coordination, at=at)
    standing_juries.build(world, at)
    standing_bank.build(world, at)
