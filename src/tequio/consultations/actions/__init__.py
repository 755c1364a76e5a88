"""Every change of calls and of their results."""

from tequio.consultations.actions.calls import (
    change_consultation,
    close_consultation,
    delete_consultation,
    draft_consultation,
    extend_consultation,
    publish_consultation,
)
