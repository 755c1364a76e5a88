"""Fields that the forms of several rooms share."""

from __future__ import annotations

import re
from decimal import Decimal
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.kit import number, when
from tequio.kit.when import When
from tequio.planreader.single_date import NoYear, read_when

_ISO_DAY = re.compile(r"\d{4}-\d\d-\d\d")
_DOTTED = re.compile(r"\.\d{3}\s*$")  # 2.000 is read as two, and whoever counts means two thousand


_WEIGHED = re.compile(r"(.*)[:;=\t] *([0-9]{1,4}) *%?")


def read_criteria(text: str) -> list[tuple[str, int]]:
    """Read a criterion from each line, with its weight after a colon or a tab; without any, it weighs 1.

    Raises ValidationError for a line that ends in a number that may or may not be its weight.
    """
    found = []
    for line in filter(None, map(str.strip, text.splitlines())):
        if weighed := _WEIGHED.fullmatch(line):
            found.append((weighed[1].strip(), int(weighed[2])))
        elif line[-1].isdigit() or line[-1] == "%":
            why = _("Write “%(line)s” with a colon and a whole weight at its end, as in “Social impact: 3”.")
            raise forms.ValidationError(why % {"line": line[:80]})
        else:
            found.append((line, 1))
    return found


def list_box(rows: int) -> forms.Textarea:
    """Return a box for names, dates, addresses or codes: no prose, so its spelling and clarity are not judged."""
    return forms.Textarea(attrs={"rows": rows, "spellcheck": "false"})


class WhenField(forms.CharField):
    """A day, a month or a year, typed as people write them. `is_end`: a year alone means its last month."""

    default_error_messages = {
        "unreadable": _("Write a date as 31/12/2024, a month as 12/2024, or a year as 2024."),
        "impossible": _("The calendar has no such date. The day goes first, then the month: 31/12/2024."),
        "yearless": _("The year is missing. Write it too, as in 31/12/2024 or 12/2024."),
    }

    def __init__(self, *, is_end: bool = False, **kwargs: Any) -> None:
        super().__init__(max_length=80, strip=True, **kwargs)
        self.is_end = is_end
        self.widget.attrs |= {"class": "when-typed", "autocomplete": "off"}

    def prepare_value(self, value: Any) -> Any:
        return str(value) if isinstance(value, When) else value

    def clean(self, value: Any) -> When | None:
        text = super().clean(value)
        if not text:
            return None
        try:
            return read_when(text, is_end=self.is_end)
        except when.NoSuchDate:
            code = "impossible"
        except NoYear:
            code = "yearless"
        except ValueError:
            code = "unreadable"
        raise forms.ValidationError(self.error_messages[code], code=code)


class NumberField(forms.DecimalField):
    """Any number that a person types: with a decimal comma or point, and commas between thousands (kit/number.py).

    It is a text to the browser, because a number box of a browser drops what its own language does not expect: 3,5
    would arrive as 35. `is_whole`: it gives an int. `signs` may stand beside the digits.
    """

    widget = forms.TextInput
    default_error_messages = {
        "invalid": _("Write only a number, such as 1250 or 3.5."),
        "uncounted": _("Write only a number, such as 1250, without a point."),
        "broken": _("Write a whole number, without decimals."),
    }

    def __init__(self, *, is_whole: bool = False, signs: str = "$", **kwargs: Any) -> None:
        self.is_whole = is_whole
        self.signs = signs
        super().__init__(**kwargs)

    def widget_attrs(self, widget: forms.Widget) -> dict[str, Any]:
        """Bring up the keys of numbers on a telephone."""
        return {"inputmode": "numeric" if self.is_whole else "decimal", "autocomplete": "off"}

    def prepare_value(self, value: Any) -> Any:
        """Write a number with all its digits, never as 1E+3."""
        return f"{value:f}" if isinstance(value, Decimal) else value

    def to_python(self, value: Any) -> Any:
        """Read what was typed."""
        if value in self.empty_values or not str(value).strip():
            return None
        try:
            read = number.read(str(value), signs=self.signs)
        except ValueError:
            message = self.error_messages["uncounted" if self.is_whole else "invalid"]
            raise forms.ValidationError(message, code="invalid") from None
        if self.is_whole and read != read.to_integral_value():
            raise forms.ValidationError(self.error_messages["broken"], code="broken")
        if self.is_whole and abs(read) < 1000 and _DOTTED.search(str(value)):
            raise forms.ValidationError(self.error_messages["uncounted"], code="invalid")
        return read

    def clean(self, value: Any) -> Any:
        """Return a Decimal, or an int."""
        read = super().clean(value)
        return int(read) if self.is_whole and read is not None else read


class DayInput(forms.DateInput):
    """The browser's own calendar; what is no day stays as it was typed, because that calendar would show nothing."""

    def __init__(self) -> None:
        super().__init__(format="%Y-%m-%d")

    def get_context(self, name: str, value: Any, attrs: Any) -> dict[str, Any]:
        """Choose what shows the value."""
        made: dict[str, Any] = super().get_context(name, value, attrs)
        shown = made["widget"]["value"]
        made["widget"]["type"] = "text" if shown and not _ISO_DAY.fullmatch(shown) else "date"
        return made


class SeveralFiles(forms.ClearableFileInput):
    """Choose more than one file."""

    allow_multiple_selected = True


class FilesField(forms.FileField):
    """Any number of files, each of them whole; the content of each decides, not its name."""

    widget = SeveralFiles

    def clean(self, data: Any, initial: Any = None) -> Any:
        return [super(FilesField, self).clean(one, initial) for one in data or ()]
