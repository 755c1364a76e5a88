"""What this app keeps about people: what they say, wherever they say it, and who they are."""

from __future__ import annotations

from datetime import datetime

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.contributions import actions, queries
from tequio.contributions.models import Attachment, Contribution, Point, Voice, VoiceLink
from tequio.contributions.vocab import AUTHOR_ADDRESSES, DEFAULT_MAIL_DAYS
from tequio.contributions.workbooks import actions as workbooks
from tequio.contributions.workbooks.models import Fingerprint, WorkbookRow
from tequio.contributions.workbooks.vocab import KEPT_FOR
from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table


def _erase_contribution(contribution: Contribution, at: datetime) -> None:
    contribution.refresh_from_db()
    is_official = contribution.office_id is not None and not contribution.is_error
    if not is_official and queries.copies_in(contribution):
        actions.erase_contribution(contribution=contribution, token="", keeps_text=False, actor=SYSTEM, at=at)
    actions.forget_author(contribution=contribution, actor=SYSTEM, at=at)


REGISTER = (
    PersonalData(
        code="contributions",
        name=_("Questions, comments and proposals"),
        whose=_("Whoever asks, comments, proposes, asks for data or reports an error, here or through an institution."),
        what=_(
            "What you write and your files; your name or pseudonym and your email, if you give them. If you "
            "write with your account, we keep in private which comments are yours."
        ),
        purpose=_("To publish what you say, answer it and send you the answer."),
        period=format_lazy(
            _(
                "Your email is erased {days} days after the answer, unless this government sets another time. The "
                "rest stays until you erase it: once the email is gone, with your private link."
            ),
            days=DEFAULT_MAIL_DAYS,
        ),
        public=_(
            "What you write, your files and your name or pseudonym. Never your email, nor the report of an error."
        ),
        stays=_(
            "The day on which it came and the institution's answer, which account for its work; if the answer names "
            "you, ask the office to erase it. What you wrote in the name of an institution stays too, without your "
            "email or your account."
        ),
        tables=(
            Table(
                Contribution,
                {
                    "submitted_at": _("Date"),
                    "text": _("What you wrote"),
                    "name": _("Name or pseudonym"),
                    "email": _("Email"),
                    "source": _("Where it was said"),
                    "quote": _("Words that you quoted"),
                    "path": _("Page"),
                },
                internal=("token_hash", "account"),
                addresses=AUTHOR_ADDRESSES,
            ),
            Table(Attachment, {"file": _("File")}, parent="contribution"),
            Table(Point, internal=("text",), parent="contribution"),
            Table(Voice, internal=("user",)),
            Table(VoiceLink, internal=("token_hash",)),
        ),
        routes=(
            "contributions:thread",
            "contributions:review",
            "contributions:report_error",
            "contributions:edit",
            "contributions:edit_mine",
            "contributions:enter",
            "catalogue:want",
            "consultations:propose",
            "consultations:enter_proposal",
            "drafting:comments",
            "drafting:paragraph",
            "drafting:join_group",
            "drafting:note_group",
        ),
        title="text",
        place="thread__jurisdiction",
        erase=_erase_contribution,
        remedy=_(
            "The office cannot reword what you wrote: it can mask personal data in it, or hide it. Until somebody "
            "works on its answer, you can edit it with your private link; you can always erase it."
        ),
    ),
    PersonalData(
        code="contribution-rows",
        name=_("Comments that wait in a spreadsheet"),
        whose=_("Whoever commented on paper or at a meeting, if an institution brings it in a spreadsheet."),
        what=_("What you said, where, and your name and email if the spreadsheet has them."),
        purpose=_("To check each row before it is published as a comment."),
        period=format_lazy(_("Until the row is saved, and {days} days at most."), days=KEPT_FOR.days),
        stays=_("A scrambled mark of each saved row, so that the same file cannot bring back what you erased."),
        tables=(
            Table(
                WorkbookRow, {"cells": _("What the row says")}, internal=("key", "faults"), addresses=("cells__email",)
            ),
            Table(Fingerprint, internal=("digest",)),
        ),
        routes=("contributions:bring_contributions",),
        title="cells__text",
        place="workbook__thread__jurisdiction",
        erase=lambda row, at: workbooks.erase_row(row=row, actor=SYSTEM, at=at),
    ),
)
