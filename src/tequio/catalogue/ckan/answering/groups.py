"""What datasets are gathered by: organisations are institutions, groups are themes, and tags are keywords."""

from __future__ import annotations

from collections import Counter
from typing import Any

from django.utils.translation import gettext as _

from tequio.catalogue.ckan import exports, names
from tequio.catalogue.ckan.answering.packages import search_packages
from tequio.catalogue.ckan.exports import Told
from tequio.catalogue.ckan.fields import Sent
from tequio.catalogue.ckan.problems import Invalid, NotFound
from tequio.catalogue.ckan.queries import things
from tequio.catalogue.ckan.queries.roster import Listed, name_body, provide_roster
from tequio.catalogue.ckan.vocab import LICENCE_IDS, MOST_GROUPS
from tequio.catalogue.ckan.wish import say_unknown
from tequio.kit.text import fold
from tequio.people.models import Jurisdiction

_ORDERS = {"name": "name", "title": "title", "package_count": "package_count", "packages": "package_count"}


def list_organisations(sent: Sent, place: Jurisdiction | None) -> list[Any]:
    """Answer organization_list, with those that have a dataset."""
    counts = Counter(one.body for one in _list_datasets(place))
    found = [_complete_group(exports.tell_organisation(body), count) for body, count in counts.items()]
    if wanted := {names.read_name(names.INSTITUTION, one) for one in sent.read_names("organizations")}:
        found = [one for one in found if names.read_name(names.INSTITUTION, one["name"]) in wanted]
    return _page_groups(sent, found, "organization")


def list_groups(sent: Sent, place: Jurisdiction | None) -> list[Any]:
    """Answer group_list, with those that have a dataset."""
    counts, wanted = Counter(one.theme for one in _list_datasets(place)), sent.read_names("groups")
    found = [_complete_group(exports.tell_group(theme), count) for theme, count in counts.items()]
    return _page_groups(sent, [one for one in found if one["name"] in wanted or not wanted], "group")


def show_organisation(sent: Sent, place: Jurisdiction | None) -> Told:
    """Answer organization_show."""
    body = name_body(things.find_organisation(sent.require_text("id"), place))
    return _fill_group(sent, place, exports.tell_organisation(body), f'owner_org:"{body.id}"')


def show_group(sent: Sent, place: Jurisdiction | None) -> Told:
    """Answer group_show."""
    if not (theme := names.read_group(sent.require_text("id"))):
        raise NotFound(_("There is nothing public here"))
    group = exports.tell_group(theme)
    return _fill_group(sent, place, group, f"groups:{group['name']}")


def list_tags(sent: Sent, place: Jurisdiction | None) -> list[Any]:
    """Answer tag_list."""
    if sent.read_text("vocabulary_id"):
        raise NotFound(_("There is nothing public here"))
    part, is_whole = fold(sent.read_text("query") or sent.read_text("q")), sent.read_truth("all_fields")
    tags = sorted(tag for tag in {tag for one in _list_datasets(place) for tag in one.tags} if part in fold(tag))
    return [exports.tell_tag(one) if is_whole else one for one in tags]


def list_licences(_sent: Sent, _place: Jurisdiction | None) -> list[Told]:
    """Answer license_list."""
    return [exports.tell_licence(one) for one in LICENCE_IDS]


def _list_datasets(place: Jurisdiction | None) -> list[Listed]:
    roster = provide_roster()
    return [roster.datasets[key] for key in roster.choose_keys(place)]


def _complete_group(group: Told, count: int) -> Told:
    lists: Told = {"extras": [], "tags": [], "groups": [], "users": []}
    return (
        group
        | lists
        | {"display_name": group["title"], "image_display_url": "", "num_followers": 0, "package_count": count}
    )


def _fill_group(sent: Sent, place: Jurisdiction | None, group: Told, condition: str) -> Told:
    has_datasets = sent.read_truth("include_datasets")
    found = search_packages(Sent({"fq": condition, "rows": None if has_datasets else 0}), place)
    return _complete_group(group, found["count"]) | ({"packages": found["results"]} if has_datasets else {})


def _page_groups(sent: Sent, found: list[Told], kind: str) -> list[Any]:
    field, *rest = (sent.read_text("sort") or sent.read_text("order_by")).split() or ["title"]
    way = " ".join(rest).lower() or ("desc" if field.startswith("package") else "asc")
    for word, known in ((field, list(_ORDERS)), (way, ["asc", "desc"])):
        if word not in known:
            raise Invalid("sort", say_unknown(word, known))
    limit, offset = min(sent.read_number("limit") or MOST_GROUPS, MOST_GROUPS), sent.read_number("offset")
    part, is_whole, key = fold(sent.read_text("q")), sent.read_truth("all_fields"), _ORDERS[field]
    found = [one for one in found if part in fold(one["title"]) or part in one["name"]]
    found.sort(key=lambda one: one["name"])
    found.sort(key=lambda one: fold(one[key]) if key == "title" else one[key], reverse=way == "desc")
    page = found[offset:][:limit] if sent.read_text("type", kind) == kind else []
    return [one if is_whole else one["name"] for one in page]
