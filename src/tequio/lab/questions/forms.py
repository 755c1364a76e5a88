"""The form that saves a question."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from tequio.catalogue.queries.citing import name_version
from tequio.lab.forms import WorkForm
from tequio.lab.questions.models import Asking, SavedQuestion
from tequio.lab.questions.queries import Unanswered, answer_asking, write_sql
from tequio.web.fields import list_box


class QuestionForm(WorkForm):
    """Only a question that has an answer is saved. One that was clicked stays so until its SQL is changed."""

    KEPT = ("version", "wish", "sql")

    def __init__(self, data: Any, *, item: SavedQuestion, visitor: str) -> None:
        super().__init__(data, item=item)
        self.asking, self.visitor = item.asking, visitor
        if item.pk or item.sql:
            self.fields["sql"] = forms.CharField(label=_("Your question in SQL"), widget=list_box(7))
            with suppress(Unanswered):
                self.initial["sql"] = write_sql(item.asking)
        if item.pk:
            offered = item.offer_rows("version").filter(dataset=item.version.dataset).select_related("dataset")
            self.fields["version"] = _VersionField(offered, label=_("Version"), empty_label=None)
            self.initial["version"] = item.version_id
        self.order_fields(["title", "summary", "sql", "version"])

    def clean(self) -> dict[str, Any] | None:
        """Ask the question."""
        said = super().clean()
        sql, version = self.cleaned_data.get("sql", "").replace("\r\n", "\n"), self.cleaned_data.get("version")
        asked = (self.item.wish, self.item.sql) if sql == self.initial.get("sql", "") else ("", sql)
        self.asking = Asking(version or self.item.version, *asked)
        try:
            if not self.errors:
                answer_asking(self.asking, visitor=self.visitor)
        except Unanswered as no:
            self.add_error("sql" if sql else None, str(no))
        return said

    @property
    def arguments(self) -> dict[str, Any]:
        said = super().arguments
        return said | {"values": said["values"] | vars(self.asking)}


class _VersionField(forms.ModelChoiceField):  # type: ignore[type-arg]
    def label_from_instance(self, obj: Any) -> str:
        return name_version(obj)
