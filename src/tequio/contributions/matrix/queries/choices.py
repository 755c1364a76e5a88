"""Finding a matrix and its points, and what there is to choose from in it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from django.db.models import F, OuterRef, QuerySet, Subquery
from django.urls import reverse

from tequio.contributions import queries
from tequio.contributions.matrix.vocab import MOST_PER_FACT
from tequio.contributions.models import Answer, Point, Thread
from tequio.contributions.vocab import Kind, Passage, Purpose, State
from tequio.kit import urn
from tequio.kit.cache import cached_in_pages
from tequio.people.models import Institution, Jurisdiction, Office
from tequio.record import queries as record
from tequio.record.queries import Resolved

AT_ONCE = 2000  # rows that one query names


def find_matrix(place: Jurisdiction, kind: str, public_id: str) -> tuple[Thread, Resolved] | None:
    """Return the review of a thing of a place that everybody may see, whether it still takes comments or not."""
    name = record.urn(kind, public_id)
    thread = queries.thread_about(name, Purpose.REVIEW)
    about = queries.find_thing(name) if thread and thread.jurisdiction_id == place.pk else None
    return (thread, about) if thread and about else None


def matrix_url(thread: Thread, name: str = "matrix", *more: str) -> str:
    """Return an address of a review's matrix, by its name; needs the jurisdiction at hand."""
    named = urn.parse(thread.thing)
    return reverse(f"contributions:{name}", args=[thread.jurisdiction.slug, named.kind, named.id, *more])


def select_points(thread: Thread) -> QuerySet[Point]:
    """Return every point of a matrix, in no order; never the report of an error."""
    return Point.objects.filter(contribution__thread=thread).exclude(contribution__kind=Kind.ERROR).order_by()


def select_answer(field: str) -> Subquery:
    """Return a field of the answer that counts, for each of some points."""
    return Subquery(Answer.objects.filter(point=OuterRef("pk")).order_by("-pk").values(field)[:1])


def points_by_key(thread: Thread, keys: Iterable[str]) -> dict[str, Point]:
    """Return the points of a matrix that some keys name, each with its contribution; unknown keys are left out."""
    wanted, found = set(keys), {}
    names = sorted({name for key in wanted if (name := key.partition("-")[0]).isalnum()})
    for some in batches(names, AT_ONCE):
        for one in Point.objects.filter(contribution__public_id__in=some).select_related("contribution"):
            if one.key in wanted and one.contribution.thread_id == thread.pk and not one.contribution.is_error:
                one.contribution.thread = thread
                found[one.key] = one
    return found


def load_points(pks: Sequence[int], *, but_of: Institution | None = None) -> list[Point]:
    """Return those of some points that everybody reads, for an action; but for what an institution wrote."""
    found: list[Point] = []
    for some in batches(pks, AT_ONCE):
        # By their keys alone: asked for their state too, SQLite tries every key on every contribution.
        rows = Point.objects.filter(pk__in=some).only("pk").order_by()
        read = rows.annotate(state=F("contribution__state"), author=F("contribution__office__institution"))
        found += [one for one in read if one.state == State.SHOWN and not (but_of and one.author == but_of.pk)]
    return found


def batches[T](things: Sequence[T], size: int = MOST_PER_FACT) -> Iterator[Sequence[T]]:
    """Yield some things a few at a time: as many points as an action takes, unless told otherwise."""
    return (things[start : start + size] for start in range(0, len(things), size))


def find_companions(point: Point) -> list[Point]:
    """Return the other points of its group that an answer to it reaches: they wait, or have the answer that it has."""
    rows = Point.objects.filter(group__points=point, contribution__state=State.SHOWN)
    found = list(rows.annotate(said=select_answer("text")).select_related("contribution__thread").order_by("pk"))
    own = next(((one.ruling, one.said) for one in found if one == point), None)
    return [one for one in found if one != point and (not one.ruling or (one.ruling, one.said) == own)]


def assignees_of(place: Jurisdiction) -> list[Institution]:
    """Return the institutions of a place to which points may be assigned: those with an office, to answer by."""
    there = Institution.objects.listed().existing().filter(jurisdiction=place, merged_into=None)
    return list(there.filter(pk__in=Office.objects.order_by().values("institution")))


def list_facets(thread: Thread, assignees: Iterable[int]) -> dict[str, list[tuple[str, str]]]:
    """Return the passages, assignees and groups that the points of a matrix have, as each filter offers them."""
    urns = set(thread.contributions.order_by().values_list("passage", flat=True).distinct()) - {""}
    passages = [one for one in passages_of(thread) if one.urn in urns] if urns else []
    passages += name_passages(urns - {one.urn for one in passages}).values()
    return {
        "passage": [(one.urn, one.label) for one in passages],
        "assignee": [(one.public_id, one.name) for one in Institution.objects.listed().filter(pk__in=assignees)],
        "group": list(thread.groups.order_by("title").values_list("public_id", "title")),
    }


@cached_in_pages
def passages_of(thread: Thread) -> list[Passage]:
    """Return the parts of its thing that people may speak about, in their order."""
    return [one for answer in queries.passages.ask(thread.thing) for one in answer]


def outcomes_of(thread: Thread) -> list[Passage]:
    """Return what a point of a matrix may have changed or become."""
    return [one for answer in queries.outcomes.ask(thread.thing) for one in answer]


def name_passages(urns: Iterable[str]) -> dict[str, Passage]:
    """Say what some urns stand for; what is not public is left out."""
    wanted = set(filter(None, urns))
    found = record.resolve(wanted) if wanted else {}
    return {name: Passage(name, told.title, told.url) for name, told in found.items()}
