"""The demo: an invented town and the real plans of Nuevo León, Guanajuato and México, told through people's actions.

The plans are one transaction, and all that happens to them another: a run tells whichever is missing. The real plans
come from their published documents, in our own words. Delays and disputes happen only in the town.
"""

from __future__ import annotations

import json
import os
import secrets
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from django.conf import settings
from django.contrib.auth.hashers import get_hasher
from django.db import transaction
from django.utils.translation import gettext as _

from tequio.catalogue.models import Dataset
from tequio.config.dating import fill_dates, list_holidays
from tequio.config.living import TELLERS, Living, enact_story_line, read_day
from tequio.config.telling import read_dates, teller_of
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import find_day, now
from tequio.kit.part import every_part
from tequio.people import actions as people
from tequio.people import queries as people_queries
from tequio.people.models import Institution, Jurisdiction, Tenure
from tequio.people.queries import Officer
from tequio.plans import actions as plans
from tequio.plans.models import ActionPlan
from tequio.portal import cli as search
from tequio.portal.vocab import DEMO_TOWN as TOWN
from tequio.record import queries as record

Progress = Callable[[str, int, int], None]
BORN = datetime(2019, 11, 4, 16, tzinfo=UTC)
FOUNDED = {
    "nl": datetime(2022, 12, 5, 16, tzinfo=UTC),
    "gto": datetime(2020, 1, 18, 16, 30, tzinfo=UTC),
    "mx": BORN,
}
TOWN_AGE, TOWN_ZONE = timedelta(days=310), "America/Mexico_City"


@dataclass(frozen=True)
class Login:
    """An account of the demo, as printed."""

    place: str
    role: str
    email: str
    password: str


# place, key in the story, e-mail, role code, institution, how the office is called
PEOPLE = (
    *(
        (TOWN, key, f"{mailbox}@{TOWN}.example", role, f"{body} Villa Ejemplo", title)
        for key, mailbox, role, body, title in (
            ("coordination", "coordinacion", "coordination", "Oficina de Gobierno Abierto de", "Coordinación"),
            ("works", "obras", "liaison", "Dirección de Obras de", "Enlace de Obras"),
            ("water", "agua", "liaison", "Sistema de Agua de", "Enlace de Agua"),
            ("treasury", "tesoreria", "liaison", "Tesorería de", "Enlace de Tesorería"),
            ("lighting", "alumbrado", "liaison", "Dirección de Alumbrado de", "Enlace de Alumbrado"),
            ("society", "sociedad", "civil-society", "Vecinas por", "Representación de sociedad civil"),
            ("monitoring", "monitoreo", "monitoring-body", "Observatorio Ciudadano de", "Órgano de monitoreo"),
            ("legal", "juridico", "legal", "Consejería Jurídica de", "Área jurídica"),
        )
    ),
    (
        "nl",
        "coordination",
        "coordinacion@nl.example",
        "coordination",
        "Coordinación de Gobierno Abierto",
        "Coordinación",
    ),
    ("nl", "culture", "cultura@nl.example", "liaison", "Secretaría de Cultura", "Enlace de Cultura"),
    (
        "nl",
        "participation",
        "participacion@nl.example",
        "liaison",
        "Secretaría de Participación Ciudadana",
        "Enlace de Participación Ciudadana",
    ),
    ("nl", "monterrey", "monterrey@nl.example", "liaison", "Municipio de Monterrey", "Enlace de Monterrey"),
    ("nl", "society", "sociedad@nl.example", "civil-society", "Hagámoslo Bien", "Representación de sociedad civil"),
    ("nl", "monitoring", "monitoreo@nl.example", "monitoring-body", "Cómo Vamos Nuevo León", "Órgano de monitoreo"),
    ("nl", "legal", "juridico@nl.example", "legal", "Secretaría de Administración", "Área jurídica de muestra"),
    (
        "mx",
        "coordination",
        "coordinacion@mx.example",
        "coordination",
        "Secretaría de la Función Pública",
        "Coordinación",
    ),
    (
        "mx",
        "inai",
        "enlace@mx.example",
        "liaison",
        "Instituto Nacional de Transparencia, Acceso a la Información y Protección de Datos Personales",
        "Enlace del INAI",
    ),
    (
        "gto",
        "coordination",
        "coordinacion@gto.example",
        "coordination",
        "Instituto de Acceso a la Información Pública para el Estado de Guanajuato",
        "Coordinación",
    ),
    ("gto", "leon", "leon@gto.example", "liaison", "Municipio de León", "Enlace de León"),
    (
        "gto",
        "judiciary",
        "judicial@gto.example",
        "liaison",
        "Poder Judicial del Estado de Guanajuato",
        "Enlace del Poder Judicial",
    ),
    (
        "gto",
        "congress",
        "congreso@gto.example",
        "liaison",
        "Poder Legislativo del Estado de Guanajuato",
        "Enlace del Congreso",
    ),
    ("gto", "university", "universidad@gto.example", "liaison", "Universidad de Guanajuato", "Enlace de la UG"),
)
CITIZEN = "ciudadania@nl.example"
CITIZENS = {TOWN: f"ciudadania@{TOWN}.example", "nl": CITIZEN}
COORDINATORS = {row[0]: row[4] for row in PEOPLE if row[1] == "coordination"}


def load_demo(progress: Progress) -> list[Login]:
    """Tell the demo if it is not there yet, and return one login per role.

    `progress` is told the stage, how much is done and how much there is.
    """
    load_plans(progress)
    if is_unfinished():
        with transaction.atomic(), _hash_quickly():
            _tell_stories(progress)
            search.catch_up()
    passwords = _demo_passwords()
    names = {row[2]: (row[0], row[5]) for row in PEOPLE}
    names |= {email: (place, "Ciudadanía") for place, email in CITIZENS.items()}
    # Whose institution ended in the story goes by the office that they got afterwards.
    moved = Tenure.objects.filter(office__institution__ended_on__isnull=False, user__email__in=names).values("user")
    held = Tenure.objects.filter(user__in=moved, cut_on=None).order_by("pk")
    titles = dict(held.values_list("user__email", "office__title"))
    return [
        Login(names[email][0], titles.get(email, names[email][1]), email, word) for email, word in passwords.items()
    ]


def load_plans(progress: Progress) -> None:
    """Found the site and publish its plans, unless there is a site."""
    if record.is_installed():
        return
    try:
        with transaction.atomic(), _hash_quickly():
            _tell_plans(_demo_passwords(), progress)
            search.catch_up()
    except BaseException:
        record.forget_site()
        raise


def is_unfinished() -> bool:
    """Tell whether the demo lacks what happens to its plans, which brings the first dataset."""
    return not record.is_installed() or (record.site() == "demo" and not Dataset.objects.exists())


def locate_start() -> str:
    """Return the path of the invented town; nothing in an older demo, which has none."""
    return f"/{TOWN}/" if Jurisdiction.objects.filter(slug=TOWN).exists() else ""


def fill_catalogue(count: int, progress: Progress) -> None:
    """Give Nuevo León so many invented datasets besides those of its story; those that it has already count."""
    plan = ActionPlan.objects.filter(jurisdiction__slug="nl").earliest("pk")
    with transaction.atomic():
        TELLERS["many_datasets"](plan, {"count": count, "progress": progress}, {"actor": SYSTEM, "at": now()})


@contextmanager
def _hash_quickly() -> Iterator[None]:
    """Spend no time on passwords that are random and printed. Django hashes each in full when it is first used."""
    hasher: Any = get_hasher()
    hasher.iterations = 1_000
    try:
        yield
    finally:
        del hasher.iterations


def _demo_passwords() -> dict[str, str]:
    """Return the passwords made at the first run; only the owner of the installation may read the file."""
    kept = Path(settings.HOME) / "demo-passwords.json"
    if kept.exists() and record.is_installed():
        known: dict[str, str] = json.loads(kept.read_text(encoding="utf-8"))
        return known
    made = {email: secrets.token_urlsafe(12) for email in [CITIZENS[TOWN], *(row[2] for row in PEOPLE), CITIZEN]}
    kept.parent.mkdir(parents=True, exist_ok=True)
    handle = os.open(kept, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    with os.fdopen(handle, "w", encoding="utf-8") as file:
        json.dump(made, file)
    return made


def read_stories() -> list[dict[str, Any]]:
    """Read the plans kept in demo/, in the source tree or inside an installed package.

    A room adds lines to the story of a plan in a folder of its own, in a file of the same name.
    """
    package = Path(__file__).resolve().parent.parent
    folder = next(path for path in (package / "demo", package.parent.parent / "demo") if path.is_dir())
    found = []
    for path in sorted(folder.glob("*.json")):
        story = json.loads(path.read_text(encoding="utf-8"))
        for more in sorted(folder.glob(f"*/{path.name}")):
            story["story"] += json.loads(more.read_text(encoding="utf-8"))
        found.append(story)
    return found


def _tell_plans(passwords: Mapping[str, str], progress: Progress) -> None:
    today = find_day(now(), TOWN_ZONE)
    told = [fill_dates(story, today) for story in read_stories()]
    done, total = 0, sum(len(story["commitments"]) for story in told)
    founded = FOUNDED | {TOWN: datetime.combine(today - TOWN_AGE, BORN.timetz())}
    coordination = _found_places(passwords)
    if any(story["jurisdiction"] == TOWN for story in told):
        coordination[TOWN] = _found_town(passwords, founded[TOWN])
    plans.load_reference(actor=SYSTEM, at=BORN)
    for story in told:
        place = Jurisdiction.objects.get(slug=story["jurisdiction"])
        at = founded[place.slug]
        chief = coordination[place.slug]
        _add_people(place, story, passwords, chief, at)
        plan = plans.open_plan(jurisdiction=place, values=read_dates(story["plan"]), actor=chief, at=at)
        plan = plans.publish_plan(plan=plan, actor=chief, at=at)
        for told_commitment in story["commitments"]:
            commitment = teller_of(plan, told_commitment, chief, at).write_commitment()
            done += 1
            progress(_("Plans") + f": {commitment.title}", done, total)
        # A real plan must not read as late while the rest is built. Told again in its turn, the line changes nothing.
        if closings := [line for line in story["story"] if line[2] == "reporting_closed"]:
            enact_story_line(closings[0], Living(plan, [], {"coordination": chief}))


def _tell_stories(progress: Progress) -> None:
    first = {plan.jurisdiction.slug: plan for plan in ActionPlan.objects.order_by("-pk")}
    told = [story for story in read_stories() if story["jurisdiction"] in first]  # an older demo has no town
    if TOWN in first:  # a build that is taken up on another day keeps the days of its plan
        founded = Tenure.objects.filter(office__institution__jurisdiction__slug=TOWN).earliest("pk").starts_on
        told = [fill_dates(story, founded + TOWN_AGE) for story in told]
    done, total = 0, sum(len(story["story"]) for story in told)
    for story in told:
        plan = first[story["jurisdiction"]]
        place = plan.jurisdiction
        people_of = {row[1]: _find_officer(row[2]) for row in PEOPLE if row[0] == place.slug}
        living = Living(plan, list(plan.commitments.order_by("pk")), people_of)
        # Each thing in its order: a period closes on what was true that day.
        for line in sorted(story["story"], key=lambda line: read_day(line[0])):
            enact_story_line(line, living)
            done += 1
            progress(f"{place.name}: {line[0]}", done, total)


def _find_officer(email: str) -> Officer:
    tenure = Tenure.objects.filter(user__email=email).earliest("pk")
    return Officer(tenure.user, tenure.office)


def _found_places(passwords: Mapping[str, str]) -> dict[str, Officer]:
    """Found the site, its two places and their coordinations."""
    national = people.install(
        site="demo",
        name="México",
        slug="mx",
        level="country",
        time_zone="America/Mexico_City",
        institution=COORDINATORS["mx"],
        email="coordinacion@mx.example",
        password=passwords["coordinacion@mx.example"],
        actor=SYSTEM,
        at=BORN,
    )
    mexico = Jurisdiction.objects.get(slug="mx")
    state = people.create_jurisdiction(
        name="Nuevo León",
        slug="nl",
        level="state",
        time_zone="America/Monterrey",
        parent=mexico,
        actor=SYSTEM,
        at=FOUNDED["nl"],
    )
    chief = _add_coordination(state, passwords, FOUNDED["nl"])
    for name, slug in (("Monterrey", "monterrey"), ("San Pedro Garza García", "san-pedro")):
        people.create_jurisdiction(
            name=name,
            slug=slug,
            level="municipality",
            time_zone="America/Monterrey",
            parent=state,
            actor=SYSTEM,
            at=FOUNDED["nl"],
        )
    people.open_account(email=CITIZEN, password=passwords[CITIZEN], actor=SYSTEM, at=FOUNDED["nl"])
    other = people.create_jurisdiction(
        name="Guanajuato",
        slug="gto",
        level="state",
        time_zone="America/Mexico_City",
        parent=mexico,
        actor=SYSTEM,
        at=FOUNDED["gto"],
    )
    return {"mx": national, "nl": chief, "gto": _add_coordination(other, passwords, FOUNDED["gto"])}


def _found_town(passwords: Mapping[str, str], at: datetime) -> Officer:
    """Found the invented town, in no state, with every part of the site and with days off."""
    name, mexico = "Villa Ejemplo (municipio ficticio)", Jurisdiction.objects.get(slug="mx")
    town = people.create_jurisdiction(
        name=name, slug=TOWN, level="municipality", time_zone=TOWN_ZONE, parent=mexico, actor=SYSTEM, at=at
    )
    chief = _add_coordination(town, passwords, at)
    people.choose_parts(jurisdiction=town, used=[one.code for one in every_part()], actor=chief, at=at)
    kept = ("name", "time_zone", "working_days", "reviewers", "reviewers_of_coordination", "retention_days")
    rules = {one: getattr(town, one) for one in kept}
    people.change_jurisdiction(
        jurisdiction=town, holidays=list_holidays(at.date() + TOWN_AGE), **rules, actor=chief, at=at
    )
    people.open_account(email=CITIZENS[TOWN], password=passwords[CITIZENS[TOWN]], actor=SYSTEM, at=at)
    return chief


def _add_coordination(place: Jurisdiction, passwords: Mapping[str, str], at: datetime) -> Officer:
    """Add the institution that coordinates a place, and its first office."""
    row = next(one for one in PEOPLE if one[:2] == (place.slug, "coordination"))
    sector, branch = ("oversight", "autonomous") if place.slug == "gto" else ("government", "")
    body = people.add_institution(jurisdiction=place, name=row[4], sector=sector, branch=branch, actor=SYSTEM, at=at)
    return _add_officer(body, row, passwords, SYSTEM, at)


def _add_people(
    place: Jurisdiction, story: Mapping[str, Any], passwords: Mapping[str, str], chief: Officer, at: datetime
) -> None:
    """Add the institutions of a plan and whoever acts for them."""
    for name, short, sector in story["institutions"]:
        if people_queries.institution_called(place, name) is None:
            branch = "autonomous" if sector == "oversight" else ""  # as all were before 2025
            people.add_institution(
                jurisdiction=place, name=name, short_name=short, sector=sector, branch=branch, actor=chief, at=at
            )
    for row in PEOPLE:
        if row[0] == place.slug and row[1] != "coordination":
            body = Institution.objects.listed().get(jurisdiction=place, name=row[4])
            _add_officer(body, row, passwords, chief, at)


def _add_officer(
    body: Institution, row: Sequence[str], passwords: Mapping[str, str], actor: Any, at: datetime
) -> Officer:
    account = people.open_account(email=row[2], password=passwords[row[2]], actor=SYSTEM, at=at)
    tenure = people.grant_office(user=account, institution=body, role=row[3], title=row[5], actor=actor, at=at)
    return Officer(account, tenure.office)
