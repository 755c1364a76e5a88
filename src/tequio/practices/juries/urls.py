"""Addresses of juries."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.practices.juries.views import forming, sitting
from tequio.practices.juries.vocab import JURY_ROUTE
from tequio.practices.vocab import CALL_ROUTE

_SEAT = rf"{JURY_ROUTE}/asientos/(?P<seat_id>{PUBLIC_ID})"

urlpatterns = [
    re_path(rf"{CALL_ROUTE}/jurado/$", forming.set_jury_rules, name="form_jury"),
    re_path(
        r"^(?P<jurisdiction>[-\w]+)/reconocimientos/invitacion/(?P<token>[-\w]+)/$",
        sitting.take_seat,
        name="jury_invitation",
    ),
    re_path(rf"{JURY_ROUTE}/$", sitting.show_jury, name="jury"),
    re_path(rf"{JURY_ROUTE}\.json$", sitting.download_text, name="jury_text"),
    re_path(rf"{JURY_ROUTE}/publicar/$", forming.publish_jury, name="jury_publish"),
    re_path(rf"{JURY_ROUTE}/asientos/nuevo/$", forming.add_seat, name="jury_add"),
    re_path(rf"{_SEAT}/sustituir/$", forming.replace_juror, name="jury_replace"),
    re_path(rf"{_SEAT}/quitar/$", forming.remove_seat, name="jury_remove"),
    re_path(rf"{_SEAT}/invitar/$", forming.invite_again, name="jury_invite"),
    re_path(rf"{_SEAT}/ausencia/$", forming.note_absence, name="jury_absence"),
    re_path(rf"{JURY_ROUTE}/segunda-convocatoria/$", forming.make_second_call, name="jury_second_call"),
    re_path(rf"{JURY_ROUTE}/conflictos/$", sitting.declare_conflicts, name="jury_conflicts"),
    re_path(rf"{JURY_ROUTE}/conflicto-tras-sellar/$", sitting.declare_late_conflict, name="jury_late_conflict"),
    re_path(rf"{JURY_ROUTE}/rubrica/$", sitting.propose_rubric, name="jury_rubric"),
    re_path(rf"{JURY_ROUTE}/rubrica/(?P<number>[0-9]{{1,9}})/$", sitting.vote_rubric, name="jury_vote"),
]
