"""What a story claims: each sentence that holds a number, and each table, chart and map."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.citing import Citation
from tequio.lab.models import Work
from tequio.lab.queries import published_works
from tequio.lab.stories.marks import Block, Run
from tequio.lab.stories.models import Story
from tequio.plain.sentences import split_sentences

_HOLE = "\0"  # which Markdown lets into no text


@dataclass(frozen=True)
class Claim:
    """A sentence, or a figure that stands alone."""

    runs: list[Run]
    is_sentence: bool

    @property
    def names(self) -> list[str]:
        return [run.figure for run in self.runs if run.figure]


def list_claims(blocks: list[Block]) -> Iterator[Claim]:
    """Yield the claims of a text in their order; the row of a table is one."""
    for block in blocks:
        runs = (
            [run for cell in block.blocks for run in (Run(" · "), *cell.runs)][1:] if block.tag == "tr" else block.runs
        )
        if not any(run.figure for run in runs):
            yield from list_claims(block.blocks)
        elif block.tag in ("figure", "tr"):
            yield Claim(runs, block.tag == "tr")
        else:
            yield from (one for one in _cut_sentences(runs) if one.names)


def _cut_sentences(runs: list[Run]) -> Iterator[Claim]:
    figures = (run for run in runs if run.figure)
    text = "".join(_HOLE * 4 if run.figure else run.text for run in runs)
    read = text.replace(_HOLE * 4, "Diez").replace(";", ",")  # what follows a semicolon cannot be quoted alone
    starts = [0, *[one.start for one in split_sentences(read)][1:]]
    for start, end in zip(starts, [*starts[1:], len(text)], strict=True):
        parts = re.split(f"({_HOLE * 4})", text[start:end].strip())
        yield Claim([next(figures) if _HOLE in part else Run(part) for part in parts if part], is_sentence=True)


def stories_using(dataset: Dataset) -> QuerySet[Any]:
    """Return the published stories that rest on any version of a dataset, the newest first."""
    using = Work.objects.filter(versions__dataset=dataset).values("pk")
    return published_works(Story).filter(pk__in=using).order_by("-published_at", "-pk")


def cite_claims(dataset: Dataset) -> list[Citation]:
    """Lead from the page of a dataset to what is claimed with it, in one query."""
    url = reverse("lab:claims", args=[dataset.jurisdiction.slug, dataset.public_id])
    return [Citation(Story.PLURAL, _("Which claims use these data?"), url)] * stories_using(dataset).exists()
