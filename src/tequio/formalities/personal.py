"""What signed documents and official letters keep about people."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence.models import Annex, Letter
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.kit.personal import PersonalData, Table

REGISTER = (
    PersonalData(
        "signatures",
        _("Signatures"),
        whose=_("Whoever is asked to sign a document."),
        what=_(
            "Your post, your name if the document says it, and how and when you signed. A certificate, such as "
            "your e.firma, carries your name, RFC, CURP and email. Your private key and its password are used "
            "once and not kept."
        ),
        purpose=_("To prove who signed."),
        period=_("For ever. A line that you were asked to sign stays tied to your account until you delete that."),
        public=_("The signature sheet of a public document."),
        stays=_(
            "A signature, and its certificate in the signed PDF, cannot be taken out: the document would no "
            "longer be valid."
        ),
        tables=(
            Table(
                Signatory,
                {
                    "title": _("Post"),
                    "institution": _("Institution"),
                    "name": _("Name"),
                    "reason": _("Reason"),
                    "certificate": _("Certificate of the signature"),
                },
                ("account", "scan", "edition"),
                ("account__email",),
            ),
            Table(Instrument, internal=("pdf", "signed", "draft_scan", "corrections")),
        ),
        routes=("formalities:sign", "formalities:sign_key", "formalities:sign_elsewhere"),
        title="instrument__title",
        place="instrument__jurisdiction",
        is_duty=True,
    ),
    PersonalData(
        "letters",
        _("Official letters"),
        whose=_("Whoever sends or receives a letter that an office registers."),
        what=_("Who sent it and to whom, its text, its scan and its annexes."),
        purpose=_("To keep the office's register of correspondence."),
        period=_("For as long as the office keeps its register."),
        public=_("Only the letters that the office publishes."),
        stays=_(
            "A registered letter belongs to the office's archive. You can ask the office to withdraw it from the "
            "public."
        ),
        tables=(
            Table(Letter, internal=("sender", "addressee", "text", "copies", "initials", "scan")),
            Table(Annex, internal=("file",)),
        ),
        is_duty=True,
    ),
)
