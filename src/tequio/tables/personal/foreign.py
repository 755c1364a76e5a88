"""The keys of persons in other countries that write Spanish, and which of the same shape are a company's.

Check digits are python-stdnum's; for Guatemala and Uruguay, which it lacks, the calculation on which public validators
agree. Spain's letter is one remainder, and not worth importing it for.

12.345.678-5 · 12345678Z · X1234567L · 20-12345678-6 · 1234 56789 0101 · 1.234.567-2
"""

from __future__ import annotations

from collections.abc import Iterable
from operator import mul

from tequio.tables.mexico.digits import find_number
from tequio.tables.mexico.shape import compact
from tequio.tables.patterns import compile_lazily

_BETWEEN = r"\b[ .:#]{0,3}(?:(?:es|[Nn]ro\.?|[Nn]o\.?|[Nn][°º]|[Nn][úu]m(?:ero)?\.?)[ :]{0,2})?"
_TOLD = compile_lazily(r"^(?:[A-Za-zéÉ.]{3})[^0-9]*?(?=[XYZKLMxyzklm]?[ -]?[0-9])")

RUT_HEADER = r"\bruts?\b|\brut(?=prov|bene|clie|func|pers|soli|cont|repr)|^run\b|\brol unico (tributario|nacional)\b"
RUT = r"(?:\bR\.?U\.?[TN]" + _BETWEEN + r")?\b[0-9]{1,2}(?:\.[0-9]{3}\.|[0-9]{3})[0-9]{3}-[0-9Kk]\b"
RUT_NAMED = RUT + r"|^ *[0-9]{1,2}\.?[0-9]{3}\.?[0-9]{3}[0-9Kk]?(?:\.0)? *$"
NIF_HEADER = r"\b(nifs?|nies?|dnis?|cif)\b"
NIF = (
    r"(?:\b(?:D\.?N\.?I|N\.?I\.?[FE])" + _BETWEEN + r")?"
    r"\b(?:[0-9]{8}|[0-9]{2}\.[0-9]{3}\.[0-9]{3}|[XYZKLM]-?[0-9]{7})-?[A-Z]\b"
)
NIF_NAMED = NIF + r"|^ *(?:[0-9]{7,8}|[XYZxyz][ -]?[0-9]{7})[ -]?[A-Za-z] *$"
CUIL_HEADER = r"\b(nro|num|numero)?cui[lt]s?\b|\bcui[lt](?=prov|bene|clie|pers|soli|cont|titu)"
CUIL = r"\bCUI[LT]" + _BETWEEN + r"[0-9]{2}-?[0-9]{8}-?[0-9]\b|\b2[0347]-[0-9]{8}-[0-9]\b"
CUIL_NAMED = r"\b[23][0-9][ -]?[0-9]{2}\.?[0-9]{3}\.?[0-9]{3}[ /-]?[0-9]\b"
CUI_HEADER = r"\b(cui|dpi)\b|\bdocumento personal de identificacion\b"
CUI_NAMED = r"\b[0-9]{4}[ -]?[0-9]{5}[ -]?[0-9]{4}\b"
CUI = r"\b(?:CUI|DPI)" + _BETWEEN + CUI_NAMED + r"|\b[0-9]{4} [0-9]{5} [0-9]{4}\b"
RUC_HEADER = r"\b(nro|num|numero)?ruc(s?\b|[a-z]{4})"
RUC_NAMED = r"\b(?:[0-9]{10}001|[12][057][0-9]{9})\b"

# Numbers of documents that have no check digit, or not everywhere: only a word calls them so.
DOCUMENT_HEADER = (
    r"\b((nro|num|numero)?dni[a-z]*|dui|nuip|nss|cedulas?|pasaporte"
    r"|(documento|carnet?|tarjeta) (nacional )?(de )?(identidad|extranjeria))\b"
    r"|^(c ?i|d n i|identidad)$|\b(numero|num|nro|no) (de )?(seguro|seguridad) social\b|\bdoc identidad\b"
)
# An invoice has a number too: these announce a person's only in a table of people.
VAGUE_HEADER = r"((numero|num|nro|no|n) ?(de )?)?(documento|identificacion|doc|c ?c)"
NOT_DOCUMENT_HEADER = (
    r"\b(tipo|total|cantidad|fecha|con|sin|emitid[oa]s|expedid[oa]s|entregad[oa]s|cedulas"
    r"|cedula (de )?(profesional|prof|catastral|juridica|real|presupuest[a-z]+|[a-z]+cion|habitabilidad))\b"
    r"(?<!identificacion)"
)
_NUMBER = r"(?:[0-9]{1,3}(?:[.,][0-9]{3}){2,3}|[0-9]{6,11})(?:-[0-9])?"
DOCUMENT = (
    r"\b(?:D\.?N\.?I|C\.[CI]|DUI|NSS|[Cc][ée]dula de (?:[Ii]dentidad|[Cc]iudadan[íi]a))" + _BETWEEN + _NUMBER + r"\b"
)
DOCUMENT_NAMED = (
    r"^ *(?:[A-Za-z]{1,3}[ -]?)?(?:"
    + _NUMBER
    + r"|[0-9]{1,4}-[0-9]{3,7}-[0-9]{1,6}[A-Z]?|[0-9]{13})(?:\.0)? *$|"
    + DOCUMENT
)
HINT = (
    r"[0-9]{3}\.?[0-9]{3}(?:-[0-9Kk]|-?[A-Z])\b|[0-9]{5} [0-9]{4}"
    r"|(?:D\.?N\.?I|CUI|DPI|DUI|NSS|C\.[CI]|dula de )[^0-9]*[0-9]"
)

_FIRST_COMPANY = 50_000_000  # of Chile's RUT
_DNI_LETTERS = "TRWAGMYFPDXBNJZSQVHLCKE"
_NIE = dict(zip("XYZKLM", "012000", strict=True))  # the digit that a first letter stands for


def is_told(text: str) -> bool:
    """Tell whether a word before a key says what it is."""
    return _TOLD.match(text) is not None


def bare_key(text: str) -> str:
    """Return a key as it is issued, without the word before it, or the “.0” of a program that took it for a decimal."""
    return compact(_TOLD.sub("", text.strip().removesuffix(".0")).replace("/", "").replace(",", ""))


def _weigh(digits: str, weights: Iterable[int]) -> int:
    return sum(map(mul, map(int, digits), weights, strict=False))


def is_rut(key: str) -> bool:
    """Tell whether the last of a Chilean RUT or RUN is right."""
    return bool(key[-1] == find_number("cl", "rut").calc_check_digit(key[:-1]))


def is_company_rut(text: str) -> bool:
    """Tell whether a RUT is a company's; eight digits without a dash may lack their check digit, or end in it."""
    key = bare_key(text)
    has_last = (
        "-" in text or not key.isdecimal() or len(key) > 8 or (is_rut(key) and "." not in text.removesuffix(".0"))
    )
    return int(key[:-1] if has_last else key) >= _FIRST_COMPANY


def is_nif(key: str) -> bool:
    """Tell whether the letter of a Spanish DNI, NIE or NIF of a person is right. A company's begins otherwise."""
    number = (_NIE.get(key[0], key[0]) + key[1:-1]) if len(key) == 9 or key[0].isdecimal() else ""
    return number.isdecimal() and len(number) <= 8 and key[-1] == _DNI_LETTERS[int(number) % 23]


def is_cuil(key: str) -> bool:
    """Tell whether the last digit of an Argentine CUIL or CUIT is right."""
    return bool(key[-1] == find_number("ar", "cuit").calc_check_digit(key[:-1]))


def is_cui(key: str) -> bool:
    """Tell whether a Guatemalan CUI has a right ninth digit, and one of the 22 departments behind it."""
    return int(key[8]) == _weigh(key, range(2, 10)) % 11 and "01" <= key[9:11] <= "22" and key[11:] != "00"


def is_ecuadorian(key: str) -> bool:
    """Tell whether ten digits are a cédula of Ecuador: a province, and Luhn's check digit."""
    return bool(find_number("ec", "ci").is_valid(key))


def is_uruguayan(key: str) -> bool:
    """Tell whether seven or eight digits are a cédula of Uruguay."""
    return key.isdecimal() and len(key) in (7, 8) and _weigh(key.zfill(8), (2, 9, 8, 7, 6, 3, 4, 1)) % 10 == 0


def is_person_ruc(key: str) -> bool:
    """Tell whether a RUC is a person's: in Peru by its first two digits, in Ecuador by its third."""
    return key[0] == "1" if len(key) == 11 else key[2] < "6"


def is_ruc(key: str) -> bool:
    """Tell whether the check digit of a person's RUC is right."""
    if len(key) != 11:
        return is_ecuadorian(key[:10])
    return bool(key[-1] == find_number("pe", "ruc").calc_check_digit(key))
