"""Reads of acts."""

from tequio.forum.acts.queries.acts import (
    complete_steps,
    describe_illustrated,
    find_act,
    find_pictures,
    find_unapproved,
    findable_acts,
    keep_originals,
    keeps_sheet,
    list_agenda,
    list_approved_papers,
    list_duties,
    listed_acts,
    resolve_urns,
    show_originals,
)
from tequio.forum.acts.queries.approval import find_approval, find_newest_step
