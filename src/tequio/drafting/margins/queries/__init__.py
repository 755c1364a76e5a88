"""Reads of a document as people read it: its text, the comments beside it, and what changed by them."""

from __future__ import annotations

from tequio.drafting.margins.queries.changes import Stretch, causes_of, history_of, mark_words, tell_changes
from tequio.drafting.margins.queries.comments import (
    Comment,
    Margins,
    Note,
    count_shown,
    find_guests,
    guests,
    join_comments,
    key_in_session,
    more_ways,
    read_margins,
    tell_fates,
)
from tequio.drafting.margins.queries.passages import (
    find_comment_page,
    lay_out,
    list_passages,
    resolve_urns,
    shorten,
)
