"""Shaped words, footnotes and pictures in an OpenDocument text, for papers and manuscripts alike (ODF 1.3 part 3)."""

from __future__ import annotations

import re
from dataclasses import dataclass, field

from tequio.kit.superscripts import LOWERED, RAISED
from tequio.paper.editable.layout import Shown
from tequio.paper.manuscripts.placing import ACCENT, escape_words
from tequio.paper.richtext import Run, link_runs

OASIS = "urn:oasis:names:tc:opendocument:xmlns"
NAMES = (
    " ".join(f'xmlns:{name}="{OASIS}:{name}:1.0"' for name in ("office", "text", "table", "style"))
    + f' xmlns:fo="{OASIS}:xsl-fo-compatible:1.0" xmlns:dc="http://purl.org/dc/elements/1.1/"'
    ' xmlns:loext="urn:org:documentfoundation:names:experimental:office:xmlns:loext:1.0" office:version="1.3"'
)
ALL_NAMES = (
    f'{NAMES} xmlns:draw="{OASIS}:drawing:1.0" xmlns:svg="{OASIS}:svg-compatible:1.0" xmlns:meta="{OASIS}:meta:1.0" '
    'xmlns:xlink="http://www.w3.org/1999/xlink"'
)
_SHIFTS = {0: "", RAISED: 'style:text-position="super 58%"', LOWERED: 'style:text-position="sub 58%"'}
RUN_STYLES = (
    '<style:style style:name="Internet_20_link" style:display-name="Internet link" style:family="text">'
    f'<style:text-properties fo:color="#{ACCENT}" style:text-underline-style="solid"/></style:style>'
    '<style:style style:name="Strong_20_Emphasis" style:display-name="Strong Emphasis" style:family="text">'
    '<style:text-properties fo:font-weight="bold"/></style:style>'
    '<style:style style:name="Footnote_20_Symbol" style:display-name="Footnote Symbol" style:family="text">'
    f"<style:text-properties {_SHIFTS[RAISED]}/></style:style>"
    '<text:notes-configuration text:note-class="footnote" text:citation-style-name="Footnote_20_Symbol" '
    'text:default-style-name="Footnote" style:num-format="1" style:num-suffix=" " text:start-numbering-at="document"/>'
    '<style:style style:name="Graphics" style:family="graphic"><style:graphic-properties style:vertical-pos="top" '
    'style:vertical-rel="baseline"/></style:style>'
)
# Readers take several blanks for one, and may drop one beside a mark.
_LOST_BLANKS = re.compile(r"(?:^|(?<=[ \n])) +| +$")


def spell_words(words: str) -> str:
    """Return words with their blanks and line breaks."""
    spelled = _LOST_BLANKS.sub(lambda found: f'<text:s text:c="{len(found[0])}"/>', escape_words(words))
    return spelled.replace("\n", "<text:line-break/>")


def spell_text(words: str) -> str:
    """Return the same with their tabs."""
    return spell_words(words.replace("\r\n", "\n").replace("\r", "\n")).replace("\t", "<text:tab/>")


def embolden(spelled: str) -> str:
    """Return spelled words in bold."""
    return f'<text:span text:style-name="Strong_20_Emphasis">{spelled}</text:span>'


@dataclass(kw_only=True)
class Runs:
    """Writes for one file, and keeps what that needs besides: its `own` automatic styles, and its pictures."""

    own: dict[str, str] = field(default_factory=dict)
    pictures: dict[str, bytes] = field(default_factory=dict)
    notes: int = 0

    def make_style(self, family: str, told: str, based: str = "") -> str:
        """Return the name of an automatic style that says this."""
        parent = based and f' style:parent-style-name="{based}"'
        whole = f'style:family="{family}"{parent}><style:{family}-properties {told}/>'
        return self.own.setdefault(whole, f"A{len(self.own)}")

    def write_piece(self, run: Run) -> str:
        """Return some words, or a footnote."""
        if run.footnote:
            self.notes += 1
            words = "".join(map(self.write_piece, link_runs(run.footnote)))
            return (
                f'<text:note text:id="ftn{self.notes}" text:note-class="footnote">'
                f"<text:note-citation>{self.notes}</text:note-citation>"
                f'<text:note-body><text:p text:style-name="Footnote">{words}</text:p></text:note-body></text:note>'
            )
        words = spell_text(run.text)
        if told := 'fo:font-style="italic" ' * run.italic + _SHIFTS[run.shift]:
            style = self.make_style("text", 'fo:font-weight="bold" ' * run.bold + told)
            words = f'<text:span text:style-name="{style}">{words}</text:span>'
        elif run.bold:
            words = embolden(words)
        to = f'xlink:type="simple" xlink:href="{escape_words(run.address)}" text:style-name="Internet_20_link"'
        return f"<text:a {to}>{words}</text:a>" if run.address else words

    def write_picture(self, shown: Shown) -> str:
        """Return a picture that stands in its line."""
        name, alt = f"picture{len(self.pictures)}", escape_words(shown.alt)
        self.pictures[path := f"Pictures/{name}.{shown.kind}"] = shown.data
        return (
            f'<draw:frame draw:style-name="Graphics" draw:name="{name}" text:anchor-type="as-char" '
            f'svg:width="{shown.width:.1f}pt" svg:height="{shown.height:.1f}pt">'
            f'<draw:image xlink:type="simple" xlink:href="{path}" draw:mime-type="image/{shown.kind}"/>'
            f"<svg:title>{alt}</svg:title><svg:desc>{alt}</svg:desc></draw:frame>"
        )
