"""The one form of a milestone: how it stands, its words, and any number of files, with defaults for all the rest."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.conf import settings
from django.core.files.uploadedfile import UploadedFile
from django.utils import translation
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Version
from tequio.catalogue.queries.citing import name_version
from tequio.evidence.checks import guess_kind
from tequio.evidence.vocab import DRIVE_ADVICE, SHARED_DRIVES, EvidenceKind
from tequio.files import queries as files
from tequio.files.vocab import ACCEPT, CREDIT_LENGTH, PICTURES, TITLE_LENGTH, Consent, Licence
from tequio.kit import clock
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused
from tequio.people.queries import Officer
from tequio.plans.models import Milestone
from tequio.tracking import queries
from tequio.tracking.actions import PiecesRefused
from tequio.tracking.forms.reports import ReportForm, build_version_field
from tequio.tracking.vocab import Status
from tequio.web.fields import DayInput, NumberField, SeveralFiles

MOST_FILES = 20
# Where only one of these is missing, the usual place for files, or the link, takes it.
_WITHOUT_PLACE = (EvidenceKind.PHOTOGRAPH, EvidenceKind.LINK, EvidenceKind.MICROSITE)


@dataclass(eq=False)
class Attached:
    """A file of a report. `ticket` finds it again while it is held; `kind` is empty until it is chosen or guessed."""

    upload: UploadedFile[bytes]
    kind: str = ""
    ticket: str = ""
    is_refused: bool = False

    @property
    def name(self) -> str:
        """What its sender called it."""
        return str(self.upload.name)


class _Uploads(forms.Field):
    """A place to choose files, which the form reads together with those that are held."""

    is_needed = True  # to finish

    def __init__(self, label: Any, help_text: str = "") -> None:
        widget = SeveralFiles({"accept": f"{ACCEPT},.zip"})
        super().__init__(label=label, help_text=help_text, required=False, widget=widget)


class ProofForm(ReportForm):
    """A report with its evidence. Only whoever may report on the milestone is to send it files.

    A file comes in `upload`, or in `upload_<kind>`; as a ticket in `<that field>-ahead`, if a script sent it first; or,
    after a refusal, as a ticket in `held-<n>` with its kind in `held-<n>-kind`.
    """

    SCREENED = ("note", "title")
    NEEDED = ("status", "url", "version", "consent", "kind", "credit", "licence")
    DRIVES, DRIVE_ADVICE, PICTURES, KINDS = " ".join(SHARED_DRIVES), DRIVE_ADVICE, PICTURES, EvidenceKind.choices
    prefix = "report"

    shown = forms.CharField(required=False, widget=forms.HiddenInput)  # the status that the page came with
    upload = _Uploads(_("Photos and documents"))
    url = forms.URLField(label=_("Or a link"), required=False, assume_scheme="https", max_length=500)
    consent = forms.ChoiceField(
        label=_("Are there people in the photos?"),
        choices=[
            (Consent.NOBODY, _("Nobody can be recognised in the photos")),
            (Consent.GIVEN, _("Those who appear agreed to publish them; for minors, their guardians")),
        ],
        required=False,
        widget=forms.RadioSelect,
    )
    kind = forms.ChoiceField(
        label=_("What it is"), choices=[("", _("According to each file")), *EvidenceKind.choices], required=False
    )
    title = forms.CharField(
        label=_("What it shows"),
        help_text=_("It also describes photos for people who cannot see them. Empty: the name of the milestone."),
        max_length=TITLE_LENGTH,
        required=False,
    )
    dated_on = forms.DateField(
        label=_("Date of the document"),
        help_text=_("Empty: the day on which you say that it happened."),
        required=False,
        widget=DayInput(),
    )
    proven = NumberField(
        label=_("Value that it proves"),
        help_text=_("Empty: the value reached."),
        required=False,
        min_value=0,
        decimal_places=2,
        max_digits=14,
    )
    credit = forms.CharField(label=_("Whose work it is"), max_length=CREDIT_LENGTH, required=False)
    licence = forms.ChoiceField(label=_("What others may do with it"), choices=Licence.choices, required=False)

    def __init__(self, *args: Any, milestone: Milestone, actor: Actor, versions: Sequence[Version] = ()) -> None:
        credit = str(actor.office.institution) if isinstance(actor, Officer) else ""
        super().__init__(*args, milestone=milestone, initial={"credit": credit, "licence": Licence.CC_BY.value})
        self.milestone, self.actor = milestone, actor
        self.attached: list[Attached] = []
        self.archives: list[UploadedFile[bytes]] = []  # their files last as long as they do
        self.places = ["upload"]
        self.fields["status"].required = False
        if not milestone.target:
            del self.fields["proven"]
        if versions:
            self.fields["version"] = build_version_field(versions)

    # ---- What the page shows

    def describe(self, row: queries.LeafRow) -> None:
        """Fit the form to how its milestone stands: a place for each kind that it lacks."""
        status = row.status if row.is_confirmed else ""
        self.initial.update(status=status, shown=status, value=row.value)
        if row.is_undated:
            why = _("It was noted as finished without a day. This day decides whether it was on time.")
            self["happened_on"].label, self["happened_on"].help_text = _("Day it was finished"), why
            self.fields["happened_on"].is_needed = True  # type: ignore[attr-defined]
        lacking = [EvidenceKind(kind) for kind in row.missing_kinds if kind]
        self.lacking = [one.label for one in lacking]
        if len(lacking) > 1 or any(one not in _WITHOUT_PLACE for one in lacking):
            says = _("What you attach here is handed in as “%(kind)s”, also if it is a photo.")
            for one in lacking:
                help_text = "" if one == EvidenceKind.PHOTOGRAPH else says % {"kind": one.label}
                self.fields[f"upload_{one.value}"] = _Uploads(one.label, help_text)
            self.places = [*(f"upload_{one.value}" for one in lacking), "upload"]
            self["upload"].label = _("Other photos and documents")

    @property
    def limits(self) -> dict[str, int]:
        """How many files one report takes, and the megabytes of each and of all."""
        return {"files": MOST_FILES, "each": settings.FILES_LIMIT // 2**20, "all": 2 * settings.FILES_LIMIT // 2**20}

    @property
    def upload_fields(self) -> list[forms.BoundField]:
        """The places to choose files."""
        return [self[name] for name in self.places]

    @property
    def held(self) -> list[Attached]:
        """The files that wait here since the form was refused."""
        return [one for one in self.attached if one.ticket and not one.is_refused]

    @property
    def details(self) -> list[forms.BoundField]:
        """What all the evidence says of itself, unless somebody changes it."""
        names = ("title", "kind", "dated_on", "proven", "credit", "licence")
        return [self[name] for name in names if name in self.fields]

    @property
    def has_details(self) -> bool:
        """Tell whether one of those was changed, or is wrong."""
        return self.is_bound and any(one.errors or (one.data and one.name in self.changed_data) for one in self.details)

    # ---- What was sent

    def clean(self) -> dict[str, Any]:
        """Gather the files, with those of each ZIP, and give each its kind."""
        said = self.cleaned_data
        self._gather_files()
        has_evidence = bool(self.attached or said.get("url") or said.get("version"))
        self.row = queries.leaf(self.milestone, at=clock.now()) if has_evidence else None
        if self.row:
            self._choose_kinds(self.row)
        if self.row and self.row.is_undated and said.get("status") in ("", Status.FINISHED):
            said["status"] = Status.FINISHED
            if not self["happened_on"].data:
                self.add_error("happened_on", _("Say on which day it was finished."))
        is_silent = (has_evidence or "upload" in self.errors) and not self._says_more
        if said.get("status") == "" and not is_silent:
            self.add_error("status", _("Choose how it stands."))
        return said

    def _gather_files(self) -> None:
        size = 0
        for sent in self._read_files():
            for one in self._unpack(sent):
                size += one.upload.size or 0
                if len(self.attached) == MOST_FILES or size > 2 * settings.FILES_LIMIT:
                    says = _(
                        "One report takes %(files)s files and %(all)s MB at most. «%(name)s» and those after it were "
                        "left out: send them in another report."
                    )
                    self.add_error("upload", says % (self.limits | {"name": one.name}))
                    return
                self.attached.append(one)

    def _read_files(self) -> Iterator[Attached]:
        data: Any = self.data
        for number in range(MOST_FILES):
            if ticket := data.get(self.add_prefix(f"held-{number}")):
                yield from self._find_held(ticket, data.get(self.add_prefix(f"held-{number}-kind"), ""))
        for kind in (*EvidenceKind.values, ""):
            name = self.add_prefix(f"upload_{kind}" if kind else "upload")
            for ticket in data.getlist(f"{name}-ahead")[: MOST_FILES + 1]:
                yield from self._find_held(ticket, kind)
            yield from (Attached(one, kind) for one in self.files.getlist(name))

    def _find_held(self, ticket: str, kind: str) -> Iterator[Attached]:
        if upload := files.find_held_upload(ticket, self.actor):
            yield Attached(upload, kind if kind in EvidenceKind.values else "", ticket)
        else:
            self.add_error("upload", _("A file that was waiting here has been erased. Choose it again."))

    def _unpack(self, sent: Attached) -> list[Attached]:
        """Return a file, or those of a ZIP; one that is too large or empty is refused without being opened."""
        try:
            _check_size(sent.upload)
            if not files.is_archive(sent.upload):
                return [sent]
            members = [Attached(one, sent.kind) for one in files.read_archive(sent.upload)]
        except Refused as refusal:
            self._refuse_file(sent, refusal)
            return []
        self.archives.append(sent.upload)
        for one in members:
            try:
                _check_size(one.upload)
            except Refused as refusal:
                self._refuse_file(one, refusal)
        return [one for one in members if not one.is_refused]

    def _choose_kinds(self, row: queries.LeafRow) -> None:
        """Take what was chosen, else what a name tells, else what the milestone waits for: a photo is never that."""
        said = self.cleaned_data
        returned = queries.returned_to(self.actor).filter(milestone=self.milestone).values_list("kind", flat=True)
        lacking = [kind for kind in row.missing_kinds if kind]
        wanted = list(dict.fromkeys(lacking or returned))
        usual = wanted[0] if len(wanted) == 1 and wanted[0] != EvidenceKind.PHOTOGRAPH else ""
        for one in self.attached:
            one.kind = one.kind or said.get("kind") or guess_kind(one.name) or usual or EvidenceKind.OTHER.value
        left = [kind for kind in wanted if kind not in {one.kind for one in self.attached}]
        self.link_kind = said.get("kind") or next(iter(left), EvidenceKind.LINK.value)

    @property
    def _says_more(self) -> bool:
        said, before = self.cleaned_data, self.row.value if self.row else None
        return bool(said.get("note") or said.get("happened_on") or said.get("value") not in (None, before))

    @property
    def status_arguments(self) -> dict[str, Any]:
        """What `report_status` is given."""
        return {name: self.cleaned_data.get(name) for name in ("status", "note", "value", "happened_on")}

    @property
    def report(self) -> dict[str, Any] | None:
        """The same; None where only evidence is handed in, and the status was left as the page showed it."""
        said = self.cleaned_data
        return self.status_arguments if said["status"] not in ("", said["shown"]) or self._says_more else None

    def list_pieces(self) -> list[dict[str, Any]]:
        """Return what `submit_evidence` is given for each file, then for the link and the dataset."""
        if not self.row:
            return []
        said, day = self.cleaned_data, self.cleaned_data["happened_on"]
        shared = {name: said[name] or self.initial[name] for name in ("credit", "licence")}
        # A day that has not come is refused where it was typed, not in the evidence.
        shared["dated_on"] = said["dated_on"] or (day if day and day <= self.row.on else None)
        shared["value"] = said.get("proven")
        found = [
            {"upload": one.upload, "kind": one.kind, "title": self._title_file(one), "consent": self._read_consent(one)}
            for one in self.attached
        ]
        if said["url"]:
            found.append({"url": said["url"], "kind": self.link_kind, "title": self._write_title(self.link_kind)})
        if version := said.get("version"):
            title = said["title"] or Truncator(name_version(version)).chars(TITLE_LENGTH)
            found.append({"version": version, "kind": self.link_kind, "title": title})
        return [shared | one for one in found]

    def _read_consent(self, file: Attached) -> str:
        """Return what was said of the people in the photos, which is not said of a document beside them."""
        is_document = files.is_document_name(file.name) and file.kind != EvidenceKind.PHOTOGRAPH
        return "" if is_document else str(self.cleaned_data["consent"])

    def _title_file(self, file: Attached) -> str:
        """Tell apart those that would have one title: photos by their number, documents by their name."""
        alike = [one for one in self.attached if self.cleaned_data["title"] or one.kind == file.kind]
        if len(alike) == 1:
            return self._write_title(file.kind)
        photos = [one for one in alike if guess_kind(one.name) == EvidenceKind.PHOTOGRAPH]
        mark = f"{photos.index(file) + 1}/{len(photos)}" if file in photos else file.name
        return self._write_title(file.kind, f" ({Truncator(mark).chars(TITLE_LENGTH // 3)})")

    def _write_title(self, kind: str, mark: str = "") -> str:
        with translation.override(settings.LANGUAGE_CODE):
            label = "" if kind == EvidenceKind.OTHER else f"{EvidenceKind(kind).label}: "
        title = self.cleaned_data["title"] or f"{label}{self.milestone.short}"
        return Truncator(title).chars(TITLE_LENGTH - len(mark)) + mark

    # ---- What was refused

    def refuse(self, refusal: Refused) -> None:
        """Name each file that cannot be taken; say once what is wrong with all of them."""
        if not isinstance(refusal, PiecesRefused):
            super().refuse(refusal)
            return
        for number, one in refusal.reasons.items():
            field = "proven" if one.field == "value" else one.field
            if field == "upload" and number < len(self.attached):
                self._refuse_file(self.attached[number], one)
            elif str(one.reason) not in self.errors.get(field or "", ()):
                super().refuse(Refused(field, one.reason))

    def _refuse_file(self, file: Attached, refusal: Refused) -> None:
        file.is_refused = True
        self.add_error("upload", f"«{file.name}»: {refusal.reason}")


def _check_size(upload: UploadedFile[bytes]) -> None:
    files.check_size(upload.size or 0)
    if not upload.size:
        raise Refused("upload", _("The file is empty. Check that you chose the right one."))
