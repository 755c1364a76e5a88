"""Every change of documents: what is said of them, their text, their drafts and their phases."""

from tequio.drafting.actions.consolidating import begin_from_tables
from tequio.drafting.actions.documents import WORKFLOW, change_details
from tequio.drafting.actions.issuing import DRAFT_WORKFLOW, change_phase, issue_draft, issue_final, shorten_phase
from tequio.drafting.actions.writing import discard_changes, save_text

__all__ = [
    "DRAFT_WORKFLOW",
    "WORKFLOW",
    "begin_from_tables",
    "change_details",
    "change_phase",
    "discard_changes",
    "issue_draft",
    "issue_final",
    "save_text",
    "shorten_phase",
]
