"""The words of what people say and of what is answered (R033, R057, R059, R182; OGP: reasoned response)."""

from __future__ import annotations

from dataclasses import dataclass

from django.db import models
from django.utils.translation import gettext_lazy as _

from tequio.kit.dictionary import column


class Kind(models.TextChoices):
    """What somebody says."""

    QUESTION = "question", _("Question")
    COMMENT = "comment", _("Comment")
    DISPUTE = "dispute", _("Disagreement")
    PROPOSAL = "proposal", _("Proposal")
    ERROR = "error", _("Error on a page")


# What anybody may choose on a thing's page; a report of an error has a form of its own.
OPEN_KINDS = (Kind.QUESTION, Kind.COMMENT, Kind.DISPUTE, Kind.PROPOSAL)


class Purpose(models.TextChoices):
    """Why people may speak about a thing: whenever they want, or in a window that closes."""

    TALK = "talk", _("Questions and comments")
    REVIEW = "review", _("Public review")
    ERRORS = "errors", _("Reports of errors")


class State(models.TextChoices):
    """Whether everybody reads a contribution."""

    SHOWN = "shown", _("Public")
    HIDDEN = "hidden", _("Hidden by moderation")
    WITHDRAWN = "withdrawn", _("Withdrawn by whoever wrote it")


class Origin(models.TextChoices):
    """How a contribution came in."""

    SITE = "site", _("Written here")
    DOCUMENT = "document", _("Brought in with a document")
    ENTERED = "entered", _("Written down by an institution")


class Channel(models.TextChoices):
    """Where somebody said it (R057, R058)."""

    WEB = "web", _("This site")
    TABLE = "table", _("Working table")
    FOCUS_GROUP = "focus-group", _("Focus group")
    LETTER = "letter", _("Letter or commented document")
    NETWORK = "network", _("Social network")
    WORKBOOK = "workbook", _("Workbook or paper form")


@dataclass(frozen=True)
class Passage:
    """A part of a thing to choose from: its urn, the words that name it, its page and, if it is a text, all of it."""

    urn: str
    label: str
    url: str = ""
    text: str = ""


class Ruling(models.TextChoices):
    """What was decided of a point (R059: viability and decision)."""

    ANSWERED = "answered", _("Answered")
    VIABLE = "viable", _("Viable: it is taken in")
    PARTLY = "partly", _("Partly viable")
    NOT_VIABLE = "not-viable", _("Not viable")
    OUT_OF_SCOPE = "out-of-scope", _("Out of scope")
    COVERED = "covered", _("Already covered")


# What was decided, as people read it: in any case, and where what they wrote asks for other words.
PLAIN_RULINGS = {
    Ruling.ANSWERED: Ruling.ANSWERED.label,
    Ruling.VIABLE: _("It is taken into account"),
    Ruling.PARTLY: _("It is taken into account in part"),
    Ruling.NOT_VIABLE: _("It is turned down"),
    Ruling.OUT_OF_SCOPE: _("It cannot be settled here"),
    Ruling.COVERED: _("It was already taken care of"),
}
_RULINGS_OF_KIND = {
    Kind.QUESTION: {Ruling.COVERED: _("It had been answered before")},
    Kind.DISPUTE: {
        Ruling.VIABLE: _("Whoever disagreed is right"),
        Ruling.PARTLY: _("Whoever disagreed is right in part"),
        Ruling.NOT_VIABLE: _("The institution stands by what was published"),
    },
    Kind.PROPOSAL: {
        Ruling.VIABLE: _("The proposal is accepted"),
        Ruling.PARTLY: _("The proposal is accepted in part"),
        Ruling.NOT_VIABLE: _("The proposal is not accepted"),
        Ruling.COVERED: _("It was already planned"),
    },
}
RULING_WORDS = {kind: PLAIN_RULINGS | _RULINGS_OF_KIND.get(kind, {}) for kind in Kind}

# What was decided, as the matrix of a review says it (R059).
REVIEW_RULINGS = {
    Ruling.VIABLE: _("Integrated"),
    Ruling.PARTLY: _("Integrated in part"),
    Ruling.NOT_VIABLE: _("Not integrated"),
    Ruling.OUT_OF_SCOPE: _("Beyond its scope"),
    Ruling.COVERED: _("It was already covered"),
    Ruling.ANSWERED: _("Answered, without a change"),
}

# A question is answered; what asks for a change is ruled upon.
RULINGS = {
    Kind.QUESTION: (Ruling.ANSWERED, Ruling.OUT_OF_SCOPE, Ruling.COVERED),
    Kind.ERROR: (Ruling.ANSWERED, Ruling.OUT_OF_SCOPE, Ruling.COVERED),
    Kind.COMMENT: tuple(Ruling),
    Kind.DISPUTE: tuple(Ruling),
    Kind.PROPOSAL: tuple(one for one in Ruling if one != Ruling.ANSWERED),
}


# What turns somebody down: of a disagreement, never ruled by whoever answers for what it is about.
VERDICTS = (Ruling.NOT_VIABLE, Ruling.OUT_OF_SCOPE, Ruling.COVERED)


class Reason(models.TextChoices):
    """Why a contribution may be hidden. To criticise is not among them."""

    PERSONAL_DATA = "personal-data", _("It holds somebody's personal data")
    INSULTS = "insults", _("It insults or threatens somebody")
    DISCRIMINATION = "discrimination", _("It discriminates against somebody")
    SPAM = "spam", _("It is advertising, or the same text again and again")
    UNLAWFUL = "unlawful", _("The law forbids publishing it")


LONGEST_TEXT = 3000  # code points
LONGEST_NAME = 80
LONGEST_SOURCE = 120
LONGEST_GROUP = 120
LONGEST_QUOTE = 500
LONGEST_ANSWER = 6000
MOST_POINTS = 20
MOST_FILES = 3
# How many comments a form carries on its page, on paper and in each JSON; the matrix of its review has all.
ANNEX_ON_PAGE, ANNEX_ON_PAPER, ANNEX_IN_FILE = 50, 200, 1000
# How long a browser knows who wrote last in it, and the box of a form by which they say that it is them again.
VOICE_MINUTES, SAME_VOICE = 60, "same_voice"
# What is personal in a contribution, as the record calls the salted digests of its parts and of its files' hashes.
SIGNATURE = ("name", "source")  # "the letter of…" may say who wrote, as a name does
WITHHELD = (*SIGNATURE, "text", "quote", *(f"file-{number}" for number in range(1, MOST_FILES + 1)))

# The lookups from a contribution to its author's address: the link that is mailed for one opens its whole voice.
AUTHOR_ADDRESSES = ("email", "account__email", "voice__user__email", "voice__contributions__email")

# What a place plays by until it says otherwise, and between what it may choose.
DEFAULT_ANSWER_DAYS, ANSWER_DAYS = 10, (1, 60)  # working days
DEFAULT_MOST_PER_HOUR, MOST_PER_HOUR = 10, (1, 200)  # contributions of one visitor
DEFAULT_MAIL_DAYS, MAIL_DAYS = 30, (0, 365)  # that an address is kept after the last answer


COLUMNS = (
    column("contribution", "id", "Identificador del aporte", "Contribution's id"),
    column("about", "urn", "Nombre duradero de aquello de lo que habla", "Lasting name of what it is about"),
    column("title", "text", "Título de aquello de lo que habla", "Title of what it is about"),
    column(
        "kind",
        "code",
        "question (pregunta), comment (comentario), dispute (desacuerdo) o proposal (propuesta)",
        "question, comment, dispute or proposal",
        heading=("Tipo", "Kind"),
        codes=Kind.choices,
    ),
    column(
        "state",
        "code",
        "shown, hidden (moderado) o withdrawn (retirado)",
        "shown, hidden or withdrawn",
        heading=("Estado", "State"),
        codes=State.choices,
    ),
    column("is_late", "boolean", "Llegó después del plazo para opinar", "It came after the deadline for comments"),
    column("name", "text", "Nombre o seudónimo, si quiso darlo", "Name or pseudonym, if given"),
    column("office", "text", "Oficina que habla, si es una", "Office that speaks, if it is one"),
    column("text", "text", "Lo que dice; vacío si se ocultó o se retiró", "What it says; empty if hidden or withdrawn"),
    column("submitted_at", "datetime", "Cuándo llegó (UTC)", "When it came (UTC)"),
    column("answer_by", "date", "Último día para responder a tiempo", "Last day to answer in time"),
    column("answered_at", "datetime", "Cuándo se respondió completo (UTC)", "When it was wholly answered (UTC)"),
    column("point", "integer", "Número del punto", "Number of the point"),
    column("point_text", "text", "El punto; vacío si es el aporte entero", "The point; empty if it is all of it"),
    column(
        "ruling",
        "code",
        "answered, viable, partly, not-viable, out-of-scope o covered; vacío mientras espera",
        "answered, viable, partly, not-viable, out-of-scope or covered; empty while it waits",
        heading=("Decisión", "Ruling"),
        codes=[(code.value, said) for code, said in PLAIN_RULINGS.items()],
    ),
    column("answer", "text", "La respuesta y sus razones", "The answer and its reasons"),
    column("answered_by", "text", "Oficina que respondió", "Office that answered"),
)
# What the comments at the end of a form say besides.
ANNEX_COLUMNS = (
    column(
        "channel",
        "code",
        "Dónde se dijo: web, table, focus-group, letter, network o workbook",
        "Where it was said: web, table, focus-group, letter, network or workbook",
        heading=("Canal", "Channel"),
        codes=Channel.choices,
    ),
    column("source", "text", "Qué mesa, grupo o carta", "Which table, group or letter"),
    column("passage", "urn", "Pasaje del que habla", "Passage that it is about"),
    column("outcome", "urn", "Lo que el punto cambió, o en qué se convirtió", "What the point changed or became"),
)
