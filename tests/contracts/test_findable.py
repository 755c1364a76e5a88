"""The site search finds each section, and whatever has a public page of its own or says with what it is found."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from types import SimpleNamespace
from typing import Any

import pytest
from django.apps import apps
from django.test import Client
from django.urls import NoReverseMatch
from django.utils import translation

from tequio.portal import cli
from tequio.portal.models import Findable
from tequio.portal.queries import destinations, findings, questions
from tequio.portal.queries.searching import answer_search
from tequio.web import navigation
from tests.house.sources import nobody

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

# Tables whose rows have a page and are no hit, by what leads to them.
FOUND_WITH = {
    "the words of its contribution": ("catalogue.want", "consultations.proposal"),
    "its dataset": ("catalogue.appraisal", "catalogue.series", "catalogue.version"),
    "its document": ("drafting.draft", "drafting.focusgroup"),
    "its body": ("forum.holder", "forum.seat"),
    "the call that it answers": ("forum.interest",),
    "its event": ("gatherings.table", "training.survey"),
    "its report": ("reports.edition",),
    "its commitment": (
        "plans.amendment",
        "tracking.filledformat",
        "tracking.formatevidence",
        "tracking.indicatorformat",
    ),
    "what cites it": ("copies.linkcopy", "files.file"),
    "the section that lists it": (
        "ark.continuation",
        "outreach.replytally",
        "people.judgingrule",
        "people.oversightline",
        "people.population",
        "people.privacynotice",
        "people.termday",
    ),
    "the ark that it came in, unless that was searched": ("ark.relic",),
    "nothing: it is one person's": ("questionnaires.response", "training.certificate"),
}


def _list_addresses(model: Any) -> Iterator[str]:
    for one in model._default_manager.all() if hasattr(model, "get_absolute_url") else ():
        with suppress(NoReverseMatch):  # a draft that has no number yet
            yield one.get_absolute_url().partition("#")[0]


def _is_public(url: str) -> bool:
    answer = Client().get(url)
    answer.getvalue()  # which closes a file
    return answer.status_code == 200


def test_each_kind_with_a_public_page_is_found(standing: SimpleNamespace) -> None:
    cli.rebuild_search()
    read = findings.documents(Findable.objects.values_list("urn", flat=True))
    found = {one.url.partition("#")[0] for one in read.values()}
    lost, excused = set(), {name for names in FOUND_WITH.values() for name in names}
    for model in apps.get_models():
        urls = sorted(set(_list_addresses(model)))
        if found.isdisjoint(urls) and any(map(_is_public, urls)):
            lost.add(model._meta.label_lower)

    nobody(f"{name}: call finding.add_rows in the slots.py of its app" for name in sorted(lost - excused))
    assert sorted(excused - lost) == []


def test_an_upgrade_adds_the_kinds_that_the_index_lacks(standing: SimpleNamespace) -> None:
    cli.rebuild_search()
    new = Findable.objects.filter(kind__in=("programme", "ruling", "succession", "observed-commitment", "bulletin"))
    whole, count = set(Findable.objects.values_list("urn", "subject")), new.count()
    assert len(set(new.values_list("kind"))) == 5
    new.delete()

    assert [cli.complete_index(), cli.complete_index()] == [count, 0]

    assert set(Findable.objects.values_list("urn", "subject")) == whole


@pytest.mark.parametrize("language", ["es", "en"])
def test_each_section_and_task_is_found_by_its_name(standing: SimpleNamespace, language: str) -> None:
    place, actor = standing.jurisdiction, standing.coordination
    with translation.override(language):
        named = [(one.title, one.locate(place)) for one in navigation.list_sections(place, with_empty=True)]
        named += [(one.label, one.locate(place.slug)) for one in navigation.MAIN_ENTRIES]
        named += [(one.title, one.link(place).url) for one in navigation.list_tasks(actor)]

        nobody(
            f"{title}: {url}"
            for title, url in named
            if url not in [one.url for one in answer_search(str(title), place=place, actor=actor).pages]
        )


def test_the_whole_site_leads_to_each_section(standing: SimpleNamespace) -> None:
    for one in navigation.list_sections(standing.jurisdiction, with_empty=True):
        found = {page.url for page in answer_search(str(one.title)).pages}

        assert found & {one.locate(standing.jurisdiction), one.site_route, one.route.partition("?")[0]}, one.route


def test_each_line_of_everyday_words_belongs_to_a_page(standing: SimpleNamespace) -> None:
    lines = questions.read_page_words()
    used = {page.order for page in destinations.list_pages(standing.jurisdiction, standing.coordination)}
    common = (questions.ANY_PAGE, questions.ANY_TASK)

    nobody(page for page, line in lines.items() if line["order"] not in used and page not in common)
    nobody(kind for line in lines.values() for kind in line["kinds"].split() if kind not in findings.kinds())
