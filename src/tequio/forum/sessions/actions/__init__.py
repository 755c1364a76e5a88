"""Drafting, calling, changing and cancelling sessions; their agendas and papers."""

from tequio.forum.sessions.actions.agenda import (
    add_paper,
    move_item,
    place_matter,
    remove_item,
    remove_paper,
    save_item,
)
from tequio.forum.sessions.actions.calls import WORKFLOW, call_session, retell_session, send_call
from tequio.forum.sessions.actions.drafts import change_session, draft_second_call, draft_session
