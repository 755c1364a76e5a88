"""Sets of typed questions in frozen versions, and what was answered to each."""

from __future__ import annotations

from datetime import datetime, timedelta
from decimal import Decimal
from operator import attrgetter
from typing import Any, ClassVar

from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.files.models import File
from tequio.kit import ids, secret
from tequio.kit.suppression import LEAST
from tequio.people.models import Institution, Jurisdiction, Office, Population, Profile, Publishable
from tequio.people.vocab import Publicity
from tequio.questionnaires import vocab
from tequio.questionnaires.vocab import WITH_OPTIONS, Audience, Channel, Kind, Naming, ResponseState, State
from tequio.record import queries as record


class Rules(models.Model):
    """How a place takes answers; where there is no row, the default holds."""

    jurisdiction = models.OneToOneField(Jurisdiction, on_delete=models.CASCADE, related_name="+")
    most_per_hour = models.PositiveIntegerField(default=vocab.DEFAULT_MOST_PER_HOUR)
    least = models.PositiveSmallIntegerField(default=LEAST)  # the smallest count of people that results tell

    class Meta:
        verbose_name_plural = "rules"

    def __str__(self) -> str:
        return f"{self.most_per_hour} responses an hour from one address"


class Questionnaire(models.Model):
    """A set of questions that a team invents. What is asked stands in its versions."""

    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    salt = models.CharField(max_length=43, default=secret.make, editable=False)  # decides how its counts are rounded
    jurisdiction = models.ForeignKey(Jurisdiction, on_delete=models.PROTECT, related_name="questionnaires")
    title = models.CharField(_("title"), max_length=200)
    purpose = models.TextField(_("what it is for"), blank=True)
    audience = models.CharField(_("who responds"), max_length=8, choices=Audience.choices, default=Audience.OFFICES)
    # Whether everybody reads what institutions answer. What a visitor writes is read by coordination only.
    is_public = models.BooleanField(_("its answers are public"), default=False)
    state = models.CharField(max_length=6, choices=State.choices, default=State.DRAFT)
    naming = models.CharField(max_length=10, choices=Naming.choices, default=Naming.ANONYMOUS)
    # Whether people are asked what they choose to say of themselves, and against whom that is held.
    asks_profile = models.BooleanField(default=False)
    asks_groups = models.BooleanField(default=False)
    population = models.ForeignKey(Population, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # Whether everybody reads the sums of what people answered.
    shows_results = models.BooleanField(default=False)
    # How long people's answers are kept. Empty: until somebody says.
    retention_days = models.PositiveIntegerField(null=True, blank=True)

    class Meta:
        ordering = ["title", "pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        """Its page; needs the jurisdiction at hand."""
        return reverse("questionnaires:questionnaire", args=[self.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("questionnaire", self.public_id)

    @property
    def is_open(self) -> bool:
        return self.state == State.OPEN

    @property
    def has_public_results(self) -> bool:
        """Whether everybody reads its sums: they are shown, or they are of answers that everybody reads."""
        is_shown = self.shows_results or (self.is_public and self.audience != Audience.ANYBODY)
        return is_shown and self.state != State.DRAFT


class Version(Publishable):
    """The questions as they stood. Once published nothing in it changes: the record cites its hash."""

    ROUTE = "questionnaires:{}"
    reason: Any = ""
    revision: Any = property(attrgetter("number"))
    public_id: Any = property(attrgetter("questionnaire.public_id"))
    jurisdiction: Any = property(attrgetter("questionnaire.jurisdiction"))
    urn: Any = property(attrgetter("questionnaire.urn"))
    state: Any = property(lambda self: Publicity.PUBLISHED if self.is_published else Publicity.DRAFT)

    questionnaire = models.ForeignKey(Questionnaire, on_delete=models.PROTECT, related_name="versions")
    number = models.PositiveSmallIntegerField()
    # [{code, name}]; the first is the one that its questions are written in. Empty: the site's alone.
    languages = models.JSONField(default=list, blank=True)
    # The canonical JSON and its SHA-256, once published.
    document = models.TextField(blank=True)
    sha256 = models.CharField(max_length=64, blank=True)
    published_at = models.DateTimeField(null=True, blank=True)
    objects: ClassVar[models.Manager[Version]]

    class Meta:
        ordering = ["-number"]
        constraints = [models.UniqueConstraint(fields=["questionnaire", "number"], name="questionnaires_version_once")]

    def __str__(self) -> str:
        said = _("Version %(n)s of %(title)s") % {"n": self.number, "title": self.questionnaire}
        return said if self.number > 1 else str(self.questionnaire)

    def get_absolute_url(self) -> str:
        """The page of its questionnaire; of a draft, where it is written."""
        return self.get_step_url("questionnaire" if self.is_published else "edit")

    def get_step_url(self, step: str) -> str:
        return super().get_step_url("edit" if step == "change" else step)

    def move_to(self, state: str, reason: str = "") -> None:
        """Keep nothing: its state is read from `published_at`, which it gets as it is frozen."""

    @property
    def is_published(self) -> bool:
        return self.published_at is not None


class Section(models.Model):
    """Questions that stand together; sections that share a heading stand together too."""

    version = models.ForeignKey(Version, on_delete=models.CASCADE, related_name="sections")
    order = models.PositiveSmallIntegerField(default=0)
    code = models.SlugField(max_length=60)
    heading = models.CharField(_("heading above it"), max_length=160, blank=True)
    title = models.CharField(_("title"), max_length=200)
    help = models.TextField(_("explanation"), blank=True)
    shown_if = models.JSONField(default=dict, blank=True)
    translations = models.JSONField(default=dict, blank=True)

    class Meta:
        ordering = ["order", "pk"]
        constraints = [models.UniqueConstraint(fields=["version", "code"], name="questionnaires_section_once")]

    def __str__(self) -> str:
        return self.title


class Question(models.Model):
    """One question with its limits. `code` is the same in every version, so that answers compare."""

    version = models.ForeignKey(Version, on_delete=models.CASCADE, related_name="questions")
    section = models.ForeignKey(Section, on_delete=models.CASCADE, related_name="questions")
    order = models.PositiveSmallIntegerField(default=0)
    code = models.SlugField(max_length=60)
    kind = models.CharField(_("what it takes"), max_length=10, choices=Kind.choices)
    text = models.TextField(_("question"))
    help = models.TextField(_("help"), blank=True)
    is_required = models.BooleanField(_("an answer is needed"), default=False)
    is_sensitive = models.BooleanField(default=False)  # asked last, with consent, and only counted: it has no Answer
    # Of texts: NFC code points, a line break as one. Empty: the usual one of its kind.
    max_length = models.PositiveIntegerField(_("most characters"), null=True, blank=True)
    # Of numbers and amounts. A scale goes from `minimum` to `maximum`; a ranking has `maximum` places.
    unit = models.CharField(_("unit"), max_length=60, blank=True)
    minimum = models.DecimalField(_("least"), max_digits=18, decimal_places=4, null=True, blank=True)
    maximum = models.DecimalField(_("most"), max_digits=18, decimal_places=4, null=True, blank=True)
    decimals = models.PositiveSmallIntegerField(_("decimals"), default=0)
    # [{code, label, joins?}]: of choices and rankings, the columns of a matrix, the words of some points of a scale.
    options = models.JSONField(default=list, blank=True)
    has_other = models.BooleanField(_("another answer can be written"), default=False)
    # Of a matrix: [{code, label}].
    rows = models.JSONField(default=list, blank=True)
    # The condition under which it is asked; empty: always.
    shown_if = models.JSONField(default=dict, blank=True)
    # {language: {text, help, options: {code: label}, rows: {code: label}}}.
    translations = models.JSONField(default=dict, blank=True)

    class Meta:
        ordering = ["section__order", "order", "pk"]
        constraints = [models.UniqueConstraint(fields=["version", "code"], name="questionnaires_question_once")]

    def __str__(self) -> str:
        return self.text

    @property
    def limit(self) -> int:
        """How many code points its text may have."""
        return self.max_length or (vocab.SHORT_LENGTH if self.kind == Kind.SHORT else vocab.LONG_LENGTH)

    @property
    def labels(self) -> dict[str, str]:
        """Its options by their code."""
        return {one["code"]: one["label"] for one in self.options} if self.kind in WITH_OPTIONS else {}

    @property
    def row_labels(self) -> dict[str, str]:
        """The rows of a matrix by their code."""
        return {one["code"]: one["label"] for one in self.rows}

    @property
    def points(self) -> range:
        """The numbers of a scale."""
        least, most = vocab.USUAL_SCALE
        return range(
            least if self.minimum is None else int(self.minimum),
            (most if self.maximum is None else int(self.maximum)) + 1,
        )

    @property
    def places(self) -> int:
        """How many options a ranking puts in order."""
        return int(self.maximum or len(self.options))

    @property
    def offered(self) -> list[str]:
        """The codes of all that can be chosen, in order."""
        if self.kind == Kind.YES_NO:
            return ["yes", "no"]
        if self.kind == Kind.SCALE:
            return [str(one) for one in self.points]
        return [*self.labels, vocab.OTHER] if self.has_other else list(self.labels)


class ResponseQuerySet(models.QuerySet["Response"]):
    """Words about responses."""

    def only_submitted(self) -> ResponseQuerySet:
        """Keep what was sent, and not merged into another."""
        return self.filter(state=ResponseState.SUBMITTED, merged_into__isnull=True)

    def open_to_all(self) -> ResponseQuerySet:
        """Keep what everybody may read: what institutions sent where answers are public, merged or not."""
        sent = self.filter(state=ResponseState.SUBMITTED)
        return sent.filter(version__questionnaire__is_public=True, institution__isnull=False)


class Response(Profile):
    """What one institution, or one visitor, answers. It is kept as it goes, and frozen when it is sent."""

    HAS_PRIVATE_PAGE = True  # not even the coordination opens every one
    public_id = models.CharField(max_length=10, unique=True, default=ids.public_id, editable=False)
    version = models.ForeignKey(Version, on_delete=models.PROTECT, related_name="responses")
    institution = models.ForeignKey(Institution, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    office = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    # SHA-256 of the secret in a visitor's link.
    token_hash = models.CharField(max_length=64, unique=True, null=True, blank=True)
    # What each placeholder stands for in this response, and the questions asked in other words ({code: text}).
    bindings = models.JSONField(default=dict, blank=True)
    wording = models.JSONField(default=dict, blank=True)
    state = models.CharField(max_length=10, choices=ResponseState.choices, default=ResponseState.DRAFT)
    started_at = models.DateTimeField()
    saved_at = models.DateTimeField(null=True, blank=True)
    submitted_at = models.DateTimeField(null=True, blank=True)
    sha256 = models.CharField(max_length=64, blank=True)
    language = models.CharField(max_length=20, blank=True)
    channel = models.CharField(max_length=8, choices=Channel.choices, default=Channel.WEB)
    # The office that typed it in for somebody.
    entered_by = models.ForeignKey(Office, on_delete=models.PROTECT, null=True, blank=True, related_name="+")
    name = models.CharField(max_length=120, blank=True)
    # The same for responses that look like one sent twice; it names nobody.
    fingerprint = models.CharField(max_length=64, blank=True, db_index=True)
    merged_into = models.ForeignKey("self", on_delete=models.PROTECT, null=True, blank=True, related_name="duplicates")
    # What was merged in one act shares its number, and is undone together.
    merge_number = models.PositiveIntegerField(null=True, blank=True)
    merged_at = models.DateTimeField(null=True, blank=True)
    is_distinct = models.BooleanField(default=False)  # somebody looked, and it is nobody's duplicate
    corrects = models.OneToOneField("self", on_delete=models.SET_NULL, null=True, blank=True, related_name="correction")
    reason = models.TextField(blank=True)  # why it takes the place of that one, once it is sent
    # Past its retention only the row is left, to be counted.
    erased_at = models.DateTimeField(null=True, blank=True)

    objects = ResponseQuerySet.as_manager()

    class Meta:
        ordering = ["-started_at", "-pk"]

    def __str__(self) -> str:
        return f"{self.version} {self.public_id}"

    def get_absolute_url(self) -> str:
        """Its page; needs the questionnaire with its place at hand."""
        return reverse("questionnaires:answer", args=[self.version.questionnaire.jurisdiction.slug, self.public_id])

    @property
    def urn(self) -> str:
        return record.urn("response", self.public_id)

    @property
    def is_submitted(self) -> bool:
        return self.state == ResponseState.SUBMITTED

    @property
    def is_personal(self) -> bool:
        return self.institution_id is None

    @property
    def is_on_paper(self) -> bool:
        return self.channel == Channel.PAPER

    @property
    def needs_name(self) -> bool:
        """Whether it cannot be sent without a name; needs its questionnaire at hand."""
        return self.is_personal and not self.is_on_paper and self.version.questionnaire.naming == Naming.NAMED

    @property
    def kept_until(self) -> datetime | None:
        """When a person's sent answers are due to be erased; needs the questionnaire at hand."""
        days = self.version.questionnaire.retention_days
        return self.submitted_at + timedelta(days=days) if days and self.submitted_at else None

    def question_text(self, question: Question) -> str:
        """Return a question's words with its placeholders filled; what nobody bound stays as it is written."""
        return vocab.fill_placeholders(self.wording.get(question.code) or question.text, self.bindings)


class Answer(models.Model):
    """The answer to one question, in the column of its type."""

    response = models.ForeignKey(Response, on_delete=models.CASCADE, related_name="answers")
    question = models.ForeignKey(Question, on_delete=models.PROTECT, related_name="answers")
    text = models.TextField(blank=True)
    number = models.DecimalField(max_digits=18, decimal_places=4, null=True, blank=True)
    flag = models.BooleanField(null=True, blank=True)
    on = models.DateField(null=True, blank=True)
    choices = models.JSONField(default=list, blank=True)
    url = models.URLField(max_length=500, blank=True)
    file = models.ForeignKey(File, on_delete=models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["question__section__order", "question__order", "pk"]
        constraints = [
            models.UniqueConstraint(fields=["response", "question"], name="questionnaires_answer_once"),
            models.CheckConstraint(condition=Q(file__isnull=True) | Q(url=""), name="questionnaires_file_or_url"),
        ]

    def __str__(self) -> str:
        return f"{self.question.code}: {self.answer_text}"

    @property
    def answer_value(self) -> str | Decimal | bool | list[str] | None:
        """The value as data: dates in ISO, a month as 2020-01, choices as their codes, a file as its address.

        A ranking is its codes, the best first; a matrix is a list of `row:option`.
        """
        kind = self.question.kind
        if kind in (Kind.NUMBER, Kind.MONEY, Kind.SCALE):
            return self.number
        if kind == Kind.YES_NO:
            return self.flag
        if kind in (Kind.DATE, Kind.MONTH) and self.on:
            return self.on.isoformat()[: 10 if kind == Kind.DATE else 7]
        if kind in (Kind.MULTIPLE, Kind.RANKING, Kind.MATRIX):
            return list(self.choices)
        if kind == Kind.SINGLE:
            return self.choices[0] if self.choices else None
        return self.text or self.url or (f"sha256:{self.file.original.sha256}" if self.file else None)

    @property
    def cells(self) -> dict[str, str]:
        """Of a matrix: the option of each row that was answered."""
        return dict(one.split(":", 1) for one in self.choices) if self.question.kind == Kind.MATRIX else {}

    @property
    def point(self) -> tuple[Decimal, Decimal] | None:
        """Of a location: its latitude and longitude, unless it was said in words."""
        found = vocab.POINT.fullmatch(self.text) if self.question.kind == Kind.LOCATION else None
        return (Decimal(found[1]), Decimal(found[2])) if found else None

    @property
    def answer_text(self) -> str:
        """The value in words; of a choice, its labels and what was written beside them."""
        question = self.question
        if question.kind in vocab.CHOICES:
            said = [question.labels.get(one, one) for one in self.choices if one != "other"]
            return "; ".join(said + ([self.text] if "other" in self.choices else []))
        if question.kind in WITH_OPTIONS:
            return self._name_options()
        if self.point:
            return self.text.replace(" ", ", ")
        if self.number is not None:
            sign = "$" if question.kind == Kind.MONEY else ""
            decimals = max(question.decimals, 2) if sign and self.number % 1 else question.decimals  # cents are shown
            return f"{sign}{self.number:,.{decimals}f} {question.unit}".strip()
        if self.flag is not None:
            return str(_("Yes") if self.flag else _("No"))
        if self.on:
            return self.on.strftime("%m/%Y" if question.kind == Kind.MONTH else "%d/%m/%Y")
        return self.text or self.url or (self.file.title if self.file else "")

    def _name_options(self) -> str:
        question, labels = self.question, self.question.labels
        if question.kind == Kind.RANKING:
            return "; ".join(f"{place}. {labels[one]}" for place, one in enumerate(self.choices, start=1))
        if question.kind == Kind.MATRIX:
            rows = question.row_labels
            return "; ".join(f"{rows[row]}: {labels[one]}" for row, one in self.cells.items())
        point, scale = str(int(self.number or 0)), question.points
        said = _("%(point)s, from %(least)s to %(most)s") % {"point": point, "least": scale[0], "most": scale[-1]}
        return f"{labels[point]} ({said})" if point in labels else str(said)
