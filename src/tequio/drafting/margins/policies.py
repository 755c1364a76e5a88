"""Who may comment beside a draft, and who may write down what others said of it."""

from __future__ import annotations

from tequio.drafting import policies as drafting
from tequio.drafting.models import Document
from tequio.drafting.vocab import Phase
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision


def can_comment_passage(actor: Actor, document: Document, group: str = "") -> Decision:
    """Comment: anybody during the public review; while focus groups work, the guests of a `group`."""
    is_guest = group and document.phase == Phase.FOCUS
    return drafting.can_take_comments(document) if is_guest else drafting.can_comment(actor, document)


def can_enter_comment(actor: Actor, document: Document) -> Decision:
    """Write down what somebody said elsewhere: whoever writes the document, while it takes comments."""
    allowed = drafting.can_write(actor, document)
    return drafting.can_take_comments(document) if allowed else allowed
