"""Addresses of this room."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.consultations.clarity import urls as clarity
from tequio.consultations.cocreation import urls as cocreation
from tequio.consultations.deliveries import urls as deliveries
from tequio.consultations.lists import CONSULTATIONS
from tequio.consultations.priorities import urls as priorities
from tequio.consultations.proposals import urls as proposals
from tequio.consultations.selection import urls as selection
from tequio.consultations.views import calls, reading
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

app_name = "consultations"
_ONE = rf"^(?P<jurisdiction>[-\w]+)/consultas/(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    *addresses_of(CONSULTATIONS),
    path("<slug:jurisdiction>/consultas/nueva/", calls.draft_call, name="draft"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)/$", reading.show_call, name="consultation"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)\.json$", reading.download_text, name="text"),
    re_path(rf"{_ONE}/corregir/$", calls.change_call, name="change"),
    re_path(rf"{_ONE}/eliminar/$", calls.delete_call, name="delete"),
    re_path(rf"{_ONE}/publicar/$", calls.publish_call, name="publish"),
    re_path(rf"{_ONE}/ampliar/$", calls.extend_call, name="extend"),
    re_path(rf"{_ONE}/cerrar/$", calls.close_call, name="close"),
    *cocreation.urlpatterns,
    *priorities.urlpatterns,
    *selection.urlpatterns,
    *proposals.urlpatterns,
    *clarity.urlpatterns,
    *deliveries.urlpatterns,
]
