"""An erasure reaches all that came of a file, and nothing else."""

from __future__ import annotations

import os
from unittest.mock import Mock

import pytest

from tequio.catalogue.erasure import queries, reactions, slots, tasks
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.queries.texts import find_last_erasure, write_contents
from tequio.catalogue.tests.worlds_checking import make_curp
from tequio.catalogue.tests.worlds_rows import (
    AT,
    DAY,
    HOUR,
    TODAY,
    add_dataset,
    add_upload,
    add_version,
    assert_has,
    assert_saved,
    digest,
    list_facts,
    read_context,
)
from tequio.files.models import Blob
from tequio.kit.actor import SYSTEM
from tests.refusals import refused

HELD = {"report": {"a": 1}, "faults": {"a": 1}, "decisions": [1], "seen": {"a": 1}, "sheet": "Hoja"}


@pytest.fixture
def forget(monkeypatch):
    monkeypatch.setattr(queries.forgetters, "ask", asked := Mock())
    return asked


def test_only_its_hashes_and_the_reason_stay(nl, forget):
    first = add_version(dataset := add_dataset(nl.culture, frequency="daily"), published_at=AT - DAY)
    leak = add_version(dataset, 2, {"a": {}}, note="Nota.", quality={"a": 1}, changes={"a": 1})
    leak.distributions.update(blob=(blob := Blob.objects.create(sha256=leak.source_sha256, size=1)))
    sent = [
        add_upload(dataset, "published", version=leak, blob=blob, **HELD),
        add_upload(dataset, "replaced", sha256=blob.pk, **HELD),
    ]
    with refused("personal data", "reason"):
        erase_version(version=leak, reason=f"Salía {make_curp(1)}.", **nl.by)
    assert (queries.is_kept_elsewhere(leak), find_last_erasure()) == (True, None)
    for _twice in range(2):
        erase_version(version=leak, reason="Fuga.", **nl.by)
    assert_saved(leak, standing="erased", reason="Fuga.", note="", quality={}, changes={})
    assert_saved(dataset, current=first, revision=1, due_on=TODAY)
    for one in sent:
        assert_saved(one, **{name: type(value)() for name, value in HELD.items()})
    assert (leak.columns.count(), Blob.objects.count(), queries.is_kept_elsewhere(leak), find_last_erasure()) == (
        0,
        0,
        False,
        AT,
    )
    (fact,) = list_facts(dataset)
    assert_has(
        fact,
        number=2,
        current=1,
        source=blob.pk,
        why=digest("Fuga."),
        contents=write_contents(leak)[1],
        due_on=str(TODAY),
    )
    forget.assert_called_once_with(leak, False, nl.liaison, AT)


def test_what_waits_with_its_rows_goes_where_the_actor_works_and_comparisons_forget_it(nl, forget):
    own, other = add_dataset(nl.culture), add_dataset(nl.other)
    leak = add_version(own, 2, {"a": {}}, "leak")
    around = [
        add_version(own, n, changes={"columns_removed": [name]})
        for n, name in ((1, "a"), (3, "a"), (None, "a"), (4, "b"))
    ]
    drafts = [add_version(one, None, cells="leak") for one in (own, own, other)]
    sent = [add_upload(one, "waiting", sha256=leak.source_sha256) for one in (own, other)]
    sent.append(add_upload(own, "ready", version=drafts[0]))
    compared = add_upload(own, "ready", compared_with=leak, report={"changes": 1, "changed": 1, "rows": 1})
    twin = add_version(own, 5, cells="leak")
    erase_version(version=leak, reason="Fuga.", **nl.by)
    for upload, stage in zip(sent, ("cancelled", "waiting", "cancelled"), strict=True):
        assert_saved(upload, stage=stage)
    for version, names in zip(around, (["a"], [], [], ["b"]), strict=True):
        assert_saved(version, changes={"columns_removed": names})
    assert_saved(compared, stage="ready", report={"rows": 1})
    assert set(Version.objects.filter(sha256=leak.sha256)) == {leak, twin, drafts[2]}


def test_twins_have_its_rows_or_its_file_and_ones_own_are_chosen_at_first(nl, client, forget):
    own, other = add_dataset(nl.culture), add_dataset(nl.other)
    leak, twin, _draft = (add_version(own, number, cells="leak") for number in (1, 2, None))
    add_version(own, 3, cells="leak", standing="erased")
    sibling, foreign = add_version(own, 4), add_version(other, source_sha256=leak.source_sha256)
    assert (set(queries.find_twins(leak)), queries.find_siblings(leak)) == ({twin, foreign}, [sibling, twin])
    told = read_context(f"{leak.get_absolute_url()}borrar/", nl.liaison)
    assert (told["foreign"], list(told["form"].others.values()), told["form"]["also"].value()) == (
        [foreign],
        [twin, sibling],
        [twin.public_id],
    )
    client.force_login(nl.liaison.user)
    client.post(f"{leak.get_absolute_url()}borrar/", {"reason": "Fuga.", "is_understood": "on", "also": twin.public_id})
    assert set(Version.objects.filter(reason="Fuga.")) == {leak, twin}


def test_a_restore_erases_again_without_a_new_fact(nl, forget):
    leak = add_version(add_dataset(nl.culture))
    add_version(leak.dataset, 2)
    add_version(add_dataset(nl.other))
    Dataset.objects.update(state="withdrawn")
    body = {
        "subject": leak.dataset.urn,
        "data": {"version": leak.urn, "source": leak.source_sha256},
        "at": AT.isoformat(),
    }
    for kind, standing in (("withdrawn", "published"), ("erased", "erased"), ("erased", "erased")):
        slots.erase_returned(f"catalogue.version-{kind}", body)
        assert_saved(leak, standing=standing)
    forget.assert_called_once_with(leak, True, SYSTEM, AT)
    assert list_facts(leak.dataset) == []
    assert_saved(leak.dataset, due_on=None)


def test_bytes_that_nothing_names_are_dropped_until_they_are_gone(nl, monkeypatch):
    leak = add_version(add_dataset(nl.culture), cells="leak", standing="erased")
    monkeypatch.setattr(queries.files, "holds", lambda blob: blob.pk == digest("leak.csv"))
    monkeypatch.setattr(reactions.files, "drop_bytes", dropped := Mock())
    with pytest.raises(OSError, match="still holds"):
        reactions.finish_erasure(Mock(data={"version": leak.urn}))
    add_upload(leak.dataset, "waiting", blob=Blob.objects.create(sha256=digest("leak.csv"), size=1))
    reactions.finish_erasure(Mock(data={"version": leak.urn}))
    dropped.assert_called_once()


def test_a_machine_drops_the_copies_of_what_was_erased_and_old_ones_that_nobody_can_ask_for(nl, settings, tmp_path):
    settings.COPIES_ROOT, dataset, sweeper = tmp_path, add_dataset(nl.culture), tasks.Sweeper()
    young, erased = add_version(dataset, 1, standing="withdrawn"), add_version(dataset, 2, standing="erased")
    staying = [
        young,
        add_version(dataset, None),
        add_version(dataset, 3, cells="a"),
        add_version(dataset, 4, cells="a", standing="erased"),
    ]
    going = [
        erased,
        add_version(dataset, 5, standing="withdrawn"),
        add_version(add_dataset(nl.culture, state="withdrawn")),
    ]
    for one in staying + going:
        (tmp_path / one.sha256).mkdir(exist_ok=True)
        os.utime(tmp_path / one.sha256, ((AT - HOUR).timestamp() - (one not in (young, erased)),) * 2)
    assert sweeper.sweep_copies() == 3
    assert {one.name for one in tmp_path.iterdir()} == {one.sha256 for one in staying}
