"""Every change of rules and of their reforms."""

from tequio.forum.charter.actions.charters import (
    ask_signatures,
    change_charter,
    delete_charter,
    draft_charter,
    enact_charter,
    propose_charter,
    suspend_charter,
    withdraw_charter,
)
from tequio.forum.charter.actions.reforms import change_reform, change_topic, delete_reform, open_reform, publish_reform
