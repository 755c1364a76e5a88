"""What follows from the facts of calls to civil society."""

from __future__ import annotations

from tequio.formalities.correspondence.events import LetterFiled
from tequio.forum.joining import actions
from tequio.forum.joining.models import Interest
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse


def mail_issued_answer(heard: Heard) -> None:
    """Tell whoever sent the form what the letter says that answers it."""
    for interest in Interest.objects.filter(answer__public_id=parse(heard.subject).id):
        actions.mail_answer(interest=interest, actor=SYSTEM, at=now())


REACTIONS: Reactions = {LetterFiled: [mail_issued_answer]}
