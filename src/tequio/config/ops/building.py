"""Making all the tables of an empty database at once.

Migrations replay the history of the tables, and Django draws every model anew at each of its steps: half a minute on a
small machine. A database without a history needs only where it ends: the tables of the last state, then what our
migrations do besides tables (rows, triggers), then the list of migrations, as if each had run. A test holds that both
ways give the same database. An older backup needs the tables of its day: they are made in the same way.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache

from django.apps import apps
from django.db import connection
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations import Migration, RunPython, RunSQL, SeparateDatabaseAndState
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.operations.base import Operation
from django.db.migrations.state import ProjectState


def build(until: Sequence[tuple[str, str]] = ()) -> bool:
    """Make every table of this version, if there is none yet; tell whether it did. A crash leaves nothing behind.

    `until` names the last migration of each application, for the tables of an older version.
    """
    if connection.introspection.table_names():
        return False
    executor = MigrationExecutor(connection)
    ends = list(until) or executor.loader.graph.leaf_nodes()
    plan = [migration for migration, _backwards in executor.migration_plan(ends)]
    state = read_state(frozenset((one.app_label, one.name) for one in plan))
    with connection.schema_editor(atomic=True) as editor:
        for model in state.apps.get_models():
            # The state knows no relations of rooms without migrations: `migrate` makes their tables, if they have any.
            has_history = model._meta.app_label in executor.loader.migrated_apps
            if has_history and model._meta.managed and not model._meta.proxy and not model._meta.swapped:
                editor.create_model(model)
        for label, operation in _own_operations(plan):
            _run_operation(operation, label, editor, state)
        executor.recorder.ensure_schema()
        executor.recorder.migration_qs.bulk_create(
            executor.recorder.Migration(app=migration.app_label, name=migration.name) for migration in plan
        )
    return True


@lru_cache(maxsize=2)
def read_state(migrations: frozenset[tuple[str, str]]) -> ProjectState:
    """Return the models that some migrations leave. Drawing them takes seconds, and a restore asks three times."""
    return MigrationLoader(None).project_state(sorted(migrations))


def _own_operations(plan: list[Migration]) -> Iterator[tuple[str, Operation]]:
    """Yield what our migrations do besides tables; others' only move rows that an empty database does not have."""
    for migration in plan:
        if apps.get_app_config(migration.app_label).name.startswith("tequio."):
            yield from ((migration.app_label, one) for one in migration.operations)


def _run_operation(operation: Operation, label: str, editor: BaseDatabaseSchemaEditor, state: ProjectState) -> None:
    if isinstance(operation, SeparateDatabaseAndState):
        for one in operation.database_operations:
            _run_operation(one, label, editor, state)
    elif isinstance(operation, RunSQL | RunPython):
        operation.database_forwards(label, editor, state, state)
