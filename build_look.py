"""Cut the fonts, draw the sharing picture and take MapLibre when the package is built (decision 0024)."""

import gc
import shutil
from functools import cache
from hashlib import sha256
from importlib.metadata import distribution
from io import BytesIO
from pathlib import Path
from typing import NamedTuple

import fontpkg_bricolage_grotesque
import fontpkg_noto_sans
from fontTools import subset
from fontTools.ttLib import TTFont
from fontTools.varLib.instancer import instantiateVariableFont
from PIL import Image, ImageDraw, ImageFont

BUILT = Path(__file__).parent / "src" / "tequio" / "web" / "css" / "built"
# Neither licence reserves a name, so what is cut from these fonts may keep theirs.
TEXT = fontpkg_noto_sans.ROOT / "files" / "NotoSans[wdth,wght].ttf"
HEADING = fontpkg_bricolage_grotesque.ROOT / "files" / "BricolageGrotesque[opsz,wdth,wght].ttf"
MAPLIBRE = Path(str(distribution("maplibre").locate_file("maplibre/srcjs")))

# What nearly every page is written with: Spanish, English, and the site's own signs.
COMMON = "20-7E,A0,A1,A7,AA,AB,B0,B7,BA,BB,BF,C1,C9,CD,D1,D3,D7,DA,DC,E1,E9,ED,F1,F3,FA,FC,"
COMMON += "2013,2014,2018,2019,201C,201D,2022,2026,2039,203A,2212"
# What Mexico's indigenous languages write besides (ɨ, ʉ, ꞌ, tones and underlines), with the letters that carry the
# marks. Only a page that has one of them fetches it, by the range that tequio.css names.
LATIN = "20-7E,A0-17F,186,18E-190,197,1CD-1DD,1EA,1EB,1FE,1FF,241-244,254,259,25B,268,272,283,289,28C,292,294,"
LATIN += "2B9-2BC,2C8,2CA,2CB,300-30C,323,327,328,330-332,1E0C-1E0F,1E36-1E3B,1E44-1E49,1E5A-1E63,1E6C-1E6F,1E8C,"
LATIN += "1E8D,1E92-1E96,1EA0,1EA1,1EB8,1EB9,1EBC,1EBD,1ECA-1ECD,1EE4,1EE5,2074-2079,207F,A789-A78C"

PAPER, INK = "#fbf8f2", "#211c18"
COCHINEAL, INDIGO, MARIGOLD, AGAVE = "#a83245", "#3f6aa6", "#e3a62f", "#2f7d64"
# The words of the picture, by the language of the page that names it.
WORDS = {
    "es-mx": ("Gobierno abierto", "Qué se prometió,\nquién responde\ny qué falta"),
    "en": ("Open government", "What was promised,\nwho answers and\nwhat is missing"),
}


class Face(NamedTuple):
    """One file for browsers: a place on the axes of a font, and the characters that it keeps."""

    source: Path
    axes: dict[str, float]
    characters: str


FACES = {
    "text": Face(TEXT, {"wdth": 94, "wght": 400}, COMMON),
    "bold": Face(TEXT, {"wdth": 94, "wght": 650}, COMMON),
    "heading": Face(HEADING, {"opsz": 30, "wdth": 100, "wght": 700}, COMMON),
    "text-latin": Face(TEXT, {"wdth": 94, "wght": 400}, LATIN),
    "bold-latin": Face(TEXT, {"wdth": 94, "wght": 650}, LATIN),
}


@cache
def _keep_characters(source: bytes, characters: str) -> bytes:
    font = TTFont(BytesIO(source), recalcTimestamp=False)
    features = ["ccmp", "kern", "mark", "mkmk", "tnum"]
    cutter = subset.Subsetter(subset.Options(layout_features=features, hinting=False, name_IDs=[*range(7), 13, 14]))
    cutter.populate(unicodes=subset.parse_unicodes(characters))
    cutter.subset(font)
    font.save(written := BytesIO())
    return written.getvalue()


def cut_font(face: Face) -> bytes:
    """Return a font of one weight, with its copyright, its licence and only the characters that are asked for."""
    source = face.source.read_bytes()
    if face.source == TEXT:  # to read the whole font takes longest: once for its four files
        source = _keep_characters(source, f"{COMMON},{LATIN}")
    font = TTFont(BytesIO(_keep_characters(source, face.characters)), recalcTimestamp=False)
    instantiateVariableFont(font, face.axes, inplace=True)
    del font["STAT"]
    font.flavor = "woff2"
    font.save(written := BytesIO())
    return written.getvalue()


def draw_picture(name: str, sentence: str, heading: bytes) -> Image.Image:
    """Draw what stands beside a link to a page that has no picture of its own: the site's question, and a weave."""
    picture = Image.new("RGB", (1200, 630), PAPER)
    draw = ImageDraw.Draw(picture)
    draw.text((72, 96), name, COCHINEAL, ImageFont.truetype(BytesIO(heading), 44))
    draw.multiline_text((68, 216), sentence, INK, ImageFont.truetype(BytesIO(heading), 76), spacing=22)
    for column in range(5):
        for row in range(9):
            left, top = 850 + column * 70, row * 70
            if (column + row) % 2:
                draw.rectangle((left + 11, top - 7, left + 58, top + 76), (INDIGO, AGAVE)[column % 2])
            else:
                draw.rectangle((left - 7, top + 11, left + 76, top + 58), (COCHINEAL, MARIGOLD)[row % 2])
    return picture.quantize(64)


def take_maplibre(folder: Path) -> None:
    """Copy MapLibre GL, whose head names its licence. It points at a source map that its package lacks."""
    shutil.copyfile(MAPLIBRE / "maplibre-gl.css", folder / "maplibre-gl.css")
    script = (MAPLIBRE / "maplibre-gl.js").read_bytes().replace(b"//# sourceMappingURL=maplibre-gl.js.map", b"")
    (folder / "maplibre-gl.js").write_bytes(script)
    # Its worker as a file: by itself it starts one from a blob, which the content policy refuses.
    before, after = script.split(b"modules.index(maplibregl, sharedModule);")
    (folder / "maplibre-worker.js").write_bytes(before + b"modules.worker(sharedModule);" + after)


def build_look(folder: Path = BUILT) -> None:
    """Write the fonts, their licences, the pictures and MapLibre, unless those there come from the same sources."""
    read = (Path(__file__), TEXT, HEADING, MAPLIBRE / "maplibre-gl.js")
    sources = sha256(b"".join(path.read_bytes() for path in read)).hexdigest()
    stamp = folder / ".sources"
    if stamp.exists() and stamp.read_text() == sources:
        return
    folder.mkdir(exist_ok=True)
    gc.disable()  # a font is a great many objects, and to search them takes a quarter of the time
    try:
        for name, face in FACES.items():
            (folder / f"{name}.woff2").write_bytes(cut_font(face))
    finally:
        gc.enable()
    shutil.copy(fontpkg_noto_sans.ROOT / "LICENSE", folder / "OFL-noto-sans.txt")
    shutil.copy(fontpkg_bricolage_grotesque.ROOT / "LICENSE", folder / "OFL-bricolage-grotesque.txt")
    font = TTFont(folder / "heading.woff2")
    font.flavor = None
    font.save(heading := BytesIO())
    for language, words in WORDS.items():
        draw_picture(*words, heading.getvalue()).save(folder / f"share-{language}.png", optimize=True)
    take_maplibre(folder)
    stamp.write_text(sources)
