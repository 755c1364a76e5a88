r"""Text that people can shape: the one notation of drafts, reports and acts. Each line is a paragraph.

    **bold**  *italics*  ***both***   also inside a word; a sign touches the words that it shapes
    m^2^  CO~2~                       raised and lowered; a blank between the signs is written "\ "
    [name](https://example.org)       a named link: http, https or mailto
    ^[The exception.]                 a footnote, where it is called; it holds all of the above
    # Title   ## Title   ### Title    at the beginning of a line: a heading
    ![text](reference "credit")       a line of its own: a picture; its text and its credit are plain
    \*                                a backslash makes a plain letter of the sign that follows

What does not pair up is text: 5 * 3, 5*3*2, ~20, 2^3+2^4, [sic], a_b, <b>. Lists ("- ", "1. ") are left to the caller.

A line is `parse_picture`, or else `split_heading` and then `parse_line`; back: `write_picture`, `write_heading`,
`write_runs`. For any runs, `parse_line(write_runs(runs)) == tidy_runs(runs)`. Only what is said to be rich is parsed:
names and titles go in through `escape_text` or `write_link`, or as a `Run` where they share a line with shaped words.

In a paper: the blocks of `writing.py` that are `is_rich`; in another template of Typst: `typeset.describe_runs`.
On a page: `web/richtext.py`; in a form: `web/editor.py`. To keep and find its pictures: `files/illustrations.py`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from urllib.parse import quote

from tequio.kit.link import host_of
from tequio.kit.superscripts import LOWERED, RAISED, Position, spell_runs
from tequio.paper.links import split_links

DEEPEST = 3  # heading
_LONGEST_ADDRESS = 2_000  # as it is followed; Word opens no file with a much longer one
_SHIFT_SIGNS = {RAISED: "^", LOWERED: "~"}
_STOPS = ",.;:)"  # before one of these, a lone star calls a note typed by hand
_TOKEN = re.compile(
    r"(?P<escaped>\\[!-/:-@\[-`{-~]|(?<=[*^~])\\\d)|(?P<stars>\*+)|(?P<note>\^\[)|(?P<open>\[)"
    r"|(?P<close>\](?:\((?P<address>(?i:https?://|mailto:)(?:\\[()]|[^\s()\\]|\([^\s()\\]*+\))++)\))?)"
    r"|(?P<shifted>\^(?:\\.|[^\s\\^\[\]])++\^|~(?:\\.|[^\s\\~\[\]])++~)(?!\d)"
    r"|(?P<text>[^\\*^~\[\]]+|.)",
    re.DOTALL,
)
_SIGN = re.compile(r"[\\*^~\[\]]")
_ESCAPED = re.compile(r"\\(.)", re.DOTALL)
_HEADING = re.compile(rf"(#{{1,{DEEPEST}}}) +(?=\S)")
_REFERENCE = r"[\w./-]{1,200}"
_PICTURE = re.compile(rf'!\[((?:\\.|[^\\\]])*+)\]\(({_REFERENCE})(?: +["“]((?:\\.|[^\\"”])*+)["”])?\)')
_MAIL = re.compile(r"mailto:[^@/]+@[^@/]+", re.IGNORECASE)
_UNSAFE = re.compile(r"[\s\\<>\"\x00-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]|%(?![0-9A-Fa-f]{2})")


@dataclass(frozen=True)
class Run:
    """Words of one shape; `shift` is RAISED, LOWERED or 0. The call of a footnote has its runs, and nothing else."""

    text: str = ""
    bold: bool = False
    italic: bool = False
    shift: int = 0
    address: str = ""
    footnote: tuple[Run, ...] = ()


@dataclass(frozen=True)
class PictureLine:
    """A picture as a text names it. `reference` has letters, digits and `_./-`; whoever keeps the text resolves it."""

    text: str
    reference: str
    credit: str = ""


def parse_line(line: str) -> tuple[Run, ...]:
    """Return the runs of a paragraph. Nothing is refused, and the time grows only with its length."""
    if not _SIGN.search(line):
        return (Run(line),) if line else ()
    tokens = list(_TOKEN.finditer(line))
    return tidy_runs(_read_runs(tokens, range(len(tokens)), _pair_brackets(tokens), has_notes=True))


def _pair_brackets(tokens: Sequence[re.Match[str]]) -> dict[int, int]:
    """Return where each bracket that opens is closed."""
    pairs, waiting = {}, []
    for at, token in enumerate(tokens):
        if token.lastgroup in ("note", "open"):
            waiting.append(at)
        elif token.lastgroup == "close" and waiting:
            pairs[waiting.pop()] = at
    return pairs


def _read_runs(
    tokens: Sequence[re.Match[str]], span: range, pairs: dict[int, int], *, has_notes: bool
) -> Iterator[Run]:
    notes: dict[int, tuple[Run, ...]] = {}
    own, at = [], span.start
    while at < span.stop:
        own.append(at)
        if has_notes and tokens[at].lastgroup == "note" and at in pairs:
            note = tidy_runs(_read_runs(tokens, range(at + 1, pairs[at]), pairs, has_notes=False))
            notes[at], at = note, pairs[at]  # one that was left empty is no note, and no text either
        at += 1
    links = _find_links(tokens, own, pairs)
    bolds, italics = _pair_stars(tokens, own, 2), _pair_stars(tokens, own, 1)
    bold, italic, address = False, False, ""
    for at in own:
        kind, text, shift = tokens[at].lastgroup, tokens[at][0], 0
        if at in notes:
            yield Run(footnote=notes[at])
            text = _ESCAPED.sub(r"\1", tokens[pairs[at]][0][1:])  # an address in brackets after it is no link
        elif at in links:
            text, address = "", links[at]
        elif kind == "stars":
            text = text[2 * (at in bolds) + (at in italics) :]
            bold, italic = bold ^ (at in bolds), italic ^ (at in italics)
        elif kind == "shifted":
            text, shift = _ESCAPED.sub(r"\1", text[1:-1]), RAISED if text[0] == "^" else LOWERED
        elif kind == "escaped":
            text = text[1]
        yield Run(text, bold, italic, shift, address)


def _find_links(tokens: Sequence[re.Match[str]], own: Sequence[int], pairs: dict[int, int]) -> dict[int, str]:
    """Return the address that holds from each bracket on; of links inside each other, the innermost is one."""
    links: dict[int, str] = {}
    following = len(tokens)
    for at in reversed(own):
        end = pairs.get(at, 0)
        if tokens[at].lastgroup == "open" and at + 1 < end < following:
            address = tidy_address(_ESCAPED.sub(r"\1", tokens[end]["address"] or ""))
            if address and (end > at + 2 or tokens[at + 1][0].strip()):
                links[at], links[end], following = address, "", at
    return links


def _pair_stars(tokens: Sequence[re.Match[str]], own: Sequence[int], length: int) -> set[int]:
    """Return where bold (two stars) or italics (one) begin and end; three stars say both."""
    paired, opened = set(), None
    for at in own:
        token = tokens[at]
        if token.lastgroup != "stars" or len(token[0]) not in (length, 3):
            continue
        before, after = token.string[token.start() - 1 : token.start()], token.string[token.end() : token.end() + 1]
        is_lone = len(token[0]) == 1
        if is_lone and before.isdecimal() and after.isdecimal():
            continue
        if opened is not None and before.strip():
            paired |= {opened, at}
            opened = None
        elif after.strip() and not (is_lone and after in _STOPS):
            opened = at
    return paired


def tidy_address(address: str) -> str:
    """Return an address as a text keeps it; nothing unless it is of the web or of mail."""
    kept = _UNSAFE.sub(lambda found: quote(found[0], errors="replace"), address.strip())
    is_web = kept.lower().startswith(("http://", "https://")) and host_of(kept)
    return kept if (is_web or _MAIL.fullmatch(kept)) and len(encode_address(kept)) <= _LONGEST_ADDRESS else ""


def encode_address(address: str) -> str:
    """Return the address of a run in ASCII, as a file must have it."""
    return quote(address, safe="%/:?#[]@!$&'()*+,;=", errors="replace")


def tidy_runs(runs: Iterable[Run]) -> tuple[Run, ...]:
    """Return runs as they come back from the notation.

    Neighbours of one shape are one, and the blanks at the edge of a shape stand outside it. What cannot be written is
    left out: an empty footnote, an address of another kind. A footnote in a footnote goes on in brackets.
    """
    pieces = [piece for run in runs for piece in _cut_run(run)]
    for _direction in range(2):
        last = Run()
        for at, piece in enumerate(pieces):
            last = pieces[at] = _share_shape(piece, last) if piece.text.isspace() else piece
        pieces.reverse()
    joined: list[Run] = []
    for shape, found in groupby(pieces, lambda one: replace(one, text="")):
        alike = list(found)
        joined += alike if shape.footnote else [replace(shape, text="".join(one.text for one in alike))]
    return tuple(joined)


def _cut_run(run: Run) -> Iterator[Run]:
    """Yield the blanks before its words, its words, the blanks after them, and its footnote."""
    address, words = run.address and tidy_address(run.address), run.text.strip()
    texts = run.text.partition(words) if words else (run.text,)
    yield from (Run(text, run.bold, run.italic, run.shift, address) for text in texts if text)
    if run.footnote and _has_words(note := tidy_runs(_bracket_notes(run.footnote))):
        yield Run(footnote=note)


def _share_shape(blank: Run, beside: Run) -> Run:
    shift = blank.shift if blank.shift == beside.shift else 0
    address = blank.address if blank.address == beside.address else ""
    return Run(blank.text, blank.bold and beside.bold, blank.italic and beside.italic, shift, address)


def _bracket_notes(runs: Iterable[Run]) -> Iterator[Run]:
    for run in runs:
        yield replace(run, footnote=())
        if run.footnote:
            yield from (Run(" ("), *_bracket_notes(run.footnote), Run(")"))


def _has_words(runs: Iterable[Run]) -> bool:
    return any(run.text.strip() for run in runs)


def write_runs(runs: Iterable[Run]) -> str:
    """Return the line of a paragraph. It has backslashes only if it would be read otherwise without them."""
    tidy = tidy_runs(runs)
    line = _join_runs(tidy, is_escaped=False)
    if parse_line(line) != tidy or parse_picture(line):
        line = _join_runs(tidy, is_escaped=True)
    return f"\\{line}" if _HEADING.match(line) else line


def _join_runs(runs: Sequence[Run], *, is_escaped: bool) -> str:
    parts, last = [], Run()
    for run in (*runs, Run()):
        signs = "**" * (run.bold != last.bold) + "*" * (run.italic != last.italic)
        if run.address != last.address:
            address = re.sub(r"[()]", r"\\\g<0>", last.address) if is_escaped else last.address
            signs = f"]({address})" * bool(address) + signs + "[" * bool(run.address)
        if run.footnote:
            words = f"^[{_join_runs(run.footnote, is_escaped=is_escaped)}]"
        elif run.shift:
            words = re.sub(r"[\s\\^~\[\]]", r"\\\g<0>", run.text).join([_SHIFT_SIGNS[run.shift]] * 2)
        else:
            words = _SIGN.sub(r"\\\g<0>", run.text) if is_escaped else run.text
            words = "\\" * (is_escaped and _undoes_sign(last, signs, run)) + words
        parts += [signs, words]
        last = run
    return "".join(parts)


def _undoes_sign(last: Run, signs: str, run: Run) -> bool:
    """Say whether the first letter of a run would change the meaning of the sign before it."""
    first = run.text[:1]
    if first.isdecimal():
        return last.text[-1:].isdecimal() if signs == "*" else bool(last.shift) and not signs
    if first == "(":
        return bool(last.footnote) and not signs
    return bool(first) and first in _STOPS and run.italic and signs.endswith("*") and not signs.endswith("**")


def split_heading(line: str) -> tuple[int, str]:
    """Return the level of a heading and its words, still in the notation; of any other line, 0 and the line."""
    found = _HEADING.match(line)
    return (len(found[1]), line[found.end() :]) if found else (0, line)


def write_heading(level: int, words: str) -> str:
    """Return the line of a heading whose words are in the notation; a deeper one gets the deepest level."""
    return f"{'#' * min(max(level, 1), DEEPEST)} {words}"


def parse_picture(line: str) -> PictureLine | None:
    """Return the picture that a line is, if it is one."""
    found = _PICTURE.fullmatch(line.strip())
    return PictureLine(_ESCAPED.sub(r"\1", found[1]), found[2], _ESCAPED.sub(r"\1", found[3] or "")) if found else None


def write_picture(picture: PictureLine) -> str:
    """Return the line of a picture. Raises ValueError for a reference that the notation cannot hold."""
    if not re.fullmatch(_REFERENCE, picture.reference):
        raise ValueError(picture.reference)
    text = re.sub(r"[\\\]]", r"\\\g<0>", " ".join(picture.text.split()))
    credit = re.sub(r'[\\"”]', r"\\\g<0>", " ".join(picture.credit.split()))
    return f"![{text}]({picture.reference}{credit and f' "{credit}"'})"


def list_pictures(text: str) -> list[PictureLine]:
    """Return the pictures of a text, in their order."""
    return [picture for line in text.split("\n") if (picture := parse_picture(line))]


def replace_pictures(text: str, others: Mapping[str, PictureLine | None]) -> str:
    """Return a text in which the pictures of some references are others, or are left out."""
    lines = ((line, parse_picture(line)) for line in text.split("\n"))
    chosen = (others.get(picture.reference, line) if picture else line for line, picture in lines)
    return "\n".join(one if isinstance(one, str) else write_picture(one) for one in chosen if one is not None)


def is_same_text(one: str, other: str) -> bool:
    """Say whether two texts are shown alike, however their signs and addresses were typed."""
    return one == other or list(map(_read_shown, one.split("\n"))) == list(map(_read_shown, other.split("\n")))


def _read_shown(line: str) -> object:
    level, words = split_heading(line)
    return parse_picture(line) or (level, _link_all(parse_line(words)))


def _link_all(runs: Iterable[Run]) -> tuple[Run, ...]:
    return tidy_runs(replace(run, footnote=_link_all(run.footnote)) for run in link_runs(runs))


def escape_text(text: str) -> str:
    """Return plain lines in the notation; a line in which nothing would be read as markup stays as it is."""
    return "\n".join(write_runs([Run(line)]) for line in text.split("\n"))


def write_link(name: str, address: str) -> str:
    """Return a link with a plain name, which may stand beside other links, blanks and stops in a line."""
    return _join_runs(tidy_runs([Run(name, address=address)]), is_escaped=True)


def link_runs(runs: Iterable[Run]) -> Iterator[Run]:
    """Yield runs as they are shown: an address among the words is a link too, and each is in ASCII."""
    for run in runs:
        if run.address or run.footnote:
            yield replace(run, address=encode_address(run.address))
        else:
            yield from (replace(run, text=words, address=address) for words, address in split_links(run.text))


def join_words(runs: Iterable[Run]) -> str:
    """Return the letters of runs as they stand in the line, without footnotes: what an anchor counts."""
    return "".join(run.text for run in runs)


def spell_words(runs: Iterable[Run]) -> str:
    """Return runs as plain text that loses no meaning: 10³, and each footnote in brackets where it is called."""
    return "".join(spell_runs([(run.text, Position(run.shift)) for run in _bracket_notes(runs)]))


def strip_markup(text: str) -> str:
    """Return lines as plain text, to search, screen or quote: words as `spell_words` has them, a picture's too."""
    return "\n".join(map(_strip_line, text.split("\n")))


def _strip_line(line: str) -> str:
    if picture := parse_picture(line):
        return picture.text + (picture.credit and f" ({picture.credit})")
    return spell_words(parse_line(split_heading(line)[1]))
