"""Running a story again, taking it away, and what is claimed with a dataset."""

from __future__ import annotations

from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.catalogue.models import Dataset
from tequio.catalogue.vocab import State as DatasetState
from tequio.lab.policies import can_change_work
from tequio.lab.queries import find_work
from tequio.lab.questions.queries import Unanswered
from tequio.lab.stories import exports
from tequio.lab.stories.answering import name_asker
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries.claims import stories_using
from tequio.lab.stories.queries.figures import answer_stories
from tequio.lab.stories.queries.rerunning import rerun_story
from tequio.lab.stories.queries.showing import back_claims
from tequio.lab.stories.vocab import FILES_AN_HOUR, STORIES_A_PAGE
from tequio.lab.vocab import State
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.page import page
from tequio.web.problems import Unavailable
from tequio.web.rate import answer_too_many, is_spent
from tequio.web.ways import Link


@require_safe
def show_rerun(request: Request, public_id: str) -> HttpResponse:
    """Show anybody what the newest data change in a story; its writers choose here which figures take them."""
    story = _find_story(request, public_id)
    told = rerun_story(story, name_asker(request, story))
    told |= {"back": Link(story, story.get_absolute_url()), "may_change": can_change_work(request.actor, story)}
    return page(request, "lab/stories/rerun.html", work=story, **told)


@require_safe
def download_story(request: Request, public_id: str, ending: str) -> HttpResponse:
    """Hand over a story as one file; never one that lacks a figure only because the server is busy."""
    story = _find_story(request, public_id)
    if ending == "pdf" and is_spent(request, "story", most=FILES_AN_HOUR):
        return answer_too_many(request)
    visitor = name_asker(request, story)
    (figures,) = answer_stories([story], visitor, with_cells=ending == "pdf")
    if busy := [one.problem for one in figures.values() if one.is_passing]:
        raise Unavailable(_("These data cannot be read now"), busy[0])
    try:
        body = exports.write_pdf(story, figures, visitor) if ending == "pdf" else exports.write_html(story, figures)
    except Unanswered as no:
        raise Unavailable(_("These data cannot be read now"), str(no)) from None
    return answer_file(ending, f"{story.NOUN}-{public_id}", body, is_open=story.stands)


@require_safe
def show_claims(request: Request, public_id: str) -> HttpResponse:
    """Show each sentence and figure of the published stories that rests on a dataset."""
    public = Dataset.objects.select_related("jurisdiction").exclude(state=DatasetState.DRAFT)
    dataset = get_object_or_404(public, jurisdiction=request.jurisdiction, public_id=public_id)
    shown = Paginator(stories_using(dataset), STORIES_A_PAGE).get_page(request.GET.get("page"))
    answers = answer_stories(shown)
    stories = [
        (story, [one for one in back_claims(story, figures).items() if one[0].dataset_id == dataset.pk])
        for story, figures in zip(shown, answers, strict=True)
    ]
    busy = any(one.is_passing for figures in answers for one in figures.values())
    return page(request, "lab/stories/claims.html", dataset=dataset, stories=stories, page_obj=shown, is_passing=busy)


def _find_story(request: Request, public_id: str) -> Story:
    story: Story = find_work(request, Story, public_id)
    if story.state == State.WITHDRAWN:
        raise Http404
    return story
