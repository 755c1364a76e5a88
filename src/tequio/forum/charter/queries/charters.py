"""Which rules a body has, and how each version stands."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet, Value
from django.db.models.functions import Concat
from django.utils.translation import gettext as _

from tequio.formalities.signing.models import Instrument
from tequio.forum import queries as bodies
from tequio.forum.charter.models import Charter, CharterQuerySet
from tequio.forum.charter.vocab import CharterState
from tequio.forum.floor.models import Agreement
from tequio.forum.floor.vocab import VotePurpose, VoteResult
from tequio.forum.models import Body
from tequio.kit.actor import Actor
from tequio.kit.clock import now
from tequio.kit.event import json_value
from tequio.record import queries as record
from tequio.web.templatetags.tequio import day as write_day


@dataclass(frozen=True)
class Version:
    """A version of the rules, with how it stands on a day in words, and the kind of its badge."""

    charter: Charter
    words: Any
    badge: str = ""


def charters() -> CharterQuerySet:
    """Return every version of all rules, with what it points at."""
    return Charter.objects.select_related(
        "body__jurisdiction", "instrument__jurisdiction", "agreement__session__body__jurisdiction", "file", "reform"
    )


def rules_in_force(body: Body, day: date | None = None) -> Charter | None:
    """Return the rules that bind a body on a day, or today; they are public."""
    day = day or body.jurisdiction.day_of(now())
    return charters().enacted().filter(body=body, in_force_on__lte=day).first()


def list_versions(body: Body, day: date, *, with_draft: bool) -> list[Version]:
    """Return the versions of a body's rules, the newest first; one query."""
    found = charters().filter(body=body).defer("clauses")
    return _judge_versions(list(found if with_draft else found.exclude(state=CharterState.DRAFT)), day)


def _judge_versions(newest_first: Sequence[Charter], day: date) -> list[Version]:
    told, replaced_on = [], None
    for one in newest_first:
        said = {"day": write_day(one.in_force_on), "until": write_day(replaced_on)}
        if one.in_force_on is None:
            told.append(Version(one, one.get_state_display(), "" if one.state == CharterState.WITHDRAWN else "draft"))
        elif one.in_force_on > day:
            told.append(Version(one, _("In force from %(day)s on") % said))
        else:
            words = _("Replaced on %(until)s") if replaced_on else _("In force since %(day)s")
            told.append(Version(one, words % said, "" if replaced_on else "done"))
            replaced_on = one.in_force_on
    return told


def find_earlier(charter: Charter) -> Charter | None:
    """Return the version that another one replaces, or would."""
    return charters().enacted().filter(body=charter.body_id, number__lt=charter.number).first()


def approvals_of(body: Body | int) -> QuerySet[Agreement]:
    """Return the agreements that can put rules in force: voted and approved, in a session of the body that closed."""
    found = Agreement.objects.standing().filter(
        session__body=body,
        session__closed_at__isnull=False,
        vote__purpose=VotePurpose.MATTER,
        vote__result=VoteResult.APPROVED,
        vote__is_struck=False,
    )
    return found.select_related("session", "item").order_by("-session__starts_at", "number")


def find_approval(charter: Charter) -> Agreement | None:
    """Return the agreement that was taken on the point of an agenda which dealt with a version."""
    return approvals_of(charter.body_id).filter(item__matter=charter.urn).first()


def charters_waiting(body: Body) -> CharterQuerySet:
    """Return what was proposed to a body, and no session has approved."""
    name = Concat(Value(record.urn("charter", "")), OuterRef("public_id"))
    approved = approvals_of(body).filter(item__matter=name)
    return charters().filter(~Exists(approved), body=body, state=CharterState.PROPOSED)


def find_signed(instrument: Instrument) -> Charter | None:
    """Return the latest rules of a body, if nothing but the signatures of an instrument put them in force."""
    if not instrument.about.startswith(record.urn("charter", "")):
        return None
    later = Charter.objects.enacted().filter(body=OuterRef("body"), number__gt=OuterRef("number"))
    return charters().enacted().filter(~Exists(later), instrument=instrument, agreement=None, basis="").first()


def keeps_sheet(actor: Actor, instrument: Instrument) -> bool:
    """Tell whether an actor keeps the body whose rules an instrument is."""
    if not instrument.about.startswith(record.urn("charter", "")):
        return False
    return any(bodies.keeps(actor, one.body) for one in charters().filter(instrument=instrument).defer("clauses"))


def files_shown(files: Collection[int], actor: Actor) -> set[int]:
    """Return which of some files an actor sees as the rules of a body."""
    found = _charters_with(files)
    return {one.file_id for one in found if one.file_id and (one.is_public or bodies.keeps(actor, one.body))}


def files_judged(files: Collection[int], actor: Actor) -> set[int]:
    """Return of which files an actor decides who reads them: the rules of the bodies that it keeps."""
    return {one.file_id for one in _charters_with(files) if one.file_id and bodies.keeps(actor, one.body)}


def _charters_with(files: Collection[int]) -> Iterable[Charter]:
    return Charter.objects.filter(file__in=set(files)).select_related("body__jurisdiction").defer("clauses")


def charter_document(charter: Charter) -> dict[str, Any]:
    """Return the public text of a version: what its facts cite."""
    return {
        "type": "charter",
        "id": charter.urn,
        "body": charter.body.urn,
        "number": charter.number,
        "title": charter.title,
        "clauses": charter.clauses,
        "file": charter.file.original_id if charter.file else None,
        "changes": charter.changes,
        "reform": charter.reform.urn if charter.reform else None,
        "state": charter.state,
        "dated_on": json_value(charter.dated_on),
        "in_force_on": json_value(charter.in_force_on),
        "agreement": charter.agreement.urn if charter.agreement else None,
        "basis": charter.basis,
        "instrument": charter.instrument.urn if charter.instrument else None,
        "reason": charter.reason,
    }
