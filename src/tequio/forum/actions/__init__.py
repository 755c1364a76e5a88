"""Every change of bodies, seats and holders."""

from __future__ import annotations

from tequio.forum.actions.bodies import (
    WORKFLOW,
    change_body,
    change_procedure,
    dissolve_body,
    found_body,
)
from tequio.forum.actions.holders import correct_holder, renew_term, seat_holder, vacate_seat
from tequio.forum.actions.passing import pass_on_seat, pass_on_secretariat
from tequio.forum.actions.seats import add_seat, change_seat, delete_seat
from tequio.forum.actions.substitutes import (
    confirm_holder,
    nominate_substitute,
    reopen_nomination,
    withdraw_nomination,
)

__all__ = [
    "pass_on_secretariat",
    "pass_on_seat",
    "WORKFLOW",
    "add_seat",
    "change_body",
    "change_procedure",
    "change_seat",
    "confirm_holder",
    "correct_holder",
    "delete_seat",
    "dissolve_body",
    "found_body",
    "nominate_substitute",
    "renew_term",
    "reopen_nomination",
    "seat_holder",
    "vacate_seat",
    "withdraw_nomination",
]
