"""What an ark holds for whoever goes on from it (docs/continuing.md), and which pages are made anew of that."""

from __future__ import annotations

FORMAT = 1
FOLDER = "herencia"
INDEX, CHECKPOINTS = f"{FOLDER}/indice.json", f"{FOLDER}/puntos.ndjson"
LARGEST_PAGE, LARGEST_KEY, LONGEST_ADDRESS = 16 << 20, (1 << 31) - 1, 2000

# Rooms whose pages are made anew, and the beginnings of the names of their modules and lists that are not.
LIVE_ROOMS = frozenset({
    "ark", "catalogue", "contributions", "files", "notices", "people", "plans", "portal", "record", "succession",
    "tracking", "web",
})  # fmt: skip
READ_ONLY = (
    "tequio.tracking.formats", "tequio.tracking.evaluations", "tequio.tracking.errands", "tequio.catalogue.inventory",
    "tequio.catalogue.planning", "tequio.catalogue.route", "tequio.catalogue.usage", "catalogue:inventory",
    "catalogue:publication_plans", "catalogue:wanted", "people:allies", "people:networks", "people:organisations",
    "people:sign-offs", "contributions:pace",
)  # fmt: skip
# Made anew all the same. A package holds a dataset's rows, which its erasure must reach.
MADE_ANEW = (
    "catalogue:package",
    "agreements:pledge",
    "agreements:letter",
    "agreements:text",
    "copies:copy",
    "copies:content",
    "copies:place_archive",
)
# Pages that are made anew without what they told of things that are only read.
THINNED = frozenset({
    "contributions:contributions", "tracking:commitment", "tracking:milestone", "tracking:origins", "tracking:plan",
})  # fmt: skip
# Pages about a thing that are not its own, and those of them that the search leaves out.
UNSEARCHED = ("record:", "contributions:thread")
BESIDE = (*UNSEARCHED, "contributions:matrix", "contributions:review")
STILL_LINKED = (*UNSEARCHED, "tracking:accountability", "forum:body")
MOST_LETTERS = 40_000

# What a browser may be told that a file is. None of them is a script or a style sheet.
PICTURES = frozenset({"image/png", "image/jpeg", "image/gif", "image/webp", "image/svg+xml"})
DOCUMENTS = frozenset({
    "application/geo+json", "application/json", "application/pdf", "application/zip", "text/calendar", "text/csv",
    "text/plain",
})  # fmt: skip
BYTES = "application/octet-stream"
