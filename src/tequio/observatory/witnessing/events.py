"""Who decided what about a partner. The public facts are the record's own."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class PartnershipChanged(Trace):
    """An invitation was made, accepted or ended, a key changed, or the other's log was judged otherwise."""

    name = "observatory.partnership-changed"
    sentence = _("%(actor)s noted a change in the mutual witnessing with %(site)s.")

    site: str
    stage: str
    conduct: str
