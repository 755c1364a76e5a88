"""Every change is one visible function: see actions_law.py for the shape."""

from __future__ import annotations

import ast
from collections.abc import Iterator, Sequence
from textwrap import dedent

import pytest

from tests.house.actions_law import (
    WORKFLOW_ACTIONS,
    broken,
    called,
    exported,
    is_imperative,
    private_functions,
    public_actions,
)
from tests.house.sources import SRC, Module, address_of, floors, nobody, own_modules, place, sample
from tests.house.test_writes import is_excused


def rooms_of_actions() -> dict[tuple[str, str], list[Module]]:
    """Return the modules of actions of each room above the record, and of each subject of one."""
    rooms: dict[tuple[str, str], list[Module]] = {}
    for module in own_modules():
        if module.step == "actions" and floors()[module.room] > floors()["record"]:
            rooms.setdefault((module.room, module.subject), []).append(module)
    return rooms


def offenders() -> Iterator[str]:
    """Say what is wrong with each action; those of a subject may call the private functions of its room, too."""
    rooms = rooms_of_actions()
    for (room, _subject), package in rooms.items():
        private = private_functions(rooms.get((room, ""), [])) | private_functions(package)
        for module, function in public_actions(package):
            yield from broken(module, function, private)


def is_hidden(names: Sequence[str], public: frozenset[str]) -> bool:
    """Tell whether an import names something that is neither an action nor a workflow."""
    return any(name not in public and not name.endswith("WORKFLOW") for name in names)


def past_the_door() -> Iterator[str]:
    """Yield the imports that reach into the actions of a room or a subject past what they hand out."""
    rooms = rooms_of_actions()
    public = {where: exported(package) for where, package in rooms.items()}
    for module in own_modules():
        home = {(module.room, module.subject), (module.room, "")} if module.step == "actions" else set()
        for node, name, imported, _ in module.imports:
            to = address_of(f"{name}.{imported}" if imported else name)
            where = (to.room, to.subject)
            if to.step == "actions" and where in rooms and where not in home and is_hidden(to.below, public[where]):
                yield place(module, node, f"reaches for {'.'.join([*filter(None, to[:3]), *to.below])}")


@pytest.mark.parametrize("room", ["files", "people", "plans", "tracking"])
def test_the_rooms_of_the_heart_have_actions(room: str) -> None:
    package = rooms_of_actions().get((room, ""))

    assert package, f"{room} has no actions"
    assert list(public_actions(package))


def test_every_action_has_the_shape_of_one() -> None:
    assert rooms_of_actions()
    nobody(offenders())


def test_nobody_reaches_past_the_door_of_actions() -> None:
    assert rooms_of_actions()
    nobody(past_the_door())


def test_actions_are_only_in_actions() -> None:
    """A transaction opened elsewhere is a change that no sentence of the manual tells."""
    free = {"record", "jobs", "config"}
    found = [
        f"{module.where} opens a transaction"
        for module in own_modules()
        if module.step != "actions"
        and module.room not in free
        and "transaction.atomic" in module.text
        and not is_excused(module)
    ]

    assert (SRC / "record" / "actions.py").exists()
    nobody(found)


def test_no_action_takes_for_granted_that_its_row_is_still_there() -> None:
    """`get(pk=…)` is a 500 if somebody deleted the row meanwhile; `kit/locking.py` refuses in words."""
    nobody(
        place(module, node, "must use lock_row or reload_row")
        for module in own_modules()
        if floors().get(module.room, 0) > floors()["record"]
        for node in module.nodes
        if isinstance(node, ast.Call) and called(node) == "get" and "pk" in {one.arg for one in node.keywords}
        if module.step == "actions" or "select_for_update" in ast.unparse(node)
    )


GOOD = '''
@transaction.atomic
def close_call(*, call, actor, at):
    """Close a call."""
    require(policies.can_close(actor, call))
    {body}
'''


def verdict(body: str, shape: str = GOOD) -> list[str]:
    source = shape.replace("    {body}", "\n".join("    " + line for line in dedent(body).strip().splitlines()))
    module = sample(source)
    ((_, action),) = public_actions([module])
    return [one.split(" ", 1)[1] for one in broken(module, action, private_functions([module]))]


@pytest.mark.parametrize(
    "body",
    [
        "record(Closed(), actor=actor, at=at)",
        "audit(Closed(), actor=actor, at=at)\nreturn call",
        "return record.record(Closed())",
        "if call.is_closed:\n    return call\nrecord(Closed())\nreturn call",
        "if call.is_public:\n    record(Closed())\nelse:\n    audit(Closed())",
        "record(A()) if call.is_public else audit(B())",
        "if call.is_closed:\n    raise Refused(None, 'closed')\nrecord(Closed())",
        "with lock():\n    record(Closed())",
    ],
)
def test_one_fact_is_the_law(body: str) -> None:
    assert verdict(body) == []


@pytest.mark.parametrize(
    ("body", "says"),
    [
        ("call.save()", "may end without its fact"),
        ("if call.is_public:\n    record(A())", "may end without its fact"),
        ("record(A())\naudit(B())", "may state two facts"),
        ("for one in call.all():\n    record(A())", "may state two facts"),
        ("if call.is_public:\n    record(A())\nrecord(B())", "may state two facts"),
        ("[record(A()) for one in call.all()]", "may state two facts"),
    ],
)
def test_the_law_of_one_fact_bites(body: str, says: str) -> None:
    assert f"close_call {says}" in verdict(body)


def test_the_actions_of_a_workflow_have_the_shape_of_one() -> None:
    (module,) = (one for one in own_modules() if one.parts == ("people", "actions", "workflow"))
    methods = {one.name: one for one in module.functions()}
    private = {name: one for name, one in methods.items() if name.startswith("_")}
    found = {one.split(" ", 1)[1] for name in WORKFLOW_ACTIONS for one in broken(module, methods[name], private)}

    takes_self = {f"{name} takes arguments without their names" for name in WORKFLOW_ACTIONS}
    assert found - takes_self == {"restore may state two facts"}  # decision 0054


def test_a_private_function_may_state_the_fact() -> None:
    helper = '\ndef _close(call):\n    """Close."""\n    record(Closed())\n'

    assert verdict("_close(call)", GOOD + helper) == []
    assert "close_call may state two facts" in verdict("_close(call)\nrecord(Again())", GOOD + helper)


@pytest.mark.parametrize(
    ("before", "after", "says"),
    [
        ("@transaction.atomic", "", "is not atomic"),
        ("(*, call", "(call, *", "takes arguments without their names"),
        ("actor, at)", "at)", "does not take actor"),
        (", at)", ")", "does not take at"),
        ("Close a call.", "Closes a call.", "does not open with one imperative line"),
        ("    require(", "    print(", "never calls require()"),
    ],
)
def test_the_law_of_shape_bites(before: str, after: str, says: str) -> None:
    assert any(says in one for one in verdict("record(A())", GOOD.replace(before, after, 1)))


@pytest.mark.parametrize(
    ("line", "is_one"),
    [
        ("Accept a piece.", True),
        ("Process a file.", True),
        ("accept a piece.", False),
        ("Accepts a piece.", False),
        ("Accepting a piece.", False),
        ("Accept a piece", False),
        ("", False),
    ],
)
def test_an_imperative_line_is_known(line: str, is_one: bool) -> None:
    assert is_imperative(line) is is_one
