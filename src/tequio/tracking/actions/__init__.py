"""Every change in following a commitment, by noun."""

from tequio.tracking.actions.archives import submit_archive
from tequio.tracking.actions.assessments import answer_assessment, assess_commitment
from tequio.tracking.actions.evidence import (
    resubmit_evidence,
    review_evidence,
    state_copy,
    submit_evidence,
    undo_review,
    withdraw_evidence,
)
from tequio.tracking.actions.moves import decide_move, propose_move, withdraw_move
from tequio.tracking.actions.passing import pass_on_evidence
from tequio.tracking.actions.periods import (
    ReasonsLacking,
    change_answerers,
    change_link_rules,
    change_rules,
    close_period,
    correct_period,
    lay_periods,
    send_report,
)
from tequio.tracking.actions.pieces import PiecesRefused, report_with_evidence, review_pieces
from tequio.tracking.actions.statuses import erase_note, report_prior_status, report_status
from tequio.tracking.actions.together import Attachment, Rehearsed, Report, RowsRefused, report_statuses
