"""What calls, their juries and the bank keep about people."""

from __future__ import annotations

from datetime import datetime

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table
from tequio.kit.policy import Refused
from tequio.practices.applications import actions as applications
from tequio.practices.applications.models import Application, Attachment
from tequio.practices.applications.policies import can_withdraw_application
from tequio.practices.applications.vocab import CRITERIA, DRAFT_DAYS, FOR_REPEATING, KEPT_DAYS, TEXTS
from tequio.practices.bank import actions as bank
from tequio.practices.bank.models import PracticeCopy, PracticeSheet
from tequio.practices.juries import vocab as juries
from tequio.practices.juries.models import Juror, JuryMotion
from tequio.practices.scoring.actions import erase_jurors
from tequio.practices.scoring.models import Scorecard
from tequio.practices.vocab import LIMITED, CallState


def erase_application(application: Application, at: datetime) -> None:
    """Withdraw an application that still competes, and erase all of it but its folio."""
    if can_withdraw_application(SYSTEM, application):
        applications.withdraw_application(application=application, actor=SYSTEM, at=at)
    applications.erase_application(application=application, is_asked=True, actor=SYSTEM, at=at)


def erase_juror(juror: Juror, at: datetime) -> None:
    """Erase an invitation, or who sat in a jury that has finished. Raises Refused while it is at work."""
    jury = juror.seat.jury
    if juror.account_id and jury.stage != juries.Stage.PUBLISHED and jury.call.state != CallState.CANCELLED:
        raise Refused(
            None, _("This jury has not finished. Whoever convenes it must replace you first, or publish its results.")
        )
    erase_jurors(jury=jury, seat=juror.seat, actor=SYSTEM, at=at)


_WRITTEN = {
    "applicant": _("Name"),
    "contact": _("Contact"),
    "title": _("Title"),
    **{name: label for name, label in (LIMITED | CRITERIA).items() if name in TEXTS},
    **FOR_REPEATING,
    "reason": _("Why it was admitted or not"),
}

REGISTER = (
    PersonalData(
        "applications",
        _("Practices put forward to a call"),
        whose=_("Whoever puts a practice forward, and whoever appears in its evidence."),
        what=_(
            "Your name or your organisation's, a contact, your texts and your evidence. Only you see your draft. "
            "What you send is read by whoever convenes, the coordination and the jury; the jury does not see the "
            "contact."
        ),
        purpose=_("To judge the practice and tell you the result."),
        period=format_lazy(
            _(
                "What is not sent is erased {draft} days after the closing. Contacts, evidence and what was not "
                "admitted are erased {kept} days after the day set for the results. The name and the text of what was "
                "admitted stay until you ask for their erasure."
            ),
            draft=DRAFT_DAYS,
            kept=KEPT_DAYS,
        ),
        public=_(
            "Its folio and how it stands. Its texts, if you allow them in the bank of practices. If you apply in "
            "your own name, that name is not published."
        ),
        stays=_(
            "Erasing it withdraws it from the call. Its folio and the jury's marks stay. If it was recognised, "
            "its title and its organisation stay in the signed ruling."
        ),
        tables=(
            Table(Application, _WRITTEN, ("account", "affiliations"), ("account__email",)),
            Table(Attachment, {"title": _("Title"), "file": _("File"), "url": _("Link")}, parent="application"),
        ),
        part="practices",
        routes=("practices:apply", "practices:change_application", "practices:attach_evidence"),
        title="title",
        place="call__jurisdiction",
        erase=erase_application,
        correctable=("contact",),
    ),
    # Apart, because whoever is only named as a contact neither reads nor erases the application of another.
    PersonalData(
        "application-contacts",
        _("Contacts named in an application"),
        whose=_("Whomever an applicant names as a contact."),
        what=_("A telephone or an email address."),
        purpose=_("To ask about the application."),
        period=_("They are erased with the evidence of the application."),
        tables=(Table(Application, {"contact": _("Contact")}, addresses=("contact",)),),
        part="practices",
        title="call__title",
        place="call__jurisdiction",
        erase=lambda one, at: applications.erase_contact(application=one, actor=SYSTEM, at=at),
    ),
    PersonalData(
        "jurors",
        _("Seats in a jury"),
        whose=_("Whoever is invited to a jury of practices."),
        what=_(
            "Your email, which only the convener sees; the tie between your account and the seat; your conflicts "
            "of interest, marks and notes."
        ),
        purpose=_("To invite you, and to let you score impartially."),
        period=format_lazy(
            _(
                "Your email, the tie to your account, your notes and what you said of your conflicts are erased "
                "{days} days after the last day to score."
            ),
            days=juries.KEPT_DAYS,
        ),
        public=_(
            "Your institution and post. With the ruling, your marks, your votes, their reasons and the folios "
            "that you did not score."
        ),
        stays=_("Your marks, your votes and their reasons stay with the seat, because the ruling rests on them."),
        tables=(
            Table(
                Juror,
                {"email": _("Email"), "explanation": _("Conflicts of interest")},
                ("account", "token_hash", "conflicts"),
                ("email", "account__email"),
            ),
            Table(Scorecard, internal=("marks", "for_applicant", "for_jury"), parent="member"),
            Table(JuryMotion, internal=("content",), parent="mover"),
        ),
        part="practices",
        routes=(
            "practices:jury_add",
            "practices:jury_replace",
            "practices:jury_invitation",
            "practices:jury_conflicts",
        ),
        title="seat__jury__call__title",
        place="seat__jury__call__jurisdiction",
        erase=erase_juror,
    ),
    PersonalData(
        "practice-contacts",
        _("Contacts of the bank of practices"),
        whose=_("Whoever receives the messages of a practice."),
        what=_("The tie between your account and its sheet. Nobody sees your email."),
        purpose=_("To bring you the questions of whoever wants to repeat it."),
        period=_("Until you stop them on its sheet, or the sheet is withdrawn."),
        tables=(Table(PracticeSheet, {"title": _("Title")}, ("contact",), ("contact__email",)),),
        part="practices",
        title="title",
        place="jurisdiction",
        erase=lambda one, at: bank.choose_contact(sheet=one, is_contact=False, actor=SYSTEM, at=at),
    ),
    PersonalData(
        "practice-copies",
        _("Reports that a practice was repeated"),
        whose=_("Whoever tells that their organisation repeated a practice."),
        what=_(
            "The organisation, the place, your text and a link. If you hold a role here, also your account, until "
            "the report is accepted."
        ),
        purpose=_("To count the copies of a practice, and to keep anybody from accepting their own."),
        period=_("Until the coordination or the monitoring body erases it."),
        public=_("Once accepted, all but the account."),
        stays=_("Unless your account is kept with it, your email does not lead to it: ask the office to erase it."),
        tables=(
            Table(
                PracticeCopy,
                {"organisation": _("Organisation"), "place": _("Place"), "text": _("Text"), "url": _("Link")},
                ("sender",),
                ("sender__email",),
            ),
        ),
        part="practices",
        routes=("practices:bank_copy",),
        title="organisation",
        place="sheet__jurisdiction",
        erase=lambda one, at: bank.erase_copy(copy=one, actor=SYSTEM, at=at),
    ),
)
