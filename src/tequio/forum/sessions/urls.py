"""Addresses of sessions and their agendas."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.forum.sessions.lists import SESSIONS
from tequio.forum.sessions.views import agenda, calling, reading
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_PLACE = r"^(?P<jurisdiction>[-\w]+)"
_BODY = rf"{_PLACE}/organos/(?P<public_id>{PUBLIC_ID})"
_SESSION = rf"{_PLACE}/sesiones/(?P<public_id>{PUBLIC_ID})"
_AGENDA = rf"{_SESSION}/orden-del-dia"
_ITEM = rf"{_AGENDA}/(?P<item_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    *addresses_of(SESSIONS),
    re_path(rf"{_PLACE}/sesiones\.ics$", reading.send_place_calendar, name="place_calendar"),
    re_path(rf"{_BODY}/sesiones\.ics$", reading.send_body_calendar, name="body_calendar"),
    re_path(rf"{_BODY}/nueva-sesion/$", calling.draft_session, name="draft_session"),
    re_path(rf"{_SESSION}/$", reading.show_session, name="session"),
    re_path(rf"{_SESSION}\.json$", reading.download_session, name="session_text"),
    re_path(rf"{_SESSION}\.ics$", reading.send_session_calendar, name="session_calendar"),
    re_path(rf"{_SESSION}/convocatoria\.pdf$", reading.download_call, name="call_pdf"),
    re_path(rf"{_SESSION}/envios/$", reading.show_dispatches, name="dispatches"),
    re_path(rf"{_SESSION}/editar/$", calling.edit_session, name="edit_session"),
    re_path(rf"{_SESSION}/convocar/$", calling.call_session, name="call_session"),
    re_path(rf"{_SESSION}/enviar/$", calling.send_call, name="send_call"),
    re_path(rf"{_SESSION}/cancelar/$", calling.PAGES.withdraw, name="cancel_session"),
    re_path(rf"{_SESSION}/eliminar/$", calling.PAGES.delete, name="delete_session"),
    re_path(rf"{_SESSION}/segunda-convocatoria/$", calling.draft_second_call, name="second_call"),
    re_path(rf"{_AGENDA}/$", agenda.show_agenda, name="agenda"),
    re_path(rf"{_AGENDA}/punto/$", agenda.add_item, name="add_item"),
    re_path(rf"{_AGENDA}/pendiente/$", agenda.place_matter, name="place_matter"),
    re_path(rf"{_AGENDA}/documento/$", agenda.add_paper, name="add_paper"),
    re_path(rf"{_AGENDA}/documento/(?P<paper_id>{PUBLIC_ID})/quitar/$", agenda.remove_paper, name="remove_paper"),
    re_path(rf"{_ITEM}/inciso/$", agenda.add_item, name="add_subitem"),
    re_path(rf"{_ITEM}/documento/$", agenda.add_paper, name="add_item_paper"),
    re_path(rf"{_ITEM}/editar/$", agenda.edit_item, name="edit_item"),
    re_path(rf"{_ITEM}/mover/$", agenda.move_item, name="move_item"),
    re_path(rf"{_ITEM}/quitar/$", agenda.remove_item, name="remove_item"),
]
