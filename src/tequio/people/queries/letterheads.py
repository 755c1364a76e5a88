"""What every paper of a place begins with: a logo, and the name of whoever issues it."""

from __future__ import annotations

from datetime import date
from io import BytesIO

from django.utils.translation import gettext as _
from PIL import Image

from tequio.files import queries as files
from tequio.files.models import File
from tequio.kit.days import spell_day
from tequio.paper.writing import Letterhead
from tequio.people.models import Institution, Jurisdiction
from tequio.people.vocab import Sector

# The pictures that both a PDF and a Word file take.
_PICTURES = frozenset({"image/png", "image/jpeg"})


def make_letterhead(
    place: Jurisdiction,
    *,
    institution: Institution | None = None,
    authority: str = "",
    day: date | None = None,
    version: str = "",
) -> Letterhead:
    """Return the head of a paper of a place, or of one of its institutions.

    `authority` names who issues it, where that is neither: a body, or a name as it was signed. The place's logo and
    motto are its government's: an institution of another sector does not wear them.
    """
    is_of_place = institution is None or institution.sector == Sector.GOVERNMENT
    return Letterhead(
        authority=authority or (institution or place).name,
        place_and_day=_("%(place)s, %(day)s") % {"place": place.name, "day": spell_day(day)} if day else "",
        version=version,
        motto=place.motto if is_of_place else "",
        arms=_read_logo(place.logo) if is_of_place else b"",
        arms_alt=place.logo_alt,
    )


def _read_logo(logo: File | None) -> bytes:
    if logo is None or not files.holds(logo.public_copy):
        return b""
    with files.open(logo.public_copy) as held:
        picture = held.read()
    if logo.public_copy.media_type in _PICTURES:
        return picture
    converted = BytesIO()
    try:
        with Image.open(BytesIO(picture)) as opened:
            opened.save(converted, "PNG")
    except OSError:
        return b""
    return converted.getvalue()
