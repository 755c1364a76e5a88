"""The features of a layer, a page or one. They are written as text, so that no number loses a digit."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from urllib.parse import urlencode

from tequio.catalogue.layers.exports.documents import locate_address, write_link
from tequio.catalogue.layers.queries import Service
from tequio.catalogue.layers.vocab import GEOJSON, HTML, JSON, MOST_LETTERS
from tequio.catalogue.maps.queries import Layer, write_features, write_value


def write_page(
    service: Service, layer: Layer, ids: Sequence[int], given: Mapping[str, str], *, after: int, limit: int
) -> str:
    """Return those of some features that follow an id. The next page is of this version, whichever is then in force."""
    first, letters, features = bisect_right(ids, after), 0, []
    for one in write_features(layer, ids[first : first + limit]):
        features.append(one)
        if (letters := letters + len(one)) > MOST_LETTERS:
            break
    links, end = _link_features(service, layer, "", given), first + len(features)
    if end < len(ids):
        following = {**given, "limit": limit, "version": layer.version.number, "after": ids[end - 1]}
        links.append(write_link("next", GEOJSON, f"{links[0]['href'].partition('?')[0]}?{urlencode(following)}"))
    head = {"type": "FeatureCollection", "numberMatched": len(ids), "numberReturned": len(features), "links": links}
    return f'{write_value(head)[:-1]},"features":[{",".join(features)}]}}'


def write_feature(service: Service, layer: Layer, number: int, given: Mapping[str, str]) -> str:
    """Return one feature."""
    (feature,) = write_features(layer, [number])
    return f'{feature[:-1]},"links":{write_value(_link_features(service, layer, f"/{number}", given))}}}'


def _link_features(service: Service, layer: Layer, tail: str, given: Mapping[str, str]) -> list[dict[str, str]]:
    collection = locate_address("layer", service.slug, layer.version.dataset.public_id)
    return [
        write_link("self", GEOJSON, f"{collection}/items{tail}?{urlencode(given)}".removesuffix("?")),
        write_link("collection", JSON, collection),
        write_link("alternate", HTML, locate_address("map", *layer.version.address)),
    ]
