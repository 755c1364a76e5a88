"""The sections that every report of a gathering has on paper."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.queries import group_by_kind, headcount
from tequio.gatherings.vocab import COUNTS
from tequio.kit.figures import write_amount
from tequio.paper.writing import Block, Heading, Items, Paragraph, Table, table
from tequio.web.templatetags.tequio import day, period


def lay_when(gathering: Gathering) -> Iterator[Block]:
    """Say what for, when and where."""
    if gathering.purpose:
        yield Paragraph(gathering.purpose, "lede")
    presence = gathering.how_to_attend
    said = (
        (_("Day"), ", ".join(filter(None, (period(gathering.on, gathering.precision), gathering.hours)))),
        (_("How people take part"), presence.label if presence else ""),
        (_("Region"), gathering.region),
        (_("Place"), gathering.venue),
        (_("Who calls it"), gathering.convener.name if gathering.convener else ""),
    )
    yield Paragraph("\n".join(f"{term}: {value}" for term, value in said if value))


def lay_who(gathering: Gathering) -> Iterator[Block]:
    """Say who met, and how many."""
    yield Heading(_("Who met"))
    if parties := gathering.minute.get("parties"):
        yield Items(tuple(parties))
    count = headcount(gathering)
    rows = [(row.get_sector_display(), {name: getattr(row, name) for name in COUNTS}) for row in count.rows]
    yield lay_attendance([*rows, (_("In all"), count.totals)])


def lay_attendance(rows: Iterable[tuple[str, Mapping[str, int]]]) -> Table:
    """Count people by sex, each row with its label. Beside those who are not broken down, a zero is not known."""
    cells = [
        (
            label,
            *(write_amount(counts[name] or (None if counts["unsaid"] else 0)) for name in COUNTS),
            write_amount(sum(counts.values())),
        )
        for label, counts in rows
    ]
    sexes = (_("Women"), _("Men"), _("Another identity"), pgettext("sex", "Not broken down"))
    return table((_("Sector"), *sexes, _("In all")), cells, (2, 1, 1, 1, 1, 1))


def lay_what(gathering: Gathering) -> Iterator[Block]:
    """Say what happened."""
    moments, minute = gathering.moments.all(), gathering.minute
    if gathering.summary or moments:
        yield Heading(_("What happened"))
    yield from (Paragraph(one.strip()) for one in gathering.summary.split("\n\n") if one.strip())
    if moments:
        yield Items(tuple("\n".join(filter(None, (one.title, one.text))) for one in moments), is_numbered=True)
    if "practices" in minute:
        yield from (Heading(_("Practices that were shared")), Items(tuple(minute["practices"])))
    if "decisions" in minute:
        yield from (Heading(_("What was decided")), Items(tuple(minute["decisions"]), is_numbered=True))


def lay_lessons(lessons: Iterable[Lesson]) -> Iterator[Block]:
    """Say what was taken away, kind by kind."""
    for heading, found in group_by_kind(lessons):
        yield from (Heading(str(heading)), Items(tuple(map(say_lesson, found)), is_numbered=True))


def say_lesson(lesson: Lesson) -> str:
    """Say a lesson and, below it, whom it is for and who sees to it."""
    owner = lesson.owner.name if lesson.owner else ""
    said = ((_("For whom"), lesson.addressee), (_("Who has to see to it"), owner), (_("By when"), day(lesson.due_on)))
    return f"{lesson.text}\n{' · '.join(f'{term}: {words}' for term, words in said if words)}".strip()
