"""The words of invitations (R114)."""

from __future__ import annotations

from django.db import models
from django.utils.translation import gettext_lazy as _

# Whom a place invites unless it says otherwise (003-Taller), each with the words by which a post is known to be such.
DEFAULT_PROFILES = (
    (_("Transparency unit"), ("transparencia", "acceso a la información", "UT")),
    (_("Information technology"), ("tecnología", "tecnologías", "informática", "sistemas", "TI", "TIC")),
    (
        _("Decision making"),
        ("decisión", "decisiones", "titular", "director", "directora", "subsecretario", "subsecretaria"),
    ),
)
MOST_PROFILES, LONGEST_PROFILE = 20, 80
MOST_INVITEES = 2000  # of one workshop
MOST_MB = 2  # of a list


class Reply(models.TextChoices):
    """How far somebody who was mapped has come."""

    MAPPED = "mapped", _("Not invited yet")
    SILENT = "silent", _("Has not answered")
    REGISTERED = "registered", _("Has registered")
    CAME = "came", _("Came to the workshop")
    DECLINED = "declined", _("Declined or cancelled")
