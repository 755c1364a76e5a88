"""Addresses of the missing data, the inventories, the reviews of quality, and what a repository asks and plans."""

from __future__ import annotations

from django.urls import URLPattern, path, re_path
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory.lists import LISTS, SUMS, WANTED
from tequio.catalogue.inventory.models import LINES, Appraisal, Attribute, Holding, Line, Need, Phase, Strategy
from tequio.catalogue.inventory.views import lines, listing, wants
from tequio.catalogue.views.asked import PLACE, route_dataset, route_version
from tequio.kit.ids import PUBLIC_ID
from tequio.web.lists import SHAPES
from tequio.web.views.lists import addresses_of

_KIND = rf"{PLACE}/(?P<noun>{'|'.join(LINES)})"
_LINE = rf"{_KIND}/(?P<public_id>{PUBLIC_ID})"
_WANT = rf"{PLACE}/peticion/(?P<public_id>{PUBLIC_ID})"
_NEW = {
    Holding: _("Add data"),
    Attribute: _("Add an attribute"),
    Need: _("Add a need"),
    Strategy: _("Write the strategy"),
    Phase: _("Add a phase"),
}


def _route_list(kind: type[Line]) -> list[URLPattern]:
    name, route = LISTS[kind].name, f"<slug:jurisdiction>/{LISTS[kind].route}"
    files = [
        path(f"{route}.{one}", listing.download_lines, {"kind": kind, "form": one}, name=f"{name}_{one}")
        for one in SHAPES
    ]
    return [path(f"{route}/", listing.show_lines, {"kind": kind}, name=name), *files]


urlpatterns: list[URLPattern] = [
    path(f"<slug:jurisdiction>/{WANTED.route}/", wants.show_wanted, name="wanted"),
    *addresses_of(WANTED)[1:],
    path(f"<slug:jurisdiction>/{WANTED.route}/pedir/", wants.ask_for_data, name="want"),
    re_path(rf"{_WANT}/$", wants.show_want, name="one_want"),
    re_path(rf"{_WANT}/apoyar/$", wants.support_want, {"is_given": True}, name="support_want"),
    re_path(rf"{_WANT}/quitar-apoyo/$", wants.support_want, {"is_given": False}, name="unsupport_want"),
    re_path(rf"{_WANT}/responder/$", wants.answer_want, name="answer_want"),
    re_path(rf"{_WANT}/turnar/$", wants.address_want, name="address_want"),
    *(one for kind in (Holding, Appraisal, Attribute, Need, Phase) for one in _route_list(kind)),
    path(f"<slug:jurisdiction>/{SUMS.route}/", listing.show_sums, name=SUMS.name),
    *addresses_of(SUMS)[1:],
    *(
        re_path(
            rf"{PLACE}/{kind.NOUN}/agregar/$",
            lines.draft_line,
            {"kind": kind, "title": title},
            name=f"draft_{kind.__name__.lower()}",
        )
        for kind, title in _NEW.items()
    ),
    re_path(rf"{PLACE}/inventario/traer/$", lines.bring_inventory, name="bring_inventory"),
    re_path(rf"{PLACE}/atributo/adoptar/$", lines.adopt_attributes, name="adopt_attributes"),
    re_path(rf"{_KIND}/publicar/$", lines.settle_drafts, {"is_deleting": False}, name="publish_lines"),
    re_path(rf"{_KIND}/eliminar/$", lines.settle_drafts, {"is_deleting": True}, name="delete_lines"),
    re_path(rf"{_LINE}/$", lines.show_line, name="line"),
    re_path(rf"{_LINE}\.json$", lines.download_line_text, name="line_text"),
    re_path(rf"{_LINE}/corregir/$", lines.change_line, name="change_line"),
    re_path(rf"{_LINE}/publicar/$", lines.PAGES.publish, name="publish_line"),
    re_path(rf"{_LINE}/retirar/$", lines.PAGES.withdraw, name="withdraw_line"),
    re_path(rf"{_LINE}/eliminar/$", lines.PAGES.delete, name="delete_line"),
    route_dataset(listing.show_reviews, "reviews", "revisiones/"),
    route_version(lines.review_version, "review_version", "revisar/"),
]
