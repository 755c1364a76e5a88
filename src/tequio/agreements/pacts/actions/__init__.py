"""Every change of data agreements."""

from tequio.agreements.pacts.actions.course import (
    WORKFLOW,
    end_pact,
    expire_pact,
    give_way,
    link_promise,
    recall_pact,
    remind_party,
    resume_pact,
    send_pact,
    suspend_pact,
)
from tequio.agreements.pacts.actions.proposing import (
    remove_part,
    save_addendum,
    save_pact,
    save_party,
    save_promise,
)
from tequio.agreements.pacts.actions.wording import TEMPLATE_WORKFLOW, approve_template, word_template
