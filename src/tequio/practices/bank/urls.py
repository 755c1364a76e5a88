"""Addresses of the bank."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.practices.bank import views
from tequio.practices.bank.lists import PRACTICES, REPLICATIONS
from tequio.practices.bank.vocab import PracticeKind
from tequio.web.views.lists import addresses_of

_BANK = rf"^(?P<jurisdiction>[-\w]+)/{PRACTICES.route}"
_ONE = rf"{_BANK}/(?P<public_id>{PUBLIC_ID})"
_NAMED = rf"{_ONE}-(?P<slug>[-\w]*)"
_COPY = rf"{_ONE}/copias/(?P<copy>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    re_path(rf"{_BANK}/$", views.show_bank, name=PRACTICES.name),
    *addresses_of(PRACTICES)[1:],
    *addresses_of(REPLICATIONS),
    re_path(rf"{_BANK}/nueva/$", views.draft_sheet, {"kind": PracticeKind.OPEN_GOVERNMENT}, name="bank_draft"),
    re_path(
        rf"{_BANK}/nueva/proactiva/$", views.draft_sheet, {"kind": PracticeKind.PROACTIVE}, name="bank_draft_proactive"
    ),
    re_path(rf"{_NAMED}/$", views.show_sheet, name="bank_sheet"),
    re_path(rf"{_NAMED}\.json$", views.download_text, name="bank_text"),
    re_path(rf"{_NAMED}\.pdf$", views.download_pdf, name="bank_pdf"),
    re_path(rf"{_ONE}/corregir/$", views.change_sheet, name="bank_change"),
    re_path(rf"{_ONE}/traducir/$", views.translate_sheet, name="bank_translate"),
    re_path(rf"{_ONE}/eliminar/$", views.PAGES.delete, name="bank_delete"),
    re_path(rf"{_ONE}/publicar/$", views.PAGES.publish, name="bank_publish"),
    re_path(rf"{_ONE}/retirar/$", views.PAGES.withdraw, name="bank_withdraw"),
    re_path(rf"{_ONE}/mensajes/$", views.choose_contact, name="bank_contact"),
    re_path(rf"{_ONE}/preguntar/$", views.ask_about, name="bank_ask"),
    re_path(rf"{_ONE}/la-copiamos/$", views.tell_copy, name="bank_copy"),
    re_path(rf"{_COPY}/publicar/$", views.accept_copy, name="bank_accept"),
    re_path(rf"{_COPY}/borrar/$", views.erase_copy, name="bank_erase"),
]
