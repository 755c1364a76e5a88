"""What the label of a field stands for, and where a line has one."""

from __future__ import annotations

import re

from tequio.paper.text import Passage, flat

# Signs and numbers before the words of a heading.
LEAD = re.compile(
    r"[\s*_#·•▪●–—-]{0,12}(?:(?:\d{1,3}(?:\.\d{1,2}){0,2}[.)-]{0,2}|[IVX]{1,5}[.)]-?|[a-zA-Z][.)])\s+)?\**"
)
_LABEL = re.compile(r"(¿[^?\n]{3,100}\?):?[*_\s]*|([^\W\d][^:.,;\n]{1,70}\.?):(?!//)[*_\s]*")
_OF_IT = re.compile(r" (?:del|de la|de este) (?:compromiso|proyecto|accion|iniciativa|meta)$|\([^()]*\)")
_BODY = r"(?:dependencia|institucion|area|unidad|entidad|instancia|organismo|ente|sujeto)(?:e?s)?"
# In this order. "private" is never published; "section" is known only so that its bare heading is seen.
_KINDS = {
    "title": r"titulo|nombre|compromiso|proyecto|iniciativa|title|commitment",
    "text": r"objetivo(?: general| principal)?|(?:breve )?descripcion(?: general| breve)?|proposito|promesa"
    r"|en que consiste|(?:a )?que (?:se promete|se hara|haremos|vamos a hacer|nos comprometemos)"
    r"|cual es el compromiso|objective|description",
    "party": rf"(?:{_BODY} (?:\w+ )?)?(?:responsables?|lider|ejecutora?|encargad[oa]|a cargo(?: de)?)"
    rf"(?: de (?:la |su )?(?:implementacion|ejecucion|cumplimiento))?|{_BODY}"
    r"|(?:quien )?(?:responde|coordina|lidera|lo hara)|lead(?: agency)?|responsible",
    "private": r".*\b(?:contactos?|correos?|e ?mail|telefonos?|tel|celular|whatsapp|curp|rfc|funcionari\w+|titular)\b.*"
    r"|(?:enlaces?|persona|servidora?|nombres?|firmas?|cargo|puesto|domicilio|suplente|representantes?|ext|cel)\b.*"
    r"|elaboro|reviso|autorizo|aprobo|vo bo|asistentes|integrantes|contact|phone",
    "milestones": r"(?:principales )?(?:hitos|actividades|acciones|pasos|etapas|tareas|cronograma|calendario|milestones"
    r"|(?:plan|programa|ruta) de trabajo|lineas de accion|hoja de ruta)(?: \w+){0,4}",
    "start": r"(?:fecha (?:de )?)?(?:inicio|inicial|arranque)|inicia|start(?: date)?",
    "end": r"(?:fecha (?:\w+ )?(?:de )?)?(?:termino|fin|final|finalizacion|conclusion|cierre|limite|entrega"
    r"|cumplimiento)|fecha compromiso|termina|para cuando|deadline|end(?: date)?",
    "period": r"(?:periodo|plazo|vigencia|duracion)(?: de \w+)?|fechas?(?: de inicio y (?:de )?\w+)?|cuando",
    "status": r"estatus|estado|status",
    "section": r"(?:problema|problematica|antecedentes|justificacion|contexto|diagnostico|situacion|beneficiari[oa]s"
    r"|poblacion|presupuesto|recursos|riesgos|indicador(?:es)?|metas?|resultados?|impacto|aliados|corresponsables?"
    r"|actores|observaciones|notas|alineacion|objetivos|ods|valores|entregables?|medios?)"
    r"(?: (?:de )?(?:public[oa]|actual|objetivo|estimado|esperados?|especificos|verificacion|involucrados|ogp))?",
}
_PATTERNS = {kind: re.compile(words) for kind, words in _KINDS.items()}
_LONGEST, _MOST_WORDS = 110, 7


def classify_label(text: str) -> str:
    """Return what a label stands for; empty where it is unknown."""
    if len(text) > _LONGEST:
        return ""
    bare = _OF_IT.sub("", flat(LEAD.sub("", text, count=1)).strip(" *_:."))
    words = " ".join(re.findall(r"\w+", bare))
    return next((kind for kind, pattern in _PATTERNS.items() if pattern.fullmatch(words)), "")


def trim_heading(passage: Passage) -> Passage:
    """Return a heading without the number before it and the signs around it."""
    return passage.cut(find_words(passage), len(passage.text.rstrip(" *_:.#\n")))


def split_label(passage: Passage) -> tuple[Passage, Passage] | None:
    """Return the label and the value of "Responsable: Tesorería"; None for a line without a label."""
    found = _LABEL.match(passage.text, find_words(passage))
    if found is None or (found[2] and len(found[2].split()) > _MOST_WORDS):
        return None
    return passage.cut(0, found.end(1 if found[1] else 2)), passage.cut(found.end())


def find_words(passage: Passage) -> int:
    """Return where a line goes on after its bullet or number."""
    lead = LEAD.match(passage.text)
    return lead.end() if lead else 0
