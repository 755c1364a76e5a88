"""A comment with a CURP was public before texts were searched. It is found and masked, and no monitor accuses."""

from __future__ import annotations

import io
import zipfile
from types import SimpleNamespace

import pytest
from django.core.cache import cache
from django.test import Client
from django.urls import reverse

from tequio.contributions import actions as speaking
from tequio.contributions.finds import actions, queries, tasks
from tequio.contributions.models import Contribution
from tequio.kit import clock
from tequio.people.actions import erase_entry
from tequio.people.tests.worlds import STRANGER
from tequio.record.vocab import Basis
from tequio.tlog import verify
from tests.scenarios.test_erased_by_law import places_of, taken_home, work
from tests.scenarios.test_said_otherwise import MONDAY, served, world  # noqa: F401
from tests.scenarios.test_slips_in_reviews import list_accused

pytestmark = pytest.mark.slow
CURP = "QEZE850314MNLWRN09"


def read_public(one: Contribution) -> list[str]:
    """Return what a stranger gets of it: its page, search, the interface, a table and the download of everything."""
    cache.clear()
    with clock.frozen(MONDAY):
        work()
        pages = (one.get_absolute_url(), f"{reverse('portal:search')}?q=partera", "/api/v1/contributions")
        said = [Client().get(url).text for url in (*pages, "/nl/preguntas/preguntas.csv")]
        with zipfile.ZipFile(io.BytesIO(b"".join(Client().get(reverse("portal:everything"))))) as whole:
            return [*said, b"".join(map(whole.read, whole.namelist())).decode(errors="replace")]


def test_it_goes_from_everywhere_and_the_record_proves_what_is_left(world: SimpleNamespace) -> None:  # noqa: F811
    by = {"actor": world.coordination, "at": MONDAY}
    about = {"thing": world.lab.urn, "jurisdiction": world.jurisdiction, "kind": "comment", "at": MONDAY}
    one, _token = speaking.submit_contribution(**about, text=f"Soy partera, {CURP}", name=CURP, actor=STRANGER)
    assert all(CURP in said for said in read_public(one))
    assert list_accused(world) == set()

    tasks.search_typed_texts.call()
    (found,) = queries.list_found(world.jurisdiction)
    actions.mask_contribution(contribution=found.row, **by)

    assert [(CURP in said, "•••" in said or "\\u2022" in said) for said in read_public(one)] == [(False, True)] * 5
    assert places_of(CURP) == places_of(CURP.lower()) == []
    assert list_accused(world) == set()
    assert verify.verify_bytes(taken_home(world)).exit_code == 0

    Contribution.objects.filter(pk=one.pk).update(text="Soy [•••]")
    assert list_accused(world) == {"text"}

    one.refresh_from_db()
    erase_entry(event_id=one.edit, basis=Basis.values[0], **by)
    assert list_accused(world) == set()
