"""Datasets and their files, as ckan/logic/action/get.py gives them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from tequio.catalogue.ckan import exports, names
from tequio.catalogue.ckan.exports import Told
from tequio.catalogue.ckan.fields import Sent
from tequio.catalogue.ckan.problems import WrongSearch
from tequio.catalogue.ckan.queries import things
from tequio.catalogue.ckan.queries.roster import FORMAT, provide_roster
from tequio.catalogue.ckan.queries.searching import FACETS, ORDERS, Finder, read_search
from tequio.catalogue.ckan.vocab import FACET_VALUES, GROUP_NAMES, LICENCE_IDS, MOST_PACKAGES, PACKAGES
from tequio.catalogue.ckan.wish import say_choices, say_unknown
from tequio.catalogue.vocab import Theme
from tequio.files.vocab import Licence
from tequio.kit import clock
from tequio.people.models import Jurisdiction

SEARCH = ("q", "fq", "fq_list", "sort", "rows", "start", "fl", "facet", "facet.field", "facet.limit", "facet.mincount")
# They change nothing for whoever sees only what is public.
_IDLE = ("include_private", "include_drafts", "include_deleted", "use_default_schema", "wt")
_ORDER = "score desc, metadata_modified desc"
# What `fl` may ask for.
_STORED = (
    "id", "name", "title", "notes", "url", "version", "author", "maintainer", "license_id", "state", "owner_org",
    "metadata_created", "metadata_modified", "num_resources", "num_tags", "organization", "groups", "tags", FORMAT,
    "res_name", "res_url",
)  # fmt: skip


def list_packages(sent: Sent, place: Jurisdiction | None) -> list[str]:
    """Answer package_list."""
    limit, offset, roster = sent.read_number("limit"), sent.read_number("offset"), provide_roster()
    return sorted(roster.datasets[key].name for key in roster.choose_keys(place))[offset:][: limit or None]


def show_package(sent: Sent, place: Jurisdiction | None) -> Told:
    """Answer package_show."""
    said = sent.read_text("name_or_id") or sent.require_text("id")
    return exports.tell_package(things.find_package(names.read_name(names.DATASET, said), place))


def show_resource(sent: Sent, place: Jurisdiction | None) -> Told:
    """Answer resource_show."""
    package, file = things.find_resource(sent.require_text("id"), place)
    return exports.tell_resource(package, file, names.make_id(names.DATASET, package.dataset.public_id))


def list_current(sent: Sent, place: Jurisdiction | None) -> Any:
    """Answer current_package_list_with_resources."""
    limit = sent.read_number("limit", PACKAGES)
    offset = sent.read_number("offset", (sent.read_number("page", 1, least=1) - 1) * min(limit, MOST_PACKAGES))
    return search_packages(Sent({"rows": limit, "start": offset}), place)["results"]


def search_packages(sent: Sent, place: Jurisdiction | None) -> Told:
    """Answer package_search."""
    _require_known(sent.list_unknown([*SEARCH, *_IDLE]), SEARCH)
    rows, start = min(sent.read_number("rows", PACKAGES), MOST_PACKAGES), sent.read_number("start")
    order = _ORDER if sent.read_text("sort", "rank") == "rank" else sent.read_text("sort")
    orders, stored = _read_orders(order), " ".join(sent.read_names("fl")).split()
    _require_known(stored, _STORED)
    query, wish = read_search(sent.read_text("q"), [*sent.read_texts("fq"), *sent.read_texts("fq_list")])
    finder = Finder(place, clock.now())
    found = finder.find_keys(wish)
    facets = _count_facets(sent, finder, found)
    keys = finder.sort_keys(found, orders, query)[start:][:rows] if rows else []
    results = [exports.tell_package(one) for one in things.describe_keys(keys, place)]
    return {
        "count": len(found),
        "sort": order,
        "results": [_pick_stored(one, stored) for one in results] if stored else results,
        "facets": facets,
        "search_facets": {field: _name_facet(field, counts, finder) for field, counts in facets.items()},
    }


def _require_known(said: Sequence[str], known: Sequence[str]) -> None:
    for name in said:
        if name not in known:
            raise WrongSearch(say_unknown(name, known))


def _read_orders(text: str) -> list[tuple[str, bool]]:
    orders: dict[str, bool] = {}
    for part in filter(str.strip, text.split(",")):
        field, *rest = part.split()
        _require_known([field], list(ORDERS))
        if (way := " ".join(rest).lower()) not in ("asc", "desc"):
            raise WrongSearch(say_choices([f"{field} asc", f"{field} desc"]))
        orders.setdefault(field, way == "desc")
    return list(orders.items())


def _pick_stored(package: Told, stored: Sequence[str]) -> Told:
    """Return some fields of a package as CKAN's index holds them."""
    flat = package | {"organization": package["organization"]["name"]}
    flat |= {field: [one["name"] for one in package[field]] for field in ("groups", "tags")}
    flat |= {f"res_{key}": [one[key] for one in package["resources"]] for key in ("format", "name", "url")}
    return {field: flat[field] for field in stored}


def _count_facets(sent: Sent, finder: Finder, found: set[int]) -> dict[str, dict[str, int]]:
    fields = sent.read_names("facet.field") if sent.read_truth("facet", default=True) else []
    _require_known(fields, FACETS)
    most, least = sent.read_number("facet.limit", FACET_VALUES, least=-1), sent.read_number("facet.mincount", 1)
    facets = {}
    for field in dict.fromkeys(fields):
        counts = [one for one in finder.count_values(found, field).items() if one[1] >= least]
        facets[field] = dict(sorted(counts, key=lambda one: (-one[1], one[0]))[: None if most < 0 else most])
    return facets


def _name_facet(field: str, counts: dict[str, int], finder: Finder) -> Told:
    labels: dict[str, Any] = {}
    if field == "organization":
        labels = {one.body.name: one.body.title for one in finder.roster.datasets.values()}
    elif field == "groups":
        labels = {name: Theme(theme).label for theme, name in GROUP_NAMES.items()}
    elif field == "license_id":
        labels = {name: Licence(code).label for code, name in LICENCE_IDS.items()}
    items = [{"name": one, "display_name": str(labels.get(one, one)), "count": count} for one, count in counts.items()]
    return {"title": field, "items": sorted(items, key=lambda one: str(one["display_name"]), reverse=True)}
