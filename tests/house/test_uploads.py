"""No transaction comes to keep an upload that was not examined before it began (files/examination.py)."""

from __future__ import annotations

import ast

from tests.house.actions_law import called, is_atomic
from tests.house.sources import SRC, Module

# They call an action that takes uploads, and give it none; or their only caller has examined them.
EXCUSED = {"_keep_row", "advance_workbook", "begin_from_tables", "comment_passage", "enter_comment", "want_data"}
EXCUSED |= {"prepare_preview", "publish_draft"}


def test_every_atomic_action_that_keeps_an_upload_examines_it_first() -> None:
    paths = [*SRC.rglob("actions.py"), *SRC.rglob("actions/*.py"), SRC / "evidence" / "checks.py"]
    calls = {
        function: {called(node) for node in ast.walk(function) if isinstance(node, ast.Call)}
        for path in paths
        for function in Module(path).nodes
        if isinstance(function, ast.FunctionDef)
    }
    keeping = {"keep_file"}
    while more := {one.name for one, names in calls.items() if names & keeping} - keeping - EXCUSED:
        keeping |= more

    assert {
        one.name
        for one, names in calls.items()
        if names & keeping
        and (is_atomic(one) or "atomic" in names)
        and "examine_ahead" not in names
        and [ast.unparse(first) for first in one.decorator_list[:1]] != ["examine_first"]
    } == EXCUSED
