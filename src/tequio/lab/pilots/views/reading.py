"""What the page of each kind shows beyond what every work has."""

from __future__ import annotations

from typing import Any

from django.http import Http404, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.consultations.priorities.queries import find_standing
from tequio.kit.clock import now
from tequio.lab.maps.models import Map
from tequio.lab.maps.queries import draw_maps
from tequio.lab.pilots import exports, policies
from tequio.lab.pilots.models import Handover, Pilot, PilotReport, PilotWork, Prototype
from tequio.lab.pilots.queries.course import Course, follow_promise
from tequio.lab.queries import find_work, published_works, works_for
from tequio.lab.vocab import State
from tequio.people.queries import Request
from tequio.tracking.evaluations.queries import report_of
from tequio.tracking.queries import is_public
from tequio.web.downloads import answer_file
from tequio.web.ways import Link


def read_pilot(request: Request, pilot: Pilot) -> dict[str, Any]:
    """Return a pilot from its question to its adoption, and what its reader can do next."""
    course, evaluation = Course(pilot, now()), pilot.shown_evaluation
    maps = list(published_works(Map).filter(pk__in=pilot.list_maps()).order_by("pk"))
    return {
        "course": course,
        "standing": find_standing(pilot.topic) if pilot.topic else None,
        "part_of": pilot.commitment if pilot.commitment and is_public(pilot.commitment) else None,
        "maps": maps,
        "drawn": draw_maps(maps[:1])[0] if maps else None,
        "evaluation": evaluation,
        "scores": report_of(evaluation) if evaluation and evaluation.is_published else None,
        "ways": _list_next_steps(request, course) if request.user.is_authenticated else (),
        **follow_promise(course.offer, now()),
    }


def _list_next_steps(request: Request, course: Course) -> list[Link]:
    actor, pilot, place = request.actor, course.pilot, request.jurisdiction
    new = {
        Prototype: _("Add a prototype"),
        PilotReport: _("Write the results"),
        Handover: _("Offer it to an institution"),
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
        ways.append(Link(_("Open its evaluation"), pilot.address("evaluate_pilot")))
    if (offer := course.offer) and not offer.is_promised and policies.can_answer_handover(actor, offer):
        ways.append(Link(_("See the offer to your institution"), offer.get_absolute_url()))
    if policies.can_stop_pilot(actor, pilot):
        ways.append(Link(_("Stop the pilot"), pilot.address("stop_pilot")))
    elif pilot.stopped_on and policies.can_resume_pilot(actor, pilot):
        ways.append(Link(_("Resume the pilot"), pilot.address("resume_pilot")))
    return ways


def read_proof(request: Request, work: PilotWork) -> dict[str, Any]:
    """Return the way from a prototype or a report back to its pilot, and whether it may prove a milestone."""
    return {"back": link_work(work.pilot), "may_offer": policies.can_offer_proof(request.actor, work)}


def read_handover(request: Request, handover: Handover) -> dict[str, Any]:
    """Return what became of an offer, and what its reader may do about it."""
    return {
        "back": link_work(handover.pilot),
        "today": request.jurisdiction.day_of(now()),
        "may_answer": policies.can_answer_handover(request.actor, handover),
        "may_plan": policies.can_plan_handover(request.actor, handover),
        **follow_promise(handover, now()),
    }


@require_safe
def download_results(request: Request, public_id: str) -> HttpResponse:
    """Hand over a report as PDF."""
    report = find_work(request, PilotReport, public_id)
    if report.state == State.WITHDRAWN:
        raise Http404
    return answer_file("pdf", f"informe-{public_id}", exports.write_results_pdf(report, now()), is_open=report.stands)


def link_work(work: Pilot | PilotWork) -> Link:
    """Return the way to a page."""
    return Link(work, work.get_absolute_url())
