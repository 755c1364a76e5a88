"""What is traced of the board. A candidate is a brief, and has the facts of one."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class NeedsWeighed(Trace):
    """A place chose the weights of its board. Each candidate publishes those that it was judged with."""

    name = "diagnostics.needs-weighed"
    sentence = _("%(actor)s changed the weights of the board of needs.")
