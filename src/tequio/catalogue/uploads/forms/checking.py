"""What is asked about a file that was checked."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.vocab import choose_sentence
from tequio.kit.suppression import LEAST
from tequio.tables.personal.decisions import OFFICIALS
from tequio.tables.personal.suspicion import COMBINATION, STILL_ALONE
from tequio.web.forms import RefusableForm

_LONGEST_REASON, _LONGEST_NOTE = 500, 2000
_LEAVE = "leave"
# What can be chosen for a column: its words, and the decision that it is.
_WAYS: dict[str, tuple[Any, dict[str, Any]]] = {
    "drop": (_("Leave it out"), {"do": "drop"}),
    "year": (_("Publish only the year"), {"do": "year"}),
    "month": (_("Publish only the year and the month"), {"do": "month"}),
    "bands": (_("Publish ranges of ten: 20 to 29, 30 to 39…"), {"do": "bands", "width": 10}),
    "prefix": (_("Publish only its first three digits"), {"do": "prefix", "digits": 3}),
    "grid": (_("Round the location to about ten kilometres"), {"do": "grid", "degrees": "0.1"}),
    "municipality": (_("Publish only the municipality"), {"do": "municipality"}),
    "state": (_("Publish only the state"), {"do": "state"}),
    "keep": (_("Publish it as it is, for the reason below"), {"do": "keep"}),
}


class ReportForm(RefusableForm):
    """A form below a report. It is taken only while that report is the one that holds."""

    shown = forms.CharField(widget=forms.HiddenInput, required=False)

    def __init__(self, data: QueryDict | None, upload: Upload) -> None:
        self.upload, self.present = upload, f"{upload.turn}-{upload.compared_with_id or 0}"
        self.is_outdated = data is not None and data.get("shown") != self.present
        if data is not None:
            data = data.copy()
            data["shown"] = self.present
        super().__init__(data, initial={"shown": self.present})

    def clean(self) -> dict[str, Any]:
        """Refuse an answer to another report."""
        if self.is_outdated:
            self.add_error(None, _("The report changed since you opened it. Look at it, and send this again."))
        return self.cleaned_data


class PublishForm(ReportForm):
    """What is new in a version, and that its losses are accepted."""

    note = forms.CharField(
        label=_("What is new in this version?"),
        help_text=_("This is public. For example: “Adds the third quarter of 2023.”"),
        widget=forms.Textarea(attrs={"rows": 3}),
        max_length=_LONGEST_NOTE,
        required=False,
    )

    def __init__(self, data: QueryDict | None, upload: Upload) -> None:
        super().__init__(data, upload)
        if upload.losses:
            self.fields["accepts_losses"] = forms.BooleanField(
                label=_("I have read what is left out of my file, and I publish it like that."),
                error_messages={
                    "required": _("Part of your file would not be published. Accept that, or correct the file.")
                },
            )

    @property
    def arguments(self) -> dict[str, Any]:
        """The note, and whether the losses are accepted."""
        return {"note": self.cleaned_data["note"], "accepts_losses": self.cleaned_data.get("accepts_losses", False)}


class DecisionsForm(ReportForm):
    """What becomes of each suspected column; which others are left out; or by which only counts are published."""

    drops_rest = forms.BooleanField(required=False)  # a button: the suspects without an answer are left out

    def __init__(self, data: QueryDict | None, upload: Upload) -> None:
        super().__init__(data, upload)
        self.columns: list[str] = upload.report["columns"]
        self.suspects = {self.columns.index(one["column"]): one for one in upload.report["suspects"]}
        decided = {one.get("column"): one for one in upload.decisions if one.get("do") != OFFICIALS}
        self.officials = [self.columns.index(one) for one in upload.report.get("officials", ())]
        self.coarsenings = {one["code"]: one for one in upload.report.get("coarsenings", ())}
        self._add_officials()
        self._add_together()
        for place, suspect in self.suspects.items():
            self._add_suspect(place, suspect, decided.get(suspect["column"], {}) if suspect["is_decided"] else {})
        every = [(str(place), name) for place, name in enumerate(self.columns)]
        self.fields["dropped"] = forms.MultipleChoiceField(
            label=_("Columns that are left out too"),
            choices=[one for one in every if int(one[0]) not in self.suspects],
            initial=[place for place, name in every if decided.get(name, {}).get("do") == "drop"],
            widget=forms.CheckboxSelectMultiple,
            required=False,
        )
        says = _("No row is published, only how many there are of each group. Counts below %(least)s are hidden.")
        self.fields["by"] = forms.MultipleChoiceField(
            label=_("Count by these columns"),
            help_text=says % {"least": LEAST},
            choices=every,
            initial=[place for place, name in every if name in decided.get(None, {}).get("by", ())],
            widget=forms.CheckboxSelectMultiple,
            required=False,
        )

    def _add_officials(self) -> None:
        if self.officials:
            names = ", ".join(self.columns[one] for one in self.officials)
            says = _("Names stand in %(columns)s. This box publishes them, and no other personal data.")
            is_seen = all(self.suspects[one]["is_decided"] for one in self.officials)
            self.fields["names_officials"] = forms.BooleanField(
                label=_("These are the names of public servants, which the law makes public with their post"),
                help_text=says % {"columns": names},
                initial=is_seen and {"do": OFFICIALS} in self.upload.decisions,
                required=False,
            )

    def _add_together(self) -> None:
        if not self.coarsenings:
            return
        ways = [(code, choose_sentence(one["text"])) for code, one in self.coarsenings.items()]
        way = self.fields["together"] = forms.ChoiceField(
            label=_("What should be done with the columns that single people out?"),
            help_text=_("What you change for one column, below, comes first."),
            choices=[*ways, ("keep", _("Change nothing more, for the reason below")), (_LEAVE, _("Decide one by one"))],
            widget=forms.RadioSelect,
            required=False,
        )
        because = self.fields["because"] = forms.CharField(
            label=_("If you publish it as it is, why can it be public?"), max_length=_LONGEST_REASON, required=False
        )
        way.is_needed = because.is_needed = True  # type: ignore[attr-defined]

    def _add_suspect(self, place: int, suspect: Mapping[str, Any], decided: Mapping[str, Any]) -> None:
        ways = [(code, _WAYS[code][0]) for code in ("drop", *suspect["offers"], "keep")]
        if is_shared := _is_shared(suspect):
            ways.insert(0, (_LEAVE, _("Do not change this one, and see whether changing the others is enough")))
        way = self.fields[f"do{place}"] = forms.ChoiceField(
            label=_("What should be done with “%(column)s”?") % {"column": suspect["column"]},
            choices=ways,
            initial=decided.get("do", _LEAVE if is_shared else None),
            widget=forms.RadioSelect,
            required=False,
        )
        way.is_needed = True  # type: ignore[attr-defined]
        because = self.fields[f"because{place}"] = forms.CharField(
            label=_("If you publish it as it is, why can it be public?"),
            initial=decided.get("because", ""),
            max_length=_LONGEST_REASON,
            required=False,
        )
        because.is_needed = True  # type: ignore[attr-defined]

    @cached_property
    def questions(self) -> list[dict[str, Any]]:
        """Each suspected column with its fields and findings; what several share is said once, and last."""
        questions, said = [], {one["text"] for one in self.shared_findings}
        for place, suspect in sorted(self.suspects.items(), key=lambda one: COMBINATION in one[1]["kinds"]):
            findings = [one | {"text": choose_sentence(one["text"])} for one in suspect["findings"]]
            is_shared = self.coarsenings and _is_shared(suspect)
            group = OFFICIALS if place in self.officials else "together" if is_shared else ""
            fields = {"do": self[f"do{place}"], "because": self[f"because{place}"], "group": group}
            questions.append(suspect | fields | {"findings": [one for one in findings if one["text"] not in said]})
            said |= {one["text"] for one in findings}
        return questions

    @cached_property
    def shared_findings(self) -> list[dict[str, Any]]:
        """What is said of the columns that single people out, above the one question about them all."""
        codes = (f"personal-{COMBINATION}", f"personal-{STILL_ALONE}") if self.coarsenings else ()
        found = {one["code"]: one for suspect in self.suspects.values() for one in suspect["findings"]}
        return [found[code] | {"text": choose_sentence(found[code]["text"])} for code in codes if code in found]

    @property
    def has_many_unanswered(self) -> bool:
        """Whether one button for all of them spares clicks."""
        return sum(not one["do"].value() and not one["group"] for one in self.questions) > 1

    @property
    def groups(self) -> dict[str, dict[str, Any]]:
        """The questions that one answer settles: whether any of them is open, and whether one has its own answer."""
        groups = {}
        for name in (OFFICIALS, "together"):
            mine = [one for one in self.questions if one["group"] == name]
            is_unfolded = any(one["do"].errors or one["do"].value() not in (None, _LEAVE) for one in mine)
            groups[name] = {
                "questions": mine,
                "is_open": any(one["is_open"] for one in mine),
                "is_unfolded": is_unfolded,
            }
        return groups

    def clean(self) -> dict[str, Any]:
        """Ask for a decision on each column that would be published, and a reason for each that is kept."""
        given = super().clean()
        if given.get("together") == "keep" and not given.get("because", "…"):
            self.add_error("because", _("Say why everybody may read it, for whoever asks later."))
        settled = {self.columns.index(one) for one in self._decide_together()}
        if given.get("together") in self.coarsenings:
            settled |= {place for place, one in self.suspects.items() if _is_shared(one)}
        settled |= set(self.officials if given.get("names_officials") else ())
        for place in self.suspects:
            way, is_published = given.get(f"do{place}"), not given.get("by") or str(place) in given["by"]
            is_unanswered = not way and is_published and place not in settled and f"do{place}" not in self.errors
            if is_unanswered and given.get("drops_rest"):
                given[f"do{place}"] = "drop"
            elif is_unanswered:
                self.add_error(f"do{place}", _("Choose what is done with this column."))
            elif way == "keep" and not given.get(f"because{place}", "…"):
                self.add_error(f"because{place}", _("Say why everybody may read it, for whoever asks later."))
        return given

    def _decide_together(self) -> dict[str, dict[str, Any]]:
        """Return what the one answer says of each column; it keeps none that holds anything else."""
        way = self.cleaned_data.get("together")
        if way == "keep":
            kept = {"do": "keep", "because": self.cleaned_data.get("because", "")}
            return {
                one["column"]: {"column": one["column"], **kept} for one in self.suspects.values() if _is_shared(one)
            }
        return {one["column"]: one for one in self.coarsenings.get(way, {}).get("decisions", ())}

    @property
    def arguments(self) -> dict[str, Any]:
        """The decisions."""
        given, together = self.cleaned_data, self._decide_together()
        keys = [place for place, name in enumerate(self.columns) if name in together and place not in self.suspects]
        dropped = sorted({*map(int, given["dropped"]), *keys})
        decisions: list[dict[str, Any]] = [{"column": self.columns[one], "do": "drop"} for one in dropped]
        for place in self.suspects:
            column, way = self.columns[place], given[f"do{place}"]
            is_as_before = (
                way != "drop" and way == self.fields[f"do{place}"].initial and given.get("together") in self.coarsenings
            )
            if column in together and (way not in _WAYS or is_as_before):
                decisions.append(together[column])
            elif way in _WAYS:
                reason = {"because": given[f"because{place}"]} if way == "keep" else {}
                decisions.append({"column": column, **_WAYS[way][1], **reason})
        if given.get("names_officials"):
            decisions.append({"do": OFFICIALS})
        if given["by"]:
            decisions.append({"do": "aggregate", "by": [self.columns[int(one)] for one in given["by"]]})
        return {"decisions": decisions}


def _is_shared(suspect: Mapping[str, Any]) -> bool:
    return set(suspect["kinds"]) <= {COMBINATION, STILL_ALONE}


def describe_decision(decision: Mapping[str, Any]) -> Any:
    """Say in words what was decided."""
    if "by" in decision:
        return _("Only counts by %(columns)s") % {"columns": ", ".join(decision["by"])}
    if decision["do"] == OFFICIALS:
        return _("The names of public servants are published, as the law demands")
    if decision["do"] == "keep":
        return _("Published as it is: %(reason)s") % {"reason": decision["because"]}
    if decision["do"] == "drop":
        return _("It is not published")
    words, usual = _WAYS[decision["do"]]
    return words if usual.items() <= decision.items() else _("Published with less detail")
