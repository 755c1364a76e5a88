"""The index of an evidence pack, as PDF and as pages that open without a line. Both take their words from here."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from django.conf import settings
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import get_language, pgettext
from django.utils.translation import gettext as _

from tequio.forum.standards.queries import Board, Lamp
from tequio.kit.requirement import MOST_SHOWN, Showing
from tequio.paper import typeset
from tequio.paper.writing import Block, Heading, Items, Paper, Paragraph, table
from tequio.people.queries import make_letterhead
from tequio.reports.proofs.exports.gathering import RECORD, Item, Proven, name_folder, say_size
from tequio.web.page import demo_notice
from tequio.web.templatetags.tequio import day

SUMS = "SHA256SUMS"


@dataclass(frozen=True)
class Line:
    """A proof, with its files."""

    proof: Showing
    items: list[Item]

    @property
    def url(self) -> str:
        return settings.BASE_URL + self.proof.url

    @property
    def day_words(self) -> str:
        late = _("in the record only since %(day)s") % {"day": day(self.proof.noted_on)}
        return f"{day(self.proof.on)} ({late})" if self.proof.noted_on else day(self.proof.on)


@dataclass(frozen=True)
class Chapter:
    """A requirement, with its proofs."""

    lamp: Lamp
    lines: list[Line]

    @property
    def title(self) -> str:
        return f"{self.lamp.requirement.code} · {self.lamp.requirement.title}"

    @property
    def folder(self) -> str:
        return name_folder(self.lamp.requirement)

    @property
    def findings(self) -> list[str]:
        """How it stands, and what comes next."""
        one, step = self.lamp.standing, self.lamp.next_step
        return [str(one.says), *map(str, one.notes), *([_("Next step:"), step] if step else [])]

    @property
    def rules(self) -> list[str]:
        """What is asked, what counts, and where that was read."""
        asked = self.lamp.requirement
        doubt = "" if asked.is_confirmed else _("We have not checked this against the official text.")
        words = _("Requirement %(code)s, in our words:") % {"code": asked.code}
        counts = _("What counts: %(rule)s") % {"rule": asked.counted}
        return [f"{words} {asked.asks} {doubt}".strip(), counts, f"{asked.source}: {asked.source_url}"]


@dataclass(frozen=True)
class Index:
    """A pack of at most `limit` bytes. The bundle may be `proven`, and yet have no room."""

    board: Board
    items: Mapping[str, Item]
    proven: Proven | None
    has_record: bool
    limit: int

    @property
    def title(self) -> str:
        return _("Evidence of the minimum requirements: %(place)s") % {"place": self.board.place.name}

    @property
    def url(self) -> str:
        return settings.BASE_URL + reverse("forum:standards", args=[self.board.place.slug])

    @property
    def answer(self) -> str:
        told = {"day": day(self.board.today), "met": self.board.met_count, "all": len(self.board.standings)}
        return " ".join([_("Proven on %(day)s: %(met)s of %(all)s.") % told, self.board.others]).strip()

    @property
    def chapters(self) -> list[Chapter]:
        def show(proof: Showing) -> Line:
            return Line(proof, [self.items[one] for one in proof.files if one in self.items])

        return [Chapter(one, [*map(show, one.standing.evidence)]) for one in self.board.lamps]

    @property
    def left_out(self) -> list[Item]:
        return [one for one in self.items.values() if not one.name]

    @property
    def remarks(self) -> list[str]:
        """What it is, and what it is not."""
        sizes = [one.size for one in self.items.values() if one.name]
        told = {"n": len(sizes), "size": say_size(sum(sizes)), "limit": say_size(self.limit), "out": len(self.left_out)}
        return [
            _("Each light follows from what this site has published. It is not the Partnership's own assessment."),
            _(
                "A requirement lists at most %(n)s proofs, in the language in which they were written. Only public "
                "copies are here, and a file that proves several requirements is here once."
            )
            % {"n": MOST_SHOWN},
            _("Files of proofs: %(n)s, with %(size)s. Limit of this pack: %(limit)s. Left out: %(out)s.") % told,
        ]

    @property
    def checks(self) -> list[tuple[str, str]]:
        """How it is verified: sentences, each with its command or code if it has one."""
        found = [(_("Unpack it, and check in its folder that no file has changed:"), f"sha256sum -c {SUMS}")]
        if self.proven is None:
            return [*found, (_("The public log holds nothing of these proofs yet, so no entries come with them."), "")]
        stated = self.proven.checkpoint
        told = {"origin": stated.origin, "size": f"{stated.size:,}", "n": self.proven.holds, "all": self.proven.entries}
        found.append((_("The public log %(origin)s had %(size)s entries, with this root:") % told, stated.root.hex()))
        if not self.has_record:
            said = _("Its entries do not fit in this pack. A larger one has them:")
            return [*found, (said, self.url)]
        holds = _("The pack has %(n)s of the %(all)s entries that tell of these proofs. Verify them offline:")
        proves = _(
            "That shows that they were published and have not changed, not that they are true. VERIFY.txt, in that "
            "file, says how to check them with programs that others wrote."
        )
        expect = _(
            "Expect lines that begin with NOT PROVEN, also at the end: they say what that file cannot show by itself, "
            "and are no failure. A line that begins with FALSE is one."
        )
        cited = _(
            "It says “not in this bundle” of each file that an entry cites, because it does not look in the folders of "
            "this pack. To find such a file, look up the eight characters that it prints, in place of these:"
        )
        compare = _(
            "The whole fingerprint on that line must be the one in the signed entry, in the folder “entries” of "
            "record.zip. If no line has them, the pack does not carry that file. A file that no entry cites is "
            "checked only by SHA256SUMS, which is not signed."
        )
        found += [(holds % told, f"tequio record verify {RECORD}"), (proves, ""), (expect, "")]
        return [*found, (cited, f"grep ^1a2b3c4d {SUMS}"), (compare, "")]


def write_page(index: Index, chapter: Chapter | None = None) -> bytes:
    """Write the whole index as HTML, or the page in the folder of one requirement."""
    told = {"index": index, "chapter": chapter, "notice": demo_notice(), "up": "../" if chapter else ""}
    return render_to_string("reports/proofs/index.html", told).encode()


def write_index_pdf(index: Index) -> bytes:
    """Typeset the whole index."""
    paper = Paper(
        title=index.title,
        language=get_language() or settings.LANGUAGE_CODE,
        dated=index.board.today.isoformat(),
        header=index.title,
        footer=day(index.board.today),
        blocks=tuple(_lay_index(index)),
        letterhead=make_letterhead(index.board.place, day=index.board.today),
        address=index.url,
    )
    return typeset.pdf(paper)


def _lay_index(index: Index) -> Iterator[Block]:
    yield Paragraph(index.answer, "lede")
    yield from map(Paragraph, index.remarks)
    rows = [(one.title, one.lamp.word, one.lamp.deadline) for one in index.chapters]
    yield table((_("Minimum requirement"), _("How it stands"), _("Next step")), rows, (5, 2.4, 2.6))
    yield Heading(_("How to verify this pack"))
    yield Items(tuple(f"{said}\n{code}".strip() for said, code in index.checks))
    for chapter in index.chapters:
        yield Heading(chapter.title)
        yield Paragraph(f"{chapter.lamp.word}. {' '.join(chapter.findings)}", "aside")
        yield from (Paragraph(one, "note") for one in chapter.rules)
        if chapter.lines:
            yield table((_("Date"), _("Evidence"), _("Files")), map(_write_row, chapter.lines), (1.6, 5, 4))
    if index.left_out:
        yield Heading(_("What was left out"))
        yield table((_("Address"), _("Size"), _("Why")), ((x.url, x.weight, x.why) for x in index.left_out), (7, 1, 2))


def _write_row(line: Line) -> tuple[str, str, str]:
    files = (
        f"{one.name} ({one.weight})" if one.name else pgettext("file", "Left out:") + f" {one.url}"
        for one in line.items
    )
    return line.day_words, f"{line.proof.title}\n{line.url}", "\n".join(files)
