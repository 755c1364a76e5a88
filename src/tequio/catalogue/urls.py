"""Addresses of this room: where datasets are described and published, and those of its subjects."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.catalogue.ckan import urls as ckan
from tequio.catalogue.erasure import urls as erasure
from tequio.catalogue.explorer import urls as explorer
from tequio.catalogue.finding import urls as finding
from tequio.catalogue.harvest import urls as harvest
from tequio.catalogue.inventory import urls as inventory
from tequio.catalogue.layers import urls as layers
from tequio.catalogue.lists import DATASETS, VERSIONS
from tequio.catalogue.machines import urls as machines
from tequio.catalogue.maps import urls as maps
from tequio.catalogue.planning import urls as planning
from tequio.catalogue.reading import urls as reading
from tequio.catalogue.route import urls as route
from tequio.catalogue.uploads import urls as uploads
from tequio.catalogue.usage import urls as usage
from tequio.catalogue.views import datasets
from tequio.catalogue.views.asked import ONE, PLACE, route_dataset, route_version
from tequio.web.views.lists import addresses_of

app_name = "catalogue"
urlpatterns: list[URLPattern] = [
    *explorer.urlpatterns,  # first: they are asked most, and every address before them is tried
    *addresses_of(DATASETS)[1:],  # its page is the search of `finding`
    *addresses_of(VERSIONS),
    re_path(rf"{PLACE}/nuevo/$", datasets.draft_dataset, name="draft"),
    re_path(rf"{PLACE}/reglas/$", datasets.set_rules, name="rules"),
    re_path(rf"{ONE}-(?P<slug>[-\w]*)\.json$", datasets.download_description, name="text"),
    route_dataset(datasets.download_contents, "version_text", r"v(?P<number>[1-9][0-9]{0,8})\.json"),
    route_dataset(datasets.change_dataset, "change", "corregir/"),
    route_dataset(datasets.PAGES.delete, "delete", "eliminar/"),
    route_dataset(datasets.PAGES.withdraw, "withdraw", "retirar/"),
    route_dataset(datasets.PAGES.publish, "publish", "publicar/"),
    route_version(datasets.withdraw_version, "withdraw_version", "retirar/"),
    route_version(datasets.restore_version, "restore_version", "publicar/"),
    *reading.urlpatterns,
    *finding.urlpatterns,
    *usage.urlpatterns,
    *uploads.urlpatterns,
    *machines.urlpatterns,
    *maps.urlpatterns,
    *route.urlpatterns,
    *planning.urlpatterns,
    *inventory.urlpatterns,
    *erasure.urlpatterns,
    *harvest.urlpatterns,
    *ckan.urlpatterns,
    *layers.urlpatterns,
]
