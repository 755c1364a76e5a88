"""What the observed sites add to the standing world."""

from tequio.kit.actor import SYSTEM
from tequio.observatory.sites.actions import choosing
from tequio.observatory.sites.actions.keeping import keep_survey
from tequio.replay.survey import Survey, describe_finding
from tequio.tlog.finding import false

URL = "https://abierto.jalisco.example"


def write_copy(ends_on):
    place = {"key": "urn:tequio:jal:jurisdiction:1", "name": "Jalisco", "level": "state", "url": f"{URL}/jal/"}
    here = {"place": place["key"], "url": place["url"]}
    step = {
        "key": "urn:tequio:jal:milestone:1",
        "title": "Publicar el padrón",
        "status": "not-started",
        "ends_on": ends_on,
    }
    promise = {
        "key": "urn:tequio:jal:commitment:1",
        "title": "Contratos de obra a la vista",
        "goals": [16],
        "year": 2022,
    }
    promise |= {"areas": ["open-data"], "fate": "late", "days_late": 40, "is_proven": True, "steps": [step]}
    dataset = {"key": "urn:tequio:jal:dataset:1", "title": "Padrón de contratistas", "updated_on": "2023-01-31"}
    return {"places": [place], "commitments": [here | promise], "ties": [], "datasets": [here | dataset]}


def build(world, at):
    """Add a list, and a site that moved a date and then signed another history."""
    who = {"place": world.jurisdiction, "actor": world.coordination, "at": at}
    choosing.set_reading_rules(lists=["https://red.example/sitios.csv"], still_days=120, **who)
    site = world.observed_site = choosing.add_site(address=URL, name="Jalisco Abierto", **who)
    says = "What the log shows now does not continue the history of size %(before)s that was verified."
    forked = Survey(findings=[describe_finding(false("history-otherwise", says, before=12))], proof="dos historias")
    for survey in (Survey(copy=write_copy("2023-03-31")), Survey(copy=write_copy("2023-04-30")), forked):
        keep_survey(site=site, survey=survey, actor=SYSTEM, at=at)
    world.observed_fork = site.changes.latest("pk")
