"""What a document that was read says of each section of a form, and whose is what no field took."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from tequio.kit.text import visible
from tequio.planreader.draft import DraftCommitment, DraftRoadmap, Place, Quote
from tequio.planreader.findings import Finding
from tequio.planreader.national import TEMPLATE as NATIONAL
from tequio.planreader.recognise import Reading
from tequio.planreader.tree import leaves
from tequio.plans.models import Term
from tequio.plans.queries.unfit import find_unfit
from tequio.plans.vocab import Section

Draft = DraftCommitment | DraftRoadmap

# The parts of a draft that each section of a form is made of. Parties name their section themselves.
SOURCES: Mapping[str, tuple[str, ...]] = {
    "title": ("theme", "number", "title", "aliases"),
    "text": ("text",),
    "period": ("start", "end"),
    "other_actors": ("other_actors",),
    "problem": ("problem",),
    "situation": ("situation", "baselines"),
    "gender": ("gender_impact",),
    "vulnerability": ("vulnerability", "vulnerable_groups"),
    "sdgs": ("goals", "targets"),
    "action": ("action",),
    "contribution": ("contribution",),
    "vision": ("vision",),
    "policy_areas": ("policy_areas",),
    "thematic_areas": ("thematic_areas",),
    "principles": ("principles",),
    "values": ("ogp_values", "ogp_relevance"),
    "resources": ("resources",),
    "resources_assured": ("resources_assured",),
    "additional": ("additional_information", "plan_citations", "law_citations"),
    "sections": ("sections",),
    "risks": ("risks",),
    "verification": ("verification",),
    "summary": ("executive_summary",),
    "goals": ("goal", "aspects"),
    "citizen_proposals": ("proposals",),
    "dissemination": ("channels",),
    "milestones": ("objectives",),
    "key_actions": ("key_actions",),
}
# The doubts that stand at the heading of a section.
_HEADINGS = frozenset({"section-blank", "section-renumbered", "section-repeated"})


@dataclass(frozen=True)
class Piece:
    """Lines of a document that no field took, and the section of the form where they most likely belong."""

    line: int
    text: str
    likely: str


def quotes_by_section(draft: Draft) -> dict[str, list[Quote]]:
    """Return the words of the document that each section of a draft is made of."""
    found = {key: list(leaves([getattr(draft, name, None) for name in names])) for key, names in SOURCES.items()}
    for party in getattr(draft, "parties", ()):
        found.setdefault(party.section, []).extend(leaves(party))
    if getattr(draft, "template", "") == NATIONAL:
        found["objectives"] = found.pop("milestones")
    return {key: quotes for key, quotes in found.items() if quotes}


def pieces_by_draft(reading: Reading) -> list[list[Piece]]:
    """Return what no field took, for each draft of a document: in whose part it stood.

    What stands before the first one is the first one's.
    """
    drafts = drafts_of(reading)
    headings = [(one.place.first, one) for one in reading.findings if one.code in _HEADINGS]
    found: list[list[Piece]] = [[] for _ in drafts]
    for left in reading.leftovers if drafts else ():
        owner = find_owner(drafts, left.place)
        above = [(line, section_of_finding(drafts[owner], one)) for line, one in headings if line <= left.place.last]
        likely = max([_find_section(drafts[owner], left.place), *above])[1]
        found[owner].append(Piece(left.place.first, _join_cells(left.text), likely))
    terms = list(Term.objects.all())
    for draft, pieces in zip(reading.drafts, found, strict=False):
        pieces += [Piece(one.place.first, visible(one.text), "additional") for one in find_unfit(draft, terms)]
    return [sorted(pieces, key=lambda one: one.line) for pieces in found]


def _join_cells(text: str) -> str:
    """Return lines of a table as people read them, with a dot between the cells."""
    rows = (line.split("\t") for line in visible(text).splitlines())
    lines = (" · ".join(cell.strip() for cell in row if cell.strip()) for row in rows)
    return "\n".join(line for line in lines if line)


def drafts_of(reading: Reading) -> list[Draft]:
    """Return all that a document can be written as, in the order in which it is written."""
    return [*reading.drafts, *([reading.roadmap] if reading.roadmap else [])]


def find_owner(drafts: Sequence[Draft], place: Place) -> int:
    """Return the number of the draft in whose part of the document a place lies, or to which it is nearest."""
    return min(range(len(drafts)), key=lambda number: _measure_distance(drafts[number], place))


def section_of_finding(draft: Draft, finding: Finding) -> str:
    """Return the section that a doubt is about: the one that it names, else the one where it stands."""
    name = str(finding.params.get("field", ""))
    keys = {*SOURCES, *(section.value for section in Section), "objectives"}
    named = next((key for key, names in SOURCES.items() if name in names), name)
    return named if named in keys else _find_section(draft, finding.place)[1]


def _measure_distance(draft: Draft, place: Place) -> int:
    if draft.place.first <= place.first <= draft.place.last:
        return 0
    # A sheet may be told in two parts of the document: its place is only the first.
    return min((abs(quote.place.first - place.first) for quote in leaves(draft)), default=place.first)


def _find_section(draft: Draft, place: Place) -> tuple[int, str]:
    """Return the section whose words stand at a place, or last above it, and their line."""
    return max(
        (
            (quote.place.first, key)
            for key, quotes in quotes_by_section(draft).items()
            for quote in quotes
            if quote.place.first <= place.first
        ),
        default=(0, ""),
    )
