"""Where keys, accounts and contacts stand in a text that somebody typed, and that text without them.

The shapes and check digits are those of tables and files. What a column's name says there, the words just before a
number say here: «tel.» announces it, «folio» only counts. Time grows with the length of the text and no faster.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from tequio.tables.mexico import card, clabe, curp, ine, telephone
from tequio.tables.mexico.shape import compact, words
from tequio.tables.personal import email, kinds
from tequio.tables.personal.suspicion import Verdict

MASK = "[•••]"  # no longer than the shortest find, so a masked text fits wherever the typed one did
CURP, RFC, INE, CLABE = kinds.CURP.code, kinds.RFC.code, kinds.INE.code, kinds.CLABE.code
TELEPHONE, EMAIL, CARD = kinds.TELEPHONE.code, kinds.EMAIL.code, "card"
# An office has telephones, addresses and accounts. A CURP, a voter's key, a card or an RFC of 13 is always somebody's.
OF_OFFICES = frozenset({TELEPHONE, EMAIL, CLABE})
HEADERS = {kind.code: kind.header for kind in (kinds.CURP, kinds.RFC, kinds.INE, kinds.CLABE, kinds.EMAIL)} | {
    TELEPHONE: kinds.TELEPHONE.header,
    CARD: re.compile(card.HEADER),
}

_BEFORE = 48  # characters that may say what a number is
# One letter for one, so that places stay: the blanks, dashes and wide letters that keyboards and pasting bring.
_PLAIN = (
    dict.fromkeys((0x09, 0xA0, *range(0x2000, 0x200E), 0x202F, 0x2060, 0x3000, 0xFEFF), " ")
    | dict.fromkeys((0xAD, *range(0x2010, 0x2016), 0x2212), "-")
    | {wide: chr(wide - 0xFEE0) for wide in range(0xFF01, 0xFF5F)}
)
_WORTH = re.compile(r"[0-9@]|arroba", re.IGNORECASE)
_SIGN = re.compile(r"[^\s._-]")
_KEYS = [
    (code, re.compile(shape.replace(r"\b", ""), re.IGNORECASE | re.ASCII), is_key)
    for code, shape, is_key in ((CURP, curp.SHAPE, curp.has_shape), (INE, ine.SHAPE, ine.is_valid))
]
_RFC = re.compile(f"(?=({kinds.RFC.named}))")
_AT = r"@| @ | ?[(\[](?i:arroba)[)\]] ?| (?i:arroba) "
_HAS_AT = re.compile(_AT)
_LOCAL = re.compile(r"[^\W_][\w.%+'-]{0,63}\Z")
_DOMAIN = re.compile(email.SHAPE.partition("@")[2])
_PICTURE = re.compile(r"\.(?:png|jpe?g|gif|svg|webp)$", re.IGNORECASE)  # the name of a file for sharp screens
_LINK = re.compile(r"(?:https?://|www\.)(?!wa\.me/|api\.whatsapp\.com/)\S+", re.IGNORECASE)
_RUN = re.compile(r"(?:\(?\+ ?|\()?[0-9](?:[ ().-]{0,3}[0-9])*+")
_NUMBERS = [re.compile(shape) for shape in (clabe.SHAPE, card.SHAPE, telephone.SHAPE)]
_WRITTEN = re.compile(telephone.WRITTEN)
_DIGITS = re.compile(r"[0-9]+")
_BETWEEN = r"(?: (?:n|no|nos|num|numeros?|de|del|el|la|mi|su|es|son|fue|con|al|a|y|o|me|por|[0-9]+))*$"
_CALLS = r"\b(?:llam|marc|marqu|comuni|contact|localiz)[a-z]*|\b(?:whats|wa|wsp|lada)\b"
_DIALLED = re.compile(f"(?:{telephone.HEADER}|{_CALLS}){_BETWEEN}")
_MOBILE = re.compile(rf"\b(?:cel|celular|movil|whats ?app|particular){_BETWEEN}")
_COUNTS = r"\b(?:isbn|issn|doi|inegi|cvegeo|ageb|cct|guia|serie|referencia|servicio|medidor|partida|reporte|mxn|usd)\b"
_COUNTING = re.compile(f"(?:{kinds.COUNTING_HEADER.pattern}|{_COUNTS}){_BETWEEN}")
_GLUED_BEFORE = re.compile(r"(?:[\w$=]|\$ |\w[-/]|[0-9][.,:])\Z")
_GLUED_AFTER = re.compile(r"(?!ext)\w|[-/]\w|[.,:][0-9]| ?%| (?:de )?(?:pesos|mxn|usd|d[oó]lares)\b", re.IGNORECASE)
_GROUPINGS = {(10,), (2, 8), (3, 7), (2, 4, 4), (3, 3, 4), (2, 2, 2, 2, 2), (3, 3, 2, 2), (2, 4, 2, 2)}
_NO_TELEPHONE = re.compile(r"^[0-9]+\.[0-9]+$|00000$|\b(?:19|20)[0-9]{2}[ -](?:19|20)[0-9]{2}$")
_TOLL_FREE = "800"


@dataclass(frozen=True, order=True)
class Find:
    """One datum and its place. `is_usual`: a telephone or an address that an office may well give as its own."""

    start: int
    end: int
    kind: str
    text: str
    is_usual: bool = False

    @property
    def key(self) -> str:
        """What is alike however it is written."""
        plain = self.text.translate(_PLAIN)
        return (telephone.national(plain) if self.kind == TELEPHONE else "") or compact(plain)


def find_personal(text: str) -> list[Find]:
    """Return what a text holds, in its order; no two overlap. An address at a public body's domain is nobody's."""
    plain = text if text.isascii() and "\t" not in text else text.translate(_PLAIN)
    if not _WORTH.search(plain):
        return []
    taken, found = bytearray(len(text)), []
    for finder in (_find_addresses, _find_keys, _find_rfcs, _find_numbers):
        for start, end, kind, is_usual in finder(plain):
            if not any(taken[start:end]):
                taken[start:end] = b"\1" * (end - start)
                found.append(Find(start, end, kind, text[start:end], is_usual))
    return sorted(found)


def mask_finds(text: str, finds: Iterable[Find], start: int = 0, end: int | None = None) -> str:
    """Return a text, or a stretch of it, with MASK in the place of each of some of its finds."""
    pieces, end = [], len(text) if end is None else end
    for one in sorted(finds):
        if one.start < end and start < one.end:
            pieces += [text[start : one.start], MASK]
            start = one.end
    return "".join([*pieces, text[start:end]])


_Span = tuple[int, int, str, bool]


def _read_before(text: str, start: int) -> str:
    return words(text[max(0, start - _BEFORE) : start])


def _find_addresses(text: str) -> Iterator[_Span]:
    for at in _HAS_AT.finditer(text):
        domain = _DOMAIN.match(text, at.end())
        local = domain and _LOCAL.search(text, max(0, at.start() - 64), at.start())
        if domain and local and not email.is_official(domain[0]) and not _PICTURE.search(domain[0]):
            yield local.start(), domain.end(), EMAIL, not email.is_free(domain[0])


def _find_keys(text: str) -> Iterator[_Span]:
    """Nothing else looks like a CURP or a voter's key, so they are sought through any blanks and dashes."""
    places = [one.start() for one in _SIGN.finditer(text)]
    joined = "".join(text[at] for at in places)
    for code, shape, is_key in _KEYS:
        for found in shape.finditer(joined):
            if is_key(found[0]):
                yield places[found.start()], places[found.end() - 1] + 1, code, False


def _find_rfcs(text: str) -> Iterator[_Span]:
    for found in _RFC.finditer(text):
        key, place = found[1], kinds.RFC.place(_read_before(text, found.start()))
        is_prose = " " in key and not key.isupper() and not place.named  # «para 120315 una»
        if kinds.RFC.judge(key, place) >= Verdict.CHECKED and not is_prose:
            yield found.start(), found.end(1), RFC, False


def _find_numbers(text: str) -> Iterator[_Span]:
    """Judge each run of digits as a whole; if it is nothing, the shapes that stand in it beside other numbers."""
    text = _LINK.sub(lambda link: "x" * len(link[0]), text)
    for run in _RUN.finditer(text):
        if len(run[0]) < 8:
            continue
        if whole := _judge_number(text, *run.span()):
            yield whole
            continue
        for shape in _NUMBERS:
            for part in shape.finditer(text, *run.span()):
                is_plain = shape is not _NUMBERS[-1] or part[0].isdecimal() or _WRITTEN.search(part[0])
                if span := _judge_number(text, *part.span(), is_doubtful=not is_plain):
                    yield span


def _judge_number(text: str, start: int, end: int, *, is_doubtful: bool = False) -> _Span | None:
    said = text[start:end]
    digits = "".join(_DIGITS.findall(said))
    if not 8 <= len(digits) <= 18 or text[start - 1 : start].isdecimal() or text[end : end + 1].isdecimal():
        return None
    if said.startswith("(") and ")" not in said:
        start, said = start + 1, said[1:]
    before = _read_before(text, start)
    is_part = bool(_GLUED_BEFORE.search(text, max(0, start - 2), start) or _GLUED_AFTER.match(text, end))
    is_other = is_part or bool(_COUNTING.search(before))
    if kind := _name_account(said, digits, before, is_other=is_other):
        return start, end, kind, False
    if _is_telephone(said, before, is_part=is_part, is_other=is_other or is_doubtful):
        return start, end, TELEPHONE, not _MOBILE.search(before)
    return None


def _name_account(said: str, digits: str, before: str, *, is_other: bool) -> str:
    """A number that is called an account is one even if it is mistyped; any other, only by its check digit."""
    if len(digits) == 18:
        place = kinds.Place(bool(HEADERS[CLABE].search(before) or "cuenta" in before), False, False)
        is_shaped = not is_other and all(len(one) > 2 for one in _DIGITS.findall(said)[:-1]) and "." not in said
        return CLABE if (place.named or is_shaped) and kinds.CLABE.judge(digits, place) >= Verdict.CHECKED else ""
    if HEADERS[CARD].search(before) and card.has_network(digits) and not _COUNTING.search(before):
        return CARD
    is_written = not is_other and said.count(".") != 1 and re.fullmatch(card.SHAPE, " ".join(said.split()))
    return CARD if is_written and card.is_valid(digits) else ""


def _is_telephone(said: str, before: str, *, is_part: bool, is_other: bool) -> bool:
    """Tell by a word that announces it, by how it is written, or by ten digits of which nothing says otherwise."""
    national = telephone.national(said) if telephone.is_valid(said) else ""
    if national.startswith(_TOLL_FREE):
        return False
    is_called, is_signed = bool(_DIALLED.search(before)), said.startswith(("+", "("))
    if not national:
        is_local = is_called and re.fullmatch(r"[2-9][0-9]{3}[ -]?[0-9]{4}", said) and not _NO_TELEPHONE.search(said)
        return bool(is_local) or ("+" in said and len(said) > 11 and "." not in said and telephone.is_dialled(said))
    if is_called and (HEADERS[TELEPHONE].search(before) or before.endswith("wa me")):
        return True
    if is_part or (_NO_TELEPHONE.search(said) and not is_signed):
        return False
    sizes = [len(one) for one in _DIGITS.findall(said)]
    while sum(sizes[1:]) >= len(national):  # 52, 1, 044
        sizes.pop(0)
    is_grouped = len(sizes) == 1 or tuple(sizes) in _GROUPINGS
    return is_called or is_signed or bool(_WRITTEN.search(said)) or (is_grouped and not is_other)
