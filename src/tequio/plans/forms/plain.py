"""The one page of a plain commitment, and the rules of a place's forms."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from django import forms
from django.http import QueryDict
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.kit.text import tidy
from tequio.kit.when import when
from tequio.people.queries import InstitutionNames
from tequio.plans import policies, sections
from tequio.plans.forms.fields import Plain, ReasonForm, clean_dates
from tequio.plans.forms.rows import MORE, MOST_ROWS, NamedRow, Row, build_rows
from tequio.plans.forms.steps import StepRow
from tequio.plans.models import Commitment, Milestone, Party, Template
from tequio.plans.vocab import DATES, State
from tequio.web.fields import WhenField


class AnswererRow(NamedRow):
    """An institution that answers for the commitment; a row whose name is erased is removed."""

    pk = forms.IntegerField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        name: Any = self.fields["name"]
        name.required, name.is_needed = False, str(self.prefix).endswith("-0")
        name.label = name.label if name.is_needed else _("Another institution")


class MilestoneRow(StepRow):
    """A milestone, new or saved. Of several who answer for it the row shows the first, and the others stay."""

    folded: tuple[str, ...] = ("start", "means", "ORDER")

    pk = forms.IntegerField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["end"].label = _("By when")
        for name in ("start", "name", "means"):
            self.fields[name].is_needed = False  # type: ignore[attr-defined]
        leaf = self.initial.get("leaf")
        if leaf and leaf.commitment.state != State.DRAFT:
            _lock_dates(self, leaf)
        if leaf and (others := list(leaf.parties.all())[1:]):
            place = [leaf.commitment.plan.jurisdiction.slug, leaf.commitment.public_id, "hito", leaf.pk]
            url, names = reverse("plans:edit_node", args=place), "; ".join(one.name for one in others)
            self.fields["name"].help_text = format_html('+ <a href="{}">{}</a>', url, names)

    def clean(self) -> dict[str, Any]:
        values = super().clean()
        if values["start"] and values["end"] and values["end"] < values["start"] and not self.fields["end"].disabled:
            self.add_error("end", _("It cannot end before it starts."))
        return values

    @property
    def is_unfolded(self) -> bool:
        """Whether one of the folded fields was changed, or is wrong."""
        return self.is_bound and any(one.errors or one.name in self.changed_data for one in self.folded_fields)

    def build_arguments(self, leaf: Milestone | None, order: int) -> dict[str, Any]:
        """Return the row as the action takes it, without the lists that did not change."""
        row, typed = self.arguments, self.cleaned_data
        row["values"]["order"] = order
        kinds = {one.text: one.kind for one in leaf.means.all()} if leaf else {}
        lines = [line.strip() for line in typed["means"].splitlines() if line.strip()]
        row["means"] = [{"text": line, "kind": kinds.get(line, "")} for line in lines]
        if leaf is None:
            return row
        if leaf.commitment.state != State.DRAFT:
            row["values"] = {name: value for name, value in row["values"].items() if name not in DATES}
        parties = list(leaf.parties.all())
        row["parties"] += [{"pk": one.pk} for one in parties[1:]]
        if parties and typed["name"] == parties[0].name and not typed.get("typed_post"):
            del row["parties"]
        if lines == _join_means(leaf).splitlines():
            del row["means"]
        return row | {"milestone": leaf}


class SectionRow(Row):
    """A text under a heading of its own."""

    heading = forms.CharField(label=_("Heading"))
    text = forms.CharField(label=_("Text"), widget=forms.Textarea(attrs={"rows": 4}))


class PlainForm(ReasonForm):
    """All of a plain commitment: its columns, and the rows of who answers, milestones and other sections."""

    revision = forms.IntegerField(widget=forms.HiddenInput, required=False)
    title = forms.CharField(label=_("Title"), widget=forms.Textarea(attrs={"rows": 2}))
    text = forms.CharField(label=_("What is promised"), widget=forms.Textarea(attrs={"rows": 4}), required=False)
    start = WhenField(label=_("Start"), required=False)
    end = WhenField(label=_("End"), required=False, is_end=True)
    number = forms.CharField(label=_("Number"), max_length=12, required=False)

    def __init__(self, data: QueryDict | None, *, commitment: Commitment | None, directory: InstitutionNames) -> None:
        is_public = bool(commitment and commitment.is_published)
        super().__init__(data, is_needed=is_public, initial=_list_columns(commitment))
        self.fields["text"].is_needed = True  # type: ignore[attr-defined]
        self.names, self.is_conflict = directory.suggestions, False
        self.more = data.get("more", "") if data else ""
        leaves = list(commitment.milestones.all()) if commitment else []
        self.leaves = {one.pk: one for one in leaves if not one.is_single_step}
        if commitment is None:
            del self.fields["number"]
        elif commitment.state != State.DRAFT and leaves and not self.leaves:
            _lock_dates(self, leaves[0])
        parties = sections.rows_of(commitment, sections.SECTIONS["government"].lists[0]) if commitment else []
        texts = commitment.sections.values("heading", "text") if commitment else ()
        steps = map(_describe_leaf, list(self.leaves.values())[:MOST_ROWS])

        def build(row: type[Row], name: str, initial: Iterable[Mapping[str, Any]], blank: int) -> Any:
            more = self.more == name
            return build_rows(row, data, prefix=name, initial=initial, more=more, blank=blank, directory=directory)

        self.parties = build(AnswererRow, "quien", map(_describe_answerer, parties), 1)
        self.milestones = build(MilestoneRow, "hito", steps, MORE)
        self.sections = build(SectionRow, "apartado", texts, 1)
        self.tables = [self.parties, self.milestones, self.sections]
        self.is_frozen = bool(commitment and policies.is_frozen(commitment))
        if self.is_frozen:
            self.milestones.extra = 0
            for row in self.milestones:
                row.fields["DELETE"].widget = forms.HiddenInput()
        for one in (self, *self.tables) if self.more else ():
            one.clear_errors()

    def clean(self) -> dict[str, Any]:
        values: dict[str, Any] = super().clean() or {}
        return values | clean_dates(values)

    def can_save(self) -> bool:
        """Tell whether all of the page can be saved; never while somebody only asks for more rows."""
        return not self.more and self.is_valid() and all(rows.is_valid() for rows in self.tables)

    def refuse(self, refusal: Refused) -> None:
        """Show a refusal, and know it when somebody else saved first."""
        super().refuse(refusal)
        self.is_conflict = refusal.field == "revision"

    @property
    def has_sections(self) -> bool:
        """Whether the other sections hold something, or more were asked for."""
        return self.more == self.sections.prefix or not all(row.is_blank for row in self.sections)

    @property
    def arguments(self) -> dict[str, Any]:
        """What save_plain_commitment is given."""
        typed, rows = self.cleaned_data, enumerate(self.milestones.ordered_forms, start=1)
        gone = {row.cleaned_data.get("pk") for row in self.milestones.deleted_forms}
        parties = [row for row in self.parties.values if row["name"]]
        texts = [{name: tidy(words) for name, words in row.items()} for row in self.sections.values]
        return {
            "values": typed,
            "lists": {"government": parties, "sections": texts},
            "milestones": [row.build_arguments(self.leaves.get(row.cleaned_data["pk"]), n) for n, row in rows],
            "removed": [leaf for key, leaf in self.leaves.items() if key in gone],
            "revision": typed["revision"],
            "reason": typed.get("reason", ""),
        }


class FormRulesForm(Plain):
    """The form of new commitments, and whether the place is strict."""

    default_form = forms.ChoiceField(label=_("Form of a new commitment"), widget=forms.RadioSelect, required=False)
    is_strict = forms.BooleanField(
        label=_("Require a complete form: do not publish a commitment while anything is missing"),
        help_text=_("Otherwise what a form lacks is a warning, and the public reads “Not stated.” there."),
        required=False,
    )

    def __init__(self, data: QueryDict | None, *, templates: Iterable[Template], initial: dict[str, Any]) -> None:
        super().__init__(data, initial=initial)
        field: Any = self.fields["default_form"]
        field.choices = [*((one.code, one.label) for one in templates), ("", _("Ask each time"))]
        field.is_needed = True


def _lock_dates(form: forms.Form, leaf: Milestone) -> None:
    """Dates that were public move only on the milestone's page, which remembers them."""
    form.fields["start"].disabled = form.fields["end"].disabled = True
    form.fields["end"].help_text = format_html('<a href="{}">{}</a>', leaf.get_absolute_url(), _("Move it on its page"))


def _list_dates(held: Commitment | Milestone) -> dict[str, Any]:
    return {"start": when(held.start, held.precision), "end": when(held.end, held.precision)}


def _list_columns(commitment: Commitment | None) -> dict[str, Any]:
    if commitment is None:
        return {}
    columns = {name: getattr(commitment, name) for name in ("revision", "title", "text", "number")}
    return columns | _list_dates(commitment)


def _describe_answerer(party: Party) -> dict[str, Any]:
    return {"pk": party.pk, "name": party.name, "institution": party.institution}


def _describe_leaf(leaf: Milestone) -> dict[str, Any]:
    first: dict[str, Any] = next(map(_describe_answerer, leaf.parties.all()), {})
    return first | {"leaf": leaf, "pk": leaf.pk, "title": leaf.title, "means": _join_means(leaf)} | _list_dates(leaf)


def _join_means(leaf: Milestone) -> str:
    return "\n".join(one.text for one in leaf.means.all())
