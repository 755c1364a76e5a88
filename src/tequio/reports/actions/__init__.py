"""Every change of reports."""

from tequio.reports.actions.beginning import arrange_chapters, begin_report, describe_report, lay_out_report
from tequio.reports.actions.issuing import WORKFLOW, hand_in_report, publish_report
from tequio.reports.actions.writing import ask_for_data, note_progress, renew_report, take_passages, write_passage

__all__ = [
    "WORKFLOW",
    "arrange_chapters",
    "ask_for_data",
    "begin_report",
    "describe_report",
    "hand_in_report",
    "lay_out_report",
    "note_progress",
    "publish_report",
    "renew_report",
    "take_passages",
    "write_passage",
]
