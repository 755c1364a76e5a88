"""The facts of bodies. Each cites the whole body, with its seats and its reasons, by the SHA-256 of its text."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.passing import PassedOn
from tequio.kit.shown import Keyed, Part, Shown, Text, just
from tequio.kit.topic import Topic

_OF_BODY = (
    "jurisdiction",
    "kind",
    "name",
    "short_name",
    "purpose",
    "tasks",
    "founded_on",
    "dissolved_on",
    "changes",
    "parent",
    "commitment",
    "secretary",
    "joined",
    "procedure",
    "seats",
)
_OF_MEMBER = (
    "seat",
    "capacity",
    "title",
    "state",
    "since_on",
    "ended_on",
    "term_ends_on",
    "renewals",
    "end_reason",
    "letter_number",
    "named_on",
    "named_by",
    "basis",
    "reason",
)
_MEMBERS = Part(
    "members",
    "members",
    of="body",
    says={
        **{name: name for name in _OF_MEMBER},
        "body": lambda _row, text: text["id"],
        "jurisdiction": lambda _row, text: text["jurisdiction"],
    },
)
_SHOWN = (
    Shown(
        "bodies",
        is_listed=True,
        under="",
        says={"justifications": just(Keyed())},  # none, until a fact tells one
        text=Text(says={name: name for name in _OF_BODY}, parts=(_MEMBERS,)),
    ),
)


class BodyDrafted(Trace):
    """Somebody wrote down a body, or changed one that is not public yet."""

    name = "forum.body-drafted"
    sentence = _("%(actor)s worked on the draft of a body.")


class BodyDeleted(Trace):
    """A body that was never public was deleted."""

    name = "forum.body-deleted"
    sentence = _("%(actor)s deleted the draft of a body.")


class HolderReached(Trace):
    """The office or the address by which a holder is reached changed."""

    name = "forum.holder-reached"
    sentence = _("%(actor)s changed how a member of a body is reached.")


class BodyPublished(Fact):
    """A body is public."""

    name = "forum.body-published"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s published a body, with its seats and its procedure.")
    shown = _SHOWN

    text: str


class BodyCorrected(Fact):
    """The words of a public body changed."""

    name = "forum.body-corrected"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s corrected what is said of a body.")
    shown = _SHOWN

    text: str


class ProcedureChanged(Fact):
    """A public body decides otherwise from now on."""

    name = "forum.procedure-changed"
    topic = Topic.RULES
    sentence = _("%(actor)s changed the procedure of a body.")
    shown = _SHOWN

    text: str


class BodyDissolved(Fact):
    """A body meets no more."""

    name = "forum.body-dissolved"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s recorded that a body was dissolved.")
    shown = _SHOWN

    text: str


class SeatAdded(Fact):
    """A public body has one more seat."""

    name = "forum.seat-added"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s added a seat to a body.")
    shown = _SHOWN

    seat: str
    text: str


class SeatChanged(Fact):
    """A seat of a public body changed, or has a last day."""

    name = "forum.seat-changed"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s changed a seat of a body.")
    shown = _SHOWN

    seat: str
    text: str


class HolderSeated(Fact):
    """Somebody fills a seat; whoever did before has left it."""

    name = "forum.holder-seated"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s recorded who fills a seat.")
    shown = _SHOWN

    seat: str
    holder: str
    text: str


class HolderCorrected(Fact):
    """What is said of a holder changed: also a name, of which the record holds nothing."""

    name = "forum.holder-corrected"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s corrected what is said of a member.")
    shown = _SHOWN

    seat: str
    holder: str
    text: str


class HolderLeft(Fact):
    """Somebody left a seat, and nobody took it."""

    name = "forum.holder-left"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s recorded that a member left a seat.")
    shown = _SHOWN

    seat: str
    holder: str
    text: str


class TermRenewed(Fact):
    """A term has a later last day."""

    name = "forum.term-renewed"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s recorded that the term of a member was renewed.")
    shown = _SHOWN

    seat: str
    holder: str
    text: str


class SubstituteNamed(Fact):
    """A letter names a substitute, who waits for the body."""

    name = "forum.substitute-named"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s recorded a letter that names a substitute.")
    shown = _SHOWN

    seat: str
    holder: str
    text: str


class SubstituteConfirmed(Fact):
    """The body took note of a substitute; the earlier one has left."""

    name = "forum.substitute-confirmed"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s recorded that the body took note of a substitute.")
    shown = _SHOWN

    seat: str
    holder: str
    text: str


class NominationWithdrawn(Fact):
    """A substitute who waited is named no more."""

    name = "forum.nomination-withdrawn"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s withdrew the nomination of a substitute.")
    shown = _SHOWN

    seat: str
    holder: str
    text: str


class NominationReopened(Fact):
    """An accreditation was noted by mistake: the substitute waits again."""

    name = "forum.nomination-reopened"
    topic = Topic.PEOPLE
    sentence = _("%(actor)s took back the accreditation of a substitute.")
    shown = _SHOWN

    seat: str
    holder: str
    text: str


class SeatPassedOn(PassedOn):
    """A seat ended with its institution; `seat` is the successor's."""

    name = "forum.seat-passed-on"
    sentence = _("%(actor)s recorded that the seat of %(ended)s passes to %(successor)s.")
    shown = _SHOWN

    seat: str
    text: str


class SecretariatPassedOn(PassedOn):
    """The institution of a body's secretary ended; the text says which office follows, if any."""

    name = "forum.secretariat-passed-on"
    sentence = _("%(actor)s recorded that the secretary of a body changes, since %(ended)s no longer exists.")
    shown = _SHOWN

    text: str
