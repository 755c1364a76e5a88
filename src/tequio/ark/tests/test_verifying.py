"""Whoever verifies an ark learns that…"""

from __future__ import annotations

import os
import shutil
import zipfile
from base64 import b64encode
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import Any

import bagit
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.ark import names
from tequio.ark.cli import write_ark
from tequio.ark.imports.bag import open_bag
from tequio.ark.imports.verifying import judge_ark, read_trust, verify_ark
from tequio.ark.tests import worlds
from tequio.ark.tests.worlds import AT
from tequio.people.tests import worlds as people
from tequio.record import cli as record
from tequio.tlog import merkle
from tequio.tlog.note import Malformed
from tequio.tlog.policy import Policy
from tequio.tlog.witness import Witness
from tests.chance import tries
from tests.cli.installation import Installation

pytestmark = [pytest.mark.django_db, pytest.mark.one_database]


@pytest.fixture(scope="module")
def zipped(django_db_setup: None, django_db_blocker: Any, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The ark of a site that lost its first key, and so has two logs."""
    folder = tmp_path_factory.mktemp("ark")
    with worlds.passing_site(folder, django_db_blocker), pytest.MonkeyPatch.context() as patch:
        people.nuevo_leon(AT)
        record.settle()
        shutil.rmtree(folder / "keys")
        record.reopen()
        worlds.walk_little(patch)
        patch.setattr("tequio.ark.keeper.cargo.ask", lambda *_given: [])  # each file is forged in turn
        write_ark("nl", folder / "arca.zip")
    return folder / "arca.zip"


@pytest.fixture
def ark(zipped: Path, tmp_path: Path) -> Path:
    shutil.unpack_archive(zipped, tmp_path / "stick")
    return tmp_path / "stick" / "arca-nl-2023-06-12"


def faults(ark: Path) -> list[tuple[str, Any]]:
    return [(one.code, one.values.get("file")) for one in judge_ark(ark).findings if one.exit]


def flip(path: Path) -> None:
    content = bytearray(path.read_bytes())
    content[min(40, len(content) - 1)] ^= 1
    path.write_bytes(content)


def list_files(ark: Path) -> list[str]:
    return sorted(str(one.relative_to(ark)) for one in ark.rglob("*") if one.is_file())


def rewrite_manifests(ark: Path) -> None:
    for manifest in (names.MANIFEST, names.TAG_MANIFEST):
        listed = {one for one in list_files(ark) if one.startswith("data/") == (manifest == names.MANIFEST)}
        hashes = {one: sha256((ark / one).read_bytes()).hexdigest() for one in listed - {manifest}}
        (ark / manifest).write_bytes(names.write_manifest(hashes))


def test_it_holds_zipped_unpacked_and_among_the_litter_of_a_stick(zipped: Path, ark: Path) -> None:
    for name in (".DS_Store", "data/p/._x.html", "data/Thumbs.db", "System Volume Information/x"):
        (ark / name).parent.mkdir(exist_ok=True)
        (ark / name).write_text("x")

    assert faults(zipped) == faults(ark) == faults(ark.parent) == []
    assert [one.values["n"] for one in judge_ark(ark).findings if one.code == "litter"] == [4]


def test_a_byte_changed_in_any_file_is_named(ark: Path) -> None:
    for name in set(list_files(ark)) - {names.TAG_MANIFEST}:
        flip(ark / name)
        assert ("file-changed", name) in faults(ark)
        flip(ark / name)
    flip(ark / names.TAG_MANIFEST)
    assert judge_ark(ark).exit_code == 1


@pytest.mark.slow
def test_it_is_caught_though_the_manifests_were_rewritten(ark: Path) -> None:
    for name in set(list_files(ark)) - {names.MANIFEST, names.TAG_MANIFEST}:
        flip(ark / name)
        rewrite_manifests(ark)
        assert faults(ark), name
        flip(ark / name)
    flip(ark / names.name_page("/nl/"))
    rewrite_manifests(ark)

    assert bagit.Bag(str(ark)).validate()
    assert faults(ark) == [("manifest-unsealed", names.MANIFEST)]
    assert worlds.follow_readme(ark) == ["0", "1", "1"]


@pytest.mark.slow
def test_a_seal_that_was_rewritten_too_is_not_in_the_log(ark: Path) -> None:
    before = sha256((ark / names.MANIFEST).read_bytes()).hexdigest()
    flip(ark / names.OMITTED)
    rewrite_manifests(ark)
    after = sha256((ark / names.MANIFEST).read_bytes()).hexdigest()
    (ark / names.SEAL).write_text((ark / names.SEAL).read_text().replace(before, after))
    rewrite_manifests(ark)

    assert faults(ark) == [("log-false", None)]
    assert worlds.follow_readme(ark) == ["1", "0", "1"]


@pytest.mark.slow
@pytest.mark.parametrize(("index", "size"), [(0, 1), (0, 7), (2, 7), (4, 5), (5, 7), (6, 7), (8, 11)])
def test_a_shell_finds_the_seal_anywhere_in_a_log_and_that_nobody_signed_it(ark: Path, index: int, size: int) -> None:
    path: list[bytes] = []
    level = [merkle.leaf_hash(b"%d" % one) for one in range(size)]
    level[index], place = merkle.leaf_hash((ark / names.SEAL).read_bytes()), index
    while len(level) > 1:
        path += level[place ^ 1 :][:1]
        pairs = [level[one : one + 2] for one in range(0, len(level), 2)]
        level, place = [merkle.node_hash(*one) if one[1:] else one[0] for one in pairs], place // 2
    head, text, signatures = (ark / names.PROOF).read_text().split("\n\n")
    *hashes, root = (b64encode(one).decode() for one in (*path, *level))
    lines = [head.split()[0], f"index {index}", *hashes, "", text.split()[0], str(size), root, "", signatures]
    (ark / names.PROOF).write_text("\n".join(lines))
    rewrite_manifests(ark)

    assert worlds.follow_readme(ark) == ["1", "1", "0"]


def test_each_missing_or_added_file_is_named(ark: Path) -> None:
    (ark / "aviso.html").write_text("x")
    rewrite_manifests(ark)
    (ark / names.OMITTED).rename(ark / "data/otro.csv")

    assert faults(ark) == [
        ("file-missing", names.OMITTED),
        ("file-added", "aviso.html"),
        ("file-added", "data/otro.csv"),
    ]


@pytest.mark.slow
def test_the_command_takes_the_readers_key_and_needs_no_installation(ark: Path, tmp_path: Path) -> None:
    old, key = map(str, Policy.parse((ark / names.POLICY).read_text()).keys)
    (policy := tmp_path / "policy").write_text(
        f"witness w {Witness.make(tmp_path / 'w', 'w.example').vkey}\nquorum w\n"
    )
    nowhere = Installation(tmp_path / "nowhere")

    assert "log-own" not in str(nowhere.answer("ark", "verify", str(ark), "--key", key))
    assert not nowhere.home.exists()
    with open_bag(ark) as bag:
        for trusted in (read_trust(old, None), read_trust(key, policy)):
            report, verified = verify_ark(bag, trusted)
            assert (report.exit_code, verified) == (3, None)


def test_what_changes_after_it_was_verified_is_not_handed_on(ark: Path) -> None:
    with open_bag(ark) as bag:
        _report, verified = verify_ark(bag)
        assert verified
        file = verified.addresses()["/nl/"][0]
        flip(ark / file)
        with pytest.raises(Malformed, match=file):
            verified.read(file)


@pytest.mark.parametrize("name", ["../fuera", "/fuera", "c:\\fuera", "al-lado.html"])
def test_a_zip_with_a_file_outside_the_ark_is_refused(zipped: Path, tmp_path: Path, name: str) -> None:
    with zipfile.ZipFile(shutil.copy(zipped, tmp_path / "a.zip"), "a") as archive:
        archive.writestr(name, "x")

    assert faults(tmp_path / "a.zip") == [("ark-refused", None)]


def test_links_pipes_and_what_is_no_ark_are_refused(ark: Path) -> None:
    os.mkfifo(ark / "sello/pipe")
    (ark / "data/link").symlink_to(ark / names.FRONT)

    for name in ("sello", "sello/pipe", "data", names.FRONT, "nothing"):
        assert faults(ark / name) == [("ark-refused", None)]
    assert faults(ark / names.LOG) == [("no-ark", None)]


@pytest.mark.slow
@tries(40)
@given(back=st.integers(1, 12_000), damage=st.binary(min_size=1, max_size=8))
def test_a_damaged_zip_passes_only_with_all_its_files_whole(zipped: Path, back: int, damage: bytes) -> None:
    whole, broken = zipped.read_bytes(), zipped.with_name("broken.zip")
    broken.write_bytes(whole[:-back] + damage + whole[-back:][len(damage) :])

    if not faults(broken):
        with open_bag(zipped) as one, open_bag(broken) as other:
            assert all(one.read(name) == other.read(name) for name in one.sizes)


@pytest.mark.parametrize("more", [1, 1 << 28])
def test_a_zip_that_overstates_a_size_is_damaged(zipped: Path, tmp_path: Path, more: int) -> None:
    with zipfile.ZipFile(zipped) as whole, zipfile.ZipFile(tmp_path / "a.zip", "w", zipfile.ZIP_DEFLATED) as broken:
        for name in whole.namelist():
            broken.writestr(name, whole.read(name))
        broken.getinfo("arca-nl-2023-06-12/data/indice/buscar.js").file_size += more

    assert faults(tmp_path / "a.zip") == [("file-changed", "data/indice/buscar.js")]


@tries(100)
@given(st.text() | st.sampled_from(["con", "NUL.txt", "../a.b.", "ñ" * 300 + ".pdf"]))
def test_any_name_becomes_one_that_every_disk_and_manifest_takes(called: str) -> None:
    listed = dict.fromkeys([names.name_page(called), names.name_download(called, "a" * 64)], "a" * 64)

    assert names.read_manifest(names.write_manifest(listed)) == listed
    assert all(len(one) <= 80 and one == one.lower() for one in listed)
    with suppress(Malformed):
        assert all(".." not in one.split("/") for one in names.read_manifest(f"{'a' * 64}  {called}".encode()))


def test_new_manifests_hide_no_change_from_the_seal(ark: Path) -> None:
    for name, fault in (
        (names.FRONT, None),
        ("bag-info.txt", None),
        (names.OMITTED, ("manifest-unsealed", names.MANIFEST)),
    ):
        flip(ark / name)
        rewrite_manifests(ark)
        assert faults(ark) == [fault or ("file-changed", name)]
        flip(ark / name)


def test_it_holds_by_the_readers_own_key_and_witnesses_only(zipped: Path, tmp_path: Path) -> None:
    (policy := tmp_path / "policy").write_text(
        f"witness w {Witness.make(tmp_path / 'w', 'w.example').vkey}\nquorum w\n"
    )
    with open_bag(zipped) as bag:
        old, key = map(str, Policy.parse(bag.read(names.POLICY).decode()).keys)
        assert [verify_ark(bag, read_trust(*one))[1] for one in ((old, None), (key, policy))] == [None, None]
        report, verified = verify_ark(bag, read_trust(key, None))
    sizes = [bag.sizes[name] for name in verified.manifest]
    assert "log-own" not in {one.code for one in report.findings}
    assert (verified.seal.data["files"], verified.seal.data["size"], len(verified.logs)) == (len(sizes), sum(sizes), 2)
    assert (verified.about["base_url"], verified.about["place"]["slug"]) == ("http://testserver", "nl")
