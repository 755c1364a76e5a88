"""The words of files: licences, and the field rules that forms and pages share."""

from __future__ import annotations

from typing import Any

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

TITLE_LENGTH = 300
CREDIT_LENGTH = 200
NAME_LENGTH = 120
MOST_PICTURES = 100  # of the texts of one thing

# For the `accept` attribute of a file field. The content decides; this only helps to choose.
PICTURES = ".jpg,.jpeg,.png,.webp,.heic,.heif"
ACCEPT = f".pdf,{PICTURES},.docx,.xlsx,.pptx,.odt,.ods,.odp,.csv,.txt,.json,.geojson"

# All that the copy of a web page may load: what it holds itself.
PAGE_POLICY = "default-src 'none'; img-src data:; style-src 'unsafe-inline'; form-action 'none'; base-uri 'none'"


class Licence(models.TextChoices):
    """What others may do with a file. Codes follow SPDX where SPDX has one."""

    CC_BY = "cc-by-4.0", _("CC BY 4.0: free to use, naming the author")
    CC_BY_SA = "cc-by-sa-4.0", _("CC BY-SA 4.0: free to use, naming the author and sharing alike")
    CC0 = "cc0-1.0", _("CC0: no conditions")
    LIBRE_USO_MX = "libre-uso-mx", _("Free use MX: the open licence of Mexico's public data")
    ODBL = "odbl-1.0", _("ODbL 1.0: open database, naming the source and sharing alike")
    OFFICIAL_TEXT = "official-text", _("Official text, without copyright")
    CC_BY_NC_SA = "cc-by-nc-sa-4.0", _("CC BY-NC-SA 4.0: not for commercial use, so not open")
    RESERVED = "reserved", _("All rights reserved, shown with permission: not open")


LICENCE_URL = {
    Licence.CC_BY: "https://creativecommons.org/licenses/by/4.0/",
    Licence.CC_BY_SA: "https://creativecommons.org/licenses/by-sa/4.0/",
    Licence.CC0: "https://creativecommons.org/publicdomain/zero/1.0/",
    Licence.LIBRE_USO_MX: "https://datos.gob.mx/libreusomx",
    Licence.ODBL: "https://opendatacommons.org/licenses/odbl/1-0/",
    # Article 14, section VIII, of Mexico's copyright law: legal, administrative and judicial texts.
    Licence.OFFICIAL_TEXT: "https://www.diputados.gob.mx/LeyesBiblio/ref/lfda.htm",
    Licence.CC_BY_NC_SA: "https://creativecommons.org/licenses/by-nc-sa/4.0/",
    Licence.RESERVED: "",
}

# Open as the Open Definition 2.1 understands it.
OPEN_LICENCES = frozenset(set(Licence) - {Licence.CC_BY_NC_SA, Licence.RESERVED})


class Consent(models.TextChoices):
    """R180: what whoever hands in a picture states of the people in it."""

    NOBODY = "nobody", _("Nobody can be recognised in it")
    GIVEN = "given", _("Those who can be recognised agreed to publish it; for minors, their guardians")


# For the field that asks it, in any form that takes a picture.
CONSENT_FIELD: dict[str, Any] = {
    "label": _("If it is a picture: the people in it"),
    "choices": [("", _("Choose an answer if it is a picture")), *Consent.choices],
    "required": False,
}


# For the TypedChoiceField that asks whoever sees a scan or photo. No answer is chosen beforehand.
SCAN_FIELD: dict[str, Any] = {
    "label": _("Does it show personal data?"),
    "help_text": _(
        "For example a CURP, a voter's card, a private telephone or address, or the names and signatures of private "
        "persons."
    ),
    "choices": [("yes", _("Yes: the file stays private")), ("no", _("No: the file may be published"))],
    "coerce": lambda answer: answer == "yes",
    "empty_value": None,
    "error_messages": {"required": _("Look at the file and say whether it shows personal data.")},
}


class Cause(models.TextChoices):
    """Why a file is not for everybody: what its office and whoever reviews it read."""

    PERSONAL = "personal", _("It holds personal data.")
    PEOPLE = "people", _("It was announced as a list of people.")
    PICTURED = "pictured", _("Its pictures seem to show personal data.")
    WAITING = "waiting", _("It is large. Its search for personal data ends in a few minutes.")
    TOO_LARGE = "too-large", _("It is too large to be searched for personal data. Divide it in parts, or read it all.")
    UNREAD = "unread", _("It could not be searched for personal data: a part of it cannot be read.")


class Sharing(models.TextChoices):
    """What whoever reviews a file decides about its public copy."""

    WHOLE = "whole", _("Everybody may read it all")
    PART = "part", _("Everybody may read it without those columns")
    BLACK = "black", _("The blacked-out copy is approved: no other is published")
    NONE = "none", _("Nobody else reads it")


class Reading(models.TextChoices):
    """How much of a file a machine has read, to propose black boxes. Empty until it tries."""

    WHOLE = "whole", _("The machine has read this file.")
    TEXT = "text", _("This site does not read pictures, so it proposes nothing in them.")
    PART = "part", _("The machine could not read all the pages of this file.")


# The grid over a page, by which a box is told without a pointer; and how many boxes a page takes.
ROWS, COLUMNS, MOST_BOXES = 40, 20, 400
# What stands before the numbers of a box: for one, and for several.
ROW_WORDS = pgettext_lazy("grid", "Row"), pgettext_lazy("grid", "Rows")
COLUMN_WORDS = pgettext_lazy("grid", "column"), pgettext_lazy("grid", "columns")


# What was found, as the plural that a list says. Kinds that are not here are "other personal data".
PERSONAL_DATA = {
    "curp": _("CURP"),
    "rfc": _("RFC of persons"),
    "clabe": _("bank accounts (CLABE)"),
    "ine": _("voters' keys (clave de elector)"),
    **dict.fromkeys(("rut", "nif", "cuil", "cui", "ruc", "document"), _("numbers of identity documents")),
    "birth": _("dates of birth"),
    "combination": _("data that together single a person out"),
    "email": _("e-mail addresses"),
    "telephone": _("telephone numbers"),
    "name": _("names of persons"),
    "address": _("exact addresses"),
    "coordinates": _("coordinates exact enough to find a house"),
    "photograph": _("pages without text, which only a person can read"),
}
