"""Acts, built by calling actions."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.forum.acts import actions, queries
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import assembly, blocks
from tequio.forum.floor import actions as floor
from tequio.forum.sessions.models import Session
from tequio.forum.tests import worlds_floor
from tequio.forum.tests.worlds_floor import noting

CORRECTION = {"part": "Acuerdo Primero", "says": "el formato de", "should_say": "la ficha de", "reason": "Errata."}


def approve(board: SimpleNamespace, session: Session, at: datetime, **said: Any) -> None:
    """Approve an act by unanimity."""
    worlds_floor.voted(board, session, at, question="El acta", purpose="act", **said)


def close(board: SimpleNamespace, session: Session, at: datetime) -> Session:
    """Approve the act of an open session, and close it."""
    approve(board, session, at)
    floor.close_session(**noting(board, session, at))
    session.refresh_from_db()
    return session


def approved(board: SimpleNamespace, at: datetime) -> Session:
    """Hold a session with one decision, whose act is ready to be frozen."""
    session = worlds_floor.opened(board, at)
    worlds_floor.agreed(board, session, at)
    return close(board, session, at)


def frozen(board: SimpleNamespace, at: datetime) -> Act:
    """Hold a session and freeze its act."""
    return actions.freeze_act(**noting(board, approved(board, at), at))


def upload(text: str, name: str = "anexo.txt") -> SimpleUploadedFile:
    """Return a file of some words."""
    return SimpleUploadedFile(name, text.encode())


def read_words(document: dict[str, Any]) -> str:
    """Return all that a document says, a line for each paragraph or row."""
    return "\n".join(blocks.list_texts(document["blocks"]))


def read_draft(session: Session) -> dict[str, Any]:
    """Return the document that a session makes now."""
    return assembly.assemble_act(queries.find_act(Session.objects.get(pk=session.pk))).document
