"""What a card says of a commitment, a plan, a place or an institution: the same on another site and in a picture."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from django.conf import settings
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.days import write_day
from tequio.people.models import Institution, Jurisdiction
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.vocab import State
from tequio.tracking import queries as tracking
from tequio.tracking.queries.course import Course
from tequio.tracking.queries.word import words_of
from tequio.web.loom import Row, Thread
from tequio.web.templatetags.tequio import WORDS

ROWS = 4  # commitments that a card of several names


@dataclass(frozen=True, kw_only=True)
class Card:
    """An answer that can leave the site: `above` says where it belongs, `rows` or `course` are its drawing."""

    place: Jurisdiction
    on: date
    url: str
    above: str
    title: str
    headline: str
    detail: str
    dye: str
    answerers: str = ""
    rows: Sequence[Row] = ()
    caption: str = ""
    course: Course | None = None
    undrawn: Sequence[Thread] = ()  # of the commitments that have no row: the legend counts them too
    is_warning: bool = False  # the bad news is the detail, not the headline
    commitment: Commitment | None = None  # the one that it tells of: it has a summary too

    @property
    def sentence(self) -> str:
        """All that it says, for whoever does not see its picture."""
        return " ".join(filter(None, [f"{self.title.rstrip('.')}.", self.headline, self.detail, self.answerers]))

    @property
    def source(self) -> str:
        """Of which day it is, and who says so."""
        said = {"day": write_day(self.on), "site": settings.SITE_TITLE, "place": self.place.name}
        return _("As of %(day)s. Source: %(site)s, %(place)s.") % said

    @property
    def legend(self) -> list[tuple[str, str]]:
        """The looks of its threads, each with its words and how many have it."""
        threads = [thread for row in self.rows for thread in row.threads] + list(self.undrawn)
        counts = Counter(one.face for one in threads) + Counter("late" for one in threads if one.is_reported_late)
        words = {**WORDS, "accepted": _("Verified"), "claim": _("Under review"), "late": _("Of all these, overdue")}
        words["not-started"] = _("Not started or no report")
        return [(face, f"{words[face]}: {counts[face]:,}") for face in words if counts[face]]


def find_card(place: Jurisdiction, kind: str, public_id: str, *, at: datetime) -> Card | None:
    """Return the card of something public in a place, by the word of its address; without one, of the place."""
    if not kind:
        return _make_place_card(place, at)
    found = {"compromisos": _find_commitment_card, "planes": _find_plan_card, "instituciones": _find_institution_card}
    return found[kind](place, public_id, at)


def _find_commitment_card(place: Jurisdiction, public_id: str, at: datetime) -> Card | None:
    public = Commitment.objects.filter(state=State.PUBLISHED, plan__state=State.PUBLISHED, plan__jurisdiction=place)
    one = public.select_related("plan__jurisdiction").filter(public_id=public_id).first()
    if one is None:
        return None
    verdict = tracking.verdicts_of([one], at=at)[one.pk]
    return Card(
        place=place,
        on=verdict.on,
        url=one.get_absolute_url(),
        above=f"{place.name} · {one.plan.name}",
        title=one.title,
        headline=verdict.headline,
        detail=verdict.explanation + (" " + _("Somebody disagrees.") if verdict.is_disputed else ""),
        dye=verdict.dye,
        answerers=verdict.who_answers,
        rows=[Row("", verdict.threads)] if verdict.steps else [],
        commitment=one,
    )


def _find_plan_card(place: Jurisdiction, public_id: str, at: datetime) -> Card | None:
    public = ActionPlan.objects.filter(state=State.PUBLISHED, jurisdiction=place).select_related("jurisdiction")
    plan = public.filter(public_id=public_id).first()
    if plan is None:
        return None
    card = _make_score_card(place, [plan], at, url=plan.get_absolute_url(), above=place.name, title=plan.name)
    course = tracking.course_of(plan, at=at)
    return card if course.is_empty else replace(card, course=course, rows=(), undrawn=(), caption=course.finding)


def _make_place_card(place: Jurisdiction, at: datetime) -> Card:
    plans = list(place.plans.filter(state=State.PUBLISHED).order_by("-start", "-pk"))
    return _make_score_card(
        place,
        plans,
        at,
        url=reverse("portal:place", args=[place.slug]),
        above=" · ".join(one.name for one in plans),
        title=_("Does %(name)s keep its word?") % {"name": place.name},
    )


def _make_score_card(
    place: Jurisdiction, plans: Sequence[ActionPlan], at: datetime, *, url: str, above: str, title: str
) -> Card:
    verdicts = tracking.sort_by_delay(one for plan in tracking.glance_at_plans(plans, at=at) for one in plan.verdicts)
    score = tracking.score_verdicts(verdicts)
    some = _("%(n)s of %(all)s, the most overdue first") if score.late else _("%(n)s of its %(all)s commitments")
    return Card(
        place=place,
        on=score.until or place.day_of(at),
        url=url,
        above=above,
        title=title,
        headline=score.headline if verdicts else _("No commitment has been published yet") + ".",
        detail=score.explanation if verdicts else "",
        dye="" if score.late else score.dye,
        is_warning=bool(score.late),
        undrawn=[thread for one in verdicts[ROWS:] for thread in one.threads],
        rows=[Row(one.commitment.title, one.threads) for one in verdicts[:ROWS]],
        caption=some % {"n": ROWS, "all": f"{len(verdicts):,}"} if len(verdicts) > ROWS else "",
    )


def _find_institution_card(place: Jurisdiction, public_id: str, at: datetime) -> Card | None:
    listed = Institution.objects.listed().select_related("jurisdiction", "merged_into__jurisdiction")
    found = listed.filter(jurisdiction=place, public_id=public_id).first()
    if found is None or not (one := found.current).is_listed:
        return None
    word = words_of([one], at=at)[one.pk]
    return Card(
        place=place,
        on=word.until or place.day_of(at),
        url=one.get_absolute_url(),
        above=place.name,
        title=one.name,
        headline=word.headline,
        detail=word.explanation,
        dye="" if word.late else word.dye,
        is_warning=bool(word.late),
        rows=[Row("", word.threads)] if word.steps else [],
    )
