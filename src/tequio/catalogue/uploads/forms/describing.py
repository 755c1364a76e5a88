"""A dataset that begins with its file: what is asked first, and what the file answers of its description."""

from __future__ import annotations

from datetime import date
from pathlib import PurePath
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.forms.datasets import DatasetForm, list_institutions
from tequio.catalogue.uploads.forms.receiving import FileForm
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.vocab import Stage
from tequio.catalogue.vocab import LONGEST_KEYWORD, LONGEST_LINE, BySex, Frequency, Theme
from tequio.files.queries import tidy_name
from tequio.people.models import Institution, Jurisdiction

_PERIODS = {31: Frequency.MONTHLY, 92: Frequency.QUARTERLY, 184: Frequency.HALF_YEARLY, 366: Frequency.YEARLY}  # days


class FirstFileForm(FileForm):
    """The file of a new dataset. Whoever works for one `institution` is not asked whose it is."""

    TOO_LARGE = _("This page takes files of up to %(limit)s MB. For a larger one, describe the dataset first.")

    institution = forms.ModelChoiceField(
        Institution.objects.none(), label=_("Institution that publishes it"), empty_label=_("Choose one…")
    )
    field_order = ["institution", "file"]

    def __init__(self, *args: Any, most: int, jurisdiction: Jurisdiction, institution: Institution | None) -> None:
        super().__init__(*args, most=most)
        self.own = institution
        if institution:
            del self.fields["institution"]
        else:
            self.fields["institution"].queryset = list_institutions(jurisdiction)  # type: ignore[attr-defined]

    @property
    def arguments(self) -> dict[str, Any]:
        """Whose the draft is, and its title until somebody gives it one."""
        said = self.cleaned_data
        return {"institution": self.own or said["institution"], "values": {"title": make_title(said["file"].name)}}


def make_title(name: str) -> str:
    """Return the name of a file as a title."""
    name = tidy_name(name)
    return (" ".join(PurePath(name).stem.replace("_", " ").split()) or name)[:LONGEST_LINE]


def ask_description(data: QueryDict | None, upload: Upload) -> DatasetForm | None:
    """Return the form of a draft that nobody has described, with what its file says; nothing for any other."""
    dataset = upload.dataset
    if upload.stage != Stage.READY or upload.version is None or dataset.is_public or dataset.description:
        return None
    said = upload.report.get("proposal", {})
    initial = {
        "description": said.get("description", ""),
        "unit": dataset.unit or said.get("unit", "")[:LONGEST_LINE],
        "by_sex": dataset.by_sex or (BySex.YES if said.get("sex") else ""),
        "frequency": _find_frequency(said),
    }
    is_untitled = dataset.title in map(make_title, dataset.uploads.values_list("name", flat=True))
    if title := " ".join(said.get("title", "").replace("_", ": ").split())[:LONGEST_LINE]:
        initial["description"] = initial["description"] or f"Formato de transparencia «{title}»."
        initial |= {"title": title} if is_untitled else {}
    if is_untitled:
        initial["theme"] = Theme.GOVERNMENT if said else ""
    else:
        initial["frequency"] = dataset.frequency
    if short := said.get("short_name"):
        initial["keywords"] = ", ".join([*dataset.keywords, "SIPOT", short[:LONGEST_KEYWORD]])
    place, institution = dataset.jurisdiction, dataset.institution.current
    return DatasetForm(data, jurisdiction=place, institution=institution, dataset=dataset, initial=initial)


def _find_frequency(said: dict[str, str]) -> str:
    """Return how often a format is due, by the length of the last period that it reports."""
    if not {"first_day", "last_day"} <= said.keys():
        return ""
    days = (date.fromisoformat(said["last_day"]) - date.fromisoformat(said["first_day"])).days
    return next((one for most, one in _PERIODS.items() if 0 < days < most), "")
