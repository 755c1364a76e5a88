"""What this subject adds to the standing world."""

from __future__ import annotations

from datetime import date, datetime
from io import BytesIO
from types import SimpleNamespace

from tequio.observatory.history.intake import import_table, receive_workbook

TABLE = """\
Clave,Lugar,Año,Compromiso,Institución,Tema,ODS,Fecha de término,Cumplimiento
MX01,México,2016,Abrir los contratos de obra,Secretaría de Obras,Datos abiertos,16,2018-06-30,Cumplido
JA01,"Jalisco, México",2017,Publicar la calidad del agua,Comisión del Agua,Agua,6; 16,2018-12-31,No cumplido
UY01,Uruguay,2018,Consultar el presupuesto,Ministerio de Cuentas,Presupuesto,17,pronto,Sin revisar
""".encode()


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a published source, and one whose file waits."""
    shared = {"jurisdiction": world.jurisdiction, "dated_on": date(2020, 1, 31), "actor": world.coordination, "at": at}
    shared |= {"credit": "Red de Ejemplo, CC BY 4.0", "address": "https://historia.example/compromisos"}
    world.history_source = import_table(name="Compromisos de otros años", file=BytesIO(TABLE), **shared)
    world.history_upload = receive_workbook(source=None, name="Matriz de avance", file=BytesIO(TABLE), **shared)
    world.history_draft = world.history_upload.source
