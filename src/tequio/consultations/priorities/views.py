"""The page of a ranking, and writing it; `lists.RANKINGS` shows them all."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.consultations.priorities import actions, forms, policies, queries
from tequio.consultations.priorities.lists import RANKINGS, TOPIC_COLUMNS
from tequio.consultations.priorities.models import Ranking
from tequio.consultations.priorities.vocab import BEST, SCALES, WEIGHTS
from tequio.kit.part import keep_used
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.bars import make_bars
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import canonical, page
from tequio.web.views.forms import answer_form, ask_to_delete
from tequio.web.views.lists import hand_over_rows
from tequio.web.views.workflow import WorkflowPages, link_to


@require_safe
def show_ranking(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show which topic comes first, and how anybody can work it out."""
    ranking = _find_ranking(request, public_id)
    standings = queries.rank_topics(ranking)
    proposals = record.resolve(one.topic.proposal.urn for one in standings if one.topic.proposal)
    return canonical(request, ranking, slug) or page(
        request,
        "consultations/priorities/ranking.html",
        ranking=ranking,
        rows=[(one, proposals.get(one.topic.proposal.urn) if one.topic.proposal else None) for one in standings],
        winners=[one for one in standings if one.place == 1],
        bars=make_bars((f"{one.place}. {one.topic}", one.points) for one in standings if one.place),
        factors=[(one.label, WEIGHTS[ranking.weights[one]], SCALES[one]) for one in ranking.factors],
        most=BEST ** sum(ranking.weights.values()),
        **_read_next_steps(request, ranking),
        mark=record.about(ranking.urn) if ranking.is_public else None,
    )


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    ranking = _find_ranking(request, public_id)
    if not ranking.is_public:
        raise Http404
    return answer_file("json", ranking.slug, queries.write_text(ranking)[0])


@require_safe
def download_topics(request: Request, public_id: str) -> HttpResponse:
    """Hand over the topics with their scores, weights and reasons."""
    ranking = _find_ranking(request, public_id)
    return hand_over_rows("csv", ranking.slug, TOPIC_COLUMNS, queries.rank_topics(ranking), is_open=ranking.is_public)


@login_required
def draft_ranking(request: Request, public_id: str = "") -> HttpResponse:
    """Begin a ranking, empty or as the copy of another."""
    model = _find_ranking(request, public_id) if public_id else None
    require(policies.can_keep_rankings(request.actor, request.jurisdiction))
    return answer_form(
        request,
        forms.RankingForm(posted(request), ranking=model),
        partial(actions.draft_ranking, jurisdiction=request.jurisdiction, copy_of=model),
        title=_("Begin a ranking"),
        lede=_("Set the weights before you score: each topic gets three scores, and they are multiplied."),
        back=RANKINGS.link(request),
        done=_("The draft was saved."),
        then=redirect,
    )


@login_required
def change_ranking(request: Request, public_id: str) -> HttpResponse:
    """Change the words and the weights of a draft."""
    ranking = _find_draft(request, public_id)
    form, save = forms.RankingForm(posted(request), ranking=ranking), partial(actions.change_ranking, ranking=ranking)
    title, done = _("Change its title or its weights"), _("The draft was saved.")
    return answer_form(request, form, save, title=title, back=link_to(ranking), done=done, then=redirect)


@login_required
def bring_needs(request: Request, public_id: str) -> HttpResponse:
    """Make topics of the needs that consultations found."""
    ranking = _find_draft(request, public_id)
    form = forms.NeedsForm(posted(request), ranking=ranking)
    if not form.offered:
        messages.info(request, _("No more needs to bring: they come from the published results of a consultation."))
        return redirect(ranking)
    return answer_form(
        request,
        form,
        partial(actions.bring_needs, ranking=ranking),
        title=_("Bring needs from a consultation"),
        lede=_("Each becomes a topic, with a demand that follows from its mentions. You can change it."),
        back=link_to(ranking),
        done=_("The draft was saved."),
    )


@login_required
def edit_topic(request: Request, public_id: str, topic_id: str = "") -> HttpResponse:
    """Add a topic, or score one."""
    ranking = _find_draft(request, public_id)
    topic = get_object_or_404(ranking.candidates, public_id=topic_id) if topic_id else None
    return answer_form(
        request,
        forms.TopicForm(posted(request), ranking=ranking, topic=topic),
        partial(actions.save_topic, ranking=ranking, topic=topic),
        title=_("Score the topic") if topic else _("Add a topic"),
        lede=_("Every score is published with its reason. You can leave some for later."),
        back=link_to(ranking),
        done=_("The draft was saved."),
    )


@login_required
def remove_topic(request: Request, public_id: str, topic_id: str) -> HttpResponse:
    """Take a topic out of a draft, after asking."""
    ranking = _find_draft(request, public_id)
    topic, back = get_object_or_404(ranking.candidates, public_id=topic_id), link_to(ranking)
    return ask_to_delete(request, partial(actions.remove_topic, topic=topic), name=topic, back=back, then=back.url)


def _read_next_steps(request: Request, ranking: Ranking) -> dict[str, Any]:
    return {
        "may_keep": policies.can_keep_rankings(request.actor, request.jurisdiction),
        "may_change": actions.WORKFLOW.can_change(request.actor, ranking),
        "buttons": PAGES.offer(request, ranking),
        "sequels": keep_used(one for links in queries.sequels.ask(ranking, request.actor) for one in links),
    }


def _find_ranking(request: Request, public_id: str) -> Ranking:
    return get_object_or_404(queries.rankings_for(request.actor, request.jurisdiction), public_id=public_id)


def _find_draft(request: Request, public_id: str) -> Ranking:
    ranking = _find_ranking(request, public_id)
    require(actions.WORKFLOW.can_change(request.actor, ranking))
    return ranking


PAGES = WorkflowPages(actions.WORKFLOW, _find_ranking, lambda request, public_id: RANKINGS.link(request).url)
