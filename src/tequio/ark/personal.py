"""What arks, and the pages that came in one, repeat about people."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.ark.heritage.models import Relic
from tequio.ark.models import Ark
from tequio.kit.personal import PersonalData, Table

REGISTER = (
    PersonalData(
        "arks",
        _("Full copies of what is public"),
        whose=_("Whoever writes something public here, or is named in it."),
        what=_("What everybody could read on the day of the copy, and nothing private."),
        purpose=_("To keep the public memory of a government, even if this site closes."),
        period=_(
            "The copy that this site offers is deleted when something in it is erased. Pages that came from an "
            "earlier site are erased one by one, on request."
        ),
        public=_("Anybody can download the copy."),
        stays=_("This site cannot erase the copies that others downloaded before."),
        tables=(Table(Ark, internal=("blob",)), Table(Relic, internal=("title", "words", "blob"))),
        folders=("files", "downloads"),
        is_duty=True,
    ),
)
