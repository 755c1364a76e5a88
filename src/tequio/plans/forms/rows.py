"""The rows of a section's lists, each a small form; several make a formset that works without JavaScript."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from django import forms
from django.forms.formsets import BaseFormSet, formset_factory
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.kit.text import fold
from tequio.people.models import Institution, Post
from tequio.people.queries import InstitutionNames, names_person, names_post
from tequio.planreader.contacts import EMAIL, PHONE
from tequio.plans.forms.fields import Plain
from tequio.plans.models import Party
from tequio.plans.vocab import PartyRole
from tequio.web.forms import add_blank_rows

# More than any real form has: a page of this many rows is still a page.
MOST_ROWS = 200
MORE = 3
# How many institutions with a similar name are offered, and the answer that it is none of them.
MOST_ALIKE = 5
AS_TYPED, AS_POST = "as-typed", "as-post"
# Where a row stands in its list, and whether it leaves it.
_PLACE = ("ORDER", "DELETE")


def short_field(label: Any, length: int, **more: Any) -> forms.CharField:
    """Ask for a line, optional unless it is `required`."""
    return forms.CharField(label=label, max_length=length, required=more.pop("required", False), **more)


def choice_field(label: Any, choices: Any, **more: Any) -> forms.ChoiceField:
    """Ask for one of some choices, or for none."""
    options = [("", _("Not stated")), *[(value, text) for value, text in choices if value]]
    return forms.ChoiceField(label=label, choices=options, required=more.pop("required", False), **more)


class Row(Plain):
    """One row of a list. What few people fill in is `folded`: closed below the rest, unless it holds something."""

    folded: tuple[str, ...] = ()
    is_saved = False  # and so no longer shown among those that are typed

    @property
    def is_blank(self) -> bool:
        """Whether nobody wrote anything here."""
        typed = [field for field in self.visible_fields() if field.name not in _PLACE]
        return all((field.value() or "") == (field.field.initial or "") for field in typed)

    @property
    def open_fields(self) -> list[Any]:
        """The fields that everybody sees at once; a blank row has no place to leave."""
        hidden = (*self.folded, *(_PLACE if self.is_blank else ()))
        return [field for field in self.visible_fields() if field.name not in hidden]

    @property
    def folded_fields(self) -> list[Any]:
        """The fields that stand folded."""
        return [field for field in self.visible_fields() if field.name in self.folded]

    @property
    def is_unfolded(self) -> bool:
        """Whether something stands in them, or is wrong there."""
        return any(field.value() or field.errors for field in self.folded_fields)


class NamedRow(Row):
    """A row that names an institution: the name finds it in the directory by any of its names."""

    name = short_field(
        _("Institution or organisation"),
        240,
        required=True,
        widget=forms.TextInput(attrs={"list": "directory", "autocomplete": "off"}),
    )

    def __init__(self, *args: Any, directory: InstitutionNames | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.directory = directory

    def clean(self) -> dict[str, Any]:
        """Say the institution that the name means; where there is none yet, the action looks further."""
        values: dict[str, Any] = super().clean() or {}
        for name in {"name", "unit", "post_names"}.intersection(self.changed_data, values):
            if EMAIL.search(values[name]) or PHONE.search(values[name]):
                self.add_error(name, _("Everybody will see this: leave out the e-mail or telephone."))
        institution = self._find_institution(values.get("name", ""))
        if institution:
            values["institution"] = institution
        return values

    def _find_institution(self, name: str) -> Institution | None:
        """Return the institution that a name means; ask where it is only like another one, or a person's."""
        if not name or self.directory is None:
            return None
        is_new = "name" in self.changed_data
        found: Institution | None = self.directory.find(name) or (None if is_new else self.initial.get("institution"))
        if found and is_new:
            self.cleaned_data["name"] = found.name
        if found or not is_new:
            return found
        return self._find_meant(name, self.directory)

    def _find_meant(self, name: str, directory: InstitutionNames) -> Institution | None:
        """Take a post that comes with its institution, or what somebody chose; else ask."""
        answer = self.data.get(self.add_prefix("meant"), "")
        sure = directory.split_post(name)
        post = (sure[0], sure[1].name) if sure else _guess_post(name, directory)
        if post and (sure or answer == AS_POST):
            self.cleaned_data["typed_post"], self.cleaned_data["name"] = post
            return directory.find(post[1])
        alike: list[Post | Institution] = [*directory.find_posts(name), *directory.find_alike(name)]
        near = {one.public_id: one for one in alike[:MOST_ALIKE]}
        meant = near.get(answer)
        if isinstance(meant, Post):
            self.cleaned_data["typed_post"], meant = meant.label, meant.institution.current
        if meant:
            self.cleaned_data["name"] = meant.name
        elif answer != AS_TYPED and (post or near or names_person(name) or names_post(name)):
            self._ask_which(name, near, post)
        return meant

    def _ask_which(self, name: str, near: Mapping[str, Post | Institution], post: tuple[str, str] | None) -> None:
        choices: list[tuple[str, Any]] = [
            (key, str(one) if isinstance(one, Post) else one.name) for key, one in near.items()
        ]
        if post:
            choices.insert(0, (AS_POST, _("The post “%(post)s” of “%(body)s”") % {"post": post[0], "body": post[1]}))
            text, other = _("This may be a post with its institution. Say what it is."), _("All of it is one name")
        elif names_post(name) and not names_person(name):
            text = _("This is a post. Say of which institution: write it after a comma, as the directory has it.")
            other = _("Keep it as text, without an institution")
        elif near:
            text = _("The directory has one with nearly the same name. Choose it, or say that it is a different one.")
            other = _("None of these: it is a new one")
        else:
            text = _("This reads like the name of a person, and everybody will see it. Write the institution instead.")
            other = _("It is no person: keep it")
        choices.append((AS_TYPED, other))
        label = _("Which one do you mean?")
        names = list(self.fields)
        names.insert(names.index("name") + 1, "meant")
        self.fields["meant"] = forms.ChoiceField(label=label, choices=choices, widget=forms.RadioSelect)
        self.order_fields(names)
        self.add_error("meant", text)


def _guess_post(name: str, directory: InstitutionNames) -> tuple[str, str] | None:
    """Return a post and its institution where only one of the two is known for what it is."""
    if splits := directory.split_name(name):
        return splits[0][0], splits[0][1].name
    left, _comma, right = (part.strip() for part in name.partition(","))
    pairs = [(title, body) for title, body in ((left, right), (right, left)) if body and names_post(title)]
    return pairs[0] if pairs and not names_person(name) else None


class PartyRow(NamedRow):
    """Somebody who answers or takes part."""

    folded: tuple[str, ...] = ("unit", "level", "post_names")

    pk = forms.IntegerField(required=False, widget=forms.HiddenInput)
    unit = short_field(pgettext_lazy("of an institution", "Unit"), 200)
    level = short_field(_("Level of government"), 60)
    role = choice_field(
        _("Role"),
        PartyRole.choices,
        help_text=_("Lead does the work, support helps, supervision checks it, coordination brings them together."),
    )
    post_names = short_field(
        _("Responsible posts"),
        400,
        help_text=_("As the directory writes them, separated by semicolons. Never the name of a person."),
    )

    def clean_unit(self) -> str:
        """Take a unit, which outlives whoever directs it."""
        unit: str = self.cleaned_data["unit"]
        if "unit" in self.changed_data and names_person(unit):
            text = _("This names a person: write the post or the institution. It outlives whoever holds it.")
            raise forms.ValidationError(text)
        return unit

    def clean(self) -> dict[str, Any]:
        """Find the posts among those of the institution; a new one is added if somebody says so."""
        values = super().clean()
        said = values.pop("post_names", "")
        if "post_names" in self.changed_data:
            wanted = [one.strip() for one in said.split(";") if one.strip()]
            values["posts"], values["new_posts"] = self._find_posts(values.get("institution"), wanted)
        return values

    def _find_posts(self, institution: Institution | None, wanted: list[str]) -> tuple[list[Post], list[str]]:
        """Find the posts by the names that the directory gives them; ask about those it has not."""
        posts = Post.objects.with_unlisted().filter(institution=institution, merged_into__isnull=True)
        rows = posts if institution and wanted else ()
        known = {fold(name): post for post in rows for name in (post.title, post.label) if name}
        missing = [name for name in wanted if fold(name) not in known]
        if missing:
            self._ask_about_posts(missing)
        return [known[fold(name)] for name in wanted if fold(name) in known], missing

    def _ask_about_posts(self, missing: list[str]) -> None:
        if any(names_person(name) for name in missing):
            text = _("This names a person: write the post or the institution. It outlives whoever holds it.")
            self.add_error("post_names", text)
            return
        label = _("It is a new post: add it to the directory")
        self.fields["adds_posts"] = forms.BooleanField(label=label, required=False)
        self.folded = (*self.folded, "adds_posts")
        if not self.data.get(self.add_prefix("adds_posts")):
            text = _("The directory has no post “%(name)s” in this institution. Correct it, or say that it is new.")
            self.add_error("adds_posts", text % {"name": missing[0]})


class LeafPartyRow(PartyRow):
    """Who answers for a milestone or key action, in order."""

    level = None  # type: ignore[assignment]
    role = None  # type: ignore[assignment]


class Rows(BaseFormSet[Any]):
    """Rows of a list: blank ones are left out, ticked ones are removed, and a number moves one to its place."""

    def add_fields(self, form: Any, index: int | None) -> None:
        super().add_fields(form, index)
        form.fields["ORDER"].label = _("Place in the list")
        form.fields["ORDER"].widget = forms.TextInput(attrs={"inputmode": "numeric", "class": "place"})
        form.fields["DELETE"].label = _("Remove this row")
        if form.initial:
            # After Back another row may stand here: the browser must not give it the tick or the words of this one.
            for field in form.fields.values():
                if not field.widget.is_hidden:
                    field.widget.attrs["autocomplete"] = "off"

    def clear_errors(self) -> None:
        """Show what was typed in every row, with no errors."""
        for form in self.forms:
            form.clear_errors()
        self._errors: list[Any] = [{} for _form in self.forms]
        self._non_form_errors = self.error_class()

    @property
    def values(self) -> list[dict[str, Any]]:
        """The rows to keep, in order, each as the action takes it."""
        kept = [form.cleaned_data for form in self.ordered_forms]
        return [{key: value for key, value in row.items() if key not in ("ORDER", "DELETE")} for row in kept]


def build_rows(
    form: type[Row],
    data: Any = None,
    *,
    prefix: str = "rows",
    initial: Iterable[Mapping[str, Any]] = (),
    more: bool = False,
    blank: int = MORE,
    directory: InstitutionNames | None = None,
    keywords: Mapping[str, Any] | None = None,
) -> Any:
    """Build the rows of a list: those there are and some blank ones; `more` adds blank ones to what was typed.

    An empty list begins with as many as `blank` says.
    """
    given = [dict(row) for row in initial]
    factory: Any = formset_factory(
        form,
        formset=Rows,
        extra=1 if given else blank,
        can_delete=True,
        can_order=True,
        max_num=MOST_ROWS,
        absolute_max=MOST_ROWS,  # what a request claims to hold is built before it is judged
    )
    if data is not None and more:
        data = add_blank_rows(data, prefix, more=MORE, most=MOST_ROWS)
    told = dict(keywords or {}) | ({"directory": directory} if issubclass(form, NamedRow) else {})
    made = factory(data, prefix=prefix, initial=given, form_kwargs=told)
    if data is not None and more:
        made.clear_errors()
    return made


def join_posts(party: Party) -> str:
    """Write the posts of a party as its row takes them back."""
    return "; ".join(post.title or post.label for post in party.posts.all())
