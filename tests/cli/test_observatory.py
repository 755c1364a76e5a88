"""Three installations and an observatory: one rewrites a date, one goes silent, one is slow."""

import socket
from contextlib import ExitStack
from urllib.parse import urlsplit

import pytest
import requests

from tequio.observatory.models import ObservedSite
from tequio.observatory.queries import counted_commitments
from tequio.observatory.sites import cli, keeper
from tequio.observatory.tests.simulated import simulate
from tequio.people.tests import worlds
from tequio.replay.manners import Pace
from tequio.tlog.tests.loopback import answering
from tests.cli.installation import installation
from tests.cli.test_serve import serving
from tests.waiting import HANG, moment, until

pytestmark = [pytest.mark.slow, pytest.mark.one_database]

PATIENCE = 10  # seconds
PLAN = "from tequio.plans.tests import worlds\nworlds.nuevo_leon(datetime.now(UTC))"
REWRITE = """
from tequio.plans.models import Milestone
Milestone.objects.filter(pk=Milestone.objects.exclude(end=None).first().pk).update(end="2031-12-31")
"""


def slowly(address):
    """Hand on the answers of a site, each later than the observatory bears."""

    def script(line, request):
        moment(PATIENCE + 3)
        with socket.create_connection(("127.0.0.1", urlsplit(address).port)) as site:
            site.sendall(request.replace(b"\r\n", b"\r\nConnection: close\r\n", 1))
            line.sendall(b"".join(iter(lambda: site.recv(65536), b"")))
        return False

    return script


def stop(server):
    server.terminate()
    server.wait(HANG)


def read():
    cli.read_all_sites()
    return dict(ObservedSite.objects.values_list("name", "standing"))


@pytest.mark.soak
def test_each_is_named_and_none_stops_the_others(db, at, blank, tmp_path, settings, monkeypatch, client):
    settings.HOME = tmp_path
    monkeypatch.setattr(keeper, "PACE", Pace(pause=0, longest_rest=0))
    worlds.nuevo_leon(at)
    with ExitStack() as stack:
        homes, servers, addresses = {}, {}, {}
        for name in ("tardado", "mentiroso", "callado"):
            homes[name] = home = stack.enter_context(installation(tmp_path, name, like=blank))
            home.tell(PLAN)
            home.run("record", "sequence", "--once")
            servers[name], addresses[name] = stack.enter_context(serving(home))
        for name in ("mentiroso", "callado"):
            cli.observe_site("nl", addresses[name], name, is_private=True)
        assert read() == {"mentiroso": "sound", "callado": "sound"}
        copied = list(counted_commitments().order_by("pk").values("title", "fate", "steps", "is_proven"))
        assert [one["is_proven"] for one in copied] == [True] * 4

        stop(servers["callado"])
        assert read() == {"mentiroso": "sound", "callado": "sound"}  # a whole look, and one miss
        assert not ObservedSite.objects.get(name="mentiroso").misses
        monkeypatch.setattr(keeper, "PACE", Pace(pause=0, longest_rest=0, grace=PATIENCE))
        homes["mentiroso"].tell(REWRITE)
        stop(servers["mentiroso"])  # or it would answer from memory for a minute more
        stack.enter_context(serving(homes["mentiroso"], "--port", str(urlsplit(addresses["mentiroso"]).port)))
        cli.observe_site(
            "nl", stack.enter_context(answering(slowly(addresses["tardado"]))).url, "tardado", is_private=True
        )
        assert read() == {"mentiroso": "otherwise", "callado": "silent", "tardado": "slow"}

    assert list(counted_commitments().order_by("pk").values("title", "fate", "steps", "is_proven")) == copied
    assert "2031" in client.get(ObservedSite.objects.get(name="mentiroso").get_absolute_url()).text
    country = client.get("/nl/observatorio/").text
    assert [name for name in homes if name not in country] == []


def test_whoever_runs_the_server_adds_and_reads_a_site(peopled, tmp_path):
    with installation(tmp_path, "observer", like=peopled) as home, answering(lambda *_: False) as nobody:
        assert "public address" in home.run("observatory", "add", "nl", nobody.url, code=1)
        assert "/nl/observatorio/sitios/" in home.run("observatory", "add", "nl", nobody.url, "--private")
        assert f"{nobody.url}: Could not be verified\n  The site did not answer" in home.run("observatory", "read")


@pytest.mark.soak
def test_a_served_site_reads_by_itself(logged, tmp_path):
    with installation(tmp_path, "observer", like=logged) as home, simulate("jal") as far:
        far.promise(*far.add_place("Zapopan"), "Contratos a la vista", "2023-01-31")
        far.sign()
        home.run("observatory", "add", "nl", far.url, "--private")
        with serving(home) as (_server, url):
            until(lambda: far.asked)
            until(
                lambda: moment(1) or "Zapopan" in requests.get(f"{url}/nl/observatorio/compromisos/", timeout=HANG).text
            )
