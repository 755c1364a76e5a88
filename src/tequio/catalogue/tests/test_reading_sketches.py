"""What the page of a version tells of its columns, its quality and its files."""

from __future__ import annotations

import shutil
from io import BytesIO

import pytest
from django.urls import reverse

from tequio.catalogue.models import Column, Version
from tequio.catalogue.queries import copies
from tequio.catalogue.reading import vocab
from tequio.catalogue.reading.exports.rows import _write_headings
from tequio.catalogue.reading.forms import ColumnsForm
from tequio.catalogue.reading.queries import versions
from tequio.catalogue.reading.queries.columns import Bar, sketch_columns
from tequio.catalogue.reading.queries.dictionary import list_dictionary
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_rows import (
    AT,
    DAY,
    TODAY,
    add_dataset,
    add_version,
    assert_has,
    change,
    read_context,
)
from tequio.catalogue.views.sending import send_file
from tequio.web.problems import Unavailable


def test_a_column_is_sketched_by_its_summary():
    bins = [
        {"from": low, "to": high, "count": count}
        for low, high, count in (("1", "1", 1), ("2", "8", 0), ("9", "1000", 199))
    ]
    summary = {"filled": 200, "least": "1", "most": "1000", "bins": bins, "common": [{"value": "9", "count": 50}]}
    (sketch,) = sketch_columns(
        Version(rows=300), [Column(name="monto", kind="integer", type="BIGINT", summary=summary)]
    )
    assert_has(vars(sketch), empty=100, least="1", most="1,000", common=[Bar("9", 50, 25)], others=150)
    assert (sketch.bins, sketch.tallest.count) == (
        [Bar("1", 1, 2), Bar("2 – 8", 0, 0), Bar("9 – 1,000", 199, 100)],
        199,
    )


def test_findings_and_headings_go_by_the_titles_of_columns():
    columns, text = (
        [Column(name="mpio", title="Lugar"), Column(name="lugar"), Column(name="a_b")],
        dict.fromkeys(("es", "en"), "«mpio»"),
    )
    quality = {
        "findings": [{"column": "mpio", "text": text}, {"column": "a_b"}] * 2,
        "scores": [{"family": "intrinsic", "good": 9, "all": 100, "points": 9, "text": text}],
    }
    assert_has(
        told := versions.tell_quality(Version(quality=quality), columns),
        findings=["«Lugar»"],
        untold=2,
        untold_columns=["a_b"],
    )
    assert (told["scores"][0]["points"], _write_headings(columns)) == (9, ["Lugar (mpio)", "Lugar (lugar)", "A b"])


def test_a_workbook_is_offered_up_to_each_of_its_limits():
    most = versions.MOST_SHEET_ROWS
    for rows, width, size, fits in (
        (10**6, 2, 10**8, True),
        (10**6 + 1, 2, 1, False),
        (1, 1, 10**8 + 1, False),
        (most, 1, 1, True),
        (most + 1, 1, 1, False),
    ):
        assert versions.fits_workbook(Version(rows=rows), width=width, size=size) == fits


def test_only_the_words_that_were_changed_on_the_page_are_saved():
    sent = {"title-0": "Vieja", "initial-title-0": "Vieja", "unit-0": "pesos", "reason": "Faltaba."}
    form = ColumnsForm(
        sent, version=Version(standing="published"), columns=[Column(name="a", position=0, title="Nueva")]
    )
    assert (form.is_valid(), form.arguments) == (True, {"words": {"a": {"unit": "pesos"}}, "reason": "Faltaba."})


def test_the_dictionary_counts_empty_cells_and_is_searched_by_every_word(nl):
    words = {"title": "Monto", "description": "Lo pagado.", "unit": "pesos", "role": "key"}
    version = add_version(
        add_dataset(nl.culture), 1, {"a": words | {"kind": "integer", "summary": {"filled": 4}}, "monto": {}}
    )
    assert list_dictionary(version)[0] == words | {"name": "a", "type": "string", "empty": 2}
    assert [
        one.name for one in read_context(f"{version.get_absolute_url()}diccionario/?q=MONTO+pagado")["page_obj"]
    ] == ["a"]


def test_a_page_shows_the_rows_that_stand_and_their_proof_while_the_record_agrees(nl, client):
    dataset = worlds.published(nl, AT - DAY, frequency="daily")
    here, erased, _draft = (
        f"/nl/datos/{dataset.public_id}/",
        add_version(dataset, 2, standing="erased"),
        add_version(dataset, None),
    )
    assert_has(told := read_context(dataset.get_absolute_url()), is_overdue=False, unlike=[], width=5)
    assert (len(told["first_rows"]), told["proof"]["line"].type) == (5, "catalogue.version-published")
    assert [one.url.rpartition(".")[2] for one in told["files"]] == ["xlsx", "csv", "json", "parquet"]
    change(dataset, due_on=TODAY - DAY)
    assert_has(read_context(f"{here}v1/"), is_overdue=True, proof=None)
    assert "files" not in read_context(f"{here}v2/", status=410)
    assert list(read_context(f"{here}versiones/")["page_obj"]) == [erased, dataset.current]
    assert client.get(f"/son/datos/{dataset.public_id}/v1/datos.csv", headers={"Accept": "*/*"}).status_code == 404
    for number in (1, 2):
        assert client.get(f"{here}datos.csv?a=1").url == f"{here}v{number}/datos.csv?a=1"
        change(dataset, current=None)


def test_a_range_is_sent_only_of_the_file_that_the_client_holds(rf):
    def send(asked, method="get", **more):
        request = getattr(rf, method)("/", headers={"Range": f"bytes={asked}", **more})
        return send_file(request, lambda: BytesIO(b"0123456789"), name="a", media_type="text/csv", size=10, tag="a")

    part = send("3-5", if_range='"a"')
    assert (part.getvalue(), part["Content-Range"], part["Content-Length"]) == (b"345", "bytes 3-5/10", "3")
    assert [send(one).getvalue() for one in ("-99", "4-4", "2-3,1-5")] == [b"0123456789", b"4", b"12345"]
    others = (send("10-"), send("3-5", if_range='"b"'), send("3-5", "head"), send("0-", "head"))
    assert [one.status_code for one in others] == [416, 200, 200, 206]


def test_no_copy_is_made_of_a_damaged_file_and_a_large_table_opens_as_csv(nl, client, monkeypatch):
    version = worlds.published(nl, AT).current
    monkeypatch.setattr(vocab, "MOST_WORKBOOK_CELLS", 29)
    assert versions.offer_files(version, width=5)["files"][0].url.endswith("datos.excel.csv")
    assert (
        client.get(f"{version.get_absolute_url()}datos.xlsx", follow=True)
        .getvalue()
        .startswith("\ufeffFolio,Fecha".encode())
    )
    shutil.rmtree(copies.copies_folder(version))
    version.distributions.update(sha256="0" * 64)
    with pytest.raises(Unavailable):
        copies.provide_database(version)
    with pytest.raises(Unavailable):
        copies.open_stored(change(version.distributions.first(), size=1))


def test_columns_are_described_thirty_at_a_time_and_the_way_back_stays_on_the_site(nl, client):
    version = add_version(add_dataset(nl.culture), None, {f"c{one}": {} for one in range(31)})
    here = reverse("catalogue:change_columns", args=["nl", version.dataset.public_id, version.public_id])
    client.force_login(nl.liaison.user)
    following = client.post(f"{here}?next=//otro.example/", {"title-29": "Uno", "more": "1"}).url
    assert client.post(following, {"title-30": "Dos", "more": "1"}).url == version.dataset.get_absolute_url()
    assert [one.title for one in version.columns.all()[29:]] == ["Uno", "Dos"]
