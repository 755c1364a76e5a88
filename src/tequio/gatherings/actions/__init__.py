"""Every change of gatherings and of what they leave."""

from tequio.gatherings.actions.gatherings import WORKFLOW
from tequio.gatherings.actions.lessons import add_lesson, assign_recommendation, correct_lesson, settle_recommendation
from tequio.gatherings.actions.reports import report_gathering, withdraw_report
