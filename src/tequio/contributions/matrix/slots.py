"""What the matrix says in the pages of others."""

from __future__ import annotations

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.contributions.matrix import queries
from tequio.contributions.matrix.vocab import Order, Standing
from tequio.contributions.models import ContributionQuerySet, Thread
from tequio.contributions.queries import answering_institutions
from tequio.kit.duty import Duty
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.record import queries as record
from tequio.web import page


def fill() -> None:
    """Speak in the slots below."""
    page.closed_to_crawlers.add(lambda: ["/*/preguntas/matriz/*?"])


def list_duties(
    officer: Officer, answerable: ContributionQuerySet, public: dict[str, record.Resolved] | None = None
) -> list[Duty]:
    """Say of each review how many points are assigned to an officer's institution, and how many wait in all."""
    owed = queries.list_owed(officer, answerable)
    if public is None:
        public = record.resolve(thread.thing for thread, _all, _own in owed)
    foreign = {thread.thing for thread, _all, _own in owed if not coordinates(officer, thread.jurisdiction_id)}
    behind = answering_institutions(foreign) if foreign else {}
    found = []
    for thread, whole, own in owed:
        about = public[thread.thing].title if thread.thing in public else ""
        if own.count:
            found.append(_make_duty(thread, own, about, is_own=True))
        is_behind = officer.institution_id in behind.get(thread.thing, ())
        if whole.count > own.count and (is_behind or coordinates(officer, thread.jurisdiction_id)):
            found.append(_make_duty(thread, whole, about, is_own=False))
    return found


def _make_duty(thread: Thread, owed: queries.Owed, about: str, *, is_own: bool) -> Duty:
    if is_own:
        what = ngettext(
            "%(n)s point of its review is assigned to your institution",
            "%(n)s points of its review are assigned to your institution",
            owed.count,
        )
    else:
        what = ngettext(
            "%(n)s point of its review waits for an answer", "%(n)s points of its review wait for an answer", owed.count
        )
    asked = queries.Filters(state=Standing.WAITING, mine=is_own, order=Order.DUE)
    return Duty(
        uid=f"{thread.thing}:{'answer-assigned' if is_own else 'answer-review'}",
        kind=_("To answer"),
        what=what % {"n": f"{owed.count:,}"},
        url=f"{thread.matrix_url}?{asked.as_query()}",
        due=owed.due,
        about=about,
        step=_("Open the matrix"),
        is_awaited=True,
    )
