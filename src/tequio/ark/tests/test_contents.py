"""The ark of a place…"""

from __future__ import annotations

import csv
import json
import re
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import bagit
import pytest

from tequio.ark import names
from tequio.ark.cli import write_ark
from tequio.ark.exports import bounds, pages
from tequio.ark.tests import worlds
from tequio.ark.tests.worlds import AT
from tequio.ark.vocab import Omission
from tequio.catalogue.tests import worlds as catalogue
from tequio.catalogue.usage import counters
from tequio.people.tests import worlds as people
from tequio.plans import actions as drafting
from tequio.plans.tests import worlds as plans
from tequio.record import queries as record
from tequio.tracking.tests import worlds as tracking

pytestmark = [pytest.mark.slow, pytest.mark.django_db, pytest.mark.one_database]
# Most of the time of a walk; the ark of the demo has them (tests/scenarios/test_ark_on_a_stick.py).
DEAR = re.compile(r"xlsx|pdf|docx|png|formato=|ver=|/preguntas/|/historial/|/fechas/")


@pytest.fixture(scope="module")
def made(django_db_setup: None, django_db_blocker: Any, tmp_path_factory: pytest.TempPathFactory) -> SimpleNamespace:
    folder = tmp_path_factory.mktemp("ark")
    with worlds.passing_site(folder, django_db_blocker), pytest.MonkeyPatch.context() as patch:
        world = plans.drafts(AT)
        drafting.publish_plan(plan=world.plan, actor=world.coordination, at=AT)
        drafting.publish_commitment(commitment=world.lab, actor=world.coordination, at=AT)
        leaf, other = plans.milestone(world.lab, "Convenios"), people.mexico(AT)
        drafting.publish_plan(plan=plans.plan(other, AT, name="Plan de otro lugar"), actor=other.coordination, at=AT)
        shown = tracking.hand_in(leaf, world.liaison, AT, upload=tracking.text_file("Minuta a la vista"))
        tracking.accept(shown, world.coordination, AT)
        tracking.hand_in(leaf, world.liaison, AT, upload=tracking.text_file("Minuta sin revisar"))
        catalogue.published(world, AT)
        catalogue.draft(world, AT, title="Tabla sin publicar")
        world.entries = [row.stated for row in record.feed(tenant=world.jurisdiction.urn)]
        world.ark, world.uses, world.address = folder / "arca", [], world.lab.get_absolute_url()
        judge = bounds.judge_address
        patch.setattr(
            bounds, "judge_address", lambda *link: Omission.REPEATED if DEAR.search(link[0]) else judge(*link)
        )
        patch.setattr("tequio.record.views.facts.PAGE", 5)
        patch.setattr(counters, "count_use", lambda *use: world.uses.append(use))
        world.sealed = write_ark("nl", world.ark)
    return world


def read_table(path: Path) -> dict[str, str]:
    return {row[0]: row[1] for row in csv.reader(path.read_text().splitlines())}


def test_has_no_dead_link_form_or_script(made: SimpleNamespace) -> None:
    assert made.address in read_table(made.ark / names.ADDRESSES)
    assert list(worlds.find_flaws(made.ark)) == []
    assert list(made.ark.glob("data/e/tequio/built/*.woff2"))


def test_holds_what_is_public_there_and_nothing_else(made: SimpleNamespace) -> None:
    public = [made.lab.title, "Minuta a la vista", catalogue.REQUESTS.splitlines()[1].split(",")[0]]
    drafts = [made.sheet.title, made.sheet.public_id, "Minuta sin revisar", "Tabla sin publicar"]
    others = [made.liaison.user.email, "Plan de otro lugar", "csrfmiddlewaretoken", "PRIVATE+KEY"]

    assert worlds.find_words(made.ark, [*public, *drafts, *others]) == set(public)


def test_holds_every_entry_of_a_paged_record_and_the_texts_that_they_cite(made: SimpleNamespace) -> None:
    addresses, manifest = read_table(made.ark / names.ADDRESSES), (made.ark / names.MANIFEST).read_text()
    cited = {one.type: one.data["text"] for one in made.entries if one.data.get("text")}

    assert sum(one.startswith("/registro/?antes=") for one in addresses) == (len(made.entries) - 1) // 5 > 1
    assert {f"/registro/{one.id}/prueba.tlog-proof" for one in made.entries} <= set(addresses)
    assert len(cited) >= 3
    assert [kind for kind, digest in cited.items() if digest not in manifest] == []


def test_holds_its_data_and_counts_as_no_use(made: SimpleNamespace) -> None:
    assert list(made.ark.glob("data/a/*/*.parquet"))
    assert made.lab.title in (made.ark / "data/datos/compromisos.csv").read_text()
    assert json.loads((made.ark / "data/api/commitments.ndjson").read_text())["id"] == made.lab.public_id
    assert made.uses == []
    assert any(one.startswith("/nl/datos/?institution=") for one in read_table(made.ark / names.ADDRESSES))


def test_has_no_fold_that_held_only_a_form() -> None:
    fold = "<details><summary>{}</summary><div><form><input></form></div>{}</details>"
    tree = pages.read_page((fold.format("Filtrar", " ") + fold.format("Leer", "Un texto")).encode())

    pages.still_page(tree)

    assert tree.xpath("//summary/text()") == ["Leer"]


def test_lists_what_it_left_out(made: SimpleNamespace) -> None:
    omitted = read_table(made.ark / names.OMITTED)

    assert (omitted["/nl/buscar/"], omitted["/datos/"]) == ("needs-server", "elsewhere")
    assert {why for address, why in omitted.items() if "orden=" in address} == {"filter"}
    assert made.sealed.failures == 0


def test_is_a_bag_and_passes_the_checks_that_its_readme_spells(made: SimpleNamespace) -> None:
    assert bagit.Bag(str(made.ark)).validate()
    assert worlds.follow_readme(made.ark) == ["1", "1", "1"]
