"""What a sheet must say to be kept."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.kit.link import slip
from tequio.kit.policy import Refused
from tequio.kit.proactive import Progress
from tequio.people.vocab import Level
from tequio.practices.bank import queries
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.bank.vocab import LINES, LONGEST_ADDRESS, NEEDED, TEXTS, PracticeKind, PracticeTag, SheetState
from tequio.practices.checks import take_words
from tequio.practices.vocab import LONGEST_LINE, LONGEST_TEXT, Component

_CHOSEN = ("institution", "sector", "scope", "relation", "commitment", "pledged", "progress")


def take_text(name: str, said: str, *, is_needed: bool = False) -> str:
    """Return one of the texts of a sheet, in either language."""
    return take_words(name, said, LONGEST_LINE if name in LINES else LONGEST_TEXT, is_needed=is_needed)


def take_address(name: str, said: str) -> str:
    """Return a web address, or nothing."""
    if (address := take_words(name, said, LONGEST_ADDRESS)) and slip(address):
        raise Refused(name, _("Write the whole link to a web page, with its https://"))
    return address


def fill_sheet(sheet: PracticeSheet, values: Mapping[str, Any]) -> None:
    """Give a sheet what was written; what `values` lacks stays. English whose Spanish changes is set aside."""

    def read_value(name: str) -> Any:
        return values.get(name, getattr(sheet, name))

    for name in TEXTS[sheet.kind]:
        words = take_text(name, read_value(name), is_needed=name in NEEDED)
        if words != getattr(sheet, name) and name in sheet.english:
            sheet.outdated[name] = sheet.english.pop(name)
        setattr(sheet, name, words)
    for name in ("author", "source", "commitment_name"):
        setattr(sheet, name, take_words(name, read_value(name)))
    for name in ("link", "commitment_url"):
        setattr(sheet, name, take_address(name, read_value(name)))
    for name in _CHOSEN:
        setattr(sheet, name, read_value(name))
    sheet.components = [one for one in Component.values if one in read_value("components")]
    sheet.tags = [one for one in PracticeTag.values if one in read_value("tags")]
    sheet.exercises = sorted(set(read_value("exercises")))
    _check_author(sheet)
    _check_relation(sheet)
    if sheet.kind == PracticeKind.PROACTIVE:
        _check_proactive(sheet)


def refuse_second_sheet(sheet: PracticeSheet) -> None:
    """Refuse a sheet of a pledged practice that has another."""
    others = PracticeSheet.objects.exclude(pk=sheet.pk).exclude(state=SheetState.WITHDRAWN)
    if sheet.pledged and others.filter(pledged=sheet.pledged).exists():
        raise Refused("pledged", _("That practice has its sheet already: correct that one."))


def _check_author(sheet: PracticeSheet) -> None:
    if body := sheet.institution:
        if body.jurisdiction_id != sheet.jurisdiction_id or not body.is_listed:
            raise Refused("institution", _("Choose an institution from this government's directory."))
        sheet.sector = sheet.sector or body.sector
    if bool(body) == bool(sheet.author) and (body or not sheet.application_id):
        raise Refused("institution", _("Choose the institution or write the name of the organisation: one of the two."))


def _check_relation(sheet: PracticeSheet) -> None:
    elsewhere = (sheet.commitment_name, sheet.commitment_url)
    if not sheet.relation:
        if sheet.commitment or any(elsewhere):
            raise Refused("relation", _("Say whether it replicates that commitment or complements it."))
        return
    if sheet.scope not in (Level.STATE, Level.MUNICIPALITY):
        raise Refused("scope", _("Only the practice of a state or a municipality counts as a local replication."))
    if any(elsewhere) if sheet.commitment else not all(elsewhere):
        raise Refused("commitment", _("Choose a commitment on this site, or write the name and link of another."))
    if sheet.commitment and not queries.national_commitments().filter(pk=sheet.commitment.pk).exists():
        raise Refused("commitment", _("Choose a public commitment of a national plan."))


def _check_proactive(sheet: PracticeSheet) -> None:
    if not sheet.institution:
        raise Refused("institution", _("Choose an institution from this government's directory."))
    if sheet.pledged:
        if not queries.find_pledged().filter(key=sheet.pledged, body=sheet.institution.current_id).exists():
            raise Refused("pledged", _("Choose a practice that this institution pledged."))
        refuse_second_sheet(sheet)
        if sheet.progress or sheet.link:
            raise Refused(
                "progress" if sheet.progress else "link",
                _("Leave this empty: it is said in the pledge, and shown here."),
            )
    elif sheet.progress not in Progress.values:
        raise Refused("progress", _("Choose how it stands."))
    elif sheet.progress == Progress.PUBLISHED and not sheet.link:
        raise Refused("link", _("Say where it can be seen."))
