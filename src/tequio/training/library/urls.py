"""Addresses of the library."""

from __future__ import annotations

from django.urls import re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.training.library import views
from tequio.training.library.lists import MATERIALS
from tequio.training.vocab import PLACE_ROUTE, WORKSHOP_ROUTE
from tequio.web.views.lists import addresses_of

_ONE = rf"{PLACE_ROUTE}/materiales/(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(MATERIALS),
    re_path(rf"{PLACE_ROUTE}/materiales/nuevo/$", views.create_material, name="create_material"),
    re_path(rf"{_ONE}/$", views.show_material, name="material"),
    re_path(rf"{_ONE}\.json$", views.download_material, name="text_of_material"),
    re_path(rf"{_ONE}/editar/$", views.edit_material, name="edit_material"),
    re_path(rf"{_ONE}/eliminar/$", views.PAGES.delete, name="delete_material"),
    re_path(rf"{_ONE}/publicar/$", views.PAGES.publish, name="publish_material"),
    re_path(rf"{_ONE}/retirar/$", views.PAGES.withdraw, name="withdraw_material"),
    re_path(rf"{WORKSHOP_ROUTE}/materiales/$", views.choose_materials, name="choose_materials"),
    re_path(rf"{WORKSHOP_ROUTE}/materiales/nuevo/$", views.create_material, name="add_material"),
]
