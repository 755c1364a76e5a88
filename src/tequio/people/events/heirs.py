"""What is noted when something that is not public passes to a successor."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class DraftInherited(Trace):
    """Something private, of any room, passed to the successor of its institution."""

    name = "people.draft-inherited"
    sentence = _("%(actor)s passed a draft to the successor of its institution.")
