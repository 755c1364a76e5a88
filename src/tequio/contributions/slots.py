"""What this room says in the pages of others."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from django.http import HttpRequest
from django.utils.http import urlencode
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.contributions import actions, exports, queries, tasks
from tequio.contributions.events import ContributionErased
from tequio.contributions.finds import slots as finds
from tequio.contributions.matrix import slots as matrix
from tequio.contributions.models import Contribution, ContributionQuerySet, Thread, thread_url
from tequio.contributions.queries.speaking import find_answerable
from tequio.contributions.vocab import ANNEX_COLUMNS, COLUMNS, SIGNATURE, WITHHELD, Purpose, State
from tequio.contributions.voices import slots as voices
from tequio.contributions.workbooks import slots as workbooks
from tequio.files import queries as files
from tequio.jobs import queries as jobs
from tequio.kit import finding
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.dataset import OpenTable, open_tables
from tequio.kit.dictionary import dictionaries, in_files
from tequio.kit.duty import Duty
from tequio.kit.finding import Document, Source
from tequio.kit.route import address_of
from tequio.kit.urn import parse
from tequio.people import queries as people
from tequio.people.models import Institution
from tequio.people.queries import Officer
from tequio.people.vocab import COORDINATION
from tequio.record import queries as record
from tequio.record.actions import erase_withheld
from tequio.record.events import EntryErased
from tequio.record.queries import Resolved, beside
from tequio.web import page
from tequio.web.ways import Link

# Addresses of an account, or of what somebody follows, are not told to anybody; nor those that hold a secret.
_PRIVATE = ("/cuenta/", "/mi-cuenta/", "/seguir/", "/avisos/")
_TITLE = 12  # words


def fill() -> None:
    """Speak in the slots of the rooms below."""
    matrix.fill()
    workbooks.fill()
    voices.fill()
    finds.fill()
    page.footer.add(error_report_link)
    files.visibility.add(queries.files_visible)
    files.judges.add(queries.files_judged)
    beside.disclosable.add(queries.disclosable_values)
    beside.cited.add(queries.list_cited_answers)
    beside.returned.add(erase_again)
    people.erasers.add(erase_copies)
    people.duties.add(duties)
    people.mentions.add(asked_of_institution)
    queries.responsible.add(addressed_institutions)
    jobs.timetables.add(tasks.timetable)
    finding.sources.add(findable_contributions)
    dictionaries.add(lambda: in_files("preguntas.csv, preguntas.json", COLUMNS))
    whole = (*COLUMNS, *ANNEX_COLUMNS)
    dictionaries.add(lambda: in_files("anexo.json", whole))
    said = OpenTable("preguntas", gettext_lazy("What people asked, and the answers"), whole, exports.read_place)
    open_tables.add(lambda: [said])


def duties(officer: Officer, at: datetime) -> Sequence[Duty]:
    """Say what waits for an officer's answer, and by when; of a review, a line for all its points."""
    owed, things = find_answerable(officer)
    found = owed.exclude(thread__purpose=Purpose.REVIEW).prefetch_related(None).prefetch_related("points")
    return matrix.list_duties(officer, owed, things) + [
        Duty(
            uid=f"{row.urn}:answer",
            kind=_("To answer"),
            what=Truncator(row.text).chars(120),
            url=row.get_absolute_url(),
            due=row.due_on,
            about=row.path if row.is_error else things.get(row.thread.thing, Resolved("")).title,
            step=_("Answer it"),
            is_awaited=True,
        )
        for row in found
        if officer.role == COORDINATION
        or any(one.assignee_id in (None, officer.institution_id) for one in row.points.all())
    ]


def addressed_institutions(urns: Iterable[str]) -> dict[str, frozenset[int]]:
    """Say who answers what is put to an institution: itself, or the one that it was merged into."""
    prefix = record.urn("institution", "")
    asked = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    found = Institution.objects.listed().filter(public_id__in=asked) if asked else ()
    return {one.urn: frozenset({one.current_id}) for one in found}


def asked_of_institution(institution: Institution) -> list[Link]:
    """Return the way to what people put to an institution: removing it would take that from everybody's sight."""
    if queries.thread_about(institution.urn) is None:
        return []
    return [Link(_("Questions and comments"), thread_url(institution.jurisdiction, institution.urn))]


def error_report_link(request: HttpRequest) -> list[tuple[Any, str]]:
    """Return the link of every page's foot by which anybody says that it is wrong."""
    match = request.resolver_match
    is_secret = match is not None and "token" in match.kwargs
    told = "" if is_secret or request.path.startswith(_PRIVATE) else "?" + urlencode({"de": request.path})
    return [(gettext_lazy("Report an error on this page"), address_of("contributions:report_error") + told)]


def erase_copies(event_id: str, names: Collection[str], actor: Actor, at: datetime) -> Collection[str]:
    """Erase what this room keeps of personal values of an entry, whoever may erase the entry's; say which."""
    if "answer" in names and (entry := record.entry(event_id)) and (answer := queries.find_cited_answer(entry)):
        actions.erase_answer(answer=answer, actor=actor, at=at)
        return ("answer",)
    return actions.erase_copies(event_id=UUID(event_id), names=names, actor=actor, at=at)


def erase_again(type: str, body: dict[str, Any]) -> None:
    """Do once more what a fact that came back after a restore did to personal data: an older backup held it still."""
    said = body["data"]
    if type == EntryErased.name:
        event_id, names = said["entry"], said["names"]
    elif type == ContributionErased.name and body.get("corrects"):
        event_id = body["corrects"]
        names = SIGNATURE if said["keeps_text"] else WITHHELD
        erase_withheld(event_id=UUID(event_id), names=names, at=datetime.fromisoformat(body["at"]))
    else:
        return
    erase_copies(event_id, names, SYSTEM, datetime.fromisoformat(body["at"]))


def findable_contributions() -> Source:
    """Return how what people say is found: only what everybody reads."""
    return Source(
        kinds={"contribution": (gettext_lazy("Questions and comments"), 7)},
        read=_read_documents,
        under=_urns_under,
        every=_all_urns,
    )


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    found = queries.contributions_with_details().filter(pk__in=_public_contributions().order_by().values("pk"))
    rows = list(found.filter(public_id__in=[parse(urn).id for urn in urns]))
    public = record.resolve({row.thread.thing for row in rows})
    return (_search_document(row, public[row.thread.thing].title) for row in rows if row.thread.thing in public)


def _urns_under(subject: str) -> Iterator[str]:
    about = dict(Thread.objects.filter(subject=subject).values_list("pk", "thing"))
    public = record.resolve(about.values()) if about else {}
    return _list_urns(_public_contributions().filter(thread__in=[pk for pk, name in about.items() if name in public]))


def _all_urns() -> Iterator[str]:
    return _list_urns(_public_contributions())


def _public_contributions() -> ContributionQuerySet:
    return (
        Contribution.objects.without_error_reports().filter(state=State.SHOWN).exclude(thread__purpose=Purpose.ERRORS)
    )


def _list_urns(found: ContributionQuerySet) -> Iterator[str]:
    ids = found.order_by("pk").values_list("public_id", flat=True)
    return (record.urn("contribution", one) for one in ids.iterator())


def _search_document(one: Contribution, about: str) -> Document:
    answers = [answer.text for point in one.points.all() for answer in point.answers.all()]
    title = Truncator(one.text).words(_TITLE)
    text = "\n".join([one.text, *(point.text for point in one.points.all()), *answers])
    place = one.thread.jurisdiction_id
    return Document(one.urn, "contribution", one.thread.subject, title, text, one.get_absolute_url(), place, about)
