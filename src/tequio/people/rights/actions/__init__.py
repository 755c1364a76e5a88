"""What a person does with her data, and what an office does with her requests."""

from tequio.people.rights.actions.data import correct_item, delete_item, erase_again, erase_person, export_person
from tequio.people.rights.actions.requests import (
    answer_request,
    clear_requests,
    complete_request,
    delete_request,
    extend_request,
    note_request,
    send_request,
    set_answer_days,
)

__all__ = [
    "answer_request",
    "clear_requests",
    "complete_request",
    "correct_item",
    "delete_request",
    "erase_again",
    "erase_person",
    "export_person",
    "extend_request",
    "delete_item",
    "note_request",
    "send_request",
    "set_answer_days",
]
