"""What the demo tells of this room: the sum of what each subject tells."""

from __future__ import annotations

from tequio.formalities.correspondence import demo as correspondence

TELLERS = {
    **correspondence.TELLERS,
}
