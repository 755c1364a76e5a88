"""Where the work on a document stands, and what comes next: the words and the ways of its workbench."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.contributions import queries as contributed
from tequio.contributions.models import Thread
from tequio.drafting import difference, policies, queries
from tequio.drafting.models import Document, Draft
from tequio.drafting.vocab import Line, Phase
from tequio.kit.actor import Actor
from tequio.kit.clock import now
from tequio.web.ways import Link

_STEPS = {Phase.DRAFT: 1, Phase.REVIEW: 2, Phase.FOCUS: 2, Phase.CLOSED: 4, Phase.FINAL: 5}


@dataclass(frozen=True)
class Advice:
    """What to do next, in a sentence, and the button that does it if this reader may."""

    text: str
    button: Link | None = None


class Standing:
    """A document as one of its authors finds it today."""

    def __init__(self, document: Document, actor: Actor) -> None:
        self.document, self.actor = document, actor
        self.is_keeper = bool(policies.can_keep_documents(actor, document.jurisdiction_id))
        self.today: date = document.jurisdiction.day_of(now())
        self.copy: Draft | None = queries.working_copy(document)
        self.newest: Draft | None = queries.newest_draft(document)

    @cached_property
    def lines(self) -> list[Line]:
        """The paragraphs of its working copy, or of its final version."""
        return queries.lines_of(self.copy or self.newest)

    @cached_property
    def changes(self) -> dict[str, int]:
        """How many paragraphs were added, changed and removed since its newest draft; one that moved changed."""
        compared = difference.compare(queries.lines_of(self.newest), self.lines)
        found = Counter(difference.CHANGED if one.is_moved else one.kind for one in compared)
        del found[difference.SAME]
        return dict(found)

    @cached_property
    def thread(self) -> Thread | None:
        """What was said about it."""
        return queries.thread_of(self.document)

    @cached_property
    def waiting(self) -> int:
        """How many points lack their answer."""
        return contributed.count_open_points(self.thread) if self.thread else 0

    @property
    def is_issued(self) -> bool:
        """Whether its newest draft already says all that its working copy does."""
        return bool(self.newest) and not self.changes and self.lines == queries.lines_of(self.newest)

    @property
    def is_listening(self) -> bool:
        """Whether it takes comments."""
        return bool(policies.can_take_comments(self.document))

    @property
    def has_time(self) -> bool:
        """Whether a last day was announced that has not gone by."""
        return not policies.can_end_phase(self.document, on=self.today)

    @property
    def obstacles(self) -> list[Link]:
        """What keeps it from being closed or final; the points that wait lead to its matrix."""
        found = [
            Link(policies.can_end_phase(self.document, on=self.today).reason, ""),
            Link(policies.can_end_answering(self.document).reason, self.matrix.url if self.matrix else ""),
        ]
        return [one for one in found if one.text]

    @property
    def steps(self) -> list[str]:
        """The way of every document."""
        return [_("Write"), _("Listen"), _("Answer every point"), str(Phase.FINAL.label)]

    @property
    def step(self) -> int:
        """Where it is on that way, from 1."""
        is_over = self.document.closes_on is not None and not self.has_time
        return _STEPS[Phase(self.document.phase)] + is_over

    @property
    def comparison(self) -> Link | None:
        """The way to what changed since its newest draft."""
        if self.copy is None or self.newest is None or not self.changes:
            return None
        return Link(_("See what changed"), compare_address(self.document, self.copy.number, self.newest.number))

    @property
    def withdrawal(self) -> str:
        """The way to withdraw its newest draft."""
        return withdrawal_address(self.actor, self.newest)

    @property
    def matrix(self) -> Link | None:
        """The way to its points and their answers."""
        return Link(_("Open the matrix"), self.thread.matrix_url) if self.thread else None

    @property
    def advice(self) -> Advice:
        """The next step."""
        if self.copy is None:
            return Advice(_("It is finished: its text is final."), Link(_("Read it"), self.document.get_absolute_url()))
        if not self.lines:
            said = _("Write the text here, or bring it from a Word or ODT file.")
            return Advice(said, self._link(_("Write the text"), "edit"))
        if self.waiting:
            return Advice(_("Answer what people said: it cannot be closed while any point has no answer."), self.matrix)
        if self.changes and self.document.phase != Phase.CLOSED:
            said = _("When the working copy is ready for everybody to read, issue it as a draft.")
            return Advice(said, self._link(_("Issue a draft"), "issue"))
        return self._advise_on_phase()

    def _advise_on_phase(self) -> Advice:
        if self.has_time:
            return Advice(_("People still have time to comment. Share the document, and answer as they write."))
        if self.document.phase == Phase.FOCUS and self.document.closes_on is None:
            said = _("Hold the focus groups and write down what they say. Afterwards, the coordination closes it.")
            return Advice(said, self._link(_("Focus groups"), "groups"))
        if self.document.phase == Phase.DRAFT:
            said = _("The draft is public. Now the coordination opens it to comments.")
            button = self._link(_("Open the public review"), "open_review")
        elif self.document.phase == Phase.CLOSED:
            said = _("Finish the text. Then the coordination issues the final version.")
            button = self._link(_("Issue the final version"), "issue_final")
        else:
            said = _("Its time is over and no point waits. Now the coordination closes it.")
            button = self._link(_("Close it to comments"), "close")
        return Advice(said, button if self.is_keeper else None)

    @property
    def writing(self) -> list[Link]:
        """What can be done with its working copy."""
        if self.copy is None:
            return []
        ways = [
            (_("Edit the whole text"), "edit", True),
            (_("Edit paragraph by paragraph"), "working_copy", self.lines),
            (_("Bring the text from Word, ODT or PDF"), "bring_text", True),
            (_("Issue a draft"), "issue", self.lines and self.changes),
            (_("Discard the changes"), "discard", self.comparison),
        ]
        found = [self._link(text, name) for text, name, is_offered in ways if is_offered]
        word = Link(
            _("Download the working copy for Word"), self.document.address("draft_file", self.copy.number, "docx")
        )
        return [*found[:3], word, *found[3:]] if self.lines else found

    @property
    def listening(self) -> list[Link]:
        """The ways to what people said, and those by which more comes in."""
        found = [self.matrix, self._link(_("Focus groups"), "groups")] if self.matrix else []
        if not self.is_listening:
            return found
        thing = [self.document.jurisdiction.slug, "document", self.document.public_id]
        return [
            *found,
            Link(_("Write down what somebody said"), reverse("contributions:enter", args=thing)),
            Link(_("Bring contributions from a spreadsheet"), reverse("contributions:bring_contributions", args=thing)),
            self._link(_("Bring the comments of a Word or ODT file"), "bring_comments"),
        ]

    @property
    def phases(self) -> list[Link]:
        """The phases that this reader may set today; the advice says what the others wait for."""
        phase = self.document.phase
        if not self.is_keeper or self.copy is None:
            return []
        more, is_public = _("Give more time"), self.newest is not None
        is_long = self.has_time and policies.can_shorten_phase(self.actor, self.document, on=self.today)
        may_end, is_focus = not (self.has_time or self.waiting), phase == Phase.FOCUS
        ways = [
            (more if phase == Phase.REVIEW else _("Open the public review"), "open_review", is_public),
            (_("Shorten the time to comment"), "shorten", is_long),
            (_("Set its last day"), "open_focus", is_public and is_focus),
            (_("Open it to focus groups"), "open_focus", is_public and not (is_focus or self.has_time)),
            (_("Close it to comments"), "close", self.is_listening and may_end),
            (_("Issue the final version"), "issue_final", self.lines and may_end),
        ]
        return [self._link(text, name) for text, name, is_offered in ways if is_offered]

    def _link(self, text: str, name: str) -> Link:
        return Link(text, self.document.address(name))


def compare_address(document: Document, number: int, before: int | None = None) -> str:
    """Return the page that sets a draft beside the one `before` it."""
    return f"{document.address('compare')}?desde={before or number - 1}&a={number}"


def withdrawal_address(actor: Actor, draft: Draft | None) -> str:
    """Return the page where a draft is withdrawn, if this reader may."""
    return (
        draft.document.address("withdraw", draft.number) if draft and policies.can_withdraw_draft(actor, draft) else ""
    )


def link_workbench(document: Document) -> Link:
    """Return the way back from each form of a document."""
    return Link(document.title, document.address("workbench"))
