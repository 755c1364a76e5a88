"""Addresses of this room, and the sum of its subjects'."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.training import views
from tequio.training.cards import urls as cards
from tequio.training.certificates import urls as certificates
from tequio.training.invitations import urls as invitations
from tequio.training.library import urls as library
from tequio.training.lists import CYCLES
from tequio.training.reporting import urls as reporting
from tequio.training.seating import urls as seating
from tequio.training.surveys import urls as surveys
from tequio.training.vocab import PLACE_ROUTE, WORKSHOP_ROUTE
from tequio.web.views.lists import addresses_of

app_name = "training"
_CYCLE = rf"{PLACE_ROUTE}/ciclos/(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(CYCLES),
    re_path(rf"{PLACE_ROUTE}/ciclos/nuevo/$", views.edit_cycle, name="create_cycle"),
    re_path(rf"{_CYCLE}/$", views.show_cycle, name="cycle"),
    re_path(rf"{_CYCLE}\.json$", views.download_cycle, name="text_of_cycle"),
    re_path(rf"{_CYCLE}/editar/$", views.edit_cycle, name="edit_cycle"),
    re_path(rf"{_CYCLE}/eliminar/$", views.CYCLE_PAGES.delete, name="delete_cycle"),
    re_path(rf"{_CYCLE}/publicar/$", views.CYCLE_PAGES.publish, name="publish_cycle"),
    re_path(rf"{_CYCLE}/retirar/$", views.CYCLE_PAGES.withdraw, name="withdraw_cycle"),
    re_path(rf"{PLACE_ROUTE}/talleres/nuevo/$", views.create_workshop, name="create"),
    re_path(rf"{WORKSHOP_ROUTE}/$", views.show_workshop, name="workshop"),
    re_path(rf"{WORKSHOP_ROUTE}/editar/$", views.edit_workshop, name="edit"),
    re_path(rf"{WORKSHOP_ROUTE}/programa/$", views.edit_programme, name="programme"),
    *invitations.urlpatterns,
    *seating.urlpatterns,
    *library.urlpatterns,
    *reporting.urlpatterns,
    *cards.urlpatterns,
    *surveys.urlpatterns,
    *certificates.urlpatterns,
]
