"""A certificate or a diploma: one sheet to hang on a wall, with the way to verify it."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from pathlib import Path

from tequio.paper.typeset import describe_letterhead, draw_qr, fill_template
from tequio.paper.writing import Letterhead

MOST_SIGNERS = 5
_TEMPLATE = Path(__file__).with_name("typst") / "diploma.typ"


@dataclass(frozen=True, kw_only=True)
class Diploma:
    """The words of a sheet from top to bottom, already in its `language`. Long ones are set smaller, never cut."""

    authority: str
    title: str  # "Constancia"
    lead: str  # "Se otorga a"
    holder: str
    reason: str  # "por haber asistido al taller"
    matter: str  # the name of the workshop, or of the practice
    details: str = ""
    place_and_day: str
    verify: str  # says what to do with the code
    code: str = ""
    address: str  # what the QR opens
    language: str
    dated: str  # ISO: the same sheet makes the same bytes
    letterhead: Letterhead | None = None  # only its logo is shown
    signers: tuple[tuple[str, str, str], ...] = ()  # name, post, institution; at most MOST_SIGNERS
    government: str = ""  # stands above an authority that is one of its offices


def write_diploma(diploma: Diploma) -> bytes:
    """Return the sheet as an accessible PDF of one page."""
    more = {"language": diploma.language.split("-")[0], "qr": draw_qr(diploma.address, "svg").decode()}
    head = describe_letterhead(diploma.letterhead) if diploma.letterhead else None
    return fill_template(_TEMPLATE, asdict(diploma) | more | {"letterhead": head})
