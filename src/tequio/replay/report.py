"""What was found, for people: the verdict in one sentence, then what differs, the worst first, then all the rest."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby

from tequio.kit.tongue import Tongue, ngettext, sentence
from tequio.kit.tongue import gettext_noop as _
from tequio.replay.findings import WORST_FIRST
from tequio.tlog.finding import FALSE, UNVERIFIABLE, Finding, Word

_MOST = 50  # so many of a kind are enough to read
_LONG = 40  # letters: whoever repeats so many repeats one text

_BROKEN = _(
    "The public log of this site fails verification. Until that is explained, nothing that the site says is proven."
)
_UNREAD = _("What this site shows could not be compared with its record.")
_ALIKE = _("Everything that was compared agrees.")
_PARTED = ngettext(
    "This site differs from its record on %(n)s point.",
    "This site differs from its record on %(n)s points.",
)
_PARTLY = ngettext(
    "What was compared agrees, but %(n)s thing could not be compared.",
    "What was compared agrees, but %(n)s things could not be compared.",
)
_CHANGED = ngettext(
    "%(n)s thing changed with no entry since the last look. A date may have come, or somebody edited it.",
    "%(n)s things changed with no entry since the last look. A date may have come, or somebody edited them.",
)
_MORE = ngettext(
    "and %(n)s more of the same kind: --json names it",
    "and %(n)s more of the same kind: --json names them all",
)


def write_report(findings: Sequence[Finding], tongue: Tongue) -> list[str]:
    """Return the lines of a report."""
    points = list_points(findings)
    agreed = [one for one in findings if one.exit != FALSE and one.verdict not in (Word.NOT_PROVEN, Word.CHANGED)]
    unproven = [one for one in findings if one.exit != FALSE and one.verdict == Word.NOT_PROVEN]
    changed = _list_changes(findings, points)
    unproven.sort(key=lambda one: one.exit != UNVERIFIABLE)
    rest = [one.line(tongue) for one in (*agreed, *unproven)]
    told = [sentence(_CHANGED, {"n": len(changed)}, tongue), *_write_points(changed, tongue)] if changed else []
    return [_judge(findings, points, tongue), *_write_points(points, tongue), *told, *rest]


def list_points(findings: Iterable[Finding]) -> list[Finding]:
    """Return what is false, each change once and the worst first."""
    return sorted(_join_repeated(one for one in findings if one.exit == FALSE), key=_rank)


def _list_changes(findings: Iterable[Finding], points: Sequence[Finding]) -> list[Finding]:
    """Return what changed with no entry, each once, but for the things and pages that are accused already."""
    accused = {one.values.get(name) for one in points for name in ("thing", "url")} - {None}
    changed = (one for one in findings if one.verdict == Word.CHANGED)
    others = (one for one in changed if not accused & {one.values.get("thing"), one.values["url"]})
    return sorted(_join_repeated(others), key=lambda one: one.code)


def _judge(findings: Sequence[Finding], points: Sequence[Finding], tongue: Tongue) -> str:
    """Return the verdict."""
    if any(one.verdict != Word.OTHERWISE for one in points):
        return sentence(_BROKEN, {}, tongue)
    if points:
        return sentence(_PARTED, {"n": len(points)}, tongue)
    if {"no-log", "replay-skipped"} & {one.code for one in findings}:
        return sentence(_UNREAD, {}, tongue)
    unread = sum(one.exit == UNVERIFIABLE for one in findings)
    return sentence(_PARTLY, {"n": unread}, tongue) if unread else sentence(_ALIKE, {}, tongue)


def _write_points(points: Iterable[Finding], tongue: Tongue) -> Iterator[str]:
    for _code, group in groupby(points, key=lambda one: one.code):
        alike = list(group)
        yield from (one.line(tongue) for one in alike[:_MOST])
        if len(alike) > _MOST:
            yield sentence(_MORE, {"n": len(alike) - _MOST}, tongue)


def _join_repeated(findings: Iterable[Finding]) -> list[Finding]:
    """Return findings without those that tell one change again: of another list or page, or of who repeats a text."""
    found: dict[object, Finding] = {}
    for number, one in enumerate(findings):
        recorded, shown = (str(one.values.get(name, "")) for name in ("was", "now"))
        key: object = number
        if one.code in ("says", "page-says"):
            thing = next((word for word in str(one.values["thing"]).split() if word.startswith("urn:")), "")
            about = "" if len(recorded) > _LONG else (thing, str(one.values["field"]).rpartition(".")[2])
            key = about, recorded, shown
        elif one.code in ("unsaid", "page-unsaid"):
            key = "unsaid", one.values["thing"]
        elif one.code in ("changed-page", "changed-cut"):
            key = one.code, shown
        found.setdefault(key, one)
    return list(found.values())


def _rank(one: Finding) -> int:
    return WORST_FIRST.index(one.code) if one.code in WORST_FIRST else -1
