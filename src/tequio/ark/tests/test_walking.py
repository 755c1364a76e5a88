"""The walk through a place, on a site of a few made-up answers…"""

from __future__ import annotations

import io
import json
from collections import defaultdict
from contextlib import nullcontext
from unittest.mock import Mock

import pytest
from django.http import HttpResponse, HttpResponseRedirect, JsonResponse

from tequio.ark import names
from tequio.ark.exports import bounds, data, front, pages
from tequio.ark.exports import walk as walking
from tequio.ark.exports.packing import Packer
from tequio.ark.exports.stranger import spell_address
from tequio.people.models import Jurisdiction
from tequio.tlog.note import Malformed

PLACE = Jurisdiction(slug="nl", public_id="a" * 10)


@pytest.fixture
def walk(tmp_path, monkeypatch):
    """A walk that is given each of its `answers` once; `read` returns what it packed."""

    def locate(name):
        return tmp_path / name.replace("/", " ")

    monkeypatch.setattr(walking, "PAUSES", (0,))
    monkeypatch.setattr(walking, "Stranger", lambda: Mock(ask=lambda one: nullcontext(made.answers[one].pop(0))))
    made = walking.Walk(PLACE, Packer(lambda name, _size: locate(name).open("wb"), tmp_path), io.BytesIO(), Mock())
    made.read = lambda name: locate(name).read_text()
    return made


def page(middle):
    return f"<html><head><title>Uno · Sitio</title></head><body><main>{middle}</main></body></html>".encode()


def test_follows_its_own_pages_and_one_filter():
    expected = {
        ("/nl/buscar/", "/"): "needs-server",
        ("/nl/capas/", "/"): "needs-server",
        ("/nl/api/action/tag_list", "/"): "needs-server",
        ("/api/v1/plans", "/"): "needs-server",
        ("/bitacora/checkpoint", "/"): "repeated",
        ("/nlx/", "/"): "elsewhere",
        ("/registro/?lugar=bbbbbbbbbb", "/"): "elsewhere",
        ("/registro/?antes=9&lugar=aaaaaaaaaa", "/?a=1"): None,
        ("/nl/?a=1", "/nl/"): None,
        ("/nl/?a=1&page=2", "/nl/?a=1"): None,
        ("/nl/?a=2", "/nl/?a=1"): "filter",
        ("/nl/?sort=a", "/nl/"): "filter",
        ("/nl/datos/?theme=envi", "/nl/"): "filter",
        ("/nl/datos/?institution=a", "/nl/"): None,
    }
    assert {link: bounds.judge_address(*link, PLACE) for link in expected} == expected
    narrowed = {"/": "/nl/", "/registro/": "/registro/?lugar=aaaaaaaaaa", "/registro/?a=1": "/registro/?a=1"}
    assert {one: bounds.narrow_to_place(one, PLACE) for one in narrowed} == narrowed
    spelled = {" ñ/?b=1&page=1&a=2#x": "/nl/%C3%B1/?a=2&b=1", "?page=2": "/nl/?page=2", "https://otro.example/": ""}
    assert {one: spell_address(one, "/nl/") for one in spelled} == spelled


def test_asks_again_follows_moves_and_says_why_it_lacks_the_rest(walk):
    statuses = {"busy": (429, 200), "away": (202, 503), "broken": (500,), "gone": (410,), "post": (405,)}
    answers = {name: [HttpResponse(page("Hola"), status=one) for one in some] for name, some in statuses.items()}
    moves = {"older": "old", "old": "busy", "lost": "gone", "out": "https://otro.example/"}
    answers |= {name: [HttpResponseRedirect(to)] for name, to in moves.items()}
    answers["form"] = [HttpResponse("<main class='one-form'>Nombre</main>")]
    answers[""] = [HttpResponse(page("".join(f"<a href='{one}'>a</a>" for one in (*answers, "/son/"))))]
    walk.answers = {f"/nl/{name}": some for name, some in answers.items()}
    walk.add("/")
    walk.ask_all()
    assert walk.kept.keys() == {"/nl/", "/nl/busy", "/nl/old", "/nl/older"}
    assert {one.removeprefix("/nl/"): why for one, why in walk.omitted.items()} == {
        **dict.fromkeys(("away", "broken"), "failed"),
        **dict.fromkeys(("gone", "lost"), "not-public"),
        **dict.fromkeys(("post", "form"), "needs-server"),
        **dict.fromkeys(("out", "/son/"), "elsewhere"),
    }
    found = map(walk.find_file, ("/nl/older", "/nl/gone", "https://otro.example/", "/nl/buscar/?q=a", "/nl/arca/"))
    assert list(found) == [names.name_page("/nl/busy"), "", None, f"{names.SEARCH}?q=a", names.FRONT]
    assert list(walk.pack_pages("<p>Arca</p>"))[1] == ("/nl/busy", "Uno", "Hola")
    assert "<body><p>Arca</p>" in walk.read(names.name_page("/nl/busy"))


def test_keeps_the_same_bytes_once_and_what_a_style_sheet_names(walk, settings):
    static, named = settings.STATIC_URL, {"Content-Disposition": 'attachment; filename="Año 1.HTML"'}
    walk.answers = {one: [HttpResponse("abc", headers=named)] for one in ("/nl/a", "/nl/b", f"{static}b.woff2")}
    walk.answers[f"{static}a.css"] = [HttpResponse("url(b.woff2)", "text/css")]
    for one in ("/nl/a", "/nl/b", f"{static}a.css"):
        walk.add(one)
    walk.ask_all()
    walk.packer.put("index.html", b"beside the payload")
    assert list(walk.packer.payload) == ["data/a/ba/ano-1-7816bf8f01cfea4141.html", "data/e/a.css", "data/e/b.woff2"]
    assert (walk.packer.size, walk.kept["/nl/b"].name) == (3 + 12 + 3, "Año 1.HTML")
    for name in ("index.html", "nul.txt", "a" * 141):
        with pytest.raises(ValueError, match="one more file"):
            walk.packer.put(name, b"")
    assert names.is_portable("a" * 140)
    with pytest.raises(Malformed, match="line 2"):
        names.read_manifest(names.write_manifest({"a": "a" * 64}) * 2)


def test_takes_of_each_list_the_rows_of_its_place_and_what_they_lead_to(walk, site, settings, monkeypatch):
    shown = [Mock(where="notes", text=None), Mock(where="plans", text=Mock(at="{url}.json"))]
    monkeypatch.setattr(data, "BY_NAME", {"fact": Mock(shown=shown)})
    routes = {"notes": [], "plans": [{"name": "jurisdiction"}], "plans/{id}": []}
    paths = {f"/api/v1/{name}": {"get": {"parameters": some}} for name, some in routes.items()}
    own = [{"about": "plan"}, {"place": PLACE.urn}, {"url": f"{settings.BASE_URL}/nl/nota/"}]
    others, limit = [{"parent": PLACE.urn}, {"url": f"{settings.BASE_URL}/son/"}], f"?limit={data.MOST_PER_PAGE}"
    plans = {"items": [{"urn": "plan", "url": "/nl/plan/"}], "next": "/more"}
    walk.add, walk.answers = (
        Mock(),
        {
            "/api/v1/openapi.json": [JsonResponse({"paths": paths})],
            f"/api/v1/plans{limit}&jurisdiction={PLACE.public_id}": [JsonResponse(plans)],
            "/more": [HttpResponse(status=500)],
            f"/api/v1/notes{limit}": [JsonResponse({"items": own + others, "next": None})],
        },
    )
    data.pack_lists(walk)
    assert list(map(json.loads, walk.read("data/api/notes.ndjson").splitlines())) == own
    assert [one.args[0] for one in walk.add.call_args_list] == ["/nl/plan/", "/nl/plan.json", own[2]["url"]]
    assert walk.omitted == {"/more": "failed"}


def test_searches_its_own_pages_without_their_filters(walk, monkeypatch):
    monkeypatch.setattr(front, "_PART", 4)
    addresses, sections = ("/nl/a/", "/nl/a/?x=1", "/registro/", "/nl/a/?page=2", "/nl/b/"), defaultdict(list)
    walk.kept = {one: walking.Kept(one, "") for one in addresses}
    parts = front._cut_texts(walk, [(one, "Uno", "Hola") for one in addresses], sections)
    assert [[one[0] for one in part] for part in parts] == [["/nl/a/", "/nl/a/?page=2"], ["/nl/b/"]]
    assert sections == {"a": [("/nl/a/", "Uno")], "b": [("/nl/b/", "Uno")]}


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("<script>a</script><noscript><b hx-get='/'>b</b></noscript>", "<b>b</b></main>"),
        ("<form id='f' action='/'><input><figure>a</figure></form>", '<div id="f"><figure>a</figure></div>'),
        ("<form id='f' method='post'><label>a</label></form>", '<p class="small muted" id="f">'),
        ("<details><summary>a</summary><form><label>b</label></form></details><form method='post'></form>", "</main>"),
        ("<details><form></form>a</details>", "<details>a</details>"),
        ("<a href='/a#b'></a><a href='/'></a>", '<a href="../../p/a.html#b"></a><a href="../../../index.html">'),
        ("<a href='#b'></a><a href='//otro.example'></a>", '<a href="#b"></a><a href="//otro.example">'),
        ("<img src='//otro.example'><a class='btn' href='/x'>a</a><a href='/x'>b</a>", "<span title="),
        ("<ul class='tabs'><li><a href='/x'>a</a></li></ul>", '<ul class="tabs"></ul>'),
    ],
)
def test_leaves_of_a_page_what_is_read_without_a_server(before, after):
    tree, files = pages.read_page(page(before)), {"/a#b": "data/p/a.html", "/": names.FRONT, "//otro.example": None}
    pages.still_page(tree)
    pages.relink_page(tree, lambda link: files.get(link, ""), "<p>Arca</p>")
    assert f"<main>{after}" in pages.write_page(tree).decode()
    assert tree.xpath("//meta/@content") == [pages.CONTENT_POLICY]
