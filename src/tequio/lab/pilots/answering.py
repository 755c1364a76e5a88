"""What the page of each kind shows beyond what every work has, and how it is written."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.consultations.priorities.queries import find_standing
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.lab.answering import answer_work_form
from tequio.lab.maps.models import Map
from tequio.lab.maps.queries import draw_maps
from tequio.lab.pilots import forms, policies
from tequio.lab.pilots.checks import check_evaluations_used
from tequio.lab.pilots.models import Handover, Pilot, PilotReport, PilotWork, Prototype
from tequio.lab.pilots.queries.course import Course, follow_promise
from tequio.lab.pilots.queries.telling import is_named_in_plans
from tequio.lab.pilots.vocab import DAYS_TO_ANSWER
from tequio.lab.queries import find_work, published_works, works_for
from tequio.lab.vocab import LONGEST_LINE, State
from tequio.people.queries import Request
from tequio.tracking.evaluations.queries import report_of
from tequio.tracking.queries import is_public
from tequio.tracking.vocab import NO_MILESTONE
from tequio.web.forms import posted, read_obstacle
from tequio.web.ways import Link

_TITLES = {PilotReport: _("Results of “%(name)s”"), Handover: _("Hand-over of “%(name)s”")}


def read_pilot(request: Request, pilot: Pilot) -> dict[str, Any]:
    """Return a pilot from its question to its adoption, and what its reader can do next."""
    course, evaluation = Course(pilot, now()), pilot.shown_evaluation
    maps = list(published_works(Map).filter(pk__in=pilot.list_maps()).order_by("pk"))
    drawn = draw_maps(maps[:1])[0] if maps else None
    return {
        "course": course,
        "standing": find_standing(pilot.topic) if pilot.topic else None,
        "part_of": pilot.commitment if pilot.commitment and is_public(pilot.commitment) else None,
        "maps": maps,
        "drawn": drawn,
        "is_passing": bool(drawn and drawn.is_passing),
        "evaluation": evaluation,
        "scores": report_of(evaluation) if evaluation and evaluation.is_published else None,
        "ways": _list_next_steps(request, course) if request.user.is_authenticated else (),
        **follow_promise(course.offer, now()),
    }


def _list_next_steps(request: Request, course: Course) -> list[Link]:
    actor, pilot, place = request.actor, course.pilot, request.jurisdiction
    new: dict[Any, Any] = {
        Prototype: _("Add a prototype"),
        PilotReport: _("Write the results"),
        Handover: _("Offer the pilot to an institution"),
    }
    ways = []
    for kind, words in new.items():
        if not policies.can_add_work(actor, pilot, kind) or (kind is PilotReport and course.report):
            continue
        drafts = works_for(actor, place, kind).filter(pilot=pilot, state=State.DRAFT)
        ways += [Link(f"{one.get_state_display()}: {one}", one.get_absolute_url()) for one in drafts]
        if kind is Prototype or not drafts:
            ways.append(
                Link(words, f"{reverse('lab:draft_work', args=[place.slug, kind.NOUN])}?piloto={pilot.public_id}")
            )
    if policies.can_evaluate_pilot(actor, pilot):
        obstacle = read_obstacle(request, lambda: check_evaluations_used(pilot))
        ways.append(Link(obstacle, "") if obstacle else Link(_("Open its evaluation"), pilot.address("evaluate_pilot")))
    if (offer := course.offer) and not offer.is_promised and policies.can_answer_handover(actor, offer):
        ways.append(Link(_("See the offer to your institution"), offer.get_absolute_url()))
    if policies.can_stop_pilot(actor, pilot):
        ways.append(Link(_("Stop the pilot"), pilot.address("stop_pilot")))
    elif pilot.stopped_on and policies.can_resume_pilot(actor, pilot):
        ways.append(Link(_("Resume the pilot"), pilot.address("resume_pilot")))
    return ways


def read_proof(request: Request, work: PilotWork) -> dict[str, Any]:
    """Return the way from a prototype or a report back to its pilot, and whether it may prove a milestone."""
    may_offer = policies.can_offer_proof(request.actor, work)
    obstacle = NO_MILESTONE if may_offer and not is_named_in_plans(request.actor) else ""
    return {"back": link_work(work.pilot), "may_offer": may_offer, "no_milestone": obstacle}


def read_handover(request: Request, handover: Handover) -> dict[str, Any]:
    """Return what became of an offer, and what its reader may do about it."""
    return {
        "back": link_work(handover.pilot),
        "today": request.jurisdiction.day_of(now()),
        "may_answer": policies.can_answer_handover(request.actor, handover),
        "may_plan": policies.can_plan_handover(request.actor, handover),
        **follow_promise(handover, now()),
    }


def draft_pilot_work(kind: type[PilotWork], request: Request) -> HttpResponse:
    """Begin a work of the pilot that the address names; without one, lead to the pilots."""
    place = request.jurisdiction
    if not request.GET.get("piloto", "").isalnum():
        return redirect(f"{reverse('lab:works', args=[place.slug])}?kind={Pilot.NOUN}")
    pilot = find_work(request, Pilot, request.GET["piloto"])
    require(policies.can_add_work(request.actor, pilot, kind))
    title = Truncator(_TITLES.get(kind, "") % {"name": pilot}).chars(LONGEST_LINE)
    asking: Any = forms.HandoverForm if kind is Handover else forms.PilotWorkForm
    form = asking(posted(request), item=kind(jurisdiction=place, kind=kind.NOUN, pilot=pilot))
    form.initial |= {"title": title, "answer_by": place.day_of(now()) + timedelta(days=DAYS_TO_ANSWER)}
    return answer_work_form(request, form, back=link_work(pilot))


def change_prototype(request: Request, prototype: Prototype) -> HttpResponse:
    """Change what a prototype says, or write the version that the address names."""
    if "version" not in request.GET:
        return answer_work_form(request, forms.PilotWorkForm(posted(request), item=prototype))
    numbers = {str(one): one for one in range(1, len(prototype.editions) + 1)} | {"nueva": len(prototype.editions) + 1}
    if not (number := numbers.get(request.GET["version"])):
        raise Http404
    form = forms.EditionForm(posted(request), item=prototype, number=number)
    return answer_work_form(request, form, title=_("Version %(n)s") % {"n": number})


def link_work(work: Pilot | PilotWork) -> Link:
    """Return the way to a page."""
    return Link(work, work.get_absolute_url())
