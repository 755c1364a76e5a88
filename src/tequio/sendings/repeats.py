"""The same words in another form: Back and Save again, or on purpose? Only whoever sends them knows.

No cache keeps the pages of an account, so Back fetches a form anew, with a new name, and the browser puts in what was
typed. The session remembers the last form that was done. The same again waits until its sender says that it is meant.
"""

from __future__ import annotations

from datetime import datetime
from typing import Any
from urllib.parse import urljoin, urlsplit

from django.contrib import messages
from django.http import HttpResponse

from tequio.kit.clock import now
from tequio.sendings import storage
from tequio.sendings.models import Sending
from tequio.sendings.sealing import Form

_LAST, _LEADS_TO = "last_form", "last_form_leads_to"


def remember_work(request: Any, form: Form, response: HttpResponse) -> None:
    """Remember a form as the last one that was done, unless its answer only leads to a refusal."""
    told = getattr(messages.get_messages(request), "_queued_messages", ())  # reading them would use them up
    if request.typed and request.user.is_authenticated and not any(one.level == messages.ERROR for one in told):
        request.session[_LAST] = {"name": form.name, "typed": request.typed, "at": now().isoformat()}
        if "Location" in response:
            request.session[_LEADS_TO] = urlsplit(urljoin(request.path, response["Location"])).path


def is_answer(request: Any) -> bool:
    """Tell whether the page that is being written answers a form, or is the first sight of where that one led."""
    if not request.is_answer and request.user.is_authenticated and request.session.get(_LEADS_TO) == request.path:
        del request.session[_LEADS_TO]
        request.is_answer = True
    return bool(request.is_answer)


def find_repeated(request: Any, form: Form, done: Sending | None) -> str:
    """Return the name of the form whose work this one may repeat by mistake; nothing if there is no doubt.

    `done` is its own row, if it did the same before. That is a second click, unless another form was done since.
    """
    last = request.session.get(_LAST) if request.typed and not request.is_resumed else None
    if last is None or last["name"] == form.name:
        return ""
    if done is not None:
        return form.name if datetime.fromisoformat(last["at"]) > done.at else ""
    is_same = last["typed"] == request.typed and not form.is_on_answer
    before = storage.find_sending(last["name"]) if is_same else None
    return str(last["name"]) if before and before.is_done(now()) else ""
