"""Addresses of calls to civil society."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.forum.joining import views
from tequio.forum.joining.lists import APPEALS, INTERESTS
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_PLACE, _ID = r"^(?P<jurisdiction>[-\w]+)", rf"(?P<public_id>{PUBLIC_ID})"
_APPEAL, _INTEREST = rf"{_PLACE}/sumarse/{_ID}", rf"{_PLACE}/manifestaciones/{_ID}"

urlpatterns: list[URLPattern] = [
    *addresses_of(APPEALS),
    *addresses_of(INTERESTS),
    re_path(rf"{_PLACE}/sumarse/nueva/{_ID}/$", views.draft_appeal, name="draft_appeal"),
    re_path(rf"{_APPEAL}/$", views.show_appeal, name="appeal"),
    re_path(rf"{_APPEAL}\.json$", views.download_appeal, name="appeal_text"),
    re_path(rf"{_APPEAL}/corregir/$", views.change_appeal, name="change_appeal"),
    re_path(rf"{_APPEAL}/publicar/$", views.PAGES.publish, name="publish_appeal"),
    re_path(rf"{_APPEAL}/eliminar/$", views.PAGES.delete, name="delete_appeal"),
    re_path(rf"{_APPEAL}/retirar/$", views.PAGES.withdraw, name="withdraw_appeal"),
    re_path(rf"{_APPEAL}/participar/$", views.express_interest, name="express_interest"),
    re_path(rf"{_APPEAL}/por-oficio/$", views.register_interest, name="register_interest"),
    re_path(rf"{_INTEREST}/$", views.show_interest, name="interest"),
    re_path(rf"{_INTEREST}\.json$", views.download_interest, name="interest_text"),
    re_path(rf"{_INTEREST}/inscribir/$", views.list_interest, name="list_interest"),
    re_path(rf"{_INTEREST}/responder/$", views.draft_answer, name="reply_interest"),
    re_path(rf"{_INTEREST}/borrar/$", views.erase_interest, name="erase_interest"),
    re_path(rf"{_INTEREST}/borrar-contacto/$", views.erase_interest, {"is_whole": False}, name="clear_interest"),
]
