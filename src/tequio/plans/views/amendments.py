"""Amendments: what was first promised beside what holds, and the pages on which the coordination amends."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any

from django.db.models import prefetch_related_objects
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.actor import Actor
from tequio.kit.approval import find_approval
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.plans import actions, policies, queries
from tequio.plans.forms.amendments import AmendmentRuleForm, build_amendment_form
from tequio.plans.forms.fields import ReasonForm
from tequio.plans.models import Amendment, Commitment, Milestone
from tequio.plans.views.asked import commitment_of
from tequio.plans.vocab import AmendmentKind, AmendmentRule
from tequio.record import queries as record
from tequio.web.forms import posted
from tequio.web.page import canonical, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

# By the word of its address.
KINDS = {
    "agregar": AmendmentKind.ADD,
    "dividir": AmendmentKind.SPLIT,
    "quitar": AmendmentKind.DROP,
    "devolver": AmendmentKind.RESTORE,
    "pesos": AmendmentKind.REWEIGH,
}
_WORDS = {kind: word for word, kind in KINDS.items()}


def amendments(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show what was first promised beside what holds, and each amendment with its reason."""
    found = commitment_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    may_amend = policies.can_amend(request.actor, found)
    return page(
        request,
        "plans/amendments.html",
        commitment=found,
        rule=queries.amendment_rule_of(found),
        rule_changes=queries.form_rules_of(found.plan.jurisdiction).changes_in_words,
        **(_offer_amendments(request.actor, found) if may_amend else {}),
        beside=queries.compare_promises(found),
        rows=list(_describe_amendments(request.actor, found)),
        mark=record.about(found.urn),
    )


def amend(request: Request, public_id: str, kind: str) -> HttpResponse:
    """Amend a commitment, or propose it, after saying what follows from that."""
    found, wanted = commitment_of(request, public_id), KINDS[kind]
    require(policies.can_amend(request.actor, found))
    leaf = _find_step(request, found, wanted)
    require(policies.can_amend_commitment(request.actor, found, wanted, leaf))
    waits = queries.amendment_rule_of(found) == AmendmentRule.VOTED
    return answer_form(
        request,
        build_amendment_form(wanted, posted(request), found, leaf),
        partial(actions.amend_commitment, kind=wanted),
        title=wanted.label,
        lede=leaf.title if leaf and wanted != AmendmentKind.ADD else found.title,
        warnings=[Link(one, "") for one in _list_consequences(found, wanted, leaf, waits=waits)],
        button=_("Propose it to a session") if waits else _("Publish the amendment"),
        back=_link_back(found),
        done=_("The proposal is public, and waits for a session.") if waits else _("The amendment is in force."),
    )


def enact_amendment(request: Request, public_id: str) -> HttpResponse:
    """Put in force what a session approved, after saying what follows from that today."""
    found = _find_amendment(request, public_id)
    require(policies.can_enact_amendment(request.actor, found))
    follows = _list_consequences(found.commitment, found.kind, found.milestone, waits=False)
    return answer_form(
        request,
        ReasonForm(posted(request), is_needed=False),
        partial(actions.enact_amendment, amendment=found),
        title=_("Put this amendment in force?"),
        lede=f"{found}: {found.reason}",
        warnings=[Link(one, "") for one in follows],
        button=_("Put it in force"),
        back=_link_back(found.commitment),
        done=_("The amendment is in force."),
    )


def withdraw_amendment(request: Request, public_id: str) -> HttpResponse:
    """Take back a proposed amendment, with the reason."""
    found = _find_amendment(request, public_id)
    require(policies.can_withdraw_amendment(request.actor, found))
    return answer_form(
        request,
        ReasonForm(posted(request)),
        partial(actions.withdraw_amendment, amendment=found),
        title=_("Withdraw this proposed amendment?"),
        lede=f"{found}: {found.reason}",
        button=_("Withdraw the proposal"),
        back=_link_back(found.commitment),
        done=_("The proposal was withdrawn. The milestones stay as they were."),
    )


def amendment_rule(request: Request) -> HttpResponse:
    """Change who approves amendments here, with a public reason."""
    place = request.jurisdiction
    require(policies.can_manage_plans(request.actor, place))
    return answer_form(
        request,
        AmendmentRuleForm(posted(request), initial={"rule": queries.form_rules_of(place).amendments}),
        partial(actions.set_amendment_rule, jurisdiction=place),
        title=_("Who approves an amendment"),
        lede=_("Each change of this rule stays in the public record, and beside the amendments of every commitment."),
        back=Link(_("Plans"), reverse("tracking:plans", args=[place.slug])),
        done=_("It was saved."),
        then=lambda _rules: redirect("plans:amendment_rule", place.slug),
    )


def amend_url(commitment: Commitment, kind: AmendmentKind, leaf: Milestone | None = None) -> str:
    """Return the page on which an amendment is made."""
    url = reverse("plans:amend", args=[commitment.plan.jurisdiction.slug, commitment.public_id, _WORDS[kind]])
    return f"{url}?paso={leaf.public_id}" if leaf else url


def _link_back(commitment: Commitment) -> Link:
    whole = [commitment.plan.jurisdiction.slug, commitment.public_id, commitment.slug]
    return Link(_("Amendments"), reverse("plans:amendments", args=whole))


def _find_amendment(request: Request, public_id: str) -> Amendment:
    visible = queries.commitments_of(request.jurisdiction, request.actor).order_by().values("pk")
    rows = Amendment.objects.filter(commitment__in=visible).select_related("commitment__plan__jurisdiction")
    return get_object_or_404(rows, public_id=public_id)


def _find_step(request: Request, commitment: Commitment, kind: str) -> Milestone | None:
    """Return the milestone that the address names; for a new one, the last: its form asks where it goes."""
    if kind in (AmendmentKind.ADD, AmendmentKind.REWEIGH):
        return commitment.milestones.last() if kind == AmendmentKind.ADD else None
    named = request.GET.get("paso", "")
    own = Milestone.with_dropped.filter(commitment=commitment)
    return get_object_or_404(own, public_id=named if named.isalnum() else "")


def _offer_amendments(actor: Actor, commitment: Commitment) -> dict[str, Any]:
    """Return the ways to each amendment that would not be refused: of the whole, and of each milestone."""
    prefetch_related_objects([commitment], "key_actions", "milestones", "shares__milestones")

    def offer(leaf: Milestone | None, *kinds: AmendmentKind) -> list[Link]:
        allowed = (kind for kind in kinds if policies.can_amend_commitment(actor, commitment, kind, leaf))
        return [Link(kind.label, amend_url(commitment, kind, leaf)) for kind in allowed]

    add = Link(AmendmentKind.ADD.label, amend_url(commitment, AmendmentKind.ADD))
    kinds = (AmendmentKind.SPLIT, AmendmentKind.DROP, AmendmentKind.RESTORE)
    steps = [(leaf, offer(leaf, *kinds)) for leaf in Milestone.with_dropped.filter(commitment=commitment)]
    return {"offers": [add, *offer(None, AmendmentKind.REWEIGH)], "steps": steps}


def _describe_amendments(actor: Actor, commitment: Commitment) -> Iterator[dict[str, Any]]:
    for one in queries.amendments_of(commitment):
        may_withdraw = policies.can_withdraw_amendment(actor, one)
        yield {
            "amendment": one,
            "lines": queries.describe_amendment(one),
            "approval": find_approval(one.urn) if one.is_waiting or one.reference else None,
            "may_withdraw": may_withdraw,
            "may_enact": policies.can_enact_amendment(actor, one) if may_withdraw else None,
        }


def _list_consequences(commitment: Commitment, kind: str, leaf: Milestone | None, *, waits: bool) -> Iterator[str]:
    if waits:
        yield _("Here a session must vote on it: nothing changes until then, and the proposal is public at once.")
    yield _("What was first promised stays on the public page, beside the change and your reason.")
    if kind in (AmendmentKind.DROP, AmendmentKind.SPLIT):
        yield _("It keeps its page, reports and evidence, but they no longer count, and nobody can add or review any.")
    if kind == AmendmentKind.SPLIT:
        yield _("Its parts begin without reports. Whoever answers for it answers for them; the last one must prove it.")
    if kind in (AmendmentKind.ADD, AmendmentKind.SPLIT):
        yield _("If the commitment then ends later than was first promised, its headline will say so.")
    if kind != AmendmentKind.REWEIGH:
        yield _("The percentage is worked out again, with weights in proportion. Closed periods keep their figures.")
    yield from _foretell_headline(
        queries.find_open_steps(commitment, now()), leaf if kind == AmendmentKind.DROP else None
    )


def _foretell_headline(standing: queries.OpenSteps, dropped: Milestone | None) -> Iterator[str]:
    if late := len(standing.late):
        said = ngettext("%(n)s milestone is behind its date.", "%(n)s milestones are behind their date.", late)
        yield said % {"n": late}
    is_dropped = dropped is not None and dropped.pk in standing.pending
    is_late = dropped is not None and dropped.pk in standing.pending & standing.late
    if caveat := queries.write_caveat(queries.Caveat(is_dropped, is_late, bool(late) and not is_dropped)):
        yield _("From then on its headline will add, wherever it is shown: “%(caveat)s”") % {"caveat": caveat}
