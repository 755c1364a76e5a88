"""Addresses where files are sent for a dataset, checked, and published."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.catalogue.uploads.views import checking, pieces, receiving
from tequio.catalogue.views.asked import PLACE, route_dataset
from tequio.kit.ids import PUBLIC_ID

_ONE = rf"archivos/(?P<upload_id>{PUBLIC_ID})/"

urlpatterns: list[URLPattern] = [
    re_path(rf"{PLACE}/nuevo/archivo/$", receiving.begin_dataset, name="begin"),
    route_dataset(receiving.bring, "bring", "subir/"),
    route_dataset(receiving.give_up, "give_up_transfer", rf"subir/(?P<transfer_id>{PUBLIC_ID})/cancelar/"),
    route_dataset(pieces.put_file, "put_file", r"archivo/(?P<name>[^/]+)"),
    route_dataset(pieces.begin, "transfers", "envios/"),
    route_dataset(pieces.go_on, "transfer", rf"envios/(?P<transfer_id>{PUBLIC_ID})/"),
    route_dataset(checking.list_uploads, "uploads", "archivos/"),
    route_dataset(checking.show_upload, "upload", _ONE),
    route_dataset(checking.decide, "decide_upload", f"{_ONE}columnas/"),
    route_dataset(checking.recheck, "recheck_upload", f"{_ONE}revisar/"),
    route_dataset(checking.cancel, "cancel_upload", f"{_ONE}descartar/"),
    route_dataset(checking.download_report, "upload_report", rf"{_ONE}revision\.xlsx"),
]
