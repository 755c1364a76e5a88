"""What a document that was read says of each section, in words and tables, before any of it is written."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.planreader.draft import Day, DraftCommitment, DraftMeans, DraftParty, DraftResponsible, Quote
from tequio.plans.queries.tables import Table, build_table, format_date
from tequio.plans.vocab import Horizon, PartyRole, ResourceKind, Section


@dataclass
class Content:
    """What a section will hold: its text, what is chosen in it, and its lists, each below its heading."""

    text: str = ""
    answers: list[str] = field(default_factory=list)
    tables: list[tuple[str, Table]] = field(default_factory=list)

    def add_table(self, columns: Iterable[str], rows: Iterable[Iterable[str]], heading: str = "") -> None:
        """Add a list, unless it is empty and has nothing above it."""
        held = [list(row) for row in rows]
        if held or heading:
            self.tables.append((heading, build_table(list(columns), held)))


def read_content(draft: DraftCommitment, key: str) -> Content:
    """Return what a draft says of one section of its form."""
    content = Content()
    if key in _TEXTS:
        content.text = "\n\n".join(_words(getattr(draft, name)) for name in _TEXTS[key] if getattr(draft, name))
    if key == "text" and not content.text:
        # The national sheet states the commitment as its objective in the short term.
        content.text = next((_words(one.text) for one in draft.objectives if one.horizon == Horizon.SHORT), "")
    if key in _LISTS:
        _LISTS[key](draft, content)
    elif key in Section.values:
        _add_parties(draft, key, content)
    return content


def format_day(day: Day | None) -> str:
    """Write a date as it was understood, or else as the document says it."""
    if day is None:
        return ""
    return format_date(day.on, str(day.precision)) if day.on else _words(day)


def _words(said: Quote | None) -> str:
    return said.text.strip() if said else ""


def _add_title(draft: DraftCommitment, content: Content) -> None:
    content.answers += [_("Also called: %(title)s") % {"title": _words(one)} for one in draft.aliases]


def _add_period(draft: DraftCommitment, content: Content) -> None:
    days = [format_day(day) for day in (draft.start, draft.end)]
    content.answers += [" – ".join(day or "?" for day in days)] if any(days) else []


def _add_parties(draft: DraftCommitment, section: str, content: Content) -> None:
    """List who answers or takes part: the post, never the person who holds it."""
    if any(one.field == section for one in draft.not_applicable):
        content.answers.append(_("Does not apply"))
    columns = (
        _("Institution or organisation"),
        pgettext("of an institution", "Unit"),
        _("Post"),
        _("Level of government"),
        _("Role"),
    )
    content.add_table(columns, (_party_cells(row) for row in draft.parties if row.section == section))


def _party_cells(row: DraftParty) -> list[str]:
    post = row.person.post if row.person else None
    role = PartyRole(row.role.code).label if row.role and row.role.code else _words(row.role)
    return [_words(row.institution), _words(row.unit), _words(post), _words(row.level), str(role)]


def _add_baselines(draft: DraftCommitment, content: Content) -> None:
    columns = (_("Indicator"), _("Value"), _("Population"), _("Date"), _("Source"))
    rows = (
        [_words(one.name), _words(one.value), _words(one.population), _words(one.year), _words(one.source)]
        for one in draft.baselines
    )
    content.add_table(columns, rows)


def _add_sdgs(draft: DraftCommitment, content: Content) -> None:
    rows = [[str(one.number), _words(one.text)] for one in draft.goals]
    content.add_table(
        (_("Goal or target"), _("Text")), [*rows, *([one.code, _words(one.text)] for one in draft.targets)]
    )


def _add_values(draft: DraftCommitment, content: Content) -> None:
    content.add_table(
        (pgettext("principle", "Value"), _("Why")), ([_words(one.value), _words(one.why)] for one in draft.ogp_values)
    )


def _add_resources(draft: DraftCommitment, content: Content) -> None:
    columns = (_("Kind"), _("Description"), _("How many"), _("Unit"))
    rows = (
        [
            str(ResourceKind(one.kind).label),
            _words(one.text),
            str(one.months or one.count or ""),
            _("months") if one.months else _words(one.unit),
        ]
        for one in draft.resources
    )
    content.add_table(columns, rows)


def _add_citations(draft: DraftCommitment, content: Content) -> None:
    columns = (_("Plan or law"), pgettext("identifier", "Code"), _("Text"))
    rows = [[_words(one.instrument), one.code, _words(one.text)] for one in draft.plan_citations]
    rows += [[_words(one.law), one.article or one.chapter, _words(one.text)] for one in draft.law_citations]
    content.add_table(columns, rows)


def _add_milestones(draft: DraftCommitment, content: Content) -> None:
    columns = (
        _("Group"),
        _("Number"),
        _("Milestone"),
        _("Start"),
        _("End"),
        _("Responsible"),
        _("Means of verification"),
    )
    for objective in draft.objectives:
        due = f" ({format_day(objective.due)})" if objective.due else ""
        name = f"{Horizon(objective.horizon).label}: {_words(objective.text)}{due}" if objective.text or due else ""
        rows = (
            [
                _words(group.title),
                _words(leaf.label),
                _words(leaf.text),
                format_day(leaf.start),
                format_day(leaf.end),
                _list_responsible(leaf.responsible),
                _list_means(leaf.means),
            ]
            for group in objective.groups
            for leaf in group.milestones
        )
        content.add_table(columns, rows, heading=name)


def _add_key_actions(draft: DraftCommitment, content: Content) -> None:
    for action in draft.key_actions:
        days = " – ".join(format_day(day) for day in (action.start, action.end) if day)
        about = (
            f"{action.number}. {_words(action.title)}",
            _words(action.weight),
            days,
            _list_responsible(action.responsible),
        )
        rows = ([_words(one.label), _words(one.text), _list_means(one.means)] for one in action.activities)
        columns = (_("Number"), _("Activity"), _("Means of verification"))
        content.add_table(columns, rows, heading=" · ".join(part for part in about if part))


def _list_responsible(rows: Iterable[DraftResponsible]) -> str:
    return "; ".join(", ".join(part for part in (_words(row.agency), _words(row.unit)) if part) for row in rows)


def _list_means(rows: Iterable[DraftMeans]) -> str:
    return "; ".join(_words(row.text) for row in rows)


def _add_points(name: str) -> Callable[[DraftCommitment, Content], None]:
    """Return what lists numbered points: the aspects of a goal, the proposals of citizens."""

    def add(draft: DraftCommitment, content: Content) -> None:
        content.answers += [f"{_words(one.label)} {_words(one.text)}".strip() for one in getattr(draft, name)]

    return add


def _add_risks(draft: DraftCommitment, content: Content) -> None:
    content.add_table((_("Number"), _("Assumption")), ([_words(one.label), _words(one.text)] for one in draft.risks))


def _add_sections(draft: DraftCommitment, content: Content) -> None:
    content.add_table((_("Heading"), _("Text")), ([_words(one.heading), _words(one.text)] for one in draft.sections))


def _add_actors(draft: DraftCommitment, content: Content) -> None:
    content.add_table((_("Sector"), _("Who")), ([_words(one.sector), _words(one.text)] for one in draft.other_actors))


def _add_channels(draft: DraftCommitment, content: Content) -> None:
    content.answers += [
        " · ".join(part for part in (_words(one.name), _words(one.handle), _words(one.link)) if part)
        for one in draft.channels
    ]


def _add_comments(draft: DraftCommitment, content: Content) -> None:
    """List the comments that close a form; who wrote each is private."""
    content.answers += [_words(one.text) for one in draft.comments]


def _add_formats(draft: DraftCommitment, content: Content) -> None:
    for one in draft.formats:
        rows = (
            [_words(row.category), _words(row.indicator), _words(row.question), row.foreign] for row in one.questions
        )
        content.add_table((_("Category"), _("Indicator"), _("Question"), _("It names another institution")), rows)


def _add_words(name: str) -> Callable[[DraftCommitment, Content], None]:
    """Return what lists the words that were chosen from a vocabulary."""

    def add(draft: DraftCommitment, content: Content) -> None:
        said = getattr(draft, name)
        content.answers += [_words(one) for one in (said if isinstance(said, tuple) else (said,)) if one]

    return add


_TEXTS: Mapping[str, tuple[str, ...]] = {
    "title": ("title",),
    "text": ("text",),
    "problem": ("problem",),
    "situation": ("situation",),
    "gender": ("gender_impact",),
    "vulnerability": ("vulnerability",),
    "action": ("action",),
    "contribution": ("contribution",),
    "vision": ("vision",),
    "values": ("ogp_relevance",),
    "additional": ("additional_information",),
    "verification": ("verification",),
    "summary": ("executive_summary",),
    "goals": ("goal",),
}
_LISTS: Mapping[str, Callable[[DraftCommitment, Content], None]] = {
    "title": _add_title,
    "period": _add_period,
    "situation": _add_baselines,
    "vulnerability": _add_words("vulnerable_groups"),
    "sdgs": _add_sdgs,
    "policy_areas": _add_words("policy_areas"),
    "thematic_areas": _add_words("thematic_areas"),
    "principles": _add_words("principles"),
    "values": _add_values,
    "resources": _add_resources,
    "resources_assured": _add_words("resources_assured"),
    "additional": _add_citations,
    "milestones": _add_milestones,
    "objectives": _add_milestones,
    "key_actions": _add_key_actions,
    "sections": _add_sections,
    "risks": _add_risks,
    "other_actors": _add_actors,
    "goals": _add_points("aspects"),
    "citizen_proposals": _add_points("proposals"),
    "dissemination": _add_channels,
    "comments": _add_comments,
    "formats": _add_formats,
}
