"""The page of a dataset shows its map and its main quantity at once."""

from __future__ import annotations

import re

import pytest
from django.test import Client

from tequio.catalogue.models import Column
from tequio.catalogue.reading.queries.quantities import choose_quantity
from tequio.kit import clock
from tequio.lab.charts.queries import choices, draw_figure
from tequio.lab.charts.queries.glance import draw_glance
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import read_wish
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds_running import running

NATIONAL = """ENTIDAD,MUN,NOM_MUN,año,POBTOT,es_total
0,0,República Mexicana,2020,1000,true
1,1,Aguascalientes,2020,400,false
19,31,Juárez,2020,30,false
19,39,Monterrey,2020,200,false
19,39,Monterrey,2010,150,false
8,37,Juárez,2020,300,false
8,37,Juárez,2020,300,true
8,19,Chihuahua,2020,61,false
8,999,No especificado,2020,9,false
"""


@pytest.fixture
def world(db, at):
    world = running(at)
    with clock.frozen(at):
        yield world


def read_table(html):
    return re.findall(r'<td>([^<]*)</td><td class="r">([^<]*)</td>', html)


@pytest.mark.slow
def test_a_national_table_is_drawn_by_its_keys_without_totals_and_can_be_cut_to_a_state(world, at):
    version = worlds.publish_data(world, at, NATIONAL)
    page = Client().get(version.dataset.get_absolute_url(), {"estado": "08"}).text
    states, ranking = draw_glance(version, "<b>")["figures"]

    assert re.findall(r'<option value="(\d\d)"', page) == ["19", "00", "01", "08"]
    assert read_table(page) == [("Juárez", "300"), ("Chihuahua", "61")] * 2
    assert ('class="plot-map"' in page, "1 fila no aparece" in page) == (True, True)
    assert read_table(states.table) == [("Aguascalientes", "400"), ("Chihuahua", "361"), ("Nuevo León", "230")]
    assert (states.shape, ranking.title) == ("mapa", "Población total por municipio, donde año es 2020")
    assert read_table(ranking.table)[1::3] == [("Juárez, Chih.", "300"), ("Juárez, NL", "30")]
    buttons = re.findall(r'/datos\.([\w.]*csv)" rel="nofollow">([^<]*)<', page)
    assert buttons[:2] == [("excel.csv", "CSV"), ("csv", "CSV exacto")]
    assert version.columns.get(name="POBTOT").summary["most"] == "400"
    clicked = draw_figure(Asking(version, "agrupar=NOM_MUN&medir=POBTOT.suma"))
    assert dict(read_table(clicked.table)).keys().isdisjoint({"República Mexicana"})
    assert all("Quedan fuera las filas que son totales" in one for one in (page, clicked.plot))
    assert "WHERE NOT es_total" in Client().get(Asking(version).address("lab:ask")).text


def test_the_maker_begins_with_the_keys_and_shows_their_names(world, at):
    version = worlds.publish_data(world, at, 'CVEGEO,NOM_MUN,viviendas\n1001,Ags.,5\n1002,"Asientos, R. de",7\n')
    wish = choices.complete_wish(version, read_wish(Asking(version, ""), list(version.columns.all())))

    figure = draw_figure(choices.ask_wish(version, wish), "mapa")

    assert (figure.title, figure.shape) == ("Suma de viviendas por municipio", "mapa")
    assert read_table(figure.table) == [("Asientos", "7"), ("Aguascalientes", "5")]


def test_two_spellings_of_one_place_do_not_give_its_name_two_figures(world, at):
    text = "estado,municipio,viviendas\nYucatán,MERIDA,5\nYucatán,MÉRIDA,7\nCampeche,Carmen,3\n"
    version = worlds.publish_data(world, at, text)

    table = draw_figure(Asking(version, "agrupar=estado&agrupar=municipio&medir=viviendas.suma")).table

    assert ("MERIDA" in table, "MÉRIDA" in table, "Mérida, Yuc." in table) == (True, True, False)


NL = [("Monterrey", "7"), ("Apodaca", "5")]


@pytest.mark.parametrize(
    ("text", "shape", "rows"),
    [
        ("cve_loc,casos\n190390001,3\n190390002,4\n190060001,5", "mapa", NL),
        ("id_estado,tema,casos\n1,Agua,7\n2,Luz,5", "barras", [("Agua", "7"), ("Luz", "5")]),
        *(
            pytest.param(*one, marks=pytest.mark.soak)
            for one in (
                ("cve_mun,casos\n19039,7\n19006,5\n19000,12", "mapa", NL),
                ("CVE_ENT,CVE_MUN,casos\n19,039,7\n19,006,5", "mapa", NL),
                ("clave,nombre,casos\n19 039,Monterrey,7\n19 006,Apodaca,5", "mapa", NL),
                ("id_municipio,municipio,casos\n1,MONTERREY,7\n2,APODACA,5", "mapa", NL),
                ("cve_mun,tasa\n19039,6.5\n19039,7.5\n19006,5.0", "mapa", NL),
                ('municipio,casos\n"Aldamas, Los",7\nApodaca,5', "mapa", [("Los Aldamas", "7"), NL[1]]),
                (
                    "municipio,tema,casos\nMonterrey,Agua,3\n,Luz,2\n,Agua,1\nApodaca,Luz,3\n,Agua,3",
                    "barras",
                    [("Agua", "7"), ("Luz", "5")],
                ),
                ("estado,casos\nQUERETARO ARTEAGA,7\nSONORA,5", "mapa", [("Querétaro", "7"), ("Sonora", "5")]),
                ("cve_ent,casos\n9,7\n15,5", "mapa", [("Ciudad de México", "7"), ("Estado de México", "5")]),
                ("clave,concepto,monto\n1001,Agua,7\n1002,Luz,5", "barras", [("Agua", "7"), ("Luz", "5")]),
                ("tema,moneda,monto\nAgua,MXN,7\nLuz,MXN,5\nLuz,USD,9", "barras", [("Agua", "7"), ("Luz", "5")]),
                ("folio,tema\nA1,Agua\nA2,Agua\nA3,Luz", "barras", [("Agua", "2"), ("Luz", "1")]),
                ("municipio,enero,febrero\nMonterrey,3,4\nApodaca,5,0", "mapa", NL),
            )
        ),
    ],
)
def test_keys_are_known_in_each_way_of_writing_them_and_other_numbers_are_none(world, at, text, shape, rows):
    first = draw_glance(worlds.publish_data(world, at, text + "\n"), "")["figures"][0]
    assert (first.shape, read_table(first.table)) == (shape, rows)


@pytest.mark.parametrize(
    ("name", "least", "most", "adds_up"),
    [
        *((one, "3", "5000", True) for one in ("Importe", "POB_TOT", "Número de personas", "arboles")),
        *((one, "3", "5000", False) for one in ("Tasa de robos", "% Población", "Índice", "precio_unitario")),
        *((one, "3", "5000", None) for one in ("CVE_LOC", "No. de contrato", "Mes", "partida", "coord_x", "LOC")),
        *((one, "3", "50000", False) for one in ("SDT_mg/L", "hab/km2", "Robos por 100 mil", "NMP/100_mL", "ton_ha")),
        *((one, "3", "50000", True) for one in ("POB_MIT_AÑO", "Altas/Bajas", "Importe por partida")),
        ("ALC", "26.6", "1650.5", False),
        ("Año", "0", "9999", None),
        ("IRS", "-1.5", "6.8", False),
        ("Monto", "1.5", "6.8", True),
        ("corte", "2010", "2020", None),
        ("renglon", "1", "90", None),
    ],
)
def test_amounts_add_up_rates_do_not_and_keys_are_no_quantity(name, least, most, adds_up):
    kind, type_ = ("number", "DECIMAL(9,1)") if "." in most else ("integer", "BIGINT")
    summary = {"least": least, "most": most, "filled": 90, "distinct": 90}
    found = choose_quantity([Column(name=name, kind=kind, type=type_, summary=summary)])
    assert (found and found.adds_up) == adds_up


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "title", "is_shown"),
    [
        ("fase,monto\nAprobado,70\nPorcentaje,9\nAprobado,50\nPorcentaje,8", "Número de filas por fase", False),
        ("año,area,meta\n2024,Agua,100\n2024,Luz,100", "Número de filas por año", False),
        ("tema,total,Gastos › Importe\nAgua,9,7\nLuz,9,5", "Suma de importe por tema", True),
    ],
)
def test_the_first_chart_sums_only_what_varies_and_is_of_one_kind(world, at, text, title, is_shown):
    version = worlds.publish_data(world, at, text + "\n")
    wish = choices.complete_wish(version, read_wish(Asking(version, ""), list(version.columns.all())))
    assert draw_figure(choices.ask_wish(version, wish)).title == title
    assert bool(draw_glance(version, "")["figures"]) == is_shown
