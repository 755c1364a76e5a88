"""Addresses of the front pages."""

from __future__ import annotations

from django.urls import path, re_path

from tequio.kit.ids import PUBLIC_ID
from tequio.portal import api
from tequio.portal.launch import urls as launch
from tequio.portal.views import (
    agenda,
    cards,
    cloth,
    covers,
    crawlers,
    data,
    desk,
    entries,
    front,
    groups,
    news,
    participation,
    search,
    tour,
)
from tequio.web.navigation import SITE, MenuEntry

app_name = "portal"
_TENURE = rf"(?P<jurisdiction>[-\w]+)/personas/(?P<public_id>{PUBLIC_ID})/entrega"
_SHARED = (
    rf"^(?P<jurisdiction>[-\w]+)/(?P<kind>compromisos|planes|instituciones)/(?P<public_id>{PUBLIC_ID})-(?P<slug>[-\w]*)/",
    r"^(?P<jurisdiction>[-\w]+)/",
)
_COMMITMENT = _SHARED[0].replace("|planes|instituciones", "")
_ENTRIES = {
    MenuEntry.PARTICIPATION: participation.participation,
    MenuEntry.DATA: entries.open_data,
    MenuEntry.RESULTS: entries.results,
    MenuEntry.GOVERNANCE: entries.governance,
    MenuEntry.VERIFICATION: entries.verification,
}
_COVER = rf"^(?P<jurisdiction>[-\w]+)/participa/imagen/(?P<kind>[a-z]+)/(?P<public_id>{PUBLIC_ID})/"
urlpatterns = [
    path("", cloth.home, name="home"),
    *(path(f"{SITE}/{one.value}/", view, name=view.__name__) for one, view in _ENTRIES.items()),
    *(path(f"<slug:jurisdiction>/{one.value}/", view, name=f"{view.__name__}_place") for one, view in _ENTRIES.items()),
    path(f"{SITE}/recorrido/", tour.show_tour, name="tour"),
    path("atrasados/", cloth.late_list, name="late"),
    re_path(r"^atrasados\.(?P<shape>xlsx|csv)$", cloth.late_file, name="late_file"),
    path("pasos-atrasados.csv", cloth.late_file, {"shape": "csv", "of_steps": True}, name="late_steps_csv"),
    path("escritorio/", desk.desk, name="desk"),
    path("escritorio/calendario/", desk.calendar, name="calendar"),
    path("escritorio/calendario/<str:token>.ics", desk.calendar_ics, name="calendar_ics"),
    re_path(rf"^{_TENURE}/$", desk.handover, name="handover"),
    re_path(rf"^{_TENURE}/archivo/$", desk.take_handover, name="take_handover"),
    *launch.urlpatterns,
    path("buscar/", search.search, name="search"),
    path("buscar.json", search.search_json, name="search_json"),
    path("<slug:jurisdiction>/buscar/", search.search, name="search_place"),
    path("<slug:jurisdiction>/buscar.json", search.search_json, name="search_json_place"),
    path("<slug:jurisdiction>/buscar/sinonimos/", search.change_synonyms, name="synonyms"),
    path("buscar/grupos/", groups.by_group, name="groups"),
    path("<slug:jurisdiction>/grupos/", groups.by_group, name="groups_place"),
    path(f"{SITE}/que-cambio/", news.show_news, name="news"),
    path("<slug:jurisdiction>/que-cambio/", news.show_news, name="news_place"),
    path(f"{SITE}/participa/agenda.ics", agenda.send_agenda, name="agenda"),
    path("<slug:jurisdiction>/participa/agenda.ics", agenda.send_agenda, name="agenda_place"),
    re_path(
        rf"^(?P<jurisdiction>[-\w]+)/participa/(?P<public_id>{PUBLIC_ID})\.ics$",
        agenda.send_days,
        name="invitation_calendar",
    ),
    re_path(rf"{_COVER}$", covers.set_cover, name="cover"),
    re_path(rf"{_COVER}quitar/$", covers.remove_cover, name="remove_cover"),
    path("opensearch.xml", search.opensearch, name="opensearch"),
    path("sitemap.xml", crawlers.sitemap, name="sitemap"),
    path("sitemap-<int:number>.xml", crawlers.sitemap_part, name="sitemap_part"),
    path("datos/", data.data, name="data"),
    path("datos/todo.zip", data.everything, name="everything"),
    path("api/", api.api, name="api"),
    path("api/<path:rest>", api.api_nothing, name="api_nothing"),
    *(re_path(rf"{thing}compartir/$", cards.share, name="share") for thing in _SHARED),
    *(re_path(rf"{thing}tarjeta/$", cards.card, name="card") for thing in _SHARED),
    *(re_path(rf"{thing}tarjeta\.png$", cards.picture, name="card_picture") for thing in _SHARED),
    re_path(rf"{_COMMITMENT}resumen/tarjeta/$", cards.summary, name="summary"),
    path("<slug:jurisdiction>/", front.place, name="place"),
]
