"""Work that is done later: whether anybody does it."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.config.ops.finding import Finding, fine, warning
from tequio.jobs import queries as jobs
from tequio.jobs.vocab import SILENCE
from tequio.kit.clock import now
from tequio.record import tasks as record_tasks


def check_worker() -> Iterator[Finding]:
    """See whether a worker runs, and what it could not do."""
    state = jobs.state()
    if state.last_beat_at is None or now() - state.last_beat_at > SILENCE:
        says = _("No worker is running: mails, reactions and the checks of datasets wait.")
        yield warning("worker", says, _("Start `tequio serve`."))
    elif state.oldest_at and now() - state.oldest_at > timedelta(hours=1):
        says = _("Work has waited since %(at)s.") % {"at": state.oldest_at.isoformat(timespec="minutes")}
        yield warning("worker", says, _("Look at the log of `tequio serve`."))
    else:
        yield fine("worker", ngettext("%(n)d task waits.", "%(n)d tasks wait.", state.waiting) % {"n": state.waiting})
    if failing := jobs.count_failing_mails():
        says = ngettext(
            "%(n)d mail waits because the mail server did not take it.",
            "%(n)d mails wait because the mail server did not take them.",
            failing,
        )
        why = _("The cause: %(why)s") % {"why": jobs.find_mail_failure()}
        advice = _(
            "See that the account of TEQUIO_EMAIL_URL may send as TEQUIO_EMAIL_FROM, or show the cause to whoever runs "
            "the mail server. Mails are tried again for four days, at least every three hours."
        )
        yield warning("mail", " ".join([says % {"n": failing}, why]), advice)
    if codes := jobs.list_new_refusals():
        says = _("Addresses that the mail server refused in the last day: %(n)d (%(codes)s).")
        advice = _("Their mails are tried once more after a day. If those addresses exist, mend the server by then.")
        yield warning("mail", says % {"n": len(codes), "codes": ", ".join(sorted(set(codes)))}, advice)
    if state.failed:
        says = ngettext("%(n)d task failed for good.", "%(n)d tasks failed for good.", state.failed)
        yield warning(
            "worker", says % {"n": state.failed}, _("See what failed: `tequio manage shell`, jobs.queries.failures().")
        )
    if given_up := record_tasks.count_unheard().given_up:
        says = ngettext("%(n)d mail or reaction was given up.", "%(n)d mails or reactions were given up.", given_up)
        advice = _("Mend the cause that the log tells, then: `tequio manage shell`, record.tasks.retry().")
        yield warning("worker", says % {"n": given_up}, advice)
