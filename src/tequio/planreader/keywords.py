"""Headings that no phrase foresees, told by their key words: "Descripción breve del reto que se atiende".

Where every other word changes no meaning, the field is known. With a word or two of its own it is a guess, unless they
say that the heading is about something else: "Problemas para la captura".
"""

from __future__ import annotations

import re

_PLAIN = re.compile(
    r"(?:a|al|con|de|del|e|el|en|entre|la|lo|o|para|por|que|cual|se|su|u|un|una|y|ya|es|son|nos|est[aeo]n?|parte|"
    r"compromiso|proyecto|iniciativa|propuest[oa]|descripcion|describa|indique|mencione|definicion|planteamiento|"
    r"breve|brevemente|corto|general|principal|central|clave|especific[oa]|concret[oa]|prioritari[oa]|relevante|"
    r"public[oa]|estrategic[oa]|necesari[oa]|tentativ[oa]|oficial|aplicable|gobierno|20\d\d|"
    r"(?:identific|detect|estim|relacion|vincul|aline|asoci|aproxim|program|acord|plante|afect|diferenci)"
    r"(?:ad[oa]|acion|an?)|(?:requer|suger|atend)id[oa]|previst[oa]|relacion|vinculo|ambito|sector|eje|"
    r"busca|quiere|pretende|guarda|atiende|atender|atencion|cumple|promueve|impacto|enfoque|perspectiva|"
    r"ejecucion|implementacion|cumplimiento|realizacion|realizar|implementar|historicamente|"
    r"asumid[oa]|establecid[oa]|definid[oa]|definitiv[oa]|interes|administrativ[oa]|beneficia(?:d[oa])?|mesa|cocreacion|"
    r"resumen|sintesis|detalle|detallad[oa]|total|analisis|consideracion|identifique|explique|senale|listado|lista|"
    r"vigente|existente|justificacion|institucional|estatal|municipal|queremos|buscamos|componente|linea|declaracion|representante)(?:e?s)?"
)
_KEYS = {
    "women": "genero|mujer|hombre|sexo",
    "equal": "igualdad|equidad|desigualdad|brecha|transversalidad|inclusion|efecto",
    "groups": "grupo|poblacion|persona|comunidad",
    "excluded": r"vulnera[a-z]+|discriminad[oa]|desventaja|marginad[oa]|excluid[oa]|atencion_prioritaria|"
    r"(?:grupos?|poblacion(?:es)?)_prioritari[oa]",
    "goals": "ods|agenda_2030|objetivos?_de_desarrollo_(?:sostenible|sustentable)",
    "aim": "meta|objetivo",
    "future": "futuro|largo_plazo",
    "vision": "vision|objetivos?_estrategico",
    "values": "valores|principios|pilares",
    "alliance": "aga|ogp|alianza",
    "policy": "politica",
    "theme": "temas|tema_(?:principal|central)|tematic[oa]",
    "money": r"recursos|presupuest[a-z]+|financiamiento|insumos|requerimientos|cuanto_cuesta|"
    "costo|monto|inversion|se_necesitan?|se_requieren?",
    "kinds": "humano|material|financiero|economico|tecnologico",
    "assured": "asegurad[oa]|garantizad[oa]|disponibilidad|suficiencia|hay|contamos|confirmad[oa]|"
    "etiquetad[oa]|estatus|"
    "tienen?|cuentan?|existen?",
    "granted": "autorizad[oa]|asignad[oa]|aprobad[oa]|disponible",
    "how": "como|manera|forma|modo",
    "helps": r"contribu[a-z]+|abona[a-z]*|ayuda[a-z]*|aporta[a-z]*",
    "solves": r"resolver[a-z]*|resuelve|resolucion|soluciona[a-z]*",
    "solution": "solucion|accion$|intervencion|medida$",
    "problem": "problema|(?:situacion_)?problematica|necesidad$|reto$|desafio$",
    "now": "situacion|diagnostico|contexto|panorama|estado_(?:actual|que)|punto_de_partida|"
    "(?:condiciones|escenario)_actual|estado_de_la_cuestion|se_ha_hecho|(?:como|donde)_estamos",
    "past": "antecedente|actual|actualmente|hoy|inicial",
    "society": "sociedad_civil|osc|colectivos|ong|no_gubernamental|"
    "(?:organizacion|asociacion|contraparte|actor|aliado|acompanamiento)(?:e?s)?_(?:social|civil|ciudadan[oa])",
    "office": "secretaria|institucion|dependencia|entidad|ente|instancia|area|unidad|actor|organizacion|academia|quien",
    "leads": "responsable|lider|lidera|implementa|implementadora?|ejecuta|ejecutora?|encargad[oa]|"
    "encabeza|dependencia_titular|coordina|coordinadora|a_cargo|gubernamental",
    "joins": r"co_responsable|corresponsable|aliad[oa]|participa(?:n|nte)?|colabora[a-z]*|coadyuva[a-z]*|"
    r"involucrad[oa]|acompana[a-z]*|en_coordinacion|apoyan?|apoyo_de|socios",
    "other": "otr[oa]|mas|extra|adicional|complementari[oa]",
    "facts": "informacion|datos|notas|comentarios",
    "time": "periodo|lapso|fechas_del_compromiso|plazo|vigencia|duracion|horizonte|temporal|tiempo_de",
    "dates": "fecha",
    "steps": "hitos|actividades|etapas|fases|cronograma|calendarizacion|metas_intermedias|calendario|pasos|"
    "hoja_de_ruta|(?:acciones|entregables|metas|productos)_y_(?:fecha|plazo|entregable)",
    "title": "titulo|denominacion|nombre_(?:corto|breve|oficial)",
    "promise": "comprometemos|comprometen?|redaccion(?:_final)?|enunciado|texto_acordado",
}
_KEY = re.compile("|".join(f"(?P<{name}>(?:{words})(?:e?s)?)" for name, words in _KEYS.items()))
# Field, the keys that its heading has, and those that it may have besides.
_MEANINGS = (
    ("gender_impact", "women", "how problem equal helps"),
    ("vulnerability", "excluded", "groups how problem now equal"),
    ("targets", "goals", "aim helps problem"),
    ("vision", "vision", "aim future helps"),
    ("ogp_values", "values", "alliance helps"),
    ("policy_areas", "policy", "office"),
    ("thematic_areas", "theme", "office"),
    ("resources_assured", "money assured", "granted kinds"),
    ("resources", "money", "kinds granted"),
    ("contribution", "helps problem", "how solves solution"),
    ("contribution", "helps solution", "how"),
    ("contribution", "how problem", "solves"),
    ("situation", "now", "problem past"),
    ("problem", "problem", "solves"),
    ("problem", "solves", ""),
    ("contribution", "helps", "how solves"),
    ("action", "solution", ""),
    ("nongovernment", "society", "office leads joins other"),
    ("coresponsible", "joins", "office other"),
    ("coresponsible", "office other", "leads"),
    ("government", "leads office", ""),
    ("additional_information", "facts other", ""),
    ("milestones", "steps", "time dates aim leads"),
    ("period", "time", "dates"),
    ("title", "title", ""),
    ("text", "promise", ""),
)
_TELLS = re.compile(
    r"descripcion breve|breve descripcion|(?=descri|plante|defini|declara|resumen|compromiso).*\bcompromiso\b"
)
_LONGEST_KEY = 4
_MOST_WORDS = 14
# Fields whose key words mean the same wherever they stand in a heading.
_DISTINCT = ("gender_impact", "vulnerability", "targets", "vision", "nongovernment")
# What is rather an answer, or a point of one.
_NO_HEADING = re.compile(
    r"clave\b|(?:l[ao]s )?(?:mujer|hombre|sexo)|(?!\w*lider)[a-z]+[aei]r\b|"
    r"(?:resolucion|ayudas?|aportaci\w+|colaboracion|acompanamiento|apoyo de)$"
)
_MOST_UNKNOWN = 2


def infer_field(heading: str) -> str:
    """Return the field that the key words of a flat heading name; nothing if one word says something else."""
    keys, unknown = _collect_keys(heading)
    if unknown:
        return ""
    return _choose_field(keys) if keys else "text" if _TELLS.match(heading) else ""


def guess_field(heading: str) -> str:
    """Return the field that a flat heading may name, whose unknown words only say more of its key words."""
    keys, unknown = _collect_keys(heading)
    field = _choose_field(keys) if len(unknown) <= _MOST_UNKNOWN and not re.search(r"\d", heading) else ""
    is_other = any(re.search(rf"(?:^|\b(?:del?|para) (?:l[ao]s? |el )?){word}\b", heading) for word in unknown)
    return "" if is_other and field not in _DISTINCT else field


def _choose_field(keys: set[str]) -> str:
    fitting = (name for name, has, may in _MEANINGS if set(has.split()) <= keys <= {*has.split(), *may.split()})
    return next(fitting, "")


def _collect_keys(heading: str) -> tuple[set[str], list[str]]:
    """Return the keys of a heading, those of several words first, and the words that nobody knows."""
    words = re.findall(r"\w+", heading.replace("gobierno abierto", "gobierno"))
    if len(words) > _MOST_WORDS or _NO_HEADING.match(heading):
        return set(), words
    keys, unknown, at = set(), [], 0
    while at < len(words):
        runs = ((size, "_".join(words[at : at + size])) for size in range(_LONGEST_KEY, 0, -1))
        size, name = next(((size, key.lastgroup) for size, run in runs if (key := _KEY.fullmatch(run))), (1, None))
        if name:
            keys.add(name)
        elif not _PLAIN.fullmatch(words[at]):
            unknown.append(words[at])
        at += size
    return keys, unknown
