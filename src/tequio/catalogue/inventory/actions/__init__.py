"""Every change of a place's lines and of wanted data."""

from tequio.catalogue.inventory.actions.following import follow_holding
from tequio.catalogue.inventory.actions.lines import (
    adopt_attributes,
    change_line,
    delete_line,
    draft_holdings,
    draft_line,
    publish_line,
    settle_drafts,
    withdraw_line,
)
from tequio.catalogue.inventory.actions.passing import pass_on_line, pass_on_want
from tequio.catalogue.inventory.actions.wants import address_want, answer_want, support_want, want_data
