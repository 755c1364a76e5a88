"""The empty form, to read or to print: of the version in force, or of the one that is being written."""

from __future__ import annotations

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse

from tequio.people.queries import Request, profile_fields
from tequio.questionnaires import languages, queries
from tequio.questionnaires.forms import AnswerForm, ask_sensitive
from tequio.questionnaires.models import Response, Version
from tequio.questionnaires.views.asked import questionnaire_of, version_to_edit
from tequio.web.page import page


def blank(request: Request, public_id: str) -> HttpResponse:
    """Show the empty form, to read or to print."""
    version = queries.version_in_force(questionnaire_of(request, public_id))
    if version is None:
        raise Http404
    return _serve_blank_page(request, version)


@login_required
def preview(request: Request, public_id: str) -> HttpResponse:
    """Show the version in draft as whoever answers will see it."""
    return _serve_blank_page(request, version_to_edit(request, public_id))


def _serve_blank_page(request: Request, version: Version) -> HttpResponse:
    language = languages.choose_language(version, request.GET.get("idioma", ""))
    asked, sections = version.questionnaire, queries.sections_of(version)
    return page(
        request,
        "questionnaires/blank.html",
        questionnaire=asked,
        version=version,
        language=language,
        title=languages.say_title(version, language),
        purpose=languages.say_purpose(version, language),
        form=AnswerForm(sections=sections, language=language),
        profile=profile_fields(request.jurisdiction) if asked.asks_profile else {},
        sensitive=ask_sensitive(Response(version=version, language=language), sections),
    )
