"""What this subject says in the pages of others."""

from __future__ import annotations

from tequio.forum.approvals import queries
from tequio.forum.sessions.queries import waiting_matters
from tequio.kit.approval import approvals


def fill() -> None:
    """Speak in the slots below."""
    waiting_matters.add(queries.list_unapproved)
    approvals.add(queries.list_approvals)
