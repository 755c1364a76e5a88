"""Addresses of invitations."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.training.invitations import views
from tequio.training.vocab import WORKSHOP_ROUTE

urlpatterns: list[URLPattern] = [
    re_path(rf"{WORKSHOP_ROUTE}/invitaciones/$", views.show_invitees, name="invitees"),
    re_path(rf"{WORKSHOP_ROUTE}/invitaciones\.csv$", views.download_invitees, name="invitees_csv"),
    re_path(rf"{WORKSHOP_ROUTE}/invitaciones/agregar/$", views.map_people, name="map_people"),
    re_path(rf"{WORKSHOP_ROUTE}/invitaciones/perfiles/$", views.set_profiles, name="invited_profiles"),
    re_path(rf"{WORKSHOP_ROUTE}/invitaciones/enviar/$", views.send_invitations, name="send_invitations"),
    re_path(
        rf"{WORKSHOP_ROUTE}/invitaciones/(?P<person_id>{PUBLIC_ID})/quitar/$",
        views.remove_invitee,
        name="remove_invitee",
    ),
    re_path(rf"{WORKSHOP_ROUTE}/no-voy/(?P<token>[-.\w]+)/$", views.decline_invitation, name="decline_invitation"),
]
