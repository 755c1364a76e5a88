"""The words of the public record."""

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _

from tequio.kit.topic import Topic


class Basis(TextChoices):
    """Why personal data was erased (Ley General de Protección de Datos Personales: derechos ARCO, and its limits)."""

    ASKED = "asked", _("the person asked for it")
    ENDED = "ended", _("the time for keeping it is over")
    ORDERED = "ordered", _("an authority ordered it")
    MISTAKE = "mistake", _("it should never have been kept")


# What personal values are called that entries keep apart (`file-2` is the second file). A name for what came with it.
FIELDS = {
    "name": _("name or pseudonym"),
    "source": _("where it was said"),
    "quote": _("quoted words"),
    "text": _("what the person wrote"),
    "file": _("attached file"),
    "reason": _("reason given to the person"),
    "note": _("note of the report"),
    "answer": _("text of the answer"),
}

# What the columns of the table of entries hold, as a page says it.
COLUMNS = {
    "event_id": _("its identifier"),
    "type": _("what kind of fact it is"),
    "at": _("when it happened"),
    "tenant": _("whose plan it belongs to"),
    "subject": _("what it tells of"),
    "seq": _("its number"),
    "actor": _("who stated it"),
    "leaf_hash": _("its fingerprint"),
}

# The groups in which the filter offers facts.
TOPICS = {
    Topic.PROMISES: _("What was promised, corrected or withdrawn"),
    Topic.DATES: _("Changes of dates"),
    Topic.PROGRESS: _("Reports of progress"),
    Topic.EVIDENCE: _("Evidence and its review"),
    Topic.ASSESSMENTS: _("Assessments and evaluations"),
    Topic.PARTICIPATION: _("Questions, opinions and events"),
    Topic.PEOPLE: _("Institutions and who takes part"),
    Topic.RULES: _("Rules of the site and of its record"),
}


MOST_WITNESSES = 15  # partners included: their keys, or their signatures, stand in one entry
