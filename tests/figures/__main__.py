"""List the figures of a running site that uses SQLite, and how each stands.

python -m tests.figures http://127.0.0.1:8000 var/demo/tequio.sqlite3 [APP…] > figures.csv
"""

from __future__ import annotations

import csv
import json
import os
import sqlite3
import sys
from collections import Counter, deque
from collections.abc import Iterator, Sequence
from contextlib import closing, suppress
from datetime import datetime
from typing import Any
from urllib.parse import urljoin, urlsplit
from zoneinfo import ZoneInfo

import django
import requests
from django.urls import Resolver404, resolve
from lxml import html

from tests.figures.checking import NOT_TYPED, Finding, check_page, list_texts
from tests.figures.site import OpenData, Page
from tests.waiting import moment

OF_EACH = 2  # pages of one type in one place


def check_site(url: str, database: str, apps: Sequence[str] = ()) -> Iterator[tuple[Page, Finding]]:
    """Follow the links of a site, and yield each line that has a figure."""
    with requests.Session() as web:
        web.headers["User-Agent"] = "figures-bot"  # or its own reading would move the counts of use

        def get(address: str) -> requests.Response:
            while (
                answer := web.get(
                    url + urlsplit(address)._replace(scheme="", netloc="").geturl(), allow_redirects=False
                )
            ).status_code == 429:
                moment(5)
            return answer

        def download(address: str) -> bytes:
            answer = get(address)
            if answer.status_code != 200 or answer.headers["Content-Type"].startswith("text/html"):
                raise FileNotFoundError(address)
            return answer.content

        data = OpenData(download, datetime.now(ZoneInfo("America/Mexico_City")).date())
        written = list_texts(_read_cells(database))
        waiting, seen, counts = deque(["/"]), {"/"}, Counter[tuple[str, str]]()
        while waiting:
            page = _name_page(waiting.popleft())
            if not page or counts[page.name, page.place] >= OF_EACH:
                continue
            counts[page.name, page.place] += 1
            answer = get(page.path)
            if answer.status_code != 200 or not answer.headers["Content-Type"].startswith("text/html"):
                continue
            links = (
                urljoin(page.path, one).partition("#")[0] for one in html.fromstring(answer.text).xpath("//a/@href")
            )
            new = [one for one in dict.fromkeys(links) if one[:1] == one[-1:] == "/" and one not in seen]
            waiting += new
            seen.update(new)
            if "X-Robots-Tag" not in answer.headers and (not apps or page.name.split(":")[0] in apps):
                yield from ((page, one) for one in check_page(page, answer.text, data, written))


def _name_page(path: str) -> Page | None:
    with suppress(Resolver404):
        route = resolve(path)
        return Page(route.view_name, path, route.kwargs) if route.namespace else None
    return None


def _read_cells(database: str) -> Iterator[Any]:
    with closing(sqlite3.connect(f"file:{database}?mode=ro", uri=True)) as connection:
        tables = [name for (name,) in connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        for table in (one for one in tables if not one.startswith(NOT_TYPED)):
            for cell in (cell for row in connection.execute(f'SELECT * FROM "{table}"') for cell in row):
                try:
                    yield json.loads(cell)
                except TypeError, ValueError:
                    yield cell


if __name__ == "__main__":
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tequio.config.settings")
    django.setup()
    rows = csv.writer(sys.stdout)
    for page, finding in check_site(sys.argv[1], sys.argv[2], sys.argv[3:]):
        rows.writerow([finding.standing, page.name, page.path, finding.line, finding.rest])
