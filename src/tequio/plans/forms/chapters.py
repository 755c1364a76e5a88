"""The sections that are written on one page: each is saved whole or not at all, whatever becomes of the others."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from datetime import date
from typing import Any

from django.http import QueryDict

from tequio.people.queries import InstitutionNames
from tequio.plans import sections
from tequio.plans.forms.fields import ReasonForm
from tequio.plans.forms.sections import SectionForm, build_section_rows, section_list
from tequio.plans.models import Commitment

# What a form keeps for itself, and what says only where a row stands.
_HIDDEN = frozenset({"revision", "seen", "shown"})


class WrittenSection:
    """One section on its page: the form of its columns, and the rows of its list."""

    def __init__(
        self,
        commitment: Commitment,
        asked: Mapping[str, Any],
        data: QueryDict | None,
        *,
        prefix: str,
        more: str,
        on: date,
        directory: InstitutionNames | None,
    ) -> None:
        self.asked, self.key, self.prefix, self.on = asked, asked["key"], prefix, on
        self.label = sections.pick_translation(asked["label"])
        self.help = sections.pick_translation(asked.get("help", {}))
        self.directory = directory
        self.conflict: dict[str, Any] | None = None
        listed = section_list(commitment, self.key)
        self.has_places = listed is not None and listed.related != "sdgs"
        # Beside the section that the address names, only what the page held is judged.
        self.is_sent = data is not None and (not prefix or f"{prefix}-seen" in data)
        self._fill(commitment, data if self.is_sent else None, more)

    @property
    def is_touched(self) -> bool:
        """Whether somebody wrote here: what is sent back as it was shown is not saved again."""
        return self.is_sent and self.form["shown"].value() != self._describe()

    @property
    def link(self) -> str:
        """The way to it on its page."""
        return f"#{self.key}"

    @property
    def is_optional(self) -> bool:
        """Whether publishing does not wait for it."""
        return not (self.asked.get("required") or self.asked.get("on_publishing"))

    @property
    def is_wrong(self) -> bool:
        """Whether it came back with a reason."""
        return self.form.is_bound and not self.is_valid()

    @property
    def lists(self) -> list[Any]:
        """Its lists, as the action takes them."""
        chosen = [self.form.chosen_rows] if self.form.chosen_rows is not None else []
        return chosen + ([self.rows.values] if self.rows is not None else [])

    def is_valid(self) -> bool:
        """Tell whether all that was typed can be saved."""
        return self.form.is_valid() and (self.rows is None or self.rows.is_valid())

    def show_saved(self, commitment: Commitment) -> None:
        """Show what is saved now, instead of what was typed."""
        self._fill(commitment, None, "")

    def _fill(self, commitment: Commitment, data: QueryDict | None, more: str) -> None:
        self.form = SectionForm(data, commitment=commitment, asked=self.asked, on=self.on, prefix=self.prefix or None)
        name = f"{self.prefix}-rows" if self.prefix else "rows"
        self.rows = build_section_rows(
            commitment, self.key, data, prefix=name, more=more == name, directory=self.directory
        )
        if data is None:
            self.form.initial["shown"] = self._describe()
        elif more:
            self.form.clear_errors()
            if self.rows is not None:
                self.rows.clear_errors()

    def _describe(self) -> str:
        """Tell what stands in the fields from anything else that may stand there; blank rows are nothing."""
        told = [_describe_fields(self.form)]
        if self.rows is not None:
            blank = _describe_fields(self.rows.empty_form)
            told += [row for form in self.rows for row in [_describe_fields(form)] if row != blank]
        return hashlib.sha256(json.dumps(told).encode()).hexdigest()


class ChapterForm:
    """The page of a section: all the sections of its chapter, and one reason where they are public."""

    def __init__(
        self,
        data: QueryDict | None,
        *,
        commitment: Commitment,
        key: str,
        more: str,
        on: date,
        directory: InstitutionNames | None,
    ) -> None:
        pages = sections.chapters_of(commitment.template)
        self.here = next(n for n, (chapter, _asked) in enumerate(pages, start=1) if key in chapter.keys)
        self.total = len(pages) + 1
        self.title = pages[self.here - 1][0].title
        self.following = sections.key_after(commitment.template, key)
        self.reason = ReasonForm(data, is_needed=commitment.is_published)
        if more:
            self.reason.clear_errors()
        # The section that the address names has the names of its fields for itself, whatever stands beside it.
        self.parts = [
            WrittenSection(
                commitment,
                asked,
                data,
                prefix="" if asked["key"] == key else asked["key"],
                more=more,
                on=on,
                directory=directory,
            )
            for asked in pages[self.here - 1][1]
        ]
        self.main = next(part for part in self.parts if part.key == key)
        has_parties = any(listed.related == "parties" for part in self.parts for listed in part.form.section.lists)
        self.names = directory.suggestions if directory and has_parties else []

    @property
    def has_errors(self) -> bool:
        """Whether something on the page came back."""
        return any(part.is_wrong for part in self.parts)


def _describe_fields(form: Any) -> list[str]:
    return [_plain(field.value(), field.name, form) for field in form if field.name not in _HIDDEN]


def _plain(value: Any, name: str, form: Any) -> str:
    """Write a value as a browser sends it back; the place that a row has anyway says nothing."""
    if name == "ORDER" and str(value or "") == str(form.initial.get("ORDER") or form.fields[name].initial or ""):
        return ""
    if isinstance(value, list | tuple):
        return json.dumps(sorted(map(str, value)))
    return "" if value in (None, False) else "\n".join(str(value).strip().splitlines())
