"""The words of certificates."""

from __future__ import annotations

from enum import StrEnum

from django.db import models
from django.utils.translation import gettext_lazy as _

CODE_LENGTH = 16  # of Crockford base32: 80 bits, for the hash of each is public
PADDING = 50  # a public list is filled up to a multiple with decoys, so that it counts nobody
PAGE_SIZE = 50
MOST_SIGNERS = 3


class Ground(models.TextChoices):
    """Why a certificate is revoked. No free text: it would tell of a person, for ever."""

    ABSENT = "absent", _("The person did not attend")
    TWICE = "twice", _("It was issued twice")
    WRONG = "wrong", _("It tells the workshop wrongly")
    ASKED = "asked", _("Its holder asked for it")


class Validity(StrEnum):
    """What the record says of a code."""

    VALID = "valid"
    WAITING = "waiting"  # for the public log
    REVOKED = "revoked"
    UNBACKED = "unbacked"  # the database says what nobody signed
    UNKNOWN = "unknown"
