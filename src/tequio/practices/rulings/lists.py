"""The public list of rulings."""

from __future__ import annotations

from datetime import date
from operator import attrgetter
from typing import Any

from django.utils.translation import gettext_lazy as _

from tequio.practices.bank.models import name_award
from tequio.practices.juries.vocab import Amendment
from tequio.practices.rulings import queries
from tequio.practices.rulings.models import Ruling
from tequio.web.lists import API, DATA, FILES, PAGE, Column, ForPrograms, Order, PublicList, Urn, Where
from tequio.web.ways import Way


def _text_column(name: str, heading: Any, type: Any, where: Where = API) -> Column:
    return Column(name, heading, type, lambda one: one.document[name], where=where)


def _list_awards(ruling: Ruling) -> str:
    return "\n".join(
        f"{name_award(one['award'], one['prize'])}: {one['title']} ({one['folio']})" for one in ruling.results["awards"]
    )


def _say_result(ruling: Ruling) -> str:
    said = (f"{name_award(one['award'], one['prize'])}: {one['title']}." for one in ruling.results["awards"])
    amended = [str(Amendment.ADDENDUM.label)] if ruling.addenda else []
    return "\n".join([*(list(said) or [str(_("Declared void"))]), *amended])


RULINGS = PublicList(
    name="rulings",
    route="dictamenes",
    title=_("Rulings of juries"),
    lede=_("Which practices each jury recognised, with the ruling that its members signed."),
    empty=_("The results of each call will be here once its jury has signed them."),
    rows=queries.public_rulings,
    place="call__jurisdiction",
    columns=(
        Column("ruling", _("Permanent name"), Urn, attrgetter("urn"), where=FILES),
        Column("title", _("Call for practices"), value=attrgetter("call.title")),
        _text_column("call", _("Call that it ends (urn)"), str, DATA),
        _text_column("ruled_on", _("Day of the ruling"), date),
        Column("published_on", _("Day on which the results were published"), date),
        _text_column("is_void", _("Declared void"), bool, DATA),
        Column("awards", _("Recognised practices"), value=_list_awards, where=FILES),
        Column("result", _("Result"), value=_say_result, where=PAGE),
        _text_column("awards", _("Recognised practices"), list[dict[str, str | int | None]]),
        _text_column("ranking", _("Final order"), list[dict[str, str | int | None]]),
        Column(
            "act_sha256",
            _("SHA-256 of the PDF that was put to signature"),
            value=attrgetter("instrument.sha256"),
            where=DATA,
        ),
        Column("ceremony", _("Event of the ceremony"), where=DATA),
        Column("ceremony_on", _("Day of the ceremony"), date | None),
        Column("venue", _("Venue of the ceremony"), where=DATA),
        Column("addenda", _("Addenda to the ruling"), int, lambda one: len(one.addenda), where=FILES),
        Column(
            "addenda",
            _("Its addenda. The results of the last one hold, in place of those that were first signed"),
            list[dict[str, Any]],
            where=API,
        ),
    ),
    url=Ruling.get_absolute_url,
    searched=("call__title",),
    orders=(Order("", ("-published_on", "-pk")),),
    above=(Way(_("Calls for practices"), "practices:calls"),),
    programs=ForPrograms("ruling", "The final results of a call for practices."),
)
