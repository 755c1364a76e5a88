"""Addresses of what everybody reads of a dataset, and of the page where its columns are described."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.catalogue.reading.views import columns, datasets, downloads
from tequio.catalogue.views.asked import ONE, route_dataset, route_version
from tequio.kit.ids import PUBLIC_ID

_ROWS = r"csv|xlsx|json|parquet|excel\.csv|rows\.parquet|cells\.parquet"
_STANDARDS = r"schema\.json|datapackage\.json|datos\.csv-metadata\.json|croissant\.json"

urlpatterns: list[URLPattern] = [
    re_path(rf"{ONE}-(?P<slug>[-\w]*)/$", datasets.show_dataset, name="dataset"),
    route_dataset(datasets.lead_to_dataset, "shortened", ""),
    route_dataset(datasets.list_versions, "versions", "versiones/"),
    route_dataset(columns.change_columns, "change_columns", rf"columnas/(?P<version_id>{PUBLIC_ID})/"),
    route_dataset(downloads.lead_to_current, "current_file", rf"datos\.(?P<ending>{_ROWS}|geojson|shp\.zip)"),
    route_dataset(downloads.lead_to_current, "current_standard", rf"(?P<name>{_STANDARDS}|diccionario\.csv)"),
    route_version(datasets.show_version, "version"),
    route_version(columns.show_dictionary, "dictionary", "diccionario/"),
    route_version(downloads.download_dictionary, "dictionary_file", r"diccionario\.(?P<ending>csv|xlsx)"),
    route_version(downloads.download_version, "download", rf"datos\.(?P<ending>{_ROWS})"),
    route_version(downloads.download_standard, "standard", rf"(?P<name>{_STANDARDS})"),
]
