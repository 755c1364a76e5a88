"""The words of OGC API - Features - Part 1: Core (OGC 17-069r4), and our limits."""

CONFORMANCE = [f"http://www.opengis.net/spec/ogcapi-features-1/1.0/conf/{one}" for one in ("core", "oas30", "geojson")]
CRS84 = "http://www.opengis.net/def/crs/OGC/1.3/CRS84"
JSON, GEOJSON, HTML = "application/json", "application/geo+json", "text/html"
OPENAPI, SCHEMA = "application/vnd.oai.openapi+json;version=3.0", "application/schema+json"

FORMATS = ("json", "geojson")  # of `f`, which the standard lacks and many clients send
FEATURES, MOST_FEATURES = 100, 10_000  # of a page
MOST_LETTERS = 8_000_000  # a page of features ends with the one that passes them
MOST_LAYERS = 500  # of a page
LARGEST = 999_999_999  # number of a version or a row

# The parameters that each address takes, by its name. Any other is refused.
PARAMETERS = {
    "layers": ("f",),
    "layers_conformance": ("f",),
    "layers_openapi": ("f",),
    "layers_list": ("f", "start"),
    "layer": ("f",),
    "layer_schema": ("f",),
    "layer_items": ("f", "limit", "bbox", "datetime", "version", "after"),
    "layer_item": ("f", "version"),
    "layers_unknown": ("f", "limit", "bbox", "datetime", "version", "after"),
}
