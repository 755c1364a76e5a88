"""Every change in who follows what, by noun."""

from tequio.notices.actions.calendars import close_calendar, forget_calendar, open_calendar
from tequio.notices.actions.digests import close_digests
from tequio.notices.actions.following import (
    ask_to_follow,
    choose_rhythm,
    confirm_follow,
    follow,
    forget_unconfirmed,
    leave,
    pass_followers,
    unfollow,
    write_confirmation,
)
from tequio.notices.actions.reminders import (
    Reminder,
    forget_reminding,
    send_reminders,
    set_reminder_rule,
    switch_reminders,
)
