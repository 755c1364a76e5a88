"""What came after a mark is found among entries and traces, each counted by its own numbers."""

import pytest

from tequio.record import actions
from tequio.record.queries import since
from tequio.record.tests.bells import CHAPEL, RINGER, TENANT, TOWER, BellOiled, BellRung, ring


@pytest.mark.parametrize(("entries", "traces"), [(1, 4), (4, 1)])
def test_only_what_came_later_and_is_of_those_kinds(site, at, entries, traces):
    for _ in range(entries):
        ring(at)
    for _ in range(traces):
        actions.audit(BellOiled(tenant=TENANT, subject=TOWER), actor=RINGER, at=at)
    mark = since.mark_present()
    ring(at, subject=CHAPEL, times=3)
    actions.audit(BellOiled(tenant=TENANT, subject=CHAPEL), actor=RINGER, at=at)

    for kind in (BellRung.name, BellOiled.name):
        assert list(since.list_subjects_since(mark, [kind])) == [(kind, TENANT, CHAPEL)]
    assert since.list_values_since(mark, [BellRung.name], TENANT, "times") == {"3"}
    assert since.list_values_since(mark, [BellRung.name], CHAPEL, "times") == set()
