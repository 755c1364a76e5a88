"""Who may speak, answer, moderate, erase and close; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.contributions import queries
from tequio.contributions.models import Contribution, Point, Thread
from tequio.contributions.vocab import Kind, Purpose, State
from tequio.kit import secret, urn
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_erase_entry, can_judge, can_stand_apart, coordinates
from tequio.people.queries import Officer, account_of
from tequio.people.vocab import Reach
from tequio.record.queries import Resolved


def can_contribute(
    actor: Actor, thing: Resolved | None, thread: Thread | None = None, invitation: str = ""
) -> Decision:
    """Ask, comment, disagree or propose: anybody, about what is public and not closed; else whoever was invited."""
    is_invited = bool(invitation) and thread is not None and any(queries.invitations.ask(thread.thing, invitation))
    if thing is None or not (thing.is_open or is_invited):
        return no(_("Nobody can write about this: it is not public."))
    if thread is not None and not thread.is_open:
        return no(_("This is closed to contributions. What was said, and the answers, stay here."))
    return YES


def can_enter(actor: Actor, thread: Thread) -> Decision:
    """Write down what somebody said elsewhere: the coordination and whoever answers for the thing, while it is open."""
    if not isinstance(actor, Officer) or not (
        coordinates(actor, thread.jurisdiction_id) or _answers_for(actor, thread)
    ):
        return no(_("Only the coordination and the responsible institutions can write down what others said."))
    if queries.find_thing(thread.thing) is None:
        return no(_("Nobody can write about this: it is not public."))
    if not thread.is_open:
        return no(_("This is closed to contributions. What was said, and the answers, stay here."))
    return YES


def can_report_error(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Report an error on a page: anybody."""
    return YES


def can_answer(actor: Actor, contribution: Contribution, point: Point | None = None) -> Decision:
    """Answer: the institutions that answer for the thing, and the coordination of its place; never what they asked.

    Also the institution to which that point is assigned; where none is named, any of its points.
    """
    thread = contribution.thread
    if not isinstance(actor, Officer):
        return no(_("Sign in with your role to answer."))
    if contribution.state != State.SHOWN:
        return no(_("This was hidden or withdrawn, so it takes no answer."))
    if queries.find_thing(thread.thing) is None:
        return no(_("What this is about is not public: it can be answered once it is."))
    if not _is_behind(actor, thread) and not _is_assigned(actor, contribution, point):
        return no(_("Only the coordination and the responsible institutions can answer it."))
    if contribution.office is None or contribution.is_error:
        return YES
    body = contribution.office.institution.current_id
    return can_judge(actor, by=None, bodies=(body,), since=contribution.submitted_at.date(), within=Reach.INSTITUTION)


def keep_answerable(actor: Actor, contribution: Contribution) -> list[Point]:
    """Return which points are for somebody who may answer a contribution: all, unless only some were assigned."""
    points = list(contribution.points.all())
    if isinstance(actor, Officer) and _has_only_a_part(actor, contribution):
        return [one for one in points if one.assignee_id == actor.institution_id]
    return points


def can_turn_down(actor: Actor, contribution: Contribution) -> Decision:
    """Rule against a contribution: whoever may answer it; against a disagreement, not whoever it disagrees with."""
    allowed = can_answer(actor, contribution)
    if not allowed or contribution.kind != Kind.DISPUTE:
        return allowed
    thing = contribution.thread.thing
    behind = queries.answering_institutions([thing]).get(thing, frozenset())
    since = contribution.submitted_at.date()
    if can_judge(actor, by=None, bodies=behind, since=since, within=Reach.INSTITUTION):
        return can_stand_apart(actor, bodies=behind, since=since)
    return no(_("It disagrees with your institution: explain, or accept it. Only another one can turn it down."))


def _is_behind(actor: Officer, thread: Thread) -> bool:
    return coordinates(actor, thread.jurisdiction_id) or _answers_for(actor, thread)


def _is_assigned(actor: Officer, contribution: Contribution, point: Point | None) -> bool:
    if contribution.thread.purpose != Purpose.REVIEW and urn.parse(contribution.thread.thing).kind != "institution":
        return False
    return any(one.assignee_id == actor.institution_id for one in ([point] if point else contribution.points.all()))


def _answers_for(actor: Officer, thread: Thread) -> bool:
    if thread.purpose == Purpose.ERRORS:
        return False
    return actor.institution_id in queries.answering_institutions([thread.thing]).get(thread.thing, frozenset())


def can_separate_points(actor: Actor, contribution: Contribution) -> Decision:
    """Divide a contribution in points: whoever may answer it, before anybody has."""
    allowed = can_answer(actor, contribution)
    if not allowed:
        return allowed
    if contribution.is_error:
        return no(_("The report of an error has one point."))
    if contribution.points.exclude(ruling="").exists():
        return no(_("Part of it was already answered, so its points stay as they are."))
    if isinstance(actor, Officer) and _has_only_a_part(actor, contribution):
        return no(_("Part of it is for another institution to answer, so its points stay as they are."))
    return YES


def _has_only_a_part(actor: Officer, contribution: Contribution) -> bool:
    theirs = {one.assignee_id == actor.institution_id for one in contribution.points.all()}
    return theirs == {True, False} and not _is_behind(actor, contribution.thread)


def can_moderate(actor: Actor, contribution: Contribution) -> Decision:
    """Hide a contribution or show it again: the coordination of its place."""
    if contribution.is_error:
        return no(_("Only the coordination reads the reports of errors, so there is nothing to hide."))
    if contribution.state == State.WITHDRAWN:
        return no(_("The text was erased, so there is nothing left to hide."))
    if coordinates(actor, contribution.thread.jurisdiction_id):
        return YES
    return no(_("Only the coordination can hide what somebody wrote, with a reason."))


def can_open_queue(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Open the list of what waits for an answer: any office; what is in it, each contribution decides."""
    return YES if isinstance(actor, Officer) else no(_("Sign in with your role to answer."))


def can_erase(actor: Actor, contribution: Contribution, token: str) -> Decision:
    """Erase what one wrote: whoever holds a private link to it, the account that wrote it, or the site for them."""
    if isinstance(actor, System) or secret.opens(token, contribution.token_hash):
        return YES
    if (voice := contribution.voice) is not None:
        user = account_of(actor)
        if (user is not None and voice.user_id == user.pk) or (token and queries.voice_by_token(token) == voice):
            return YES
    return no(_("Only whoever wrote this can erase it, with the private link that they got."))


def can_edit(actor: Actor, contribution: Contribution, token: str, at: datetime) -> Decision:
    """Edit what one wrote: whoever may erase it, while it is about something public and nothing rests on it."""
    if isinstance(actor, System) or not can_erase(actor, contribution, token):
        return no(_("Only whoever wrote this can edit it, with the private link that they got."))
    if queries.find_thing(contribution.thread.thing) is None:
        return no(_("Nobody can write about this: it is not public."))
    return can_change_words(contribution, at)


def can_change_words(contribution: Contribution, at: datetime) -> Decision:
    """Give a contribution other words: not once somebody moderated, answered, arranged or supported these."""
    thread, points = contribution.thread, contribution.points.all()
    if contribution.fact is None or contribution.state != State.SHOWN or contribution.moderations.all():
        return no(_("What was moderated or erased cannot be edited, nor can the report of an error."))
    if any(one.ruling for one in points):
        return no(_("It already has an answer, so its words stay as they are."))
    if len(points) > 1 or any(one.group_id or one.assignee_id or one.outcome for one in points):
        return no(_("Somebody is already working on its answer, so its words stay as they are."))
    if not thread.is_open or (thread.is_past(thread.jurisdiction.day_of(at)) and not contribution.is_late):
        return no(_("The time to comment is over, so its words stay as they are."))
    return next((one.allowed for one in queries.edit_terms.ask(contribution, at) if one and not one.allowed), YES)


def can_erase_copies(actor: Actor, contribution: Contribution) -> Decision:
    """Erase what a contribution keeps of an entry's personal data: whoever may erase it from the record."""
    return can_erase_entry(actor, contribution.thread.jurisdiction)


def can_forget_address(actor: Actor, contribution: Contribution, token: str = "") -> Decision:
    """Forget the mail address of a contribution: the installation when its time is over, and whoever wrote it."""
    return can_erase(actor, contribution, token)


def can_open_thread(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Open or prolong a window for comments: the coordination of the place."""
    if isinstance(actor, System) or coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination can open it to comments."))


def can_bring_comments(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Keep the comments that a document carries: any office of the place that may import it, or the installation."""
    if isinstance(actor, System) or (isinstance(actor, Officer) and actor.jurisdiction_id == jurisdiction.pk):
        return YES
    return no(_("Only those with a role here can bring in the comments of a document."))


def can_close(actor: Actor, thread: Thread) -> Decision:
    """Close a thread: the coordination of its place, once nothing in it waits for an answer.

    Only true for sure while the thread is locked, as actions.close_thread does.
    """
    allowed = can_open_thread(actor, thread.jurisdiction)
    if not allowed:
        return allowed
    if not thread.is_open:
        return no(_("This was already closed."))
    if waiting := queries.count_open_points(thread):
        said = ngettext(
            "%(n)s point still waits for its answer: answer it first.",
            "%(n)s points still wait for their answer: answer them first.",
            waiting,
        )
        return no(said % {"n": waiting})
    return YES


def can_change_rules(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Set how the place answers: its coordination."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination can change the rules for answering."))
