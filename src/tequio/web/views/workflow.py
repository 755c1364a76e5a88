"""The pages and buttons that publish, withdraw and delete a thing, of whichever kind (decision 0054)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from copy import copy
from dataclasses import dataclass, field
from functools import cache, partial
from typing import Any

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.decorators import method_decorator
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.web.forms import RefusableForm, WithdrawalForm, posted, showing_refusals
from tequio.web.views.forms import answer_form, ask_to_delete
from tequio.web.ways import Link

_ADDRESSES = {"restore": "publish", "erase": "delete"}  # steps that share the address of another


@dataclass
class Buttons:
    """What `components/publication_buttons.html` offers: an address for each step, and why one is missing."""

    urls: dict[str, str] = field(default_factory=dict)
    obstacles: dict[str, str] = field(default_factory=dict)
    is_asked: bool = False  # publishing has a page that asks first
    revision: int | None = None  # the one that the page shows: no other is published

    def __bool__(self) -> bool:
        return bool(self.urls)

    def hide_publishing(self) -> None:
        """Leave out the button that publishes: the page has a way of its own."""
        self.urls.pop("publish", None)
        self.obstacles.pop("publish", None)
        self.is_asked = False


@dataclass(frozen=True)
class WorkflowPages:
    """The views of one `people.actions.Workflow`.

    Both functions take the request and the arguments of its address. `find` returns the thing, or raises Http404;
    `find_list` returns where one goes once it is deleted, or is the name of the field that holds what it belongs to.
    `words` returns what the page of a step says otherwise of a thing, as arguments of `answer_form`.
    """

    workflow: Any
    find: Callable[..., Any]
    find_list: Callable[..., str] | str
    words: Callable[[Any, str], Mapping[str, Any]] = lambda item, step: {}

    def offer(self, request: Any, item: Any) -> Buttons:
        """Return the steps that the reader can take now, and no other."""
        flow, buttons = copy(self.workflow), Buttons(revision=item.revision)
        flow.can_keep = cache(flow.can_keep)  # each step asks it, and it may cost a query
        steps = ("restore", "erase") if item.is_withdrawn else ("change", "withdraw")
        for step in steps if item.is_public else ("restore" if item.is_withdrawn else "publish", "change", "delete"):
            if not getattr(flow, f"can_{step}")(request.actor, item):
                continue
            if step in {"publish", "restore", "delete"} and (obstacle := flow.find_obstacle(item, step, now())):
                buttons.obstacles[step] = obstacle
            else:
                buttons.urls[step] = item.get_step_url(_ADDRESSES.get(step, step))
        buttons.is_asked = "publish" in buttons.urls and bool(self._warn(item, "publish"))
        return buttons

    @method_decorator(login_required)
    def publish(self, request: Any, *args: Any, **keys: Any) -> HttpResponse:
        """Publish a draft; or again, with a reason, what was withdrawn."""
        item = self.find(request, *args, **keys)
        if item.is_withdrawn:
            return self._restore(request, item)
        require(self.workflow.can_request(request.actor, item, "publish"))
        if request.method != "POST" and not item.is_public:
            return self._ask(request, item, "publish", RefusableForm(None), _("Publish “%(name)s”?"), _("Publish"))
        if request.method == "POST":
            seen = request.POST.get("revision", "")[:9]
            read = {"revision": int(seen)} if seen.isdecimal() else {}
            with showing_refusals(request):
                self.workflow.publish(item=item, **read, actor=request.actor, at=now())
                messages.success(request, _("Everybody can read it now."))
        return redirect(item)

    @method_decorator(login_required)
    def withdraw(self, request: Any, *args: Any, **keys: Any) -> HttpResponse:
        """Withdraw a thing, after saying what follows."""
        item, flow = self.find(request, *args, **keys), self.workflow
        require(flow.can_request(request.actor, item, "withdraw"))
        if item.is_withdrawn and request.method != "POST":
            return redirect(item)
        says_why = flow.asks_reason(request.actor, item)
        form = (WithdrawalForm if says_why else RefusableForm)(posted(request))
        losses = self._ask_of_erasure(request, item, form)
        returns = says_why and flow.is_restorable and not losses
        lede = _("It leaves the public lists. Its page stays, and says that it was withdrawn.")
        if not any(one.is_listed is False for one in flow.withdrawn.shown):
            lede = _("Its page stays, with the reason.")
        lede += " " + (_("You can publish it again later.") if returns else _("This cannot be undone."))
        told = {"lede": lede, "is_danger": True, "done": _("It was withdrawn."), "losses": losses}
        return self._ask(request, item, "withdraw", form, _("Withdraw “%(name)s”?"), _("Withdraw"), **told)

    @method_decorator(login_required)
    def delete(self, request: Any, *args: Any, **keys: Any) -> HttpResponse:
        """Delete a draft, after naming what goes with it; or erase what was kept of a withdrawn thing."""
        item = self.find(request, *args, **keys)
        if item.is_withdrawn and hasattr(self.workflow, "erased"):
            return self._erase(request, item)
        require(self.workflow.can_delete(request.actor, item))
        if obstacle := self.workflow.find_obstacle(item, "delete", now()):
            messages.error(request, obstacle)
            return redirect(item)
        delete, goes = partial(self.workflow.delete, item=item), self.workflow.list_warnings(item, "delete")
        above = self.find_list
        listed = getattr(item, above).get_absolute_url() if isinstance(above, str) else above(request, *args, **keys)
        return ask_to_delete(request, delete, name=item, goes=goes, back=link_to(item), then=listed)

    def _restore(self, request: Any, item: Any) -> HttpResponse:
        require(self.workflow.can_restore(request.actor, item))
        lede = _("It returns as it was. The public record keeps that it was withdrawn.")
        if self.workflow.can_change(request.actor, item):
            lede = _("It returns as it is now. The public record keeps that it was withdrawn.")
        form, told = WithdrawalForm(posted(request)), {"lede": lede, "done": _("Everybody can read it now.")}
        return self._ask(request, item, "restore", form, _("Publish “%(name)s” again?"), _("Publish again"), **told)

    def _ask_of_erasure(self, request: Any, item: Any, form: RefusableForm) -> list[Any]:
        """Give a form the tick that erases, for whoever may choose; else return what is erased whatever they want."""
        losses = list(self.workflow.list_warnings(item, "erase")) if hasattr(self.workflow, "erased") else []
        if not self.workflow.offers_keeping(request.actor, item):
            return losses
        label = _("Also erase it for ever: it has a wrong file or personal data")
        said = " ".join(map(str, [_("If you tick this box:"), *losses, _("It can never be published again.")]))
        form.fields["erase"] = forms.BooleanField(label=label, help_text=said, required=False)
        return []

    def _erase(self, request: Any, item: Any) -> HttpResponse:
        require(self.workflow.can_erase(request.actor, item))
        told = {"lede": _("It can never be published again."), "is_danger": True, "done": _("It was erased for ever.")}
        form, question = RefusableForm(posted(request)), _("Erase “%(name)s” for ever?")
        return self._ask(request, item, "erase", form, question, _("Yes, erase it for ever"), **told)

    def _ask(
        self, request: Any, item: Any, step: str, form: RefusableForm, question: str, button: str, **more: Any
    ) -> HttpResponse:
        action, warnings = partial(getattr(self.workflow, step), item=item), self._warn(item, step)
        warnings += [Link(one, "") for one in more.pop("losses", ())]
        told = {"title": question % {"name": item}, "button": button, "warnings": warnings, "back": link_to(item)}
        return answer_form(request, form, action, **{**told, **more, **self.words(item, step)})

    def _warn(self, item: Any, step: str) -> list[Link]:
        said = list(self.workflow.list_warnings(item, step))
        if step == "publish" and not self.workflow.withdrawn:
            said.append(_("Once it is public, it cannot be withdrawn."))
        return [one if isinstance(one, Link) else Link(one, "") for one in said]


def link_to(item: Any) -> Link:
    """Return the way back to the page of a thing."""
    return Link(item, item.get_absolute_url())
