"""The demo's tour: what each role can try in its invented town. A step whose page is not there yet is left out."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.consultations.models import Consultation
from tequio.gatherings.models import Gathering
from tequio.kit.cache import cached
from tequio.kit.route import address_of
from tequio.people.models import Jurisdiction
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.portal.vocab import DEMO_TOWN

_OF_SITE = ("portal:desk", "portal:data", "tracking:mine")
_OF_TOWN = (
    "portal:place",
    "portal:verification_place",
    "tracking:late",
    "tracking:to_review",
    "contributions:queue",
    "forum:sessions",
    "forum:acts",
    "reports:reports",
)


@dataclass(frozen=True)
class Tour:
    """A role, the mailbox of its login (none if it needs no account), and its steps: address, link, what is there."""

    key: str
    title: str
    mailbox: str
    steps: list[tuple[str, str, str]]

    @property
    def email(self) -> str:
        return f"{self.mailbox}@{DEMO_TOWN}.example" if self.mailbox else ""


def has_town() -> bool:
    """Tell whether this is a demo with the invented town. An older one has none, and invents about real places."""
    return settings.IS_DEMO and cached(_is_founded)


def list_real_places() -> list[Jurisdiction]:
    """Return the other places that have a plan."""
    planned = ActionPlan.objects.values("jurisdiction")
    return list(Jurisdiction.objects.filter(pk__in=planned).exclude(slug=DEMO_TOWN).order_by("name"))


def list_tours() -> list[Tour]:
    """Return the tour of each role."""
    to = _find_addresses()
    tours = [*_list_public_tours(to), *_list_government_tours(to), *_list_watching_tours(to)]
    return [Tour(one.key, one.title, one.mailbox, [step for step in one.steps if step[0]]) for one in tours]


def _is_founded() -> bool:
    return Jurisdiction.objects.filter(slug=DEMO_TOWN).exists()


def _find_addresses() -> dict[str, str]:
    """Name the pages of the town's story (demo/ejemplo.json): its commitments and their steps go by their order."""
    promised = Commitment.objects.filter(plan__jurisdiction__slug=DEMO_TOWN).order_by("pk")
    water, budget, works, medicine, lamps = promised[:5]
    steps = Milestone.objects.order_by("order", "pk")
    things: dict[str, Any] = {
        "water": water,
        "budget": budget,
        "works": works,
        "medicine": medicine,
        "postponed": steps.filter(commitment=water)[2:3].first(),
        "contracts": steps.filter(commitment=works)[1:2].first(),
        "map": steps.filter(commitment=works)[2:3].first(),
        "lamps": steps.filter(commitment=lamps).last(),
        "forum": Gathering.objects.filter(jurisdiction__slug=DEMO_TOWN, kind="forum").order_by("pk").first(),
        "call": Consultation.objects.filter(jurisdiction__slug=DEMO_TOWN, title__contains="siguiente plan").first(),
    }
    return (
        {name: one.get_absolute_url() if one else "" for name, one in things.items()}
        | {name: address_of(name, DEMO_TOWN) for name in _OF_TOWN}
        | {name: address_of(name) for name in _OF_SITE}
        | {"assessments": address_of("tracking:assessments", DEMO_TOWN, works.public_id, works.slug)}
    )


def _list_public_tours(to: dict[str, str]) -> list[Tour]:
    citizen = [
        (to["portal:place"], _("See whether the town keeps its word"), _("Five promises, and how each one is going.")),
        (to["water"], _("Ask about the water cuts"), _("Whoever is responsible must answer in public.")),
        (to["call"], _("Support an idea for the next plan"), _("Or propose your own.")),
        (to["forum"], _("Sign up for the neighbours' forum"), _("Choose the table that interests you.")),
    ]
    journalist = [
        (to["works"], _("Read the promise that is late"), _("Government and society disagree on how far it is.")),
        (to["medicine"], _("Find the one that nobody reported on"), _("No report is not the same as no progress.")),
        (to["portal:data"], _("Download the data"), _("Check any figure before you quote it.")),
        (to["portal:verification_place"], _("Check that nothing was altered"), _("The record is public and signed.")),
    ]
    return [
        Tour("ciudadania", _("If you live in the town"), "", citizen),
        Tour("periodismo", _("If you are a journalist"), "", journalist),
    ]


def _list_government_tours(to: dict[str, str]) -> list[Tour]:
    liaison = [
        (to["portal:desk"], _("Open your to-do list"), _("You answer for the public works.")),
        (to["contracts"], _("Hand in the missing contracts"), _("Your evidence was returned: read why.")),
        (to["map"], _("Answer a shopkeeper's question"), _("She wants to know when her street opens again.")),
        (to["tracking:mine"], _("Report on your steps"), _("Say how each one is going.")),
    ]
    coordination = [
        (to["portal:desk"], _("Open your to-do list"), _("All that waits for the coordination.")),
        (to["tracking:to_review"], _("Review the evidence of the street lamps"), _("Accept it, or return it.")),
        (to["contributions:queue"], _("See which questions are waiting"), _("One is past its deadline.")),
        (to["forum:sessions"], _("Prepare the committee's session"), _("Its call and agenda are published.")),
    ]
    return [
        Tour("enlace", _("If you are the liaison of an institution"), "obras", liaison),
        Tour("coordinacion", _("If you coordinate the plan"), "coordinacion", coordination),
    ]


def _list_watching_tours(to: dict[str, str]) -> list[Tour]:
    society = [
        (to["contracts"], _("Follow a neighbours' disagreement"), _("They noticed that a contract was missing.")),
        (to["postponed"], _("See why a date was postponed"), _("The first date stays in sight.")),
        (to["forum:acts"], _("Read the committee's signed acts"), _("Who attended, and what was agreed.")),
        (to["lamps"], _("Look at what is reported but not verified"), _("It does not count until it is reviewed.")),
    ]
    monitor = [
        (to["tracking:late"], _("List what is past its date"), _("Step by step, with who is responsible.")),
        (to["budget"], _("Inspect a promise that was kept"), _("Each step has evidence that was accepted.")),
        (to["assessments"], _("Give your own assessment"), _("It stands beside the government's.")),
        (to["reports:reports"], _("Read the plan's reports"), _("Their figures come from this site.")),
    ]
    return [
        Tour("sociedad", _("If you speak for an organisation"), "sociedad", society),
        Tour("monitoreo", _("If you monitor the plan"), "monitoreo", monitor),
    ]
