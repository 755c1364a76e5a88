"""Addresses of this room."""

from __future__ import annotations

from django.urls import re_path

from tequio.files import views
from tequio.files.views import blackout
from tequio.kit.ids import PUBLIC_ID

_PAGE = rf"^archivos/(?P<public_id>{PUBLIC_ID})/tachar/(?P<number>[0-9]{{1,6}})"

app_name = "files"
urlpatterns = [
    re_path(rf"^archivos/(?P<public_id>{PUBLIC_ID})/original$", views.original, name="original"),
    re_path(rf"^archivos/(?P<public_id>{PUBLIC_ID})/imagenes/(?P<number>[0-9]{{1,6}})$", views.show_scan, name="scan"),
    # No file is called so: a name has its ending.
    re_path(rf"^archivos/(?P<public_id>{PUBLIC_ID})/datos-personales$", views.sharing, name="sharing"),
    re_path(rf"^archivos/(?P<public_id>{PUBLIC_ID})/tachar$", blackout.show_blackout, name="blackout"),
    re_path(rf"^archivos/(?P<public_id>{PUBLIC_ID})/tachar/copia$", blackout.download_draft, name="blackout_copy"),
    re_path(rf"{_PAGE}$", blackout.draw_boxes, name="boxes"),
    re_path(rf"{_PAGE}/imagen$", blackout.show_boxed_page, name="boxed_page"),
    re_path(rf"^archivos/(?P<public_id>{PUBLIC_ID})/(?P<name>[^/]+)$", views.public_copy, name="public_copy"),
]
