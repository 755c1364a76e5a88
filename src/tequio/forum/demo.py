"""What the demo tells of this room: the sum of what each subject tells."""

from __future__ import annotations

from tequio.forum.acts import demo as acts
from tequio.forum.charter import demo as charter
from tequio.forum.followup import demo as followup
from tequio.forum.joining import demo as joining
from tequio.forum.rotation import demo as rotation
from tequio.forum.sessions import demo as sessions

TELLERS = {
    **sessions.TELLERS,
    **followup.TELLERS,
    **joining.TELLERS,
    **charter.TELLERS,
    **rotation.TELLERS,
    **acts.TELLERS,
}
