"""What anybody writes beside a draft."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from tequio.contributions.vocab import LONGEST_NAME, LONGEST_TEXT, Kind
from tequio.drafting.vocab import LONGEST_PARAGRAPH
from tequio.web.forms import TrappedForm


class CommentForm(TrappedForm):
    """A comment on a paragraph or on the whole. Whoever fills `website` is no person."""

    UNSCREENED = ("quote",)

    quote = forms.CharField(
        label=_("The words that you comment on"),
        required=False,
        max_length=LONGEST_PARAGRAPH,
        help_text=_("Copy them from the paragraph. If you leave this empty, you comment on all of it."),
        widget=forms.TextInput(attrs={"autocomplete": "off"}),
    )
    text = forms.CharField(
        label=_("What do you want to say?"),
        widget=forms.Textarea(attrs={"rows": 6}),
        max_length=LONGEST_TEXT * 2,  # the action counts characters as the page does
        help_text=_("It is published as you write it: leave out personal data, yours and others'."),
    )
    kind = forms.ChoiceField(
        label=_("Kind of contribution"),
        choices=[(one.value, one.label) for one in (Kind.COMMENT, Kind.PROPOSAL, Kind.QUESTION, Kind.DISPUTE)],
        initial=Kind.COMMENT,
    )
    name = forms.CharField(
        label=_("Your name or a pseudonym"),
        required=False,
        max_length=LONGEST_NAME,
        help_text=_("As you want it to appear. If you leave it empty, it says “Somebody”."),
        widget=forms.TextInput(attrs={"autocomplete": "off"}),
    )
    email = forms.EmailField(
        label=_("Your email"),
        required=False,
        help_text=_("Only to send you the answer. It is never shown, and it is deleted some days after the answer."),
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )
    # The number of the draft that was read: another may be issued while somebody writes.
    draft = forms.CharField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, has_passage: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not has_passage:
            del self.fields["quote"]

    @property
    def arguments(self) -> dict[str, Any]:
        """Return what was written."""
        return {name: value for name, value in self.cleaned_data.items() if name not in ("website", "draft")}
