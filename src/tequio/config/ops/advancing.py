"""Running the migrations that a database lacks, with the new tables of each made at once (decision 0051).

Django draws every model anew at each step, which takes minutes over a few rooms. A table that a migration makes has no
rows yet, so only its last shape matters. A step that changes one table is shown that table and the keys that it points
to. All other steps see every model. They run in the order in which they were written.
"""

from __future__ import annotations

from collections.abc import Iterable

from django.db import connection
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations import (
    AddConstraint,
    AddField,
    AddIndex,
    AlterField,
    CreateModel,
    RemoveConstraint,
    RemoveIndex,
)
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.operations.base import Operation
from django.db.migrations.state import ModelState, ProjectState
from django.db.migrations.utils import resolve_relation

Key = tuple[str, str]  # of a model: its app and its name


class NewTables(Operation):
    """Steps in a row that only make tables, or add to those same tables."""

    def __init__(self) -> None:
        self.steps: list[Operation] = []

    @property
    def names(self) -> list[str]:
        """The models that it makes."""
        return [one.name.lower() for one in self.steps if isinstance(one, CreateModel)]

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        """Take all steps on a state without drawn models: it draws them once, when they are next asked for."""
        vars(state).pop("apps", None)
        for one in self.steps:
            one.state_forwards(app_label, state)

    def database_forwards(
        self, app_label: str, schema_editor: BaseDatabaseSchemaEditor, from_state: ProjectState, to_state: ProjectState
    ) -> None:
        """Make each table as the last step leaves it."""
        for one in self.steps:
            if isinstance(one, CreateModel):
                one.database_forwards(app_label, schema_editor, from_state, to_state)


class _Narrow(Operation):
    """A step that concerns no table that points to its own."""

    def __init__(self, step: Operation, names: list[str]) -> None:
        self.step, self.names = step, names

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        vars(state).pop("apps", None)
        self.step.state_forwards(app_label, state)

    def database_forwards(
        self, app_label: str, schema_editor: BaseDatabaseSchemaEditor, from_state: ProjectState, to_state: ProjectState
    ) -> None:
        before, after = (_cut_state(one, [(app_label, name) for name in self.names]) for one in (from_state, to_state))
        self.step.database_forwards(app_label, schema_editor, before, after)


def apply_pending() -> None:
    """Run each migration that the database lacks, in a transaction of its own."""
    executor = MigrationExecutor(connection)
    executor.loader.check_consistent_history(connection)
    ends = executor.loader.graph.leaf_nodes()
    if not (lacking := {one for one, _backwards in executor.migration_plan(ends)}):
        return
    executor.recorder.ensure_schema()
    state = ProjectState(real_apps=executor.loader.unmigrated_apps)
    every = [one for one, _backwards in executor.migration_plan(ends, clean_start=True)]
    for migration in (one for one in every if one not in lacking):
        migration.mutate_state(state, preserve=False)
    for migration in (one for one in every if one in lacking):
        steps = list(map(_narrow_step, join_steps(migration.operations)))
        vars(migration)["operations"] = steps  # of this run, not of its class
        state = executor.apply_migration(state, migration)


def _narrow_step(step: Operation) -> Operation:
    if isinstance(step, NewTables):
        return _Narrow(step, step.names)
    # Only to a unique column can another table point.
    if isinstance(step, AddField | AddConstraint | AddIndex | RemoveConstraint | RemoveIndex) or (
        isinstance(step, AlterField) and not step.field.unique
    ):
        return _Narrow(step, [step.model_name.lower()])
    return step


def _cut_state(state: ProjectState, wanted: list[Key]) -> ProjectState:
    """Return a state of some models, and of the keys of those that they point to."""
    found = {key: state.models[key] for key in wanted if key in state.models}
    waiting = list(found)
    while waiting:
        model = found[key := waiting.pop()]
        relations = [one.remote_field for one in model.fields.values() if one.remote_field]
        whole = [*model.bases, *(getattr(one, "through", None) for one in relations)]
        for name in (one for one in (*whole, *(one.model for one in relations)) if isinstance(one, str)):
            other = resolve_relation(name, *key)
            known = state.models.get(other)
            if known and found.get(other) is not known and (name in whole or other not in found):
                found[other] = known if name in whole else _keep_keys(known)
                waiting.append(other)
    return ProjectState({key: found[key] for key in state.models if key in found}, state.real_apps)


def _keep_keys(model: ModelState) -> ModelState:
    """Return a model with only the columns to which another table can point."""
    fields = [(name, one) for name, one in model.fields.items() if one.unique]
    options = {name: value for name, value in model.options.items() if name in ("db_table", "proxy", "managed")}
    return ModelState(model.app_label, model.name, fields, options, model.bases)


def join_steps(steps: Iterable[Operation]) -> list[Operation]:
    """Return the steps of a migration, with those that make tables in a row as one."""
    joined: list[Operation] = []
    new = NewTables()
    for step in steps:
        adds = isinstance(step, AddField | AddConstraint | AddIndex) and step.model_name.lower() in new.names
        if adds or isinstance(step, CreateModel):
            if not new.steps:
                joined.append(new)
            new.steps.append(step)
        else:
            joined.append(step)
            new = NewTables()
    return joined
