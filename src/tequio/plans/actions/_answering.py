"""From whom a document names to the parties of a draft. Called inside confirm_document's transaction."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from tequio.planreader import draft as reader
from tequio.plans.actions._directory import Directory, keep_title, section_for_sector, words_of
from tequio.plans.models import (
    Commitment,
    Party,
)
from tequio.plans.vocab import Section


def write_parties(commitment: Commitment, draft: reader.DraftCommitment, directory: Directory) -> None:
    """Write who answers for a commitment, and who takes part."""
    for order, row in enumerate(draft.parties, start=1):
        name = words_of(row.institution)
        institution = directory.find_or_add_institution(name, row.section, row.acronym)
        party = Party.objects.create(
            commitment=commitment,
            section=row.section,
            order=order,
            name=name[:240] or "—",
            institution=institution,
            unit=words_of(row.unit)[:200],
            level=words_of(row.level)[:60],
            role=row.role.code or "" if row.role else "",
        )
        _write_posts(party, [row.person] if row.person else [], directory)
    Party.objects.bulk_create(
        Party(
            commitment=commitment,
            section=Section.OTHER,
            order=len(draft.parties) + n,
            name=words_of(actor.text)[:240],
            level=words_of(actor.sector)[:60],
        )
        for n, actor in enumerate(draft.other_actors, start=1)
    )


def write_responsible(
    rows: Iterable[reader.DraftResponsible], directory: Directory, commitment: Commitment, section: str, **owner: Any
) -> None:
    """Write who answers for a milestone or a key action."""
    listed_as = section_for_sector(commitment, section)
    for order, row in enumerate(rows, start=1):
        name, unit = words_of(row.agency), words_of(row.unit)[:200]
        institution = directory.find_or_add_institution(name, listed_as, row.acronym) if name else None
        party = Party.objects.create(
            commitment=commitment,
            section=section,
            order=order,
            label=words_of(row.label)[:12],
            name=(name or unit or "—")[:240],
            institution=institution,
            unit=unit,
            **owner,
        )
        _write_posts(party, row.people, directory)


def _write_posts(party: Party, people: Iterable[reader.DraftPerson], directory: Directory) -> None:
    """Tie a party to the posts of its people, and to the one that stands in place of its name."""
    unit, posts = party.unit, []
    if named := directory.split_post(party.name, party.commitment):
        title, party.institution = named
        party.name = party.institution.name
        posts += directory.name_post(party, title)
    for person in people:
        if post := directory.place_person(party.institution, unit, person):
            posts.append(post)
        else:
            keep_title(party, words_of(person.post))
    if named or party.unit != unit:
        party.save()
    party.posts.add(*posts)
