"""What this app keeps about people: whatever the pages that it copies say of them."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.copies.models import LinkCopy
from tequio.kit.personal import PersonalData, Table

REGISTER = (
    PersonalData(
        code="link-copies",
        name=_("Copies of cited pages"),
        whose=_("Whoever appears in a page or document of another site that an institution cites."),
        what=_("What that page said of you on the day that it was copied."),
        purpose=_("To keep the evidence readable when its link stops working."),
        period=_("Until the coordination erases the copy."),
        public=_(
            "The copy, while what cites it is public. If personal data are found in it, the coordination decides first."
        ),
        stays=_("Your email does not lead to it: ask for its erasure, and say which copy it is."),
        tables=(Table(LinkCopy, internal=("blob", "words")),),
        is_duty=True,
    ),
)
