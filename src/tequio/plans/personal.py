"""What the documents of plans may say about people."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.personal import PersonalData, Table
from tequio.plans.models import ImportedDocument, Leftover

REGISTER = (
    PersonalData(
        "plan-documents",
        _("Documents from which plans are imported"),
        whose=_("Whomever such a document names as responsible or as a contact."),
        what=_(
            "The document as it was uploaded, with the names, telephones and email addresses in it. Only whoever "
            "edits the plan reads it."
        ),
        purpose=_("To check each commitment against its source."),
        period=_("Until it is discarded. Once it is imported, it is kept."),
        stays=_("An imported document is the official source of its commitments."),
        tables=(Table(ImportedDocument, internal=("body", "extracted")), Table(Leftover, internal=("text", "added"))),
        is_duty=True,
    ),
)
