"""A study (R179), from a diagnosis. Until that is published, only its scope and who answered are told."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from django.utils.translation import gettext as _

from tequio.diagnostics import queries as diagnostics
from tequio.diagnostics.models import Diagnosis
from tequio.diagnostics.queries.laying import chart_figure, lay_areas, lay_figure
from tequio.diagnostics.vocab import NoteKind
from tequio.kit.canonical import hash_text
from tequio.paper.writing import Heading, Items, Paragraph, table
from tequio.reports.sections.accounts.days import count_figure
from tequio.reports.sections.prose import lay_prose, say_when, write_sentence
from tequio.reports.sections.saying import (
    cite_page,
    join_lines,
    uses_part,
    write_address,
)
from tequio.reports.sections.telling import Figure, Gap, Scope, Told
from tequio.web.templatetags.tequio import percent


def tell_scope(scope: Scope) -> Iterator[Told]:
    """Say what was studied, where and when, and what to know before trusting it."""
    if study := _read_diagnosis(scope):
        yield Paragraph(study.scope, "lede")
        areas = [one.name for one in study.areas.all()]
        yield from lay_prose(
            _("The study covers what happened %(when)s.") % {"when": say_when(study.starts_on, study.ends_on)},
            areas and write_sentence(_("It takes in %(where)s."), where=areas),
        )
        cautions = (
            (_("Before you trust its figures"), study.caveat),
            (_("This diagnosis was corrected"), study.reason),
        )
        yield from (Paragraph(f"{why}: {said}", "aside") for why, said in cautions if said)
        yield cite_page(study, study.title)
    elif scope.diagnosis and scope.diagnosis.is_withdrawn:
        yield Paragraph(_("The diagnosis was withdrawn. Its page says why."))
        yield cite_page(scope.diagnosis, scope.diagnosis.title)


def tell_method(scope: Scope) -> Iterator[Told]:
    """Say what was read, and how institutions were asked."""
    if not (study := _read_diagnosis(scope)):
        return
    said = _(
        "The comptroller's office of each jurisdiction put the form “%(title)s” to its obliged institutions. The last "
        "day to answer was %(day)s. Each institution counts once, with its newest answer."
    )
    yield Paragraph(write_sentence(said, title=study.questionnaire.title, day=study.closes_on))
    if study.is_published:
        if study.theory:
            yield Heading(_("Theoretical part"))
            yield from (Paragraph(one.strip()) for one in study.theory.split("\n\n") if one.strip())
        yield from _list_notes(study, NoteKind.SOURCE, _("Sources that were reviewed"))


def tell_participants(scope: Scope) -> Iterator[Told]:
    """Count who was asked and who answered, in each jurisdiction."""
    if not (study := _read_diagnosis(scope)):
        return
    progress = diagnostics.count_progress(study)
    if not progress.asked:
        yield Paragraph(_("No institution has been asked yet."))
        return
    yield count_figure("answered", _("Institutions that answered"), progress.answered)
    yield count_figure("asked", _("Institutions asked"), progress.asked)
    yield Figure("rate", _("Response rate"), percent(progress.rate))
    yield lay_areas(study)


def tell_findings(scope: Scope) -> Iterator[Told]:
    """Tell the findings, the two rankings that they rest on, and the good practices."""
    if not (study := _read_diagnosis(scope)):
        return
    if not study.is_published:
        yield Paragraph(_("The diagnosis is not published yet, so its findings and recommendations are not told here."))
        yield Gap(_("Publish the diagnosis, and its findings will be here."), write_address(study.get_absolute_url()))
        return
    yield from _list_notes(study, NoteKind.FINDING, "")
    for role, heading in (("topics", _("What people ask for most")), ("reasons", _("The reasons, in their order"))):
        for one in study.figures:
            if one["role"] == role and one["rows"]:
                yield Heading(heading)
                yield from _tell_table(one, role)
                yield Paragraph(_("Question") + f": {one['title']}", "note")
    yield from _list_notes(study, NoteKind.PRACTICE, _("Good practices"))


def tell_recommendations(scope: Scope) -> Iterator[Told]:
    """Tell what is recommended, to whom, and what became of it."""
    study = _read_diagnosis(scope)
    if not study or not study.is_published:
        return
    rows = [
        (one.topic, one.text, join_lines(one.get_order_display(), one.institution), one.get_state_display())
        for one in study.recommendations.all()
    ]
    yield count_figure("recommendations", _("Recommendations"), len(rows), is_shown=False)
    if rows:
        yield table((_("Topic"), _("Recommendation"), _("Addressed to"), _("Status")), rows, (2, 5, 2, 1.6))
        yield Paragraph(_("The status of each is that of the day of the data."), "note")
    else:
        yield Gap(_("The diagnosis recommends nothing."), write_address(study.get_absolute_url()))


def tell_annex(scope: Scope) -> Iterator[Told]:
    """Tell the answers to every other closed question."""
    study = _read_diagnosis(scope)
    for number, one in enumerate(study.figures if study and study.is_published else ()):
        if one["role"] == "annex" and one["rows"]:
            yield Heading(one["title"])
            yield from _tell_table(one, str(number))


def _read_diagnosis(scope: Scope) -> Diagnosis | None:
    if scope.diagnosis is None or not uses_part(scope, "diagnostics"):
        return None
    return diagnostics.public_diagnoses().filter(pk=scope.diagnosis.pk).first()


def _list_notes(study: Diagnosis, kind: str, heading: str) -> Iterator[Told]:
    if notes := [one for one in study.notes.all() if one.kind == kind]:
        if heading:
            yield Heading(heading)
        yield Items(tuple(join_lines(one.title, one.url, one.text) for one in notes), is_numbered=True)


def _tell_table(counted: dict[str, Any], key: str) -> Iterator[Told]:
    """Its labels were frozen with it, so they name a figure in every language."""
    for label, count in {row["label"]: row["count"] for row in counted["rows"]}.items():
        yield count_figure(f"{key}-{hash_text(label)[-10:]}", label, count, is_shown=False)
    yield from chart_figure(counted)
    yield lay_figure(counted)
