"""What the page of a version tells beside its rows: its quality, its files, how to cite it, and its proof."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from zoneinfo import ZoneInfo

from django.conf import settings
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.catalogue.models import Column, Dataset, Distribution, Version
from tequio.catalogue.queries.signed import hold_against_record
from tequio.catalogue.reading import vocab
from tequio.catalogue.vocab import Shape, choose_sentence, tell_score
from tequio.kit.days import write_day
from tequio.kit.slot import Slot
from tequio.record import queries as record
from tequio.tables.query.writing import MOST_SHEET_ROWS

_BESIDE = (Shape.CSV, Shape.ROWS, Shape.CELLS)
_QUOTED = re.compile(r"(?<=[«“])[^»”]+(?=[»”])")  # a column, as a finding names it


@dataclass(frozen=True)
class Offer:
    """A file to download; only one that is stored has its size and hash known beforehand."""

    name: str
    serves: str
    url: str
    stored: Distribution | None


@dataclass(frozen=True)
class Glance:
    """A picture of a version for its page: its `template` reads `told` as `glance`, and `head` links its style."""

    template: str
    head: str
    told: Mapping[str, Any]


# Filled from above: what shows a version at a glance, given the query of its page.
glances: Slot[[Version, Mapping[str, Any]], Glance | None] = Slot("catalogue.glances")


def locate_file(version: Version, ending: str) -> str:
    """Return the address of a version's rows, which never changes."""
    return reverse("catalogue:download", args=[*version.address, ending])


def fits_workbook(version: Version, *, width: int, size: int) -> bool:
    """Tell whether a version of so many columns, whose CSV has that size, is offered as a workbook."""
    is_small = version.rows * width <= vocab.MOST_WORKBOOK_CELLS and size <= vocab.MOST_WORKBOOK_BYTES
    return is_small and version.rows <= MOST_SHEET_ROWS


def offer_files(version: Version, *, width: int) -> dict[str, list[Offer]]:
    """Return the `files` of a version, where no text is a formula, and those `beside`, for programs; one query."""
    stored = {one.shape: one for one in version.distributions.all()}
    book = [vocab.XLSX] * fits_workbook(version, width=width, size=stored[Shape.CSV].size)
    endings = {"files": (*book, vocab.MARKED_CSV, vocab.JSON, Shape.PARQUET), "beside": _BESIDE}
    return {name: [_offer_file(version, one, stored.get(one)) for one in some] for name, some in endings.items()}


def _offer_file(version: Version, ending: str, stored: Distribution | None) -> Offer:
    name, serves = vocab.OFFERED[ending]
    return Offer(str(name), str(serves), locate_file(version, ending), stored)


def tell_quality(version: Version, columns: Sequence[Column]) -> dict[str, Any]:
    """Return the `scores` of the four families, and each sentence of the `findings` once, in the reader's language.

    A finding whose sentence could quote the file has none: `untold` counts those, and `untold_columns` says where.
    """
    scores = [
        dict(zip(("question", "name"), vocab.FAMILIES[one["family"]], strict=True)) | tell_score(one)
        for one in version.quality.get("scores", ())
    ]
    said: Sequence[Mapping[str, Any]] = version.quality.get("findings", ())
    titles = {one.name: str(one) for one in columns}
    findings = (
        _QUOTED.sub(lambda found: titles.get(found[0], found[0]), choose_sentence(one["text"]))
        for one in said
        if one.get("text")
    )
    untold = [one["column"] for one in said if not one.get("text")]
    return {
        "scores": scores,
        "findings": list(dict.fromkeys(findings)),
        "untold": len(untold),
        "untold_columns": [title for name, title in titles.items() if name in untold],
    }


def cite_version(version: Version) -> str:
    """Return the reference of a version: whose, what, of which day, where, and the hash of its Parquet."""
    dataset = version.dataset
    assert version.published_at  # noqa: S101 - only what was published is cited
    day = version.published_at.astimezone(ZoneInfo(dataset.jurisdiction.time_zone))
    says = _(
        "%(who)s, %(place)s (%(year)s). %(title)s (version %(number)s, %(day)s) [Dataset]. %(url)s SHA-256: %(hash)s"
    )
    return says % {
        "who": version.author.name,
        "place": dataset.jurisdiction.name,
        "year": day.year,
        "title": dataset.title,
        "number": version.number,
        "day": write_day(day),
        "url": settings.BASE_URL + version.get_absolute_url(),
        "hash": version.sha256,
    }


def find_proof(dataset: Dataset, version: Version | None) -> dict[str, Any]:
    """Return what a page says `unlike` its record; and as `proof`, the entry that published a version."""
    signed = hold_against_record(dataset, version)
    entry = None if signed.unlike else signed.entry
    proof = {"line": record.lines([entry])[0], "standing": record.standing_of(entry.pk)} if entry else None
    return {"unlike": signed.unlike, "proof": proof}
