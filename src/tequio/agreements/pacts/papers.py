"""An agreement on paper: the words of a template, filled in as those of a letter are. It speaks the site's language."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.agreements.pacts.models import Pact, PactTemplate
from tequio.agreements.pacts.queries.reading import list_changes, read_amended
from tequio.agreements.pacts.vocab import DATASETS
from tequio.formalities.correspondence.queries import fill_placeholders, find_placeholders
from tequio.kit.days import spell_day, write_digits
from tequio.kit.ordinal import write_roman
from tequio.paper import typeset
from tequio.paper.writing import Block, Heading, Paper, Paragraph, Signatures, Table
from tequio.people.queries import make_letterhead

_BLANK = "_" * 20


def read_clauses(text: str) -> Iterator[tuple[int, str]]:
    """Yield each line with its level: one in capitals is a heading, of level 2 if it is like "PRIMERA. OBJETO"."""
    has_heading = False
    for line in filter(None, map(str.strip, text.splitlines())):
        is_heading = line.isupper() and "{" not in line
        level = (2 if has_heading and "." in line else 1) if is_heading else 0
        has_heading = has_heading or (is_heading and "." not in line)
        yield level, line


def write_pact_pdf(pact: Pact, text: str, today: date) -> bytes:
    """Return the PDF that the parties sign; before the agreement has its template, one that says it is a proposal."""
    place = pact.jurisdiction
    with translation.override(settings.LANGUAGE_CODE):
        rows = [
            (
                one.title,
                one.party.name,
                one.get_format_display(),
                one.get_frequency_display(),
                one.licence_name,
                write_digits(one.first_due_on),
            )
            for one in pact.promises.all()
        ]
        adhesion = [Paragraph(_("Adhesion to the commitment “%(title)s”") % {"title": pact.commitment}, "note")]
        signers = Signatures(tuple((one.signatory, one.name) for one in pact.parties.all()))
        paper = Paper(
            title=pact.title,
            language=settings.LANGUAGE_CODE,
            dated=today.isoformat(),
            header=pact.heading if pact.template else _("A proposal: not for signing."),
            footer=str(pact.template or ""),
            letterhead=make_letterhead(place, day=today, version=pact.heading),
            address=settings.BASE_URL + pact.get_absolute_url() if pact.template else "",
            blocks=(
                *(adhesion if pact.commitment else ()),
                *(
                    _word_addendum(pact, today, rows)
                    if pact.amends_id
                    else _fill_clauses(text, _word_pact(pact, today), rows)
                ),
                signers,
            ),
        )
        return typeset.pdf(paper)


def write_blank_pdf(template: PactTemplate, today: date) -> bytes:
    """Return a template with a blank for each placeholder: what an ally is shown at the presentation."""
    place, dated = template.jurisdiction, template.approved_on or today
    with translation.override(settings.LANGUAGE_CODE):
        blanks = {name: f"{_BLANK} ({written})" for name, written in find_placeholders([template.text]).items()}
        approval = _("Who approved it") + f": {template.approved_by}"
        clauses = _fill_clauses(template.text, blanks | {"lugar": place.name}, [("____",) * 6] * 3)
        paper = Paper(
            title=str(template),
            language=settings.LANGUAGE_CODE,
            dated=dated.isoformat(),
            header=approval if template.is_public else _("Draft, not published"),
            letterhead=make_letterhead(place, day=dated),
            blocks=(*clauses, Signatures(((_("Office or post that signs"), _("Party to it")),) * 2)),
        )
        return typeset.pdf(paper)


def _word_pact(pact: Pact, today: date) -> dict[str, str]:
    parties = pact.parties.all()
    declared = enumerate((one for one in parties if one.declaration), start=1)
    through, declares = _("%(name)s, through whoever holds the post of %(post)s"), _("%(name)s declares: %(words)s")
    return {
        "partes": "; ".join(through % {"name": one.name, "post": one.signatory} for one in parties) or _BLANK,
        "declaraciones": "\n".join(
            f"{write_roman(n)}. " + declares % {"name": one.name, "words": one.declaration} for n, one in declared
        ),
        "objeto": pact.purpose,
        "vigencia": spell_day(pact.ends_on),
        "reunion": spell_day(pact.presented_on) if pact.presented_on else _BLANK,
        "lugar": pact.jurisdiction.name,
        "fecha": spell_day(today),
        "numero": pact.number or _BLANK,
    }


def _word_addendum(pact: Pact, today: date, rows: Sequence[tuple[str, ...]]) -> Iterator[Block]:
    before, values = read_amended(pact), _word_pact(pact, today)
    told = {
        "name": before,
        "day": spell_day(before.signed_on or today),
        "sha256": before.instrument.sha256 if before.instrument else "",
        "parties": values["partes"],
        "last": values["vigencia"],
        "motive": pact.motive,
    }
    yield Paragraph(_("This amending agreement is entered into by: %(parties)s.") % told)
    yield Heading(_("Background and declarations"))
    yield Paragraph(_("It amends “%(name)s”, in force since %(day)s, whose PDF has the SHA-256 %(sha256)s.") % told)
    yield Paragraph(_("The parties amend it for this reason: %(motive)s") % told)
    yield from map(Paragraph, values["declaraciones"].splitlines())
    yield Heading(_("First. What changes"))
    yield Table(
        (_("What changes"), _("What held before"), _("What is agreed now")),
        tuple(list_changes(before, pact, today)),
        (1, 2, 2),
    )
    yield Heading(_("Second. The datasets that are promised from now on"))
    yield from _fill_clauses(f"{{{DATASETS}}}", {}, rows)
    yield Heading(_("Third. All else stands"))
    yield Paragraph(
        _(
            "The other declarations and clauses stand as they were signed, without novation. These changes hold from "
            "the last signature until %(last)s."
        )
        % told
    )


def _fill_clauses(text: str, values: Mapping[str, str], rows: Sequence[tuple[str, ...]]) -> Iterator[Block]:
    columns = (_("Dataset"), _("Who delivers it"), _("Open format"), _("Frequency"), _("Licence"), _("First delivery"))
    for level, line in read_clauses(text):
        if level:
            yield Heading(line, level)
            continue
        yield from map(Paragraph, filter(str.strip, fill_placeholders(line, {**values, DATASETS: ""}).splitlines()))
        if rows and DATASETS in find_placeholders([line]):
            yield Table(columns, tuple(rows), (3, 2.6, 1.2, 1.8, 1.5, 1.4))
