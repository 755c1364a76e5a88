"""Addresses of a person's data, and of a place's requests."""

from __future__ import annotations

from django.urls import path

from tequio.people.rights.views import data, requests

_DATA = "privacidad/mis-datos"
_REQUESTS = "<slug:jurisdiction>/solicitudes-arco"
urlpatterns = [
    path("mi-cuenta/mis-datos.json", data.export_account, name="export-account"),
    path("mi-cuenta/borrar/", data.delete_account, name="delete-account"),
    path(f"{_DATA}/", data.ask_link, name="my_data"),
    path(f"{_DATA}/enviado/", data.show_link_sent, name="data_link_sent"),
    path(f"{_DATA}/<str:token>/", data.show_data, name="own_data"),
    path(f"{_DATA}/<str:token>/descargar/", data.download_data, name="download_data"),
    path(f"{_DATA}/<str:token>/borrar/", data.erase_data, name="erase_data"),
    path(f"{_DATA}/<str:token>/solicitud/", data.send_request, name="send_rights_request"),
    path(f"{_DATA}/<str:token>/<str:key>/corregir/", data.correct_item, name="correct_own_item"),
    path(f"{_DATA}/<str:token>/<str:key>/borrar/", data.erase_item, name="erase_own_item"),
    path(f"{_REQUESTS}/", requests.list_requests, name="rights_requests"),
    path(f"{_REQUESTS}/nueva/", requests.note_request, name="note_rights_request"),
    path(f"{_REQUESTS}/plazo/", requests.set_answer_days, name="set_rights_days"),
    path(f"{_REQUESTS}/<str:public_id>/", requests.answer_request, name="rights_request"),
    path(f"{_REQUESTS}/<str:public_id>/ampliar/", requests.extend_request, name="extend_rights_request"),
    path(f"{_REQUESTS}/<str:public_id>/cumplida/", requests.complete_request, name="complete_rights_request"),
    path(f"{_REQUESTS}/<str:public_id>/borrar/", requests.delete_request, name="delete_rights_request"),
]
