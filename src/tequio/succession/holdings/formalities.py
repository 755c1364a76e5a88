"""Letters: those that an institution had yet to deal with, one by one, and all the others as one file."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.formalities.correspondence import queries
from tequio.formalities.correspondence.actions import pass_on_letters
from tequio.formalities.correspondence.models import Letter, Routing
from tequio.people.models import Institution
from tequio.people.queries import institution_and_merged
from tequio.succession.holdings.inherited import bequeath
from tequio.succession.holdings.kind import Item, Kind, Passing


def _find_waiting(institution: Institution, _day: date) -> Iterator[Item]:
    found = queries.waiting_routings().filter(queries.match_holder(institution_and_merged(institution.pk)))
    for one in found.select_related("letter__jurisdiction"):
        title, url = queries.title_letter(one.letter), one.letter.get_absolute_url()
        yield Item(one.public_id, title, url, is_public=False, thing={"routings": [one.pk]})


def _find_file(institution: Institution, _day: date) -> Iterator[Item]:
    own = queries.match_holder(institution_and_merged(institution.pk))
    letters = Letter.objects.filter(own).values_list("pk", flat=True)
    past = Routing.objects.filter(own).exclude(pk__in=queries.waiting_routings()).values_list("pk", flat=True)
    if count := Letter.objects.filter(Q(pk__in=letters) | Q(pk__in=past.values("letter"))).count():
        title = _("The letters that it registered, wrote or dealt with: %(count)s") % {"count": count}
        url = reverse("formalities:register", args=[institution.jurisdiction.slug])
        yield Item("all", title, url, is_public=False, thing={"letters": letters, "routings": past})


def _pass_letters(item: Item, passing: Passing) -> None:
    pass_on_letters(**item.thing, **bequeath(passing))


KINDS = (
    Kind(
        "referred-letters",
        _("Letters referred to it"),
        _find_waiting,
        _pass_letters,
        note=_(
            "They go on the successor's to-do list with their instruction and deadline. The coordination sees them too."
        ),
    ),
    Kind(
        "letters",
        _("Its file of letters"),
        _find_file,
        _pass_letters,
        note=_("The successor reads and keeps them, also private ones and drafts. Nobody else uses its folios."),
    ),
)
