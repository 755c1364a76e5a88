"""What this room says in the pages of others."""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime
from typing import Any

from django.db.models import CharField, Q, TextField
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.erasure.queries import forgetters, quoting_tables
from tequio.catalogue.models import Version
from tequio.catalogue.queries.citing import citers
from tequio.catalogue.queries.places import PART_CODE
from tequio.contributions.finds.queries import TypedTexts, typed_texts
from tequio.kit import finding
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.kit.part import Part, parts
from tequio.kit.policy import Refused
from tequio.kit.urn import parse
from tequio.lab import actions, events, policies, queries, vocab
from tequio.lab.charts import slots as charts
from tequio.lab.initiatives import slots as initiatives
from tequio.lab.lists import WORKS
from tequio.lab.maps import slots as maps
from tequio.lab.models import Work, list_kinds
from tequio.lab.pilots import slots as pilots
from tequio.lab.programme import slots as programme
from tequio.lab.questions import slots as questions
from tequio.lab.stories import slots as stories
from tequio.lab.vocab import State, Writer
from tequio.people import queries as people
from tequio.people.electoral.queries import Outlet, outlets
from tequio.people.models import Jurisdiction, User
from tequio.record import queries as record
from tequio.record.queries import beside
from tequio.web.ways import Link

_LISTS = [
    WORKS,
]
PART = Part(
    vocab.PART,
    vocab.NAME,
    vocab.PURPOSE,
    (vocab.ROUTE, *(one.route for one in _LISTS)),
    lambda place: Work.objects.filter(jurisdiction=place).exists(),
    needs=PART_CODE,
    follows=True,
)
_PROMOTING = Q(kind__in=[noun for noun, one in list_kinds().items() if one.PROMOTES])
_OUTLET = Outlet(
    "work",
    vocab.NAME,
    lambda place, _day: queries.works_of().filter(_PROMOTING, jurisdiction=place),
    queries.describe_outgoing,
    standing=Q(pk__in=[]),
)
_FINDABLE = finding.Source(
    kinds={"work": (WORKS.title, 7)},
    read=queries.read_findable,
    under=queries.list_findable_under,
    every=lambda: (one.urn for one in queries.published_works().iterator()),
)


def fill() -> None:
    """Let each subject speak, in the order of the front page; and speak in the slots of the rooms below."""
    typed_texts.add(list_typed_texts)
    charts.fill()
    questions.fill()
    stories.fill()
    maps.fill()
    initiatives.fill()
    programme.fill()
    pilots.fill()
    parts.add(lambda: [PART])
    outlets.add(lambda: _OUTLET)
    citers.add(queries.cite_dataset)
    forgetters.add(forget_version)
    quoting_tables.add(lambda: [Work._meta.db_table, *(one._meta.db_table for one in list_kinds().values())])
    finding.sources.add(lambda: _FINDABLE)
    record.resolvers.add(queries.resolve_works)
    beside.returned.add(erase_credit_again)
    dictionaries.add(lambda: [field for one in _LISTS for field in one.fields])
    open_tables.add(lambda: [one.open_table(part=PART.code) for one in _LISTS])
    people.abilities.add(lambda: [people.Ability(_("Review the works of the lab"), policies.can_run_lab, PART.code)])
    people.duties.add_if_used(list_reviews)
    people.account_pages.add(lead_to_own_works)
    people.personal_data.add(queries.list_personal_data)
    people.leavers.add(forget_author)


def list_reviews(officer: people.Officer, _at: datetime) -> list[Duty]:
    """Tell the coordination, in one line, that works wait for it."""
    place = officer.office.institution.jurisdiction
    if not (policies.can_run_lab(officer, place) and (first := queries.waiting_works(place).first())):
        return []
    url, what = reverse("lab:own_works", args=[place.slug]), _("Review the works of the lab")
    return [Duty(f"{place.urn}:review-works", "review", what, url, about=first.title, is_awaited=True)]


def lead_to_own_works(user: User) -> list[Link]:
    """Lead from an account to its works in each place."""
    places = Jurisdiction.objects.filter(pk__in=Work.objects.filter(author=user).values("jurisdiction"))
    mine = _("My works")
    return [Link(f"{mine}: {one.name}", reverse("lab:own_works", args=[one.slug])) for one in places]


def forget_author(user: User, actor: Actor, at: datetime) -> None:
    """Erase the credits of an account that is being deleted, and what only it wrote and nobody published."""
    for work in Work.objects.filter(author=user).order_by("-pk"):
        left = actions.erase_credit(work=work, actor=actor, at=at)
        if left.WRITER is not vocab.Writer.ANYBODY:
            continue
        if left.proposal:
            actions.recall_work(work=left, actor=actor, at=at)
        elif not left.is_public:
            with suppress(Refused):  # the work of others rests on it
                actions.WORKFLOW.delete(item=left, actor=actor, at=at)


def forget_version(version: Version, is_repeated: bool, actor: Actor, at: datetime) -> None:
    """Clear every work of a version that is being erased."""
    for work in list(queries.find_quoting_works(version)):
        actions.clear_work(work=work, version=version, is_repeated=is_repeated, actor=actor, at=at)


def erase_credit_again(type: str, body: dict[str, Any]) -> None:
    """Repeat an erasure that came back after a restore: an older backup held the name still."""
    if type in (events.CreditErased.name, events.WorkWithdrawn.name):
        for work in Work.objects.filter(public_id=parse(body["subject"]).id):
            actions.erase_credit(work=work, actor=SYSTEM, at=datetime.fromisoformat(body["at"]))


def list_typed_texts() -> list[TypedTexts]:
    """Name what people write in the kinds of works that are not the coordination's own."""
    return [
        TypedTexts(kind, kind.PLURAL, (*_list_worded(kind), "credit"), lambda rows: rows.filter(state=State.PUBLISHED))
        for kind in list_kinds().values()
        if kind.WRITER is not Writer.COORDINATION
    ]


def _list_worded(kind: type[Work]) -> list[str]:
    return [name for name in kind.TOLD if type(kind._meta.get_field(name)) in (CharField, TextField)]
