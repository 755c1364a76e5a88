"""What the search keeps of what people wrote."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.personal import PersonalData, Table
from tequio.portal.models import Spelling

REGISTER = (
    PersonalData(
        "search-index",
        _("Words in the site's search"),
        whose=_("Whoever writes something public here, or is named in it."),
        what=_("A copy of the words of public pages."),
        purpose=_("To let everybody find those pages."),
        period=_("What is erased from a page leaves the search too."),
        stays=_("Only the words that another public page still says."),
        tables=(Table(Spelling, internal=("word", "sound")),),
        is_duty=True,
    ),
)
