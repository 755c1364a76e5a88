"""A report with every kind of block, and people's words beside every kind of neighbour."""

from __future__ import annotations

from io import BytesIO
from typing import Any

from PIL import Image

from tequio.paper.package import Package
from tequio.paper.typeset import draw_qr
from tequio.paper.writing import (
    Figures,
    Heading,
    Items,
    Letterhead,
    Paper,
    Paragraph,
    Passage,
    Photo,
    Picture,
    Signatures,
    table,
)

ADDRESS = "https://datos.example/conjuntos/educación/escuelas-por-municipio-y-por-nivel?desde=2022&hasta=2024"
BARS = (
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 500 60" font-family="Source Sans Pro" font-size="10">'
    '<text y="12">Hitos cumplidos</text><rect y="16" width="400" height="8" fill="#24487a"/>'
    '<text y="42">Hitos con retraso</text><rect y="46" width="100" height="8" fill="#9b2335"/></svg>'
)


def take_photo(size: tuple[int, int], kind: str = "JPEG") -> bytes:
    held = BytesIO()
    shade = Image.linear_gradient("L").resize(size)
    Image.merge("RGB", (shade, shade.point(lambda one: 90 + one // 3), shade.point(lambda one: 200 - one // 2))).save(
        held, kind
    )
    return held.getvalue()


WORDS = {
    "presentacion": "Este informe cuenta dieciocho meses de trabajo entre cuatro instituciones.\nLo escribió el grupo.",
    "ruta": f"Seguimos tres pasos:\n1. Escuchar\n2. Probar\n3. Subirlo a {ADDRESS}.\nY luego:\n1. Medir\n2. Contar",
    "fase:1/ñ": "- Un diagnóstico\n- Dos talleres",
    "aprendizajes": "",
    "retos": "Faltó tiempo & sobró <ánimo>.",
    "futuro": "Seguir publicando.",
    "cierre": "Gracias a quienes participaron.",
}
SAID = {key: Passage(key, text, "Cuenta qué aprendieron") for key, text in WORDS.items()}
REPORT = Paper(
    title="Haciendo transparencia proactiva en el estado",
    subtitle="Informe final de implementación del compromiso",
    language="es-MX",
    dated="2026-11-21",
    header="Plan de Acción Local 2022-2024",
    footer="Datos al 21 de noviembre de 2026",
    has_contents=True,
    mark="informe 7QK2/revisión 3",
    letterhead=Letterhead(
        "Gobierno Abierto", "21 de noviembre de 2026", "Versión 3", "", draw_qr("x", "png"), "Escudo"
    ),
    address="https://datos.example/informes/7/",
    blocks=(
        Heading("Presentación"),
        SAID["presentacion"],
        Heading("Ruta de trabajo"),
        Figures((("18", "meses de trabajo"), ("87 %", "de avance verificado"), ("1,204", "personas en talleres"))),
        SAID["ruta"],
        table(("Hito", "Fecha", "Evidencia"), [(f"Hito {n}", "01/2024", ADDRESS) for n in range(1, 5)], (2, 1, 4)),
        Heading("Fase de diagnóstico", 2),
        Picture(BARS, "Ocho hitos cumplidos y dos con retraso"),
        SAID["fase:1/ñ"],
        Photo(take_photo((900, 600)), "Personas en una mesa", "Primer taller", "Fuente: Secretaría de Cultura"),
        Photo(take_photo((300, 400), "PNG"), "Un cartel", "La convocatoria", "Fuente: Contraloría"),
        Photo(take_photo((640, 360), "WEBP"), "", "La sesión de cierre", "Fuente: Contraloría"),
        Heading("Aprendizajes"),
        SAID["aprendizajes"],
        Heading("Lo que sigue"),
        Items(("Publicar la guía", "Repetir el diagnóstico"), is_numbered=True),
        SAID["retos"],
        SAID["futuro"],
        Paragraph(f"El avance es de 87 % (véase {ADDRESS})."),
        Signatures((("Dirección de Datos", "Secretaría de Cultura"),)),
        Heading("Cierre"),
        SAID["cierre"],
    ),
)
LAW = "https://leyes.example/agua"
SHAPED = Passage(
    "agua",
    "# El servicio\n"
    f"**Todas** las casas reciben agua *cada* día^[Salvo en sequía: [artículo 5]({LAW}/artículo).], "
    f"como manda [la ley]({LAW}).\n"
    "## Las cifras^[Según el censo.]\n"
    "- Son 20 m^3^ de H~2~O, ***muy*** limpia\n"
    "- 5 * 3 [sic]: [escríbenos](mailto:agua@datos.example)\n"
    "### *Pozos*\n"
    '![Un pozo en la sierra](7QK2 "Foto: Archivo municipal")\n'
    "Falta uno.",
    is_rich=True,
    pictures={"7QK2": take_photo((900, 600))},
)


def open_part(data: bytes, name: str) -> Any:
    return Package(data).xml(name)
