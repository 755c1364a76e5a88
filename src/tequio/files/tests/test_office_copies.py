"""The public copy of an office document: whatever its programs write about people besides its text is gone."""

from __future__ import annotations

import io

import pytest

from tequio.files import publiccopy, sniff
from tequio.files.tests import makers
from tequio.files.tests.makers import OFFICE_RELS, PERSON, RELS, SHEET, WORD
from tequio.kit.policy import Refused
from tests.chance import IS_SOAK, dice

OTHER = "Mengana Pérez"  # of whom the properties say nothing
PATH = f"C:\\Users\\{PERSON}\\Desktop\\logo.png"


def public(name: str, content: bytes) -> dict[str, bytes]:
    file = io.BytesIO(content)
    return makers.unzipped(publiccopy.make(sniff.identify(name, file), file))


def telling(parts: dict[str, bytes]) -> list[str]:
    return [name for name, content in parts.items() if PERSON.encode() in content or OTHER.encode() in content]


def word(body: str) -> str:
    return f'<w:document xmlns:w="{WORD}" xmlns:p="p"><w:body>{body}</w:body></w:document>'


def link(kind: str, target: str, more: str = "") -> str:
    return f'<Relationships xmlns="{RELS}"><Relationship Id="r1" Type="{OFFICE_RELS}/{kind}" Target="{target}"{more}/>'


HIDDEN = {
    "the path of a picture": ("a.docx", {"word/document.xml": word(f'<p:cNvPr id="1" descr="{PATH}"/>')}),
    "the path of a linked file": (
        "a.docx",
        {
            "word/_rels/document.xml.rels": link("image", f"file:///{PATH}", ' TargetMode="External"')
            + "</Relationships>"
        },
    ),
    "an attribute that nobody knows": ("a.docx", {"word/nuevo.xml": f'<x dueña="{PERSON}"/>'}),
    "forms of other programs": ("a.docx", {"customXml/item1.xml": f"<x>{PERSON}</x>"}),
    "variables": (
        "a.docx",
        {"word/settings.xml": word(f'<w:docVars><w:docVar w:name="a" w:val="{PERSON}"/></w:docVars>')},
    ),
    "a printer": ("a.xlsx", {"xl/printerSettings/printerSettings1.bin": f"\\\\{PERSON}\\HP".encode()}),
    "who refreshed a table": ("a.xlsx", {"xl/pivotCache/pivotCacheDefinition1.xml": f'<x refreshedBy="{OTHER}"/>'}),
    "a connection": ("a.xlsx", {"xl/connections.xml": f'<x odcFile="{PATH}" name="a"/>'}),
    "older states": ("a.xlsx", {"xl/revisions/revisionLog1.xml": f"<x>{PERSON}</x>"}),
    "a deleted text": (
        "a.odt",
        {
            "content.xml": '<o xmlns:text="t"><text:tracked-changes><text:deletion>'
            f"{PERSON}</text:deletion></text:tracked-changes><text:p>Queda<text:change/> esto</text:p></o>"
        },
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", HIDDEN)
def test_a_name_is_gone_wherever_a_program_writes_it(case: str) -> None:
    name, more = HIDDEN[case]
    content = {"a.docx": makers.docx, "a.xlsx": makers.xlsx, "a.odt": makers.odt}[name](**more)

    after = public(name, content)

    assert telling(after) == []
    assert b"Queda esto" in after["content.xml"] if name == "a.odt" else True


def test_deleted_words_are_gone_and_what_was_added_or_bound_stays() -> None:
    gone = '<w:tr><w:trPr><w:del w:id="3"/></w:trPr><w:t>Fila borrada</w:t></w:tr>'
    rows = f"<w:tbl>{gone}<w:tr><w:t>Fila</w:t></w:tr></w:tbl>"
    body = (
        '<w:p><w:pPr><w:rPr><w:del w:id="1"/></w:rPr></w:pPr>'
        '<w:del w:id="2"><w:r><w:delText>Borrado</w:delText></w:r></w:del>'
        '<w:ins w:id="4"><w:r><w:t>Agregado</w:t></w:r></w:ins></w:p>'
        '<w:sdt><w:sdtPr><w:dataBinding w:xpath="/a"/></w:sdtPr><w:t>Portada</w:t></w:sdt>'
    )

    after = public("a.docx", makers.docx(**{"word/document.xml": word(body + rows)}))["word/document.xml"].decode()

    assert "orrad" not in after
    assert "dataBinding" not in after  # its value stood in properties that the copy goes without
    assert [words in after for words in ("Agregado", "Portada", "Fila")] == [True] * 3


@pytest.mark.parametrize(("title", "is_kept"), [("Acta de la sesión", True), ("acta_final.docx", False)])
def test_the_title_stays_if_a_person_gave_it(title: str, is_kept: bool) -> None:
    told = makers.core().replace(
        "<dc:creator>", f"<dc:title>{title}</dc:title><dc:language>es-MX</dc:language><dc:creator>"
    )

    core = public("a.docx", makers.docx(**{"docProps/core.xml": told}))["docProps/core.xml"].decode()

    assert (title in core) is is_kept
    assert "es-MX" in core
    assert PERSON not in core


def test_a_sheet_forgets_its_printer_and_still_says_how_it_is_printed() -> None:
    setup = '<pageSetup orientation="landscape" r:id="rId1"/>'
    sheet = f'<worksheet xmlns="{SHEET}" xmlns:r="{OFFICE_RELS}">{setup}</worksheet>'
    rels = link("printerSettings", "../printerSettings/printerSettings1.bin") + "</Relationships>"
    content = makers.xlsx(
        **{
            "xl/worksheets/sheet1.xml": sheet,
            "xl/worksheets/_rels/sheet1.xml.rels": rels,
            "xl/printerSettings/printerSettings1.bin": b"HP",
        }
    )

    after = public("a.xlsx", content)

    assert b'<pageSetup orientation="landscape"/>' in after["xl/worksheets/sheet1.xml"]
    assert b"printerSettings" not in after["xl/worksheets/_rels/sheet1.xml.rels"]


@pytest.mark.parametrize("drawing", [PERSON.encode("utf-16-le"), b"GIF89a <?xpacket", b"ID3"])
def test_what_cannot_be_cleaned_is_refused_by_its_name(drawing: bytes) -> None:
    with pytest.raises(Refused, match="dibujo.emf"):
        public("a.docx", makers.docx(**{"word/media/dibujo.emf": drawing}))


@pytest.mark.slow
def test_no_damage_inside_a_document_lets_a_name_through() -> None:
    chance = dice(5)
    photo = {"word/media/foto.jpg": makers.picture()}
    for name, seed in (("a.docx", makers.docx(**photo)), ("a.xlsx", makers.xlsx()), ("a.odt", makers.odt())):
        parts = makers.unzipped(seed)
        for _time in range(3000 if IS_SOAK else 60):
            hurt = chance.choice([one for one in parts if one not in ("mimetype", "[Content_Types].xml")])
            content = makers.zipped({**parts, hurt: makers.damage(parts[hurt], chance)})
            try:
                assert telling(public(name, content)) == [], hurt
            except Refused:
                continue
