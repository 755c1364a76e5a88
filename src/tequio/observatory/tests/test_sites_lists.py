"""Lists of sites that people keep together."""

from contextlib import suppress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.copies.tests.conftest import web
from tequio.observatory.models import ObservedSite
from tequio.observatory.sites import tasks
from tequio.observatory.sites.actions import choosing
from tequio.observatory.sites.imports import Named, find_public_site, read_shared_list
from tequio.observatory.sites.models import SharedList
from tequio.people.tests import worlds
from tequio.tables.limits import Unreadable
from tests.chance import tries

__all__ = ["web"]

LIST = "Nombre,Dirección,Estado\nJuárez Abierto,https://juarez.example/j/,Nuevo León\nLeón,LEON.example,11\n"
SITES = [Named("https://juarez.example", "Juárez Abierto", "19"), Named("https://leon.example", "León", "11")]
URL = "http://sitio.example/sitios.csv"


@pytest.mark.slow
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "utf-16"])
@pytest.mark.parametrize("separator", ",;\t")
@pytest.mark.parametrize("above", ["", "Sitios de la red\n\n", "red.example\n"])
def test_a_list_reads_alike_however_it_was_saved(encoding, separator, above):
    assert read_shared_list((above + LIST.replace(",", separator)).replace("\n", "\r\n").encode(encoding)) == (
        SITES,
        [],
    )


def test_plain_lines_do_and_those_without_a_public_site_are_named():
    sites, skipped = read_shared_list(b"# la red\nhttps://a.example\n\npendiente\nhttp://intranet.lan\na.example/x\n")
    assert (sites, skipped) == ([Named("https://a.example")], [4, 5])


@pytest.mark.slow
@tries(60, 3000)
@given(st.lists(st.sampled_from(["url", "estado", "a.example", "https://", ",", "\n", '"', "#"]) | st.text(max_size=4)))
def test_whatever_is_read_is_a_public_site(parts):
    with suppress(Unreadable):
        sites, _skipped = read_shared_list("".join(parts).encode())
        assert all(find_public_site(one.address) == one.address for one in sites)


@pytest.mark.postgres
def test_a_list_adds_sites_and_neither_removes_nor_revives_any(db, at, web, client, monkeypatch):
    def read(body, kind="text/csv"):
        web.pages[URL] = (200, {"Content-Type": kind}, body.encode())
        SharedList.objects.update(read_at=None)
        tasks.read_shared_lists.call()
        return SharedList.objects.get().trouble

    world = worlds.nuevo_leon(at)
    who = {"actor": world.coordination, "at": at}
    choosing.set_reading_rules(place=world.jurisdiction, lists=[URL], still_days=120, **who)
    assert read(LIST) == ""
    assert read_shared_list(client.get("/nl/observatorio/sitios.csv").content) == (SITES, [])
    choosing.retire_site(site=ObservedSite.objects.get(name="León"), reason="Es de prueba.", **who)
    assert read_shared_list(client.get("/nl/observatorio/sitios.csv").content) == (SITES[:1], [])
    monkeypatch.setattr("tequio.observatory.sites.checks.MOST_SITES", 2)
    assert read("http://leon.example\nc.example\nd.example") == "full"
    assert read("<p>e.example</p>", "text/html") == "unreadable"
    standings = dict(ObservedSite.objects.values_list("name", "standing"))
    assert standings == {"Juárez Abierto": "waiting", "León": "retired", "c.example": "waiting"}
