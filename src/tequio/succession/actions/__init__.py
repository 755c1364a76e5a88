"""Everything that happens to a succession."""

from tequio.succession.actions.course import (
    call_off_succession,
    correct_citation,
    enact_succession,
    pass_leftovers,
    publish_succession,
)
from tequio.succession.actions.preparing import allot_holdings, delete_succession, draft_succession
