"""Whose a contribution is: what a private link opens, who wrote last in a browser, how long an address stays."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.db.models import Max, Q
from django.http import HttpRequest

from tequio.contributions.events import ContributionEdited, ContributionMasked
from tequio.contributions.models import Contribution, Rules, Voice, VoiceLink
from tequio.contributions.queries.speaking import contributions_with_details
from tequio.contributions.vocab import SAME_VOICE, VOICE_MINUTES, State
from tequio.kit import secret, urn
from tequio.kit.policy import YES, Decision
from tequio.kit.slot import Slot
from tequio.kit.text import fold
from tequio.record import queries as record

_IN_SESSION = "voice"
_REWORDINGS = (ContributionEdited.name, ContributionMasked.name)


@dataclass(frozen=True)
class EditTerms:
    """Whether the words of a thing above may still be edited; and the longest first line, if that is a title."""

    allowed: Decision = YES
    longest_title: int = 0


# Filled by the rooms above that keep their words in a contribution, or rest something on them; None of any other.
edit_terms: Slot[[Contribution, datetime], EditTerms | None] = Slot("contributions.edit_terms")


def find_longest_title(contribution: Contribution, at: datetime) -> int:
    """Return how long the first line of a contribution may be where it is a title; zero where it is none."""
    return max((one.longest_title for one in edit_terms.ask(contribution, at) if one), default=0)


def list_edits(contribution: Contribution) -> list[str]:
    """Return the ids of the entries that tell of edits of a contribution, or of its masking."""
    entries = record.entries_of(contribution.thread.subject).filter(type__in=_REWORDINGS)
    return [said.id for one in entries if (said := one.stated) and said.data["contribution"] == contribution.urn]


def find_edited(event_id: UUID) -> Contribution | None:
    """Return the contribution of whose edit an entry tells."""
    entry = record.entry(str(event_id))
    if entry is None or entry.stated is None or entry.stated.type not in _REWORDINGS:
        return None
    named = urn.parse(entry.stated.data["contribution"]).id
    return Contribution.objects.select_related("thread__jurisdiction").filter(public_id=named).first()


def contribution_by_token(token: str) -> Contribution | None:
    """Return the contribution that a private link opens."""
    return contributions_with_details().filter(token_hash=secret.hash_of(token)).first()


def voice_by_token(token: str) -> Voice | None:
    """Return the voice that a private link opens: that of any of its contributions, or of any of its mails."""
    kept = secret.hash_of(token)
    own = Contribution.objects.filter(token_hash=kept).order_by().values("voice")
    mailed = VoiceLink.objects.filter(token_hash=kept).values("voice")
    return Voice.objects.filter(pk__in=own.union(mailed).order_by()).select_related("thread__jurisdiction").first()


def remember_voice(request: HttpRequest, contribution: Contribution, *, at: datetime) -> None:
    """Let a browser without an account know for a while who wrote last in it, so that they can go on."""
    if contribution.voice_id and not request.user.is_authenticated:
        until = at + timedelta(minutes=VOICE_MINUTES)
        request.session[_IN_SESSION] = [contribution.thread.thing, contribution.voice_id, until.timestamp()]


def forget_voice(request: HttpRequest) -> None:
    """Leave nothing in a browser of who wrote in it."""
    request.session.pop(_IN_SESSION, None)


def voice_in_browser(request: HttpRequest, thing: str, *, at: datetime) -> int | None:
    """Return the key of whoever wrote about a thing in this browser a short while ago, without an account."""
    about, key, until = request.session.get(_IN_SESSION, ("", None, 0))
    return key if about == thing and at.timestamp() < until and not request.user.is_authenticated else None


def recall_voice(request: HttpRequest, thing: str, *, at: datetime) -> Voice | None:
    """Return the voice that a form goes on with.

    Computers are shared, so the browser alone joins nobody, and neither does an address alone. Whoever wrote last in it
    says so, or signs as before: the same address, and no other name.
    """
    key = voice_in_browser(request, thing, at=at)
    found = Voice.objects.filter(pk=key, thread__thing=thing, user=None).first() if key else None
    if found is None or request.POST.get(SAME_VOICE):
        return found
    email, name = request.POST.get("email", "").strip(), fold(request.POST.get("name", ""))
    names = found.contributions.filter(email__iexact=email).values_list("name", flat=True) if email else ()
    return found if any(name in ("", fold(one)) for one in names) else None


def with_expired_email(at: datetime) -> list[Contribution]:
    """Return the contributions whose mail address was kept for as long as their place says.

    The address of a voice waits for the last of its answers: they come in one mail.
    """
    unanswered = Contribution.objects.waiting().filter(voice__isnull=False, thread__closed_at=None).values("voice")
    kept = Contribution.objects.exclude(email="").exclude(voice__in=unanswered).select_related("thread__jurisdiction")
    done = kept.filter(Q(answered_at__isnull=False) | ~Q(state=State.SHOWN))
    days = {rules.jurisdiction_id: rules.mail_days for rules in Rules.objects.all()}
    default = Rules().mail_days
    rows: list[Any] = list(done.annotate(last=Max("voice__contributions__answered_at")))
    return [
        one
        for one in rows
        if (one.last or one.answered_at or one.submitted_at)
        + timedelta(days=days.get(one.thread.jurisdiction_id, default))
        <= at
    ]
