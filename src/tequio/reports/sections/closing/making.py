"""Who worked together on a commitment, what they found out, and what they wrote."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.contributions.matrix.queries import summary_of
from tequio.contributions.vocab import REVIEW_RULINGS, Ruling
from tequio.diagnostics import queries as diagnostics
from tequio.diagnostics.models import Diagnosis
from tequio.diagnostics.vocab import NoteKind
from tequio.drafting import queries as drafting
from tequio.drafting.groups.queries import reports_of
from tequio.drafting.models import Document
from tequio.forum.charter.queries.charters import rules_in_force
from tequio.forum.models import Body
from tequio.forum.queries import seats_on
from tequio.forum.rotation.queries import rotations
from tequio.paper.writing import Heading, Items, Paragraph, table
from tequio.people.queries import Visitor
from tequio.plans.models import Commitment
from tequio.reports.sections.closing.wording import Episode, noon_of, point_to, say_pair, say_span, span_of
from tequio.reports.sections.prose import join_sentences, lay_prose, say_purpose, say_when, write_sentence
from tequio.reports.sections.saying import (
    Span,
    cite_page,
    join_lines,
    uses_part,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Printed, Proof, Scope, Told
from tequio.tracking.queries import evidence_visible_to
from tequio.web.templatetags.tequio import day

_FIRST_REASONS = 3


def find_bodies(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield the public bodies that work on it: their seats at its end, their rules, and who coordinated when."""
    first, last = span_of(commitment)
    for body in Body.objects.filter(commitment=commitment, is_public=True).select_related("jurisdiction"):
        if uses_part(scope, "commissions" if body.parent_id else "forum"):
            began = max(first, body.founded_on or first)
            told = _lay_body(body, (first, max(began, min(last, scope.today, body.dissolved_on or last))))
            yield Episode(f"body-{body.public_id}", body.name, (began, began), tuple(told))


def _lay_body(body: Body, span: Span) -> Iterator[Told]:
    seats, rules = tuple(one.label for one in seats_on(body, span[1])), rules_in_force(body, span[1])
    turns = tuple(_lay_turns(body, span))
    yield Figure(f"{body.public_id}-seats", _("Seats"), str(len(seats)), is_shown=False)
    ruled = _("It works under “%(title)s” since %(day)s.")
    yield from lay_prose(
        say_purpose(body.purpose),
        rules and write_sentence(ruled, title=rules.title, day=rules.in_force_on),
        seats and ngettext("It has one member.", "It has %(n)s members.", len(seats)) % {"n": len(seats)},
        turns and _("They take turns to coordinate it."),
    )
    if seats or turns:
        yield Proof(write_sentence(_("Members of %(body)s"), body=body.name), (*[Items(seats)] * bool(seats), *turns))
    yield cite_page(body, body.name)


def _lay_turns(body: Body, span: Span) -> Iterator[Printed]:
    for rotation in rotations().filter(body=body):
        turns = [one for one in rotation.turns.all() if one.starts_on <= span[1] and one.ends_on >= span[0]]
        if turns:
            rows = [(say_span(one.starts_on, one.ends_on), one.seat.label) for one in turns]
            yield from (Heading(_("Rotating coordination")), table((_("When"), _("Who coordinates")), rows, (2, 5)))
            if duties := "; ".join(rotation.duties.splitlines()):
                yield Paragraph(join_sentences(say_pair(_("Tasks of whoever coordinates"), duties)), "note")


def find_diagnoses(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield the published diagnoses whose page is a deliverable of it, or accepted evidence."""
    for one, is_cited in _read_diagnoses(scope, commitment):
        if is_cited:
            heading = _("Diagnosis: %(title)s") % {"title": one.title}
            yield Episode(f"diagnosis-{one.public_id}", heading, (one.starts_on, one.ends_on), tuple(_lay_study(one)))


def miss_diagnoses(scope: Scope, commitment: Commitment) -> Iterator[Gap]:
    """Say how a diagnosis gets into the report, where one fell in its days and it cites none."""
    found = _read_diagnoses(scope, commitment)
    first, last = span_of(commitment)
    if not any(is_cited for _one, is_cited in found):
        for one in (one for one, _is_cited in found if one.starts_on <= last and one.ends_on >= first):
            says = _("If the diagnosis “%(title)s” is of this commitment, give its address as a deliverable.")
            yield Gap(says % {"title": one.title}, write_address(one.get_absolute_url()))


def _read_diagnoses(scope: Scope, commitment: Commitment) -> list[tuple[Diagnosis, bool]]:
    pieces = evidence_visible_to(Visitor()).filter(milestone__commitment=commitment)
    cited = " ".join([*commitment.deliverables.values_list("url", flat=True), *pieces.values_list("url", flat=True)])
    found = diagnostics.public_diagnoses().filter(jurisdiction=scope.place)
    return [
        (one, f"/{one.public_id}" in cited) for one in found if one.is_published and uses_part(scope, "diagnostics")
    ]


def _lay_study(diagnosis: Diagnosis) -> Iterator[Told]:
    tables = {one["role"]: one for one in diagnostics.count_figures(diagnosis)}
    answered, label = tables["participation"]["answered"], _("Obliged institutions that answered")
    yield Figure(f"{diagnosis.public_id}-answered", label, str(answered), is_shown=False, rank=4)
    asking = [one.comptroller.name for one in diagnosis.areas.all() if one.activated_on]
    yield from lay_prose(diagnosis.scope, diagnosis.theory)
    if found := _list_notes(diagnosis, NoteKind.FINDING):
        yield from (Paragraph(_("This is what was found:")), Items(found, is_numbered=True))
    yield from lay_prose(
        _("The study covers what happened %(when)s.") % {"when": say_when(diagnosis.starts_on, diagnosis.ends_on)},
        asking and write_sentence(_("Its form was activated through %(who)s."), who=asking),
        write_sentence(
            ngettext("One obliged institution answered.", "%(n)s obliged institutions answered.", answered), n=answered
        ),
    )
    if blocks := tuple(_lay_grounds(diagnosis, tables.get("reasons", {"rows": []}), answered)):
        yield Proof(_("Diagnosis: %(title)s") % {"title": diagnosis.title}, blocks)
    if diagnosis.caveat:
        yield Paragraph(diagnosis.caveat, "note")
    yield cite_page(diagnosis, diagnosis.title)


def _list_notes(diagnosis: Diagnosis, kind: str) -> tuple[str, ...]:
    return tuple(join_sentences(one.title, one.text) for one in diagnosis.notes.all() if one.kind == kind)


def _lay_grounds(diagnosis: Diagnosis, reasons: Mapping[str, Any], answered: int) -> Iterator[Printed]:
    if sources := _list_notes(diagnosis, NoteKind.SOURCE):
        yield from (Heading(_("Sources that were reviewed")), Items(sources))
    if first := [row for row in reasons["rows"] if 0 < (row["rank"] or 0) <= _FIRST_REASONS]:
        share = _("%(some)s of %(all)s")
        rows = [(str(one["rank"]), one["label"], share % {"some": one["count"], "all": one["of"]}) for one in first]
        yield Heading(reasons["title"])
        yield table((_("Place in the ranking"), _("Answer"), _("Institutions")), rows, (1.2, 6, 1.8))
        if (some := first[0]["of"]) < answered:
            said = _("This question was answered by %(some)s of the %(all)s obliged institutions that took part.")
            yield Paragraph(write_sentence(said, some=some, all=answered), "note")


def find_documents(scope: Scope, commitment: Commitment) -> Iterator[Episode]:
    """Yield the documents that were written for it: drafts, focus groups, and what became of the comments."""
    for one in drafting.public_documents().filter(commitment=commitment).order_by("pk"):
        drafts = [
            (draft, scope.place.day_of(draft.issued_at)) for draft in drafting.issued_drafts(one) if draft.issued_at
        ]
        if drafts and uses_part(scope, "drafting"):
            span = (min(on for _draft, on in drafts), max(on for _draft, on in drafts))
            rows = [(draft.label, day(on), draft.changes) for draft, on in drafts]
            yield Episode(f"document-{one.public_id}", one.title, span, tuple(_lay_document(scope, one, rows, span)))


def _lay_document(scope: Scope, document: Document, drafts: Sequence[Sequence[str]], span: Span) -> Iterator[Told]:
    key, groups, thread = document.public_id, _list_groups(document), drafting.thread_of(document)
    summary = summary_of(thread, at=noon_of(scope)) if thread else None
    points = summary.total if summary else 0
    blocks: list[Printed] = [table((_("Version"), _("Day"), _("What changed")), drafts, (2, 1.6, 6))]
    yield Figure(f"{key}-drafts", _("Drafts"), str(len(drafts)), is_shown=False)
    yield cite_page(document, document.title)
    if groups:
        yield Figure(f"{key}-groups", _("Focus groups"), str(len(groups)), is_shown=False)
        columns = (_("Focus group"), _("Day"), _("Who took part"), _("Comments"))
        blocks.append(table(columns, groups, (3, 1.6, 4, 1.6)))
    if thread and summary and points:
        counts = [(str(REVIEW_RULINGS[Ruling(code)]), count) for code, count in summary.rulings.items()]
        counts += [(_("Without an answer"), summary.waiting), (_("In all"), points)]
        blocks.append(table((_("Matrix of comments"), _("Points")), [(why, str(n)) for why, n in counts if n], (5, 2)))
        yield Figure(f"{key}-points", _("Points"), str(points), is_shown=False)
        yield point_to(thread.matrix_url, say_pair(_("Matrix of comments"), document.title))
    issued = ngettext("One version came out %(when)s.", "%(n)s versions came out %(when)s.", len(drafts))
    read = ngettext("A focus group discussed it.", "%(n)s focus groups discussed it.", len(groups))
    ruled = ngettext("Its matrix of comments holds one point.", "Its matrix of comments holds %(n)s points.", points)
    yield from lay_prose(
        document.summary,
        write_sentence(issued, n=len(drafts), when=say_when(*span)),
        groups and write_sentence(read, n=len(groups)),
        points and write_sentence(ruled, n=points),
    )
    yield Proof(_("How “%(title)s” was written") % {"title": document.title}, tuple(blocks))


def _list_groups(document: Document) -> list[tuple[str, ...]]:
    return [
        (
            one.group.name,
            day(one.group.held_on),
            join_lines(*(f"{profile}: {count}" for profile, count in one.group.participants)),
            str(one.comments),
        )
        for one in reports_of(document)
    ]
