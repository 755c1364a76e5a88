"""What people choose and write for a report, and the file that brings their words back."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from django import forms
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.evidence.vocab import EvidenceKind
from tequio.files import queries as files
from tequio.files.vocab import CREDIT_LENGTH, TITLE_LENGTH, Consent, Licence
from tequio.kit.actor import Actor
from tequio.paper.changes import Change
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Publicity
from tequio.plans.models import Milestone
from tequio.reports import exports
from tequio.reports.models import Draft, Edition, Report
from tequio.reports.queries import arranging
from tequio.reports.queries.documents import find_photos, mark_draft
from tequio.reports.queries.passages import Chapter, list_chapters, mark_figures, mark_text, read_words
from tequio.reports.queries.reports import all_reports, offer_milestones, offer_own_subjects, written_by
from tequio.reports.vocab import ABOUT, LONGEST_LINE, MOST_PHOTOS, Kind
from tequio.tracking.vocab import NO_MILESTONE
from tequio.web.downloads import TYPES
from tequio.web.editor import PictureField, RichTextarea
from tequio.web.fields import DayInput, NumberField
from tequio.web.forms import RefusableForm, reason_field
from tequio.web.returning import ChangesForm, EditedFileForm


def _offer_things(things: Sequence[Any]) -> list[Any]:
    """Return some things as choices by their public ids; milestones below their commitments."""
    groups: dict[str, list[tuple[str, str]]] = {}
    for one in things:
        group, label = (one.commitment.title if isinstance(one, Milestone) else ""), str(one)
        groups.setdefault(group, []).append((one.public_id, Truncator(label).chars(120)))
    return [("", _("Choose one…")), *groups.pop("", []), *groups.items()]


class BeginForm(RefusableForm):
    """What a report is about."""

    def __init__(
        self, data: Any, *, kind: Kind, place: Jurisdiction, actor: Actor, about: str = "", days: Sequence[str] = ()
    ) -> None:
        known = dict(zip(("first_on", "last_on"), days, strict=False))
        super().__init__(data, initial={"about": about, "language": settings.LANGUAGE_CODE, **known})
        offered = offer_own_subjects(kind.about, place, actor) if kind.about in ABOUT else ()
        self.things = {one.public_id: one for one in offered}
        if kind.about in ABOUT:
            choices = _offer_things(list(self.things.values()))
            self.fields["about"] = forms.ChoiceField(label=ABOUT[kind.about], choices=choices)
        if kind.period:
            self.fields["first_on"] = forms.DateField(label=_("First day of the period"), widget=DayInput)
            self.fields["last_on"] = forms.DateField(label=_("Last day of the period"), widget=DayInput)
        self.fields["language"] = forms.ChoiceField(
            label=_("Language of the report"),
            help_text=_("Of its headings and sentences. What people wrote on the site is not translated."),
            choices=settings.LANGUAGES,
        )
        earlier = all_reports().filter(written_by(actor, place), kind=kind.code).exclude(state=Publicity.WITHDRAWN)
        if earlier.exists():
            self.fields["like"] = forms.ModelChoiceField(
                earlier,
                to_field_name="public_id",
                label=_("Begin with the chapters and text of another report"),
                help_text=_("Its text is marked wherever the figures differ."),
                empty_label=_("None"),
                required=False,
            )

    @property
    def arguments(self) -> dict[str, Any]:
        """What was chosen."""
        return self.cleaned_data | {"about": self.things.get(self.cleaned_data.get("about", ""))}


class DetailsForm(RefusableForm):
    """What a report says of itself."""

    title = forms.CharField(label=_("Title"), max_length=LONGEST_LINE)
    credit = forms.CharField(label=_("Who writes the report"), max_length=CREDIT_LENGTH)
    licence = forms.ChoiceField(label=_("Licence"), choices=Licence.choices)

    def __init__(self, data: Any, *, draft: Draft) -> None:
        super().__init__(data, initial={name: getattr(draft, name) for name in self.base_fields})

    @property
    def arguments(self) -> dict[str, Any]:
        """What was written."""
        return {"details": self.cleaned_data}


class ChaptersForm(RefusableForm):
    """The heading and the place of each chapter, and one more."""

    def __init__(self, data: Any, *, draft: Draft) -> None:
        super().__init__(data)
        self.keys = [one["key"] for one in draft.outline] + ["new"]
        chapters: list[dict[str, Any]] = [*draft.outline, {}]
        for number, (key, one) in enumerate(zip(self.keys, chapters, strict=True), start=1):
            self.fields[f"{key}-heading"] = forms.CharField(
                label=_("Heading") if one else _("Heading of a new chapter"),
                initial=one.get("heading"),
                max_length=LONGEST_LINE,
                required=bool(one),
            )
            self.fields[f"{key}-place"] = NumberField(label=_("Its number"), initial=number, min_value=0, max_value=999)
            if one:
                hidden = forms.BooleanField(label=_("Leave this chapter out"), initial=one["is_hidden"], required=False)
                self.fields[f"{key}-hidden"] = hidden

    @property
    def rows(self) -> Iterator[list[forms.BoundField]]:
        """The fields of each chapter."""
        for key in self.keys:
            yield [self[name] for name in (f"{key}-heading", f"{key}-place", f"{key}-hidden") if name in self.fields]

    @property
    def arguments(self) -> dict[str, Any]:
        """The chapters in their new order; one that was moved goes before the one that had its number."""
        said = self.cleaned_data
        was = {key: number for number, key in enumerate(self.keys, start=1)}
        order = sorted(self.keys, key=lambda key: (said[f"{key}-place"], said[f"{key}-place"] - was[key]))
        told = ((key, said[f"{key}-heading"], said.get(f"{key}-hidden")) for key in order)
        return {"chapters": [{"key": key, "heading": words, "is_hidden": out} for key, words, out in told if words]}


class LayoutForm(RefusableForm):
    """The figures that open a report, its cover, and the chapter of each photograph."""

    NONE = "-"

    def __init__(self, data: Any, *, draft: Draft) -> None:
        super().__init__(data)
        chapters, layout = list_chapters(draft), draft.layout
        if offered := arranging.offer_figures(chapters):
            self.fields["figures"] = forms.MultipleChoiceField(
                label=_("The figures that open the report"),
                help_text=_("Up to three. They stand large, below your first text."),
                choices=[(one.name, f"{one.label}: {one.value}") for one in offered],
                initial=[one.name for one in arranging.choose_first_figures(offered, layout)],
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )
        every = arranging.place_photos(chapters, layout)
        self.photos = dict(sorted(every.items(), key=lambda one: not one[1].now)[:MOST_PHOTOS])
        if not self.photos:
            return
        cover = arranging.choose_cover(every, layout)
        covers = (*self.photos, *([cover["file"]] if cover else ()))
        self.fields["cover"] = forms.ChoiceField(
            label=_("Cover"),
            choices=[(one, one) for one in (self.NONE, *covers)],
            initial=cover["file"] if cover else self.NONE,
            required=False,
        )
        places = [(one.key, "– " * (one.level - 1) + Truncator(one.heading).chars(80)) for one in chapters]
        for file, one in self.photos.items():
            self.fields[f"place-{file}"] = forms.ChoiceField(
                label=_("In which chapter it stands"),
                choices=[*places, (self.NONE, pgettext_lazy("chapter", "In none"))],
                initial=one.now or self.NONE,
                required=False,
            )
            self.fields[f"place-{file}"].is_needed = True  # type: ignore[attr-defined]

    @property
    def rows(self) -> list[dict[str, Any]]:
        """Each photograph with its field, and with its file while it is public."""
        public = find_photos({"parts": [{"blocks": [one.block for one in self.photos.values()]}]})
        return [
            one.block | {"id": file, "file": public.get(file), "field": self[f"place-{file}"]}
            for file, one in self.photos.items()
        ]

    @property
    def arguments(self) -> dict[str, Any]:
        """What was changed: all else goes on following the data."""
        said = {name: self.cleaned_data[name] for name in self.changed_data}
        chosen = {name: "" if one == self.NONE else one for name, one in said.items() if one != ""}
        places = {file: chosen.pop(f"place-{file}") for file in self.photos if f"place-{file}" in chosen}
        return {"layout": chosen | {"places": places}}


class PassageForm(RefusableForm):
    """The words of one chapter."""

    text = forms.CharField(
        help_text=_("Each line is a paragraph. Begin lines with “- ” or with “1. ” to make a list."),
        widget=RichTextarea(attrs={"rows": 14}),
        required=False,
    )
    picture = PictureField(consents=Consent.choices)
    seen = forms.CharField(widget=forms.HiddenInput)
    beside = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, data: Any, uploads: Any = None, *, draft: Draft, chapter: Chapter) -> None:
        now = read_words(draft, chapter.key)
        initial = {"text": now, "seen": mark_text(now), "beside": mark_figures(draft)}
        super().__init__(data, uploads or None, initial=initial)
        self.fields["text"].label = chapter.prompt
        self.fields["text"].is_needed = True  # type: ignore[attr-defined]

    def refuse(self, refusal: Any) -> None:
        """Where somebody else was quicker, let the next save count: the page shows their words or data now."""
        super().refuse(refusal)
        if refusal.field in ("seen", "beside"):
            self.data = self.data.copy()  # type: ignore[attr-defined]
            self.data[refusal.field] = self.initial[refusal.field]


class PublishForm(RefusableForm):
    """The yes to the draft that was `seen`, else to that of now; from the second version on, with its reason."""

    seen = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, data: Any, *, report: Report, seen: str = "") -> None:
        super().__init__(data, initial={"seen": seen or mark_draft(report.draft)} if data is None else None)
        if report.version:
            self.fields["reason"] = reason_field()


class FileForm(EditedFileForm):
    """A report that was worked on in Word or LibreOffice."""


class TakeForm(ChangesForm):
    """Which of a file's passages go into a report."""

    def __init__(
        self, data: Any, *, report: Report, changes: Sequence[Change] = (), actor: Actor | None = None
    ) -> None:
        super().__init__(data, store=files.open_picture_store(report.urn, actor), changes=changes)

    @property
    def arguments(self) -> dict[str, Any]:
        """The passages that were ticked, each with the wording that it replaces and the stamp of its file."""
        passages = {one.key: (one.brought, mark_text(one.now), one.stamp) for one in self.ticked}
        return {"passages": passages, "pictures": self.cleaned_data["pictures"]}


class ProofForm(RefusableForm):
    """Which milestone a published report proves; all else is known."""

    def __init__(self, data: Any, *, edition: Edition, actor: Actor) -> None:
        report = edition.report
        super().__init__(data, initial={"milestone": report.milestone and report.milestone.public_id})
        self.edition = edition
        self.milestones = {one.public_id: one for one in offer_milestones(report, actor)}
        self.obstacle = "" if self.milestones else NO_MILESTONE
        choices = _offer_things(list(self.milestones.values()))
        self.fields["milestone"] = forms.ChoiceField(label=_("Milestone"), choices=choices)
        if any(one.target for one in self.milestones.values()):
            self.fields["value"] = NumberField(label=_("Value reached, if it has a numeric target"), required=False)

    @property
    def arguments(self) -> dict[str, Any]:
        """The piece of evidence, of the kind that its milestone announces."""
        report, milestone = self.edition.report, self.milestones[self.cleaned_data["milestone"]]
        is_activity = milestone.means.filter(kind=EvidenceKind.ACTIVITY_REPORT).exists()
        document = self.edition.document
        pdf = exports.write_file(report, document, "pdf")
        return self.cleaned_data | {
            "milestone": milestone,
            "kind": (EvidenceKind.ACTIVITY_REPORT if is_activity else EvidenceKind.REPORT).value,
            "title": Truncator(document["title"]).chars(TITLE_LENGTH),
            "credit": document["credit"],
            "licence": document["licence"],
            "dated_on": date.fromisoformat(document["issued_on"]),
            "upload": SimpleUploadedFile(f"{report.slug}.pdf", pdf, TYPES["pdf"]),
        }
