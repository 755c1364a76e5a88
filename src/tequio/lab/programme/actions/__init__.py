"""What people do in the programme besides writing its works."""

from tequio.lab.programme.actions.bookings import book_space, cancel_booking, erase_booking, set_link, tell_bookers
from tequio.lab.programme.actions.teams import (
    admit_member,
    assign_mentor,
    end_mentoring,
    erase_member,
    hide_credits,
    join_team,
    remove_member,
    renew_invitation,
    review_credit,
    sweep_programme,
)
