"""Taking a handover list, the picture of a page, and the synonyms of the search: each leaves a private trace."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.files import actions as files
from tequio.files import queries as stored
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.paper.photos import measure_picture
from tequio.people.models import Jurisdiction, Tenure
from tequio.people.policies import coordinates
from tequio.portal import exports, policies, queries
from tequio.portal.events import CoverRemoved, CoverSet, HandoverTaken, SynonymsChanged
from tequio.portal.models import LONGEST_SYNONYM, MOST_SYNONYMS, Cover, Synonym
from tequio.portal.queries.covers import find_covered
from tequio.portal.queries.synonyms import list_roots, split_line
from tequio.portal.vocab import COVER_BYTES
from tequio.record.actions import audit


@transaction.atomic
def take_handover(*, tenure: Tenure, form: str, actor: Actor, at: datetime) -> bytes:
    """Take out what an office hands over, as "xlsx" or "csv"; who did and when leaves a private trace."""
    require(policies.can_hand_over(actor, tenure))
    if form not in ("xlsx", "csv"):
        raise Refused("form", form)
    place = tenure.office.institution.jurisdiction
    found = queries.handover_of(tenure, at, with_private=bool(coordinates(actor, place)))
    body = exports.handover_xlsx(found) if form == "xlsx" else exports.handover_csv(found).encode()
    trace = HandoverTaken(
        tenant=place.urn,
        subject=tenure.office.urn,
        office=tenure.office.urn,
        tenure=tenure.public_id,
        form=form,
        count=len(found.lines),
    )
    audit(trace, actor=actor, at=at)
    return body


@examine_first
@transaction.atomic
def set_cover(*, place: Jurisdiction, subject: str, values: Mapping[str, Any], actor: Actor, at: datetime) -> Cover:
    """Put an `upload` that has been through `shrink_picture` on a public page, with `alt`, `credit` and `consent`."""
    place = lock_row(Jurisdiction.objects, place.pk)
    require(policies.can_change_cover(actor, place))
    if not find_covered(place, subject):
        raise Refused(None, _("Only the page of a public event, consultation or call takes a picture."))
    if not (may := policies.takes_pictures(place, at)):
        raise Refused(None, may.reason)
    said = {"title": values["alt"], "credit": values["credit"], "licence": Licence.RESERVED, "dated_on": None}
    said |= {"consent": values["consent"], "is_scan": False, "tenant": place.urn, "actor": actor, "at": at}
    file = files.keep_file(upload=values["upload"], **said)
    if not file.is_picture or file.public_copy.size > COVER_BYTES:
        raise Refused("upload", _("Choose a picture: JPG, PNG or WebP."))
    with stored.open(file.public_copy) as kept:
        width, height = measure_picture(kept.read())
    remove_cover(place=place, subject=subject, actor=actor, at=at)
    made = Cover.objects.create(subject=subject, file=file, width=width, height=height)
    audit(CoverSet(tenant=place.urn, subject=subject, consent=values["consent"]), actor=actor, at=at)
    return made


@transaction.atomic
def remove_cover(*, place: Jurisdiction, subject: str, actor: Actor, at: datetime) -> None:
    """Take the picture off a page, and erase it at once."""
    require(policies.can_change_cover(actor, place))
    found = Cover.objects.select_for_update().filter(subject=subject).first()
    if found is None or not find_covered(place, subject):
        return
    found.delete()
    hashes = {found.file.original_id, found.file.public_copy_id}
    files.forget_file(file=found.file, tenant=place.urn, actor=SYSTEM, at=at)
    files.drop_bytes(hashes=hashes, actor=SYSTEM, at=at)
    audit(CoverRemoved(tenant=place.urn, subject=subject), actor=actor, at=at)


@transaction.atomic
def change_synonyms(*, place: Jurisdiction, lines: str, actor: Actor, at: datetime) -> None:
    """Put some lines like "camión, micro = transporte" in the place of all the synonyms that a place added."""
    require(policies.can_change_synonyms(actor, place))
    lock_row(Jurisdiction.objects, place.pk)
    rows: list[Synonym] = []
    for number, line in enumerate(filter(str.strip, lines.splitlines())):
        if not (pairs := split_line(line)):
            says = _("“%(line)s” needs one sign =, with the words that matter on both sides of it.")
            raise Refused("lines", says % {"line": line[:80]})
        if any(len(side) > LONGEST_SYNONYM for pair in pairs for side in pair):
            raise Refused(
                "lines", _("“%(line)s” is too long. Write a few words, not a sentence.") % {"line": line[:80]}
            )
        rows += [
            Synonym(jurisdiction=place, line=number, typed=typed, meant=meant, root=list_roots(typed)[0])
            for typed, meant in pairs
        ]
        if len(rows) > MOST_SYNONYMS:
            raise Refused("lines", _("There is room for %(most)s synonyms.") % {"most": MOST_SYNONYMS})
    Synonym.objects.filter(jurisdiction=place).delete()
    Synonym.objects.bulk_create(rows)
    audit(SynonymsChanged(tenant=place.urn, subject=place.urn, count=len(rows)), actor=actor, at=at)
