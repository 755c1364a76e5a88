"""A university that has nothing but the ark of a place…"""

from __future__ import annotations

import io
import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection, transaction
from django.test import Client, override_settings
from PIL import Image, PngImagePlugin

from tequio.ark.cli import write_ark
from tequio.ark.heritage import cli as heritage
from tequio.ark.heritage.imports.pages import clean_page, read_text
from tequio.ark.heritage.imports.rows import tame_type
from tequio.ark.heritage.models import Continuation, Relic
from tequio.ark.imports.verifying import Verified
from tequio.ark.tests.worlds import walk_little
from tequio.config.ops.checks.files import check_every_file
from tequio.config.ops.continuing import continue_site, found_upon
from tequio.config.ops.finding import Level
from tequio.config.ops.progress import silent
from tequio.contributions.models import Contribution
from tequio.contributions.tests import worlds as talk
from tequio.copies.tests.worlds import URL, WORDS, copy_link
from tequio.files import queries as files
from tequio.files import tasks
from tequio.forum.tests import worlds as bodies
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import Refused
from tequio.people import actions as people
from tequio.people.models import Jurisdiction, Tenure
from tequio.people.queries import Officer
from tequio.plans.actions import amend_commitment, publish_commitment
from tequio.plans.models import ExtraSection, FormRules, Milestone
from tequio.plans.tests import worlds as plans
from tequio.record import cli as log
from tequio.record import queries as record
from tequio.record.models import Entry, SubjectHead
from tequio.record.queries import beside
from tequio.replay import earlier
from tequio.tlog import bundle, verify
from tequio.tlog.folder import Folder
from tequio.tlog.monitor import Watch
from tequio.tracking.evaluations import actions as evaluations
from tequio.tracking.tests import worlds as tracking
from tests.standing import AT

pytestmark = pytest.mark.slow

HEIR = {"institution": "Universidad del Norte", "sector": "academia", "email": "a@uni.example", "password": "x7-" * 6}
LINE = "uni.example/bitacora"


@contextmanager
def keep_sequences() -> Iterator[None]:
    """Undo what no rollback does: an heir sets PostgreSQL's sequences back, below the keys of the kept worlds."""
    before = []
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SELECT sequencename::text, last_value FROM pg_sequences WHERE last_value IS NOT NULL")
            before = cursor.fetchall()
    try:
        yield
    finally:
        with connection.cursor() as cursor:
            for name, last in before:
                cursor.execute("SELECT setval(%s, greatest(nextval(%s), %s))", [name, name, last])


@contextmanager
def live_at(home: Path, host: str) -> Iterator[None]:
    """Be an installation of which no row stays."""
    roots = {f"{name.upper()}_ROOT": home / name for name in ("log", "keys", "files", "copies")}
    named = {"BASE_URL": f"http://{host}", "ALLOWED_HOSTS": [host, "testserver"], "LOG_ORIGIN": f"{host}/bitacora"}
    with override_settings(HOME=home, **roots, **named), keep_sequences(), transaction.atomic():
        yield
        transaction.set_rollback(True)
    record.forget_site()


def tell_world() -> SimpleNamespace:
    world = plans.nuevo_leon(AT)
    publish_commitment(commitment=plans.plain(world, AT), actor=world.coordination, at=AT)
    FormRules.objects.all().delete()  # a place that chose no rules
    world.step = tracking.milestone(world.lab, "Reglas")
    picture, traces = io.BytesIO(), PngImagePlugin.PngInfo()
    traces.add_text("Author", "Alguien")
    Image.new("RGB", (40, 30)).save(picture, "PNG", pnginfo=traces)
    world.piece = tracking.hand_in(
        world.step, world.liaison, AT, upload=SimpleUploadedFile("a.png", picture.getvalue())
    )
    tracking.accept(world.piece, world.coordination, AT)
    tracking.accept(tracking.hand_in(world.step, world.liaison, AT, url=URL), world.coordination, AT)
    world.copied = copy_link(URL, AT).content_url
    world.asked, _token = talk.ask(world, world.step, AT, text="¿Quién firma los convenios?")
    by: dict[str, Any] = {"actor": world.coordination, "at": AT}
    world.dropped = tracking.milestone(world.lab, "Directorio")
    amend_commitment(commitment=world.lab, kind="drop", milestone=world.dropped, reason="Ya existe.", **by)
    said = {"title": "Evaluación del piloto", "thing": "El piloto", "starts_on": AT.date(), "ends_on": AT.date()}
    made = evaluations.draft_evaluation(commitment=world.lab, values=said, criteria=[{"name": "Utilidad"}], **by)
    evaluations.WORKFLOW.publish(item=made, **by)
    world.read_only, world.evaluation = made.get_absolute_url(), made.urn
    world.session = bodies.called(bodies.secretariat(world, AT, seats=3), AT).get_absolute_url()
    return world


@pytest.fixture(scope="module")
def old(django_db_setup: None, django_db_blocker: Any, tmp_path_factory: pytest.TempPathFactory) -> SimpleNamespace:
    """A site that is gone: its ark, and what it had."""
    home = tmp_path_factory.mktemp("old")
    with django_db_blocker.unblock(), live_at(home, "viejo.example"), pytest.MonkeyPatch.context() as patch:
        walk_little(
            patch,
            "forum:bodies",
            "forum:body",
            "forum:sessions",
            "forum:session",
            "tracking:plan",
            "tracking:commitment",
            "tracking:evaluations",
            "tracking:evaluation",
            "contributions:contributions",
            "contributions:contribution",
        )
        world = tell_world()
        log.settle()
        world.ark, world.log = home / "arca.zip", home / "log"
        write_ark("nl", world.ark)
        world.entries = list_entries()
    return world


@pytest.fixture
def home(old: SimpleNamespace, db: None, the_database: None, tmp_path: Path) -> Iterator[Path]:
    with live_at(tmp_path, "uni.example"):
        yield tmp_path


def go_on(path: Path) -> SimpleNamespace:
    with heritage.open_verified(path, None) as (ark, _report):
        found_upon(ark, HEIR, line=LINE)
    log.settle()
    held = Tenure.objects.get()
    return SimpleNamespace(
        coordination=Officer(held.user, held.office), jurisdiction=Jurisdiction.objects.get(slug="nl")
    )


def list_entries() -> list[bytes]:
    return [bytes(one) for one in Entry.objects.order_by("idx").values_list("entry", flat=True)]


def read(address: str) -> bytes:
    answer = Client().get(address)
    assert answer.status_code == 200, address
    return answer.getvalue()


def test_goes_on_with_its_work_in_one_history(old: SimpleNamespace, home: Path) -> None:
    new, step = go_on(old.ark), Milestone.objects.get(public_id=old.step.public_id)
    liaison = tracking.also(new, "liaison", old.liaison.office.institution, now())

    tracking.report(step, "in-progress", liaison, now(), "Seguimos.")
    tracking.accept(tracking.hand_in(step, liaison, now(), upload=tracking.text_file()), new.coordination, now())
    talk.answer(Contribution.objects.get(), liaison, now())
    talk.ask(new, step, now())
    back = {"kind": "restore", "milestone": Milestone.with_dropped.get(is_dropped=True), "reason": "Hacía falta."}
    assert b"Ya existe." in read(old.dropped.get_absolute_url())
    amend_commitment(commitment=step.commitment, **back, actor=new.coordination, at=now())
    log.settle()

    page = read(old.step.get_absolute_url()).decode()
    assert all(one in page for one in ("Seguimos.", old.piece.proof.sha256, "Universidad del Norte continúa"))
    assert list_entries()[: len(old.entries)] == old.entries
    assert (ExtraSection.objects.get().heading, FormRules.objects.exists()) == ("A quién sirve", False)
    assert read("/bitacora/checkpoint") == (old.log / "checkpoint").read_bytes()
    first, seal = json.loads(list_entries()[len(old.entries)]), Entry.objects.get(type="ark.ark-sealed").stated
    assert first["data"]["previous"].encode() == read("/bitacora/checkpoint")
    assert (first["data"]["origin"], first["evidence"][0]["sha256"]) == (f"{LINE}/2", seal.data["manifest"])
    assert log.differences() == []
    held = bundle.read_zip(io.BytesIO(read(f"/historial/commitment/{old.lab.public_id}/paquete.zip")))
    judged = verify.verify(held)
    codes = {one.code for one in judged.findings}
    assert (judged.exit_code, "chain-begins-late" in codes) == (0, False)
    assert {"log-continued", "consent", "chain-whole"} <= codes
    for name in (one for one in held.files if one.startswith("earlier/") and one.endswith(".json")):
        assert verify.verify(bundle.Bundle({**held.files, name: held.files[name] + b" "})).exit_code == 1


def test_stays_strict_if_the_ark_is_older_than_that_rule(
    old: SimpleNamespace, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    read_file = Verified.read
    # The index of 0.2.0 does not name its empty tables.
    monkeypatch.setattr(Verified, "read", lambda ark, name: read_file(ark, name).replace(b'"empty"', b'"other"'))

    rules = go_on(old.ark).jurisdiction.form_rules

    assert (rules.is_strict, rules.default_form) == (True, "")


def test_is_found_out_if_a_chain_or_the_old_log_is_changed(old: SimpleNamespace, home: Path) -> None:
    new, watch = go_on(old.ark), Watch(home / "monitor")
    stores, policy = [Folder(home / "log"), Folder(home / "log/2")], record.policy()
    origins, _said = earlier.follow_logs(stores, watch, policy.keys, now())
    asked = {"keys": policy.keys, "policy": policy, "now": now(), "earlier": origins}
    assert watch.look(stores[1], **asked).exit_code == 0

    SubjectHead.objects.filter(subject=old.lab.urn).update(leaf_hash=bytes(32))
    talk.ask(new, old.step, now())
    log.settle()
    assert "chain-broken" in {one.code for one in watch.look(stores[1], **asked).findings}

    stores[0].write("checkpoint", next(record.list_published())[0].encode())
    assert [one.code for one in earlier.follow_logs(stores, watch, policy.keys, now())[1]] == ["rolled-back"]


def test_answers_at_old_addresses_and_can_still_erase(old: SimpleNamespace, home: Path) -> None:
    go_on(old.ark)
    moved, kept = Client().get("/nl/?a=1", headers={"host": "viejo.example"}), Client().get(old.read_only)

    assert (moved.status_code, moved["Location"]) == (301, "http://uni.example/nl/?a=1")
    assert Client().get("/nl/", headers={"host": "otro.example"}).status_code == 400
    assert all("continúa este sitio" in read(one).decode() for one in ("/nl/", old.read_only))
    assert all(one in kept.text for one in ("Evaluación del piloto", "Solo lectura", old.lab.get_absolute_url()))
    assert kept["Content-Security-Policy"].startswith("default-src 'none'; style-src")
    assert "<script defer" not in kept.text
    assert old.read_only.encode() in read("/nl/continuidad/")
    assert read(old.piece.address).startswith(b"\x89PNG")
    copied = Client().get(old.copied)
    assert WORDS.encode() in copied.getvalue()
    assert copied["Content-Security-Policy"].startswith("sandbox")
    assert not files.holds(old.piece.file.original)
    assert {one.level for one in check_every_file()} == {Level.FINE}
    assert not [*tasks.files_to_screen(), *tasks.files_to_renew()]

    people.erase_entry(event_id=old.asked.fact, names=(), basis="asked", actor=SYSTEM, at=now())
    heritage.erase_address(old.read_only, "ordered")

    assert Contribution.objects.get().text == ""
    assert Client().get(old.read_only).status_code == 404
    for relic in Relic.objects.exclude(blob=None):
        with files.open(relic.blob) as file:
            assert old.asked.text.encode() not in file.read(), relic.address


def search(words: str) -> list[str]:
    found = Client().get("/nl/buscar.json", {"q": f'"{words}"', "tipo": "relic"}).json()
    assert found["count"] == len(found["results"])
    return [one["url"].removeprefix("http://testserver") for one in found["results"]]


def test_finds_what_is_only_read_by_its_words_the_record_and_its_commitment(old: SimpleNamespace, home: Path) -> None:
    go_on(old.ark)
    rest = f"/nl/continuidad/?de={old.lab.public_id}"

    assert search("Utilidad") == [old.read_only]
    assert search(old.asked.text) == []
    assert old.session.encode() in read(f"/registro/{Entry.objects.get(type='forum.session-called').event_id}/")
    assert record.recall([old.evaluation])[old.evaluation].url == old.read_only
    assert record.resolve([old.evaluation]) == {}  # nobody can follow it, or ask about it
    assert Client().get(old.read_only.replace(old.lab.slug, "otro"))["Location"] == old.read_only
    assert rest.encode() in read(old.lab.get_absolute_url())
    assert Relic.objects.get(address__endswith="/evaluaciones/").get_absolute_url().encode() in read(rest)
    assert old.session.encode() not in read(rest)
    assert read_text(b"<h1>XVIII</h1><p hidden><b>Cancelada</b></p><p>Celebrada</p>") == "Celebrada"


def test_erases_a_page_from_the_search_and_again_after_a_restore(
    old: SimpleNamespace, home: Path, django_capture_on_commit_callbacks: Any
) -> None:
    go_on(old.ark)
    Relic.objects.create(continuation=Continuation.objects.get(), address=f"{old.read_only}cambios/?a=1")
    with transaction.atomic():
        assert heritage.erase_address(old.read_only.rstrip("/"), "asked") == (1, [f"{old.read_only}cambios/"])
        fact = json.loads(bytes(Entry.objects.latest("pk").entry))
        assert heritage.erase_address(f"{old.read_only}cambios/?a=1", "asked") == (1, [])
        transaction.set_rollback(True)

    with django_capture_on_commit_callbacks(execute=True):
        beside.returned.ask(fact["type"], fact)

    assert Client().get(old.read_only).status_code == 404
    assert search("Utilidad") == []
    assert record.recall([old.evaluation]) == {}


def test_writes_rules_that_hold_beside_a_proxy_and_none_that_loops(old: SimpleNamespace, home: Path) -> None:
    go_on(old.ark)

    assert heritage.write_redirects("nginx", whole_site=True).startswith("if ($uri ~ ^/) { return 301 http://uni.")
    assert "RewriteRule ^/nl(/|$) http://uni.example%1 " in heritage.write_redirects("apache", whole_site=False)
    with override_settings(BASE_URL="http://viejo.example"), pytest.raises(Refused):
        heritage.write_redirects("caddy", whole_site=False)


@pytest.mark.parametrize("wrong", [{"sector": "universidad"}, {"address": "https://otra.example"}])
def test_hears_of_a_wrong_answer_before_the_ark_is_read(home: Path, wrong: dict[str, str]) -> None:
    with override_settings(GIVEN_URL="http://uni.example"), pytest.raises(Refused) as refused:
        continue_site(home, HEIR | {"address": ""} | wrong, password="", trusted=None, progress=silent)

    assert [refused.value.field] == list(wrong)


@pytest.mark.postgres
def test_hands_all_on_in_its_own_ark(old: SimpleNamespace, db: None, tmp_path: Path, monkeypatch: Any) -> None:
    walk_little(monkeypatch, "ark:continuation", "ark:relic", "forum:session", "tracking:evaluation")
    with live_at(tmp_path / "second", "uni.example"):
        go_on(old.ark)
        kept = [one.get_absolute_url() for one in Relic.objects.all()]
        write_ark("nl", tmp_path / "siguiente.zip")

    with live_at(tmp_path / "third", "otra.example"):
        go_on(tmp_path / "siguiente.zip")

        assert record.present_log().number == 3
        assert list_entries()[: len(old.entries)] == old.entries
        assert len(kept) > 1
        assert search("Utilidad") == [old.read_only]
        assert all(b"Solo lectura" in read(one) for one in kept)
        assert read(old.piece.address).startswith(b"\x89PNG")
        assert Client().get("/", headers={"host": "viejo.example"})["Location"] == "http://otra.example/"


@pytest.mark.parametrize(
    ("file", "was", "becomes", "says"),
    [
        ("indice.json", b'"tables": {', b'"tables": {"people.user": 1, ', "people.user"),
        ("tracking.evidence.ndjson", b'"kind"', b'"submitted_by": 1, "kind"', "submitted_by"),
        ("tracking.evidence.ndjson", b'"milestone": ', b'"milestone": 9999', "milestone"),
        ("puntos.ndjson", b"bitacora\\n", b"bitacora\\n9", "another history"),
    ],
)
def test_keeps_nothing_of_a_sealed_ark_that_lies(
    old: SimpleNamespace, home: Path, monkeypatch: pytest.MonkeyPatch, file: str, was: bytes, becomes: bytes, says: str
) -> None:
    honest = Verified.read
    monkeypatch.setattr(Verified, "read", lambda ark, name: honest(ark, name).replace(was, becomes, file in name))

    with pytest.raises(Refused) as refused:
        go_on(old.ark)

    assert says in str(refused.value.reason)
    assert not any([record.is_installed(), list_entries(), Jurisdiction.objects.exists(), (home / "log").exists()])


def test_keeps_nothing_of_a_page_that_could_run_or_send() -> None:
    page = b"""<link rel=stylesheet href=../../e/evil.css><main><script>evil()</script><style>evil{}</style>
    <form action=/evil><input name=evil></form><iframe src=evil></iframe><meta http-equiv=refresh content=0;url=evil>
    <a href="javascript:evil()" onclick=evil hx-post=evil>a</a><img src=https://evil.example/><a href=//evil>b</a>
    <svg viewBox="0 0 1 1"><a xlink:href="javascript:evil()"><rect onload=evil /></a></svg>
    <a href=../b/c.html#d>c</a>"""

    _title, sheets, middle = clean_page(page, "data/p/a/a.html", {"data/p/b/c.html": "/nl/c/"})

    assert (sheets, b"evil" in middle) == ([], False)
    assert all(one in middle for one in (b'href="/nl/c/#d"', b"viewBox", b"<rect"))
    assert {tame_type(one) for one in ("text/javascript", "text/css", "text/html")} == {"application/octet-stream"}
