"""How the demo tells an observatory: what looks at made-up sites would have found, and a made-up workbook."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from io import BytesIO
from typing import Any

from django.utils.text import slugify

from tequio.kit.actor import SYSTEM
from tequio.observatory.country.tally import renew_tally
from tequio.observatory.history.intake import import_table
from tequio.observatory.sites.actions import add_site, keep_survey, retire_site
from tequio.plans.models import ActionPlan
from tequio.replay.abstract import Row
from tequio.replay.survey import Survey, describe_finding, report_trouble
from tequio.tlog.finding import false

_FORKED = "What the log shows now does not continue the history of size %(before)s that was verified."
_LAST_STEP = {"claimed": "claim", "open": "in-progress", "late": "stuck", "failed": "incomplete"}


def _make_key(kind: str, *names: str) -> str:
    return f"urn:tequio:demo:{kind}:{slugify(' '.join(names))}"


def _write_commitment(town: str, line: str, told: Mapping[str, Any], today: date) -> Row:
    """Read a line such as "agua late 40": which promise, its fate, and its days of delay."""
    word, fate, *late = line.split()
    (title, goals, area), days = told["promises"][word], sum(map(int, late))
    end = today + timedelta(120 if fate == "open" else -(days or 200))
    steps = [
        {"key": name, "title": name, "status": status, "ends_on": str(end - timedelta(before))}
        for name, status, before in zip(
            told["steps"], ("finished", "finished", _LAST_STEP.get(fate, "finished")), (260, 140, 0), strict=True
        )
    ]
    return {
        "key": _make_key("commitment", town, word),
        "place": _make_key("jurisdiction", town),
        "title": title,
        **told["each"],
        "year": today.year - 2,
        "goals": goals,
        "areas": [area],
        "fate": fate,
        "promised_on": str(end),
        "days_late": days,
        "steps": steps,
        "is_proven": True,
    }


def _write_copy(towns: Mapping[str, Sequence[str]], told: Mapping[str, Any], today: date) -> dict[str, list[Row]]:
    keys = {town: _make_key("jurisdiction", town) for town in towns}
    return {
        "places": [{"key": key, "name": town, "level": "municipality"} for town, key in keys.items()],
        "commitments": [_write_commitment(town, line, told, today) for town in towns for line in towns[town]],
        "ties": [
            {"key": title, "place": keys[town], "title": title, "relation": relation}
            | {"target_key": _make_key("commitment", *target)}
            for town, title, relation, *target in told["ties"]
            if town in keys
        ],
        "datasets": [
            {"key": title, "place": keys[town], "title": title, "updated_on": str(today - timedelta(20))}
            for town, title in told["datasets"]
            if town in keys
        ],
    }


def tell_sites(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Add some sites, read each, and let happen to it what its story says `then`."""
    place, at = plan.jurisdiction, who["at"]
    for one in told["sites"]:
        address, then = f"https://{slugify(one['name'])}.example", one.get("then", "")
        site = add_site(place=place, address=address, name=one["name"], state_key=one["state"], **who)
        moved_at = (at - timedelta(190 if then == "still" else 6)).isoformat()
        copy = _write_copy(one["towns"], told, place.day_of(at))
        looks = [Survey(is_whole=True, moved_at=moved_at, copy=copy)] if one["towns"] else []
        if then == "otherwise":
            looks.append(Survey(findings=[describe_finding(false("history-otherwise", _FORKED, before=212))]))
        elif then in ("silent", "slow", "no-log"):
            looks += [report_trouble(then)] * 2
        for hour, survey in enumerate(looks):
            keep_survey(site=site, survey=survey, actor=SYSTEM, at=at + timedelta(hours=hour))
        if "retired" in one:
            retire_site(site=site, reason=one["retired"], **who)
    renew_tally(place.pk, at)


def tell_history(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Import a table of past commitments, and publish it."""
    place, file = plan.jurisdiction, BytesIO("\n".join(told["lines"]).encode())
    named = {name: told[name] for name in ("name", "credit", "address")}
    import_table(jurisdiction=place, file=file, dated_on=place.day_of(who["at"]), **named, **who)


TELLERS = {"observed_sites": tell_sites, "observed_history": tell_history}
