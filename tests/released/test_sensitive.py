"""The priority groups that a release kept beside people…"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from tests.cli.installation import Installation, installation
from tests.released.conftest import since
from tests.released.looking import opened, rows

pytestmark = [pytest.mark.slow, pytest.mark.postgres]

HIV, OLDER = "people-living-with-hiv", "older-persons"
# The sample's people named no group: these do, in the tables as the release left them.
PLANT = f"""
from django.db import connection
from django.db.migrations.loader import MigrationLoader
loader = MigrationLoader(connection)
model = loader.project_state([one for one in loader.applied_migrations if one in loader.graph.nodes]).apps.get_model

def copy(row, count, **columns):
    for n in range(count):
        row.pk, row.groups = None, "{OLDER} {HIV}" if n < 2 else "{OLDER}" if n < 7 else ""
        if hasattr(row, "public_id"):
            row.public_id = f"z{{next(numbers):09}}"
        vars(row).update(columns)
        row.save()

numbers = iter(range(1000))
came = model("gatherings.Registration").objects.filter(has_arrived=True).first()
model("gatherings.Gathering").objects.filter(seating=came.seating).update(state="reported")
copy(came, 12, code="", has_arrived=True)
copy(came, 3, has_arrived=False)
copy(model("gatherings.Registration").objects.exclude(seating=came.seating).first(), 1, code="")
copy(model("consultations.Participant").objects.first(), 12, key=None)
sent = model("questionnaires.Response").objects.filter(state="submitted", institution=None, merged_into=None).first()
copy(sent, 12, token_hash=None, fingerprint="f" * 64)
copy(sent, 1, state="draft")
heard = {{"total": 3, "counts": {{"groups": {{"{HIV}": 1}}}}}}
sums = {{"responses": 3, "heard": heard}}
model("questionnaires.Snapshot").objects.create(questionnaire=sent.version.questionnaire, erased=sums, shown=sums)
print(came.seating.gathering_id)
"""
READ = """
import json
from tequio.gatherings.models import Gathering
from tequio.gatherings.tables.queries import hear_gathering
from tequio.consultations.models import Consultation
from tequio.questionnaires.models import Questionnaire
from tequio.people.models import SensitiveCount
kinds = {one.urn: kind.__name__ for kind in (Gathering, Consultation, Questionnaire) for one in kind.objects.all()}
side = hear_gathering(Gathering.objects.get(pk=%s)).balance.sides[-1]
kept = sorted((kinds[one.subject], one.counts) for one in SensitiveCount.objects.all())
print(json.dumps({"kept": kept, "shown": {one.code: one.count for one in side.shares if one.count}}))
"""


@since("v2", until="v2")
def test_become_counts_and_stay_in_no_other_row(original: Installation, upgraded: Any, tmp_path: Path) -> None:
    with installation(tmp_path, "planted", like=original) as site:
        gathering = int(site.tell(PLANT))
        assert sum(HIV in row for row in rows(site)["gatherings_registration"]) == 5
        site.run("migrate")
        told, now = json.loads(site.tell(READ % gathering)), rows(site)
        with opened(site) as ask:
            for table in ("gatherings_seating", "consultations_consultation", "questionnaires_questionnaire"):
                assert {bool(one) for (one,) in ask.execute(f"SELECT asks_groups FROM {table}")} == {False}

    assert told["shown"] == {OLDER: 7}
    assert told["kept"] == [
        ["Consultation", {OLDER: 7, HIV: 2}],
        ["Gathering", {OLDER: 7, HIV: 2}],
        ["Questionnaire", {OLDER: 7, HIV: 3}],
    ]
    unplanted = rows(upgraded)
    naming = {name for name in now if str(now[name]).count(HIV) != str(unplanted[name]).count(HIV)}
    assert naming == {"people_sensitivecount"}
    assert "f" * 64 not in str(now["questionnaires_response"])
