"""Every form that somebody without an office can send, and how one person fills it in."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from string import ascii_lowercase
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlencode, urljoin, urlsplit

from django.core import mail
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import Resolver404, resolve, reverse
from lxml import html

from tequio.catalogue.usage import actions as usage
from tequio.catalogue.usage.models import Reuse
from tequio.consultations.deliveries.models import Delivery
from tequio.contributions.models import Contribution
from tequio.contributions.tests.worlds import answer
from tequio.jobs import worker
from tequio.kit.clock import now
from tequio.lab import actions as lab
from tequio.lab.models import Work
from tequio.lab.programme import actions as programme
from tequio.lab.programme.models import Member
from tequio.people import actions as people
from tequio.people.models import Organisation
from tequio.people.rights.actions import answer_request
from tequio.people.rights.models import RightsRequest
from tequio.practices.bank.actions import accept_copy
from tequio.practices.bank.models import PracticeCopy
from tequio.practices.tests.worlds import PRACTICE
from tequio.questionnaires.tests import worlds_answering as surveys
from tequio.record.tasks import deliver
from tequio.training.invitations.actions import map_people
from tequio.training.invitations.queries import Mapped, sign_invitation
from tests.contracts.hurry import Answer, Form
from tests.contracts.test_pages import ROWS, asked

STEM = "ixquel"  # stands in every word of hers, and in no other word of the site
ALONE, SIGNED_IN = "a", "b"  # she comes twice, with two addresses
PASSWORD = "caballo grapa bateria 77"
SENSITIVE = "people-living-with-hiv"
_NAVIGATION = {"Sec-Fetch-Mode": "navigate"}


def spell_word(code: str) -> str:
    """Return the word of a code. No stemmer cuts its end, and an index that leaves out shared beginnings keeps it."""
    return f"{code}{STEM}{code}x"


def write_file(word: str) -> str:
    return f"Escrito por {word}\n"


def name_route(url: str) -> str:
    try:
        return resolve(urlsplit(url).path).view_name
    except Resolver404:
        return ""


def run_worker() -> None:
    while deliver() or worker.drain():
        pass


class Browser:
    """One person, who reads her mail and remembers the addresses that she was shown."""

    def __init__(self, world: SimpleNamespace, letter: str) -> None:
        self.world, self.letter, self.address = world, letter, f"{spell_word(letter + 'zz')}@correo.example"
        self.client = Client(headers=_NAVIGATION, REMOTE_ADDR=f"127.0.0.{ord(letter)}")
        self.visited: list[str] = []
        self.uploaded: list[str] = []

    def open(self, url: str, sent: Mapping[str, Any] | None = None) -> Any:
        """Return the page in which a request ends."""
        got = self.client.get(url) if sent is None else self.client.post(url, sent)
        while "Location" in got:
            got = self.client.get(url := urljoin(url, got["Location"]))
        page = html.fromstring(got.text)
        said = Answer(got.status_code, page)
        assert (got.status_code, said.list_errors()) == (200, []), (url, got.status_code, said.list_errors())
        self.visited.append(url)
        return page

    def find_link(self, route: str) -> str:
        """Return the newest address of a name that came in her mail, or else that she was led to."""
        run_worker()
        letters = " ".join(str(one.body) for one in mail.outbox if self.address in str(one.to).lower())
        mailed = [urlsplit(one).path for one in re.findall(r"http://\S+", letters)]
        found = [one for one in (*self.visited, *mailed) if name_route(one) == route]
        assert found, f"no link to {route}"
        return found[-1]

    def send(self, url: str, route: str, word: str = "", typed: Mapping[str, Any] | None = None) -> Any:
        """Open a page and send its form to a route, with a word of hers in every box and file."""
        page = self.open(url)
        nodes = page.xpath("//main//form[@method='post']")
        forms = [Form("", url, one, button) for one in nodes for button in one.xpath(".//button[not(@type='button')]")]
        offered = [one for one in forms if name_route(one.url) == route]
        assert offered, f"{url} offers no form to {route}"
        form = next((one for one in offered if one.button.get("name") in (typed or {})), offered[0])
        sent = form.fill() | {"sent_once": form.node.xpath(".//input[@name='sent_once']/@value")}
        sent |= {box.name: said for box in form.asked if word and (said := self._fill_box(box, word))}
        return self.open(form.url, sent | dict(typed or {}))

    def _fill_box(self, box: Any, word: str) -> Any:
        kind = "text" if box.tag == "textarea" else box.get("type")
        if box.name.endswith("sensitive_groups"):
            return SENSITIVE
        if box.name.endswith("_consent"):
            return "on"
        if kind == "file":
            self.uploaded.append(word)
            return SimpleUploadedFile(f"{word}.txt", write_file(word).encode(), "text/plain")
        if kind == "text" and box.get("inputmode") not in ("numeric", "decimal", "url"):
            return f"{(box.value or 'Ana').strip()} {word.title()}"
        url = f"https://example.org/{word}" if "url" in (kind, box.get("inputmode")) else None
        return self.address.title() if kind == "email" else url


Step = Callable[[Browser, str], object]


@dataclass(frozen=True)
class Plant:
    """One form. `page` shows it: an address of pages.csv, or what a function finds. `then` makes her words public.

    `untied` names the kind of the register that keeps it, where nothing ties it to her address.
    """

    route: str
    page: str | Callable[[Browser], str] = ""
    typed: Mapping[str, Any] | Callable[[Browser], Mapping[str, Any]] = field(default_factory=dict)
    then: Step | None = None
    needs_account: bool = False
    untied: str = ""
    takes_words: bool = True

    def name_code(self, letter: str) -> str:
        return letter + "".join(ascii_lowercase[one] for one in divmod(PLANTS.index(self), 26))

    def send(self, her: Browser) -> None:
        word = spell_word(self.name_code(her.letter))
        typed = self.typed(her) if callable(self.typed) else self.typed
        url = self.page(her) if callable(self.page) else find_page(self.page or self.route, her.world)
        her.send(url, self.route, word, typed)
        if self.then:
            self.then(her, word)


def find_page(route: str, world: SimpleNamespace) -> str:
    """Return the last address of a name that pages.csv lets a citizen open; a GET before a POST."""
    rows = [one for one in ROWS if one["name"] == route and one["citizen"] in ("200", "302>")]
    path, query = asked(min(reversed(rows), key=lambda one: one["method"]), world)
    return f"{path}?{urlencode(query)}" if query else path


def by_link(route: str, more: str = "") -> Callable[[Browser], str]:
    return lambda her: her.find_link(route) + more


def by_anchor(page: str, route: str) -> Callable[[Browser], str]:
    """Find an address among the links of a page that she was led to."""

    def find(her: Browser) -> str:
        return str(next(one for one in her.open(her.find_link(page)).xpath("//a/@href") if name_route(one) == route))

    return find


def by_office(her: Browser) -> dict[str, Any]:
    return {"actor": her.world.coordination, "at": now()}


def open_account(her: Browser) -> None:
    """Sign up, confirm the address by its mail, and sign in."""
    typed = {"email": her.address, "password1": PASSWORD, "password2": PASSWORD}
    her.send(find_page("account_signup", her.world), "account_signup", typed=typed)
    her.send(her.find_link("account_confirm_email"), "account_confirm_email")
    if "_auth_user_id" not in her.client.session:
        typed = {"login": her.address, "password": PASSWORD}
        her.send(find_page("account_login", her.world), "account_login", typed=typed)
    assert "_auth_user_id" in her.client.session


def _confirm_organisation(her: Browser, word: str) -> None:
    her.send(her.find_link("people:organisation_link"), "people:confirm")


def _publish_organisation(her: Browser, word: str) -> None:
    made = people.publish_organisation(organisation=Organisation.objects.get(name__icontains=word), **by_office(her))
    her.visited.append(made.get_absolute_url())


def _ask_for_message(her: Browser) -> str:
    typed = {"sender": "vecino@correo.example", "text": "¿Cuándo se reúnen?"}
    url = reverse("people:write_to", args=["nl", Organisation.objects.get(contact_email__iexact=her.address).public_id])
    Browser(her.world, "c").send(url, "people:write_to", typed=typed)
    return her.find_link("people:answer_message")


def _answer_contribution(her: Browser, word: str) -> None:
    answer(Contribution.objects.get(text__icontains=word), her.world.coordination, now())


def _ask_for_data(her: Browser) -> str:
    her.send(find_page("people:my_data", her.world), "people:my_data", typed={"email": her.address})
    return f"{her.find_link('people:own_data')}solicitud/"


def _answer_request(her: Browser, word: str) -> None:
    request = RightsRequest.objects.get(text__icontains=word)
    answer_request(request=request, outcome="granted", answer="Ya se hizo.", is_done=True, **by_office(her))


def _publish_work(her: Browser, word: str) -> None:
    work = Work.objects.get(title__icontains=word)
    her.send(work.get_absolute_url(), "lab:move_work", typed={"step": "send"})
    lab.WORKFLOW.publish(item=Work.objects.get(pk=work.pk), **by_office(her))


def _credit_member(her: Browser, word: str) -> None:
    member = Member.objects.get(name__icontains=word)
    programme.admit_member(member=member, actor=her.world.citizen, at=now())
    programme.review_credit(member=member, name=member.name, **by_office(her))
    her.visited.append(her.world.lab_team.get_absolute_url())


def _accept_reuse(her: Browser, word: str) -> None:
    usage.accept_reuse(reuse=Reuse.objects.get(title__icontains=word), **by_office(her))


def _accept_copy(her: Browser, word: str) -> None:
    accept_copy(copy=PracticeCopy.objects.get(text__icontains=word), **by_office(her))


def _submit_application(her: Browser, word: str) -> None:
    her.send(her.find_link("practices:application"), "practices:submit_application")


def _choose_delivery(her: Browser) -> dict[str, Any]:
    codes = Delivery.objects.order_by("-pk").values_list("code", flat=True)
    return {"delivery": codes[her.letter == ALONE], "wants_review": "on"}


def _confirm_following(her: Browser, word: str) -> None:
    if her.letter == ALONE:
        her.send(her.find_link("notices:confirm"), "notices:confirm")


def _find_thread(her: Browser) -> str:
    return reverse("contributions:thread", args=["nl", "milestone", her.world.milestone.public_id])


def _begin_survey(her: Browser) -> str:
    her.send(surveys.address_of(her.world.open_survey, "questionnaire"), "questionnaires:start")
    return her.find_link("questionnaires:answer_by_link")


def _get_invited(her: Browser) -> str:
    seating = her.world.invitee.seating
    map_people(seating=seating, people=[Mapped(her.address, her.address.partition("@")[0])], **by_office(her))
    token = sign_invitation(seating.invitees.get(email=her.address))
    return reverse("gatherings:register_invited", args=["nl", seating.gathering.public_id, token])


_CONSENT = {"consent": "nobody"}
_APPLICATION = {
    name: said for name, said in PRACTICE.items() if not isinstance(said, str) or name in ("sector", "stage")
}
PLANTS = (
    Plant("people:register_organisation", then=_confirm_organisation),
    Plant("people:organisation_link", by_link("people:organisation_link"), then=_publish_organisation),
    Plant("people:answer_message", _ask_for_message),
    Plant("people:write_to"),
    Plant("people:send_rights_request", _ask_for_data, {"jurisdiction": "nl"}, then=_answer_request),
    Plant("notices:follow", then=_confirm_following, takes_words=False),
    Plant("contributions:thread", _find_thread, _CONSENT, _answer_contribution),
    Plant("contributions:review", typed=_CONSENT),
    Plant("contributions:report_error", typed={"path": "/nl/planes/"}),
    Plant("catalogue:want"),
    Plant("catalogue:propose_reuse", then=_accept_reuse, untied="reuses"),
    Plant("questionnaires:answer_by_link", _begin_survey, {"send": "1", "park": "no"}, untied="answers"),
    Plant("gatherings:register"),
    Plant("gatherings:correct_own", by_anchor("gatherings:ticket", "gatherings:correct_own")),
    Plant("gatherings:register_invited", _get_invited),
    Plant("consultations:confirm_delivery", typed=_choose_delivery, untied="deliveries"),
    Plant("consultations:propose", typed=_CONSENT),
    Plant("consultations:write_own_dossier", by_anchor("contributions:follow_up", "consultations:write_own_dossier")),
    Plant("consultations:support_proposal", "consultations:proposal", takes_words=False),
    Plant("forum:express_interest", typed={"signatories": "1"}),
    Plant("drafting:comments", lambda her: reverse("drafting:comments", args=["nl", her.world.guide.public_id])),
    Plant("drafting:paragraph", typed={"quote": ""}),
    Plant("contributions:edit", by_anchor("contributions:voice", "contributions:edit")),
    Plant("diagnostics:answer_by_link", untied="answers"),
    Plant("practices:bank_ask"),
    Plant("practices:bank_copy", then=_accept_copy, untied="practice-copies"),
    Plant("practices:apply", typed=_APPLICATION, needs_account=True),
    Plant("practices:change_application", by_link("practices:application", "editar/"), needs_account=True),
    Plant(
        "practices:attach_evidence",
        by_link("practices:application", "evidencia/"),
        {"kind": "portal", "url": "", "has_consent": "on"},
        _submit_application,
        needs_account=True,
    ),
    Plant("lab:draft_work", needs_account=True),
    Plant("lab:change_work", by_anchor("lab:work", "lab:change_work"), then=_publish_work, needs_account=True),
    Plant("lab:book_space", typed={"on": "2023-06-20", "starts": "10:00", "ends": "11:00"}, needs_account=True),
    Plant("lab:join_team", typed={"is_credited": "on"}, then=_credit_member, needs_account=True),
)
