"""What the forms that browsers sent keep about people."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.personal import PersonalData, Table
from tequio.sendings.models import Sending

REGISTER = (
    PersonalData(
        "sendings",
        name=_("Forms that were just sent"),
        whose=_("Whoever sends a form."),
        what=_("What you typed, encrypted, and its files; of a password only a scrambled mark."),
        purpose=_("So that nothing is lost or done twice if your connection or your session ends."),
        period=_("One day."),
        stays=_("Only your browser has the key to what you typed, so we cannot find it."),
        tables=(Table(Sending, internal=("content", "sealed", "owner")),),
        is_duty=True,
    ),
)
