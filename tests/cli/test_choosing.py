"""Which tests a change can reach."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests import changed

pytestmark = pytest.mark.slow

ROOT = Path(__file__).resolve().parents[2]


def reached(*paths: str) -> set[str]:
    return {str(path.relative_to(ROOT)) for path in changed.reached(map(Path, paths))}


@pytest.mark.parametrize(
    ("path", "yes", "no"),
    [
        ("src/tequio/tracking/views/lists.py", "src/tequio/tracking/tests/test_pages.py", "src/tequio/plans/tests"),
        ("src/tequio/people/templates/people/x.html", "src/tequio/plans/tests/test_pages.py", "src/tequio/tables"),
        (
            "src/tequio/people/locale/es/LC_MESSAGES/django.po",
            "src/tequio/plans/tests/test_pages.py",
            "src/tequio/tables",
        ),
        ("src/tequio/tables/rules/rule.py", "src/tequio/tables/rules/tests/test_rules.py", "src/tequio/plans"),
        ("src/tequio/kit/clock.py", "src/tequio/jobs/tests/test_worker.py", "src/tequio/tables/mexico"),
        ("src/tequio/kit/renames.py", "tests/released/test_renames.py", "src/tequio/tlog"),
        ("src/tequio/tlog/note.py", "tests/cli/test_log.py", "src/tequio/paper"),
        ("src/tequio/plans/tests/pages.csv", "tests/contracts/test_pages.py", "src/"),
        ("docs/manual.md", "tests/house/test_docs.py", "src/"),
        ("tests/browser.py", "src/tequio/tables/rules/tests/test_rules.py", "nothing is left out"),
        ("src/tequio/config/slots.py", "src/tequio/people/tests/test_pages.py", "nothing is left out"),
    ],
)
def test_a_change_reaches_whoever_stands_on_it(path: str, yes: str, no: str) -> None:
    found = reached(path)

    assert yes in found
    assert [one for one in found if one.startswith(no)] == []


def test_a_changed_test_reaches_itself() -> None:
    own = str(Path(__file__).relative_to(ROOT))

    assert reached(own) == {own}
