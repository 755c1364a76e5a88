"""Addresses of this subject. They are the installation's, and answer where no place has an observatory."""

from __future__ import annotations

from django.urls import path

from tequio.observatory.witnessing.views import machines, pages

urlpatterns = [
    path("registro/testigos/", pages.show_witnesses, name="partners"),
    path("registro/testigos/invitar/", pages.invite_partner, name="invite_partner"),
    path("registro/testigos/aceptar/", pages.accept_partner, name="accept_partner"),
    path("registro/testigos/<slug:code>/terminar/", pages.end_partnership, name="end_partnership"),
    path("bitacora/testigos/<slug:code>", machines.show_card, name="partner_card"),
    path("bitacora/testigos/<slug:code>/look", machines.take_call, name="partner_call"),
    path("bitacora/testigos/<slug:code>/add-checkpoint", machines.add_checkpoint, name="partner_submission"),
    path("bitacora/testigos/<slug:code>/<slug:log>/checkpoint", machines.show_cosigned, name="partner_checkpoint"),
    path("bitacora/testigos/<slug:code>/prueba.txt", machines.show_proof, name="partner_proof"),
]
