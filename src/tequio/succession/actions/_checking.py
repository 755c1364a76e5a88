"""What every succession must be: cited, and between institutions that exist on its day."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.files.actions import forget_file, keep_file
from tequio.files.vocab import TITLE_LENGTH, Licence
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.articles import fill_sentence
from tequio.kit.link import slip
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused
from tequio.kit.text import tidy
from tequio.people.models import Institution, Jurisdiction
from tequio.succession import queries
from tequio.succession.models import Succession
from tequio.succession.vocab import CITATION, EARLIEST_YEAR, MOST_SUCCESSORS, SuccessionState


def _lock_place(place: int) -> None:
    """Let the successions of a place wait for each other: each is judged by the others."""
    lock_row(Jurisdiction.objects, place)


def _lock_succession(succession: Succession) -> Succession:
    _lock_place(succession.jurisdiction_id)
    return reload_row(queries.successions(), succession.pk)


def _cite_decree(succession: Succession, values: Mapping[str, Any], actor: Actor, at: datetime) -> None:
    """Give it the words and the file of its decree; what `values` does not name stays."""
    for name in CITATION:
        value = values.get(name, getattr(succession, name))
        setattr(succession, name, tidy(value) if isinstance(value, str) else value)
    for name in ("decree_title", "gazette", "published_on"):
        if not getattr(succession, name):
            raise Refused(name, _("A decree is cited by its title, its gazette and its day."))
    if not date(EARLIEST_YEAR, 1, 1) <= succession.published_on <= succession.jurisdiction.day_of(at):
        raise Refused("published_on", _("Cite a decree that is published already. Check the year."))
    if succession.decree_url and slip(succession.decree_url):
        raise Refused("decree_url", _("Copy the whole link, starting with https://."))
    if values.get("drops_file"):
        succession.decree_file = None
    if values.get("upload"):
        _keep_decree(succession, values["upload"], actor, at)
    if not (succession.decree_url or succession.decree_file):
        raise Refused("decree_url", _("Give a link to the decree, its file, or both."))


def _keep_decree(succession: Succession, upload: Any, actor: Actor, at: datetime) -> None:
    place = succession.jurisdiction.urn
    kept = keep_file(
        upload=upload,
        title=Truncator(succession.decree_title).chars(TITLE_LENGTH),
        credit=succession.gazette,
        licence=Licence.OFFICIAL_TEXT,
        dated_on=succession.published_on,
        tenant=place,
        actor=actor,
        at=at,
    )
    if kept.screening.cause:
        raise Refused("upload", _("This file seems to hold personal data. Send only the decree, or give a link to it."))
    if kept.original_id == succession.decree_sha256:
        forget_file(file=kept, tenant=place, actor=SYSTEM, at=at)
    else:
        succession.decree_file = kept


def _check_line(succession: Succession, heirs: Sequence[Institution], today: date) -> None:
    """Refuse a successor that does not outlive the institution, and an end before what it inherits: so, any circle."""
    ended, day = succession.institution, succession.ends_on
    if day < succession.published_on:
        raise Refused("ends_on", _("This day comes before the decree was published. Check both."))
    if not 0 < len(heirs) <= MOST_SUCCESSORS:
        raise Refused("successor", _("Name one successor, or up to %(most)s.") % {"most": MOST_SUCCESSORS})
    held = Succession.objects.filter(state__in=(SuccessionState.ANNOUNCED, SuccessionState.IN_EFFECT))
    ending = set(held.filter(institution__in=heirs, ends_on__lte=max(day, today)).values_list("institution", flat=True))
    for heir in heirs:
        if heir == ended or heir.jurisdiction_id != ended.jurisdiction_id or heir.merged_into_id:
            raise Refused("successor", _("Choose another institution from the same directory."))
        if heir.ended_on or heir.pk in ending:
            why = _("%(name)s has ended, or ends by that day. Name whoever succeeds it.")
            raise Refused("successor", fill_sentence(why, {"name": heir.name}))
    for other in queries.successions_naming(ended).exclude(institution=ended).prefetch_related(None):
        waits = other.state == SuccessionState.ANNOUNCED
        if day < other.ends_on or (waits and day <= max(other.ends_on, today)):
            why = _("It succeeds %(name)s, so it can end only after that has taken effect.")
            raise Refused("ends_on", fill_sentence(why, {"name": other.institution.name}))
