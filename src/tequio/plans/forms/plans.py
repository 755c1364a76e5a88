"""Plans, new commitments and uploads."""

from __future__ import annotations

from typing import Any

from django import forms
from django.conf import settings
from django.utils.translation import gettext_lazy as _

from tequio.kit.policy import Refused
from tequio.kit.when import when
from tequio.people.models import Institution, Jurisdiction
from tequio.plans.forms.fields import Plain, clean_dates
from tequio.plans.models import ActionPlan, Template
from tequio.plans.vocab import GUIDE_CHANGED, Movers, Version
from tequio.web.fields import NumberField, WhenField, list_box
from tequio.web.forms import reason_field


class PlanForm(Plain):
    """A plan."""

    revision = forms.IntegerField(widget=forms.HiddenInput, initial=0)
    name = forms.CharField(label=_("Name of the plan"), max_length=200)
    ordinal = NumberField(
        label=_("Plan number for this government"),
        min_value=1,
        max_value=99,
        required=False,
        help_text=_("1, 2, 3…"),
        is_whole=True,
    )
    start = WhenField(label=_("Start"), help_text=_("For example, 2022, 01/2022 or 10/12/2019."))
    end = WhenField(label=_("End"), is_end=True)
    forum = forms.CharField(
        label=_("Forum or coalition"),
        max_length=200,
        required=False,
        help_text=_("Where government and society agreed on it."),
    )
    version = forms.ChoiceField(label=_("Version"), choices=Version.choices, initial=Version.DRAFT)
    predecessor = forms.ModelChoiceField(
        label=_("The plan before it"), queryset=ActionPlan.objects.none(), required=False, empty_label=_("None")
    )
    description = forms.CharField(label=_("In a few words"), widget=forms.Textarea(attrs={"rows": 4}), required=False)

    movers = forms.ChoiceField(
        label=_("Who may move the dates of its milestones"),
        choices=Movers.choices,
        initial=Movers.COORDINATION,
        required=False,
        help_text=_("Every change of date is published with its reason; the original date stays."),
    )

    def clean_movers(self) -> str:
        """Leave the usual one where nothing was chosen."""
        return self.cleaned_data["movers"] or Movers.COORDINATION

    def __init__(self, data: Any = None, *, jurisdiction: Jurisdiction, plan: ActionPlan | None = None) -> None:
        super().__init__(data, initial=_initial_values(plan) if plan else {})
        self._plan = plan
        others = ActionPlan.objects.filter(jurisdiction=jurisdiction)
        if plan:
            others = others.exclude(pk=plan.pk)
        self.fields["predecessor"].queryset = others  # type: ignore[attr-defined]
        if not others.exists():
            del self.fields["predecessor"]
        if plan and plan.is_published:
            self.fields["reason"] = reason_field()

    def clean(self) -> dict[str, Any]:
        values: dict[str, Any] = super().clean() or {}
        return values | clean_dates(values)

    def refuse(self, refusal: Refused) -> None:
        """Show a refusal; whoever was told that somebody else saved first may save after that."""
        super().refuse(refusal)
        if refusal.field == "revision" and self._plan:
            self._plan.refresh_from_db()
            self.ask_again(revision=str(self._plan.revision))

    @property
    def values(self) -> dict[str, Any]:
        """What the action takes."""
        return {key: value for key, value in self.cleaned_data.items() if key not in ("revision", "reason")}


class AuthorForm(Plain):
    """Which institution writes a form."""

    author = forms.ModelChoiceField(
        label=_("Which institution writes it"),
        queryset=Institution.objects.none(),
        required=False,
        empty_label=_("Only the coordination"),
        help_text=_("Its liaisons can fill in the draft. So can those of the institutions that the draft names."),
    )

    def __init__(self, data: Any = None, *, authors: Any, initial: Any = None) -> None:
        super().__init__(data, initial=initial)
        if authors is None:
            del self.fields["author"]
        else:
            self.fields["author"].queryset = authors  # type: ignore[attr-defined]


class DraftForm(AuthorForm):
    """A new commitment: its form, its title, its number and its dates; everything else comes page by page."""

    template = forms.ModelChoiceField(
        label=_("Which form"), queryset=Template.objects.none(), widget=forms.RadioSelect, empty_label=None
    )
    title = forms.CharField(
        label=_("Title"),
        help_text=_("A few words that say what is promised. You can change it later."),
        widget=forms.Textarea(attrs={"rows": 2}),
    )
    number = forms.CharField(label=_("Number"), max_length=12, required=False)
    start = WhenField(label=_("Start"), required=False)
    end = WhenField(label=_("End"), required=False, is_end=True, help_text=_("For example, 01/2023 or 10/12/2019."))
    field_order = ("template", "title", "number", "start", "end", "author")

    def __init__(self, data: Any = None, *, plan: ActionPlan, templates: Any, authors: Any, code: str = "") -> None:
        used = plan.commitments.order_by("order").values_list("template", flat=True)
        chosen = templates.filter(code=code).values_list("pk", flat=True) if code else used
        usual = {"template": chosen.last(), "number": str(plan.next_order)}
        super().__init__(data, authors=authors, initial=usual)
        self.fields["template"].queryset = templates  # type: ignore[attr-defined]
        self.fields["template"].label_from_instance = lambda one: one.label  # type: ignore[attr-defined]
        span = {"start": when(plan.start, plan.precision), "end": when(plan.end, plan.precision)}
        self.fields["start"].help_text = _("The plan runs from %(start)s to %(end)s.") % span

    def clean(self) -> dict[str, Any]:
        values: dict[str, Any] = super().clean() or {}
        return values | clean_dates(values)


class SeveralFiles(forms.ClearableFileInput):
    """Choose or drop more than one file."""

    allow_multiple_selected = True


class FilesField(forms.FileField):
    """One or more files, each of them whole."""

    widget = SeveralFiles

    def clean(self, data: Any, initial: Any = None) -> Any:
        files = data if isinstance(data, list | tuple) else [data]
        return [super(FilesField, self).clean(one, initial) for one in files if one is not None]


class UploadForm(Plain):
    """Documents to import."""

    documents = FilesField(
        label=_("Documents"),
        widget=SeveralFiles(
            attrs={"accept": ".pdf,.docx,.odt,.xlsx,.ods,.csv,.tsv,.eml,.txt,.md,.html,.htm,.zip,text/plain"}
        ),
        required=False,
    )
    pasted = forms.CharField(
        label=_("Or paste the text, such as an e-mail"),
        widget=list_box(4),
        required=False,
        strip=False,
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for field in self.fields.values():
            field.is_needed = True  # type: ignore[attr-defined]
        self.fields["documents"].help_text = _(
            "PDF, up to %(most)s MB. Word (.docx), Excel (.xlsx), CSV, LibreOffice (.odt, .ods), e-mail (.eml), "
            "Markdown, HTML or text, up to 5 MB. You can choose or drop several, or a folder as one .zip."
        ) % {"most": settings.FILES_LIMIT // 2**20}

    def clean_pasted(self) -> str:
        """Keep the TAB with which a table begins; nothing but spaces is nothing."""
        text: str = self.cleaned_data["pasted"]
        return text if text.strip() else ""

    def clean(self) -> dict[str, Any]:
        values: dict[str, Any] = super().clean() or {}
        if not (values.get("documents") or values.get("pasted") or self.errors):
            self.add_error("documents", _("Choose a file, or paste a text."))
        return values


class ConfirmForm(Plain):
    """Into which plan an imported document goes."""

    NEEDED = ("plan", "name", "start", "end")  # a plan that is there, or all three of a new one

    plan = forms.ModelChoiceField(
        label=_("Plan"),
        queryset=ActionPlan.objects.none(),
        required=False,
        empty_label=_("Choose a plan"),
    )

    def __init__(
        self,
        data: Any = None,
        *,
        plans: Any,
        may_open: bool,
        chosen: ActionPlan | None = None,
        suggested: dict[str, str] | None = None,
        guide: str | None = None,
    ) -> None:
        super().__init__(data, initial={"plan": chosen, **(suggested or {})})
        self.fields["plan"].queryset = plans  # type: ignore[attr-defined]
        if guide is not None:  # the hash of the one by which the document is read now
            self.fields["guide"] = forms.CharField(widget=forms.HiddenInput, required=False, initial=guide)
        if not may_open:
            self.fields["plan"].required = True
            return
        self.fields["name"] = forms.CharField(label=_("Or the name of a new plan"), max_length=200, required=False)
        self.fields["start"] = WhenField(
            label=_("Start of the new plan"), required=False, help_text=_("For example, 2022.")
        )
        self.fields["end"] = WhenField(label=_("End of the new plan"), required=False, is_end=True)
        # One query serves the list, and tells a place's first plan.
        choices = [(one.pk, str(one)) for one in plans]
        self.fields["plan"].widget.choices = [("", _("A new plan") if suggested else _("Choose a plan")), *choices]
        if not choices:
            self.fields["plan"].widget = forms.HiddenInput()
            self.fields["name"].label = _("Name of the plan")

    def typed_values(self) -> dict[str, str]:
        """Return what was changed in the form, right or wrong, to fill it in again; a plan by its public id."""
        self.is_valid()
        names = [name for name in ("name", "start", "end") if name in self.data]
        typed = {name: self.data[name][:200] for name in names if self.data[name] != self.initial.get(name, "")}
        plan = self.cleaned_data.get("plan")
        return typed | (
            {"plan": plan.public_id if plan else ""} if "plan" in self.data and "plan" in self.changed_data else {}
        )

    def clean(self) -> dict[str, Any]:
        values: dict[str, Any] = super().clean() or {}
        if "guide" in self.changed_data:
            self.ask_again(guide=self.fields["guide"].initial)
            raise forms.ValidationError(GUIDE_CHANGED)
        if values.get("plan") and values.get("name") and "name" in self.changed_data:
            raise forms.ValidationError({"name": _("You chose a plan and named a new one: leave only one of them.")})
        if values.get("plan") is None:
            if not values.get("name"):
                raise forms.ValidationError({"plan": _("Choose a plan, or name a new one.")})
            for name in ("start", "end"):
                if not values.get(name) and name not in self.errors:
                    self.add_error(name, _("A plan needs its start and its end."))
            values |= clean_dates(values)
        return values

    @property
    def plan_or_values(self) -> ActionPlan | dict[str, Any]:
        """The chosen plan, or what the action takes for a new one."""
        chosen: ActionPlan | None = self.cleaned_data["plan"]
        return chosen or {name: self.cleaned_data[name] for name in ("name", "start", "end", "precision")}


def _initial_values(plan: ActionPlan) -> dict[str, Any]:
    values = {
        name: getattr(plan, name)
        for name in ("revision", "name", "ordinal", "forum", "version", "description", "movers")
    }
    values["predecessor"] = plan.predecessor_id
    return values | {name: when(getattr(plan, name), plan.precision) for name in ("start", "end")}
