"""Addresses of applications."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.practices.applications import views
from tequio.practices.applications.lists import APPLICATIONS
from tequio.practices.vocab import CALL_ROUTE
from tequio.web.views.lists import addresses_of

_ONE = rf"^(?P<jurisdiction>[-\w]+)/postulaciones/(?P<public_id>{PUBLIC_ID})"
_PIECE = rf"{_ONE}/evidencia/(?P<piece>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(APPLICATIONS),
    re_path(rf"{CALL_ROUTE}/postular/$", views.begin_application, name="apply"),
    re_path(rf"{CALL_ROUTE}/recibidas/$", views.show_inbox, name="inbox"),
    re_path(rf"{CALL_ROUTE}/recibidas\.csv$", views.download_inbox, name="inbox_csv"),
    re_path(rf"{_ONE}/$", views.show_application, name="application"),
    re_path(rf"{_ONE}/editar/$", views.change_application, name="change_application"),
    re_path(rf"{_ONE}/enviar/$", views.submit_application, name="submit_application"),
    re_path(rf"{_ONE}/retirar/$", views.withdraw_application, name="withdraw_application"),
    re_path(rf"{_ONE}/borrar/$", views.erase_application, name="erase_application"),
    re_path(rf"{_ONE}/admision/$", views.decide_admission, name="decide_admission"),
    re_path(rf"{_ONE}/evidencia/$", views.attach_evidence, name="attach_evidence"),
    re_path(rf"{_PIECE}/$", views.download_evidence, name="attachment"),
    re_path(rf"{_PIECE}/quitar/$", views.remove_evidence, name="remove_attachment"),
]
