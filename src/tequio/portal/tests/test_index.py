"""The index by itself, over a few things: order, pages, places, slips and erasure."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace

import pytest
from django.db import connection, transaction
from django.utils import translation
from django.utils.translation import gettext_lazy

from tequio.files.events import FileForgotten
from tequio.kit.actor import SYSTEM
from tequio.kit.finding import Document, Source, sources
from tequio.portal import index, reactions, spelling
from tequio.portal.models import Findable, Spelling
from tequio.portal.queries import findings, forgiving, sitemaps
from tequio.portal.queries.forgiving import find_forgiving
from tequio.record import queries as record
from tequio.record.actions import audit

THINGS = (
    ("plan", "Obras", "agua potable"),
    ("plan", "Agua limpia", ""),
    ("commitment", "Agua en hospitales", "vigilar presupuesto"),
    ("commitment", "Agua en calles", "presupuesto"),
    ("evidence", "Mapa", "agua"),
)


@pytest.fixture
def things(country, monkeypatch):
    """The public things by urn, all indexed; the first is of Sonora."""
    public = {}
    for n, (kind, title, text) in enumerate(THINGS):
        urn, place = record.urn(kind, str(n) * 10), country.gto if n else country.sonora
        public[urn] = Document(urn, kind, urn, title, text, f"/{n}", place.pk)
    kinds = {"plan": ("Planes", 1), "commitment": ("Compromisos", 2), "evidence": ("Evidencias", 3)}
    source = Source(kinds, lambda urns: [public[one] for one in urns if one in public], lambda one: [one], public.keys)
    monkeypatch.setattr(sources, "_fillers", [lambda: source])
    monkeypatch.setattr(index, "BATCH", 2)
    assert index.rebuild() == 5
    return public


def hits(text, **narrowed):
    return "".join(row.document.url[1] for row in find_forgiving(text, **narrowed).rows)


def test_the_index_is_in_the_sites_language_whoever_makes_it(things):
    urn = next(iter(things))
    things[urn] = replace(things[urn], text=gettext_lazy("Commitments"))

    with translation.override("en"):
        index.rebuild()

    assert (hits("compromisos"), hits("commitments")) == ("0", "")


def test_hits_come_by_title_rank_and_newness_in_pages(country, things, monkeypatch, client):
    assert [hits("agua"), hits("agua", kind="plan"), hits("agua", place=country.sonora)] == ["13204", "10", "0"]
    assert [one.url for one in findings.newest_documents(country.gto, 9)] == ["/3", "/2", "/1"]
    monkeypatch.setattr(findings, "PER_PAGE", 2)
    monkeypatch.setattr(findings, "MOST", 5)
    said = client.get("/buscar.json", {"q": "agua", "page": 2}).json()
    assert [one["url"][-1] for one in said["results"]] == ["2", "0"]
    assert [said[name] for name in ("count", "page", "pages", "is_more")] == [5, 2, 3, True]
    assert findings.find("agua", kind="plan").count == 2


def test_slips_are_forgiven_and_the_most_words_that_stand_together_are_kept(country, things, monkeypatch):
    meant = dict.fromkeys(("presupesto", "presupuetso", "presupuesro", "presupuersto"), "presupuesto")
    meant |= {
        "bijilar": "vigilar",
        "ospitalez": "hospitales",
        "cayes": "calles",
        "obrts": "obras",
        "mpaa": "mapa",
        "mxpa": "",
    }
    meant |= {"mapa presupuesto": "mapa", "mapa vigilar presupuesto": "vigilar presupuesto", "cayes vigilsr": "calles"}
    assert {typed: find_forgiving(typed).instead for typed in meant} == meant
    assert find_forgiving("tapar cayes").left_out == ["tapar"]
    assert [hits("ahgua", kind="plan"), hits("ahgua", place=country.sonora), hits("ahgua", start=4)] == ["10", "0", "4"]
    assert [spelling.may_be_misspelt("a" * n) for n in (2, 3, 24, 25)] == [False, True, True, False]
    monkeypatch.setattr(forgiving, "COMMON", 2)
    assert [find_forgiving(one).instead for one in ("mpaa agua", "mpaa presupuesto")] == ["mapa agua", "mapa"]


def test_what_is_erased_leaves_no_word_and_takes_no_other_along(things):
    first, second = list(things)[2:4]
    del things[first], things[second]
    assert not find_forgiving("ospitalez").instead
    words = Spelling.objects.filter(word__in=["hospitales", "calles", "agua"]).values_list("word", flat=True)
    index.forget_things([first])
    assert set(words.all()) == {"calles", "agua"}
    reactions.forget_words(SimpleNamespace(subject=second, data={}))
    assert (set(words.all()), Findable.objects.count()) == ({"agua"}, 3)


def watch_reading(monkeypatch, meanwhile=lambda: None):
    """Return the list that gets, for each reading of things, how many transactions the index has open."""
    depths, usual, read = [], len(connection.atomic_blocks), findings.documents

    def documents(urns):
        depths.append(len(connection.atomic_blocks) - usual)
        found = read(urns)
        meanwhile()
        return found

    monkeypatch.setattr(findings, "documents", documents)
    return depths


def test_things_are_read_while_others_may_write(things, monkeypatch):
    depths = watch_reading(monkeypatch)

    assert (index.refresh_subject(next(iter(things))), index.refresh()) == (1, 5)
    assert depths == [0, 0, 0, 0]


def test_what_is_erased_while_it_is_read_does_not_come_back(things, monkeypatch, at):
    erased = next(iter(things))

    def erase():
        things.pop(erased, None)
        with transaction.atomic():
            audit(FileForgotten(tenant=erased, subject=erased), actor=SYSTEM, at=at)

    depths = watch_reading(monkeypatch, erase)

    assert index.refresh_subject(erased) == 0
    assert not Findable.objects.filter(urn=erased).exists()
    assert depths == [0, 0, 1]


def test_the_map_of_the_site_has_each_page_in_one_part(things, monkeypatch):
    monkeypatch.setattr(sitemaps, "PER_PART", 3)
    assert [[url for url, _at in sitemaps.part(n)] for n in sitemaps.parts()] == [["/0", "/1", "/2"], ["/3"]]
    Findable.objects.all().delete()
    assert (list(sitemaps.parts()), sitemaps.part(1), sitemaps.part(2)) == ([1], [], None)
