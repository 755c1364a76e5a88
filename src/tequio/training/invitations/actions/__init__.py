"""Every change of who is invited to a workshop."""

from tequio.training.invitations.actions.invitees import (
    erase_invitees,
    follow_join,
    map_people,
    match_newcomer,
    remove_invitee,
    send_invitations,
    set_profiles,
    tell_invitees,
)
