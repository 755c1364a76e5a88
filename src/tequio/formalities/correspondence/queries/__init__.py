"""Reads of letters."""

from __future__ import annotations

from tequio.formalities.correspondence.queries.access import (
    files_for_place,
    files_in_hand,
    files_kept,
    files_visible,
    find_by_number,
    find_duplicates,
    find_signed_letter,
    inherits,
    letters_for,
    letters_in_hand,
    letters_of_files,
    match_holder,
    offer_letters,
    public_letters,
    routings_on_desk,
    search_letters,
    waiting_routings,
    with_details,
)
from tequio.formalities.correspondence.queries.stationery import find_template, list_templates, list_units, units_of
from tequio.formalities.correspondence.queries.telling import (
    describe_notes,
    findable_letters,
    list_standing,
    read_words,
    resolve_urns,
    tell_letter,
    title_letter,
    write_dateline,
    write_text,
)
from tequio.formalities.correspondence.spelling import normalise_number
from tequio.formalities.correspondence.words import (
    cut_private,
    fill_placeholders,
    find_placeholders,
    find_stray_brace,
    tidy_pasted,
)
