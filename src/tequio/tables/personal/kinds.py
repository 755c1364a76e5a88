"""The kinds of personal data that are looked for: how each is found, and what speaks for and against it."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass

from tequio.tables.mexico import address, clabe, curp, ine, names, rfc, telephone
from tequio.tables.mexico.shape import whole
from tequio.tables.patterns import compile_lazily
from tequio.tables.personal import birth, email, foreign
from tequio.tables.personal.suspicion import Verdict

# A column of an institution's own contact data: "correo institucional", "teléfono de la dependencia".
OFFICIAL_HEADER = re.compile(
    r"\b(institucional(es)?|oficial(es)?|dependencias?|sujetos? obligados?|unidad(es)?|oficinas?|institucion(es)?"
    r"|organismos?|ayuntamientos?|modulos?|area|planteles?|plantel|escuelas?|hospital(es)?|clinicas?|conmutador"
    r"|establecimientos?|sucursal(es)?|servidor(a|es)? public[oa]s?|funcionari[oa]s?|titular (de la|del))\b"
)
# Numbers that are given one after another, or measured: in them a right check digit or ten digits mean nothing.
COUNTING_HEADER = re.compile(
    r"\b(folios?|expedientes?|oficios?|contratos?|facturas?|montos?|importes?|costos?|precios?|total(es)?|fechas?|id"
    r"|claves?|cves?|codigos?|solicitud(es)?|registros?|consecutivos?|hora|horario|periodo|presupuesto|saldo|poliza)\b"
)
_NO_NAME = compile_lazily(
    r"[-.x ]+|[ns][. ]?[adn]\.?|(?:no|sin|ver|v[eé]ase|dato|informaci[oó]n|persona) .*|no|s[ií]|true|false|null"
    r"|nan|none|nota|(?:ningun|reservad|testad|an[oó]nim|desconocid)[oa]|confidencial|vacante|pendiente",
    re.IGNORECASE,
)


@dataclass(frozen=True)
class Place:
    """What a column's name says about it: it announces the kind, it is an institution's, it only counts.

    `dialled`: it is called a telephone, and is no count of them. `name_part`: it asks for given names or a surname.
    """

    named: bool
    official: bool
    counting: bool
    dialled: bool = False
    name_part: bool = False


@dataclass(frozen=True, eq=False)
class Kind:
    """One kind. `named` is its shape in a column whose name announces it, `unnamed` elsewhere, "" where none is sought.

    What only its check digit or a common word speaks for is believed where at least `steady` of all that has the shape
    passes. `announces` says whether a column of its name without a cell of its shape is worth a note. `hint` is a small
    expression that matches wherever `unnamed` does, and in little else. `least` right check digits are needed where
    nothing else speaks for a key. `alike` is a part of a candidate that says nothing, and what may stand in its place.
    """

    code: str
    header: re.Pattern[str]
    named: str
    unnamed: str
    judge: Callable[[str, Place], Verdict]
    not_header: re.Pattern[str] | None = None
    steady: float = 0.0
    announces: bool = False
    hint: str = ""
    least: int = 1
    alike: tuple[str, str] | None = None

    def place(self, words: str) -> Place:
        """Read a column's name, given as plain words."""
        named = bool(self.header.search(words)) and not (self.not_header and self.not_header.search(words))
        name_part = self.code == "name" and bool(re.search(names.PART_HEADER, words))
        named |= name_part
        counting = not named and bool(COUNTING_HEADER.search(words))
        dialled = named and bool(re.search(telephone.OWN_HEADER, words))
        return Place(named, bool(OFFICIAL_HEADER.search(words)), counting, dialled, name_part)


def _curp(text: str, place: Place) -> Verdict:
    if curp.is_valid(text):
        return Verdict.CERTAIN
    return Verdict.LIKELY if curp.has_shape(text) else Verdict.NO


def _rfc(text: str, place: Place) -> Verdict:
    if not rfc.is_person(text):
        return Verdict.NO
    if rfc.is_valid(text):
        return Verdict.CERTAIN if place.named else Verdict.CHECKED
    return Verdict.LIKELY if place.named else Verdict.UNKNOWN


def _rfc_company(text: str, place: Place) -> Verdict:
    return Verdict.OFFICIAL if rfc.is_company(text) and (place.named or rfc.is_valid(text)) else Verdict.NO


_BEFORE_ACCOUNT = compile_lazily(r"^[^0-9]+")


def _clabe(text: str, place: Place) -> Verdict:
    """A check digit that one number of ten has proves an account only where something calls it one."""
    if text[1:2] == ".":  # the decimals of a number
        return Verdict.NO
    bare = _BEFORE_ACCOUNT.sub("", text)
    if not clabe.is_valid(bare):
        return Verdict.LIKELY if place.named and clabe.has_bank(bare) else Verdict.NO
    if place.named or bare != text:
        return Verdict.OFFICIAL if place.official else Verdict.CERTAIN
    return Verdict.CHECKED if clabe.has_bank(bare) else Verdict.UNKNOWN


def _ine(text: str, place: Place) -> Verdict:
    return Verdict.LIKELY if ine.is_valid(text) else Verdict.NO


def _email(text: str, place: Place) -> Verdict:
    if not email.is_valid(text):
        return Verdict.NO
    if email.is_official(text):
        return Verdict.OFFICIAL
    if place.official:
        return Verdict.POSSIBLE if email.is_free(text) else Verdict.OFFICIAL
    return Verdict.LIKELY


def _telephone(text: str, place: Place) -> Verdict:
    if not telephone.is_valid(text) and not (place.dialled and telephone.is_dialled(text)):
        return Verdict.NO
    if place.official:
        return Verdict.OFFICIAL
    if place.named or telephone.is_told(text):
        return Verdict.LIKELY
    return Verdict.NO if place.counting else Verdict.POSSIBLE


def _name(text: str, place: Place) -> Verdict:
    likely = names.likelihood(text)
    if place.name_part and (likely or len(text.split()) == 1) and not _NO_NAME.fullmatch(text.strip()):
        likely = max(likely, names.SOME)
    if likely == 0 or (likely < names.ENOUGH and not place.named):
        return Verdict.NO
    if likely < names.SOME:
        return Verdict.UNKNOWN
    if place.official:
        return Verdict.OFFICIAL
    return Verdict.LIKELY if place.named else Verdict.POSSIBLE


def _judge_address(text: str, place: Place) -> Verdict:
    holds = address.is_house(text) if place.named else address.is_valid(text)
    if not holds:
        return Verdict.NO
    if place.official:
        return Verdict.OFFICIAL
    return Verdict.LIKELY if place.named else Verdict.POSSIBLE


def _birth(text: str, place: Place) -> Verdict:
    return Verdict.LIKELY if text.strip("0 /.-") else Verdict.NO


def _weigh_key(text: str, place: Place, *, is_right: bool, is_company: bool = False) -> Verdict:
    """A key that is announced is a person's even if it is mistyped; any other only by its check digit."""
    if not place.named and not foreign.is_told(text):
        return Verdict.CHECKED if is_right and not is_company else Verdict.NO
    if is_company:
        return Verdict.OFFICIAL
    return Verdict.CERTAIN if is_right else Verdict.LIKELY


def _rut(text: str, place: Place) -> Verdict:
    is_right = foreign.is_rut(foreign.bare_key(text))
    verdict = _weigh_key(text, place, is_right=is_right, is_company=foreign.is_company_rut(text))
    return Verdict.LIKELY if verdict is Verdict.CHECKED and "." in text else verdict  # nothing else is written so


def _nif(text: str, place: Place) -> Verdict:
    return _weigh_key(text, place, is_right=foreign.is_nif(foreign.bare_key(text)))


def _cuil(text: str, place: Place) -> Verdict:
    key = foreign.bare_key(text)
    verdict = _weigh_key(text, place, is_right=foreign.is_cuil(key), is_company=key[0] != "2")
    return Verdict.LIKELY if verdict is Verdict.CHECKED else verdict


def _cui(text: str, place: Place) -> Verdict:
    return _weigh_key(text, place, is_right=foreign.is_cui(foreign.bare_key(text)))


def _ruc(text: str, place: Place) -> Verdict:
    return _weigh_key(text, place, is_right=foreign.is_ruc(text), is_company=not foreign.is_person_ruc(text))


def _document(text: str, place: Place) -> Verdict:
    key = foreign.bare_key(text)
    if len(set(key)) == 1:  # a filler
        return Verdict.NO
    is_right = foreign.is_ecuadorian(key) or (text.strip()[-2] == "-" and foreign.is_uruguayan(key))
    return Verdict.CERTAIN if is_right else Verdict.LIKELY


def _foreign(code: str, header: str, named: str, unnamed: str, judge: Callable[[str, Place], Verdict]) -> Kind:
    return Kind(code, re.compile(header), named, unnamed, judge, steady=0.5, hint=foreign.HINT, least=3)


_ACCOUNT = (
    r"(?:\b(?:[Cc][Ll][Aa][Bb][Ee]|[Cc]uenta|CUENTA|[Tt]ransfer(?:ir|encia)|[Dd]ep[óo]sit(?:o|ar))\b[^0-9]{0,40}"
    r"|[0-9]\.)?" + clabe.SHAPE
)
_KEY = r"[A-Za-z&Ññ]{3}[ -]?[0-9]{6}"

CURP = Kind("curp", re.compile(curp.HEADER), curp.SHAPE, curp.SHAPE, _curp, announces=True, hint=_KEY)
RFC = Kind(
    "rfc",
    re.compile(rfc.HEADER),
    f"(?:{rfc.PERSON}|{rfc.WITHOUT_SERIAL})",
    rfc.PERSON,
    _rfc,
    steady=0.5,
    announces=True,
    hint=_KEY,
)
RFC_COMPANY = Kind("rfc-company", re.compile(rfc.HEADER), rfc.COMPANY, "", _rfc_company)
CLABE = Kind(
    "clabe", re.compile(clabe.HEADER), _ACCOUNT, _ACCOUNT, _clabe, steady=0.5, announces=True, hint=clabe.SHAPE
)
INE = Kind("ine", re.compile(ine.HEADER), ine.SHAPE, ine.SHAPE, _ine, announces=True, hint=_KEY)
EMAIL = Kind(
    "email", re.compile(email.HEADER), email.SHAPE, email.SHAPE, _email, announces=True, hint="@", alike=email.ALIKE
)
TELEPHONE = Kind(
    "telephone",
    re.compile(telephone.HEADER),
    f"(?:{telephone.ABROAD}|{telephone.SHAPE})",
    f"(?:{telephone.TOLD}|{telephone.WRITTEN})",
    _telephone,
    announces=True,
    hint=telephone.HINT,
)
NAME = Kind(
    "name",
    re.compile(names.HEADER),
    names.NAMED,
    f"(?:{names.SHAPE}|{names.NAMESAKE}{names.TOLD})",
    _name,
    not_header=re.compile(names.NOT_HEADER),
    steady=0.3,
    hint=names.HINT,
)
ADDRESS = Kind(
    "address",
    re.compile(address.HEADER),
    f"(?:{address.SHAPE}|{address.NAMED})",
    address.SHAPE,
    _judge_address,
    not_header=re.compile(address.NOT_HEADER),
    hint=address.HINT,
)
BIRTH = Kind("birth", re.compile(birth.HEADER), birth.NAMED, birth.TOLD, _birth, hint=birth.HINT)
FOREIGN = (
    _foreign("rut", foreign.RUT_HEADER, foreign.RUT_NAMED, foreign.RUT, _rut),
    _foreign("nif", foreign.NIF_HEADER, foreign.NIF_NAMED, foreign.NIF, _nif),
    _foreign("cuil", foreign.CUIL_HEADER, foreign.CUIL_NAMED, foreign.CUIL, _cuil),
    _foreign("cui", foreign.CUI_HEADER, foreign.CUI_NAMED, foreign.CUI, _cui),
    _foreign("ruc", foreign.RUC_HEADER, foreign.RUC_NAMED, "", _ruc),
)
DOCUMENT = Kind(
    "document",
    re.compile(foreign.DOCUMENT_HEADER),
    foreign.DOCUMENT_NAMED,
    foreign.DOCUMENT,
    _document,
    not_header=re.compile(foreign.NOT_DOCUMENT_HEADER),
    hint=foreign.HINT,
)
KINDS = (CURP, RFC, RFC_COMPANY, CLABE, INE, *FOREIGN, DOCUMENT, BIRTH, EMAIL, TELEPHONE, NAME, ADDRESS)

# Personal only beside somebody: they say where a person of the same row lives.
LATITUDE = re.compile(r"^(lat|latitud|latitude|coord(enada)? ?y|y)\b")
LONGITUDE = re.compile(r"^(lon|lng|long|longitud|longitude|coord(enada)? ?x|x)\b")
HOUSEHOLD = whole(r" *-?[0-9]{1,3}[.,][0-9]{4,} *")  # four decimals of a degree are eleven metres
STREET = re.compile(address.STREET_HEADER)
HOUSE = re.compile(address.HOUSE_HEADER)
HOUSE_NUMBER = whole(r" *#?[0-9]{1,5}[ -]?[A-Za-z]? *")
