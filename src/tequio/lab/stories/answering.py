"""What stories add to the pages of every work: their figures, and an editor."""

from __future__ import annotations

from copy import copy
from typing import Any

from django.http import HttpResponse
from django.utils.translation import gettext as _

from tequio.kit.text import tidy
from tequio.lab.answering import answer_work_form
from tequio.lab.stories.forms import FigureForm, StoryForm
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries import pin_addresses
from tequio.lab.stories.queries.figures import answer_stories, list_mistakes
from tequio.lab.stories.queries.rerunning import renew_story
from tequio.lab.stories.queries.showing import show_story
from tequio.lab.stories.vocab import LONGEST_TEXT, MOST_MISTAKES, RENEW
from tequio.people.queries import Request, account_of
from tequio.web.rate import visitor_key


def read_story(request: Request, story: Story) -> dict[str, Any]:
    """Return what the page of a story prints."""
    (figures,) = answer_stories([story], name_asker(request, story))
    return show_story(story, figures) | {"is_passing": any(one.is_passing for one in figures.values())}


def draft_story(request: Request) -> HttpResponse:
    """Begin a story."""
    author = account_of(request.actor)
    return write_story(request, Story(jurisdiction=request.jurisdiction, kind=Story.NOUN, author=author))


def write_story(request: Request, story: Story) -> HttpResponse:
    """Show the editor with its preview. Inserting and looking save nothing, and ask for no field."""
    story, initial = _take_newer(request, story)
    text, told = _edit_text(request, request.POST.get("text", story.text))
    told |= _preview_story(request, story, text)
    typed = request.POST.dict() | {"text": text}
    is_saved = request.method == "POST" and "look" not in typed and not _is_inserting(request)
    form = StoryForm(typed if is_saved else None, item=story)
    form.initial.update(initial | typed)
    for mistake in told.get("mistakes", ()) if is_saved else ():
        form.add_error("text", str(mistake))
    told |= {} if story.pk else {"title": _("Write a story")}
    return answer_work_form(request, form, template="lab/stories/write.html", is_renewed=bool(initial), **told)


def _take_newer(request: Request, story: Story) -> tuple[Story, dict[str, str]]:
    if not (chosen := request.GET.getlist(RENEW)):
        return story, {}
    (figures,) = answer_stories([story], name_asker(request, story))
    renewed = renew_story(story, [one for one in figures.values() if one.pin.anchor in chosen])
    return renewed, {"reason": _("Its figures now come from a newer version of the data.")}


def _is_inserting(request: Request) -> bool:
    """Whichever button was pressed, a figure that was chosen is not lost."""
    return any(map(request.POST.get, ("insert", "saved", "address")))


def _edit_text(request: Request, text: str) -> tuple[str, dict[str, Any]]:
    place, visitor, name = request.jurisdiction, visitor_key(request), ""
    picker = FigureForm(request.POST if _is_inserting(request) else None, place=place, actor=request.actor)
    if request.method == "POST" and len(text) <= LONGEST_TEXT:
        with picker.showing_refusals():
            if picker.is_valid():
                text, name = picker.insert_into(text, visitor)
                picker = FigureForm(None, place=place, actor=request.actor)
        if not picker.is_bound:  # else it has counted the characters before its figure
            text = pin_addresses(tidy(text), place, actor=request.actor, visitor=visitor)
    return text, {"picker": picker, "inserted": name}


def _preview_story(request: Request, story: Story, text: str) -> dict[str, Any]:
    if len(text) > LONGEST_TEXT:
        return {}
    shown = copy(story)
    shown.text = text
    shown.copy_maps()
    (figures,) = answer_stories([shown], visitor_key(request))
    return show_story(shown, figures) | {"mistakes": list_mistakes(shown, figures)[:MOST_MISTAKES]}


def name_asker(request: Request, story: Story) -> str:
    """Only questions that were reviewed take the lane of what is published; an account may be seeing a proposal."""
    is_reviewed = story.stands and not (story.proposal and request.user.is_authenticated)
    return "" if is_reviewed else visitor_key(request)
