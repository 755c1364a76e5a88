"""What this app keeps about people: what they follow, and how officials are reminded."""

from __future__ import annotations

from datetime import datetime

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table
from tequio.notices import actions
from tequio.notices.models import CalendarKey, Follow, Reader, Reminding
from tequio.notices.vocab import CONFIRM_WITHIN
from tequio.record.actions import forget_traces


def _erase_reader(reader: Reader, at: datetime) -> None:
    forget_traces(subject=reader.urn)
    actions.leave(reader=reader, actor=SYSTEM, at=at)


REGISTER = (
    PersonalData(
        code="subscriptions",
        name=_("Subscriptions by email"),
        whose=_("Whoever follows something by email."),
        what=_("Your email or your account, your language, what you follow and how often we write to you."),
        purpose=_("To tell you the news of what you follow."),
        period=format_lazy(
            _(
                "Until you cancel them, with the link in any email. What you do not confirm is erased after {days} "
                "days."
            ),
            days=CONFIRM_WITHIN.days,
        ),
        tables=(
            Table(
                Reader,
                {"address": _("Email"), "rhythm": _("How often")},
                internal=("user", "language"),
                addresses=("address", "user__email"),
            ),
            Table(
                Follow,
                {"subject": _("What you follow"), "asked_at": _("Date")},
                internal=("token_hash",),
                parent="reader",
            ),
        ),
        routes=("notices:follow",),
        erase=_erase_reader,
    ),
    PersonalData(
        code="reminders",
        name=_("Reminders to officials"),
        whose=_("Whoever holds a role."),
        what=_("Whether you want reminders, and the day of the last one."),
        purpose=_("To remind you of what is due, once a day at most."),
        period=_("As long as you have your account."),
        tables=(
            Table(
                Reminding,
                {"is_off": _("Reminders switched off"), "last_on": _("Last reminder")},
                internal=("user", "said"),
                addresses=("user__email",),
            ),
        ),
        erase=lambda row, at: actions.forget_reminding(user=row.user, actor=SYSTEM, at=at),
        is_duty=True,
    ),
    PersonalData(
        code="calendar-links",
        name=_("Private calendar links"),
        whose=_("Whoever holds a role."),
        what=_("For which role you made a link, when, and a scrambled mark of it."),
        purpose=_("To show your dates in your own calendar."),
        period=_("Until you turn the link off, or delete your account."),
        tables=(
            Table(CalendarKey, {"made_at": _("Date")}, internal=("user", "token_hash"), addresses=("user__email",)),
        ),
        title="office__title",
        place="office__institution__jurisdiction",
        erase=lambda key, at: actions.forget_calendar(key=key, actor=SYSTEM, at=at),
    ),
)
