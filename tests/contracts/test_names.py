"""On every page that a stranger may open, the name of a listed institution leads to the page of its word."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from types import SimpleNamespace

import pytest
from django.db import transaction
from django.test import Client
from lxml import html

from tequio.people.models import Institution, Office
from tests.contracts.test_pages import ROWS, asked
from tests.house.sources import nobody

pytestmark = pytest.mark.slow

# Where a name may stand as words, each with its reason.
UNLINKED = {
    "ancestor::a": "it is a link already, or part of the title of something else",
    "ancestor::select or ancestor::datalist or ancestor::label or ancestor::textarea": "a form holds no links",
    "ancestor::summary or ancestor::button": "a control holds no other",
    "ancestor::svg or ancestor::*[@class='unseen']": "a drawing or a screen reader says again what stands beside it",
    "ancestor::pre or ancestor::code": "the signed bytes of the record are shown as they are",
    "ancestor::*[@class='fact']": "a sentence of the record; who acted stands beneath it, with its link",
    "ancestor::*[@class='prose']": "what people wrote stays as they wrote it",
    "ancestor::*[@class='act' or @class='official-letter' or @class='signatures']": "a signed paper keeps its words",
    "ancestor::*[@class='report' or @class='report stack']": "and so does a version of a report",
    "ancestor::*[contains(@class, 'letter-stamp')]": "so does the stamp on a letter",
    "contains(., '?')": "the wording of a question, into which a format sets the name",
}
LEFT_OUT = {
    "portal:card": "a card stands in other sites as its picture does, with one link: to the page that has the names",
    "portal:summary": "so does a summary, which is a longer card",
    "web:gallery": "its examples are invented words, which happen to be those of the world",
    "forum:live": "it tells seats in the frozen words of that day, as the act does; its body's page has the links",
    "formalities:letters": "a sender is what a letter says, word for word",
    "plans:review": "it shows the frozen text of a draft, which reaches nothing of today's tables",
}
PUBLIC = [row for row in ROWS if row["method"] == "GET" and row["anonymous"] == "200" and row["name"] not in LEFT_OUT]


def find_unlinked(page: bytes, names: Iterable[str]) -> Iterator[str]:
    """Yield the words of a page in which one of some names stands without a link."""
    named = re.compile(rf"\b(?:{'|'.join(map(re.escape, names))})\b")
    for text in html.fromstring(page.decode()).xpath(f"//main//text()[not({' or '.join(UNLINKED)})]"):
        if named.search(said := " ".join(text.split())):
            yield said


@pytest.mark.django_db
@pytest.mark.one_database
@pytest.mark.soak
def test_no_public_page_names_an_institution_without_leading_to_it(standing: SimpleNamespace) -> None:
    bodies = list(Institution.objects.listed().select_related("jurisdiction"))
    titles = list(Office.objects.values_list("title", flat=True))
    found, read = set(), 0
    for row in PUBLIC:
        url, sent = asked(row, standing)
        if not url.endswith("/"):  # a file, or an answer for programs
            continue
        with transaction.atomic():
            answer = Client().get(url, sent)
            transaction.set_rollback(True)
        if answer.streaming:
            b"".join(answer)  # type: ignore[arg-type]
        elif answer.get("Content-Type", "").startswith("text/html"):
            read += 1
            own = [one.name for one in bodies if one.get_absolute_url() == url]  # a page does not lead to itself
            names = [name for name in (*(one.name for one in bodies), *titles) if not any(it in name for it in own)]
            found |= {f"{row['name']}: {said[:140]}" for said in find_unlinked(answer.content, names)}

    assert read > 80
    nobody(sorted(found))


def test_a_name_without_its_link_is_found() -> None:
    page = "<main><p>Revisó <a href='/c'>Cultura</a>; entregó Cultura.</p><select><option>Cultura</select></main>"

    assert list(find_unlinked(page.encode(), ["Cultura"])) == ["; entregó Cultura."]
