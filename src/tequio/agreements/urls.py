"""Addresses of this room."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.agreements import views
from tequio.agreements.lists import PLEDGES
from tequio.agreements.pacts import urls as pacts
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

app_name = "agreements"
_ONE = rf"^(?P<jurisdiction>[-\w]+)/cartas-compromiso/(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    *addresses_of(PLEDGES),
    path("<slug:jurisdiction>/cartas-compromiso/nueva/", views.draft_pledge, name="draft"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)/$", views.show_pledge, name="pledge"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)\.json$", views.download_text, name="text"),
    re_path(rf"{_ONE}/corregir/$", views.change_pledge, name="change"),
    re_path(rf"{_ONE}/eliminar/$", views.PAGES.delete, name="delete"),
    re_path(rf"{_ONE}/publicar/$", views.PAGES.publish, name="publish"),
    re_path(rf"{_ONE}/retirar/$", views.PAGES.withdraw, name="withdraw"),
    re_path(rf"{_ONE}/practicas/(?P<number>\d+)/$", views.report_practice, name="report"),
    re_path(rf"{_ONE}/carta\.pdf$", views.download_letter, name="letter"),
    path("<slug:jurisdiction>/cartas-compromiso/formato.pdf", views.download_blank_letter, name="blank_letter"),
    *pacts.urlpatterns,
]
