"""Writing, reviewing, publishing, correcting and withdrawing works, of whichever kind."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from copy import copy
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.db.models import ProtectedError
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.catalogue.models import Version
from tequio.kit.actor import Actor, System
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.text import tidy
from tequio.lab import events, policies, queries
from tequio.lab.models import Work
from tequio.lab.vocab import MOST_DRAFTS, State
from tequio.people.actions import ErasableWorkflow
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_sweep_directories
from tequio.people.queries import account_of
from tequio.record.actions import audit, record


class WorkWorkflow(ErasableWorkflow[Work]):
    """The life of a work. It has an author, and all but the coordination's is reviewed: so three steps are its own."""

    model = Work
    drafted, deleted = events.WorkDrafted, events.WorkDeleted
    published, corrected, withdrawn = events.WorkPublished, events.WorkCorrected, events.WorkWithdrawn
    erased = events.WorkErased

    def can_keep(self, actor: Actor, item: Work) -> Decision:
        return policies.is_writer(actor, item)

    def can_change(self, actor: Actor, item: Work) -> Decision:
        return policies.can_change_work(actor, item)

    def can_publish(self, actor: Actor, item: Work) -> Decision:
        """The coordination: what it writes itself, and what was sent to it."""
        runs = policies.can_run_lab(actor, item.jurisdiction_id)
        return runs if item.sent_at else runs and self.can_change(actor, item)

    def can_withdraw(self, actor: Actor, item: Work) -> Decision:
        """Whoever began it, but not each of a team; and the coordination."""
        allowed = item.is_withdrawable and item.is_changeable and policies.has_last_word(actor, item)
        return allowed and self.can_keep(actor, item)

    def can_restore(self, actor: Actor, item: Work) -> Decision:
        """The coordination, which withdrew it."""
        allowed = super().can_restore(actor, item) and policies.can_run_lab(actor, item.jurisdiction_id)
        return allowed and item.can_write(actor)

    def can_erase(self, actor: Actor, item: Work) -> Decision:
        """Whoever could have withdrawn it."""
        return super().can_erase(actor, item) and policies.has_last_word(actor, item)

    def offers_keeping(self, actor: Actor, item: Work) -> bool:
        return item.RETURNS and self.asks_reason(actor, item)

    def asks_reason(self, actor: Actor, item: Work) -> bool:
        return bool(policies.can_run_lab(actor, item.jurisdiction_id))

    def lock(self, item: Work) -> Work:
        return queries.lock_work(item)

    def describe_facts(self, item: Work) -> dict[str, Any]:
        """Keep its title out of the traces: nobody has reviewed it, and its author cannot erase them."""
        return {"before": {}, "after": {}}

    def check_ready(self, item: Work, at: datetime) -> None:
        _fill_work(item, {})

    def list_warnings(self, item: Work, step: str) -> Iterable[Any]:
        if step == "erase":
            return [_("Its texts and its credit are erased. Its title stays, and so do the copies that others made.")]
        hidden = _("What it says is no longer shown: its page gives its title, and why it was withdrawn.")
        return [hidden, *item.list_losses()] if step == "withdraw" else ()

    def prepare(self, item: Work, step: str, actor: Actor, at: datetime) -> None:
        _end_review(item)
        if step in {"publish", "restore"}:
            item.revision, item.published_at = item.revision + 1, at
            _keep_work(item)
        elif step == "erase":
            item.forget_words()

    @transaction.atomic
    def erase(self, *, item: Work, actor: Actor, at: datetime) -> Work:
        """Erase a withdrawn work. Its credit goes by a fact, which is repeated if an older backup is restored."""
        require(self.can_erase(actor, self.lock(item)))
        return super().erase(item=erase_credit(work=item, actor=actor, at=at), actor=actor, at=at)

    @transaction.atomic
    def draft(
        self,
        *,
        kind: type[Work] | None = None,
        jurisdiction: Jurisdiction,
        values: Mapping[str, Any],
        origin: Work | None = None,
        actor: Actor,
        at: datetime,
    ) -> Any:
        """Write down a work, in private. `values` are of its TOLD, and `credit`; a fork takes the rest of `origin`."""
        kind = kind or self.model
        require(policies.can_draft_work(actor, jurisdiction, kind))
        work = kind(jurisdiction=jurisdiction, kind=kind.NOUN, author=account_of(actor), origin=origin)
        drafts = Work.objects.filter(author=work.author, state=State.DRAFT)
        if not policies.can_run_lab(actor, jurisdiction) and drafts.count() >= MOST_DRAFTS:
            raise Refused(
                None, _("You have %(n)s drafts already: delete one in “My works” first.") % {"n": MOST_DRAFTS}
            )
        if origin:
            origin = queries.lock_work(origin)
            require(policies.can_fork_work(actor, origin))
            values = {**{name: getattr(origin, name) for name in origin.TOLD}, **values}
        _fill_work(work, values)
        _keep_work(work)
        require(policies.can_change_work(actor, work))
        audit(events.WorkDrafted(**work.envelope), actor=actor, at=at)
        return work

    @transaction.atomic
    def change(
        self,
        *,
        item: Work,
        values: Mapping[str, Any],
        reason: str = "",
        revision: int | None = None,
        actor: Actor,
        at: datetime,
    ) -> Any:
        """Change a work. Once it is public that takes a reason, and but for the coordination a review."""
        work = self.lock(item)
        require(policies.can_change_work(actor, work))
        values = {name: value for name, value in values.items() if name != "credit" or policies.is_author(actor, work)}
        is_reviewed = work.is_public and not policies.can_run_lab(actor, work.jurisdiction_id)
        changed = copy(queries.preview_proposal(work) if is_reviewed else work)
        _fill_work(changed, values)
        before = queries.read_columns(work)
        news = {name: value for name, value in queries.read_columns(changed).items() if value != before[name]}
        if not news:
            return recall_work(work=work, actor=actor, at=at) if is_reviewed and work.proposal else work
        changed.count_change(reason, revision)
        # Nobody hands a work to another team. Of a proposal this is only tried.
        with transaction.atomic():
            _keep_work(changed)
            require(policies.can_change_work(actor, changed))
            transaction.set_rollback(is_reviewed)
        if is_reviewed:
            work.proposal, work.revision = news | {"reason": changed.reason}, changed.revision
            _queue_work(work, actor, at)
        elif work.is_public:
            record(self.build_event(events.WorkCorrected, changed), actor=actor, at=at)
        else:
            audit(events.WorkDrafted(**work.envelope), actor=actor, at=at)
        return work if is_reviewed else changed

    @transaction.atomic
    def publish(
        self,
        *,
        item: Work,
        values: Mapping[str, Any] | None = None,
        revision: int | None = None,
        actor: Actor,
        at: datetime,
    ) -> Any:
        """Publish a draft, or the correction that waits. Raises Refused if it changed since `revision` was read."""
        work = self.lock(item)
        require(self.can_publish(actor, work))
        if not (work.is_public and work.sent_at):
            return super().publish(item=work, values=values, revision=revision, actor=actor, at=at)
        work.check_revision(revision)
        proposed = queries.read_proposal(work)
        _fill_work(work, proposed)
        _end_review(work)
        _keep_work(work)
        return self.save_revision(work, proposed.get("reason", ""), None, actor, at)


WORKFLOW = WorkWorkflow()


@transaction.atomic
def send_work[T: Work](*, work: T, actor: Actor, at: datetime) -> T:
    """Ask the coordination to publish a draft, or a correction that came back. Once more changes nothing."""
    work = queries.lock_work(work)
    require(policies.can_change_work(actor, work))
    if work.sent_at or (work.is_public and not work.proposal):
        return work
    _fill_work(copy(work), queries.read_proposal(work))
    _queue_work(work, actor, at)
    return work


@transaction.atomic
def recall_work[T: Work](*, work: T, actor: Actor, at: datetime) -> T:
    """Take a draft back from review, or drop a correction that is not public."""
    work = queries.lock_work(work)
    require(policies.can_recall_work(actor, work))
    _end_review(work)
    work.save()
    audit(events.WorkRecalled(**work.envelope), actor=actor, at=at)
    return work


@transaction.atomic
def return_work[T: Work](*, work: T, reason: str, actor: Actor, at: datetime) -> T:
    """Give back what was sent, and say in private what to change."""
    work = queries.lock_work(work)
    require(policies.can_review_work(actor, work))
    work.sent_at, work.objection = None, tidy(reason)
    if not work.objection:
        raise Refused("reason", _("Say what must change for it to be published."))
    work.save()
    audit(events.WorkReturned(**work.envelope), actor=actor, at=at)
    return work


@transaction.atomic
def erase_credit[T: Work](*, work: T, is_repeated: bool | None = None, actor: Actor, at: datetime) -> T:
    """Take the name of its author from a work, and from its correction, without any review.

    After a restore it `is_repeated`: the record has the fact already. Unless told, the installation only repeats.
    """
    work = queries.lock_work(work)
    require(policies.can_erase_credit(actor, work))
    shown, proposed = work.credit, work.proposal.pop("credit", "")
    if not (shown or proposed):
        return work
    if set(work.proposal) == {"reason"}:
        _end_review(work)
    work.credit, work.revision = "", work.revision + 1
    work.save()
    if shown and work.is_public and not (isinstance(actor, System) if is_repeated is None else is_repeated):
        record(events.CreditErased(**work.envelope), actor=actor, at=at)
    else:
        audit(events.WorkDrafted(**work.envelope), actor=actor, at=at)
    return work


@transaction.atomic
def erase_author(*, work: Work, actor: Actor, at: datetime) -> None:
    """Part a work from its author's account. Unless it is also of others, withdraw it and erase all its words."""
    require(can_sweep_directories(actor))
    if not Work.objects.filter(pk=work.pk).exists():
        return
    work = queries.lock_work(work)
    envelope, is_own = work.envelope, not work.is_of_others
    is_news = is_own and work.stands
    if work.sender_id == work.author_id:
        work.sender = None
    work.author, work.revision = None, work.revision + 1
    if is_own:
        _end_review(work)
        work.forget_words()
        work.title, work.reason, work.is_kept = work.public_id, "", False
        work.state = State.WITHDRAWN if work.is_public else work.state
    work.save()
    if is_own and not work.is_public:
        with suppress(ProtectedError):  # the work of others rests on it
            work.delete()
    if is_news:
        record(WORKFLOW.build_event(events.WorkWithdrawn, work), actor=actor, at=at)
    else:
        audit(events.WorkErased(**envelope), actor=actor, at=at)


@transaction.atomic
def erase_sender(*, work: Work, actor: Actor, at: datetime) -> None:
    """Forget who sent a work for review."""
    require(can_sweep_directories(actor))
    Work.objects.filter(pk=work.pk).update(sender=None)
    audit(events.WorkDrafted(**work.envelope), actor=actor, at=at)


@transaction.atomic
def clear_work(*, work: Work, version: Version, is_repeated: bool, actor: Actor, at: datetime) -> None:
    """Take from a work what it asks of an erased version. A public one is corrected or, left empty, withdrawn.

    After a restore `is_repeated`: the record has the fact already, and the same words come out.
    """
    work = queries.lock_work(work)
    require(policies.can_clear_works(actor, version))
    with translation.override(settings.LANGUAGE_CODE):
        cleared, is_left = queries.preview_erasure(work, version)
        reason = _("A version of the data that this work used was erased, along with the questions it asked of them.")
    is_news = work.stands and queries.read_columns(cleared) != queries.read_columns(work)
    if is_news:
        cleared.reason = reason
    if is_news and not is_left:
        cleared.state, cleared.credit = State.WITHDRAWN, ""
    if cleared.is_kept and not is_left:
        cleared.is_kept, cleared.credit = False, ""
    if not is_left or (work.proposal and not cleared.proposal):
        _end_review(cleared)
    cleared.objection, cleared.revision = "", work.revision + 1
    cleared.save()
    if is_repeated or not is_news:
        audit(events.WorkDrafted(**work.envelope), actor=actor, at=at)
    elif is_left:
        record(WORKFLOW.build_event(events.WorkCorrected, cleared), actor=actor, at=at)
    else:
        record(WORKFLOW.build_event(events.WorkWithdrawn, cleared), actor=actor, at=at)


def _fill_work(work: Work, values: Mapping[str, Any]) -> None:
    work.credit = tidy(values.get("credit", work.credit))
    work.take_values(values)


def _keep_work(work: Work) -> None:
    work.save()
    work.versions.set(list(work.list_versions()))


def _queue_work(work: Work, actor: Actor, at: datetime) -> None:
    work.sent_at, work.sender, work.objection = work.sent_at or at, account_of(actor), ""
    work.save()
    audit(events.WorkSent(**work.envelope), actor=actor, at=at)


def _end_review(work: Work) -> None:
    work.sent_at, work.proposal, work.objection = None, {}, ""
