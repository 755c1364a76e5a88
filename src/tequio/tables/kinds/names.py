"""What the name of a column says of its values. It is evidence, and settles only what the values leave open."""

from __future__ import annotations

import re
from dataclasses import dataclass

from tequio.tables.kinds.words import fold_text
from tequio.tables.patterns import compile_lazily
from tequio.tables.reading.cells import strip_parent


def _words(said: str) -> frozenset[str]:
    return frozenset(said.split())


_MONEY = _words(
    "monto montos importe total subtotal suma saldo precio costo coste valor presupuesto gasto gastos ingreso ingresos "
    "sueldo salario pago pib deuda aprobado ejercido devengado pagado amount price"
)
_AMOUNT = _MONEY | _words(
    "cantidad poblacion habitantes personas viviendas hogares casos tasa promedio media porcentaje pct superficie "
    "pesos votos usuarios lineas count"
)
_CURRENCY = _words("moneda divisa currency")
_DOCUMENT = _words("telefono tel fono phone dni cedula rut ruc nit cuit cuil cui dpi nif")
_CODE = _DOCUMENT | _words(
    "clave cve cvegeo codigo cod code cp postal zip ubigeo divipola ageb scian ciiu cnae clabe nss "
    "cie coicop arancelaria isbn sku"
)
_PERSON = _DOCUMENT | _words("celular cel movil fax whatsapp documento ci")
_LONG_CODE = _PERSON | _words("cuenta tarjeta expediente referencia")
_RATIO = _words("lat latitud lon lng longitud tasa indice promedio media porcentaje pct razon proporcion coeficiente")
_COUNT = _words("poblacion habitantes personas viviendas hogares casos votos usuarios alumnos beneficiarios")
_SCALED = _words("mil miles millones por per x km densidad porc porcentual prop relativa")
_LABEL = _words("id folio numero num no nro ext exterior interior lote manzana partida")
_OUTLINE = _words("hito numeral inciso apartado seccion capitulo articulo actividad compromiso version item")
_DAY = _words("fecha fec fch date")
_EVENT = _words("dia inicio fin termino vencimiento vigencia nacimiento recepcion emision corte periodo mes")
_HAPPENING = _EVENT | _words(
    "alta baja entrega registro firma cierre apertura publicacion captura respuesta creacion actualizacion creado "
    "actualizado modificado created updated modified start end desde hasta plazo limite"
)
_AREA = _words("municipio muni mun mpio comuna canton distrito parroquia localidad cut ine inegi dane")
_GLUED = compile_lazily(
    r"\b(codigo(?!s\b)|cve(?!geo\b)|cod(?=mun|post|prov|dep|dpto|ent|dis|loc|reg|com|ine)|clave(?=mun|ent|loc)|ruc(?=....))"
)
_ABOUT = _words("de del por con sin en a la el")


@dataclass(frozen=True)
class Name:
    """The words of a name, in lower case and without accents."""

    words: tuple[str, ...] = ()

    @classmethod
    def from_header(cls, name: str) -> Name:
        """Part a name into words: “CveMun”, “cve_mun”, “CODMUN”, “C.P.”."""
        parted = fold_text(re.sub(r"(?<=[a-z])(?=[A-Z])", " ", strip_parent(name))).replace("%", " pct ")
        return cls(
            tuple(re.findall("[a-z]+", _GLUED.sub(r"\1 ", re.sub(r"\b([a-z])\.", r"\1", parted).replace("_", " "))))
        )

    @property
    def _head(self) -> frozenset[str]:
        """What the name is of: “hogares con teléfono” are homes, “número de teléfono” is a telephone."""
        words = self.words[2:] if self.words[1:2] == ("de",) and self.words[0] in _LABEL else self.words
        return frozenset(words[: next((place for place, word in enumerate(words) if word in _ABOUT), len(words))])

    @property
    def is_amount(self) -> bool:
        """Tell whether it names what is added."""
        return bool(self._head & _AMOUNT) and not (_CODE | _DAY).intersection(self.words[:1])

    @property
    def is_money(self) -> bool:
        """Tell whether it names what is paid or owed."""
        return self.is_amount and bool(self._head & _MONEY) and not self._head & (_AMOUNT - _MONEY)

    @property
    def is_currency(self) -> bool:
        """Tell whether it speaks of a currency: “tipo de moneda”."""
        return not _CURRENCY.isdisjoint(self.words)

    @property
    def is_ratio(self) -> bool:
        """Tell whether it names what has decimals, and is seldom thousands."""
        return bool(self._head & _RATIO)

    @property
    def is_count(self) -> bool:
        """Tell whether it names what has no decimals, unless it is given in thousands or for each of something."""
        return bool(self._head & _COUNT) and not (_RATIO | _SCALED).intersection(self.words)

    def is_code(self, digits: int = 0) -> bool:
        """Tell whether it names a code, where the cells have so many digits: a short “cuenta” is a count."""
        return not self.is_amount and bool(self._head & _CODE or (digits >= 7 and self._head & _LONG_CODE))

    @property
    def is_of_person(self) -> bool:
        """Tell whether it names a telephone or somebody's document."""
        return bool(_PERSON.intersection(self.words))

    @property
    def is_label(self) -> bool:
        """Tell whether it names what tells things apart, in numbers or otherwise."""
        return self.is_code() or bool(self.words) and (self.words[0] in ("id", "folio") or set(self.words) <= _LABEL)

    @property
    def is_outline(self) -> bool:
        """Tell whether it may name the numbering of a plan: 1.1, 1.2."""
        return self.is_label or self._is_only(_OUTLINE | _LABEL)

    @property
    def is_day(self) -> bool:
        """Tell whether it names a date."""
        return not self.is_amount and any(word in _DAY or word.startswith("fecha") for word in self._head)

    @property
    def is_event(self) -> bool:
        """Tell whether it names a date, or what happens on one."""
        return self.is_day or self._is_only(_EVENT)

    @property
    def may_be_day(self) -> bool:
        """Tell whether anything in it speaks of a time: “alta”, “f_ingreso”, “día de pago”."""
        if self.words[:1] in (("f",), ("dia",)) or self._head & _DAY:
            return True
        return not self.is_amount and not self.is_label and bool(self._head & _HAPPENING)

    @property
    def is_area(self) -> bool:
        """Tell whether it names a municipality or the like, and nothing that is measured of one."""
        return self._is_only(_AREA | _LABEL) and bool(self._head & _AREA)

    def _is_only(self, known: frozenset[str]) -> bool:
        return bool(self._head) and set(self.words) <= known | _ABOUT
