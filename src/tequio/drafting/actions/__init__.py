"""Every change of documents: what is said of them, their text, their drafts and their phases."""

from tequio.drafting.actions.consolidating import begin_from_tables
from tequio.drafting.actions.documents import begin_document, change_details, delete_document
from tequio.drafting.actions.issuing import change_phase, issue_draft, issue_final, shorten_phase, withdraw_draft
from tequio.drafting.actions.writing import discard_changes, save_text

__all__ = [
    "begin_document",
    "begin_from_tables",
    "change_details",
    "change_phase",
    "delete_document",
    "discard_changes",
    "issue_draft",
    "issue_final",
    "save_text",
    "shorten_phase",
    "withdraw_draft",
]
