"""Addresses of the observed sites."""

from __future__ import annotations

from django.urls import path

from tequio.observatory.sites import views
from tequio.observatory.sites.lists import LISTS
from tequio.web.views.lists import addresses_of

_ALL = "<slug:jurisdiction>/observatorio/sitios"
_ONE = f"{_ALL}/<slug:public_id>"

urlpatterns = [
    *(address for one in LISTS for address in addresses_of(one)),
    path(f"{_ALL}/nuevo/", views.add_site, name="add_site"),
    path(f"{_ALL}/listas/", views.show_shared_lists, name="shared_lists"),
    path(f"{_ALL}/reglas/", views.set_reading_rules, name="reading_rules"),
    path(f"{_ONE}/", views.show_site, name="site"),
    path(f"{_ONE}/copia.json", views.download_site_copy, name="site_copy"),
    path(f"{_ONE}/prueba-<slug:change>.txt", views.download_contradiction, name="site_proof"),
    path(f"{_ONE}/corregir/", views.describe_site, name="describe_site"),
    path(f"{_ONE}/leer/", views.ask_for_look, name="read_site"),
    path(f"{_ONE}/retirar/", views.decide_site, {"decision": "retire"}, name="retire_site"),
    path(f"{_ONE}/aceptar/", views.decide_site, {"decision": "trust"}, name="trust_site"),
    path(f"{_ONE}/borrar/", views.decide_site, {"decision": "erase"}, name="erase_site"),
]
