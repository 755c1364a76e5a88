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
from tequio.people.vocab import Branch, Level, Sector

# The pictures that both a PDF and a Word file take.
_PICTURES = frozenset({"image/png", "image/jpeg"})
_MOST_PIXELS = 600  # 300 to the inch at its widest: a larger one would only weigh on each of a thousand certificates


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
    motto are its government's: any other institution has its own logo, or none.
    """
    is_of_place = institution is None or _is_of_government(institution, place)
    logo, alt = place.logo if is_of_place else None, place.logo_alt
    if institution and institution.logo:
        logo, alt = institution.logo, _("Logo: %(name)s") % {"name": institution.name}
    return Letterhead(
        authority=authority or (institution or place).name,
        place_and_day=_("%(place)s, %(day)s") % {"place": place.name, "day": spell_day(day)} if day else "",
        version=version,
        motto=place.motto if is_of_place else "",
        arms=_read_logo(logo),
        arms_alt=alt,
    )


def name_government(place: Jurisdiction, institution: Institution | None) -> str:
    """Name the government of a place, if an institution is one of its offices and does not name the place itself."""
    is_office = institution and _is_of_government(institution, place) and place.name not in institution.name
    return _("Government of %(place)s") % {"place": place.name} if is_office else ""


def _is_of_government(institution: Institution, place: Jurisdiction) -> bool:
    """Neither a congress, a court nor a state's municipality is."""
    own = ("", Branch.EXECUTIVE, Branch.MUNICIPAL if place.level == Level.MUNICIPALITY else "")
    return institution.sector == Sector.GOVERNMENT and institution.branch in own


def _read_logo(logo: File | None) -> bytes:
    if logo is None or not files.holds(logo.public_copy):
        return b""
    with files.open(logo.public_copy) as held:
        picture = held.read()
    converted = BytesIO()
    try:
        with Image.open(BytesIO(picture)) as opened:
            if logo.public_copy.media_type in _PICTURES and max(opened.size) <= _MOST_PIXELS:
                return picture
            opened.thumbnail((_MOST_PIXELS, _MOST_PIXELS))
            opened.convert("RGBA").save(converted, "PNG")
    except OSError:
        return b""
    return converted.getvalue()
