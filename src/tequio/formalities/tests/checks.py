"""Short ways to ask what the database, the record and a view hold, and what they would hold if a row differed."""

from __future__ import annotations

import inspect
from collections.abc import Mapping
from contextlib import contextmanager
from datetime import UTC, datetime
from operator import attrgetter
from types import SimpleNamespace
from unittest.mock import patch

import pytest
from django.http import Http404, HttpResponse
from django.test import RequestFactory

from tequio.kit.policy import Denied
from tequio.people.tests.rows import put, reread
from tequio.record import queries as record

AT = datetime(2023, 6, 12, 15, tzinfo=UTC)  # nine on a Monday morning in Monterrey
TODAY = AT.date()


def what_if(ask, row, /, **values):
    """Return an answer as it would be if a row had other values."""
    before = {name: getattr(row, name) for name in values}
    put(row, **values)
    try:
        return ask()
    finally:
        put(row, **before)


def unless(ask, row, /, **values):
    """Assert that something holds, and that each of some values of a row, taken alone, undoes it."""
    assert ask(), "it does not hold to begin with"
    for name, value in values.items():
        assert not what_if(ask, row, **{name: value}), f"it still holds with {name}={value!r}"


def holds(thing, /, **expected):
    """Assert some keys of a mapping, or some attributes."""
    found = {name: thing[name] if isinstance(thing, Mapping) else getattr(thing, name) for name in expected}
    assert found == expected, {name: (one, expected[name]) for name, one in found.items() if one != expected[name]}


def saved(row, /, **expected):
    """Assert what the database has of a row."""
    holds(reread(row), **expected)


def stated(thing, name, /, **expected):
    """Assert the newest fact about a thing, by the last part of its name."""
    entry = record.entries_of(thing.urn).first()
    assert entry.type.endswith(f".{name}"), entry.type
    holds(entry.stated.data, **expected)


def traced(thing, name, /, **expected):
    """Assert the newest private trace about a thing."""
    trace = record.trail_of(thing.urn).first()
    assert trace.type.endswith(f".{name}"), trace.type
    holds(trace, **expected)


@contextmanager
def in_silence():
    """Expect neither a fact nor a trace."""
    before = record.feed().count(), record.newest_trace()
    yield
    assert (record.feed().count(), record.newest_trace()) == before, "something was stated"


def each(things, name):
    """Return one key or attribute of some things."""
    return [one[name] if isinstance(one, Mapping) else attrgetter(name)(one) for one in things]


def rows_of(listing, place):
    """Return what the file of a public list says of a place."""
    return list(listing.open_table().read(place, AT))


def offered(form, name):
    """Return the rows among which a field lets one choose."""
    return set(form.fields[name].queryset)


def request_of(actor, place, path="/"):
    """Return a request as the middleware leaves it."""
    request = RequestFactory().get(path)
    request.actor, request.user, request.jurisdiction = actor, actor.user, place
    return request


def shown(view, actor, place, *args, path="/"):
    """Return what a view hands to its page, without drawing that; None where it finds nothing."""
    context = {}

    def keep(_request, form, *_action, **told):
        context.update({"form": form} | told)
        return HttpResponse()

    with patch.multiple(view.__module__, create=True, page=keep, answer_form=keep):
        try:
            view(request_of(actor, place, path), *args)
        except Http404:
            return None
    return SimpleNamespace(**context)


def deny_all(module, actor, *, but=(), **things):
    """Assert that each action of a module is denied to an actor; what `things` does not name is empty."""
    for name, action in inspect.getmembers(module, inspect.isfunction):
        if action.__module__.startswith(module.__name__) and not name.startswith("_") and name not in but:
            needed = [one.name for one in inspect.signature(action).parameters.values() if one.default is one.empty]
            with pytest.raises(Denied):
                action(**{one: things.get(one, {}) for one in needed} | {"actor": actor, "at": AT})
