"""The work on a reform. Once it is public, each change is."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.forum.charter import events
from tequio.forum.charter.models import Reform, ReformTopic
from tequio.forum.charter.queries.reforms import reform_document
from tequio.forum.charter.vocab import LONGEST_TOPIC, MOST_TOPICS, ReformState, TopicState
from tequio.forum.models import Body
from tequio.forum.policies import can_change_body
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.locking import lock_row
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.text import fold, split_points, tidy
from tequio.people.actions import Workflow
from tequio.record.actions import audit, record


class ReformWorkflow(Workflow[Reform]):
    """How a reform is published, or deleted before. It is not withdrawn: its state says that it was given up."""

    model = Reform
    drafted, deleted, published = events.ReformDrafted, events.ReformDeleted, events.ReformTold

    def can_keep(self, actor: Actor, item: Reform) -> Decision:
        return can_change_body(actor, item.body)

    def lock(self, item: Reform) -> Reform:
        return lock_row(Reform.objects.select_related("body__jurisdiction"), item.pk)

    def hash_words(self, item: Reform) -> str:
        return encode_document(reform_document(item))[1]

    def describe_facts(self, item: Reform) -> dict[str, Any]:
        return {"body": item.body.urn}

    def check_ready(self, item: Reform, at: datetime) -> None:
        if not item.body.is_public:
            raise Refused(None, _("Publish the body first."))

    def check_unused(self, item: Reform) -> None:
        """Spare the query: rules cite only a public reform."""

    def list_warnings(self, item: Reform, step: str) -> Iterable[Any]:
        return item.topics.all() if step == "delete" else [_("From then on, every change that you save is public.")]

    def prepare(self, item: Reform, step: str, actor: Actor, at: datetime) -> None:
        item.is_public, item.revision, item.changed_on = True, item.revision + 1, item.jurisdiction.day_of(at)


REFORM_WORKFLOW = ReformWorkflow()


@transaction.atomic
def open_reform(*, body: Body, values: Mapping[str, Any], actor: Actor, at: datetime) -> Reform:
    """Begin a reform, private until it is published.

    `values` has title, and may have considerations, state, meetings (public gatherings) and topics, one on each line.
    """
    require(can_change_body(actor, body))
    reform = Reform(body=body, changed_on=body.jurisdiction.day_of(at))
    _fill_reform(reform, values)
    _tell_reform(reform, actor, at)
    return reform


@transaction.atomic
def change_reform(*, reform: Reform, values: Mapping[str, Any], actor: Actor, at: datetime) -> Reform:
    """Change a reform. `values` as in open_reform, with the revision that was read; its topics are added."""
    reform = REFORM_WORKFLOW.lock(reform)
    reform.check_revision(values["revision"])
    require(can_change_body(actor, reform.body))
    before = reform_document(reform)
    _fill_reform(reform, values)
    if reform_document(reform) == before:
        return reform
    _tell_reform(reform, actor, at)
    return reform


@transaction.atomic
def change_topic(*, reform: Reform, number: int, values: Mapping[str, Any], actor: Actor, at: datetime) -> Reform:
    """Change the text, proposal or state of a topic. Without a text it leaves a reform that is not public yet."""
    reform = REFORM_WORKFLOW.lock(reform)
    reform.check_revision(values["revision"])
    require(can_change_body(actor, reform.body))
    before, topic = reform_document(reform), reform.topics.get(number=number)
    topic.text, topic.proposal, topic.state = tidy(values["text"]), tidy(values["proposal"]), values["state"]
    if topic.state not in TopicState.values:
        raise Refused("state", _("Choose how it stands."))
    if not topic.text and reform.is_public:
        raise Refused("text", _("A public topic cannot be removed: mark it as set aside."))
    topic.save()
    if not topic.text:
        topic.delete()
        for later in reform.topics.filter(number__gt=number):
            later.number -= 1
            later.save()
    if reform_document(reform) == before:
        return reform
    _tell_reform(reform, actor, at)
    return reform


def _fill_reform(reform: Reform, values: Mapping[str, Any]) -> None:
    reform.title, reform.considerations = tidy(values["title"]), tidy(values.get("considerations", ""))
    reform.state = values.get("state") or reform.state
    meetings = list(values.get("meetings", ()))
    if not reform.title:
        raise Refused("title", _("Write a title."))
    if reform.state not in ReformState.values:
        raise Refused("state", _("Choose how it stands."))
    if not all(one.is_public and one.jurisdiction_id == reform.body.jurisdiction_id for one in meetings):
        raise Refused("meetings", _("Choose from this government's public meetings."))
    reform.save()
    reform.meetings.set(meetings)
    known = [fold(one.text) for one in reform.topics.all()]
    added = list({fold(one): one for one in split_points(values.get("topics", "")) if fold(one) not in known}.values())
    if len(known) + len(added) > MOST_TOPICS or any(len(one) > LONGEST_TOPIC for one in added):
        said = {"most": MOST_TOPICS, "longest": LONGEST_TOPIC}
        raise Refused("topics", _("At most %(most)s topics, each of up to %(longest)s characters.") % said)
    numbered = enumerate(added, start=len(known) + 1)
    ReformTopic.objects.bulk_create(ReformTopic(reform=reform, number=number, text=text) for number, text in numbered)


def _tell_reform(reform: Reform, actor: Actor, at: datetime) -> None:
    """Note that a reform changed: in the record if it is public."""
    place = reform.body.jurisdiction
    reform.revision, reform.changed_on = reform.revision + 1, place.day_of(at)
    reform.save()
    if reform.is_public:
        record(REFORM_WORKFLOW.build_event(events.ReformTold, reform), actor=actor, at=at)
    else:
        audit(events.ReformDrafted(**reform.envelope, after={"title": reform.title}), actor=actor, at=at)
