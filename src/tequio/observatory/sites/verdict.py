"""How a site stands after a look. Reads no table."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.observatory.sites.vocab import AFTER_TROUBLE
from tequio.observatory.vocab import SiteStanding
from tequio.replay.abstract import Row
from tequio.replay.survey import MOST_FINDINGS, Survey


def join_findings(before: Sequence[Row], survey: Survey) -> list[Row]:
    """Return what a look found, and what was found before that it could not see mended: hiding clears nobody."""
    unread = {one["is_daily"] for one in survey.findings if not one["is_false"]}
    kept = [
        one
        for one in before
        if (one["is_daily"] and not survey.is_whole) or (one["is_false"] and unread & {False, one["is_daily"]})
    ]
    again = {name_finding(one) for one in survey.findings}
    return [*survey.findings, *[one for one in kept if name_finding(one) not in again][:MOST_FINDINGS]]


def name_finding(one: Row) -> tuple[str, ...]:
    """Return what makes two findings the same, although the sizes that they name grow."""
    return one["code"], one["thing"], one["url"]


def judge_site(survey: Survey, findings: Sequence[Row], *, was_copied: bool, is_still: bool) -> SiteStanding:
    """Return the gravest that holds. What never answered did not fall silent."""
    troubled = AFTER_TROUBLE.get(survey.trouble)
    if troubled == SiteStanding.SILENT and was_copied and not any(one["is_false"] for one in survey.findings):
        return troubled
    if any(one["is_false"] for one in findings):
        return SiteStanding.OTHERWISE
    if troubled == SiteStanding.SLOW:
        return troubled
    if findings:
        return SiteStanding.UNVERIFIED
    return SiteStanding.STILL if is_still else SiteStanding.SOUND
