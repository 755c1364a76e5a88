"""Source 001 as its secretariat would bring it: the act and each annex by its own way in, and then joined."""

from __future__ import annotations

import re
from datetime import UTC, date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from allauth.mfa.totp.internal.auth import TOTP

from tequio.config import demo
from tequio.config.living import TELLERS
from tequio.formalities.correspondence.actions import WORKFLOW as LETTER_WORKFLOW
from tequio.formalities.correspondence.models import Letter
from tequio.forum.acts.models import Act
from tequio.forum.charter.models import Reform
from tequio.forum.models import Body
from tequio.forum.tests.test_importing import import_act
from tequio.gatherings.models import Gathering
from tequio.gatherings.tests.worlds_forum import browser
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.social import actions as social
from tequio.outreach.social.imports.opening import read_sources
from tequio.people import actions as people
from tequio.people.models import Tenure
from tequio.people.queries import Officer
from tequio.people.tests.worlds import SECRET
from tequio.plans import actions as plans
from tequio.plans.models import ActionPlan
from tequio.plans.tests import worlds
from tequio.tracking.formats import actions as formats
from tequio.tracking.formats import queries as asked

AT = datetime(2020, 1, 20, 17, tzinfo=UTC)
# What no importer takes comes from the demo, in its words: the body, the letters and the workshop.
TOLD = {"body", "letter", "letter_routing", "nomination", "met", "met_report"}


def found_guanajuato(monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    """Tell that much of the demo, with a plan that has no axis yet."""
    stories = {one["jurisdiction"]: one for one in demo.read_stories()}
    lines = [one for one in stories["gto"]["story"] if "2000" < one[0] <= "2020-01-18" and one[2] in TOLD]
    monkeypatch.setattr(demo, "read_stories", lambda: [stories["gto"] | {"commitments": [], "story": lines}])
    demo.load_demo(lambda *_told: None)
    tenure, plan = Tenure.objects.get(user__email="coordinacion@gto.example"), ActionPlan.objects.get()
    TOTP.activate(tenure.user, SECRET)
    chief = Officer(tenure.user, tenure.office)
    told = {one[2]: one[3] for slug in ("mx", "gto") for one in reversed(stories[slug]["story"])}  # of each, the first
    world = SimpleNamespace(plan=plan, jurisdiction=plan.jurisdiction, coordination=chief, told=told)
    world.by, world.client, world.body = {"actor": chief, "at": AT}, browser(chief), Body.objects.get()
    return world


def bring_axes(world: SimpleNamespace, source: str) -> list[str]:
    """Import the five axes and their format; return the addresses of the workshop's document and of the format."""
    by, plan = world.by, world.plan
    document = plans.keep_document(jurisdiction=world.jurisdiction, body=source.encode(), name="acta.txt", **by)
    for axis in plans.confirm_document(document=document, plan=plan, **by):
        worlds.section(axis, "period", by["actor"], AT, start=plan.start, end=plan.end, precision=plan.precision)
        plans.add_goals_as_milestones(commitment=axis, revision=None, **by)
        plans.publish_commitment(commitment=axis, approval="XVIII sesión ordinaria", **by)
    workshop = Gathering.objects.get(kind="future")
    TELLERS["met_origins"](plan, {"title": workshop.title, "origins": [[n, n] for n in range(1, 6)]}, by)
    brought = asked.brought_questions(plan, asked.standard_format()["sections"])
    made = formats.adopt_formats(plan=plan, mended={one.key: one.suggestion for one in brought if one.foreign}, **by)
    invited = list(asked.institutions_of_axes(asked.axes_of(plan)).values())
    formats.propose_format(format=made, opens_on=AT.date(), closes_on=date(2020, 1, 31), invited=invited, **by)
    return [workshop.address("gatherings:consolidated"), made.get_absolute_url()]


def bring_report(world: SimpleNamespace, source: str) -> str:
    """Import the report of social networks, and return its address."""
    said: dict[str, Any] = {"title": "Reporte anual", "sources": read_sources([], source, "")}
    world.report = social.import_report(jurisdiction=world.jurisdiction, **said, **world.by)
    WORKFLOW.publish(item=world.report, **world.by)
    return str(world.report.get_absolute_url())


def write_reform(world: SimpleNamespace, source: str) -> str:
    """Fill the form of a reform, for which there is no importer: its meeting from the demo, a topic on each line."""
    listed = source[source.index("\nConsideraciones sobre") : source.index("\nREPORTE ANUAL")]
    topics = re.findall(r"^\d\. (.*)", listed, re.MULTILINE)
    TELLERS["reform"](world.plan, world.told["reform"] | {"topics": topics}, world.by)
    return Reform.objects.get().get_absolute_url()


def write_call(world: SimpleNamespace, source: str) -> str:
    """Fill the form of a call, for which there is no importer: days and rules from the demo, each text in its field."""
    whole = source[source.index("\nCONVOCATORIA PARA EL") : source.index("Recibí en la")].replace("*", "")
    preamble, *bases = re.split(r"^\d+\. ", whole, flags=re.MULTILINE)
    _title, basis, *_rest = preamble.strip().split("\n\n")
    objective, objectives, *bases, contact = (one.strip().split("\n\n") for one in bases)
    said = {
        "legal_basis": basis,
        "considerations": re.findall(r"^Que .*", preamble, re.MULTILINE),
        "objective": objective[1],
        "objectives": [one.removeprefix("- ") for one in objectives[1].splitlines()],
        "bases": [" ".join(f"{title}. {' '.join(rest)}".replace("✓", "").split()) for title, *rest in bases],
        "contact": contact[1],
    }
    name, short = re.findall(r"^El (.*?) \((\w+)\)", basis)[0]
    people.add_institution(
        jurisdiction=world.jurisdiction, name=name, short_name=short, sector="government", **world.by
    )
    TELLERS["practice_call"](world.plan, world.told["practice_call"] | said, world.by)
    return str(world.jurisdiction.practice_calls.get().get_absolute_url())


def bring_eighteenth(world: SimpleNamespace, source: str) -> Act:
    """Import the act; in its review, each agreement from the fourth to the eighth is given the page that it annexes."""
    pages = [*bring_axes(world, source), write_reform(world, source), bring_report(world, source)]
    pages.append(write_call(world, source))
    annexed = {f"agreements-{row}-pages": url for row, url in enumerate(pages, 3)}
    import_act(world, source.encode(), lapsed="followed", **annexed)
    for letter in Letter.objects.filter(is_public=False):
        LETTER_WORKFLOW.publish(item=letter, **world.by)
    return Act.objects.get()
