"""Among the rows of a table…"""

from __future__ import annotations

from collections.abc import Iterator
from random import Random

import duckdb
import pytest

from tequio.tables.tests.brought import reference_table
from tequio.tables.tests.reading_text import read, read_file
from tequio.tables.totals.finder import find_totals
from tests.chance import dice

PLACES = [f"Pueblo {one}{other},7" for one in "abcdefghijklmnopqrst" for other in "abcdefghijklmnopqrst"]
# A row that begins with “>” is a total.
TABLES = {
    "a word in the third column": "a,m,mes,n¶1,A,ene,2¶1,A,feb,5¶>1,A,Total,7¶1,B,ene,1¶1,B,feb,8¶>1,B,Total,9",
    "a category, in any order": "sexo,año,n¶>Total,2020,3¶>Total,2021,4¶H,2020,1¶H,2021,2¶M,2020,2¶M,2021,2",
    "one odd cell": "m,mes,n¶A,e,21¶A,f,50¶>A,Suma,71¶B,e,N/D¶B,f,80¶>B,Suma,97¶C,e,33¶C,f,41¶>C,Suma,74",
    "rounding": "m,n¶>Nacional,100.0¶x,33.3¶y,33.3¶z,33.3",
    "no word at the end": "f,monto¶a,1382.41¶b,7657.42¶c,s/d¶d,6921.22¶e,2444.61¶>,18441.16",
    "a state on top": "lugar,n¶>Colima,731¶Armería,276¶Colima,157¶Comala,298¶>Sonora,944¶Altar,402¶Hidalgo,542",
    "no shape at all": "l,n¶>Norte,7312¶Ures,2761¶Naco,4551¶>Sur,9443¶Altar,4021¶Yécora,5422¶>Este,815¶Bácum,815",
    "chapters with keys": "clave,c,monto¶>1000,a,900¶>1100,b,500¶1110,c,200¶1120,d,300¶>1200,e,400¶1210,f,400"
    "¶>2000,g,1150¶>2100,h,850¶2110,i,150¶2120,j,700¶>2200,k,300¶2210,l,120¶2220,m,180",
    "keys in steps": "TG,x,y,c,n¶>100,,,a,9137¶>,110,,b,5012¶,,111,c,2761¶,,112,d,2251¶>,120,,e,4125¶,,121,f,4125"
    "¶>200,,,g,11594¶>,210,,h,8573¶,,211,i,1552¶,,212,j,7021¶>,220,,k,3021¶,,221,l,1204¶,,222,m,1817",
    "a total above and subtotals below": "z,m,n¶>Todo,,1675¶N,a,276¶N,b,455¶>N,,731¶S,c,402¶S,d,542¶>S,,944",
    "a decimal comma": "c,n¶>OBRA,1.500;25¶calle,1.000;20¶pozo,500;05¶>AGUA,730;5¶red,700¶cloro,30;5",
    "keys beside rates": "cve_ent,cve_mun,tasa¶>00,000,4.1¶>01,000,3.2¶01,001,2.5¶01,002,7¶01,999,1¶99,999,2",
    "an indicator of the state alone": "cve_mun,municipio,indicador,n¶>0,Estatal,Partos,9¶0,Estatal,Camas,740"
    "¶1,Abasolo,Partos,5¶2,Acámbaro,Partos,3",
    "a place without key or figures": "cve_ent,cve_mun,mun,n¶07,001,Acala,41¶07,002,Arriaga,76¶07,000,Belisario,0",
    "whole keys that lost a zero": "cvegeo,tasa¶>0,4.1¶>1000,3.2¶1001,2.5¶1002,7¶>14000,5¶14001,6¶14039,4",
    "the census by locality": "ENTIDAD,MUN,LOC,NOM_LOC,POBTOT¶>31,000,0000,Total de la Entidad,65"
    "¶>31,000,9998,Localidades de una vivienda,3¶>31,001,0000,Total del Municipio,65¶31,001,0001,Abalá,62"
    "¶31,001,0003,Kaní,3¶>31,001,9998,Localidades de una vivienda,3",
    "small localities that are not listed": "MUN,LOC,n¶>001,0000,65¶001,0001,40¶001,0002,22¶001,9998,3",
    "the country among rates": "municipio,tasa¶Ures,2.5¶>República Mexicana,4.1¶Naco,7.2¶Altar,3",
    "round chapters": "capítulo,monto¶>1000,1500000¶1100,1000000¶1200,500000¶>2000,300000¶2100,200000¶2200,100000",
    "the country among many": "municipio,n¶" + "¶".join([*PLACES[:50], ">República Mexicana,2800", *PLACES[50:]]),
    "a municipality called Suma": "municipio,tasa¶Sudzal,2.5¶Suma,4.1¶Tahmek,7.2¶Teabo,3",
    "names written once": "sexo,edad,n¶>Ambos,niñez,731¶>,vejez,944¶H,niñez,276¶,vejez,402¶M,niñez,455¶,vejez,542",
    "a dash that one place has too": "m,grado,n¶a,Bajo,2761¶b,-,4552¶c,Bajo,4021¶d,Bajo,5423¶>Nacional,-,16757",
    "formulas": "c,n¶>A. Obra (A=a1+a2),5¶a1) x,5¶a2) y,0¶>B. Deuda (B=b1+b2),0¶b1) z,0¶>III. Total (III = I + II),9",
    "totals of one part": "c,n¶>A. Personal,35801.11¶11 a,12345.10¶12 b,23456.01¶>B. Material,80245.33¶21 c,34567.30"
    "¶22 d,45678.03¶>C. Ayudas,7060.55¶41 e,7060.55¶>D. Bienes,592.29¶51 f,592.29",
    "rounds of rows": "ramo,p,momento,n¶>Uno,,,0¶>,,Aprobado,35801¶>,,Ejercido,33478¶,P1,,0¶,,Aprobado,12345"
    "¶,,Ejercido,11357¶,P2,,0¶,,Aprobado,23456¶,,Ejercido,22121",
    "a heading without figures": "ramo,p,momento,n¶Uno,,,¶>,,Aprobado,35801¶>,,Ejercido,33478¶,P1,,¶,,Aprobado,12345"
    "¶,,Ejercido,11357¶,P2,,¶,,Aprobado,23456¶,,Ejercido,22121",
    "an account's total that is wrong": "c,n¶a,1500¶b,1124¶c,731¶>TOTAL RAMO 33,9000¶d,146",
    "rates of a state": "entidad,municipio,tasa¶>Colima,,4¶Colima,a,2¶Colima,b,7¶>Sonora,,5¶Sonora,c,3¶Sonora,d,9",
    "a sum by chance before the true one": "r,n,altura¶A,90,15¶B,90,30¶C,100,20¶D,180,20¶E,90,10¶F,40,60¶G,100,40"
    "¶h,70,100¶I,100,20¶J,50,35¶>,910,",
    "a total's own parts": "c,n¶>Total,30700¶>  Estatal,14461¶>  Privada,16239¶> Gas,6403¶  Estatal,3632¶  Privada,2771"
    "¶> Diesel,19544¶  Estatal,9300¶  Privada,10244¶> Nafta,4753¶  Estatal,1529¶  Privada,3224",
    "rows without numbers": "m,a¶Subtotal,4¶Romita,¶Silao,",
    "a figure with its word": "eje,tema,2024¶2.1,Becas,Alumnos: 48¶3.1,Útiles,Niñas: 90¶4.2,Casas,Total: 206"
    "¶10.1,Raciones,Hogares: 7¶10.2,Talleres,Sedes: 3¶11.4,Convenios,Firmados: 2",
    "a firm": "empresa,monto¶Cable,10¶Fibra,20¶Total Play,30¶Radio,5",
    "postal codes": "cp,casos¶01000,5¶01010,9¶01020,3¶01030,8",
    "places that are unknown": "cve_ent,entidad,n¶00,No especificado,5¶01,Aguascalientes,9¶06,Colima,3¶99,Otro,1",
    "a locality that is unknown": "cve_mun,cve_loc,n¶001,0001,7¶001,0002,9¶001,9999,4",
    "states alone": "cve_ent,cve_mun,n¶01,000,7¶02,000,9¶03,000,4",
    "a total loss": "folio,pérdida,monto¶a,Total,900¶b,Parcial,400¶c,Parcial,250¶d,Total,800¶e,Parcial,120",
    "a scope": "programa,ámbito,monto¶a,Nacional,900¶b,Estatal,400¶c,Municipal,250¶d,Estatal,800",
    "round amounts": "obra,monto,iva¶a,5000,800¶b,5000,800¶c,10000,1600¶d,20000,3200",
    "an outline among other rows": "c,n¶>Renta,90¶  Rural,90¶Saldo,713¶>Impuestos,57¶>  Productos,50¶    Gas,20"
    "¶    Luz,30¶  Otros,7¶Ahorro,301¶Consumo,44¶  De ello: agua,12¶Deuda,85¶Bonos,19",
    "a sum by chance that the grand total needs": "edad,t,h,m¶>Total,3699,2001,1698¶Menores,1350,724,626"
    "¶>1-4,264,148,116¶1,116,64,52¶2,148,84,64¶>5-9,402,228,174¶5,161,92,69¶6,241,136,105¶>10-14,684,491,193"
    "¶10,300,260,40¶11,384,231,153¶>15-19,999,410,589¶15,472,203,269¶16,527,207,320",
    "a whole that has no word for it": "lugar,sexo,n¶>Migrantes,Total,91372¶>Migrantes,H,47115¶>Migrantes,M,44257"
    "¶>Colima,Total,23921¶Colima,H,12408¶Colima,M,11513¶>Sonora,Total,40566¶Sonora,H,21733¶Sonora,M,18833"
    "¶>Otro país,Total,26885¶Otro país,H,12974¶Otro país,M,13911",
    "a total without its parts": "sexo,año,n¶Total,2019,9¶>Total,2020,30¶H,2020,14¶M,2020,16",
}


@pytest.fixture(scope="module")
def base() -> Iterator[duckdb.DuckDBPyConnection]:
    with duckdb.connect(config={"threads": 1}) as connection:
        yield connection


def compare(base: duckdb.DuckDBPyConnection, text: str, *, of_doubts: bool = False) -> tuple[list[str], list[str]]:
    """Return the rows that were taken for totals and are none, and those that were missed."""
    header, *lines = text.split("¶")
    names = header.split(",")
    cells = ", ".join(f"nullif(replace(c[{at}], ';', ','), '') AS \"{one}\"" for at, one in enumerate(names, start=1))
    rows = "SELECT string_split(unnest(string_split(?, '¶')), ',') AS c"
    base.execute(f"CREATE OR REPLACE TABLE data AS SELECT {cells} FROM ({rows})", ["¶".join(lines).replace(">", "")])
    found, totals = (
        set(find_totals(base, names, len(lines))[of_doubts]),
        {at for at, one in enumerate(lines) if one[0] == ">"},
    )
    return [lines[at] for at in sorted(found - totals)], [lines[at] for at in sorted(totals - found)]


def test_small_counts_that_add_up_by_chance_are_data_where_the_total_needs_them(
    base: duckdb.DuckDBPyConnection,
) -> None:
    chance = Random(6)
    rows = [[chance.choice([0, 0, 0, 1, 1, 2, 4, 9, 17]) for _column in range(3)] for _row in range(400)]
    places = ["Colima", *["URES"] * 9]
    lines = [f"{chance.choice(places)},{a},{b},{c},{n // 9 % 12 + 1}" for n, (a, b, c) in enumerate(rows)]
    total = ",".join(str(sum(column)) for column in zip(*rows, strict=True))

    assert compare(base, "¶".join(["lugar,a,b,c,month", *lines, f">TOTAL A LA FECHA,{total},"])) == ([], [])


@pytest.mark.parametrize("case", TABLES)
def test_totals_are_found_and_nothing_else(base: duckdb.DuckDBPyConnection, case: str) -> None:
    assert compare(base, TABLES[case]) == ([], [])


@pytest.mark.parametrize(
    "text",
    [
        "c,n¶a,50¶>II. Total de becas,20¶b,70¶c,12",
        "c,n¶a,632435¶>T O T A L,632435¶Elaboró,",
        "c,n¶a,50¶b,31¶>Costo total,170¶c,12",
        "zona,obra,n¶>N,,990¶N,a,270¶N,b,455¶>S,,1300¶S,c,402¶S,d,542",
        "c,n¶Cable,10¶Fibra,20¶Total Play,95¶Incapacidad total,170¶Radio,5",
        "c,m,n¶>Obra,,990¶21,a,270¶22,b,455¶23,c,100¶>Agua,,1300¶51,d,402¶52,e,542¶57,f,200",
        "c,a,b,d,e¶>x,9990,5010,7020,8015¶y,1013,4507,6011,502¶z,9001,497,1003,7498¶u,7001,90,812,77¶v,31,954,17,9",
        "a,b,c,d,e,f,g,h,i,n¶" + "x,x,x,x,x,x,x,x,x,31¶" * 5 + ">,,,,,,,,,190",
        "c,a,b,d¶>x,43.231,41.906,43.912¶y,35.992,34.883,36.396¶z,7.239,7.023,7.516¶u,25.255,26.435,23.703"
        "¶v,7.552,7.978,8.862¶w,68.486,68.341,67.614¶s,19.993,20.159,23.008¶t,18.46,18.998,19.25",
        "junta,ene,feb¶Juárez,264,271¶Parral,38,41¶Camargo,65,60¶Meoqui,248,256¶>,,468",
        TABLES["a total loss"],
        TABLES["a scope"],
        TABLES["a municipality called Suma"],
    ],
)
def test_rows_that_may_be_totals_are_doubted_and_no_others(base: duckdb.DuckDBPyConnection, text: str) -> None:
    assert compare(base, text, of_doubts=True) == ([], [])


def test_a_row_that_is_only_near_a_sum_is_data(base: duckdb.DuckDBPyConnection) -> None:
    lines = list[str]()
    for at, state in enumerate(("Colima", "Sonora", "Tabasco", "Nayarit")):
        parts = [(31_013 + 7_919 * ((at + age * 3) % 7), 30_211 + 6_007 * ((at + age * 5) % 9)) for age in range(6)]
        parts += [(5203, 6892), (1726, 2786), (529, 879), (70, 144), (2874, 3085) if at == 1 else (300 + at, 410)]
        rows = enumerate([tuple(map(sum, zip(*parts, strict=True))), *parts])
        lines += (f"{'' if age else '>'}{state},{age},{men + women},{men},{women}" for age, (men, women) in rows)

    assert compare(base, "¶".join(["Entidad,Grupo de edad,Total,Hombres,Mujeres", *lines])) == ([], [])


def test_a_doubt_is_a_warning_with_its_rows() -> None:
    (found,) = read(b"c,n\na,50\nTotal de becas,20\nb,70\nc,12\n").said("may-be-totals")

    assert [one.row for one in found.examples] == [3]


def test_rows_that_exceed_their_grand_total_are_warned_of() -> None:
    (found,) = read(b"c,n\nTotal general,900\nNorte,410\nSur,470\nGas,350\nLuz,220\nAgua,310\n").said("may-be-totals")

    assert ([one.row for one in found.examples], "more than this total" in found.say()) == ([2], True)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "rows"), [("subtotal_tercera_columna.csv", [8, 15, 22]), ("total_sin_palabra.csv", [303])]
)
def test_those_of_a_reference_file_are_warned_of(name: str, rows: list[int]) -> None:
    (found,) = read_file(reference_table(name)).said("total-among-rows")

    assert [one.row for one in found.examples] == rows


def make_tree(chance: Random, sizes: list[int], way: str, most: int) -> str:
    """Return a table of groups within groups, whose totals stand above or below and are told in some way."""
    is_above, width = chance.random() < 0.5, chance.randint(1, 3)

    def grow(level: int) -> tuple[list[str], list[int]]:
        name = "".join(chance.choices("abcdefg", k=6))
        if level == len(sizes):
            values = [chance.randint(1, most) for _column in range(width)]
            return [f"{name},x,{','.join(map(str, values))}"], values
        parts = [grow(level + 1) for _part in range(chance.randint(max(2, sizes[level] // 2), sizes[level]))]
        lines = [line for some, _values in parts for line in some]
        values = [sum(column) for column in zip(*(one for _lines, one in parts), strict=True)]
        label = {"word": f"{name},Subtotal", "gap": f"{name},", "capitals": f"{name.upper()},x", "": f"{name},x"}[way]
        total = [f">{label},{','.join(map(str, values))}"] if level else []
        return ([*total, *lines] if is_above else [*lines, *total]), values

    return "¶".join([",".join(["lugar,tipo", *(f"casos {one}" for one in "abc"[:width])]), *grow(0)[0]])


def make_plain(chance: Random, rows: int) -> str:
    """Return a table without totals, whose numbers are small, round or uneven, so that some are sums by chance."""
    ways = [
        lambda: chance.randint(0, 3),
        lambda: chance.randint(0, 40),
        lambda: 500 * chance.randint(1, 12),
        lambda: int(chance.lognormvariate(6, 2)),
    ]
    columns, kinds = chance.choices(ways, k=chance.randint(1, 3)), ["", "Parcial", "Total Play", "Hidalgo", "OBRA", "x"]
    lines = [f"r{at},{chance.choice(kinds)},{','.join(str(one()) for one in columns)}" for at in range(rows)]
    return "¶".join([",".join(["obra,tipo", *(f"monto {one}" for one in "abc"[: len(columns)])]), *lines])


@pytest.mark.slow
@pytest.mark.parametrize("way", ["word", "gap", "capitals", ""])
def test_totals_are_found_at_every_level_above_or_below(base: duckdb.DuckDBPyConnection, way: str) -> None:
    chance = dice(64)
    for sizes in ([4, 6], [3, 4, 5], [6, 400]):
        assert compare(base, make_tree(chance, sizes, way, 1_000 if way else 10**6)) == ([], [])


@pytest.mark.slow
def test_sums_that_come_about_by_chance_are_no_totals(base: duckdb.DuckDBPyConnection) -> None:
    chance = Random(64)
    for rows in (5, 8, 12, 30, 200, 1_500):
        assert compare(base, make_plain(chance, rows)) == ([], [])


@pytest.mark.soak
def test_those_of_a_long_table_are_found_too(base: duckdb.DuckDBPyConnection) -> None:
    assert compare(base, make_tree(dice(64), [40, 100, 130], "gap", 1_000)) == ([], [])
