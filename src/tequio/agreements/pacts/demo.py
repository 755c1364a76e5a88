"""How the demo tells data agreements: what `demo/pacts/` says."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.agreements.pacts import actions
from tequio.agreements.pacts.models import PromisedDataset
from tequio.agreements.pacts.queries import reading
from tequio.formalities.signing.actions import add_scan
from tequio.kit.clock import now
from tequio.paper import typeset
from tequio.paper.writing import Paper
from tequio.people.actions import add_institution
from tequio.people.queries import institution_called
from tequio.plans.models import ActionPlan
from tequio.tracking.actions import submit_evidence

Told = Mapping[str, Any]


def tell_pact_template(plan: ActionPlan, told: Told, who: Told) -> None:
    """Approve the ready text."""
    made = actions.word_template(jurisdiction=plan.jurisdiction, text=reading.read_ready_text(), **who)
    actions.approve_template(template=made, approved_by=told["approved_by"], approved_on=who["at"].date(), **who)


def tell_pact(plan: ActionPlan, told: Told, who: Told) -> None:
    """Put an agreement to signature, whose last party promises; its term lasts beyond today."""
    place, today = plan.jurisdiction, who["at"].date()
    values = {
        "commitment": plan.commitments.order_by("pk").first(),
        "presented_on": today - timedelta(weeks=2),
        "ends_on": date(now().year + 1, 12, 31),
    }
    pact = actions.save_pact(jurisdiction=place, values={**told, **values}, **who)
    for name, sector, post, declared in told["parties"]:
        body = institution_called(place, name) or add_institution(jurisdiction=place, name=name, sector=sector, **who)
        party = actions.save_party(pact=pact, values={"who": body, "signatory": post, "declaration": declared}, **who)
    terms = {"party": party, "format": "csv", "frequency": "quarterly", "licence": "cc-by-4.0"}
    for title in told["datasets"]:
        actions.save_promise(
            pact=pact, values=terms | {"title": title, "first_due_on": today + timedelta(days=90)}, **who
        )
    paper = actions.send_pact(pact=pact, **who).instrument
    if paper and "scan" in told:
        scan = SimpleUploadedFile("firmas.pdf", typeset.pdf(Paper(told["scan"], "es-mx", today.isoformat())))
        add_scan(
            instrument=paper, upload=scan, numbers=range(1, len(told["parties"]) + 1), shows_personal_data=False, **who
        )
        actions.WORKFLOW.publish(item=pact, **who)


def tell_pact_evidence(plan: ActionPlan, told: Told, who: Told) -> None:
    """Hand in the signed agreement for a milestone of its commitment."""
    pact = reading.public_pacts().get(jurisdiction=plan.jurisdiction)
    milestone = reading.milestones_to_back(pact).filter(commitment=pact.commitment)[told["milestone"] - 1]
    submit_evidence(milestone=milestone, **reading.describe_piece(pact), **who)


def tell_pact_dataset(plan: ActionPlan, told: Told, who: Told) -> None:
    """Link a promise to the dataset that is called like it."""
    promise = PromisedDataset.objects.get(pact__jurisdiction=plan.jurisdiction, title=told["title"])
    actions.link_promise(
        promise=promise, dataset=reading.datasets_to_link(promise.pact).get(title=promise.title), **who
    )


TELLERS = {
    "pact_template": tell_pact_template,
    "pact": tell_pact,
    "pact_evidence": tell_pact_evidence,
    "pact_dataset": tell_pact_dataset,
}
