"""Times requests inside one Django site, whichever version or project it is: it imports nothing of ours.

It reads a request as JSON from each line of its input, and answers with a line of what that cost.
"""

from __future__ import annotations

import json
import sys
import time
from functools import cache
from importlib import import_module
from typing import Any

from django.conf import settings
from django.contrib.auth import get_user_model
from django.core.cache import caches
from django.core.wsgi import get_wsgi_application
from django.db import connection
from django.http import HttpResponse
from django.test import Client, RequestFactory, override_settings
from django.urls import path

BARE = "/hola/"
_SECRET = "a" * 32  # of the CSRF cookie


@cache
def load_site() -> Any:
    """Return the site's application, with a view that only says hello."""
    application = get_wsgi_application()
    import_module(settings.ROOT_URLCONF).urlpatterns.insert(0, path(BARE[1:], lambda _request: HttpResponse("hello")))
    return application


@cache
def load_bare() -> Any:
    """Return the same application without any middleware."""
    load_site()
    with override_settings(MIDDLEWARE=[]):
        return get_wsgi_application()


@cache
def sign_in(email: str) -> str:
    """Return the cookies of somebody who has signed in."""
    client = Client()
    client.force_login(get_user_model().objects.get(email=email))
    return f"sessionid={client.cookies['sessionid'].value}; csrftoken={_SECRET}"


def time_request(
    url: str, user: str = "", *, accept: str = "text/html", is_cold: bool = False, form: Any = None
) -> dict[str, Any]:
    """Ask for a page, or send a form. If it `is_cold`, the site first forgets all that it has cached."""
    application, statuses, statements = load_bare() if url == BARE else load_site(), [], []
    factory = RequestFactory(SERVER_NAME="localhost", HTTP_ACCEPT=accept, HTTP_COOKIE=sign_in(user) if user else "")
    request = factory.post(url, form, HTTP_X_CSRFTOKEN=_SECRET) if form else factory.get(url)
    if is_cold:
        caches["pages"].clear()

    def count(execute: Any, sql: str, *rest: Any) -> Any:
        statements.append(sql)
        return execute(sql, *rest)

    with connection.execute_wrapper(count):
        began = time.process_time()
        response = application(request.environ, lambda status, _headers: statuses.append(status))
        size = len(b"".join(response))
        response.close()
        seconds = time.process_time() - began
    if not statuses[0].startswith("30" if form else "200"):
        raise SystemExit(f"{url}: {statuses[0]}")
    return {"seconds": seconds, "queries": len(statements), "bytes": size}


if __name__ == "__main__":
    for line in sys.stdin:
        print(json.dumps(time_request(**json.loads(line))), flush=True)
