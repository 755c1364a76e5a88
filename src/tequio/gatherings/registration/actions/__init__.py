"""Every change of who registers for a gathering and who arrives. Each locks the gathering: one at a time."""

from tequio.gatherings.registration.actions.corrections import correct_registration, join_doubles, tell_apart
from tequio.gatherings.registration.actions.door import admit_walk_in, check_in, take_notes, undo_check_in
from tequio.gatherings.registration.actions.places import (
    cancel_registration,
    erase_names,
    offer_registration,
    register_person,
    remind_registered,
    tell_of_change,
)
