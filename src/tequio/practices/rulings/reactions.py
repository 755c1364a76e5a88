"""What follows from a ruling: each applicant learns of it by mail."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.jobs.actions import queue_letter
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse
from tequio.practices.applications.models import Application
from tequio.practices.applications.vocab import SENT
from tequio.practices.rulings import events, queries
from tequio.web.letters import write_letter


def mail_reasons(heard: Heard) -> None:
    """Tell every applicant the result and its reasons, those who were not admitted too."""
    ruling = queries.public_rulings().get(public_id=parse(heard.subject).id)
    for told in queries.explain_results(
        ruling, ruling.call.applications.filter(state__in=SENT).select_related("account")
    ):
        _mail_applicant(told["application"], "practices/rulings/mail/reasons", told)


def mail_recount(heard: Heard) -> None:
    """Tell those whose points, place or award an addendum changed how they stand now."""
    ruling = queries.public_rulings().get(public_id=parse(heard.subject).id)
    changes = next(one["text"]["changes"] for one in ruling.addenda if one["act_sha256"] == heard.data["act"])
    moved = ruling.call.applications.filter(public_id__in=[parse(one["application"]).id for one in changes])
    for told in queries.explain_results(ruling, moved.select_related("account")):
        _mail_applicant(told["application"], "practices/rulings/mail/reasons", told)


def mail_ceremony(heard: Heard) -> None:
    """Tell those who were recognised where their diplomas are handed over."""
    ruling = queries.public_rulings().get(public_id=parse(heard.subject).id)
    codes = [parse(one["application"]).id for one in ruling.results["awards"]]
    for one in ruling.call.applications.filter(public_id__in=codes).select_related("account"):
        _mail_applicant(
            one, "practices/rulings/mail/ceremony", {"ruling": ruling, "ceremony": queries.describe_ceremony(ruling)}
        )


def _mail_applicant(application: Application, template: str, told: Mapping[str, Any]) -> None:
    if (account := application.account) and account.is_active:
        queue_letter(
            write_letter(to=account.email, template=template, context=told, place=application.call.jurisdiction)
        )


REACTIONS: Reactions = {
    events.RulingPublished: [mail_reasons],
    events.RulingAmended: [mail_recount],
    events.CeremonySet: [mail_ceremony],
}
