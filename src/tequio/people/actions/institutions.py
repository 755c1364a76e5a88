"""The directory of public bodies, organisations and groups."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.row import has_changes
from tequio.kit.text import fold, tidy
from tequio.people import names, policies, queries
from tequio.people.events import AliasKept, InstitutionAdded, InstitutionChanged, InstitutionNoted
from tequio.people.models import Institution, Jurisdiction
from tequio.people.vocab import Branch, Sector
from tequio.record.actions import audit, record


@transaction.atomic
def add_institution(
    *,
    jurisdiction: Jurisdiction,
    name: str,
    sector: str,
    actor: Actor,
    at: datetime,
    short_name: str = "",
    branch: str = "",
    is_obliged: bool = False,
    aliases: Iterable[str] = (),
    is_listed: bool = True,
) -> Institution:
    """Add an institution to the directory of a place; one that is not `is_listed` only for whoever works there.

    One that only drafts named is that one, which everybody may know of from now on. Raises Denied for whoever is not
    coordination, and Refused if another already has one of its names.
    """
    require(policies.can_manage_institutions(actor, jurisdiction))
    drafted = _find_drafted(jurisdiction, name, short_name) if is_listed else None
    institution = drafted or Institution(jurisdiction=jurisdiction)
    aliases = [*aliases, *institution.names]
    institution.is_obliged, institution.is_listed = is_obliged, is_listed
    _fill_institution(institution, name=name, short_name=short_name, sector=sector, branch=branch, aliases=aliases)
    institution.save()
    if is_listed:
        record(_addition_event(institution), actor=actor, at=at)
    else:
        audit(_note_event(institution, before=""), actor=actor, at=at)
    queries.linkers.ask(institution, actor, at)
    return institution


@transaction.atomic
def list_institution(*, institution: Institution, actor: Actor, at: datetime) -> Institution:
    """Let everybody know of an institution that only drafts named: what names it is public from now on."""
    listed = _lock_institution(institution)
    require(policies.can_list_institution(actor, listed.jurisdiction))
    if listed.is_listed:
        return listed
    listed.is_listed = True
    listed.save()
    record(_addition_event(listed), actor=actor, at=at)
    queries.linkers.ask(listed, actor, at)
    return listed


@transaction.atomic
def change_institution(
    *,
    institution: Institution,
    name: str,
    short_name: str,
    sector: str,
    branch: str,
    is_obliged: bool,
    aliases: Iterable[str],
    actor: Actor,
    at: datetime,
) -> Institution:
    """Correct the data of an institution; a name that it loses stays among its aliases."""
    changed = _lock_institution(institution)
    require(policies.can_manage_institutions(actor, changed.jurisdiction))
    before = changed.name
    kept = [*aliases, before] if fold(before) != fold(name) else aliases
    changed.is_obliged = is_obliged
    _fill_institution(changed, name=name, short_name=short_name, sector=sector, branch=branch, aliases=kept)
    if not has_changes(changed):
        return changed
    changed.save()
    if not changed.is_listed:
        audit(_note_event(changed, before=before), actor=actor, at=at)
        queries.linkers.ask(changed, actor, at)
        return changed
    fact = InstitutionChanged(
        tenant=changed.jurisdiction.urn,
        subject=changed.jurisdiction.urn,
        institution=changed.urn,
        title=changed.name,
        title_before=before,
        sector=changed.sector,
    )
    record(fact, actor=actor, at=at)
    queries.linkers.ask(changed, actor, at)
    return changed


@transaction.atomic
def keep_alias(*, institution: Institution, alias: str, actor: Actor, at: datetime) -> Institution:
    """Note another way in which documents write an institution."""
    named = _lock_institution(institution)
    require(policies.can_manage_institutions(actor, named.jurisdiction))
    named.aliases = _check_aliases(named, [*named.aliases, alias])
    named.save()
    trace = AliasKept(tenant=named.jurisdiction.urn, subject=named.urn, institution=named.urn)
    audit(trace, actor=actor, at=at)
    queries.linkers.ask(named, actor, at)
    return named


def _find_drafted(jurisdiction: Jurisdiction, *called: str) -> Institution | None:
    """Return the institution that drafts call by one of some names, while nobody else knows of it."""
    for name in called:
        found = queries.institution_called(jurisdiction, name)
        if found and not found.is_listed and names.key(found.name) == names.key(name):
            return _lock_institution(found)
    return None


def _lock_institution(institution: Institution) -> Institution:
    rows = Institution.objects.with_unlisted().select_related("jurisdiction")
    return lock_row(rows, institution.pk)


def _addition_event(institution: Institution) -> InstitutionAdded:
    place = institution.jurisdiction.urn
    return InstitutionAdded(
        tenant=place,
        subject=place,
        institution=institution.urn,
        title=institution.name,
        sector=institution.sector,
    )


def _note_event(institution: Institution, *, before: str) -> InstitutionNoted:
    return InstitutionNoted(
        tenant=institution.jurisdiction.urn,
        subject=institution.urn,
        institution=institution.urn,
        before={"name": before} if before else {},
        after={"name": institution.name},
    )


def _fill_institution(
    institution: Institution, *, name: str, short_name: str, sector: str, branch: str, aliases: Iterable[str]
) -> None:
    institution.name, institution.short_name = tidy(name), tidy(short_name)
    if not institution.name:
        raise Refused("name", _("Write the name."))
    if sector not in Sector.values:
        raise Refused("sector", _("Choose a sector from the list."))
    if branch and branch not in Branch.values:
        raise Refused("branch", _("Choose a branch from the list."))
    institution.sector, institution.branch = sector, branch
    _check_free(institution, "name", institution.name)
    _check_free(institution, "short_name", institution.short_name)
    institution.aliases = _check_aliases(institution, aliases)


def _check_aliases(institution: Institution, aliases: Iterable[str]) -> list[str]:
    kept: dict[str, str] = {}
    for alias in map(tidy, aliases):
        if alias and fold(alias) not in (fold(institution.name), fold(institution.short_name)):
            _check_free(institution, "aliases", alias)
            kept.setdefault(fold(alias), alias)
    return list(kept.values())


def _check_free(institution: Institution, field: str, name: str) -> None:
    owner = queries.institution_called(institution.jurisdiction, name) if name else None
    if owner is None or owner.pk == institution.pk:
        return
    text = _("“%(name)s” is already a name of %(owner)s. If it is the same one, correct its name there.")
    if names.key(name) == names.key(owner.name):
        text = _("The directory already has “%(owner)s”. If it is the same one, correct its name there.")
    if not owner.is_listed:
        text = _("“%(owner)s” exists and is not public yet: correct its name there, and publish it on its page.")
    raise Refused(field, text % {"name": name, "owner": owner.name})
