"""Every change of diagnoses."""

from tequio.diagnostics.actions.answers import answer_diagnosis, join_recipients
from tequio.diagnostics.actions.asking import (
    activate_area,
    add_recipients,
    change_recipient,
    forget_addresses,
    forget_recipient_address,
    remind_recipients,
    remove_recipient,
)
from tequio.diagnostics.actions.briefs import BRIEF_WORKFLOW
from tequio.diagnostics.actions.contents import name_topics, remove_part, save_area, save_note, save_recommendation
from tequio.diagnostics.actions.diagnoses import (
    WORKFLOW,
    change_diagnosis,
    draft_diagnosis,
    publish_diagnosis,
    reopen_diagnosis,
)
