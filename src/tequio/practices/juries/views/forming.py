"""Where the convener forms a jury."""

from __future__ import annotations

from functools import partial

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.articles import fill_sentence
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.policies import coordinates
from tequio.people.queries import Request
from tequio.practices.juries import actions, forms, policies, queries
from tequio.practices.juries.models import Jury, JurySeat
from tequio.practices.juries.vocab import Amendment
from tequio.practices.queries import find_call
from tequio.web.forms import RefusableForm, posted
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
def set_jury_rules(request: Request, public_id: str) -> HttpResponse:
    """Begin the jury of a call, or change its rules."""
    call = find_call(request, public_id)
    jury = queries.jury_of(call) or Jury(call=call)
    require(policies.can_keep_jury(request.actor, jury))
    return answer_form(
        request,
        forms.JuryRulesForm(posted(request), jury),
        partial(actions.set_jury_rules, call=call),
        title=_("Rules of the jury"),
        lede=_("Once the rubric is approved, only the last day changes."),
        back=jury.link if jury.pk else call.edit_link,
        then=redirect,
    )


@login_required
def add_seat(request: Request, public_id: str) -> HttpResponse:
    """Give a seat to an institution."""
    jury = queries.find_jury(request, public_id)
    require(policies.can_add_seat(request.actor, jury))
    adding = Link(
        _("Add an institution"), f"{reverse('people:add-institution', args=[jury.place.slug])}?de={request.path}"
    )
    return answer_form(
        request,
        forms.JurySeatForm(posted(request), jury),
        partial(actions.add_seat, jury=jury),
        title=_("Add a seat to the jury"),
        lede=_(
            "A seat only lets somebody judge this call and sign its ruling. It gives no other permissions on this site."
        ),
        links=[adding] if coordinates(request.actor, jury.place) else [],
        button=_("Send the invitation"),
        back=jury.link,
        done=_("The invitation is on its way."),
    )


@login_required
def replace_juror(request: Request, public_id: str, seat_id: str) -> HttpResponse:
    """Invite somebody else to a seat."""
    seat = _find_jury_seat(request, public_id, seat_id)
    require(policies.can_replace_juror(request.actor, seat))
    return answer_form(
        request,
        forms.JurySeatForm(posted(request), seat.jury, seat),
        partial(actions.replace_juror, seat=seat),
        title=fill_sentence(_("Replace the juror for %(seat)s"), {"seat": seat}),
        lede=_("Whoever leaves loses access at once. Their drafts are deleted, and nobody reads them."),
        button=_("Send the invitation"),
        back=seat.jury.link,
        done=_("The invitation is on its way."),
    )


@login_required
def remove_seat(request: Request, public_id: str, seat_id: str) -> HttpResponse:
    """Take an institution out of a jury."""
    seat = _find_jury_seat(request, public_id, seat_id)
    require(policies.can_remove_seat(request.actor, seat) and policies.can_shrink(seat.jury))
    return answer_form(
        request,
        forms.AmendingForm(posted(request), seat.jury),
        partial(actions.remove_seat, seat=seat),
        title=fill_sentence(_("Take %(seat)s out of the jury"), {"seat": seat}),
        button=_("Remove from the jury"),
        is_danger=True,
        back=seat.jury.link,
        done=Amendment.REMOVED.label,
    )


@login_required
def invite_again(request: Request, public_id: str, seat_id: str) -> HttpResponse:
    """Send an invitation once more."""
    seat = _find_jury_seat(request, public_id, seat_id)
    require(policies.can_invite_juror(request.actor, seat))
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.invite_juror, seat=seat),
        title=_("Invite again"),
        lede=seat.member.email,
        button=_("Send the invitation"),
        back=seat.jury.link,
        done=_("The invitation is on its way again; the earlier link no longer works."),
    )


@login_required
def note_absence(request: Request, public_id: str, seat_id: str) -> HttpResponse:
    """Stop waiting for a ballot."""
    seat = _find_jury_seat(request, public_id, seat_id)
    require(policies.can_note_absence(request.actor, seat, now()) and policies.can_spare_seat(seat))
    return answer_form(
        request,
        forms.AmendingForm(posted(request), seat.jury),
        partial(actions.note_absence, seat=seat),
        title=fill_sentence(_("Go on without the ballot of %(seat)s"), {"seat": seat}),
        lede=_("This does not open the ballots. If that ballot is sealed before the jury opens the others, it counts."),
        button=_("Note the absence"),
        back=seat.jury.link,
        done=Amendment.ABSENT.label,
    )


@login_required
def make_second_call(request: Request, public_id: str) -> HttpResponse:
    """Go on with half of the ballots, after saying whose are left out."""
    jury, title = queries.find_jury(request, public_id), _("Go on, on second call")
    require(policies.can_make_second_call(request.actor, jury, now()))
    seats, (ballots, scores) = jury.seats.all(), queries.count_needed(jury, on_second_call=True)
    awaited = ", ".join(str(one) for one in seats if not one.is_sealed)
    said = (
        _("Ballots that are enough from now on: %(ballots)s of %(seats)s. Scores of each application: %(scores)s.")
        % {"ballots": ballots, "seats": len(seats), "scores": scores},
        _("The jury's page and the ruling will say that these did not seal: %(seats)s.") % {"seats": awaited},
    )
    return answer_form(
        request,
        forms.AmendingForm(posted(request), jury),
        partial(actions.make_second_call, jury=jury),
        title=title,
        lede=_("It cannot be undone, and it opens nothing: a ballot that is sealed before the jury opens them counts."),
        warnings=[Link(one, "") for one in said],
        button=title,
        back=jury.link,
        done=_("Any juror who sealed can open the ballots now."),
    )


@login_required
def publish_jury(request: Request, public_id: str) -> HttpResponse:
    """Make the list of a jury public."""
    jury = queries.find_jury(request, public_id)
    require(policies.can_keep_jury(request.actor, jury))
    if request.method == "GET":  # where the seats changed under an open form, it says so itself
        require(policies.has_enough_seats(jury, len(jury.seats.all())))
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.publish_jury, jury=jury),
        title=_("Publish the jury's list"),
        lede=_(
            "Everybody will see its institutions and posts, never its people. Each later change needs a public reason."
        ),
        button=_("Publish the jury's list"),
        back=jury.link,
        done=_("The jury's list is public."),
    )


def _find_jury_seat(request: Request, public_id: str, seat_id: str) -> JurySeat:
    return queries.find_seat(queries.find_jury(request, public_id), seat_id)
