"""What changed between drafts, and which points of the public changed it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import groupby

from django.db.models import QuerySet
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from tequio.contributions.models import Point
from tequio.contributions.vocab import Purpose, State
from tequio.drafting import difference
from tequio.drafting.difference import Change
from tequio.drafting.margins.queries.comments import Margins
from tequio.drafting.margins.queries.passages import paragraphs_url
from tequio.drafting.margins.vocab import MOST_CAUSES
from tequio.drafting.models import Document, Draft, Wording
from tequio.drafting.vocab import HEADINGS, Line, Style
from tequio.record import queries as record
from tequio.web.ways import Link


@dataclass(frozen=True)
class Told:
    """A change as a page tells it: the paragraph's number before and after, its section, and who asked for it."""

    change: Change
    was: int | None
    now: int | None
    section: str
    url: str
    causes: list[Point]
    more_causes: int

    @property
    def is_still(self) -> bool:
        return self.change.kind == difference.SAME and not self.change.is_moved

    @property
    def link(self) -> Link:
        """Its number, as the way to its page if it has one."""
        words = _("Paragraph %(n)s") if self.now else _("It was paragraph %(n)s")
        return Link(words % {"n": self.now or self.was}, self.url)

    @property
    def words(self) -> SafeString:
        return mark_words(self.change)

    @property
    def new_style(self) -> str:
        """What it is now, if it was something else."""
        before, line = self.change.before, self.change.line
        return str(Style(line.style).label) if before and before.style != line.style else ""


@dataclass(frozen=True)
class Stretch:
    """Paragraphs that follow one another, and either all stayed as they were or all changed."""

    is_still: bool
    rows: list[Told]


def mark_words(change: Change) -> SafeString:
    """Write the words of a change. Few screen readers tell `ins` and `del`, so each says what it is."""
    tags = {difference.ADDED: ("ins", _("added:")), difference.REMOVED: ("del", _("taken out:"))}
    marked = '<{0}><span class="unseen">[{1} </span>{text}<span class="unseen">]</span></{0}>'
    runs = ((format_html(marked, *tags[kind], text=text) if kind in tags else text,) for kind, text in change.runs)
    is_picture = change.line.style == Style.PICTURE
    if change.is_reshaped:
        about = _("Another picture:") if is_picture else _("Same words, another format:")
    else:
        about = f"{Style.PICTURE.label}:" if is_picture else ""
    opening = format_html('<span class="small muted">{}</span> ', about) if about else SafeString()
    return opening + format_html_join("", "{}", runs)


def causes_of(document: Document, anchor: str = "") -> QuerySet[Point]:
    """Return the points that everybody reads and that changed a paragraph of a document, or any of them."""
    found = Point.objects.filter(
        contribution__thread__thing=document.urn,
        contribution__thread__purpose=Purpose.REVIEW,
        contribution__state=State.SHOWN,
        **{"outcome" if anchor else "outcome__startswith": record.urn("paragraph", anchor)},
    )
    return found.select_related("contribution__thread__jurisdiction").order_by("contribution_id", "number")


def tell_changes(old: Draft, margins: Margins, *, public: set[str]) -> list[Stretch]:
    """Tell what changed from a draft to the one whose margins were read. Only `public` anchors have a page."""
    before, after = margins.texts[old.number], margins.lines
    was, now = ({line.anchor: at for at, line in enumerate(lines, start=1)} for lines in (before, after))
    causes, below = _find_causes(old, margins), paragraphs_url(old.document)
    changes = difference.compare(before, after)
    asked = {one.line.anchor: causes[one.line.anchor] for one in changes if one.kind != difference.SAME or one.is_moved}
    points = Point.objects.select_related("contribution__thread__jurisdiction")
    shown = points.in_bulk([key for keys in asked.values() for key in keys[:MOST_CAUSES]])
    rows, section = [], ""
    for change in changes:
        line = change.line
        is_heading = line.style in HEADINGS
        keys = asked.get(line.anchor, [])
        first = [shown[key] for key in keys[:MOST_CAUSES] if key in shown]
        url = f"{below}{line.anchor}/" if line.anchor in public else ""
        place = (was.get(line.anchor), now.get(line.anchor), "" if is_heading else section, url)
        rows.append(Told(change, *place, first, len(keys[MOST_CAUSES:])))
        section = line.text if is_heading else section
    return [Stretch(is_still, list(found)) for is_still, found in groupby(rows, key=lambda row: row.is_still)]


def _find_causes(old: Draft, margins: Margins) -> defaultdict[str, list[int]]:
    """Return, by anchor, the points said before the newer draft whose effect the older one did not have yet."""
    numbers = {note.key: note.number for note in margins.notes if note.number < margins.draft.number}
    worded = {number: {line.anchor: line for line in lines} for number, lines in margins.texts.items()}
    found: defaultdict[str, list[int]] = defaultdict(list)
    for key, contribution, outcome in causes_of(old.document).values_list("pk", "contribution", "outcome"):
        anchor, number = outcome.rpartition(":")[2], numbers.get(contribution)
        if number and (number >= old.number or worded.get(number, {}).get(anchor) == worded[old.number].get(anchor)):
            found[anchor].append(key)
    return found


def history_of(anchor: str, issued: Sequence[Draft]) -> list[tuple[Draft, Change, SafeString]]:
    """Return the drafts in which a paragraph came, changed or went, the newest first; none if no issued one has it."""
    found = Wording.objects.filter(paragraph__public_id=anchor, draft__in=issued).select_related("paragraph")
    lines = {one.draft_id: [one.line] for one in found}
    told: list[tuple[Draft, Change, SafeString]] = []
    before: list[Line] = []
    for draft in issued:
        after = lines.get(draft.pk, [])
        changes = difference.compare(before, after)
        told += [(draft, one, mark_words(one)) for one in changes if one.kind != difference.SAME]
        before = after
    return told[::-1]
