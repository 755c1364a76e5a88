"""Every change of this room."""

from tequio.contributions.actions.answers import answer_point, merge_points, separate_points, split_contribution
from tequio.contributions.actions.erasure import (
    erase_answer,
    erase_contribution,
    erase_copies,
    forget_address,
    forget_author,
)
from tequio.contributions.actions.moderation import hide_contribution, restore_contribution
from tequio.contributions.actions.rules import change_rules
from tequio.contributions.actions.speaking import (
    bring_comments,
    edit_contribution,
    enter_contribution,
    report_error,
    submit_contribution,
    take_back_comments,
)
from tequio.contributions.actions.threads import close_thread, open_thread
