"""What the command line asks of requests for information."""

from __future__ import annotations

import shlex
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from django.utils.translation import gettext as _

from tequio.diagnostics.requests import actions, intake
from tequio.diagnostics.requests.imports.columns import ColumnFinder
from tequio.diagnostics.requests.queries.counting import list_addressees
from tequio.diagnostics.requests.vocab import FIELDS, OF_COLUMNS, Matching
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import Refused
from tequio.people.models import Jurisdiction
from tequio.people.queries import InstitutionNames

# What --column calls each field.
_OPTIONS = {"folio": "folio", "day": "date", "addressee": "institution", "text": "description", "kind": "kind"}


def import_export(
    path: Path, slug: str, tell: Callable[[int], object], institution: str = "", columns: Sequence[str] = ()
) -> tuple[dict[str, Any], list[str]]:
    """Import a file of this machine; return what came of it, for programs and as lines for people."""
    place = Jurisdiction.objects.filter(slug=slug).first()
    if place is None:
        raise Refused(None, _("No government has this address. Write it as it appears in its pages, such as nl."))
    finder = ColumnFinder(Matching(_read_columns(columns), _find_institution(place, institution)))
    batch = intake.read_import(
        actions.open_import(jurisdiction=place, actor=SYSTEM, at=now()), path, tell=tell, finder=finder
    )
    names = ("stage", "failure", "read", "new", "known", "personal", "unsorted", "skipped")
    told = {name: getattr(batch, name) for name in names}
    told |= {"undecided": list_addressees(place).filter(is_decided=False).count(), "page": batch.get_absolute_url()}
    if batch.failure in OF_COLUMNS and (question := finder.ask()):
        command = _write_command(path, slug, question, finder.said.columns)
        told |= {"missing": [_OPTIONS[name] for name in question.missing], "headings": question.headings}
        return told | {"command": command}, [*_tell_question(question), command]
    says = _("New: %(new)s. Imported before: %(known)s. Names of institutions to decide: %(undecided)s.") % told
    if not batch.is_done:
        says = " ".join([_("Nothing in this file was counted."), batch.get_failure_display()])
    causes = [f"{one['cause']} ({one['count']}): {', '.join(one['rows'])}" for one in batch.causes]
    if "addressee" in batch.skipped:
        causes.append(_("If those without an institution are all of one, import the file again with --institution."))
    return told, [says, *causes, told["page"]]


def _read_columns(columns: Sequence[str]) -> dict[str, str]:
    fields, found = {option: name for name, option in _OPTIONS.items()}, dict[str, str]()
    for one in columns:
        option, equals, heading = map(str.strip, one.partition("="))
        if option not in fields or not (heading or (equals and option in ("institution", "kind"))):
            raise Refused(
                "column",
                _("Write FIELD=HEADING, with one of these fields: %(fields)s.") % {"fields": ", ".join(fields)},
            )
        if heading and heading in found.values():
            raise Refused("column", _("You chose this column twice. Choose another."))
        found[fields[option]] = heading
    return found


def _find_institution(place: Jurisdiction, name: str) -> str:
    if not name:
        return ""
    directory = InstitutionNames(place)
    if found := directory.find(name):
        return found.name
    alike = [one.name for one in directory.find_alike(name)] or directory.titles
    says = _("The directory has no institution of this name. Add it there, or write one of these: %(names)s")
    raise Refused("institution", says % {"names": "; ".join(alike[:10]) + ("…" if alike[10:] else ".")})


def _tell_question(question: Matching) -> list[str]:
    missing, present = _("Columns that are missing or empty"), _("Columns of the file")
    lines = [
        _("Nothing in this file was counted."),
        f"{missing}: {', '.join(str(FIELDS[name]) for name in question.missing)}.",
        f"{present}: {' · '.join(question.headings)}",
    ]
    if "addressee" in question.missing:
        lines.append(
            _("Whose requests are these? Name the institution, or its column with --column institution=HEADING.")
        )
    return [*lines, _("Check this command, write the name in place of any HEADING or INSTITUTION, and run it:")]


def _write_command(path: Path, slug: str, question: Matching, said: Mapping[str, str]) -> str:
    words = ["tequio", "import-requests", str(path), "--place", slug]
    for name, option in _OPTIONS.items():
        is_lacking = name in question.missing and name != "addressee"
        if is_lacking or name in said:
            heading = question.columns.get(name, _("HEADING") if is_lacking else "")
            words += ["--column", f"{option}={heading}"]
    if question.institution or "addressee" in question.missing:
        words += ["--institution", question.institution or _("INSTITUTION")]
    return shlex.join(words)
