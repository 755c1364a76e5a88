"""Word and OpenDocument files with links, notes and a picture at hand."""

from __future__ import annotations

from io import BytesIO

from PIL import Image

from tequio.paper.manuscripts.parts import Manuscript, Note, Part
from tequio.paper.manuscripts.placing import write_zip
from tequio.paper.manuscripts.to_odt import MEDIA_TYPE, NAMES
from tequio.paper.tests.copies import WHEN, run

LAW = "https://example.org/ley"
_RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
_WORD = f'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="{_RELATIONS}" xmlns:a="a"'
_RELATED = (
    ("ley", "hyperlink", LAW),
    ("malo", "hyperlink", "javascript:alert(1)"),
    ("fuera", "image", "https://example.org/plano.png"),
    ("plano", "image", "plano.png"),
    ("vector", "image", "plano.emf"),
    *((name, name, f"{name}.xml") for name in ("footnotes", "endnotes", "styles")),
)


def paint(colour: str) -> bytes:
    held = BytesIO()
    Image.new("RGB", (240, 120), colour).save(held, "PNG")
    return held.getvalue()


PLAN = paint("teal")
SHAPED = Manuscript(
    "Lineamientos",
    "es-MX",
    (
        Part("minor", "Plazos", "A0"),
        Part(
            "text",
            "Artículo 1. Obliga a todas y a 10³ más. [Salvo por la ley.]",
            "A1",
            f"**Artículo 1.** Obliga a *todas*^[Salvo por [la ley]({LAW}).] y a 10^3^ [más]({LAW}).",
        ),
        Part("row", "Etapa\tDías [Hábiles.]", "A2", "Etapa\tDías^[Hábiles.]"),
        Part("picture", "Ruta de la consulta", "A3", '![Ruta de la consulta](plano "Obras")'),
        Part("text", "Fuente: 5 * 3 *así*", "A4"),
    ),
    notes=(Note("Alguien", WHEN, "¿Todas?", "A1", "1. Obliga a todas y"), Note("Alguien", WHEN, "Bien.", "A3", "Ruta")),
    pictures={"plano": PLAN},
)


def styled(words: str, properties: str) -> str:
    return run(words).replace("<w:r>", f"<w:r><w:rPr>{properties}</w:rPr>")


def bold(words: str) -> str:
    return styled(words, "<w:b/>")


def call(kind: str = "footnote") -> str:
    return f'<w:r><w:{kind}Reference w:id="2"/></w:r>'


def draw(described: str = "", name: str = "plano") -> str:
    return f'<w:r><w:drawing><a:docPr descr="{described}"/><a:blip r:embed="{name}"/></w:drawing></w:r>'


def field(code: str, runs: str) -> str:
    begin, separate, end = (f'<w:r><w:fldChar w:fldCharType="{one}"/></w:r>' for one in ("begin", "separate", "end"))
    halves = "".join(f"<w:r><w:instrText>{half}</w:instrText></w:r>" for half in (code[:14], code[14:]))
    return begin + halves + separate + runs + end


def make_word(body: str, note: str = "", picture: bytes = PLAN) -> bytes:
    """Return a Word file that has a footnote and an endnote to call."""
    note = note or f"<w:p>{run(' Salvo ')}{bold('una')}{run('.')}</w:p><w:p>{run('Y otra.')}</w:p>"
    related = "".join(
        f'<Relationship Id="{name}" Type="{_RELATIONS}/{kind}" Target="{target}"'
        f"{' TargetMode="External"' if ':' in target else ''}/>"
        for name, kind, target in _RELATED
    )
    parts = {
        "document": f"<w:body>{body}</w:body>",
        "footnotes": f'<w:footnote w:id="2">{note}</w:footnote>',
        "endnotes": f'<w:endnote w:id="2"><w:p>{run("Al final.")}</w:p></w:endnote>',
        "styles": '<w:style w:styleId="Fuerte"><w:rPr><w:b/></w:rPr></w:style>',
    }
    return write_zip(
        {f"word/{name}.xml": f"<w:{name} {_WORD}>{held}</w:{name}>" for name, held in parts.items()}
        | {"word/_rels/document.xml.rels": f"<Relationships>{related}</Relationships>"}
        | {"word/plano.png": picture, "word/plano.emf": b"\x01\0\0\0"}
    )


def make_odt(body: str) -> bytes:
    """Return an OpenDocument text whose style N is bold and A raised."""
    styles = "".join(
        f'<style:style style:name="{name}" style:family="text"><style:text-properties {said}/></style:style>'
        for name, said in (("N", 'fo:font-weight="bold"'), ("A", 'style:text-position="super 58%"'))
    )
    content = (
        f'<office:document-content {NAMES} xmlns:draw="d" xmlns:svg="s" xmlns:xlink="x">'
        f"<office:automatic-styles>{styles}</office:automatic-styles>"
        f"<office:body><office:text>{body}</office:text></office:body></office:document-content>"
    )
    return write_zip({"mimetype": MEDIA_TYPE, "content.xml": content, "Pictures/plano.png": PLAN})
