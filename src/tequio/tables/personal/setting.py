"""What a table is about, by the names of its columns: people, or places and things.

Towns, streets and schools are called after people, and a library has an address and a telephone. The same cell is
personal data in one table and not in another. In a column's name the first noun that is known here decides: “director
de la escuela” is a person, “municipio del solicitante” a place.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from enum import Enum, auto
from functools import cache

from tequio.tables.mexico.name_words import HOLDERS, NAMESAKES

_AREAS = """
address alcaldia aldea asentamiento avenida barrio calle canton carretera caserio circunscripcion city ciudad colonia
comarca comuna comunidad corregimiento country cruce delegacion departamento depto destino direcc
direccion district distrito domicilio dpto ejido entidad entrecalle esquina estado fraccionamiento
inters intersec interseccion loc localidad lugar mpio mun municipalidad
municipality municipio nomloc nommun origen pais parada paraje parroquia partido poblacion poblado province provincia
pueblo region rio ruta sector street tramo ubicacion urbanizacion vereda via vialidad zona
"""
_PREMISES = """
cementerio comedor comercio comisaria consultorio edificio equipamiento establecimiento farmacia hotel inmueble local
modulo monumento negocio obra oficina recinto restaurante sede sucursal tienda
"""
_THINGS = """
actividad area arma bloque cargo categoria clase compromiso concepto cultivo delito dependencia empresa especie evento
giro indicador institucion marca modalidad modelo movil obra ocupacion organismo organizacion organization pelicula
producto profesion programa proyecto puesto rubro secretaria servicio sigla tema tipo title titulo tramite unidad
"""
_PRIVATE = """
acreedor afiliada afiliado alumna alumno anfitrion apellido becaria becario beneficiaria beneficiario ciudadana
ciudadano cliente colono contribuyente denunciante derechohabiente deudor dueno empleada empleado estudiante fullname
inquilino madre materno paciente padre paterno poblador productor propietaria propietario quejosa quejoso recurrente
solicitante surname trabajador trabajadora tutor tutora usuario vecina vecino victima
"""
_PARTIES = "adjudicatario arrendador concesionario contratista donante ganador proveedor razon rfc"
_OTHERS = """
abogado asistente autor autora candidata candidato concejal contacto docente firmante instructor integrante intendente
legislador lider lideresa maestra maestro medico participante persona ponente profesor profesora promotor
representante titular
"""
_REMARKS = "comentario descripcion detalle mensaje nota observacion respuesta texto"
# What is told of a person, of one case, and of a place that is open to the public.
_OF_PERSONS = "curp dni dpi edad gender nacimiento parentesco particular sex sexo"
_ONLY_OF_PERSONS = frozenset({"nombres", "tipo identificacion", "tipo de identificacion"})  # as whole names
_OF_CASES = "expediente folio padron predial"
_OF_CALLERS = "adeudo denuncia diagnostico queja solicitud"
_OF_PLACES = "aforo altitud cct clues cue giro horario rbd sostenimiento web website"
_OF_MAPS = "lat latitud latitude geom geometry wkt"
_FILLERS = frozenset({"de", "del", "desc", "el", "entre", "glosa", "la", "name", "nom", "nombre", "nombres"})
_OWN = frozenset({"cel", "celular", "movil", "particular", "personal", "whatsapp", "casa", "residencia"})


class Noun(Enum):
    """What a column holds, by its name."""

    AREA = auto()  # a town, a street
    PREMISES = auto()  # a school, a shop
    THING = auto()  # a post, a programme, an institution
    PRIVATE = auto()  # people as themselves
    HOLDER = auto()  # people by their office
    SOMEBODY = auto()  # other people, who may be companies too
    REMARK = auto()
    NAME = auto()  # it does not say of what
    UNKNOWN = auto()


PLACES = (Noun.AREA, Noun.PREMISES)


@cache
def _read_nouns() -> dict[str, Noun]:
    lists = (
        (NAMESAKES - {"beca", "grupo", "hogar", "casa", "premio", "movimiento"}, Noun.PREMISES),
        (_THINGS.split(), Noun.THING),
        ([word[:cut] for word in _AREAS.split() for cut in (8, 10, None)], Noun.AREA),  # as SPSS and dBase cut them
        (_PREMISES.split(), Noun.PREMISES),
        (HOLDERS | {"supervisor", "supervisora", "inspector", "inspectora"}, Noun.HOLDER),
        (_PRIVATE.split(), Noun.PRIVATE),
        (f"{_PARTIES} {_OTHERS}".split(), Noun.SOMEBODY),
        (_REMARKS.split(), Noun.REMARK),
    )
    return {word: noun for listed, noun in lists for word in listed}


def _singulars(plain: str) -> list[str]:
    """Return the words of a name, each also without what may be its plural's ending."""
    return [one for word in plain.split() for one in (word, word.removesuffix("s"), word.removesuffix("es"))]


def read_noun(plain: str) -> Noun:
    """Return what a column holds, by its name in plain words."""
    nouns, said = _read_nouns(), _singulars(plain)
    unknown = Noun.UNKNOWN if {"nombre", "name", "nom", "denominacion"}.isdisjoint(said) else Noun.NAME
    return next((nouns[word] for word in said if word in nouns), unknown)


def is_called_after(plain: str) -> bool:
    """Tell whether a column surely holds places, whoever they are called after: not so “gestor de colonia”."""
    said = [read_noun(word) for word in plain.split() if word not in _FILLERS]
    return bool(said) and said[0] in PLACES and all(one in (*PLACES, Noun.THING, Noun.UNKNOWN) for one in said)


def is_own(plain: str) -> bool:
    """Tell whether a column's name calls a telephone or an address somebody's own."""
    return not _OWN.isdisjoint(_singulars(plain)) or any(read_noun(word) is Noun.PRIVATE for word in plain.split())


@dataclass(frozen=True)
class Setting:
    """What the names of a table's columns speak of."""

    persons: bool
    parties: bool  # to contracts, who may be persons or companies
    cases: bool
    callers: bool  # each row is of somebody who came to an office, named or not
    places: bool
    maps: bool


def read_setting(plains: Iterable[str]) -> Setting:
    """Return what a table speaks of, by the names of its columns in plain words."""
    plains = list(plains)
    said = {word for plain in plains for word in _singulars(plain)}
    # “Alumnos” are counted and an “alumno” is named; a record has a “madre” or a “padre” too, and a “usuario”.
    singular = {word for plain in plains for word in plain.split()} - {"madre", "padre", "usuario"}
    return Setting(
        persons=not singular.isdisjoint([*_OF_PERSONS.split(), *_PRIVATE.split(), "apellidos"])
        or not _ONLY_OF_PERSONS.isdisjoint(plains),
        parties=not said.isdisjoint(_PARTIES.split()),
        cases=not singular.isdisjoint(f"{_OF_CASES} {_OF_CALLERS}".split()),
        callers=not singular.isdisjoint(_OF_CALLERS.split()),
        places=not said.isdisjoint(_OF_PLACES.split()) or any(read_noun(one) is Noun.PREMISES for one in plains),
        maps=not said.isdisjoint(_OF_MAPS.split()),
    )
