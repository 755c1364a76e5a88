"""How the demo tells the rules of bodies, and a reform with its meeting."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.formalities.signing import actions as signing
from tequio.forum.charter import actions, exports
from tequio.forum.models import Body
from tequio.gatherings import actions as gatherings
from tequio.gatherings.models import Gathering

Told = Mapping[str, Any]


def tell_rules(plan: Any, told: Told, who: Told) -> None:
    """Propose rules, let all the parties sign them on paper, and put them in force that day."""
    body = Body.objects.get(jurisdiction=plan.jurisdiction, kind=told["body"])
    draft = actions.draft_charter(
        body=body, values={"title": told["title"], "clauses": "\n".join(told["clauses"])}, **who
    )
    charter = actions.ask_signatures(charter=actions.CHARTER_WORKFLOW.publish(item=draft, **who), **who)
    assert charter.instrument  # noqa: S101 - just made
    lines, day = list(charter.instrument.signatories.all()), plan.jurisdiction.day_of(who["at"])
    sample = exports.write_rules(charter, [(one.title, one.institution) for one in lines])
    scan = SimpleUploadedFile("firmas-de-muestra.pdf", sample)
    signing.add_scan(
        instrument=charter.instrument,
        upload=scan,
        numbers=[one.order for one in lines],
        signed_on=day,
        shows_personal_data=False,
        **who,
    )
    actions.enact_charter(charter=charter, in_force_on=day, **who)


def tell_reform(plan: Any, told: Told, who: Told) -> None:
    """Publish a reform with its topics, and the minute of the meeting that they came from."""
    body = Body.objects.get(jurisdiction=plan.jurisdiction, kind=told["body"])
    values = told["reform"] | {
        "topics": "\n".join(told["topics"]),
        "meetings": [tell_minute(plan, told["minute"], who)],
    }
    actions.REFORM_WORKFLOW.publish(item=actions.open_reform(body=body, values=values, **who), **who)


def tell_minute(plan: Any, told: Told, who: Told) -> Gathering:
    """Report a working meeting: who met, and what was decided."""
    place = plan.jurisdiction
    values = told["meeting"] | {"kind": "meeting", "on": date.fromisoformat(told["meeting"]["on"])}
    return gatherings.report_gathering(
        gathering=gatherings.WORKFLOW.draft(jurisdiction=place, values=values, **who),
        summary=told["summary"],
        attendance=told["attendance"],
        moments=[],
        lessons=[],
        minute={name: "\n".join(told[name]) for name in ("parties", "decisions")},
        revision=0,
        **who,
    )


TELLERS = {"charter": tell_rules, "reform": tell_reform, "minute": tell_minute}
