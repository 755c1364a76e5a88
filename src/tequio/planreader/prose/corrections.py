"""What a person showed or corrected within a commitment: its steps, their dates, and who answers."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from tequio.paper.text import Line, Passage, flat
from tequio.planreader.dates import find_time, is_date, read_days, read_time, read_typed
from tequio.planreader.draft import DraftCommitment, DraftGroup, DraftMilestone, DraftObjective, Place, Quote
from tequio.planreader.notes import Notes, place_of
from tequio.planreader.prose.labels import fold_label, guess_column, split_label
from tequio.planreader.prose.paragraphs import Paragraph
from tequio.planreader.prose.runs import name_column_of

Steps = list[tuple[int, DraftMilestone]]
"""Each step with the number of its paragraph."""


def find_alike(examples: Iterable[int], paragraphs: Sequence[Paragraph]) -> set[int]:
    """Return the paragraphs that look like an example, and stand in its column or below its label."""
    shown = [at for at in examples if 0 <= at < len(paragraphs)]
    keys = list(_list_keys(paragraphs)) if shown else []
    wanted = {keys[at] for at in shown}
    return {at for at, key in enumerate(keys) if key in wanted}


def _list_keys(paragraphs: Sequence[Paragraph]) -> Iterator[Hashable]:
    above = ""
    for one in paragraphs:
        if one.mark.kind:
            yield one.mark.shape, one.look
        elif one.heading or (one.column is not None and len(one.row.filled_cells) > 2 and one.row is not one.head):
            yield name_column_of(one), one.opens_cell or bool(one.mark.shape)
        elif one.is_repeated:
            yield one.label
        else:
            yield above, one.mark.shape, one.look
        is_item = one.column is None and one.mark.shape and not one.is_heading
        if one.is_repeated and (one.stands_out or one.column == 0 or not is_item) and not _find_value(one, is_own=True):
            above = one.label
        elif one.is_heading and one.mark.kind != "step" or one.mark.kind == "commitment":
            above = ""


def _find_value(one: Paragraph, *, is_own: bool = False) -> Passage | None:
    split = split_label(one.passage)
    if split:
        return None if split[1].is_blank else split[1]
    return None if is_own else one.passage


def read_value(one: Paragraph) -> Passage:
    """Return what a paragraph says behind its label; for a label alone, the cell beside it."""
    beside = one.row.filled_cells[-1] if one.is_repeated and one.column == 0 else None
    return _find_value(one, is_own=True) or beside or one.passage


def locate_quote(said: Quote, paragraphs: Sequence[Paragraph]) -> Paragraph:
    """Return the paragraph in which some words begin; the cells of a row share their line."""
    near = [one for one in paragraphs if any(line.number == said.place.first for line in one.passage.lines)]
    words = flat(said.text)[:20]
    return next((one for one in near if words in flat(one.text)), (near or paragraphs)[0])


def locate_steps(steps: Iterable[DraftMilestone], paragraphs: Sequence[Paragraph]) -> Steps:
    """Return each step with the paragraph in which its words begin."""
    by_line: dict[int, list[Paragraph]] = {}
    for one in paragraphs:
        for line in one.passage.lines:
            by_line.setdefault(line.number, []).append(one)
    quoted = ((step.text or Quote("", step.place), step) for step in steps)
    return [(locate_quote(said, by_line.get(said.place.first, paragraphs[:1])).index, step) for said, step in quoted]


def put_steps(draft: DraftCommitment, steps: Sequence[DraftMilestone]) -> DraftCommitment:
    """Return a draft with other steps, each under the objective and the heading that it stands below."""
    if tuple(steps) == draft.milestones:
        return draft
    objectives = draft.objectives
    if not draft.milestones:
        objectives += (DraftObjective("", None, None, draft.place, (DraftGroup(None, tuple(steps)),)),)
    groups = [group for one in objectives for group in one.groups if group.milestones]
    members: dict[int, list[DraftMilestone]] = {}
    at = 0
    for step in steps:
        while (
            groups[at + 1 :]
            and step not in groups[at].milestones
            and groups[at + 1].milestones[0].place.first <= step.place.first
        ):
            at += 1
        members.setdefault(id(groups[at]), []).append(step)

    def fill(one: DraftObjective) -> DraftObjective:
        kept = (replace(each, milestones=tuple(members[id(each)])) for each in one.groups if id(each) in members)
        return replace(one, groups=tuple(kept))

    return replace(draft, objectives=tuple(one for one in map(fill, objectives) if one.groups or one.text))


def read_step(one: Paragraph, notes: Notes) -> DraftMilestone:
    """Read a paragraph as a step, with the dates that it or its row says."""
    cells = [cell for cell in one.row.filled_cells if is_date(cell)]
    when = cells[0] if cells else find_time(one.passage)
    start, end = (
        read_days(cells[0], cells[-1], notes) if cells[1:] else read_time(when, notes) if when else (None, None)
    )
    notes.heading(one.passage.cut(0, one.mark.end))
    label = notes.words(one.passage.cut(*one.mark.span))
    text = notes.words(one.passage.cut(one.mark.end)) or notes.words(one.passage)
    return DraftMilestone(label, text, start, end, (), (), None, place_of(one.passage))


def set_dates[Dated: (DraftCommitment, DraftMilestone)](thing: Dated, shown: Paragraph, notes: Notes) -> Dated:
    """Return a commitment or a step with the date of a paragraph: its deadline, unless it says more."""
    value = read_value(shown)
    start, end = read_time(value if is_date(value) else find_time(value) or value, notes)
    label = shown.heading.text if shown.heading else shown.row.text.replace(value.text, "")
    if guess_column(fold_label(label)) == "start":
        return replace(thing, start=start) if start and start.on else thing
    is_span = start and end and start.on != end.on
    return replace(thing, start=start if is_span else thing.start, end=end) if end and end.on else thing


def retype_dates[Dated: (DraftCommitment, DraftMilestone)](thing: Dated, typed: Mapping[str, str]) -> Dated:
    """Return a commitment or a step with the start and the end that were typed; an empty one is taken away."""
    days = {name: read_typed(typed[name]) or (None, None) for name in ("start", "end") if name in typed}
    start, end = days.get("start", [thing.start])[0], days.get("end", [thing.end])[-1]
    start, end = (
        day and replace(day, place=Place(thing.place.first, thing.place.first)) if name in days else day
        for name, day in (("start", start), ("end", end))
    )
    return replace(thing, start=start, end=end)


def as_passage(text: str, place: Place) -> Passage:
    """Return typed words as if they stood at a place."""
    return Passage((Line(place.first, text),))


def find_cut(steps: Steps, paragraphs: Sequence[Paragraph]) -> set[int]:
    """Return the steps that only go on with the one before: most others are called "Hito 2", and they are not."""
    told = dict(steps)
    lines = [one for one in paragraphs if one.index in told and one.column is None]
    rest = {one.index for one in lines if one.mark.kind != "step"}
    return rest if 2 * len(rest) < len(lines) else set()


def join_steps(steps: Steps, joined: Sequence[int]) -> Steps:
    """Return the steps; the words of a joined one go on those of the one before, which ends when either does."""
    found: Steps = []
    for at, step in steps:
        before = found[-1][1] if found else None
        if at in joined and before and before.text and step.text:
            place = Place(before.place.first, step.place.last)
            text = Quote(f"{before.text.text} {step.text.text}", place)
            whole = replace(
                before, text=text, place=place, start=before.start or step.start, end=step.end or before.end
            )
            found[-1] = found[-1][0], replace(whole, responsible=before.responsible or step.responsible)
        else:
            found.append((at, step))
    return found
