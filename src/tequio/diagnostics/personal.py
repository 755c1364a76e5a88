"""What this app keeps about people: where a diagnosis writes to, and what is left of requests for information."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.diagnostics import actions
from tequio.diagnostics.models import Recipient
from tequio.diagnostics.requests.models import InformationRequest, RequestImport
from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table

REGISTER = (
    PersonalData(
        code="diagnosis-addresses",
        name=_("Emails of the offices that a diagnosis asks"),
        whose=_("Whoever gets the form of a diagnosis for an institution."),
        what=_("Your email. Only the coordination and the comptroller's office see it."),
        purpose=_("To send you the link to the form, and remind you of it."),
        period=_("Until the diagnosis is published; if it is withdrawn, until its last day to answer."),
        stays=_("The institution's name and what it answered, which are the institution's."),
        tables=(Table(Recipient, {"email": _("Email")}, addresses=("email",)),),
        part="diagnostics",
        routes=("diagnostics:add_recipients", "diagnostics:change_recipient"),
        title="area__diagnosis__title",
        place="area__diagnosis__jurisdiction",
        erase=lambda one, at: actions.forget_recipient_address(recipient=one, actor=SYSTEM, at=at),
        is_duty=True,
    ),
    PersonalData(
        code="information-requests",
        name=_("Requests for information that are counted"),
        whose=_("Whoever sent a request for information through the national platform."),
        what=_(
            "The day, the institution, the kind, words of a vocabulary of public affairs, and a key that avoids "
            "counting twice. We keep no name, contact, folio or text."
        ),
        purpose=_("To count what is asked for most."),
        period=_(
            "Each file is erased after it is read, or after 12 hours if its columns wait to be matched. What was "
            "counted stays, unless its import is undone."
        ),
        public=_("Only sums."),
        stays=_("What was counted, which does not say who asked."),
        tables=(
            Table(InformationRequest, internal=("terms", "mark")),
            Table(RequestImport, internal=("sealed", "salt", "matching")),
        ),
        part="diagnostics",
        routes=("diagnostics:import_requests",),
        is_duty=True,
    ),
)
