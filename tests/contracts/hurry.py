"""Somebody in a hurry: opens every page of the tables, follows its links, and sends its forms with little in them.

Whatever she does is undone at once.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cache, cached_property
from types import SimpleNamespace
from typing import Any, NamedTuple
from urllib.parse import urlencode, urljoin, urlsplit

from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.test import Client
from django.urls import Resolver404, resolve
from lxml import html

from tequio.kit.clock import now
from tests.contracts.test_pages import ROWS, asked, session
from tests.contracts.world import user_of

ROLES = ("coordination", "liaison", "civil_society", "monitoring", "citizen", "anonymous")
TYPED = "Escrito con prisa"
_SAMPLES = {"email": "prisa@example.org", "url": "https://example.org/prisa", "time": "10:00", "tel": "8100000000"}
_FIELDS = ".//input[@name][not(@type='submit')] | .//select[@name] | .//textarea[@name]"
_OPTIONAL = "ancestor::*[position() < 5][(label | legend)/small = '(opcional)']"
_SHOWN = "[not(ancestor-or-self::*[@hidden] or ancestor::template)]"
_MOST_CHOICES = 8
_MOST_ALIKE = 3
_fetched: dict[str, Fetched] = {}


def name_address(url: str) -> str:
    """Return the name of an address of this site; nothing for another site's, or for the pages of accounts."""
    parts = urlsplit(url)
    try:
        match = resolve(parts.path)
    except Resolver404:
        return ""
    return match.view_name if match.namespace and not parts.netloc and not parts.scheme else ""


def read_words(node: Any) -> str:
    return " ".join(node.text_content().split())


def empty(box: Any) -> list[str]:
    """Return what a browser sends of a field that is left empty."""
    return [] if box.get("type") in ("checkbox", "radio") or box.get("multiple") is not None else [""]


def list_choices(box: Any, boxes: list[Any]) -> list[str]:
    if box.tag == "select":
        return [one for one in box.xpath(".//option[not(@disabled)]/@value") if one]
    return [one.get("value") for one in boxes if one.name == box.name] if box.get("type") == "radio" else []


class Fetched(NamedTuple):
    """What a request got; its text only if that is a page."""

    status: int
    text: str
    path: str
    is_indexed: bool


@dataclass
class Answer:
    """What a page says after a form was sent."""

    status: int
    page: Any

    def list_errors(self) -> list[str]:
        found = self.page.xpath("//*[@id='errors']//li | //*[@role='status']//*[contains(@class, 'error')]/div")
        found += self.page.xpath("//main//p[@class='lede']") if self.status in (403, 409) else []
        return [read_words(one) for one in found]

    def list_wrong(self) -> dict[str, str]:
        """Return the error of each field that has one."""
        wrong = self.page.xpath("//*[contains(@class, 'field wrong')][.//*[@class='error']]")
        return {box.name: read_words(one.find_class("error")[0]) for one in wrong for box in one.xpath(_FIELDS)[:1]}


@dataclass
class Form:
    """A form with one of its buttons, as somebody was offered it."""

    role: str
    shown_at: str
    node: Any
    button: Any

    @cached_property
    def url(self) -> str:
        return urljoin(self.shown_at, self.button.get("formaction") or self.node.get("action") or "").split("#")[0]

    @cached_property
    def name(self) -> str:
        return name_address(self.url)

    @property
    def label(self) -> str:
        return read_words(self.button)

    @cached_property
    def boxes(self) -> list[Any]:
        outside = self.node.xpath("//*[@form=$id][@name][not(self::button)]", id=self.node.get("id") or "-")
        return [one for one in (*self.node.xpath(_FIELDS), *outside) if one.get("disabled") is None]

    @cached_property
    def asked(self) -> list[Any]:
        """The fields that people fill in."""
        return [one for one in self.boxes if one.get("type") != "hidden" and one.get("tabindex") != "-1"]

    @cached_property
    def optional(self) -> set[str]:
        """The names of the fields that say «(opcional)»."""
        return {one.name for one in self.asked if one.xpath(_OPTIONAL)}

    @property
    def is_confirmed(self) -> bool:
        """Whether its button comes after a question: on a page of its own, or once something was opened."""
        is_own_page = urlsplit(self.url).path == urlsplit(self.shown_at).path
        return is_own_page or bool(self.button.xpath("ancestor::details | ancestor::form[contains(@class, 'confirm')]"))

    def __str__(self) -> str:
        return f"{self.name} «{self.label[:40]}» in {name_address(self.shown_at)} ({self.role})"

    def fill(self, *, is_thorough: bool = False) -> dict[str, Any]:
        """Return what is sent by one who fills in what she must; if thorough, she writes in every box of text."""
        sent: dict[str, Any] = {}
        for box in self.boxes:
            held = list(box.value) if box.tag == "select" and box.multiple else [box.value] if box.value else []
            is_asked = box in self.asked and box.name not in self.optional
            if is_thorough and box in self.asked and box.tag == "textarea":
                held = [f"{box.value or ''}\n{TYPED}".strip()]
            elif not held and is_asked:
                held = self._invent(box)
            sent.setdefault(box.name, []).extend(held or empty(box))
        sent.pop("sent_once", None)
        return sent | ({self.button.get("name"): [self.button.get("value", "")]} if self.button.get("name") else {})

    def _invent(self, box: Any) -> list[Any]:
        kind, soon = box.get("type", ""), (now() + timedelta(days=20)).date().isoformat()
        if kind == "checkbox":
            return [box.get("value", "on")] if box.get("required") is not None else []
        if kind == "radio":
            group = [one for one in self.boxes if one.name == box.name]
            return [box.get("value")] if box is group[0] and not any(one.value for one in group) else []
        if box.tag == "select":
            return list_choices(box, self.boxes)[:1]
        if kind == "file":
            return [SimpleUploadedFile("nota.txt", b"Una nota.\n")]
        if kind == "number" or box.get("inputmode") in ("numeric", "decimal"):
            return ["1"]
        return [(_SAMPLES | {"date": soon, "datetime-local": f"{soon}T10:00"}).get(kind, TYPED)]

    def vary(self) -> Iterator[dict[str, Any]]:
        """Yield what she may send: the least; with each of a few choices; and with what is optional emptied."""
        yield self.fill()
        first = {box.name: box for box in reversed(self.asked)}
        for box in list(first.values())[-_MOST_CHOICES:]:
            choices = list_choices(box, self.boxes)
            for choice in choices if len(choices) <= _MOST_CHOICES and not "".join(choices).isdigit() else ():
                yield self.fill() | {box.name: [choice]}
        if optional := {one.name: empty(one) for one in self.asked if one.value and one.name in self.optional}:
            yield self.fill() | optional


@dataclass
class Walk:
    """The forms and links that were offered: by their kind, and then by the page that offers each."""

    world: SimpleNamespace
    is_untouched: bool = False  # the world is as it was built: what a request got in any such walk, it gets again
    forms: dict[tuple[str, ...], dict[str, Form]] = field(default_factory=dict)
    links: dict[tuple[str, str, str], dict[str, str]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.client = Client(raise_request_exception=False)
        self.sign_in = cache(lambda role: session(user_of(self.world, role)))

    def ask(self, role: str, url: str, sent: dict[str, Any] | None = None) -> Answer:
        """Open an address, or send a form to it, and undo whatever that did."""
        got = self.fetch(role, url, sent)
        return Answer(got.status, html.fromstring(got.text or "<p></p>"))

    def fetch(self, role: str, url: str, sent: dict[str, Any] | None = None) -> Fetched:
        """Do the same, and leave the page unread."""
        known = _fetched if self.is_untouched else {}
        if (request := repr((self.world.lab.public_id, role, url, sent and sorted(sent.items())))) not in known:
            known[request] = self._request(role, url, sent)
        return known[request]

    def _request(self, role: str, url: str, sent: dict[str, Any] | None) -> Fetched:
        client = self.client
        client.cookies.clear()
        if key := self.sign_in(role):
            client.cookies[settings.SESSION_COOKIE_NAME] = key
        with transaction.atomic():
            response = client.get(url) if sent is None else client.post(url, sent)
            if sent is not None and response.status_code == 302 and name_address(response.url):
                response = client.get(response.url)
            text = b"".join(response)  # type: ignore[arg-type]
            transaction.set_rollback(True)
        is_page = response.get("Content-Type", "").startswith("text/html") and text.strip()
        path, is_indexed = response.wsgi_request.get_full_path(), "X-Robots-Tag" not in response.headers
        return Fetched(response.status_code, text.decode() if is_page else "", path, is_indexed)

    def open_room(self, room: str) -> None:
        """Open the pages of a room, each as the first two roles that may, and note what they offer."""
        for row in ROWS:
            if row["method"] != "GET" or not row["name"].startswith(f"{room}:"):
                continue
            path, query = asked(row, self.world)
            url = f"{path}?{urlencode(query)}" if query else path
            for role in [one for one in ROLES if row[one] == "200"][:2] if path.endswith("/") else ():
                self.note_offers(role, url, self.ask(role, url).page)

    def follow_links(self) -> Iterator[tuple[str, Answer]]:
        """Yield where a few links of each kind lead, and note the forms there."""
        for (role, page, name), found in list(self.links.items()):
            for url in list(found.values())[:_MOST_ALIKE]:
                answer = self.ask(role, url)
                if answer.status == 200:
                    self.note_offers(role, url, answer.page)
                yield f"{page} leads {role} to {name}", answer

    def list_forms(self, room: str) -> list[Form]:
        """Return a few forms of each kind. Another room's own pages are left to its walk."""
        found = (form for alike in self.forms.values() for form in list(alike.values())[:_MOST_ALIKE])
        return [one for one in found if f"{room}:" in f"{one.name} {name_address(one.shown_at)}"]

    def note_offers(self, role: str, url: str, page: Any) -> None:
        for link in page.xpath(f"//main//a[@href]{_SHOWN}"):
            to = urljoin(url, link.get("href")).split("#")[0]
            if urlsplit(to).path.endswith("/") and (name := name_address(to)) in self.guarded:
                self.links.setdefault((role, name_address(url), name), {}).setdefault(url, to)
        for node in page.xpath("//main//form[translate(@method, 'POST', 'post') = 'post']"):
            outside = node.xpath(f"//button[@form=$id]{_SHOWN}", id=node.get("id") or "-")
            for button in (*node.xpath(f".//button[@type='submit'][not(@form)]{_SHOWN}"), *outside):
                form = Form(role, url, node, button)
                if form.name and not {"disabled", "formtarget"} & set(button.attrib):
                    self.forms.setdefault((form.name, button.get("name", ""), form.label[:12]), {}).setdefault(
                        url, form
                    )

    @cached_property
    def guarded(self) -> set[str]:
        """The addresses that refuse somebody."""
        return {row["name"] for row in ROWS if any(row[role] in ("403", "login") for role in ROLES)}
