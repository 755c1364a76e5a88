"""Ranges and conditions as RFC 9110 has them, for files that are stored and for those that are made."""

from __future__ import annotations

import hashlib
import shutil
import time
from datetime import datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from tequio.catalogue.actions.versions import withdraw_version
from tequio.catalogue.models import Version
from tequio.catalogue.queries import copies
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import keep_apart
from tequio.catalogue.usage import counters
from tequio.catalogue.usage.models import UseDay
from tequio.catalogue.views import sending
from tequio.catalogue.views.ranges import read_range
from tequio.files import bucket
from tequio.kit import clock
from tequio.web import turns
from tests.chance import tries
from tests.ports import free_port
from tests.s3 import BUCKET, serve_bucket

FILES = ("csv", "parquet", "json", "xlsx", "excel.csv", "geojson", "shp.zip")
_PLACE = st.integers(0, 40)
_SPECS = st.tuples(_PLACE, _PLACE | st.none()) | st.tuples(st.none(), _PLACE)


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path, at: datetime) -> SimpleNamespace:
    return keep_apart(settings, tmp_path, at)


@pytest.fixture
def version(world: SimpleNamespace, at: datetime) -> Version:
    return worlds.publish(world, worlds.draft(world, at), at, worlds.PARKS)


def get(version: Version, ending: str = "csv", **headers: str) -> Any:
    return Client().get(f"{version.get_absolute_url()}datos.{ending}", headers=headers)


@pytest.mark.parametrize(
    ("header", "part"),
    [
        ("bytes=0-499", range(500)),
        ("bytes=-500", range(9500, 10_000)),
        ("Bytes=9500-", range(9500, 10_000)),
        ("bytes=500-600, ,601-999", range(500, 1000)),
        ("bytes=500-700,601-999,20000-", range(500, 1000)),
        (f"bytes=0-{'9' * 30}", range(10_000)),
        (f"bytes={'9' * 30}-", range(0)),
        ("bytes=-0", range(0)),
        *((one, None) for one in ("bytes=0-0,-1", "bytes=5-4", "bytes=", "bytes=-", "rows=0-1", "bytes=١-٢", "")),
        *((one, None) for one in ("bytes=0-1\n", "bytes=+1-2", "bytes = 0-1", f"bytes=0-{'9' * 5000}")),
    ],
    ids=lambda one: str(one)[:30],
)
def test_the_examples_of_the_standard_and_what_is_no_range(header: str, part: range | None) -> None:
    assert read_range(header, 10_000) == part


@pytest.mark.slow
@tries(300)
@given(st.lists(_SPECS, min_size=1, max_size=4), st.integers(1, 30), st.sampled_from([",", ", ", " ,\t,"]))
def test_a_range_holds_the_very_bytes_that_were_named(specs: list[Any], size: int, comma: str) -> None:
    header = "bytes=" + comma.join("-".join("" if one is None else str(one) for one in spec) for spec in specs)
    named = [
        at
        for at in range(size)
        if any(
            size - at <= last if first is None else first <= at <= (at if last is None else last)
            for first, last in specs
        )
    ]
    is_backwards = any(None not in spec and spec[1] < spec[0] for spec in specs)
    has_gap = bool(named) and named[-1] - named[0] >= len(named)

    part = read_range(header, size)

    assert (None if part is None else list(part)) == (None if is_backwards or has_gap else named)


@pytest.mark.slow
@tries(300)
@given(st.text("0123456789-, \t=\x00²") | st.text(), st.integers(0, 1000))
def test_no_header_leads_outside_the_file(text: str, size: int) -> None:
    part = read_range(f"bytes={text}", size)

    assert not part or 0 <= part.start < part.stop <= size


@pytest.mark.slow
@pytest.mark.parametrize("short", [sending.SHORT, 0], ids=["at once", "in turns"])
def test_every_file_is_read_in_ranges(version: Version, monkeypatch: Any, short: int) -> None:
    monkeypatch.setattr(sending, "SHORT", short)
    monkeypatch.setattr(sending, "ROOM", 0)
    for ending in FILES:
        size = len(whole := get(version, ending).getvalue())
        for asked, first, last in (("3-9", 3, 9), ("-8", size - 8, size - 1), ("20-", 20, size - 1)):
            answer = get(version, ending, range=f"bytes={asked}", accept_encoding="gzip")

            assert (answer.status_code, answer.getvalue()) == (206, whole[first : last + 1])
            assert answer["Content-Range"] == f"bytes {first}-{last}/{size}"
            assert (int(answer["Content-Length"]), answer.get("Content-Encoding")) == (last - first + 1, None)
        beyond = get(version, ending, range=f"bytes={size}-")
        assert (beyond.status_code, beyond["Content-Range"], beyond.json()["status"]) == (416, f"bytes */{size}", 416)
        assert get(version, ending, range="bytes=0-0,-1").getvalue() == whole


@pytest.mark.slow
def test_conditions_come_before_the_range(version: Version) -> None:
    tag, day = get(version)["ETag"], "Sat, 29 Oct 1994 19:43:31 GMT"
    expected = [
        *(("if_range", one, status) for one, status in ((tag, 206), (f"W/{tag}", 200), ('"x"', 200), (day, 200))),
        *(("if_match", one, status) for one, status in ((f'"x", {tag}', 206), ("*", 206), (f"W/{tag}", 412))),
        *(("if_none_match", one, status) for one, status in ((f"W/{tag}", 304), ("*", 304), ('"x"', 206))),
        ("if_unmodified_since", day, 206),
        ("if_modified_since", day, 206),
    ]

    assert [(n, v, get(version, range="bytes=0-1", **{n: v}).status_code) for n, v, _status in expected] == expected
    assert get(version, range="bytes=9999-", if_range='"x"').status_code == 200
    head = Client().head(f"{version.get_absolute_url()}datos.csv", headers={"Range": "bytes=0-1"})
    assert (head.status_code, head["Accept-Ranges"], head["Content-Length"]) == (200, "bytes", str(len(worlds.PARKS)))
    probe = Client().head(f"{version.get_absolute_url()}datos.csv", headers={"Range": "bytes=0-"})  # duckdb-wasm's
    assert (probe.status_code, probe["Content-Length"], probe.getvalue()) == (206, head["Content-Length"], b"")


@pytest.mark.slow
def test_another_machine_makes_the_same_bytes_on_another_day(version: Version, monkeypatch: Any) -> None:
    tags = {ending: get(version, ending)["ETag"] for ending in FILES}
    shutil.rmtree(copies.copies_folder(version))
    monkeypatch.setattr(time, "localtime", lambda *_at: time.gmtime(2_000_000_000))

    for ending, tag in tags.items():
        again = get(version, ending)
        assert again["ETag"] == tag == f'"{hashlib.sha256(again.getvalue()).hexdigest()}"', ending


@pytest.mark.slow
def test_a_script_of_another_site_may_ask_and_reads_refusals(world: SimpleNamespace, version: Version) -> None:
    asking = {"Origin": "https://app.example", "Access-Control-Request-Method": "HEAD"}
    for name in (*(f"datos.{one}" for one in FILES), "datapackage.json"):
        answer = Client().options(version.get_absolute_url() + name, headers=asking)
        assert (answer.status_code, answer["Access-Control-Allow-Origin"], answer.cookies) == (204, "*", {})
        assert "Range" in answer["Access-Control-Allow-Headers"].split(", ")
    exposed = get(version, range="bytes=0-1")["Access-Control-Expose-Headers"].split(", ")
    assert {"ETag", "Content-Range", "Accept-Ranges", "Content-Length"} <= set(exposed)

    withdraw_version(version=version, reason="Era otro.", **world.by)

    gone = get(version, range="bytes=0-1", accept="*/*")
    assert (gone.json()["status"], gone["Access-Control-Allow-Origin"]) == (410, "*")
    assert Client().get(f"/nl/datos/{'0' * 10}/v1/datos.csv", headers={"Accept": "*/*"}).json()["status"] == 404


def test_ranges_take_no_turn_while_the_server_has_room(version: Version, monkeypatch: Any, settings: Any) -> None:
    settings.WEB_THREADS, unfinished = 2, [9]
    for name, value in {"SHORT": 1, "ROOM": 25, "LONGEST_RANGE": 15, "_HANDED": []}.items():
        monkeypatch.setattr(sending, name, value)
    monkeypatch.setattr(turns, "QUICK", 0)
    monkeypatch.setattr(sending, "count_unfinished", lambda: unfinished[0])
    slow = get(version)

    def ask(*lengths: int) -> list[int]:
        return [get(version, range=f"bytes=-{one}").status_code for one in lengths]

    assert ask(16, 5, 15, 6, 5) == [503, 206, 206, 503, 206]
    unfinished[0] = 1  # which may be the longest
    assert ask(11, 10) == [503, 206]
    assert slow.getvalue()
    assert get(version, range="bytes=-16").getvalue() == worlds.PARKS[-16:].encode()


@pytest.mark.postgres
def test_a_read_in_place_is_one_use(version: Version, at: datetime) -> None:
    counters.write_counts()
    for minutes in (0, 2):
        with clock.frozen(at + timedelta(minutes=minutes)):
            for asked in ("-8", "-200", "0-3", "4-99", "100-", "999999-"):
                get(version, "parquet", range=f"bytes={asked}")
    counters.write_counts()

    assert UseDay.objects.get(dataset=version.dataset).downloads == 2


@pytest.mark.slow
def test_an_address_without_a_number_leads_to_the_version_in_force(
    world: SimpleNamespace, version: Version, at: datetime
) -> None:
    here, draft = f"/nl/datos/{version.dataset.public_id}/", worlds.draft(world, at)
    worlds.keep(world, draft, at)
    second = worlds.publish(world, version.dataset, at, worlds.PARKS + "Obispado,80,25.67,-100.34\n")
    worlds.keep(world, version.dataset, at)

    for name in (*(f"datos.{one}" for one in FILES), "diccionario.csv", "datos.csv?formato=xlsx"):
        led = Client().get(here + name)
        assert (led.status_code, led["Location"]) == (302, f"{here}v2/{name}")
        assert (led["Cache-Control"], led["Access-Control-Allow-Origin"]) == ("public, no-cache", "*")
    assert Client().get(f"{here}datapackage.json").json()["resources"][0]["path"].endswith(f"{here}v2/datos.csv")
    withdraw_version(version=second, reason="Era otro.", **world.by)
    assert Client().get(f"{here}datos.csv", follow=True).getvalue() == worlds.PARKS.encode()
    withdraw_version(version=version, reason="También.", **world.by)
    assert Client().get(f"{here}datos.csv", follow=True).status_code == 410
    assert [one.get(f"/nl/datos/{draft.public_id}/datos.csv").status_code for one in (Client(), world.browser)] == [
        404
    ] * 2


@pytest.mark.slow
def test_a_range_takes_only_its_own_bytes_from_a_bucket(
    world: SimpleNamespace, at: datetime, settings: Any, monkeypatch: Any
) -> None:
    fetched, fetch = [], bucket._Stored.readinto
    monkeypatch.setattr(bucket._Stored, "readinto", lambda *some: fetched.append(fetch(*some)) or fetched[-1])
    with serve_bucket(free_port()) as environment:
        for name, value in environment.items():
            monkeypatch.setenv(name, value)
        settings.FILES_BUCKET = {"bucket": BUCKET, "prefix": "ranges"}
        bucket._open_store.cache_clear()
        version = worlds.published(world, at, worlds.PARKS).current
        fetched.clear()

        assert get(version, range="bytes=7-13").getvalue() == b"arboles"
        assert get(version, "parquet", range="bytes=-4").getvalue() == b"PAR1"
    bucket._open_store.cache_clear()
    assert fetched == [7, 4]
