"""A site is read, judged and copied."""

import json
import shutil
import threading
from dataclasses import replace
from datetime import timedelta
from itertools import pairwise

import pytest

from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import Denied, Refused
from tequio.observatory.models import Observatory, ObservedSite
from tequio.observatory.queries import counted_commitments
from tequio.observatory.sites import cli, keeper, tasks
from tequio.observatory.sites.actions import choosing
from tequio.observatory.sites.actions.keeping import keep_survey
from tequio.observatory.sites.states import locate_places
from tequio.observatory.tests.simulated import simulate
from tequio.people.tests import worlds
from tequio.replay.manners import Pace
from tequio.replay.survey import Survey, survey_site
from tequio.tlog.note import ED25519, SigningKey
from tequio.tlog.tests.loopback import answering
from tequio.tlog.tests.stories import WITNESSES
from tequio.tlog.witness import id_of
from tests.waiting import HANG, until

QUICK = Pace(pause=0, longest_rest=0)


@pytest.fixture
def world(db, at, settings, tmp_path):
    settings.HOME = tmp_path
    return worlds.nuevo_leon(at)


@pytest.fixture
def far():
    with simulate("jal") as site:
        site.here = site.add_place("Zapopan")
        site.urn = site.promise(*site.here, "Contratos a la vista", "2023-01-31")
        site.step = site.lists["milestones"][f"{site.urn}-0"]
        site.sign()
        yield site


def observe(world, far):
    return choosing.add_site(place=world.jurisdiction, address=far.url, is_private=True, actor=SYSTEM, at=now())


def look(site, pace=QUICK, *, is_whole=False):
    site.refresh_from_db()
    survey = survey_site(replace(keeper.write_errand(site, now()), is_whole=is_whole), pace)
    keep_survey(site=site, survey=Survey(**json.loads(json.dumps(vars(survey)))), actor=SYSTEM, at=now())
    site.refresh_from_db()
    return site.standing


def decide(action, world, site):
    action(site=site, reason="Lo confirmó por oficio.", actor=world.coordination, at=now())


@pytest.fixture
def seen(world, far):
    site = observe(world, far)
    assert look(site) == "sound", site.findings
    return site


@pytest.mark.postgres
def test_a_long_history_leads_to_its_next_page(world, client):
    site = choosing.add_site(place=world.jurisdiction, address="https://lejos.example", actor=SYSTEM, at=now())
    for _ in range(26):
        site.changes.create(at=now(), kind="standing", was="sound", now="silent")
    assert 'href="?page=2#historia"' in client.get(site.get_absolute_url()).text


@pytest.mark.postgres
def test_a_made_up_site_is_not_overdue_and_stays_listed_when_erased(world, client, settings):
    before = {"actor": SYSTEM, "at": now() - timedelta(2)}
    site = choosing.add_site(place=world.jurisdiction, address="https://lejos.example", **before)
    ObservedSite.objects.update(copied_at=before["at"])
    assert "va atrasado" in client.get(site.get_absolute_url()).text
    settings.IS_DEMO = True
    assert "va atrasado" not in client.get(site.get_absolute_url()).text
    decide(choosing.retire_site, world, site)
    decide(choosing.erase_copy, world, site)
    assert "Se borró su copia" in client.get(site.get_absolute_url()).text


def test_the_copy_follows_from_the_log(seen, far):
    one = counted_commitments().get()
    assert (one.title, one.fate, one.goals, one.areas, one.year) == (
        "Contratos a la vista",
        "late",
        [16],
        ["open-data"],
        2022,
    )
    assert (one.place.state_key, one.place.area_key, one.is_proven) == ("14", "14120", True)
    assert one.days_late > 365
    assert one.url.startswith(far.url)


@pytest.mark.slow
@pytest.mark.postgres
def test_an_hour_without_news_asks_little_and_politely_and_changes_nothing(seen, far):
    far.asked.clear()
    revision = Observatory.objects.get().revision
    assert look(seen, replace(QUICK, pause=0.01)) == "sound"
    assert len(far.asked) == 17
    assert all(after[0] - before[1] >= 0.01 for before, after in pairwise(far.asked))
    assert (Observatory.objects.get().revision, seen.changes.count()) == (revision, 1)
    assert seen.next_at - seen.looked_at == timedelta(hours=1)


@pytest.mark.postgres
def test_a_date_moved_in_the_open_is_a_change_and_no_accusation(seen, far, client):
    before = counted_commitments().get().public_id
    far.promise(*far.here, "Contratos a la vista", "2099-01-31", urn=far.urn)
    far.sign()
    assert look(seen) == "sound"
    assert counted_commitments().get(fate="open", days_late=0).public_id == before
    assert {one.kind for one in seen.changes.all()} == {"standing", "fate", "promised_on", "ends_on"}
    assert "31/01/2023 → 31/01/2099" in client.get("/nl/observatorio/cambios/?text=paso").text


@pytest.mark.slow
@pytest.mark.postgres
def test_a_rewritten_date_is_named_not_believed_and_still_told_once_mended(seen, far, client):
    far.step["ends_on"] = "2099-01-31"
    assert look(seen) == look(seen) == "otherwise"
    assert counted_commitments().get(fate="late").steps[0]["ends_on"] == "2023-01-31"
    far.step["ends_on"] = "2023-01-31"
    assert look(seen) == "sound"
    assert [one.now for one in seen.changes.order_by("pk")] == ["sound", "otherwise", "sound"]
    assert "2099" in client.get(seen.get_absolute_url()).text


@pytest.mark.slow
@pytest.mark.postgres
def test_a_hidden_commitment_still_counts_and_a_withdrawn_one_does_not(seen, far):
    del far.lists["commitments"], far.lists["milestones"]
    assert look(seen) == "otherwise"
    assert counted_commitments().get(fate="late").url
    far.state("plans.commitment-withdrawn", far.urn, far.here[0], number=2, text="", why="")
    far.sign()
    assert look(seen) == "sound"
    assert not counted_commitments()
    assert seen.changes.get(kind="gone").title == "Contratos a la vista"


@pytest.mark.slow
def test_a_garbled_text_does_not_replace_what_was_verified(seen, far, tmp_path):
    shutil.rmtree(tmp_path / "observatory")
    far.texts[far.urn]["title"] = far.lists["commitments"][far.urn]["title"] = "Otra cosa"
    assert look(seen) == "otherwise"
    assert counted_commitments().get(fate="late").title == "Contratos a la vista"


def test_another_history_is_proven_even_where_only_the_database_was_restored(seen, far, tmp_path, client):
    shutil.rmtree(tmp_path / "observatory")
    far.log.alter(2, at="2020-01-01T00:00:00.000Z")
    far.sign()
    assert look(seen) == "otherwise"
    proof = client.get(f"{seen.get_absolute_url()}prueba-{seen.changes.latest('pk').public_id}.txt")
    assert seen.checkpoint in proof.text


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(("log", "standing"), [("", "otherwise"), ("/2", "unverified")])
def test_another_key_is_only_believed_by_a_public_decision(world, seen, far, client, tmp_path, log, standing):
    far.log.key = SigningKey(far.log.key.name + log, ED25519, b"\7" * 32)
    far.sign()
    assert look(seen) == standing
    decide(choosing.trust_anew, world, seen)
    assert look(seen) == "sound"
    assert "Lo confirmó por oficio." in client.get(seen.get_absolute_url()).text
    keeper.sweep_memories()
    assert [one.name for one in (tmp_path / "observatory").iterdir()] == [f"{seen.public_id}-2"]


@pytest.mark.slow
@pytest.mark.parametrize("status", [502, 404, 403, 200])
def test_silence_is_named_at_the_second_miss_and_the_copy_stays(seen, far, client, status):
    far.refusal, copied = (status, {}), seen.copied_at
    assert [look(seen), look(seen)] == ["sound", "silent"]
    assert seen.copied_at == copied
    assert client.get(f"{seen.get_absolute_url()}copia.json").json()["commitments"][0]["fate"] == "late"
    far.refusal = None
    assert look(seen) == "sound"


@pytest.mark.slow
def test_a_partner_named_later_accuses_only_with_what_the_site_signed(seen, far):
    files, key, honest = far.log.store.files, WITNESSES[0].verifier, list(far.log.entries)
    files["policy.txt"] = f"witness vecino {key} {far.url}/bitacora/testigos/1\n".encode() + files["policy.txt"]
    shown = f"testigos/1/{id_of(far.log.key.name)}/checkpoint"
    files[shown] = b"basura"
    assert look(seen) == "sound"
    far.log.alter(2, at="2020-01-01T00:00:00.000Z")
    files[shown], far.log.entries = far.log.publish(witnesses=0), honest
    far.log.publish(witnesses=0)
    assert look(seen) == "otherwise"


def test_the_old_signature_of_a_partner_makes_no_log_stale(world, far):
    files, key = far.log.store.files, WITNESSES[0].verifier
    files["policy.txt"] = f"witness vecino {key} {far.url}/bitacora/testigos/1\n".encode() + files["policy.txt"]
    far.log.publish(witnesses=1, at=now() - timedelta(days=9))
    assert look(observe(world, far)) == "sound"


@pytest.mark.slow
def test_hiding_does_not_clear_a_site(seen, far):
    far.step["ends_on"] = "2099-01-31"
    look(seen)
    far.lists["milestones"] = {"no": "list"}
    assert look(seen) == "otherwise"


@pytest.mark.slow
def test_what_a_whole_look_found_waits_for_the_next_and_quotes_no_citizen(seen, far):
    assert look(seen, is_whole=True) == "sound", seen.findings
    far.lists["contributions"][1] = {"urn": "urn:tequio:jal:contribution:1", "title": "Vivo en Pino 4"}
    assert look(seen, is_whole=True) == "otherwise"
    assert "Pino" not in str(seen.findings)
    del far.lists["contributions"]
    assert [look(seen), look(seen, is_whole=True)] == ["otherwise", "sound"]


@pytest.mark.slow
@pytest.mark.postgres
def test_a_site_that_only_fails_whole_looks_is_not_called_sound(seen, far):
    for standing in ("sound", "unverified"):
        far.refusal = (503, {"Retry-After": "1"})
        look(seen, is_whole=True)
        far.refusal = None
        assert look(seen) == standing
    assert look(seen, is_whole=True) == "sound"


def test_a_slow_site_is_left_early(seen, far):
    far.asked.clear()
    impatient = replace(QUICK, usual=0, grace=0)
    assert [look(seen, impatient), look(seen, impatient)] == ["sound", "slow"]
    assert len(far.asked) == 2


def test_a_site_that_asks_for_rest_gets_it(seen, far):
    far.refusal, far.asked = (429, {"Retry-After": "7200"}), []
    look(seen)
    assert (len(far.asked), seen.next_at - seen.looked_at) == (1, timedelta(hours=2))


@pytest.mark.slow
def test_a_site_stands_still_by_the_rule_of_the_observatory(world):
    with simulate("col") as far:
        far.at -= timedelta(days=121)
        far.add_place("Colima", "state")
        far.log.take_snapshot()
        far.sign()
        site = observe(world, far)
        assert look(site) == "still"
        choosing.set_reading_rules(place=world.jurisdiction, lists=[], still_days=180, actor=SYSTEM, at=now())
        assert look(site) == "sound"


@pytest.mark.postgres
def test_only_the_server_opens_a_private_network(world, far):
    who = {"place": world.jurisdiction, "actor": world.coordination, "at": now()}
    with pytest.raises(Refused):
        choosing.add_site(address=far.url, **who)
    with pytest.raises(Denied):
        choosing.add_site(address=far.url, is_private=True, **who)
    site = observe(world, far)
    ObservedSite.objects.update(is_private=False)  # as a public name that leads here
    assert (look(site), far.asked) == ("unverified", [])
    assert site.findings[-1]["es"] == "127.0.0.1 está en una red privada."


def test_a_mirror_counts_once_and_takes_over_when_the_first_is_retired(world, seen, client):
    with simulate("jal") as mirror:
        mirror.promise(*mirror.add_place("Zapopan"), "Otro título", "2023-01-31")
        mirror.sign()
        look(observe(world, mirror))
    assert counted_commitments().get().place.site == seen
    decide(choosing.retire_site, world, seen)
    assert counted_commitments().get().title == "Otro título"
    assert client.get(f"{seen.get_absolute_url()}copia.json").status_code == 404
    choosing.ask_for_look(site=seen, actor=world.coordination, at=now())
    assert counted_commitments().get().place.site == seen


@pytest.mark.postgres
def test_an_erased_site_stays_named_but_a_mistyped_one_does_not(world, seen):
    typo = choosing.add_site(place=world.jurisdiction, address="jalsico.example/x/", actor=world.coordination, at=now())
    for site in (seen, typo):
        decide(choosing.retire_site, world, site)
        decide(choosing.erase_copy, world, site)
    assert not ObservedSite.objects.get(standing="retired").places.exists()


@pytest.mark.slow
@pytest.mark.postgres
def test_hostile_words_stay_text(seen, far, client):
    goals = [{"goal": goal, "target": ""} for goal in (99, "x", [1], 5)]
    urn = far.promise(*far.here, "<script>x</script>\0" + "a" * 900, "2023-01-31", sdgs=goals)
    far.lists["jurisdictions"][far.here[0]]["url"] = "javascript:alert(1)"
    far.sign()
    look(seen)
    one = counted_commitments().get(key=urn)
    assert (len(one.title), one.goals, one.place.url[:5]) == (399, [5], "http:")
    assert "&lt;script&gt;x" in client.get(seen.get_absolute_url()).text


@pytest.mark.parametrize(("state", "keys"), [("", ("", "")), ("19", ("19", "19031"))])
def test_a_name_of_several_municipalities_is_not_guessed(state, keys):
    (one,) = locate_places([{"key": "k", "name": "Juárez", "level": "municipality"}], state)
    assert (one["state_key"], one["area_key"]) == keys


@pytest.mark.slow
@pytest.mark.postgres
def test_a_look_that_crashes_is_named_and_stops_no_other(world, far, monkeypatch):
    monkeypatch.setattr(keeper, "PACE", QUICK)
    with simulate("mal") as broken:
        broken.promise(*broken.add_place("Tala"), "Sin plantilla", "2023-01-31", template=None)
        broken.sign()
        observe(world, broken), observe(world, far)
        found = {one["address"]: one["standing"] for one in cli.read_all_sites()}
    assert found == {broken.url: "unverified", far.url: "sound"}


@pytest.mark.postgres
def test_few_looks_go_on_at_once_and_a_lost_one_is_begun_again(world, monkeypatch):
    monkeypatch.setattr(keeper, "_run_look", lambda *_: None)
    for host in ("a0.example:8443", *(f"a{n}.example" for n in range(12))):
        choosing.add_site(place=world.jurisdiction, address=host, actor=SYSTEM, at=now())
    tasks.read_sites.call()
    waiting = ObservedSite.objects.filter(began_at=None)
    assert {one.name for one in waiting} == {"a0.example", "a10.example", "a11.example"}
    later = now() + timedelta(minutes=15)
    assert keeper.tend_looks(later) == ObservedSite.objects.filter(began_at=later, standing="waiting").count() == 10


@pytest.mark.slow
@pytest.mark.postgres
def test_a_site_that_hangs_keeps_no_other_waiting(world, far, monkeypatch):
    monkeypatch.setattr(keeper, "PACE", QUICK)
    let_go = threading.Event()
    with answering(lambda *_: not let_go.wait(HANG)) as hanging:
        first, second = observe(world, hanging), observe(world, far)
        until(lambda: keeper.tend_looks(now()) == 1)
        standings = dict(ObservedSite.objects.values_list("pk", "standing"))
        let_go.set()
        until(lambda: not keeper.tend_looks(now()))
    assert standings == {first.pk: "waiting", second.pk: "sound"}
