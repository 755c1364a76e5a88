"""Stories among the works of the lab, and on the pages of their datasets."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.queries.citing import citers
from tequio.copies.queries import Citation, citations
from tequio.lab.lists import Shelf, shelves
from tequio.lab.queries import published_works
from tequio.lab.stories.answering import draft_story, read_story, write_story
from tequio.lab.stories.marks import list_addresses
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries.claims import cite_claims

_SHELF = Shelf(
    Story,
    reads=read_story,
    template="lab/stories/story.html",
    lede=_("Texts in which each number leads to the data that it comes from."),
    new=_("Write a story"),
    drafts=draft_story,
    changes=write_story,
)


def fill() -> None:
    """Speak in the slots below."""
    shelves.add(lambda: _SHELF)
    citers.add(cite_claims)
    citations.add(lambda: [Citation(published_works(Story).filter(text__contains="://"), "text", read=list_addresses)])
