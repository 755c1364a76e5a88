"""Every change of pledges."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from difflib import SequenceMatcher
from itertools import zip_longest
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.agreements import events, policies, queries
from tequio.agreements.models import Pledge, Practice
from tequio.agreements.vocab import LONGEST_LINE, MOST_PRACTICES
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.proactive import Progress
from tequio.kit.text import fold, tidy
from tequio.people.actions import Workflow
from tequio.record.actions import record

# How alike a word and its correction are, by difflib: one of five letters may gain another, one of ten may change one.
_LEAST_LIKENESS = 0.9
# Each digit is a word: 2024 is no correction of 2023.
_WORDS = re.compile(r"\d|[^\W\d]+")


class PledgeWorkflow(Workflow[Pledge]):
    """The life of a pledge."""

    model = Pledge
    drafted, deleted = events.PledgeDrafted, events.PledgeDeleted
    published, corrected, withdrawn = events.PledgePublished, events.PledgeCorrected, events.PledgeWithdrawn

    def lock(self, item: Pledge) -> Pledge:
        return lock_row(Pledge.objects.select_related("jurisdiction", "institution", "commitment"), item.pk)

    def fill(self, item: Pledge, values: Mapping[str, Any], at: datetime) -> None:
        """Take institution, topic, signed_on, signatory, practices (their titles), stated (how many) and commitment.

        What one institution reported is not said of another.
        """
        if item.pk and values["institution"].current_id != item.institution.current_id:
            item.practices.all().delete()
        titles = _fill_pledge(item, values, at)
        if not item.pk:
            item.save()
        _keep_practices(item, titles)

    def hash_words(self, item: Pledge) -> str:
        return queries.write_text(item)[1]

    def describe_facts(self, item: Pledge) -> dict[str, Any]:
        return {"institution": item.institution.urn, "practices": item.practices.count}

    def list_warnings(self, item: Pledge, step: str) -> Iterable[Any]:
        return item.practices.all() if step == "delete" else ()


WORKFLOW = PledgeWorkflow()


@transaction.atomic
def report_practice(
    *, pledge: Pledge, number: int, progress: str, url: str = "", actor: Actor, at: datetime
) -> Practice:
    """Say how a practice of a pledge stands; the same again changes nothing.

    Raises Refused where a published one has no address.
    """
    pledge = WORKFLOW.lock(pledge)
    require(policies.can_report_practices(actor, pledge))
    if progress not in Progress.values:
        raise Refused("progress", _("Choose how it stands."))
    if progress == Progress.PUBLISHED and not url:
        raise Refused("url", _("Say where it can be seen."))
    practice = pledge.practices.get(number=number)
    if practice.reported_on and (practice.progress, practice.url) == (progress, url):
        return practice
    practice.progress, practice.url, practice.reported_on = progress, url, pledge.jurisdiction.day_of(at)
    practice.save()
    fact = events.PracticeReported(
        tenant=pledge.jurisdiction.urn,
        subject=pledge.urn,
        practice=number,
        progress=progress,
        text=queries.write_text(pledge)[1],
    )
    record(fact, actor=actor, at=at)
    return practice


def _fill_pledge(pledge: Pledge, values: Mapping[str, Any], at: datetime) -> list[str]:
    """Give a pledge its words, tidy, and return the titles of its practices."""
    place = pledge.jurisdiction_id
    pledge.institution, pledge.commitment = values["institution"], values.get("commitment")
    pledge.topic, pledge.signatory, pledge.signed_on = (
        tidy(values["topic"]),
        tidy(values["signatory"]),
        values["signed_on"],
    )
    if pledge.institution.jurisdiction_id != place:
        raise Refused("institution", _("Choose an institution from this government's directory."))
    cited = pledge.commitment
    if cited and not cited.is_public_in(place):
        raise Refused("commitment", _("Choose one of this government's public commitments."))
    for name in ("topic", "signatory"):
        if not getattr(pledge, name):
            raise Refused(name, _("Write something here."))
    if pledge.signed_on > pledge.jurisdiction.day_of(at):
        raise Refused("signed_on", _("The date cannot be in the future: a letter is recorded after it is signed."))
    titles = [title for one in values["practices"] if (title := tidy(one))]
    _check_titles(titles, values["stated"])
    return titles


def _check_titles(titles: Sequence[str], stated: int) -> None:
    if not titles:
        raise Refused("practices", _("Write at least one practice."))
    if len(titles) > MOST_PRACTICES or max(map(len, titles)) > LONGEST_LINE:
        told = {"most": MOST_PRACTICES, "longest": LONGEST_LINE}
        raise Refused("practices", _("At most %(most)s practices, each of up to %(longest)s characters.") % told)
    if len(set(map(fold, titles))) < len(titles):
        raise Refused("practices", _("Two of these practices are the same."))
    if len(titles) != stated:
        told = {"stated": stated, "written": len(titles)}
        raise Refused(
            "stated",
            _("Practices stated in the letter: %(stated)s. Listed below: %(written)s. They must match.") % told,
        )


def _keep_practices(pledge: Pledge, titles: Sequence[str]) -> None:
    """Write the practices anew. One that says the same, but for typing mistakes, keeps what was reported of it."""
    before, words = list(pledge.practices.all()), set(map(fold, titles))
    same = {fold(one.title): one for one in before}
    replaced = {one.number: one for one in before if fold(one.title) not in words}
    pledge.practices.all().delete()
    for number, title in enumerate(titles, start=1):
        practice = same.get(fold(title)) or replaced.get(number)
        if practice is None or not _has_same_words(practice.title, title):
            practice = Practice(pledge=pledge)
        practice.pk, practice.number, practice.title = None, number, title
        practice.save(force_insert=True)


def _has_same_words(before: str, after: str) -> bool:
    """Tell whether two lines say the same, but for typing mistakes: as many words, each as before or nearly."""
    pairs = zip_longest(_WORDS.findall(fold(before)), _WORDS.findall(fold(after)), fillvalue="")
    return all(SequenceMatcher(None, *pair).ratio() >= _LEAST_LIKENESS for pair in pairs)
