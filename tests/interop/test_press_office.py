"""A press office changes a report in LibreOffice Writer, saves it as either format, and its words come back."""

from __future__ import annotations

from pathlib import Path

import pytest

from tequio.paper.opendocument import write_odt
from tequio.paper.passages import read_passages
from tequio.paper.tests.reports import REPORT, WORDS, take_photo
from tequio.paper.word import write_docx
from tests.programs import need, run

pytestmark = pytest.mark.slow

# It types as people do, at the cursor of the window.
OFFICE = """
import os, pathlib, subprocess, time, uno
from com.sun.star.beans import PropertyValue
from com.sun.star.connection import NoConnectException

pipe = f"pipe,name=tequio{os.getpid()};urp;"
office = subprocess.Popen(["soffice", "--headless", "--norestore", f"--accept={pipe}"])
here = uno.getComponentContext()
resolver = here.ServiceManager.createInstanceWithContext("com.sun.star.bridge.UnoUrlResolver", here)
while office.poll() is None:
    try:
        there = resolver.resolve(f"uno:{pipe}StarOffice.ComponentContext")
        break
    except NoConnectException:
        time.sleep(0.2)
desktop = there.ServiceManager.createInstance("com.sun.star.frame.Desktop")
helper = there.ServiceManager.createInstance("com.sun.star.frame.DispatchHelper")

def url(name): return pathlib.Path(name).resolve().as_uri()
def told(**values): return [PropertyValue(Name=name, Value=value) for name, value in values.items()]
def press(command, **values): helper.executeDispatch(window.Frame, f".uno:{command}", "", 0, told(**values))

def find(words):
    search = text.createSearchDescriptor()
    search.SearchString, search.SearchCaseSensitive = words, True
    found = text.findAll(search)
    return found.getByIndex(found.Count - 1)

def write(words, start, end=None):
    window.ViewCursor.gotoRange(start, False)
    window.ViewCursor.gotoRange(end or start, True)
    for n, line in enumerate(words.split("\\n")):
        if n: press("InsertPara")
        if line: press("InsertText", Text=line)

def retype(words, first, last=None): write(words, find(first).Start, find(last or first).End)

def leave(): pass

def edit():
    write("Al principio.\\n", find("Este informe").Start)
    write("\\nAl final.", find("Lo escribió el grupo.").End)
    write("\\nBajo el título.", find("Presentación").End)
    write("\\n", find("Ruta de trabajo").Start)
    retype("Otra ruta.\\nY más.", "Seguimos tres", "Contar")
    write("\\nUna guía", find("Dos talleres").End)
    retype("99", "1,204")
    prompt = text.Text.createTextCursorByRange(find("Aprendizajes").End)
    prompt.gotoNextParagraph(False)
    start = prompt.Start
    prompt.gotoEndOfParagraph(False)
    write("Aprendimos a escuchar.", start, prompt.End)
    text.RecordChanges = True
    retype("dinero", "tiempo")
    write("\\nY medir.", find("Seguir publicando.").End)
    text.RecordChanges = False
    write("\\nHasta pronto.", text.Text.End)

def meddle():
    retype("Prólogo", "Presentación")
    retype("Camino", "Ruta de trabajo")
    write("\\nDespués del prólogo.", find("Prólogo").End)
    picture = text.createInstance("com.sun.star.text.TextGraphicObject")
    picture.GraphicURL = url("photo.jpg")
    picture.AnchorType = uno.Enum("com.sun.star.text.TextContentAnchorType", "AS_CHARACTER")
    text.Text.insertTextContent(find("Un diagnóstico").End, picture, False)
    table = text.createInstance("com.sun.star.text.TextTable")
    text.Text.insertTextContent(find("Y luego:").Start, table, False)
    table.getCellByName("A1").String = "Una celda"
    write("", find("Cierre").Start, text.Text.End)
    press("Delete")
    text.DocumentIndexes.getByIndex(0).update()

try:
    for work in (leave, edit, meddle):
        for source in ("docx", "odt"):
            text = desktop.loadComponentFromURL(url(f"report.{source}"), "_blank", 0, told(Hidden=True))
            window = text.CurrentController
            work()
            for shape, kind in (("docx", "MS Word 2007 XML"), ("odt", "writer8")):
                text.storeToURL(url(f"{work.__name__}-{source}.{shape}"), told(FilterName=kind))
            text.close(True)
finally:
    desktop.terminate()
    office.wait()
"""
EDITED = WORDS | {
    "presentacion": f"Bajo el título.\nAl principio.\n{WORDS['presentacion']}\nAl final.",
    "ruta": "Otra ruta.\nY más.",
    "fase:1/ñ": f"{WORDS['fase:1/ñ']}\n- Una guía",
    "aprendizajes": "Aprendimos a escuchar.",
    "retos": "Faltó dinero & sobró <ánimo>.",
    "futuro": "Seguir publicando.\nY medir.",
    "cierre": f"{WORDS['cierre']}\nHasta pronto.",
}


@pytest.mark.soak
def test_what_is_typed_in_writer_comes_back_in_its_passage(tmp_path: Path) -> None:
    need("libreoffice-writer-nogui")
    need("python3-uno")
    files = {"report.docx": write_docx(REPORT), "report.odt": write_odt(REPORT), "photo.jpg": take_photo((40, 30))}
    for name, data in files.items():
        (tmp_path / name).write_bytes(data)
    ours = read_passages(files["report.docx"])

    run("/usr/bin/python3", "-c", OFFICE, folder=tmp_path, HOME=str(tmp_path))

    for way in ("docx.docx", "docx.odt", "odt.docx", "odt.odt"):
        left, edited, meddled = (
            read_passages((tmp_path / f"{one}-{way}").read_bytes()) for one in ("leave", "edit", "meddle")
        )
        assert left == ours, way
        assert (edited.mark, edited.passages, edited.notes) == (REPORT.mark, EDITED, ()), way
        assert edited.outside == tuple("99" if one == "1,204" else one for one in ours.outside), way
        kept = {key: text for key, text in WORDS.items() if key != "cierre"}
        assert meddled.passages == kept | {"presentacion": f"Después del prólogo.\n{WORDS['presentacion']}"}, way
        assert meddled.notes == (
            "En «Camino» hay una tabla dentro de tu texto. No se tomó.",
            "En «Fase de diagnóstico» hay una imagen o un objeto. No se tomó.",
        ), way
