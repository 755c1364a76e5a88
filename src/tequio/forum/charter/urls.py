"""Addresses of the rules of bodies."""

from __future__ import annotations

from django.urls import re_path

from tequio.forum.charter.lists import CHARTERS, REFORMS
from tequio.forum.charter.views import charters, reforms
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_BODY, _RULES, _REFORM = (
    rf"^(?P<jurisdiction>[-\w]+)/{word}/(?P<public_id>{PUBLIC_ID})" for word in ("organos", "lineamientos", "reformas")
)

urlpatterns = [
    *addresses_of(CHARTERS),
    *addresses_of(REFORMS),
    re_path(rf"{_BODY}/lineamientos/nuevos/$", charters.draft_charter, name="draft_charter"),
    re_path(rf"{_RULES}/$", charters.show_charter, name="charter"),
    re_path(rf"{_RULES}\.(?P<shape>json|pdf)$", charters.download_charter, name="charter_file"),
    re_path(rf"{_RULES}/editar/$", charters.change_charter, name="change_charter"),
    re_path(rf"{_RULES}/eliminar/$", charters.PAGES.delete, name="delete_charter"),
    re_path(rf"{_RULES}/proponer/$", charters.PAGES.publish, name="propose_charter"),
    re_path(rf"{_RULES}/pedir-firmas/$", charters.ask_signatures, name="ask_signatures"),
    re_path(rf"{_RULES}/vigencia/$", charters.enact_charter, name="enact_charter"),
    re_path(rf"{_RULES}/retirar/$", charters.PAGES.withdraw, name="withdraw_charter"),
    re_path(rf"{_BODY}/reformas/nueva/$", reforms.open_reform, name="open_reform"),
    re_path(rf"{_REFORM}/$", reforms.show_reform, name="reform"),
    re_path(rf"{_REFORM}\.(?P<shape>json|pdf)$", reforms.download_reform, name="reform_file"),
    re_path(rf"{_REFORM}/editar/$", reforms.change_reform, name="change_reform"),
    re_path(rf"{_REFORM}/temas/(?P<number>\d{{1,3}})/$", reforms.change_topic, name="change_topic"),
    re_path(rf"{_REFORM}/publicar/$", reforms.PAGES.publish, name="publish_reform"),
    re_path(rf"{_REFORM}/eliminar/$", reforms.PAGES.delete, name="delete_reform"),
]
