"""What jobs and mails keep about people."""

from __future__ import annotations

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.jobs.models import SuspendedAddress
from tequio.jobs.queries import Row
from tequio.jobs.vocab import KEEP_FAILED, KEEP_SUSPENDED
from tequio.kit.personal import PersonalData, Table

REGISTER = (
    PersonalData(
        "mails",
        name=_("Emails that the site sends"),
        whose=_("Whoever gets an email from the site."),
        what=_("Address and text; of an address that refuses mail, a scrambled mark."),
        purpose=_("To deliver them, and to try again if that fails."),
        period=format_lazy(
            _("Until they leave; those that fail, {failed} days; the mark, {mark} days."),
            failed=KEEP_FAILED.days,
            mark=KEEP_SUSPENDED.days,
        ),
        stays=_("They go when you erase everything, but for what has reached somebody's mailbox already."),
        tables=(
            Table(Row, internal=("args_kwargs", "return_value", "traceback")),
            Table(SuspendedAddress, internal=("address_hash",)),
        ),
        is_duty=True,
    ),
)
