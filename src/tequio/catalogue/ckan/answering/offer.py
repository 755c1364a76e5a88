"""The actions that there are, and the two that tell of the site."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.catalogue.ckan.answering import groups, packages, records
from tequio.catalogue.ckan.exports import Told
from tequio.catalogue.ckan.fields import Sent
from tequio.catalogue.ckan.problems import NotFound
from tequio.catalogue.ckan.vocab import CKAN_VERSION, MANUAL
from tequio.catalogue.ckan.wish import say_unknown
from tequio.people.models import Jurisdiction
from tequio.people.queries import name_site

RECORDS = "datastore_search"


class Action(NamedTuple):
    """What answers an action, and the parameters that it reads."""

    answer: Callable[[Sent, Jurisdiction | None], Any]
    parameters: Sequence[str] = ()


def show_status(_sent: Sent, place: Jurisdiction | None) -> Told:
    """Answer status_show."""
    return {
        "site_title": place.name if place else name_site(),
        "site_description": _("Open data"),
        "site_url": f"{settings.BASE_URL}/{place.slug}" if place else settings.BASE_URL,
        "ckan_version": CKAN_VERSION,
        "error_emails_to": None,
        "locale_default": settings.LANGUAGE_CODE.partition("-")[0],
        "extensions": ["datastore", "dcat"],
    }


def show_help(sent: Sent, _place: Jurisdiction | None) -> str:
    """Answer help_show."""
    if (name := sent.require_text("name")) not in ACTIONS:
        raise NotFound(say_unknown(name, ACTIONS))
    page = (
        "maintaining/datastore.html#ckanext.datastore.logic.action" if name == RECORDS else "api/#ckan.logic.action.get"
    )
    says = _("%(action)s reads what is public, by GET or POST and without a key, as CKAN does: %(url)s")
    return says % {"action": f"{name}({', '.join(ACTIONS[name].parameters)})", "url": f"{MANUAL}{page}.{name}"}


_LISTING = ("all_fields", "q", "sort", "limit", "offset")
ACTIONS = {
    "status_show": Action(show_status),
    "help_show": Action(show_help, ["name"]),
    "package_list": Action(packages.list_packages, ["limit", "offset"]),
    "package_search": Action(packages.search_packages, packages.SEARCH),
    "package_show": Action(packages.show_package, ["id"]),
    "current_package_list_with_resources": Action(packages.list_current, ["limit", "offset", "page"]),
    "resource_show": Action(packages.show_resource, ["id"]),
    "organization_list": Action(groups.list_organisations, [*_LISTING, "organizations"]),
    "organization_show": Action(groups.show_organisation, ["id", "include_datasets"]),
    "group_list": Action(groups.list_groups, [*_LISTING, "groups"]),
    "group_show": Action(groups.show_group, ["id", "include_datasets"]),
    "tag_list": Action(groups.list_tags, ["query", "all_fields"]),
    "license_list": Action(groups.list_licences),
    RECORDS: Action(records.search_records, records.SEARCH),
}
