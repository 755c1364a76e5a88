"""What bodies keep about people."""

from __future__ import annotations

from datetime import datetime

from django.conf import settings
from django.utils import translation
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.forum import actions
from tequio.forum.acts.models import Act, Addendum
from tequio.forum.floor.models import Attendee, Step, Vote
from tequio.forum.importing.models import BroughtAct
from tequio.forum.joining import actions as joining
from tequio.forum.joining.models import Interest
from tequio.forum.joining.vocab import KEPT_DAYS
from tequio.forum.models import Holder
from tequio.forum.rotation.actions import erase_contact_point
from tequio.forum.rotation.models import ContactPoint
from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table
from tequio.people.vocab import Sex


def erase_holder(holder: Holder, at: datetime) -> None:
    """Erase the name, sex and address of whoever holds a seat; the post keeps it."""
    with translation.override(settings.LANGUAGE_CODE):  # it is kept, and read by everybody
        why = str(_("Personal data were erased on request."))
    values = {"name": "", "sex": Sex.UNSAID, "email": ""}
    actions.correct_holder(holder=holder, values=values, why=why, actor=SYSTEM, at=at)


def erase_interest(interest: Interest, at: datetime) -> None:
    """Erase an expression of interest; of one that several signed and the register lists, whom to write to."""
    erase = joining.erase_contact if interest.is_listed and interest.signatories > 1 else joining.remove_interest
    erase(interest=interest, actor=SYSTEM, at=at)


REGISTER = (
    PersonalData(
        "body-members",
        _("Seats in a body"),
        whose=_("Whoever sits on a body, as titular or substitute."),
        what=_("Your post and, if they were given, your name, sex and email."),
        purpose=_("To say who decides, and to send you calls and notices."),
        period=_("Until you or the body's secretary remove them."),
        public=_("Your post, name and sex; never your email."),
        stays=_(
            "Your post and your votes stay, and so does your name in the minutes that were sent for signature: "
            "they are acts of office."
        ),
        tables=(
            Table(
                Holder,
                {"title": _("Post"), "name": _("Name"), "sex": _("Sex"), "email": _("Email")},
                addresses=("email",),
            ),
            Table(Attendee, {"name": _("Name"), "title": _("Post"), "institution": _("Institution")}, parent="holder"),
        ),
        part="forum",
        routes=("forum:seat_holder", "forum:nominate_substitute", "forum:correct_holder"),
        title="seat__body__name",
        place="seat__body__jurisdiction",
        erase=erase_holder,
        is_duty=True,
    ),
    PersonalData(
        "minutes",
        _("Attendance and minutes of sessions"),
        whose=_("Whoever attends the session of a body."),
        what=_("Your name and post of that day, your institution, your interventions and your open votes."),
        purpose=_("To prove who took part and what was decided."),
        period=_("For ever. The secretary can correct a name until the minutes are sent for signature."),
        public=_("The session and its minutes."),
        stays=_("Signed minutes are an official document, and are never rewritten."),
        tables=(
            Table(Attendee, internal=("name", "title", "institution")),
            Table(Step, internal=("text", "frozen", "changes")),
            Table(Vote, internal=("ballots", "frozen")),
            Table(Act, internal=("text", "words", "sheet", "officers", "approved", "pages", "original")),
            Table(Addendum, internal=("text",)),
            Table(BroughtAct, internal=("name", "data", "extracted", "typed")),
        ),
        part="forum",
        is_duty=True,
    ),
    PersonalData(
        "contact-points",
        _("Contact points of a body's members"),
        whose=_("Whomever an institution names as its contact."),
        what=_("A role, and a telephone or an email address."),
        purpose=_("To let the members of a body reach each other."),
        period=_("Until you, the institution or the body's secretary erase it."),
        public=_("Only those that are marked as public."),
        tables=(Table(ContactPoint, {"role": _("Post"), "value": _("Contact")}, addresses=("value",)),),
        part="forum",
        routes=("forum:name_contact_point", "forum:change_contact_point"),
        title="seat__body__name",
        place="seat__body__jurisdiction",
        erase=lambda one, at: erase_contact_point(point=one, actor=SYSTEM, at=at),
        is_duty=True,
    ),
    PersonalData(
        "interests",
        _("Requests to take part in a body"),
        whose=_("Whoever writes for a group that asks to take part."),
        what=_(
            "The name of your group, and your name, email and message. Only whoever manages that body reads the "
            "last three."
        ),
        purpose=_("To put the request before the body and answer you."),
        period=format_lazy(_("Your name, email and message are erased after {days} days."), days=KEPT_DAYS),
        public=_("The name of your group, how many sign and its legal basis enter a public register."),
        stays=_(
            "If several people signed, the group's line stays in the register. The official letter that answered "
            "it stays too."
        ),
        tables=(
            Table(
                Interest,
                {
                    "applicant": _("Organisation"),
                    "legal_basis": _("Legal basis"),
                    "contact": _("Name"),
                    "email": _("Email"),
                    "message": _("Message"),
                },
                ("language",),
                ("email",),
            ),
        ),
        part="forum",
        routes=("forum:express_interest",),
        title="applicant",
        place="appeal__body__jurisdiction",
        erase=erase_interest,
        correctable=("contact", "message"),
    ),
)
