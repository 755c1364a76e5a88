"""Acts for pages, lists, the desk and the search; and what one is assembled from."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from datetime import datetime

from django.db.models import Exists, OuterRef, Prefetch, Q, QuerySet, prefetch_related_objects
from django.utils.translation import gettext as _
from django.utils.translation import pgettext, pgettext_lazy

from tequio.files import queries as files
from tequio.files.models import File
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.formalities.signing.vocab import SIGNED
from tequio.forum import queries as bodies
from tequio.forum.acts.models import Act
from tequio.forum.acts.queries.approval import find_approval
from tequio.forum.acts.vocab import ENDED, PLAIN_PLACES, ActKind
from tequio.forum.floor.models import Agreement, Step, Vote
from tequio.forum.floor.queries import Floor
from tequio.forum.floor.vocab import VotePurpose, VoteResult
from tequio.forum.models import Body
from tequio.forum.sessions.models import Item, Paper, Session
from tequio.forum.sessions.vocab import SessionState
from tequio.kit.actor import Actor
from tequio.kit.duty import Duty
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.paper.richtext import escape_text, list_pictures
from tequio.people.queries import Officer
from tequio.record import queries as record
from tequio.record.queries import Resolved


def find_act(session: Session) -> Act:
    """Return the act of a session; a draft in which nobody has written is not saved yet."""
    found = Act.objects.filter(session=session).select_related("instrument__jurisdiction", "original").first()
    act = found or Act(public_id=session.public_id)
    act.session = session
    if not act.is_public:
        act.kind = ActKind.NOT_HELD if session.state == SessionState.NOT_HELD else ActKind.ACT
        if not act.is_rich:
            act.is_rich, act.words = True, _escape_narrative(act.words)
            act.approved = act.approved and act.approved | {"words": _escape_narrative(act.approved["words"])}
    return act


def _escape_narrative(words: Mapping[str, str]) -> dict[str, str]:
    return {place: text if place in PLAIN_PLACES else escape_text(text) for place, text in words.items()}


def find_pictures(act: Act, *, is_public: bool) -> dict[str, File]:
    """Return the pictures of an act's narrative, by reference; one query if it has any."""
    return files.find_pictures(act.urn, _join_narrative(act), is_public=is_public)


def _join_narrative(act: Act) -> str:
    if act.is_public:
        return "\n".join(one["text"] for one in act.document["blocks"] if one["kind"] == "narrative")
    return "\n".join(text for place, text in act.words.items() if place not in PLAIN_PLACES)


def describe_illustrated(urn: str, actor: Actor) -> files.Illustrated | None:
    """Say who sees the pictures of an act: whoever keeps its body, and everybody those of one that is frozen."""
    sessions, prefix = Session.objects.select_related("body__jurisdiction"), record.urn("act", "")
    if not urn.startswith(prefix) or (session := sessions.filter(public_id=urn.removeprefix(prefix)).first()) is None:
        return None
    act = find_act(session)
    shown = {one.reference for one in list_pictures(_join_narrative(act))} if act.is_public else set()
    return files.Illustrated(
        str(session), act.get_absolute_url(), bodies.keeps(actor, session.body), shown.__contains__
    )


def find_unapproved(body: Body, before: datetime) -> list[Act]:
    """Return the drafts of a body's earlier sessions that no vote has approved as they stand, the oldest first."""
    held = body.sessions.filter(state=SessionState.CLOSED, sealed_at=None, starts_at__lt=before).order_by("starts_at")
    return [act for act in map(find_act, held) if not find_approval(act).is_given]


def public_acts() -> QuerySet[Act]:
    """Return the acts that were frozen, without their texts."""
    return Act.objects.filter(frozen_at__isnull=False).select_related("session__body__jurisdiction").defer("text")


def listed_acts() -> QuerySet[Act]:
    """Return the same with what their list tells; `lacks_signature`: some line of its sheet has none."""
    unsigned = Signatory.objects.filter(instrument=OuterRef("instrument")).exclude(state__in=SIGNED)
    found = public_acts().select_related("instrument", "original").prefetch_related("addenda__instrument")
    return found.annotate(lacks_signature=Exists(unsigned))


def list_agenda(session: Session) -> list[Item]:
    """Return the points of an agenda as they are read, each followed by its sub-items."""
    found = Item.objects.filter(session=session).select_related("parent")
    return sorted(found, key=lambda one: (one.parent.order, one.order) if one.parent else (one.order, 0))


def complete_steps(floor: Floor) -> list[Step]:
    """Return the steps that stand, with all that an act tells of them, in a fixed number of queries."""
    steps = floor.steps
    prefetch_related_objects(steps, "holder__letter__scan", "holder__letter__jurisdiction", "holder__seat__institution")
    prefetch_related_objects(
        [one.agreement for one in steps if one.agreement],
        "vote",
        "responsible",
        Prefetch("cites", Agreement.objects.standing().select_related("session__body")),
        Prefetch("papers", Paper.objects.select_related("file", "letter__scan", "letter__jurisdiction")),
    )
    return steps


def list_approved_papers(session: Session) -> list[Paper]:
    """Return the papers of the points that a vote approved, where no agreement on the point chose its own annexes.

    A nomination is proven by its letter, and not by the page that its point links.
    """
    approved = Vote.objects.filter(
        item=OuterRef("item"), purpose=VotePurpose.MATTER, result=VoteResult.APPROVED, is_struck=False
    )
    chosen = Agreement.objects.standing().filter(item=OuterRef("item"), papers__isnull=False)
    found = Paper.objects.filter(Exists(approved), ~Exists(chosen), session=session)
    found = found.exclude(item__matter__startswith=record.urn("holder", ""), file=None, letter=None)
    return list(found.select_related("file", "letter__scan", "letter__jurisdiction"))


def list_duties(officer: Officer, at: datetime) -> list[Duty]:
    """Say which sessions have ended without an act, to whoever keeps their body. One query."""
    own = Q(body__in=bodies.bodies_led(officer, at))
    if bodies.keeps_place(officer, officer.jurisdiction_id):
        own |= Q(body__jurisdiction=officer.jurisdiction_id)
    found = Session.objects.filter(own, state__in=ENDED, sealed_at=None).select_related("body__jurisdiction")
    return [
        Duty(
            uid=f"{one.urn}#act",
            kind=pgettext("act", "Minutes of sessions"),
            what=_("The %(session)s has no minutes yet") % {"session": one},
            url=one.address("act"),
            about=str(one.body),
            step=_("See the draft"),
        )
        for one in found
    ]


def show_originals(pks: Collection[int], actor: Actor) -> list[int]:
    """Keep the files that are acts signed on paper: everybody sees them."""
    del actor
    return [pk for pk in Act.objects.filter(original__in=pks).values_list("original_id", flat=True) if pk]


def keep_originals(pks: Collection[int], actor: Actor) -> list[int]:
    """Keep those of them whose body an actor keeps."""
    found = public_acts().filter(original__in=pks)
    return [one.original_id for one in found if one.original_id and bodies.keeps(actor, one.session.body)]


def keeps_sheet(actor: Actor, instrument: Instrument) -> bool:
    """Tell whether an actor keeps the body whose act, or addendum, an instrument is."""
    return any(bodies.keeps(actor, one.session.body) for one in _find_by_urn([instrument.about]))


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what acts some urns name: the frozen ones."""
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in _find_by_urn(urns)
    }


def findable_acts() -> Source:
    """Return how acts are found by the site search."""
    kinds = {"act": (pgettext_lazy("act", "Minutes of sessions"), 6)}
    return Source(kinds=kinds, read=_read_acts, under=_name_subject, every=_name_all)


def _find_by_urn(urns: Iterable[str]) -> Iterable[Act]:
    prefix = record.urn("act", "")
    ids = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return public_acts().filter(public_id__in=ids) if ids else ()


def _read_acts(urns: Iterable[str]) -> Iterator[Document]:
    for one in _find_by_urn(urns):
        body = one.session.body
        yield Document(
            one.urn, "act", one.urn, one.title, one.searched, one.get_absolute_url(), body.jurisdiction_id, body.name
        )


def _name_subject(subject: str) -> list[str]:
    return [subject] if parse(subject).kind == "act" else []


def _name_all() -> Iterator[str]:
    return (record.urn("act", one) for one in public_acts().order_by("pk").values_list("public_id", flat=True))
