"""The pages of whoever keeps the list: its terms, the door, the list on paper, and erasing it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import partial
from typing import Any
from urllib.parse import urlencode

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Page, Paginator
from django.http import Http404, HttpResponse, JsonResponse
from django.middleware.csrf import get_token
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.gatherings.queries import find_gathering
from tequio.gatherings.registration import actions, exports, forms, policies, queries
from tequio.gatherings.registration.models import Registration, Seating
from tequio.gatherings.registration.queries.doubles import Listed, find_alike, find_doubles
from tequio.gatherings.registration.vocab import DOUBLES, LONGEST_NAME, PER_PAGE
from tequio.gatherings.tables.queries import tables_of
from tequio.gatherings.vocab import State
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused, require
from tequio.kit.suppression import hide_small
from tequio.people.queries import Request
from tequio.people.vocab import Sector, Sex, Trait
from tequio.web.downloads import hand_over
from tequio.web.forms import RefusableForm, posted, showing_refusals
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_JUDGE = "gatherings:judge_doubles"


@login_required
def offer_registration(request: Request, public_id: str) -> HttpResponse:
    """Open registration, or change its terms."""
    gathering = find_gathering(request, public_id)
    require(policies.can_set_terms(request.actor, gathering, queries.seating_of(gathering), clock.now()))
    return answer_form(
        request,
        forms.TermsForm(posted(request), gathering=gathering),
        partial(actions.offer_registration, gathering=gathering),
        title=_("Places and last day"),
        lede=_(
            "Anybody can register without an account. A place that frees up goes to the first person waiting, who is "
            "told by email."
        ),
        back=Link(gathering, gathering.get_absolute_url()),
        done=_("It was saved."),
    )


@login_required
@require_safe
def show_door(request: Request, public_id: str) -> HttpResponse:
    """List who registered, to find them by name or code and check them in."""
    seating, text, narrowed = _find_seating(request, public_id), request.GET.get("q", ""), request.GET.get("ver", "")
    doubles = find_doubles(seating.gathering)
    people = _turn_list(request, seating, doubles)
    answer = page(
        request,
        "gatherings/registration/door.html",
        status=200,
        **_describe_door(seating, people, doubles),
        text=text,
        is_next=not text or all(one.has_arrived for one in people),  # nobody in sight waits to be checked in
        narrowed=narrowed if narrowed in (*queries.NARROWED, DOUBLES) else "",
        may_carry=policies.can_carry_list(request.actor, seating),
        may_send=policies.can_send_notes(request.actor, seating, clock.now()),
        may_check_in=policies.can_check_in(request.actor, seating, clock.now()),
        may_erase=policies.can_erase_names(request.actor, seating, clock.now()),
    )
    return keep_private(answer)


@login_required
@require_safe
def show_telephone(request: Request, public_id: str) -> HttpResponse:
    """Show the door that works without a line. The page names nobody, since the browser keeps it."""
    gathering = _find_seating(request, public_id).gathering
    form = forms.WalkInForm(gathering=gathering)
    return keep_private(page(request, "gatherings/registration/telephone.html", gathering=gathering, form=form))


@login_required
def exchange_notes(request: Request, public_id: str) -> HttpResponse:
    """Take what a telephone noted, if it sends any, and answer with the list as it is now; none after the report."""
    seating, form, at = _find_seating(request, public_id), forms.NotesForm(posted(request)), clock.now()
    may_carry = policies.can_carry_list(request.actor, seating)
    if not (may_carry or policies.can_send_notes(request.actor, seating, at)):
        return keep_private(JsonResponse({"refusal": may_carry.reason}))
    told: dict[str, Any] = {"token": get_token(request)}
    try:
        if form.is_valid():
            told["unknown"] = actions.take_notes(seating=seating, **form.cleaned_data, actor=request.actor, at=at)
        elif form.is_bound:
            told["refusal"] = form.errors["notes"][0]
    except (Denied, Refused) as refusal:
        told["refusal"] = refusal.reason
    told["roster"] = exports.write_roster(seating, at) if may_carry else None
    return keep_private(JsonResponse(told, status=422 if "refusal" in told else 200))


@login_required
@require_POST
def check_in(request: Request, public_id: str, person_id: str) -> HttpResponse:
    """Note that somebody arrived."""
    person = _find_person(request, public_id, person_id)
    form = forms.ArrivalForm(request.POST, gathering=person.seating.gathering)
    with showing_refusals(request):
        if not form.is_valid():
            raise Refused(None, _("Choose one of this event's tables."))
        if actions.check_in(registration=person, **form.arguments, actor=request.actor, at=clock.now()):
            messages.success(request, _("The arrival was noted."))
        else:
            messages.warning(request, _("This person was checked in already."))
    return _show_person(person)


@login_required
@require_POST
def undo_check_in(request: Request, public_id: str, person_id: str) -> HttpResponse:
    """Take back an arrival."""
    person = _find_person(request, public_id, person_id)
    with showing_refusals(request):
        actions.undo_check_in(registration=person, actor=request.actor, at=clock.now())
        messages.success(request, _("The arrival was undone."))
    return _show_person(person)


@login_required
def admit_walk_in(request: Request, public_id: str) -> HttpResponse:
    """Write down somebody who came without registering."""
    seating = _find_seating(request, public_id)
    require(policies.can_send_notes(request.actor, seating, clock.now()))
    form = forms.DoorForm(posted(request), seating=seating)
    answer = answer_form(
        request,
        form,
        partial(actions.admit_walk_in, seating=seating),
        title=_("Somebody came without registering"),
        lede=_("Tell them that their name is not published, and that the rest is optional and only counted."),
        warnings=_warn_of_walk_in(seating, form.alike),
        button=_("Check in"),
        back=_link_door(seating),
        done=_("The arrival was noted."),
        then=_show_person,
    )
    return keep_private(answer)


@login_required
def correct_person(request: Request, public_id: str, person_id: str) -> HttpResponse:
    """Correct what a registration says."""
    person = _find_person(request, public_id, person_id)
    alike = [one for one in find_alike(person.seating.gathering, person.name) if one.public_id != person_id]
    here, join = [request.jurisdiction.slug, public_id, person_id], _("Is it the same person as %(name)s?")
    answer = answer_form(
        request,
        forms.CorrectionForm(posted(request), person=person),
        partial(actions.correct_registration, registration=person),
        title=_("Correct the registration"),
        lede=_("Place, code and arrival stay, and a certificate follows the name. To join two, give them one name."),
        links=[Link(join % {"name": one.name}, reverse(_JUDGE, args=[*here, one.public_id])) for one in alike],
        back=_link_door(person.seating),
        done=_("It was saved."),
        then=lambda _none: _show_person(person),
        names_people=True,
    )
    return keep_private(answer)


@login_required
def judge_doubles(request: Request, public_id: str, person_id: str, other_id: str) -> HttpResponse:
    """Ask whether two registrations are of one person, and join them."""
    one = _find_person(request, public_id, person_id)
    other = get_object_or_404(one.seating.registrations.exclude(name="").exclude(pk=one.pk), public_id=other_id)
    answer = answer_form(
        request,
        forms.DoublesForm(posted(request), one=one, other=other),
        actions.tell_apart if request.POST.get("right") == "two" else actions.join_doubles,
        title=_("Is this person on the list twice?"),
        lede=_("Joined, they are one registration: it keeps the arrival, the better place and both codes."),
        warnings=[Link(said, "") for said in _warn_of_join(one, other) if said],
        back=_link_door(one.seating),
        done=_("It was saved."),
        then=_show_person,
        names_people=True,
    )
    return keep_private(answer)


@login_required
def remove_person(request: Request, public_id: str, person_id: str) -> HttpResponse:
    """Take somebody off the list, after asking."""
    person = _find_person(request, public_id, person_id)
    answer = answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.cancel_registration, registration=person),
        title=_("Take off the list"),
        lede=_(
            "Their data are erased, and no email tells them. A place that frees up goes to the first person waiting."
        ),
        goes=[person.name],
        button=_("Take off the list"),
        is_danger=True,
        back=_link_door(person.seating),
        done=_("This registration was cancelled or erased."),
    )
    return keep_private(answer)


@login_required
@require_safe
def print_list(request: Request, public_id: str) -> HttpResponse:
    """Show the whole list for paper. It lies at the door, so it has neither addresses nor needs."""
    seating = _find_seating(request, public_id)
    people, doubles = queries.search_list(seating), find_doubles(seating.gathering)
    shown = {"gathering": seating.gathering, "seating": seating, "people": people, "doubles": doubles}
    return keep_private(page(request, "gatherings/registration/list.html", status=200, **shown))


@login_required
@require_safe
def download_list(request: Request, public_id: str) -> HttpResponse:
    """Hand over the list as a file."""
    people = queries.search_list(_find_seating(request, public_id))
    return hand_over("csv", f"inscripciones-{public_id}", exports.FIELDS, exports.list_records(people), is_open=False)


@login_required
def erase_names(request: Request, public_id: str) -> HttpResponse:
    """Erase the names before their time, after asking."""
    seating = _find_seating(request, public_id)
    require(policies.can_erase_names(request.actor, seating, clock.now()))
    unreachable = _("If you take back the cancellation later, nobody can be told, and the list begins empty.")
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.erase_names, seating=seating),
        title=_("Erase the names now"),
        lede=_(
            "Names, email addresses and needs cannot be recovered. The counts stay. Destroy your printed lists too."
        ),
        warnings=[Link(unreachable, "")] if seating.gathering.state == State.CANCELLED else [],
        button=_("Erase the names now"),
        is_danger=True,
        back=_link_door(seating),
    )


def _turn_list(request: Request, seating: Seating, doubles: Collection[str]) -> Page[Registration]:
    """Return the people who were asked for; where nobody is called so, those who are called much the same."""
    text, narrowed = request.GET.get("q", ""), request.GET.get("ver", "")
    found = queries.search_list(seating, text, narrowed)
    if narrowed == DOUBLES:
        found = found.filter(public_id__in=list(doubles))
    if text and not narrowed and not found.exists():
        alike = find_alike(seating.gathering, text[:LONGEST_NAME])
        found = queries.search_list(seating).filter(public_id__in=[one.public_id for one in alike])
    return Paginator(found, PER_PAGE).get_page(request.GET.get("page"))


def _warn_of_walk_in(seating: Seating, alike: Iterable[Listed]) -> list[Link]:
    came, listed = _("%(name)s was checked in already"), _("%(name)s is on the list: check them in there")
    url = _link_door(seating).url
    found = [Link((came if one.has_arrived else listed) % {"name": one.name}, f"{url}?q={one.code}") for one in alike]
    if seating.gathering.is_reported:
        return [*found, Link(_("The published counts do not change by themselves."), "")]
    is_full = queries.count_list(seating)["arrived"] >= seating.places
    return found + ([Link(_("As many people have arrived as there are places."), "")] if is_full else [])


def _warn_of_join(one: Registration, other: Registration) -> Iterator[str]:
    yield _("A join cannot be undone.")
    if one.email and other.email and one.email != other.email:
        yield _("Only the email address that you keep stays. The links that went to the other stop working.")
    if one.has_arrived and other.has_arrived and one.seating.gathering.is_reported:
        yield _("The published counts do not change by themselves.")
    elif one.has_arrived and other.has_arrived:
        came = queries.count_list(one.seating)["arrived"]
        yield _("Both were checked in: attendance goes from %(old)s to %(new)s.") % {"old": came, "new": came - 1}
    yield from queries.join_warnings.ask(one, other)


def _describe_door(seating: Seating, people: Page[Registration], doubles: Mapping[str, list[Listed]]) -> dict[str, Any]:
    gathering, seats = seating.gathering, queries.find_seats(seating)
    came = queries.count_attendance(gathering)
    bodies = Counter({one.name: count for one, count in came.institutions.items()}) + came.others
    sides: tuple[tuple[Any, Counter[str], dict[str, Any]], ...] = (
        (_("Institution"), bodies + Counter({"": came.total - bodies.total()}), {}),
        (Trait.SECTOR.label, came.sectors, dict(Sector.choices)),
        (Trait.SEX.label, came.sexes, dict(Sex.choices)),
    )
    return {
        "gathering": gathering,
        "seating": seating,
        "counts": queries.count_list(seating),
        "people": people,
        "late": queries.list_noted_late(gathering),
        "joined_late": queries.count_joined_late(gathering),
        "doubles": len(doubles),
        "seated": [(one, seats.get(one.pk), doubles.get(one.public_id)) for one in people],
        "tables": list(tables_of(gathering)),
        "turnout": [(title, _list_counts(counts, labels)) for title, counts, labels in sides if counts],
    }


def _list_counts(counts: Counter[str], labels: Mapping[str, Any]) -> list[tuple[Any, int | None]]:
    """Name each count. The list shows institutions anyway; of a profile, a small count would tell who said what."""
    told: Mapping[str, int | None] = hide_small(dict.fromkeys([*labels, ""], 0) | counts) if labels else counts
    return [(labels.get(code, code) or _("Not said"), count) for code, count in told.items() if count]


def _find_seating(request: Request, public_id: str) -> Seating:
    if (seating := queries.seating_of(find_gathering(request, public_id))) is None:
        raise Http404
    require(policies.can_keep_list(request.actor, seating))
    return seating


def _find_person(request: Request, public_id: str, person_id: str) -> Registration:
    return get_object_or_404(_find_seating(request, public_id).registrations.exclude(name=""), public_id=person_id)


def _link_door(seating: Seating) -> Link:
    return Link(_("List and check-in"), seating.gathering.address("door"))


def _show_person(person: Registration) -> HttpResponse:
    """Go back to the door with this person in sight. No message names them: it would be kept in a cookie."""
    return redirect(f"{_link_door(person.seating).url}?{urlencode({'q': person.code})}")
