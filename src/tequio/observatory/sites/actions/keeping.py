"""Keeping what a look found."""

from __future__ import annotations

from datetime import datetime, timedelta

from django.db import transaction

from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.observatory.actions._revising import revise_observatory
from tequio.observatory.models import Observatory, ObservedSite
from tequio.observatory.sites import events, policies, queries
from tequio.observatory.sites.actions._copying import renew_copy
from tequio.observatory.sites.actions._stating import state_verdict
from tequio.observatory.sites.verdict import join_findings, judge_site, name_finding
from tequio.observatory.sites.vocab import DAILY, HOURLY, SECOND_TRY, ChangeKind
from tequio.observatory.vocab import SiteStanding
from tequio.record.actions import audit
from tequio.replay.survey import Survey, report_trouble


@transaction.atomic
def keep_survey(*, site: ObservedSite, survey: Survey, actor: Actor, at: datetime) -> None:
    """Keep what a look found, unless it was called off meanwhile. One that found nothing new only leaves its hour."""
    require(policies.can_read_sites(actor))
    rules = Observatory.objects.select_for_update().get(jurisdiction=site.jurisdiction_id)
    found = ObservedSite.objects.select_for_update().filter(pk=site.pk, began_at=site.began_at).first()
    if found is None or found.standing == SiteStanding.RETIRED:
        return
    accused = queries.list_accusations(found)
    is_new = survey.copy is not None and renew_copy(found, survey.copy, at)
    _end_look(found, survey, at)
    is_judged = _renew_standing(found, survey, at - timedelta(days=rules.still_days), at)
    found.save()
    is_verdict = is_judged or accused != queries.list_accusations(found) or not queries.is_stated(found)
    if not (is_new or is_verdict):
        return
    if is_new or is_judged:
        revise_observatory(found.jurisdiction_id)
    if is_verdict:
        state_verdict(site=found, actor=actor, at=at)
    else:
        changed = events.SiteChanged(tenant=found.jurisdiction.urn, subject=found.urn, standing=found.standing)
        audit(changed, actor=actor, at=at)


def _end_look(site: ObservedSite, survey: Survey, at: datetime) -> None:
    """Note what was verified, and when the next look is."""
    if survey.checkpoint:
        site.policy, site.checkpoint = survey.policy, survey.checkpoint
    if survey.moved_at:
        site.moved_at = datetime.fromisoformat(survey.moved_at)
    if survey.copy is not None:
        site.copied_at = at
    if survey.is_whole:
        if site.has_missed_whole or not survey.trouble:
            site.whole_at = at
        if site.has_missed_whole and survey.trouble:  # or a site could fail only when it is looked at closely
            (missed,) = report_trouble("unfinished").findings
            site.findings = [one for one in site.findings if one != missed] + [missed]
        site.has_missed_whole = bool(survey.trouble)
    site.misses = site.misses + 1 if survey.trouble else 0
    usual = at + SECOND_TRY if site.misses == 1 else (site.began_at or at) + HOURLY
    site.next_at = max(usual, at + min(timedelta(seconds=survey.retry_after), DAILY))
    site.looked_at, site.began_at = at, None


def _renew_standing(site: ObservedSite, survey: Survey, still_before: datetime, at: datetime) -> bool:
    """Say how a site stands, and tell whether that is news."""
    accused = {name_finding(one) for one in survey.findings if one["is_false"]}
    if site.misses == 1 and site.standing != SiteStanding.WAITING and not accused:
        return False
    is_news = bool(accused - set(map(name_finding, site.findings)))
    site.findings = join_findings(site.findings, survey)
    is_still = site.moved_at is not None and site.moved_at < still_before
    was = site.standing
    site.standing = judge_site(survey, site.findings, was_copied=site.copied_at is not None, is_still=is_still)
    if site.standing != was:
        site.since, is_news = at, True
    if is_news:
        told = {"was": was, "now": site.standing, "findings": site.findings, "proof": survey.proof}
        site.changes.create(at=at, kind=ChangeKind.STANDING, **told)
    return is_news
