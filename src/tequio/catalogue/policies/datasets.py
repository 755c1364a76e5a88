"""Who may describe datasets and publish their versions."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.queries.datasets import find_publisher, obstacles, opens_data, with_same_rows
from tequio.catalogue.vocab import Standing, State
from tequio.kit.actor import Actor, System
from tequio.kit.days import write_day
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Institution, Jurisdiction
from tequio.people.policies import can_change_jurisdiction, coordinates


def can_open_data(actor: Actor, institution: Institution) -> Decision:
    """Work on the datasets of an institution: whoever publishes for it, the coordination, and the site's own jobs."""
    if isinstance(actor, System) or coordinates(actor, institution.jurisdiction_id):
        return YES
    if find_publisher(actor) == institution.current_id:
        return YES
    return no(_("Only its institution and the coordination work on these data."))


def can_change_dataset(actor: Actor, dataset: Dataset) -> Decision:
    """Describe it and bring new versions, unless it was withdrawn."""
    allowed = can_open_data(actor, dataset.institution)
    if allowed and dataset.state == State.WITHDRAWN:
        return no(_("This dataset was withdrawn: publish it again first."))
    return allowed


def can_publish_version(actor: Actor, version: Version) -> Decision:
    """Make a version public, once nothing stands in its way."""
    if not (allowed := can_change_dataset(actor, version.dataset)):
        return allowed
    if version.standing != Standing.DRAFT:
        return no(_("This version was published already."))
    if repeated := _tell_repeated(version):
        return no(repeated)
    reasons = [one for answer in obstacles.ask(version) for one in answer]
    return no(reasons[0]) if reasons else YES


def can_draft_datasets(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Describe a dataset in a place, for one's own institution; the coordination for any."""
    if opens_data(actor, jurisdiction):
        return YES
    return no(_("Datasets are described by the liaison of their institution, or by the coordination."))


def can_set_rules(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Decide what holds for the catalogue of a place: its coordination."""
    return can_change_jurisdiction(actor, jurisdiction)


def can_hand_over_dataset(actor: Actor, dataset: Dataset, institution: Institution) -> Decision:
    """Make a dataset another institution's, of the same place: whoever works on the data of both."""
    if institution.jurisdiction_id != dataset.jurisdiction_id:
        return no(_("Choose an institution from this government's directory."))
    return can_change_dataset(actor, dataset) and can_open_data(actor, institution)


def can_discard_version(actor: Actor, version: Version) -> Decision:
    """Delete a version that was never public, also of a dataset that was withdrawn."""
    if version.is_public:
        return no(_("It cannot be deleted: it has been public and is in the public record."))
    return can_open_data(actor, version.dataset.institution)


def can_describe_columns(actor: Actor, version: Version) -> Decision:
    """Say what its columns mean, unless it was taken back."""
    if version.standing in (Standing.WITHDRAWN, Standing.ERASED):
        return no(_("This version was withdrawn or erased: its dictionary can no longer be changed."))
    return can_change_dataset(actor, version.dataset)


def can_withdraw_version(actor: Actor, version: Version) -> Decision:
    """Stop serving a version that stands."""
    if version.standing != Standing.PUBLISHED:
        return no(_("Only a version that is still published can be withdrawn."))
    return can_change_dataset(actor, version.dataset)


def can_restore_version(actor: Actor, version: Version) -> Decision:
    """Serve a withdrawn version again, unless its rows were erased elsewhere."""
    if version.standing != Standing.WITHDRAWN:
        return no(_("Only what was withdrawn is published again."))
    allowed = can_change_dataset(actor, version.dataset)
    return no(erased) if allowed and (erased := _tell_erased(version)) else allowed


def can_erase_version(actor: Actor, version: Version) -> Decision:
    """Erase what was public, withdrawn or not. Whoever publishes needs nobody's leave: a leak does not wait."""
    if version.standing not in (Standing.PUBLISHED, Standing.WITHDRAWN):
        return no(_("This version has nothing public to erase."))
    return can_open_data(actor, version.dataset.institution)


def _tell_erased(version: Version) -> str:
    """Say so if its rows are those of an erased version."""
    same = with_same_rows(version).filter(dataset__jurisdiction=version.dataset.jurisdiction_id)
    return next((_name_erased(one) for one in same if one.standing == Standing.ERASED), "")


def _name_erased(version: Version) -> str:
    return _("These are the rows of “%(version)s”, which was erased. Correct the file first.") % {"version": version}


def _tell_repeated(version: Version) -> str:
    """Say why its rows are not published again, if they are those of the current version or of an erased one."""
    for one in with_same_rows(version).filter(dataset__jurisdiction=version.dataset.jurisdiction_id):
        if one.standing == Standing.ERASED:
            return _name_erased(one)
        if one.pk == version.dataset.current_id and _list_types(one) == _list_types(version):
            return _tell_unchanged(version, one)
    return ""


def _tell_unchanged(version: Version, current: Version) -> str:
    """Rows that still hold count as the next update, once half of the promised period has passed."""
    place, due_on = version.dataset.jurisdiction, version.dataset.due_on
    says = _("These are the same rows as in version %(number)s: there is nothing new to publish.")
    said = says % {"number": current.number}
    if not (due_on and current.published_at):
        return said
    first = due_on - (due_on - place.day_of(current.published_at)) // 2
    if place.day_of(version.created_at) >= first:
        return ""
    later = _("If they still hold on %(day)s or later, upload them again: they will count as the update.")
    return f"{said} {later % {'day': write_day(first)}}"


def _list_types(version: Version) -> list[str]:
    return list(version.columns.values_list("type", flat=True))
