"""Stories over the reports of `worlds`."""

from __future__ import annotations

from tequio.catalogue.models import Version
from tequio.lab.questions.models import Asking

BY_PLACE = "agrupar=municipio&medir=reportes.suma"


def write_text(version: Version) -> str:
    """Return a story with three numbers, a chart and a table."""
    asking = Asking(version, BY_PLACE)
    return f"""Lo contó la Dra. Ejemplo: hubo **[cifra 1]** reportes. Son muchos. Solo en Apodaca hubo [cifra 2].

# Dónde y cuánto

[gráfica 1]
[tabla 1]

- Su atención costó [cifra 3] pesos en total.

[cifra 1]: {Asking(version, "medir=reportes.suma").get_absolute_url()} "Todos los reportes"
[cifra 2]: {asking.get_absolute_url()}#fila=Apodaca
[cifra 3]: {Asking(version, "medir=costo.suma").get_absolute_url()} "El costo total"
[gráfica 1]: {asking.address("lab:make_chart")}&tipo=barras "Dónde se reporta"
[tabla 1]: {asking.get_absolute_url()} "Reportes de cada municipio"
"""
