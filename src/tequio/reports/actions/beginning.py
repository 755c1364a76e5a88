"""Beginning a report from its template, and shaping it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.files.vocab import CREDIT_LENGTH, Licence
from tequio.kit import ids
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.paper.richtext import list_pictures, replace_pictures
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer
from tequio.record.actions import audit
from tequio.reports import events, policies
from tequio.reports.actions._locking import lock_report, show_details
from tequio.reports.models import Draft, Report
from tequio.reports.queries.arranging import offer_figures, place_photos
from tequio.reports.queries.collecting import collect_data
from tequio.reports.queries.passages import list_chapters
from tequio.reports.queries.phases import keep_phases
from tequio.reports.queries.reports import offer_subjects
from tequio.reports.vocab import FIRST_FIGURES, KINDS, LONGEST_LINE, MOST_CHAPTERS


@transaction.atomic
def begin_report(
    *,
    jurisdiction: Jurisdiction,
    kind: str,
    about: Any = None,
    first_on: date | None = None,
    last_on: date | None = None,
    language: str = "",
    details: Mapping[str, str] | None = None,
    like: Report | None = None,
    is_later: bool = False,
    actor: Actor,
    at: datetime,
) -> Report:
    """Begin a report about a public thing, with the data of today; `is_later`, whoever asks has them collected.

    `details` are title, credit and licence, where the usual ones do not do. From a report that it is `like`, it takes
    the chapters and the words, which are marked where their figures are others.
    """
    require(policies.can_begin_report(actor, jurisdiction, about))
    report = Report(jurisdiction=jurisdiction, kind=kind, language=language or settings.LANGUAGE_CODE)
    _set_subject(report, about or jurisdiction)
    _set_period(report, first_on, last_on)
    if isinstance(actor, Officer) and not coordinates(actor, jurisdiction):
        report.author_id = actor.institution_id
    draft = _open_draft(report, details or {}, actor)
    if like:
        require(policies.can_write_report(actor, like))
        _copy_words(like, draft)
    if is_later:
        draft.asked_at = at
    else:
        data, draft.data_on, draft.record_size = collect_data(report, draft.outline, jurisdiction.day_of(at))
        draft.data = keep_phases(draft, data)
    show_details(report)
    report.save()
    draft.save()
    audit(events.ReportDrafted(**report.envelope, after={"title": draft.title}), actor=actor, at=at)
    return report


@transaction.atomic
def describe_report(*, report: Report, details: Mapping[str, str], actor: Actor, at: datetime) -> Report:
    """Change the title, the credit or the licence of the next version."""
    report = lock_report(report)
    require(policies.can_write_report(actor, report))
    draft = report.draft
    before = {name: getattr(draft, name) for name in ("title", "credit", "licence")}
    _set_details(draft, before | dict(details))
    if (after := {name: getattr(draft, name) for name in before}) == before:
        return report
    draft.save()
    if not report.is_public:
        show_details(report)
        report.save()
    audit(events.ReportDrafted(**report.envelope, before=before, after=after), actor=actor, at=at)
    return report


@transaction.atomic
def arrange_chapters(*, report: Report, chapters: Sequence[Mapping[str, Any]], actor: Actor, at: datetime) -> Report:
    """Put the chapters in an order: each has its key, its heading and whether it is_hidden; a new one has no key.

    One that is not named stays, at the end. Nothing is deleted: a hidden chapter keeps its words.
    """
    report = lock_report(report)
    require(policies.can_write_report(actor, report))
    draft = report.draft
    known = {one["key"]: one for one in draft.outline}
    with translation.override(report.language):
        blank = {"prompt": _("Write this chapter in your own words.")}
    outline = [
        (known.pop(one.get("key", ""), None) or blank | {"key": ids.public_id()})
        | {"heading": tidy(one["heading"])[:LONGEST_LINE], "is_hidden": bool(one.get("is_hidden"))}
        for one in chapters
    ] + list(known.values())
    if len(outline) > MOST_CHAPTERS or not all(one["heading"] for one in outline):
        raise Refused(None, _("A report has at most %(n)s chapters, each with its heading.") % {"n": MOST_CHAPTERS})
    if outline == draft.outline:
        return report
    draft.outline = outline
    draft.save()
    audit(events.ReportDrafted(**report.envelope, after={"chapters": len(outline)}), actor=actor, at=at)
    return report


@transaction.atomic
def lay_out_report(*, report: Report, layout: Mapping[str, Any], actor: Actor, at: datetime) -> Report:
    """Choose the `cover`, the `places` of some photographs or the first `figures` (`queries/arranging.py`)."""
    report = lock_report(report)
    require(policies.can_write_report(actor, report))
    draft = report.draft
    chapters = list_chapters(draft)
    photos, places, figures = place_photos(chapters, {}), layout.get("places", {}), layout.get("figures", ())
    if len(figures) > FIRST_FIGURES:
        raise Refused("figures", _("Choose at most %(n)s figures.") % {"n": FIRST_FIGURES})
    if not (
        {layout.get("cover", ""), *places} <= {"", *photos}
        and set(places.values()) <= {"", *(one.key for one in chapters)}
        and set(figures) <= {one.name for one in offer_figures(chapters)}
    ):
        raise Refused(None, _("Choose one of the available options."))
    chosen = {name: layout[name] for name in ("cover", "figures") if name in layout}
    after = draft.layout | chosen | {"places": draft.layout.get("places", {}) | dict(places)}
    if after == draft.layout:
        return report
    before, draft.layout = draft.layout, after
    draft.save()
    audit(events.ReportDrafted(**report.envelope, before=before, after=after), actor=actor, at=at)
    return report


def _set_subject(report: Report, about: Any) -> None:
    if report.kind not in KINDS or report.language not in dict(settings.LANGUAGES):
        raise Refused(None, _("Choose one of the available options."))
    name = report.template.about
    offered = offer_subjects(name, report.jurisdiction)
    if not (isinstance(about, offered.model) and offered.contains(about)):
        raise Refused("about", _("Choose one of the available options."))
    if name != "place":
        setattr(report, name, about)
    if report.milestone:
        report.commitment = report.milestone.commitment
    if report.commitment:
        report.plan = report.commitment.plan


def _set_period(report: Report, first_on: date | None, last_on: date | None) -> None:
    if not report.template.period:
        return
    if not first_on or not last_on or last_on < first_on:
        raise Refused("last_on", _("Give the first day of the period, and a last one that is not before it."))
    report.first_on, report.last_on = first_on, last_on


def _open_draft(report: Report, details: Mapping[str, str], actor: Actor) -> Draft:
    kind, writer = report.template, actor.office.institution if isinstance(actor, Officer) else report.jurisdiction
    with translation.override(report.language):
        outline = [
            one | {name: _(one[name]) for name in ("heading", "prompt") if name in one} | {"is_hidden": False}
            for one in kind.chapters
            if report.jurisdiction.follows_ogp or one.get("section") != "period_requirements"
        ]
        usual = {
            "title": f"{kind.name}: {Truncator(report.about).chars(180)}"
            + (f", {report.period}" if kind.period else ""),
            "credit": Truncator(writer.name).chars(CREDIT_LENGTH),
            "licence": kind.licence,
        }
    draft = Draft(report=report, outline=outline)
    _set_details(draft, usual | {name: said for name, said in details.items() if said})
    return draft


def _set_details(draft: Draft, details: Mapping[str, str]) -> None:
    for name, longest in (("title", LONGEST_LINE), ("credit", CREDIT_LENGTH)):
        if not 0 < len(said := tidy(details[name])) <= longest:
            raise Refused(name, _("Write something here, of up to %(n)s characters.") % {"n": longest})
        setattr(draft, name, said)
    if details["licence"] not in Licence.values:
        raise Refused("licence", _("Choose the licence."))
    draft.licence = details["licence"]


def _copy_words(like: Report, draft: Draft) -> None:
    report = draft.report
    if (like.jurisdiction_id, like.kind, like.language) != (report.jurisdiction_id, report.kind, report.language):
        raise Refused("like", _("Choose a report of the same kind and in the same language."))
    earlier = Draft.objects.get(report=like)
    draft.outline = earlier.outline
    draft.words = {key: one | {"revision": 0, "before": "", "earlier": []} for key, one in earlier.words.items()}
    for one in draft.words.values():
        if one.get("is_rich"):  # its pictures stay with the other report
            one["text"] = replace_pictures(one["text"], {line.reference: None for line in list_pictures(one["text"])})
