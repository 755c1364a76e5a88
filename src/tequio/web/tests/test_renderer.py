"""Our renderer writes what Django's templates write."""

import pytest
from django import forms
from django.forms.renderers import DjangoTemplates
from django.utils.translation import gettext_lazy

from tequio.web.renderer import FormRenderer

HOSTILE = "\"'><b>&"
CHOICES = [("", gettext_lazy("Everything")), (1234, 1234), (HOSTILE, HOSTILE), (None, None)]
INPUTS = ("Checkbox", "Date", "Email", "Hidden", "Number", "Search", "Text", "URL")


@pytest.mark.parametrize(
    "widget",
    [
        *(getattr(forms, f"{one}Input")() for one in INPUTS),
        *(forms.Select(choices=one) for one in (CHOICES, [("group", CHOICES)], [])),
        forms.SelectMultiple(choices=CHOICES),
    ],
)
def test_a_widget_is_written_as_by_django(widget):
    attrs = {"required": True, "disabled": False, "max": 12000, "title": HOSTILE, "min": 0, "list": None}
    ours, theirs = FormRenderer(), DjangoTemplates()

    for value in (None, "", 0, 1234, HOSTILE, True):
        assert widget.render(HOSTILE, value, attrs, ours) == widget.render(HOSTILE, value, attrs, theirs)
