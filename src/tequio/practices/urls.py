"""Addresses of this room."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.practices import views
from tequio.practices.applications import urls as applications
from tequio.practices.bank import urls as bank
from tequio.practices.juries import urls as juries
from tequio.practices.lists import CALLS
from tequio.practices.rulings import urls as rulings
from tequio.practices.scoring import urls as scoring
from tequio.practices.vocab import CALL_ROUTE
from tequio.web.views.lists import addresses_of

app_name = "practices"

urlpatterns = [
    *applications.urlpatterns,
    *addresses_of(CALLS),
    *juries.urlpatterns,
    *scoring.urlpatterns,
    *rulings.urlpatterns,
    *bank.urlpatterns,
    path("<slug:jurisdiction>/reconocimientos/nuevo/", views.write_call, name="draft_call"),
    re_path(rf"{CALL_ROUTE}-(?P<slug>[-\w]*)/$", views.show_call, name="call"),
    re_path(rf"{CALL_ROUTE}-(?P<slug>[-\w]*)\.json$", views.download_text, name="call_text"),
    re_path(rf"{CALL_ROUTE}/convocatoria\.pdf$", views.download_paper, name="call_pdf"),
    re_path(rf"{CALL_ROUTE}/calendario\.ics$", views.download_calendar, name="call_calendar"),
    re_path(rf"{CALL_ROUTE}/corregir/$", views.write_call, name="change_call"),
    re_path(rf"{CALL_ROUTE}/eliminar/$", views.PAGES.delete, name="delete_call"),
    re_path(rf"{CALL_ROUTE}/publicar/$", views.PAGES.publish, name="publish_call"),
    re_path(rf"{CALL_ROUTE}/prorrogar/$", views.extend_call, name="extend_call"),
    re_path(rf"{CALL_ROUTE}/cancelar/$", views.cancel_call, name="cancel_call"),
    re_path(rf"{CALL_ROUTE}/deshacer-cancelacion/$", views.restore_call, name="restore_call"),
]
