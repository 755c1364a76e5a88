"""Forms as ministries would write them: the same fields in any order, under other names, in any dress."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from io import BytesIO
from random import Random

import openpyxl

from tequio.paper.tests import papers
from tequio.planreader.draft import DraftCommitment
from tequio.planreader.fields import NUMBERS
from tequio.planreader.tree import leaves

# What offices call each field; the value of a field holds its own mark, which no other value has.
NAMES = {
    "title": ("Título del compromiso", "Nombre del compromiso", "Título"),
    "text": ("Compromiso", "Redacción del compromiso", "Descripción del compromiso"),
    "period": ("Periodo de tiempo (mes/año)", "Vigencia", "Periodo de implementación", "Plazo de ejecución"),
    "government": ("Institución responsable", "Dependencia responsable", "Responsable", "Área responsable"),
    "nongovernment": ("Otros actores no gubernamentales", "Organizaciones de la sociedad civil"),
    "coresponsible": ("Otros actores corresponsables", "Actores involucrados"),
    "problem": ("Problema público a atender", "Problemática", "¿Cuál es el problema que se atiende?"),
    "situation": ("Situación actual", "Situación actual del problema público", "Diagnóstico"),
    "gender_impact": ("¿De qué manera afecta a mujeres y hombres?", "Perspectiva de género"),
    "vulnerability": ("Población en situación de vulnerabilidad", "Grupos vulnerables"),
    "action": ("Acción", "Acción a implementar", "¿Qué se va a hacer?"),
    "contribution": ("¿Cómo contribuirá a resolver el problema?", "Contribución a la solución"),
    "vision": ("Visión estratégica", "Relación con la visión estratégica"),
    "policy_areas": ("Área prioritaria de política", "Áreas de política pública"),
    "thematic_areas": ("Áreas temáticas", "Área temática prioritaria"),
    "ogp_values": ("¿Qué valores de gobierno abierto cumple?", "Valores de gobierno abierto"),
    "resources": ("Recursos necesarios", "¿Qué recursos se necesitan?", "Presupuesto"),
    "resources_assured": ("¿Están asegurados los recursos?", "Recursos asegurados"),
    "additional_information": ("Información adicional (opcional)", "Información adicional"),
}
UNKNOWN = ("Lo que más nos duele", "Enlace institucional", "Observaciones del área", "Población beneficiada")
_STONES = (
    "zafiro topacio rubí ámbar jade ónix perla coral cuarzo ópalo granate turquesa malaquita lapislázuli obsidiana "
    "amatista citrino aguamarina alabastro azabache berilo pirita"
)
MARKS = dict(zip((*NAMES, "unknown", "again"), _STONES.split(), strict=False))
ASKED = {
    "period": "enero de 2031 a junio de 2032",
    "government": "Secretaría de {}",
    "nongovernment": "Colectivo {}, A.C.",
    "coresponsible": "Instituto de {}",
    "policy_areas": "Datos abiertos; {}",
    "thematic_areas": "Educación; {}",
    "ogp_values": "Transparencia: porque se publica el {}",
    "resources": "Un laboratorio de {}",
    "resources_assured": "Parcialmente: falta el {}",
}
# Prose begins with the words of headings too.
PROSE = (
    "Hace falta {}.",
    "Hace falta {} en todos los municipios.\nSituación que ya nadie discute en las colonias.",
    "Compromiso y trabajo piden {}, y hay tres causas.\n1. La primera.\n2. La segunda.",
    "Sin {} no se puede.\n\nAcción y palabra van juntas, dicen las vecinas.",
)


@dataclass(frozen=True)
class Field:
    """A heading as it is written, and what is written below or beside it."""

    name: str
    heading: str
    value: str


def draw_fields(dice: Random) -> list[Field]:
    """Return the fields of one form in any order: some left out, one twice, one under a name that nobody knows."""
    names = ["title", "text", *dice.sample(sorted(set(NAMES) - {"title", "text"}), dice.randint(4, 17))]
    order = sorted(names, key=lambda name: NUMBERS[name]) if dice.random() < 0.5 else dice.sample(names, len(names))
    fields = [Field(name, dice.choice(NAMES[name]), write_value(name, MARKS[name], dice)) for name in order]
    if dice.random() < 0.3:
        again = dice.choice([field for field in fields if field.name in ("problem", "situation", "text")])
        fields.insert(dice.randint(0, len(fields)), Field("again", again.heading, f"Además, {MARKS['again']}."))
    if dice.random() < 0.4:
        heading = dice.choice(UNKNOWN)
        fields.insert(dice.randint(2, len(fields)), Field("unknown", heading, f"Lo dice el {MARKS['unknown']}."))
    return fields


def write_value(name: str, mark: str, dice: Random) -> str:
    """Return something to answer a field with, which holds its mark."""
    if name == "title":
        return f"Compromiso por el {mark}"
    return ASKED.get(name, "").format(mark) or dice.choice(PROSE).format(mark)


Rows = Sequence[Sequence[str]]


def as_workbook(rows: Rows, name: str = "Ficha") -> bytes:
    """Return a workbook whose only sheet holds these rows, below its titles."""
    book = openpyxl.Workbook()
    book.active.title = name
    for row in (("GOBIERNO DEL ESTADO",), ("Plan de Acción 2031-2033",), (), *rows):
        book.active.append(row)
    held = BytesIO()
    book.save(held)
    return held.getvalue()


def _lines(sign: str) -> Callable[[Sequence[Field]], bytes]:
    return lambda fields: "\n".join(sign.format(n=n, h=f.heading, v=f.value) for n, f in enumerate(fields, 1)).encode()


def _crlf(fields: Sequence[Field]) -> bytes:
    text = "\r\n".join(f"{f.heading.replace(' ', chr(160))}:\r\n{f.value}\r\n" for f in fields)
    return text.encode()


def _table(
    make: Callable[[Sequence[list[list[str]] | str]], bytes], row: Callable[[int, Field], Rows]
) -> Callable[[Sequence[Field]], bytes]:
    return lambda fields: make(
        ["Ficha del compromiso", [list(cells) for n, f in enumerate(fields, 1) for cells in row(n, f)]]
    )


# Each dress of a form, by its name.
DRESSES: dict[str, Callable[[Sequence[Field]], bytes]] = {
    "numbered lines, cells below": _lines("{n}. {h}\n\t{v}\n"),
    "numbered lines, text below": _lines("{n}.- {h}\n\n{v}\n"),
    "numbered, on one line": _lines("{n}) {h}: {v}"),
    "word: value": _lines("{h}: {v}"),
    "marked, word: value": _lines("**{h}:** {v}\n"),
    "points": _lines("- {h}: {v}"),
    "own lines": _lines("{h}\n{v}\n"),
    "pasted table": _lines("{h}\t{v}"),
    "Windows": _crlf,
    "word table of two columns": _table(papers.as_docx, lambda n, f: [(f.heading, f.value)]),
    "numbered table of two columns": _table(papers.as_odt, lambda n, f: [(f"{n}. {f.heading}", f.value)]),
    "table of three columns": _table(papers.as_docx, lambda n, f: [(f"{n}", f.heading, f.value)]),
    "table of one column": _table(papers.as_docx, lambda n, f: [(f.heading.upper(),), (f.value,)]),
    "numbered table of one column": _table(papers.as_odt, lambda n, f: [(f"{n}. {f.heading}",), (f.value,)]),
    "boxes": _table(papers.as_docx, lambda n, f: [(f"{f.heading}\n{f.value}",)]),
    "workbook": lambda fields: as_workbook([(f.heading, f.value) for f in fields]),
    "workbook, a column aside": lambda fields: as_workbook(
        [("", f"{n}. {f.heading}", "", f.value) for n, f in enumerate(fields, 1)]
    ),
}


def find_marks(draft: DraftCommitment) -> Iterator[tuple[str, str]]:
    """Yield each mark that a draft holds, with the field that holds it."""
    held = [(party.section, party) for party in draft.parties]
    held += [(name, getattr(draft, name)) for name in NAMES if name in DraftCommitment.__dataclass_fields__]
    for name, value in held:
        words = " ".join(leaf.text for leaf in leaves(value)).casefold()
        yield from ((mark, name) for mark in MARKS.values() if mark in words)
