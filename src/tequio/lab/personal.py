"""What the lab keeps about people."""

from __future__ import annotations

from datetime import datetime

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table
from tequio.lab import actions
from tequio.lab.charts.models import Chart
from tequio.lab.initiatives.models import Initiative
from tequio.lab.maps.models import Map
from tequio.lab.models import Work
from tequio.lab.pilots.models import PilotReport, Prototype
from tequio.lab.programme import actions as programme
from tequio.lab.programme.models import Booking, Member, Mentor, Team
from tequio.lab.programme.vocab import KEEP_BOOKING, KEEP_MEMBER, KEEP_REQUEST
from tequio.lab.questions.models import SavedQuestion
from tequio.lab.stories.models import Story
from tequio.lab.vocab import PART


def erase_work(work: Work, at: datetime) -> None:
    """Erase a work, or its author from one that is also of others. A mentor leaves her teams."""
    for mentor in Mentor.objects.filter(pk=work.pk):
        for team in mentor.teams.all():
            programme.end_mentoring(team=team, mentor=mentor, actor=SYSTEM, at=at)
    if work.author_id and (founded := Team.objects.filter(pk=work.pk).first()):
        programme.erase_member(team=founded, account=work.author_id, actor=SYSTEM, at=at)
    actions.erase_credit(work=work, is_repeated=False, actor=SYSTEM, at=at)
    actions.erase_author(work=work, actor=SYSTEM, at=at)


def _describe_kind(kind: type[Work], *names: str) -> Table:
    fields = {one.name: one.verbose_name for one in kind._meta.fields}
    return Table(kind, {name: fields[name] for name in names}, parent="work")


_ASKED = {"wish": _("Question to the data"), "sql": _("Question in SQL")}
_WORK = {
    "title": _("Title"),
    "summary": _("In a few words"),
    "credit": _("How you want to be credited"),
    "proposal": _("Correction that waits"),
    "reason": _("Reason"),
    "objection": _("Why it was returned"),
}

REGISTER = (
    PersonalData(
        "works",
        _("Works of the lab"),
        whose=_("Whoever saves a work in the lab, founds a team or offers mentoring."),
        what=_(
            "Your texts, the credit that you choose and the tie to your account. The coordination reads a work "
            "when you send it, or if it is a team's."
        ),
        purpose=_("To let you keep, publish and correct your work."),
        period=_("Until you erase it. You can erase the credit alone at any time."),
        public=_("What you publish, with the credit that you choose and never with your email."),
        stays=_(
            "What is also of a team or of the coordination stays without your credit. So do the copies that "
            "others made of what you published."
        ),
        tables=(
            Table(Work, _WORK, ("author",), ("author__email",)),
            Table(SavedQuestion, _ASKED, parent="work"),
            Table(Chart, {**_ASKED, "reflection": _("What do you see in it?")}, parent="work"),
            _describe_kind(Story, "text", "maps"),
            _describe_kind(Map, "layers"),
            _describe_kind(Initiative, "link", "other_data", "outcome", "licence"),
            _describe_kind(Team, "seeks"),
            _describe_kind(Mentor, "availability"),
            _describe_kind(Prototype, "problem", "hypothesis", "repository", "editions"),
            _describe_kind(PilotReport, "results", "learnings", "adjustments"),
        ),
        part=PART,
        routes=("lab:draft_work", "lab:change_work"),
        title="title",
        place="jurisdiction",
        erase=erase_work,
    ),
    # Apart, because whoever sends the work of her team does not erase it.
    PersonalData(
        "sent-works",
        _("Works sent for review"),
        whose=_("Whoever last sent a work of the lab for review."),
        what=_("The tie between your account and the work."),
        purpose=_("To tell you what became of it."),
        period=_("Until somebody else sends it, or you erase the tie."),
        tables=(Table(Work, {"title": _("Title")}, ("sender",), ("sender__email",)),),
        part=PART,
        title="title",
        place="jurisdiction",
        erase=lambda one, at: actions.erase_sender(work=one, actor=SYSTEM, at=at),
    ),
    PersonalData(
        "team-members",
        _("Places in a team of the lab"),
        whose=_("Whoever joins a team, or asks to."),
        what=_(
            "Your name and what you tell the team. Your team, its mentors and the coordination see them, and your "
            "email."
        ),
        purpose=_("To let the team admit you and work with you."),
        period=format_lazy(
            _(
                "Until you leave; without a public credit, {member} days after you last saved it. A request that "
                "nobody answers is erased after {request} days."
            ),
            member=KEEP_MEMBER.days,
            request=KEEP_REQUEST.days,
        ),
        public=_("Your name, only if you choose so and until you take it back."),
        tables=(Table(Member, {"name": _("Name"), "note": _("Note")}, ("account",), ("account__email",)),),
        part=PART,
        routes=("lab:join_team",),
        title="team__title",
        place="team__jurisdiction",
        erase=lambda one, at: programme.erase_member(team=one.team, account=one.account_id, actor=SYSTEM, at=at),
        correctable=("note",),
    ),
    PersonalData(
        "bookings",
        _("Bookings of the lab's spaces"),
        whose=_("Whoever books a space."),
        what=_("Your account, the hours and the support that you ask for. Only the coordination sees them."),
        purpose=_("To keep the space for you and prepare that support."),
        period=format_lazy(
            _("A booking is erased {days} days after its day; the support, as soon as you cancel."),
            days=KEEP_BOOKING.days,
        ),
        tables=(
            Table(
                Booking,
                {"starts_at": _("Date"), "needs": _("Support that you ask for"), "reason": _("Reason")},
                ("account", "language"),
                ("account__email",),
            ),
        ),
        part=PART,
        routes=("lab:book_space",),
        title="space__title",
        place="space__jurisdiction",
        erase=lambda one, at: programme.erase_booking(booking=one, actor=SYSTEM, at=at),
    ),
)
