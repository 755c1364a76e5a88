"""A version of the rules: drafted, proposed, signed, in force or withdrawn."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files import queries as stored
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.formalities.signing import actions as signing
from tequio.forum.charter import events, exports, policies
from tequio.forum.charter.models import Charter
from tequio.forum.charter.queries import charters as queries
from tequio.forum.charter.queries.obstacles import list_signatories
from tequio.forum.charter.vocab import LONGEST_RULES, UNDER_WAY, CharterState
from tequio.forum.floor.models import Agreement
from tequio.forum.models import Body
from tequio.forum.policies import can_change_body
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Decision, Refused, no, require
from tequio.kit.reason import take_reason
from tequio.kit.row import has_changes
from tequio.kit.text import tidy
from tequio.people.actions import Workflow
from tequio.record.actions import audit, record


class CharterWorkflow(Workflow[Charter]):
    """The life of a version: publishing proposes it. It is never corrected: another version follows."""

    model = Charter
    drafted, deleted = events.CharterDrafted, events.CharterDeleted
    published, withdrawn = events.CharterProposed, events.CharterWithdrawn

    def can_keep(self, actor: Actor, item: Charter) -> Decision:
        return can_change_body(actor, item.body)

    def can_change(self, actor: Actor, item: Charter) -> Decision:
        if item.is_public:
            return no(_("This version is public and its text cannot be changed: write another version."))
        return self.can_keep(actor, item)

    def can_withdraw(self, actor: Actor, item: Charter) -> Decision:
        if item.state != CharterState.PROPOSED:
            return no(_("Only a version that waits for approval can be withdrawn."))
        return self.can_keep(actor, item)

    def lock(self, item: Charter) -> Charter:
        """Lock the body, since one version is judged against the others, and read the version again."""
        lock_row(Body.objects, item.body_id)
        return reload_row(queries.charters(), item.pk)

    def hash_words(self, item: Charter) -> str:
        return encode_document(queries.charter_document(item))[1]

    def describe_facts(self, item: Charter) -> dict[str, Any]:
        return {"body": item.body.urn, "number": item.number}

    def check_ready(self, item: Charter, at: datetime) -> None:
        if not item.body.is_public:
            raise Refused(None, _("Publish the body first."))
        if item.file and item.file.is_private:
            said = _("Its file may hold personal data: decide first who can read it, or upload another one.")
            raise Refused(None, said)
        if not item.changes and queries.find_earlier(item):
            raise Refused("changes", _("Say first what changes from the rules that it replaces."))

    def list_warnings(self, item: Charter, step: str) -> Iterable[Any]:
        if step == "publish":
            yield _("It becomes public and its text can no longer be changed. It waits for the body's next agenda.")
        elif step == "withdraw" and item.sheet and item.sheet.completed_at is None:
            yield _("Its signature sheet becomes void: nobody else can sign it.")

    def prepare(self, item: Charter, step: str, actor: Actor, at: datetime) -> None:
        if step == "publish":
            item.dated_on = item.jurisdiction.day_of(at)
        elif step == "withdraw" and item.sheet and item.sheet.completed_at is None:
            signing.void_instrument(instrument=item.sheet, reason=item.reason, actor=actor, at=at)


CHARTER_WORKFLOW = CharterWorkflow()


@examine_first
@transaction.atomic
def draft_charter(*, body: Body, values: Mapping[str, Any], actor: Actor, at: datetime) -> Charter:
    """Write the next version of a body's rules, private until it is proposed.

    `values` has title, clauses or an upload (PDF), and may have changes and reform. Raises Refused while another
    version is under way.
    """
    body = lock_row(Body.objects, body.pk)
    require(can_change_body(actor, body))
    newest = body.charters.first()
    if newest and newest.state in UNDER_WAY:
        raise Refused(None, _("Another version is under way: finish it, or withdraw it first."))
    charter = Charter(body=body, number=newest.number + 1 if newest else 1)
    _fill_charter(charter, values, actor, at)
    charter.save()
    audit(events.CharterDrafted(**charter.envelope, after={"title": charter.title}), actor=actor, at=at)
    return charter


@examine_first
@transaction.atomic
def change_charter(*, charter: Charter, values: Mapping[str, Any], actor: Actor, at: datetime) -> Charter:
    """Change a draft. `values` as in draft_charter, with the revision that was read and, if so, drops_file."""
    charter = CHARTER_WORKFLOW.lock(charter)
    require(CHARTER_WORKFLOW.can_change(actor, charter))
    charter.check_revision(values["revision"])
    _fill_charter(charter, values, actor, at)
    if not has_changes(charter):
        return charter
    return CHARTER_WORKFLOW.save_revision(charter, "", None, actor, at)


@transaction.atomic
def ask_signatures(*, charter: Charter, actor: Actor, at: datetime) -> Charter:
    """Freeze a version's PDF and put it to whoever is titular of each seat now. Raises Refused without any."""
    charter = CHARTER_WORKFLOW.lock(charter)
    require(policies.can_ask_signatures(actor, charter))
    place = charter.body.jurisdiction
    lines = list_signatories(charter, at)
    if charter.file:
        with stored.open(charter.file.public_copy) as brought:
            pdf = brought.read()
    else:
        pdf = exports.write_rules(charter, [(str(one["title"]), str(one["institution"])) for one in lines])
    charter.instrument = signing.freeze_instrument(
        jurisdiction=place, about=charter.urn, title=str(charter), pdf=pdf, signatories=lines, actor=actor, at=at
    )
    charter.save()
    record(CHARTER_WORKFLOW.build_event(events.CharterPutToSign, charter), actor=actor, at=at)
    return charter


@transaction.atomic
def enact_charter(
    *,
    charter: Charter,
    in_force_on: date,
    agreement: Agreement | None = None,
    basis: str = "",
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> Charter:
    """Say from which day a version is in force; or correct that, with a reason that is published.

    Raises Refused unless an agreement approved it, all its parties signed, or `basis` says how it was approved.
    """
    charter = CHARTER_WORKFLOW.lock(charter)
    require(policies.can_enact_charter(actor, charter))
    was_enacted = charter.state == CharterState.ENACTED
    charter.state, charter.in_force_on = CharterState.ENACTED, in_force_on
    charter.agreement, charter.basis = agreement, tidy(basis)
    if not has_changes(charter):
        return charter
    _check_approval(charter, in_force_on)
    if was_enacted:
        charter.reason = take_reason(reason)
    charter.save()
    record(CHARTER_WORKFLOW.build_event(events.CharterEnacted, charter, on=in_force_on), actor=actor, at=at)
    return charter


@transaction.atomic
def suspend_charter(*, charter: Charter, actor: Actor, at: datetime) -> None:
    """Let a version wait for approval again, since it lost a signature. Raises Refused while another is under way."""
    charter = CHARTER_WORKFLOW.lock(charter)
    require(policies.can_enact_charter(actor, charter))
    if other := Charter.objects.filter(body=charter.body_id, state__in=UNDER_WAY).first():
        said = _("These rules would wait for approval again, and only one version can: first settle “%(rules)s”.")
        raise Refused(None, said % {"rules": other})
    charter.state, charter.in_force_on = CharterState.PROPOSED, None
    charter.save()
    record(CHARTER_WORKFLOW.build_event(events.CharterSuspended, charter), actor=actor, at=at)


def _fill_charter(charter: Charter, values: Mapping[str, Any], actor: Actor, at: datetime) -> None:
    place = charter.body.jurisdiction
    for name in ("title", "clauses", "changes"):
        setattr(charter, name, tidy(values.get(name) or ""))
    charter.reform, charter.dated_on = values.get("reform"), place.day_of(at)
    if not charter.title:
        raise Refused("title", _("Write a title."))
    if len(charter.clauses) > LONGEST_RULES:
        raise Refused("clauses", _("These rules are too long to be written here: upload them as a PDF."))
    if charter.reform and not (charter.reform.is_public and charter.reform.body_id == charter.body_id):
        raise Refused("reform", _("Choose a public reform of this body."))
    if upload := values.get("upload"):
        said: dict[str, Any] = {
            "title": charter.title[:200],
            "credit": charter.body.name[:200],
            "licence": Licence.OFFICIAL_TEXT,
        }
        charter.file = files.keep_file(upload=upload, **said, dated_on=None, tenant=place.urn, actor=actor, at=at)
        if charter.file.public_copy.media_type != "application/pdf":
            raise Refused("upload", _("Rules are signed as a PDF: save the file as PDF, or paste its clauses."))
    elif values.get("drops_file"):
        charter.file = None
    if not (charter.clauses or charter.file):
        raise Refused("clauses", _("Write the clauses, or upload the rules as a PDF."))


def _check_approval(charter: Charter, day: date) -> None:
    agreement = charter.agreement
    is_signed = charter.sheet and all(one.is_signed for one in charter.sheet.signatories.all())
    if agreement is None and not charter.basis and not is_signed:
        raise Refused(
            "agreement", _("Choose the agreement that approved them, wait for all signatures, or say how it was done.")
        )
    if agreement and not queries.approvals_of(charter.body).filter(pk=agreement.pk).exists():
        raise Refused("agreement", _("Choose an agreement that this body voted, in a session that has closed."))
    if agreement and day < charter.body.jurisdiction.day_of(agreement.session.starts_at):
        raise Refused("in_force_on", _("Rules cannot be in force before the session that approved them."))
    others = Charter.objects.enacted().filter(body=charter.body_id)
    earlier = others.filter(number__lt=charter.number, in_force_on__gt=day)
    if (earlier | others.filter(number__gt=charter.number, in_force_on__lt=day)).exists():
        raise Refused("in_force_on", _("Versions come into force in their order: look at the days of the others."))
