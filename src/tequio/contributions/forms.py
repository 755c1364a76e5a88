"""What people write here: what they say, answers, moderation, searches."""

from __future__ import annotations

from typing import Any

from django import forms
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from tequio.contributions.models import Answer, ContributionQuerySet, Rules
from tequio.contributions.vocab import (
    ANSWER_DAYS,
    LONGEST_ANSWER,
    LONGEST_NAME,
    LONGEST_TEXT,
    MAIL_DAYS,
    MOST_PER_HOUR,
    OPEN_KINDS,
    REVIEW_RULINGS,
    RULING_WORDS,
    RULINGS,
    VERDICTS,
    Kind,
    Reason,
    Ruling,
    State,
)
from tequio.files.vocab import ACCEPT, CONSENT_FIELD
from tequio.web.fields import FilesField, NumberField, SeveralFiles
from tequio.web.forms import PublicForm, RefusableForm, TrappedForm

ANSWERED, WAITING, OVERDUE = "answered", "waiting", "overdue"


class SpeakForm(TrappedForm):
    """What anybody says, with an address for the answer if they want one."""

    text = forms.CharField(
        label=_("What do you want to say?"),
        widget=forms.Textarea(attrs={"rows": 6}),
        max_length=LONGEST_TEXT * 2,  # the action counts characters as the page does
        help_text=_("It is published as you write it: leave out personal data, yours and others'."),
    )
    email = forms.EmailField(
        label=_("Your email"),
        required=False,
        help_text=_("Only to send you the answer. It is never shown, and it is deleted some days after the answer."),
        widget=forms.EmailInput(attrs={"autocomplete": "email"}),
    )


class ContributionForm(SpeakForm):
    """Speak about a thing."""

    files = FilesField(  # type: ignore[assignment] # a field here, and what was sent in an instance
        label=_("Files"),
        required=False,
        help_text=_(
            "Up to three documents or pictures. They are published with what you write, without their metadata."
        ),
        widget=SeveralFiles(attrs={"accept": ACCEPT}),
    )
    consent = forms.ChoiceField(**CONSENT_FIELD)
    consent.is_needed = True  # type: ignore[attr-defined]  # of a picture

    kind = forms.ChoiceField(
        label=_("Kind of contribution"),
        choices=[(one.value, one.label) for one in OPEN_KINDS],
        initial=Kind.QUESTION,
        widget=forms.RadioSelect,
    )
    name = forms.CharField(
        label=_("Your name or a pseudonym"),
        required=False,
        max_length=LONGEST_NAME,
        help_text=_("As you want it to appear. If you leave it empty, it says “Somebody”."),
        widget=forms.TextInput(attrs={"autocomplete": "off"}),
    )
    field_order = ("kind", "text", "files", "consent", "name", "email", "website")


class ErrorForm(SpeakForm):
    """Report an error on a page."""

    UNSCREENED = ("text", "path")

    path = forms.CharField(
        label=_("On which page?"),
        required=False,
        max_length=300,
        help_text=_("The link to the page, such as /nl/planes/. We filled in the one that you came from."),
    )
    field_order = ("text", "path", "email", "website")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["text"].label = _("What is wrong?")
        self.fields["text"].help_text = _("Say what you saw and what you expected. Only the coordination reads it.")


class EditForm(PublicForm):
    """Other words for what one wrote; where its first line is a title, that stands apart."""

    SHOWS_SAVED = True

    text = SpeakForm.base_fields["text"]

    def __init__(self, data: Any, *, text: str, longest_title: int) -> None:
        title, _break, rest = text.partition("\n")
        super().__init__(data, initial={"title": title, "text": rest.strip() if longest_title else text})
        if longest_title:
            self.fields = {"title": forms.CharField(label=_("Title"), max_length=longest_title), **self.fields}
            self.fields["text"].required = False

    @property
    def arguments(self) -> dict[str, Any]:
        """The whole text."""
        title = " ".join(self.cleaned_data.get("title", "").split())
        return {"text": "\n\n".join(filter(None, (title, self.cleaned_data["text"])))}


class AnswerForm(RefusableForm):
    """Answer a point."""

    SCREENED = ("text",)

    ruling = forms.ChoiceField(label=_("What is decided"), widget=forms.RadioSelect)
    text = forms.CharField(
        label=_("The answer and its reasons"),
        widget=forms.Textarea(attrs={"rows": 5}),
        max_length=LONGEST_ANSWER * 2,
        help_text=_("It is published with your role and the date. Write it for whoever asked, in plain words."),
    )

    def __init__(self, *args: Any, kind: str, no_verdict: Any = "", is_review: bool = False, **kwargs: Any) -> None:
        """Offer what may be decided; `no_verdict` says why somebody may not turn it down."""
        super().__init__(*args, **kwargs)
        words = REVIEW_RULINGS if is_review else RULING_WORDS[Kind(kind)]
        offered = [one for one in RULINGS[Kind(kind)] if not (no_verdict and one in VERDICTS)]
        choices = [(one.value, said) for one, said in words.items() if one in offered]
        self.fields["ruling"].help_text = no_verdict
        self.fields["ruling"].choices = choices  # type: ignore[attr-defined]
        self.fields["ruling"].initial = Ruling.ANSWERED if choices[0][0] == Ruling.ANSWERED else None


class PointsForm(RefusableForm):
    """Divide a contribution in points."""

    texts = forms.CharField(
        label=_("One point on each line"),
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text=_("Copy the words of whoever wrote it: what they wrote stays whole above."),
    )

    @property
    def point_texts(self) -> list[str]:
        """Return the points."""
        return str(self.cleaned_data["texts"]).splitlines()


class HideForm(RefusableForm):
    """Hide a contribution."""

    reason = forms.ChoiceField(label=_("Why is it hidden?"), choices=Reason.choices, widget=forms.RadioSelect)


class EraseForm(RefusableForm):
    """Erase what one wrote."""

    what = forms.ChoiceField(
        label=_("What do you want to erase?"),
        choices=[
            ("name", _("My name and my email address; the text may stay")),
            ("all", _("Everything: also the text and the files")),
        ],
        widget=forms.RadioSelect,
    )


class RulesForm(RefusableForm):
    """How a place answers."""

    answer_days = NumberField(
        label=_("Working days to answer"), min_value=ANSWER_DAYS[0], max_value=ANSWER_DAYS[1], is_whole=True
    )
    most_per_hour = NumberField(
        label=_("Contributions per hour from one connection"),
        help_text=_("Against floods of messages. Many people may share one connection, in a school or a library."),
        min_value=MOST_PER_HOUR[0],
        max_value=MOST_PER_HOUR[1],
        is_whole=True,
    )
    mail_days = NumberField(
        label=_("Days that an email address is kept after the last answer"),
        min_value=MAIL_DAYS[0],
        max_value=MAIL_DAYS[1],
        is_whole=True,
    )

    @staticmethod
    def initial_of(rules: Rules) -> dict[str, Any]:
        """Return the rules as they stand."""
        return {name: getattr(rules, name) for name in RulesForm.base_fields}


class ContributionSearch(forms.Form):
    """A search among what was said."""

    q = forms.CharField(label=_("Search"), required=False, max_length=120)
    kind = forms.ChoiceField(
        label=_("Kind"), required=False, choices=[("", _("All")), *((one.value, one.label) for one in OPEN_KINDS)]
    )
    state = forms.ChoiceField(
        label=_("Answer"),
        required=False,
        choices=[
            ("", _("With or without an answer")),
            (ANSWERED, _("Answered")),
            (WAITING, _("Without an answer")),
            (OVERDUE, _("Without an answer, overdue")),
        ],
    )
    order = forms.ChoiceField(
        label=_("Order"),
        required=False,
        choices=[("", _("The newest first")), ("old", _("The oldest first")), ("due", _("The first due"))],
    )

    @property
    def is_narrowed(self) -> bool:
        """Tell whether anything was asked."""
        return self.is_valid() and any(self.cleaned_data.values())

    def narrow(self, found: ContributionQuerySet, *, on: Any) -> ContributionQuerySet:
        """Keep the contributions asked for, in the order asked for."""
        asked = self.cleaned_data if self.is_valid() else {}
        for word in asked.get("q", "").split():
            readable = Q(state=State.SHOWN)
            found = found.filter(
                readable & (Q(text__icontains=word) | Q(name__icontains=word))
                | Q(pk__in=Answer.objects.filter(text__icontains=word).values("point__contribution"))
            )
        if kind := asked.get("kind"):
            found = found.filter(kind=kind)
        state = asked.get("state")
        if state == ANSWERED:
            found = found.filter(answered_at__isnull=False)
        elif state:
            found = found.overdue(on=on) if state == OVERDUE else found.waiting()
        return self._sort_contributions(found, asked.get("order", ""))

    def _sort_contributions(self, found: ContributionQuerySet, order: str) -> ContributionQuerySet:
        if order == "due":
            return found.order_by(F("due_on").asc(nulls_last=True), "pk")
        return found.order_by("submitted_at", "pk") if order == "old" else found.order_by("-submitted_at", "-pk")


class QueueSearch(ContributionSearch):
    """A search among what waits for an answer: here nothing is answered, and the first due comes first."""

    kind = forms.ChoiceField(label=_("Kind"), required=False, choices=[("", _("All")), *Kind.choices])
    state = forms.ChoiceField(label=_("Answer"), required=False, choices=[("", _("All")), (OVERDUE, _("Overdue"))])
    order = forms.ChoiceField(
        label=_("Order"), required=False, choices=[("due", _("The first due")), ("", _("The newest first"))]
    )

    def _sort_contributions(self, found: ContributionQuerySet, order: str) -> ContributionQuerySet:
        return super()._sort_contributions(found, "due" if "order" not in self.data else order)
