"""Telling an author what was answered."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction

from tequio.contributions.models import Voice
from tequio.contributions.voices import policies
from tequio.contributions.voices.actions import _letters
from tequio.contributions.voices.events import AnswersMailed
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import require
from tequio.record.actions import audit


@transaction.atomic
def mail_answers(*, voice: Voice, until: int, actor: Actor, at: datetime) -> None:
    """Send a voice its answers up to the one of a key, in one mail; those that it was told already, never again."""
    voice = lock_row(Voice.objects.select_related("thread__jurisdiction"), voice.pk)
    require(policies.can_mail_answers(actor))
    if voice.told >= until:
        return
    _letters.send_answers.enqueue(voice_id=voice.pk, after=voice.told, until=until)
    voice.told = until
    voice.save(update_fields=["told"])
    thread = voice.thread
    audit(AnswersMailed(tenant=thread.jurisdiction.urn, subject=thread.subject, thing=thread.thing), actor=actor, at=at)
