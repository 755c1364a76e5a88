"""The words of outreach (R110, R168, R169, C10; 002-Soc)."""

from __future__ import annotations

from django.core.validators import URLValidator
from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.people.vocab import Publicity

PART = "outreach"
# Every address of the room stands below it.
ROUTE = "difusion"


class Network(models.TextChoices):
    """A social network."""

    FACEBOOK = "facebook", "Facebook"
    X = "x", "X (Twitter)"
    INSTAGRAM = "instagram", "Instagram"
    YOUTUBE = "youtube", "YouTube"
    TIKTOK = "tiktok", "TikTok"
    WHATSAPP = "whatsapp", "WhatsApp"
    TELEGRAM = "telegram", "Telegram"
    LINKEDIN = "linkedin", "LinkedIn"
    OTHER = "other", _("Another network")


State = Publicity

LONGEST_LINE = 200
LONGEST_TEXT = 6000
WEB_ADDRESS = URLValidator(schemes=("http", "https"))


# What else a column of networks calls them.
NICKNAMES = {
    "twitter": "x",
    "tw": "x",
    "fb": "facebook",
    "messenger": "facebook",
    "ig": "instagram",
    "yt": "youtube",
    "tik": "tiktok",
}
