"""Every change of requests for information."""

from tequio.diagnostics.requests.actions.importing import (
    begin_reading,
    clear_rows,
    end_import,
    keep_rows,
    match_columns,
    open_import,
    undo_import,
)
from tequio.diagnostics.requests.actions.reports import (
    WORKFLOW,
    save_report,
    set_staff,
)
from tequio.diagnostics.requests.actions.sorting import (
    decide_addressees,
    dismiss_suggestion,
    extend_vocabulary,
    remove_topic,
    save_topic,
)

__all__ = [
    "WORKFLOW",
    "begin_reading",
    "clear_rows",
    "decide_addressees",
    "dismiss_suggestion",
    "end_import",
    "extend_vocabulary",
    "keep_rows",
    "match_columns",
    "open_import",
    "remove_topic",
    "save_report",
    "save_topic",
    "set_staff",
    "undo_import",
]
