"""The commands for whoever runs an installation."""

from __future__ import annotations

import json
from importlib import import_module
from pathlib import Path
from typing import Annotated

import typer

from tequio.config.cli.frame import REFUSED, Json, _, command, load_modules, read_settings, require_ready, set_up


@command(_("Say which version this is."))
def version(as_json: Json = False) -> None:
    from tequio.config.version import parse_version, read_version

    exact = read_version()
    typer.echo(json.dumps(parse_version(exact)) if as_json else f"tequio {exact}")


@command(_("Bring this installation up to this version. Doing it again changes nothing."))
def migrate(
    dry_run: Annotated[bool, typer.Option("--dry-run", help=_("Only say what it would do."))] = False,
) -> None:
    set_up(begins=True)
    from tequio.config.ops import migrating, progress, serving

    steps = migrating.foresee()
    for step in steps or [_("Everything is of this version.")]:
        typer.echo(step)
    if dry_run:
        return
    with serving.lock_installation(), progress.show_progress() as shown:
        migrating.migrate(shown)


@command(_("Read documents in a template, and say every doubt. Writes nothing without --confirm."), name="import")
def import_documents(
    files: Annotated[list[Path], typer.Argument(help=_("Documents, or a folder or .zip of them."))],
    plan: Annotated[str, typer.Option(help=_("Id of the plan that the commitments belong to."))] = "",
    confirm: Annotated[bool, typer.Option("--confirm", help=_("Write them as drafts of the plan."))] = False,
    as_json: Json = False,
) -> int:
    require_ready(wires=confirm)
    load_modules(lambda: import_module("tequio.config.ops.folder"))
    from tequio.config.ops import documents, folder, progress

    if folder.is_folder(files):
        with progress.show_progress(quiet=as_json) as shown:
            outcomes = folder.import_folder(files, plan=plan, confirm=confirm, progress=shown)
        said = json.dumps(folder.report_json(outcomes), ensure_ascii=False)
        typer.echo(said if as_json else "\n".join(folder.report_lines(outcomes)))
        return REFUSED if any(one.state == "refused" for one in outcomes) else 0
    with progress.show_progress(quiet=as_json) as shown:
        read = documents.preview(files, shown)
    made = documents.write_drafts(read, plan=plan) if confirm else []
    if as_json:
        typer.echo(json.dumps(documents.report_json(read, made), ensure_ascii=False))
    else:
        for line in documents.report_lines(read, made):
            typer.echo(line)
        if not confirm:
            typer.echo(_("Nothing was written. Add --plan and --confirm to write the drafts."))
    return 0 if all(one.reading.drafts for one in read) else REFUSED


@command(_("Import an export of requests for information. Nothing is kept of who asked."), name="import-requests")
def import_requests(
    file: Annotated[Path, typer.Argument(help=_("CSV, Excel, JSON or a zip of them."), exists=True, dir_okay=False)],
    place: Annotated[str, typer.Option(help=_("The government, as in its addresses: nl."))],
    as_json: Json = False,
    institution: Annotated[str, typer.Option(help=_("The institution of the rows that name none."))] = "",
    column: Annotated[
        list[str] | None,
        typer.Option(help=_("FIELD=HEADING, for folio, date, institution, description or kind; may be repeated.")),
    ] = None,
) -> int:
    require_ready()
    from tequio.config.ops import progress
    from tequio.diagnostics.cli import import_export

    stage = _("Rows read")
    with progress.show_progress(quiet=as_json) as shown:
        told, lines = import_export(file, place, lambda count: shown(f"{stage}: {count:,}"), institution, column or ())
    typer.echo(json.dumps(told) if as_json else "\n".join(lines))
    return 0 if told["stage"] == "done" else REFUSED


@command(_("Write the open data of the public plans. CSV and JSON, with the meaning of each field."))
def export(
    folder: Annotated[Path, typer.Argument(help=_("Where to write: one folder for each plan."))],
    plan: Annotated[str, typer.Option(help=_("Id of the only plan to write."))] = "",
    as_json: Json = False,
) -> None:
    require_ready()
    from tequio.config.ops import documents, progress

    with progress.show_progress(quiet=as_json) as shown:
        written = documents.export_plans(folder, plan=plan, progress=shown)
    typer.echo(json.dumps([str(path) for path in written]) if as_json else "\n".join(map(str, written)))


@command(_("Make the search's index again: search rebuild. From what is public."))
def search(what: Annotated[str, typer.Argument(help=_("What to do: rebuild."))], as_json: Json = False) -> int:
    if what != "rebuild":
        raise typer.BadParameter(_("Only “rebuild” is known."))
    require_ready()
    from tequio.portal import cli

    found = cli.rebuild_search()
    typer.echo(json.dumps({"found": found}) if as_json else _("%(n)s public things can be found.") % {"n": found})
    return 0


@command(_("Look the installation over. Says what to do; exits with 0 fine, 1 warnings, 2 faults."))
def doctor(
    every_file: Annotated[bool, typer.Option(help=_("Hash every stored file, not a sample."))] = False,
    as_json: Json = False,
) -> int:
    set_up(wires=False)
    from tequio.config.ops import doctor as examining

    findings = examining.examine(every_file=every_file)
    if as_json:
        typer.echo(json.dumps([vars(one) for one in findings], ensure_ascii=False))
    else:
        marks = {"fine": _("fine"), "warning": _("WARNING"), "fault": _("FAULT")}
        for one in findings:
            typer.echo(f"{marks[one.level]:<8} {one.check:<11} {one.says}")
            if one.do:
                typer.echo(f"{'':<20} → {one.do}")
    return examining.exit_code(findings)


@command(_("Make a new secret key. The old one goes on opening what it closed."))
def new_secret_key() -> None:
    set_up()
    from tequio.config.ops import rekeying

    kept = rekeying.make_secret_key()
    typer.echo(_("The new key is made. Restart `tequio serve` now: until then it works with the old one."))
    typer.echo(_("The old one stays in %(file)s. `tequio doctor` says when nobody needs it.") % {"file": kept})


@command(
    _("Run one of Django's own commands."),
    context_settings={"ignore_unknown_options": True, "allow_extra_args": True},
    add_help_option=False,
)
def manage(context: typer.Context) -> None:
    read_settings()
    from django.core.management import ManagementUtility

    from tequio.config.ops import explaining

    explaining.make_no_database()
    utility = ManagementUtility(["tequio manage", *context.args])
    utility.prog_name = "tequio manage"
    utility.execute()
