"""Addresses of rulings and diplomas."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.practices.rulings import views
from tequio.practices.rulings.lists import RULINGS
from tequio.practices.vocab import CALL_ROUTE
from tequio.web.views.lists import addresses_of

_ONE = rf"^(?P<jurisdiction>[-\w]+)/{RULINGS.route}/(?P<public_id>{PUBLIC_ID})"
_DIPLOMA = rf"^(?P<jurisdiction>[-\w]+)/diplomas/(?P<code>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    *addresses_of(RULINGS),
    re_path(rf"{CALL_ROUTE}/dictamen/$", views.freeze_ruling, name="ruling_freeze"),
    re_path(rf"{CALL_ROUTE}/dictamen/borrador\.pdf$", views.download_draft, name="ruling_draft"),
    re_path(rf"{_ONE}/$", views.show_ruling, name="ruling"),
    re_path(rf"{_ONE}\.json$", views.download_text, name="ruling_text"),
    re_path(rf"{_ONE}/publicar/$", views.publish_ruling, name="ruling_publish"),
    re_path(rf"{_ONE}/adenda/$", views.freeze_addendum, name="addendum_freeze"),
    re_path(rf"{_ONE}/adenda/publicar/$", views.publish_addendum, name="addendum_publish"),
    re_path(rf"{_ONE}/entrega/$", views.set_ceremony, name="ruling_ceremony"),
    re_path(rf"{_DIPLOMA}/$", views.show_diploma, name="diploma"),
    re_path(rf"{_DIPLOMA}\.pdf$", views.show_diploma, {"is_pdf": True}, name="diploma_pdf"),
]
