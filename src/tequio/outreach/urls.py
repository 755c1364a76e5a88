"""Addresses of this room."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.outreach import views
from tequio.outreach.accounts.forms import HandleForm
from tequio.outreach.accounts.lists import HANDLES
from tequio.outreach.accounts.models import Handle
from tequio.outreach.campaigns import urls as campaigns
from tequio.outreach.coverage import urls as coverage
from tequio.outreach.inbox import urls as inbox
from tequio.outreach.lists import Shelf
from tequio.outreach.media.lists import APPEARANCES
from tequio.outreach.media.models import Appearance
from tequio.outreach.social import urls as social
from tequio.outreach.vocab import ROUTE
from tequio.web.views.lists import addresses_of

app_name = "outreach"

_SHELVES = [
    *campaigns.SHELVES,
    *coverage.SHELVES,
    social.SHELF,
    Shelf(Handle, HANDLES, HandleForm),
    Shelf(Appearance, APPEARANCES),
]
_BY_NOUN = {"shelves": {one.kind.NOUN: one for one in _SHELVES}}
_ITEM = rf"^(?P<jurisdiction>[-\w]+)/{ROUTE}/(?P<noun>{'|'.join(_BY_NOUN['shelves'])})/(?P<public_id>{PUBLIC_ID})"

urlpatterns = [
    *social.urlpatterns,
    *inbox.urlpatterns,
    *(address for one in _SHELVES for address in addresses_of(one.listing)),
    *(
        path(
            f"<slug:jurisdiction>/{ROUTE}/{one.kind.NOUN}/agregar/",
            one.drafts or views.draft_item,
            {"shelf": one},
            name=f"draft_{one.kind.__name__.lower()}",
        )
        for one in _SHELVES
    ),
    *campaigns.urlpatterns,
    *coverage.urlpatterns,
    re_path(rf"{_ITEM}/$", views.show_item, _BY_NOUN, name="item"),
    re_path(rf"{_ITEM}\.json$", views.download_item_text, _BY_NOUN, name="item_text"),
    re_path(rf"{_ITEM}/corregir/$", views.change_item, _BY_NOUN, name="change_item"),
    re_path(rf"{_ITEM}/publicar/$", views.PAGES.publish, _BY_NOUN, name="publish_item"),
    re_path(rf"{_ITEM}/retirar/$", views.PAGES.withdraw, _BY_NOUN, name="withdraw_item"),
    re_path(rf"{_ITEM}/eliminar/$", views.PAGES.delete, _BY_NOUN, name="delete_item"),
    path(f"<slug:jurisdiction>/{ROUTE}/", views.show_front, name="front"),
]
