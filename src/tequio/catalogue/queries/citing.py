"""What other rooms need to cite a dataset, and to tell its page that they do."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.conf import settings
from django.db.models import Q
from django.utils.translation import gettext as _

from tequio.catalogue.models import Dataset, Distribution, Version
from tequio.catalogue.periods import find_due_day
from tequio.catalogue.queries.datasets import of_institution, published_datasets
from tequio.catalogue.vocab import Shape, Standing, State
from tequio.kit.cache import cached_in_pages
from tequio.kit.part import keep_used
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.web.page import demo_notice

# How many a form offers to choose from, the last updated first. Of any other, its address can be written.
MOST_OFFERED = 200


@dataclass(frozen=True)
class Citation:
    """Something public that cites a dataset: `kind` says what it is, `number` which version, if it names one."""

    kind: Any
    title: str
    url: str
    number: int | None = None


# Filled by the rooms above: what cites a dataset, as far as everybody may see it.
citers: Slot[[Dataset], Sequence[Citation]] = Slot("catalogue.citers")


@cached_in_pages
def find_citations(dataset: Dataset) -> list[Citation]:
    """Return what cites a dataset, each once."""
    return keep_used(dict.fromkeys(one for answer in citers.ask(dataset) for one in answer))


def offer_versions(place: Jurisdiction | int, institution: int | None = None) -> list[Version]:
    """Return the newest version of the datasets of a place, or of one institution, for a form to choose from."""
    found = published_datasets().filter(jurisdiction=place, current__isnull=False)
    if institution:
        found = found.filter(of_institution(institution))
    offered = []
    for one in found.defer("current__quality", "current__changes")[:MOST_OFFERED]:
        if one.current:
            one.current.dataset = one
            offered.append(one.current)
    return offered


def name_version(version: Version) -> str:
    """Call a version as a choice of a form does."""
    return _("%(title)s, version %(number)s") % {"title": version.dataset.title, "number": version.number}


def write_address(cited: Dataset | Version) -> str:
    """Return the whole address by which something is cited."""
    return f"{settings.BASE_URL}{cited.get_absolute_url()}"


def write_source(version: Version) -> list[str]:
    """Return the lines by which a workbook says where its rows come from; in a demonstration, that too."""
    whose = f"{version.author.name}, {version.dataset.jurisdiction.name}"
    lines = (demo_notice(), name_version(version), whose, write_address(version), f"SHA-256 {version.sha256}")
    return [one for one in lines if one]


def leads_to(dataset: Dataset) -> Q:
    """Keep the rows whose `url` is a page or a file of a dataset, whatever the site was called when it was written."""
    return Q(url__contains=f"/{dataset.jurisdiction.slug}/datos/{dataset.public_id}")


def name_addresses(place: Jurisdiction, urls: Iterable[str]) -> dict[str, str]:
    """Return the title of the dataset that each address leads to, for those that are in the catalogue of a place."""
    shape = re.compile(re.escape(f"{settings.BASE_URL}/{place.slug}/datos/") + r"(\w{10})\b")
    ids = {url: found[1] for url in urls if (found := shape.match(url))}
    cited = Dataset.objects.filter(jurisdiction=place, state=State.PUBLISHED, public_id__in=ids.values())
    titles = dict(cited.values_list("public_id", "title"))
    return {url: titles[key] for url, key in ids.items() if key in titles}


def find_cited_file(version: Version) -> Distribution | None:
    """Return the file by whose hash a version is cited, while everybody may read its rows."""
    stands = Q(version__standing=Standing.PUBLISHED, version__dataset__state=State.PUBLISHED)
    found = Distribution.objects.filter(stands, version=version, shape=Shape.PARQUET)
    return found.select_related("version__dataset__jurisdiction").first()


def find_next_day(dataset: Dataset, frequency: str) -> date | None:
    """Return the last day for a dataset's next version, at a frequency that was promised elsewhere."""
    return find_due_day(frequency, dataset.jurisdiction.day_of(dataset.updated_at)) if dataset.updated_at else None
