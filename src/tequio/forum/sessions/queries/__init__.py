"""Reads of sessions, their agendas and their calls."""

from tequio.forum.sessions.queries.agenda import (
    Matter,
    find_item,
    find_waiting,
    is_referred_to,
    keep_referred_to,
    read_agenda,
    read_standing_agenda,
    waiting_matters,
)
from tequio.forum.sessions.queries.citing import read_cite
from tequio.forum.sessions.queries.findable import findable_sessions
from tequio.forum.sessions.queries.notice import Notice, find_lacking_place, reckon_notice
from tequio.forum.sessions.queries.seats import (
    count_reachable,
    is_seated,
    list_unreached,
    read_addressees,
    sessions_near,
)
from tequio.forum.sessions.queries.sessions import (
    AGENDA,
    Panel,
    call_document,
    call_grounds,
    find_chair,
    find_session,
    offer_number,
    paper_files_kept,
    paper_files_visible,
    public_sessions,
    resolve_sessions,
    session_panels,
    sessions_at_hand,
    sessions_of_files,
    sessions_with_chair,
    write_call_text,
)
