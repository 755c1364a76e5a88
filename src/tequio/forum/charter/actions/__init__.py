"""Every change of rules and of their reforms."""

from tequio.forum.charter.actions.charters import (
    CHARTER_WORKFLOW,
    ask_signatures,
    change_charter,
    draft_charter,
    enact_charter,
    suspend_charter,
)
from tequio.forum.charter.actions.reforms import REFORM_WORKFLOW, change_reform, change_topic, open_reform
