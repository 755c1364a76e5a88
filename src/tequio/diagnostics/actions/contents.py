"""The parts of a diagnosis: its jurisdictions, sources, findings, good practices, recommendations and topics."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics import policies, queries
from tequio.diagnostics.actions._stating import _lock_area, _lock_diagnosis, _state_change, _take_words
from tequio.diagnostics.models import Area, Diagnosis, Note, Recommendation
from tequio.diagnostics.vocab import LONGEST_TOPIC, MOST_AREAS, MOST_NOTES, NoteKind, Order, Uptake
from tequio.diagnostics.words import holds_identity
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.text import fold, tidy
from tequio.people.models import Institution


@transaction.atomic
def save_area(
    *,
    diagnosis: Diagnosis,
    area: Area | None = None,
    values: Mapping[str, Any],
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> Area:
    """Add a jurisdiction with its comptroller's office, or change one. Whoever activated it stays its comptroller."""
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_change_areas(actor, diagnosis))
    before = queries.write_text(diagnosis)[1]
    area = _lock_area(area) if area else Area(diagnosis=diagnosis)
    held = area.comptroller.current_id if area.activated_on else None
    _take_words(area, values, needed=("name", "comptroller"))
    _check_institution(diagnosis, area.comptroller, "comptroller")
    if held not in (None, area.comptroller.current_id):
        raise Refused("comptroller", policies.IS_ACTIVATED)
    others = [fold(one.name) for one in diagnosis.areas.exclude(pk=area.pk)]
    if fold(area.name) in others:
        raise Refused("name", _("The diagnosis has this one already."))
    _check_room(len(others), MOST_AREAS)
    area.save()
    _state_change(diagnosis, before, reason, what=area, actor=actor, at=at)
    return area


@transaction.atomic
def save_note(
    *,
    diagnosis: Diagnosis,
    note: Note | None = None,
    values: Mapping[str, Any],
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> Note:
    """Write or change a source, a finding or a good practice; once published, with a reason."""
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_change_diagnosis(actor, diagnosis))
    before, note = queries.write_text(diagnosis)[1], note or Note(diagnosis=diagnosis)
    _take_words(note, values, needed=("kind", "title"), more=("text", "url"))
    if note.kind not in NoteKind.values:
        raise Refused("kind", _("Choose one of the options."))
    _check_room(diagnosis.notes.exclude(pk=note.pk).count(), MOST_NOTES)
    note.save()
    _state_change(diagnosis, before, reason, what=note, actor=actor, at=at)
    return note


@transaction.atomic
def save_recommendation(
    *,
    diagnosis: Diagnosis,
    recommendation: Recommendation | None = None,
    values: Mapping[str, Any],
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> Recommendation:
    """Write a recommendation, or change it or its state; once published, with a reason."""
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_change_diagnosis(actor, diagnosis))
    before, made = queries.write_text(diagnosis)[1], recommendation or Recommendation(diagnosis=diagnosis)
    _take_words(made, values, needed=("topic", "text", "order", "state"), more=("institution",))
    for name, known in (("order", Order.values), ("state", Uptake.values)):
        if getattr(made, name) not in known:
            raise Refused(name, _("Choose one of the options."))
    if made.institution:
        _check_institution(diagnosis, made.institution, "institution")
    _check_room(diagnosis.recommendations.exclude(pk=made.pk).count(), MOST_NOTES)
    made.save()
    _state_change(diagnosis, before, reason, what=made, actor=actor, at=at)
    return made


@transaction.atomic
def remove_part(*, part: Area | Note | Recommendation, reason: str = "", actor: Actor, at: datetime) -> None:
    """Take a part out of a diagnosis; a public one, with a reason. Raises Refused for an area that was activated."""
    diagnosis = _lock_diagnosis(part.diagnosis_id)
    require(policies.can_change_diagnosis(actor, diagnosis))
    if isinstance(part, Area):
        require(policies.can_change_areas(actor, diagnosis))
        if _lock_area(part).activated_on:
            raise Refused(None, policies.IS_ACTIVATED)
    before = queries.write_text(diagnosis)[1]
    type(part).objects.filter(pk=part.pk).delete()
    _state_change(diagnosis, before, reason, what=part, actor=actor, at=at)


@transaction.atomic
def name_topics(
    *, diagnosis: Diagnosis, names: Mapping[str, str], reason: str = "", actor: Actor, at: datetime
) -> None:
    """Give some wordings, by their keys, the name under which they are counted and published.

    Those of one name are one topic; those of none are counted together as other topics. Once published it needs a
    reason, and every answer that was counted. Raises Refused for a name that could tell who asked.
    """
    diagnosis = _lock_diagnosis(diagnosis.pk)
    require(policies.can_change_diagnosis(actor, diagnosis))
    before, written = queries.write_text(diagnosis)[1], {one.key for one in queries.list_wordings(diagnosis)}
    for key in written & names.keys():
        name = " ".join(tidy(names[key]).split())
        if holds_identity(name) or len(name) > LONGEST_TOPIC:
            raise Refused(key, _("Name the topic in a few words, without data of any person."))
        diagnosis.topic_names[key] = name
    if diagnosis.is_published:
        if diagnosis.areas.filter(recipients__answered_on__isnull=False, recipients__response=None).exists():
            raise Refused(None, _("Answers were erased since: the topics cannot be counted again."))
        table = queries.count_topics(diagnosis)
        diagnosis.figures = [one | table if one["role"] == "topics" else one for one in diagnosis.figures]
    diagnosis.save()
    _state_change(diagnosis, before, reason, what="topics", actor=actor, at=at)


def _check_institution(diagnosis: Diagnosis, institution: Institution, field: str) -> None:
    if not queries.offer_institutions(diagnosis.jurisdiction).filter(pk=institution.current_id).exists():
        raise Refused(field, _("Choose an institution from this government's directory."))


def _check_room(others: int, most: int) -> None:
    if others >= most:
        raise Refused(None, _("A diagnosis holds at most %(n)s of these.") % {"n": most})
