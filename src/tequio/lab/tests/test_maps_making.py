"""A map is made of layers, says what they show, and loses at once those that are taken back."""

from __future__ import annotations

from datetime import timedelta
from hashlib import sha256
from io import BytesIO
from pathlib import Path

import pikepdf
import pytest
import typst
from lxml import etree

from tequio import web
from tequio.catalogue.actions.versions import withdraw_version
from tequio.catalogue.tests import worlds as catalogue
from tequio.files.models import Blob
from tequio.jobs.worker import drain
from tequio.kit.policy import Refused
from tequio.lab import actions
from tequio.lab.maps import queries, tasks, vocab
from tequio.lab.maps.models import Map, Reading
from tequio.lab.tests import worlds, worlds_maps
from tequio.lab.tests.worlds_maps import CREDITED, NEIGHBOURHOODS
from tequio.lab.tests.worlds_servers import WELLS, collect, serve_maps
from tests.browser import axe, overflow

pytestmark = pytest.mark.django_db
NEW = "/nl/laboratorio/crear/mapa/"


@pytest.fixture
def world(at, settings):
    settings.SECOND_FACTOR_REQUIRED = False
    made = worlds.build(at)
    made.version = worlds_maps.publish_neighbourhoods(made, at)
    return made


def send(shown, typed=(), **more):
    """Send the form of a page as it stands, with some changes."""
    held = {one.name: one.value() for one in shown.context["form"] if one.value() not in (None, False) or one.is_hidden}
    return shown.client.post(shown.wsgi_request.get_full_path(), held | dict(typed) | more, follow=True)


def publish_both(world, at, features=WELLS, **style):
    work, by = worlds.draft(world, at, Map, title="Colonias y pozos"), {"actor": world.coordination, "at": at}
    reading = worlds_maps.keep_copy(work, world.coordination, at, features)
    below, above = queries.pin_reading(reading, [queries.pin_version(world.version)])
    actions.WORKFLOW.change(item=work, values={"layers": [below, above | CREDITED | style]}, **by)
    return actions.WORKFLOW.publish(item=work, **by)


@pytest.mark.slow
@pytest.mark.postgres
def test_layers_are_tried_ordered_renewed_and_removed_before_anything_is_saved(world, at) -> None:
    shown = worlds.browse(world.citizen).get(NEW, {"datos": world.version.dataset.public_id})
    shown = send(shown, added=world.version.public_id, summary="A medias", then="try")
    assert "necesitan una columna de cantidades" in send(shown, {"1-column": "sector"}, then="try").text
    newer = catalogue.publish(world, world.version.dataset, at, worlds_maps.write_neighbourhoods(NEIGHBOURHOODS[:2]))

    shown = send(shown, {"2-style": "outline", "2-position": 1, "2-renews": "on"}, then="try")

    assert ([one.layer.rows for one in shown.context["drawn"].layers], Map.objects.count()) == ([2, 4], 0)
    send(shown, {"2-position": 0, "2-title": ""}, title="Contornos")
    work = Map.objects.get()
    assert ([one["style"] for one in work.layers], work.summary, work.versions.get()) == (
        ["outline"],
        "A medias",
        newer,
    )
    assert send(shown, {"shown": "otro"}).status_code == 400
    for layers in ([], work.layers * 7):
        with pytest.raises(Refused, match="capa"):
            worlds.publish(world, at, Map, title="Otro", layers=layers)


def test_each_style_has_its_legend_and_its_words(world, django_assert_num_queries) -> None:
    pinned = queries.pin_version(world.version)
    maps = [Map(layers=[pinned | style]) for style in ({}, {"style": "category", "column": "sector"})]

    ranges, kinds = queries.draw_maps(maps)

    tones = {one["name"]: one["tone"] for one in ranges.layers[0].drawing["paths"] if "d" in one}
    assert (tones["El Nogal, 24"], tones["Ébano Alto, 6"], len(set(tones.values()))) == ("tone-5", "tone-3", 4)
    assert ranges.alt.endswith("Lo más alto: El Nogal, 24. Lo más bajo: Ébano Alto, 6.")
    assert "4 lugares. sector: Norte (2), Centro (1), " in kinds.alt
    with django_assert_num_queries(3):
        queries.draw_maps(maps * 10)


@pytest.mark.slow
def test_areas_as_the_census_writes_them_are_named_and_toned_by_their_amounts(world, at) -> None:
    areas = [
        {"geometry": worlds_maps.make_square(n), "properties": {"CVEGEO": f"1900{n}", "NOMGEO": f"Z{n}", "POB": one}}
        for n, one in enumerate(["1200", "*", "N/D", "3", "3", 100 / 3])
    ]
    world.version.dataset.source = "Censo inventado."
    world.version.dataset.save()

    (drawn,) = queries.draw_maps([publish_both(world, at, areas, style="size", column="POB")])

    by_tone = {one["tone"]: (one["text"], one["count"]) for one in drawn.layers[1].legend}
    assert list(by_tone.values()) == [("3", 2), ("33.33", 1), ("1,200", 1), ("(sin dato)", 2)]
    assert drawn.alt.endswith("Lo más alto: Z0, 1,200. Lo más bajo: 3, en 2 lugares.")
    assert drawn.sources[0].endswith("Censo inventado.")


@pytest.mark.slow
def test_points_and_their_legend_reach_a_pdf(world, at) -> None:
    (drawn,) = queries.draw_maps([publish_both(world, at, hue="green")])

    pdf = typst.compile(b"#image(bytes(sys.inputs.svg))", sys_inputs={"svg": drawn.svg}, ignore_system_fonts=True)

    with pikepdf.open(BytesIO(pdf)) as opened:
        widths = [one.operands[0] for one in pikepdf.parse_content_stream(opened.pages[0], "w")]
    assert widths.count(10) == len(WELLS) + 1


def test_the_sheet_has_the_colours_of_the_files() -> None:
    sheet = (Path(web.__file__).parent / "css/map.css").read_text()

    assert [name for name, colour in vocab.HUES.items() if f"--hue-{name}: {colour}" not in sheet] == ["ink"]
    assert f"g.layer-{vocab.MOST_LAYERS} " in sheet


@pytest.mark.slow
def test_tables_are_searched_and_paged_and_what_a_server_wrote_stays_text(world, at, client) -> None:
    many = [WELLS[0] | {"properties": {"pozo": f"=<b>Peñón {n}", "litros": n}} for n in range(20)]
    work = publish_both(world, at, many, style="size", column="litros")

    assert [one["width"] for one in queries.draw_maps([work])[0].layers[1].legend] == [7, 11, 16, 22, 30]

    def names(**asked):
        return [row[0][1] for row in client.get(work.get_absolute_url(), asked).context["rows"]]

    assert (names(q="norte"), names(q="EBANO", capa="x", page="9")) == (["Los Sauces", "Ébano Alto"], ["Ébano Alto"])
    assert (names(capa=2, q="penon 17"), len(names(capa=2, page=2)), names(q="y " * 200)) == (["=<b>Peñón 17"], 5, [])
    assert "<b>Pe" not in client.get(work.get_absolute_url(), {"capa": 2}).text
    words = "".join(etree.fromstring(client.get(work.address("map_drawing")).content).itertext())
    assert all(one in words for one in ("=<b>Peñón 3", "Instituto de Ejemplo", "CC BY 4.0", "mapas.example"))
    table = f"{work.get_absolute_url()}capas/{work.layers[1]['reading']}.csv"
    assert "'=<b>Peñón 3" in client.get(table).text
    assert client.get(table, {"formato": "xlsx"}).content.startswith(b"PK")


@pytest.mark.postgres
def test_a_neighbour_brings_a_layer_publishes_it_and_reads_it_again(world, at, client) -> None:
    author = worlds.browse(world.citizen)
    shown = send(author.get(NEW), title="Pozos", then="server")
    work = Map.objects.get()

    def finish():
        drain()
        asked = {"lectura": Reading.objects.latest("pk").public_id}
        file = f"{work.get_absolute_url()}capas/{asked['lectura']}.geojson"
        return author.get(work.address("map_server"), asked), author.get(work.address("change_work"), asked), file

    with serve_maps() as server:
        listed = [{"id": one, "links": [{"rel": "items", "href": f"/{one}"}]} for one in ("pozos", "presas")]
        server.pages = {"/c": {"collections": listed}, "/pozos": collect()}
        assert "sería pública" in send(shown, url=f"{server.url}/c?api_key=1").text
        assert (send(shown, url=f"{server.url}/otra")["Refresh"], server.asked) == ("3", [])
        assert "HTTP 404" in (shown := finish()[0]).text
        send(shown, url=f"{server.url}/c")
        send(finish()[0], name="pozos")
        shown, editor, first = finish()
        assert set(send(editor).context["form"].errors) == {"1-source", "1-licence"}
        send(editor, {"1-source": "Instituto de Ejemplo", "1-licence": "cc0-1.0", "1-style": "size"})
        assert client.get(first).status_code == 404
        actions.send_work(work=work, actor=world.citizen, at=at)
        work = actions.WORKFLOW.publish(item=work, actor=world.coordination, at=at)
        assert sha256(client.get(first).content).hexdigest() in work.write_text()[0]
        server.pages["/pozos"] = collect(WELLS[:3])
        send(shown)
        _shown, editor, second = finish()

    send(editor, reason="Cerraron dos pozos.")
    assert [one.get(second).status_code for one in (client, author)] == [404, 200]
    assert "5 lugares" in client.get(work.get_absolute_url()).text
    (layer,) = actions.WORKFLOW.publish(item=work, actor=world.coordination, at=at).layers
    assert (layer["style"], client.get(second).json()["features"]) == ("size", WELLS[:3])
    Reading.objects.update(at=at - timedelta(days=8))
    tasks.remove_spare_readings.call()
    assert sorted(Reading.objects.values_list("places", flat=True)) == [3, 5]  # a story may show the first


def test_what_is_withdrawn_leaves_every_map(world, at, client) -> None:
    work, by = publish_both(world, at), {"actor": world.coordination, "at": at}
    fork = actions.WORKFLOW.draft(kind=Map, jurisdiction=world.jurisdiction, values={}, origin=work, **by)
    actions.WORKFLOW.publish(item=fork, **by)
    page = fork.get_absolute_url()
    addresses = (page, fork.address("map_drawing"), f"{page}capas/{work.layers[1]['reading']}.geojson")

    def find(word):
        return [word in client.get(one).text for one in addresses]

    assert find("Nogal") == [True, True, False]
    withdraw_version(version=world.version, reason="Tenía errores.", actor=world.liaison, at=at)
    assert (find("Nogal"), find("Pozo 1")) == ([False] * 3, [True] * 3)
    actions.WORKFLOW.withdraw(item=work, reason="No había permiso.", **by)
    assert (find("Pozo 1"), find("ya no se muestra")[0]) == ([False] * 3, True)
    tasks.remove_spare_readings.call()
    assert not Blob.objects.filter(pk=work.layers[1]["sha256"]).exists()


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
def test_the_keyboard_reads_the_uppermost_layer_that_is_shown(visit, world, at) -> None:
    middle = WELLS[0] | {"geometry": {"type": "Point", "coordinates": [-100.36, 25.61]}}
    page = visit(publish_both(world, at, [middle], style="category", column="pozo").get_absolute_url())
    assert (axe(page), overflow(page)) == ([], 0)
    page.get_by_role("checkbox", name="Parques").uncheck()
    assert not page.locator("g.layer-2").is_visible()

    page.get_by_role("button", name="Abrir el mapa interactivo").press("Enter")
    page.get_by_text("Toca un lugar").wait_for()
    page.locator("canvas").press("Enter")

    assert "Norte" in page.locator(".maplibregl-popup-content").inner_text()
    page.get_by_role("checkbox", name="Parques").check()
    page.wait_for_function("""() => {
        document.querySelector("canvas").dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
        return document.querySelector(".maplibregl-popup-content").textContent.includes("Pozo 1");
    }""")
