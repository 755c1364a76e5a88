"""Every change of an indicator format, by noun."""

from tequio.tracking.formats.actions.filled import (
    correct_format,
    prove_indicator,
    resubmit_proof,
    review_indicator,
    state_indicator_copy,
    submit_format,
    undo_indicator_review,
    withdraw_proof,
)
from tequio.tracking.formats.actions.formats import (
    FORMAT_WORKFLOW,
    adopt_formats,
    approve_format,
    ask_format,
    open_format,
    propose_format,
    word_questions,
)
from tequio.tracking.formats.actions.passing import pass_on_format, pass_on_window
