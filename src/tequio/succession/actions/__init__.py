"""Everything that happens to a succession."""

from tequio.succession.actions.course import WORKFLOW, correct_citation, enact_succession, pass_leftovers
from tequio.succession.actions.preparing import allot_holdings, draft_succession
