"""Addresses of publication plans, and of the package for the national platform."""

from __future__ import annotations

from django.urls import URLPattern, re_path

from tequio.catalogue.planning.lists import PUBLICATION_PLANS
from tequio.catalogue.planning.views import package, plans
from tequio.catalogue.views.asked import route_version
from tequio.kit.ids import PUBLIC_ID
from tequio.web.views.lists import addresses_of

_ALL = rf"^(?P<jurisdiction>[-\w]+)/{PUBLICATION_PLANS.route}"
_ONE = rf"{_ALL}/(?P<public_id>{PUBLIC_ID})"
_LINE = rf"{_ONE}/conjuntos/(?P<line_id>{PUBLIC_ID})"

urlpatterns: list[URLPattern] = [
    re_path(rf"{_ALL}/$", plans.show_plans, name="publication_plans"),
    *addresses_of(PUBLICATION_PLANS)[1:],
    re_path(rf"{_ALL}/nuevo/$", plans.draft_plan, name="draft_publication_plan"),
    re_path(rf"{_ALL}/plazo/$", plans.set_deadline, name="plan_deadline"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)/$", plans.show_plan, name="publication_plan"),
    re_path(rf"{_ONE}-(?P<slug>[-\w]*)\.json$", plans.download_plan_text, name="publication_plan_text"),
    re_path(rf"{_ONE}/conjuntos\.csv$", plans.download_plan, name="publication_plan_csv"),
    re_path(rf"{_ONE}/publicar/$", plans.PAGES.publish, name="publish_publication_plan"),
    re_path(rf"{_ONE}/retirar/$", plans.PAGES.withdraw, name="withdraw_publication_plan"),
    re_path(rf"{_ONE}/eliminar/$", plans.PAGES.delete, name="delete_publication_plan"),
    re_path(rf"{_ONE}/conjuntos/nuevo/$", plans.save_line, name="add_plan_line"),
    re_path(rf"{_LINE}/cambiar/$", plans.save_line, name="change_plan_line"),
    re_path(rf"{_LINE}/quitar/$", plans.remove_line, name="remove_plan_line"),
    re_path(rf"{_LINE}/empezar/$", plans.begin_dataset, name="begin_plan_line"),
    route_version(package.show_package, "package", "paquete/"),
    route_version(package.download_package, "package_zip", r"paquete\.zip"),
]
