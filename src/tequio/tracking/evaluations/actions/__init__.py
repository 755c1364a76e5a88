"""Every change of an evaluation or a session, by noun."""

from tequio.tracking.evaluations.actions.evaluations import (
    WORKFLOW,
    change_evaluation,
    copy_scores,
    draft_evaluation,
    publish_evaluation,
    score_evaluation,
)
from tequio.tracking.evaluations.actions.occasions import (
    change_evaluation_rules,
    link_gathering,
    unlink_gathering,
    write_session,
)
