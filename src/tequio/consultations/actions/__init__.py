"""Every change of calls and of their results."""

from tequio.consultations.actions.calls import WORKFLOW, close_consultation, correct_first_day, extend_consultation
from tequio.consultations.actions.results import (
    code_answers,
    count_options,
    publish_results,
    quote_answer,
    remove_need,
    remove_quotation,
    save_need,
    write_conclusions,
)
