"""Words that name a field and yet answer the one above: a milestone that is called "Diagnóstico", or its "Inicio"."""

from __future__ import annotations

from collections.abc import Container, Sequence

from tequio.planreader.dates import is_date, says_month
from tequio.planreader.fields import is_usual_name
from tequio.planreader.headings import PARTIES, Heading
from tequio.planreader.rows import Row

_DATES = ("start", "end")
_MOST_DETAILS = 6
_NEAR = 2


def without_lookalikes(rows: Sequence[Row], named: Sequence[Heading], stressed: Container[int]) -> list[Heading]:
    """Return the headings but those that are a part of an answer; `stressed` are the lines in bold."""
    found: list[Heading] = []
    details: Container[Heading] = ()
    for at, heading in enumerate(named):
        if heading in details or (found and _is_answer(rows, heading, found[-1], stressed)):
            continue
        found.append(heading)
        if heading.field == "milestones":
            details = _find_details(rows, heading, named[at + 1 : at + _MOST_DETAILS])
    return found


def _find_details(rows: Sequence[Row], steps: Heading, below: Sequence[Heading]) -> list[Heading]:
    """Return the labels that follow the only milestone, if they give it the dates that it lacks."""
    run: list[Heading] = []
    for one in below:
        is_next = one.row - (run[-1] if run else steps).row <= _NEAR + (not run) and not rows[one.row - 1].is_blank
        if not (is_next and one.is_answered and one.number is None and one.field in (*_DATES, "government")):
            break
        run.append(one)
    if not any(one.field in _DATES for one in run):
        return []
    between = rows[steps.row : run[0].row]
    items = sum(":" not in row.text for row in between[1:]) + sum(row.text.count("\n") for row in between)
    return [] if items > 1 or any(says_month(row.passage) for row in between) else run


def _is_answer(rows: Sequence[Row], heading: Heading, above: Heading, stressed: Container[int]) -> bool:
    row = rows[heading.row]
    if above.is_answered or heading.shape == "columns":
        return False
    if heading.shape == "beside":
        is_dated = heading.field not in (*_DATES, "period") and any(map(is_date, row.filled_cells))
        return above.field == "milestones" and is_dated
    if heading.number is not None or rows[heading.row - 1].is_blank:
        return False
    if heading.is_answered:
        is_resource = heading.field == "resources" or (heading.field == "period" and not says_month(row.passage))
        return (above.field == "resources" and is_resource) or (above.field == "period" and heading.field in _DATES)
    is_plain = not heading.sign and row.first not in stressed and row.flat[: heading.start].strip() == ""
    return (
        is_plain and not row.text.isupper() and not is_usual_name(row.flat.strip()) and _is_listed(rows, heading, above)
    )


def _is_listed(rows: Sequence[Row], heading: Heading, above: Heading) -> bool:
    """Say whether plain words stand where an answer does: right below a heading, or in a list of their like."""
    if heading.row == above.row + 1:
        return len(rows[above.row].passage.lines) == 1
    before = rows[heading.row - 1]
    if before.is_table or says_month(before.passage):
        return False
    return above.field == "milestones" or (above.field in PARTIES and rows[heading.row].flat.startswith("organizaci"))
