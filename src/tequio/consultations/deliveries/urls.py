"""Addresses of deliveries that beneficiaries confirm."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path

from tequio.consultations.deliveries import views
from tequio.consultations.deliveries.lists import PROGRAMMES
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_ONE = rf"^(?P<jurisdiction>[-\w]+)/entregas/(?P<public_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    *addresses_of(PROGRAMMES),
    path("<slug:jurisdiction>/entregas/nueva/", views.write_programme, name="add_programme"),
    path("<slug:jurisdiction>/entregas/confirmar/", views.confirm_delivery, name="confirm_delivery"),
    re_path(rf"{_ONE}/$", views.show_programme, name="programme"),
    re_path(rf"{_ONE}/editar/$", views.write_programme, name="edit_programme"),
    re_path(rf"{_ONE}/retirar/$", views.PAGES.withdraw, name="withdraw_programme"),
    re_path(rf"{_ONE}/folios/$", views.add_deliveries, name="add_deliveries"),
    re_path(rf"{_ONE}/codigos\.csv$", views.download_codes, name="delivery_codes"),
    re_path(rf"{_ONE}/comentarios/$", views.list_comments, name="delivery_comments"),
]
