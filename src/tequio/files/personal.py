"""What files keep about people. Each is handed over and erased with the row that holds it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.files.models import File
from tequio.kit.personal import PersonalData, Table

REGISTER = (
    PersonalData(
        "files",
        name=_("Documents and photos"),
        whose=_("Whoever made a file, or appears in it."),
        what=_("What the file shows, and its credit."),
        purpose=_("To prove what was done."),
        period=_("As long as what they prove."),
        public=_("A copy without hidden author or location; one with personal data only once somebody has decided."),
        stays=_(
            "Your own files go with what you sent: nobody can open them any more, and within 25 hours they leave the "
            "disk. If you appear in somebody else's, ask the office."
        ),
        tables=(Table(File, internal=("original", "public_copy", "name", "title", "credit")),),
        folders=("files", "media", "copies"),
        is_duty=True,
    ),
)
