"""Writing letters down, their files, and who reads them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.forms.models import model_to_dict
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files.models import File
from tequio.files.queries import examine_first
from tequio.files.vocab import CREDIT_LENGTH, Licence
from tequio.formalities.correspondence import events, policies, queries
from tequio.formalities.correspondence.actions._keeping import _fill_letter, _lock_letter, _state_change, _take_words
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.vocab import LONGEST_NOTE, MOST_ANNEXES, Direction, LetterState
from tequio.formalities.correspondence.words import cut_private
from tequio.formalities.signing import actions as signing
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Decision, Refused, no, require
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer
from tequio.record.actions import audit


class LetterWorkflow(Workflow[Letter]):
    """How a letter of the register is published and withdrawn, and a draft deleted.

    A room that publishes one as the annex of something asks its own policy, and may then act as the installation.
    """

    model = Letter
    drafted, deleted = events.LetterKept, events.LetterDeleted
    published, corrected, withdrawn = events.LetterPublished, events.LetterAmended, events.LetterWithdrawn
    cites_revision = True

    def can_keep(self, actor: Actor, item: Letter) -> Decision:
        return policies.can_keep_letter(actor, item)

    def can_change(self, actor: Actor, item: Letter) -> Decision:
        return policies.can_change_letter(actor, item)

    def can_publish(self, actor: Actor, item: Letter) -> Decision:
        return no(_("It is a draft: issue it first.")) if item.is_draft else self.can_keep(actor, item)

    def can_delete(self, actor: Actor, item: Letter) -> Decision:
        """Delete a draft; whoever keeps it, once the institution that would issue it has ended."""
        if not item.is_draft:
            return no(_("It is in the register: void it instead."))
        return (self.can_keep if item.unit and item.unit.institution.ended_on else self.can_change)(actor, item)

    def lock(self, item: Letter) -> Letter:
        return _lock_letter(item)

    def hash_words(self, item: Letter) -> str:
        return queries.write_text(item)[1]

    def describe_facts(self, item: Letter) -> dict[str, Any]:
        return {"what": "corrected", "why": hash_text(item.withdrawal), "before": {}, "after": {}}  # none of its words

    def list_warnings(self, item: Letter, step: str) -> Iterable[Any]:
        if step == "delete":
            return item.annexes.select_related("file")
        if step == "withdraw":
            return [
                _("Its page will show the public only your reason. Minutes that were signed with it do not change.")
            ]
        said = _(
            "Anyone will be able to read it, with its names, stamps and files. Email addresses, telephone numbers and "
            "personal ID numbers found in its text are left out."
        )
        why = _("It was withdrawn for this reason: %(why)s") % {"why": item.withdrawal}
        return [why, said] if item.is_withdrawn else [said]

    @transaction.atomic
    def withdraw(self, *, item: Letter, reason: str = "", actor: Actor, at: datetime) -> Letter:
        """Make it private again, with its files. One that is private already, or never was public, stays as it is."""
        item = self.lock(item)
        require(self.can_publish(actor, item))
        return super().withdraw(item=item, reason=reason, actor=actor, at=at) if item.is_public else item

    def prepare(self, item: Letter, step: str, actor: Actor, at: datetime) -> None:
        """Erase the files of a draft with it."""
        if step == "delete":
            kept = [item.scan, *(one.file for one in item.annexes.select_related("file"))]
            item.annexes.all().delete()
            Letter.objects.filter(pk=item.pk).update(scan=None)
            for file in filter(None, kept):
                files.forget_file(file=file, tenant=item.jurisdiction.urn, actor=SYSTEM, at=at)


WORKFLOW = LetterWorkflow()


@examine_first
@transaction.atomic
def register_letter(
    *,
    jurisdiction: Jurisdiction,
    values: Mapping[str, Any],
    scan: UploadedFile[bytes] | None = None,
    is_other: bool = False,
    actor: Actor,
    at: datetime,
) -> Letter:
    """Write down a letter that exists on paper, private until it is published.

    `values` has subject and sender, and may have the other `WORDS`, direction, dated_on, answers and cited_in. Raises
    Refused where the same letter seems to be there, unless it `is_other`.
    """
    require(policies.can_register_letters(actor, jurisdiction))
    letter = Letter(jurisdiction=jurisdiction, office=actor.office if isinstance(actor, Officer) else None)
    _fill_letter(letter, values, actor)
    _date_letter(letter, values, at)
    if not is_other and (alike := queries.find_duplicates(letter, actor)):
        told = {"letter": alike[0], "subject": cut_private(alike[0].subject)}
        raise Refused("number", _("It seems to be in the register already: %(letter)s, “%(subject)s”.") % told)
    if scan is not None:
        try:
            letter.scan = _keep_letter_file(letter, scan, "", actor, at)
        except Refused as refusal:
            raise Refused("scan", refusal.reason) from None
    letter.save()
    audit(events.LetterFiled(tenant=jurisdiction.urn, subject=letter.urn), actor=actor, at=at)
    return letter


@transaction.atomic
def change_letter(
    *,
    letter: Letter,
    values: Mapping[str, Any],
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Letter:
    """Change a draft, or correct what was copied from paper; once it is public, with a reason that is published."""
    letter = _lock_letter(letter)
    require(policies.can_change_letter(actor, letter))
    before = model_to_dict(letter)
    _fill_letter(letter, values, actor)
    if not letter.is_draft:
        _date_letter(letter, values, at)
    if model_to_dict(letter) == before:
        return letter
    return WORKFLOW.save_revision(letter, reason, revision, actor, at)


@examine_first
@transaction.atomic
def attach_file(
    *, letter: Letter, upload: UploadedFile[bytes], title: str = "", is_scan: bool = False, actor: Actor, at: datetime
) -> File:
    """Keep the scan of a letter or an annex, searched for personal data like every file."""
    letter = _lock_letter(letter)
    require(policies.can_attach_file(actor, letter, is_scan=is_scan))
    if is_scan and letter.scan_id:
        raise Refused("upload", _("It has a scan already. Remove that one first."))
    if not is_scan and letter.annexes.count() >= MOST_ANNEXES:
        raise Refused("upload", _("A letter takes at most %(most)s annexes.") % {"most": MOST_ANNEXES})
    title = _take_words({"title": title}, "title", LONGEST_NOTE, is_needed=not is_scan)
    file = _keep_letter_file(letter, upload, title, actor, at)
    if is_scan:
        letter.scan = file
    elif letter.annexes.filter(file__original=file.original_id).exists():
        raise Refused("upload", _("This file is an annex already."))
    else:
        letter.annexes.create(file=file)
    letter.revision += 1
    letter.save()
    _state_change(letter, "file-added", actor, at)
    return file


@transaction.atomic
def remove_file(*, letter: Letter, file: File, reason: str = "", actor: Actor, at: datetime) -> None:
    """Erase the scan of a letter or an annex; once the letter is public, with a reason that is published."""
    letter = _lock_letter(letter)
    require(policies.can_attach_file(actor, letter, is_scan=letter.scan_id == file.pk))
    if letter.scan_id == file.pk:
        letter.scan = None
    elif not letter.annexes.filter(file=file).delete()[0]:
        return
    letter.count_change(reason, None)
    letter.save()
    files.forget_file(file=file, tenant=letter.jurisdiction.urn, actor=SYSTEM, at=at)
    _state_change(letter, "file-removed", actor, at)


@transaction.atomic
def void_letter(*, letter: Letter, reason: str, actor: Actor, at: datetime) -> Letter:
    """Say that a letter does not count. It stays in the register with the reason, and its folio is not given again."""
    letter = _lock_letter(letter)
    require(policies.can_note_letter(actor, letter))
    letter.reason = _take_words({"reason": reason}, "reason", LONGEST_NOTE, is_needed=True)
    letter.state = LetterState.VOIDED
    if (sheet := letter.instrument) and not (sheet.completed_at or sheet.voided_at):
        signing.void_instrument(instrument=sheet, reason=letter.reason, actor=SYSTEM, at=at)
    letter.save()
    _state_change(letter, "voided", actor, at)
    return letter


def _date_letter(letter: Letter, values: Mapping[str, Any], at: datetime) -> None:
    letter.direction, letter.dated_on = (
        values.get("direction", letter.direction),
        values.get("dated_on", letter.dated_on),
    )
    if letter.direction not in Direction.values:
        raise Refused("direction", _("Say whether it came in or went out."))
    if letter.dated_on and letter.dated_on > letter.jurisdiction.day_of(at):
        raise Refused(
            "dated_on",
            pgettext_lazy("letter", "The date cannot be in the future: a letter is registered after it is signed."),
        )


def _keep_letter_file(letter: Letter, upload: UploadedFile[bytes], title: str, actor: Actor, at: datetime) -> File:
    return files.keep_file(
        upload=upload,
        title=title or gettext("Scan of the letter %(number)s") % {"number": letter.number},
        credit=cut_private(letter.sender.partition("\n")[0])[:CREDIT_LENGTH],
        licence=Licence.OFFICIAL_TEXT,
        dated_on=letter.dated_on,
        tenant=letter.jurisdiction.urn,
        actor=actor,
        at=at,
    )
