"""Every change of a place's lines and of wanted data."""

from tequio.catalogue.inventory.actions.following import follow_holding
from tequio.catalogue.inventory.actions.lines import (
    WORKFLOW,
    adopt_attributes,
    draft_holdings,
    settle_drafts,
)
from tequio.catalogue.inventory.actions.passing import pass_on_line, pass_on_want
from tequio.catalogue.inventory.actions.wants import address_want, answer_want, support_want, want_data
