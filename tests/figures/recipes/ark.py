"""Full copies, and the page of a site that went on from one."""

from __future__ import annotations

from tests.figures.site import NotOpen, figures_of


@figures_of("ark:continuation")
def count_what_came(page, data):
    yield NotOpen(r"^[^\d]+ \(\d+\)$", "It counts the links that stand right below it.")
    yield NotOpen(r"cuántas anotaciones llegaron: · [\d,]+$", "It is the size of the earlier site's log, in its copy.")
