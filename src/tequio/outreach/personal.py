"""What this app keeps about people: their messages to official accounts."""

from __future__ import annotations

from datetime import datetime

from django.db.models import Q
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table
from tequio.outreach.inbox import actions
from tequio.outreach.inbox.models import Message
from tequio.outreach.inbox.vocab import KEPT_DAYS
from tequio.outreach.vocab import PART


def _erase_message(message: Message, at: datetime) -> None:
    actions.erase_messages(jurisdiction=message.jurisdiction, which=Q(pk=message.pk), actor=SYSTEM, at=at)


REGISTER = (
    PersonalData(
        code="network-messages",
        name=_("Messages to official accounts"),
        whose=_("Whoever writes to an official account, on a social network or by email."),
        what=_("Your message, its link, your name or address, and the reply. Only the team that replies reads them."),
        purpose=_("To answer you, and measure how long that takes."),
        period=format_lazy(
            _("They are erased {days} days after they are copied here, or before if you ask."), days=KEPT_DAYS
        ),
        stays=_(
            "The network, the topic and the times stay for the public figures, with a scrambled mark so that it "
            "is not copied again."
        ),
        tables=(
            Table(
                Message,
                {
                    "received_at": _("Date"),
                    "author": _("Who wrote"),
                    "text": _("Message"),
                    "link": _("Link"),
                    "reply": _("Reply that you got"),
                },
                internal=("digest",),
                addresses=("author",),
            ),
        ),
        part=PART,
        routes=("outreach:inbox_paste", "outreach:inbox_bring"),
        title="text",
        place="jurisdiction",
        erase=_erase_message,
    ),
)
