"""An assessment as lines of text and as JSON."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Any

from tequio.kit.tongue import ENGLISH, Tongue, sentence
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.checked import Verdict
from tequio.tables.finding import Example, Finding
from tequio.tables.quality import scores

if TYPE_CHECKING:
    from tequio.tables.assessment import Assessment
    from tequio.tables.profiling import Column
    from tequio.tables.rules.checking import Result

_SAYS = _("%(rows)s rows, %(columns)s columns")
_ROWS = _("rows")
_ROW = _("row %(row)s")
_AS_IT_IS = "%(text)s"
_FINE = _("Nothing to mend was found.")


def lines(assessment: Assessment, tongue: Tongue = ENGLISH) -> Iterator[str]:
    """Yield the report line by line: the size, the columns, then the findings, the gravest first."""
    yield tongue.gettext(_SAYS) % {"rows": f"{assessment.rows:,}", "columns": len(assessment.columns)}
    yield ""
    width = max((len(one.name) for one in assessment.columns), default=0)
    for column in assessment.columns:
        yield f"  {column.name:<{width}}  {_column_text(column)}"
    yield ""
    for score in scores(assessment):
        yield f"  {tongue.gettext(str(score.family)):<{width}}  {score.points_text:>3}  {score.say(tongue)}"
    yield ""
    if not assessment.findings:
        yield tongue.gettext(_FINE)
    for finding in assessment.findings:
        yield _finding_line(finding, tongue) + _places(finding, tongue)


def verdict_lines(verdict: Verdict, tongue: Tongue = ENGLISH, size: tuple[int, int] | None = None) -> Iterator[str]:
    """Yield the short report on one table of several: its name and size (rows, columns), then what was found."""
    name, found = escape_text(verdict.name), verdict.found
    size = (found.rows, len(found.columns)) if found else size
    said = size and tongue.gettext(_SAYS) % {"rows": f"{size[0]:,}", "columns": size[1]}
    yield f"{name}: {said}" if said else f"{name}:"
    if not verdict.findings:
        yield f"  {tongue.gettext(_FINE)}"
    for finding in verdict.findings:
        yield f"  {_finding_line(finding, tongue)}{_places(finding, tongue)}"


def spell_finding(finding: Finding, tongue: Tongue = ENGLISH) -> Iterator[str]:
    """Yield a finding, and below it each of its places with what stands there."""
    yield _finding_line(finding, tongue)
    for one in finding.examples:
        place = [tongue.gettext(_ROW) % {"row": escape_text(one.place)}] if one.row else []
        yield "  " + ": ".join([*place, *([escape_text(one.text)] if one.text else [])])
    if finding.count > len(finding.examples) > 0:
        yield "  …"


def escape_text(text: str) -> str:
    """Return what a file holds on one line, without a character that could deceive a terminal."""
    return sentence(_AS_IT_IS, {"text": text.encode(errors="backslashreplace").decode()})


def verdict_json(verdict: Verdict, tongue: Tongue = ENGLISH) -> dict[str, Any]:
    """Return the report on a table with its name; `refused` is the code of why it was not read, or null."""
    about = {"file": escape_text(str(verdict.file)), "part": verdict.part or None}
    if verdict.found:
        return {**about, "refused": None, **as_json(verdict.found, tongue)}
    return {
        **about,
        "refused": verdict.refusal and verdict.refusal.code,
        "findings": [one.as_json(tongue) for one in verdict.findings],
        "worst": verdict.worst and str(verdict.worst),
    }


def as_json(assessment: Assessment, tongue: Tongue = ENGLISH) -> dict[str, Any]:
    """Return the report for programs; codes and kinds are never translated."""
    return {
        "rows": assessment.rows,
        "columns": [_profile(one) for one in assessment.columns],
        "quality": [
            {"family": one.family.name.lower(), "points": one.points, "good": one.good, "all": one.all}
            for one in scores(assessment)
        ],
        "rules": list_rules(assessment.results),
        "findings": [one.as_json(tongue) for one in assessment.findings],
        "worst": str(assessment.worst) if assessment.worst else None,
    }


def list_rules(results: Iterable[Result]) -> list[dict[str, Any]]:
    """Return for programs how many rows break each rule."""
    return [{"name": one.rule.name, "severity": str(one.rule.severity), "count": one.count} for one in results]


def _column_text(column: Column) -> str:
    about = "≈" if column.is_estimated else ""
    return f"{column.reading.kind:<9} {column.share:>6.1%}  {about}{column.distinct:,}"


def _profile(column: Column) -> dict[str, Any]:
    return {
        "name": column.name,
        "type": str(column.reading.kind),
        "filled": column.filled,
        "distinct": column.distinct,
        "distinct_is_estimated": column.is_estimated,
        "shortest": column.shortest,
        "longest": column.longest,
        "minimum": column.least,
        "maximum": column.most,
        "mean": column.mean,
        "common": [{"value": text, "count": count} for text, count in column.common],
    }


def _finding_line(finding: Finding, tongue: Tongue) -> str:
    severity = tongue.gettext(str(finding.severity))
    return f"{severity:<10} {finding.say(tongue)}"


def _place_text(one: Example) -> str:
    return escape_text(f"{one.place} ({one.text})" if one.text else one.place)


def _places(finding: Finding, tongue: Tongue) -> str:
    if not finding.examples:
        return ""
    said = ", ".join(map(_place_text, finding.examples[:3]))
    more = "…" if finding.count > 3 else ""
    return f"  [{tongue.gettext(_ROWS)} {said}{more}]"
