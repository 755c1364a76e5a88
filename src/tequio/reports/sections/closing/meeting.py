"""Where people met for a commitment: accountability sessions, workshops, and every other gathering."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.files import queries as files
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import headcount
from tequio.gatherings.queries.laying import lay_lessons
from tequio.gatherings.vocab import Kind, LessonKind, Presence, State
from tequio.kit.month import Precision
from tequio.paper.writing import Heading, Items, Paragraph, Table, table
from tequio.people.queries import Visitor
from tequio.plans.models import Commitment
from tequio.reports.sections.closing.wording import Episode, take_blocks
from tequio.reports.sections.prose import join_sentences, lay_prose, say_purpose, say_venue, say_when, write_sentence
from tequio.reports.sections.saying import (
    cite_page,
    days_of,
    uses_part,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Proof, Scope, Shot, Told
from tequio.tracking.evaluations.queries import gatherings_about
from tequio.training.cards.models import GalleryPicture
from tequio.web.templatetags.tequio import period


def read_gatherings(scope: Scope, commitment: Commitment, *kinds: str, state: str = State.REPORTED) -> list[Gathering]:
    """Return the gatherings about a commitment that were reported, of some kinds or of any, the oldest first."""
    found = gatherings_about(commitment, Visitor()).filter(state=state, kind__in=kinds or Kind.values)
    found = found.select_related("jurisdiction", "convener").prefetch_related("attendance").order_by("on", "pk")
    return list(found) if uses_part(scope, "gatherings") else []


def lay_gatherings(found: Sequence[Gathering]) -> Table:
    """Say of some gatherings when they were, where, and how many came."""
    rows = [
        (period(one.on, one.precision), one.title, one.venue or one.region, str(headcount(one).total or ""))
        for one in found
    ]
    return table((_("Day"), _("Activity"), _("Place"), _("People")), rows, (1.8, 5, 3, 1.3))


def lay_gathering(met: Gathering, *, says_count: bool = True) -> Iterator[Told]:
    """Say what a gathering was for, when and where and, once it is reported, how many came and what happened."""
    people = headcount(met).total if met.is_reported else 0
    if people:
        yield Figure(f"{met.public_id}-people", _("People who came"), str(people), is_shown=False)
    came = write_sentence(ngettext("One person came.", "%(n)s people came.", people), n=people)
    purpose = say_purpose(met.purpose, is_past=met.is_reported)
    yield from lay_prose(_say_occasion(met), says_count and people and came, purpose, met.is_reported and met.summary)
    if not met.is_reported:
        return
    if moments := tuple(join_sentences(one.title, one.text) for one in met.moments.all()):
        yield Items(moments, is_numbered=True)
    if practices := met.minute.get("practices"):
        yield from (Heading(_("Practices that were shared"), 2), Items(tuple(practices)))
    yield from _lay_decisions(met)


def _say_occasion(met: Gathering) -> str:
    presence = met.how_to_attend
    where = say_venue(met.venue) if met.venue else ""
    region = met.region if met.region not in met.venue else ""
    said = (
        say_when(met.on, precision=met.precision) + (f" ({met.hours})" if met.hours else ""),
        str(presence.label).lower() if presence and not (presence == Presence.IN_PERSON and where) else "",
        where,
        region,
    )
    held = _("It took place %(when)s.") if met.is_reported else _("It was announced to take place %(when)s.")
    called = met.convener and write_sentence(_("It was called by %(who)s."), who=met.convener.name)
    return join_sentences(held % {"when": ", ".join(filter(None, said))}, called)


def _lay_decisions(met: Gathering) -> Iterator[Told]:
    if decided := tuple(met.minute.get("decisions", ())):
        yield from (Paragraph(_("This is what was decided:")), Items(decided, is_numbered=len(decided) > 1))


def miss_reports(scope: Scope, found: Sequence[Gathering]) -> Iterator[Gap]:
    """Name those of some announced gatherings whose day has passed."""
    for one in found:
        if days_of(one)[1] < scope.today:
            says = _("Nobody has reported on “%(title)s”.") % {"title": one.title}
            yield Gap(says, write_address(one.get_absolute_url()))


def find_sessions(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield its accountability sessions, with their moments and what was taken away but for recommendations."""
    for met in read_gatherings(scope, commitment, Kind.ACCOUNTABILITY):
        lessons = lay_lessons(met.lessons.exclude(kind=LessonKind.RECOMMENDATION).select_related("owner"))
        told = (*lay_gathering(met), *take_blocks(lessons, deeper=1), cite_page(met, met.title))
        yield Episode(f"gathering-{met.public_id}", met.title, days_of(met), told)


def find_meetings(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield its other gatherings with what they decided."""
    for met in read_gatherings(scope, commitment, *set(Kind.values) - {Kind.ACCOUNTABILITY, Kind.WORKSHOP}):
        told = (*lay_prose(_say_occasion(met), met.summary), *_lay_decisions(met), cite_page(met, met.title))
        yield Episode(f"gathering-{met.public_id}", met.title, days_of(met), told)


def find_workshops(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield its workshops as one episode: how many, for how many people, and in the annex each of them."""
    if not (found := read_gatherings(scope, commitment, Kind.WORKSHOP)):
        return
    title, count, span = _("Workshops and trainings"), len(found), (found[0].on, days_of(found[-1])[1])
    came, closed = sum(headcount(one).total for one in found), sum(one.is_for_servants for one in found)
    told: list[Told] = [
        Figure("workshops", title, str(count), is_shown=False, rank=6 if count > 1 else 0),
        Figure("attendances", _("Attendances in all"), str(came), is_shown=False, rank=3 if came else 0),
    ]
    if closed:
        told.append(Figure("for-servants", _("Only for public servants"), str(closed), is_shown=False))
    when = say_when(*span, Precision.YEAR if any(one.precision == Precision.YEAR for one in found) else Precision.MONTH)
    held = ngettext("There was one workshop %(when)s.", "There were %(n)s workshops and trainings %(when)s.", count)
    counted = ngettext("One attendance was counted.", "%(n)s attendances were counted.", came)
    told += lay_prose(
        write_sentence(held, n=count, when=when),
        came and write_sentence(counted, n=came),
        closed and _say_closed(closed, count),
    )
    yield Episode("workshops", title, span, (*told, Proof(title, (lay_gatherings(found),)), *_offer_galleries(found)))


def _offer_galleries(found: Sequence[Gathering]) -> Iterator[Shot]:
    pictures = list(GalleryPicture.objects.filter(workshop__gathering__in=found).select_related("file"))
    seen = files.visible([one.file_id for one in pictures], Visitor()) if pictures else ()
    return (Shot(one.file.public_id, one.alt, one.alt, one.credit, True) for one in pictures if one.file_id in seen)


def _say_closed(closed: int, count: int) -> str:
    if closed == count:
        return _("Only public servants could attend.")
    return ngettext("One was only for public servants.", "%(n)s were only for public servants.", closed) % {"n": closed}
