"""What this room says in the pages of others."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.consultations.cocreation.policies import can_consolidate_tables
from tequio.consultations.cocreation.queries import documents_begun
from tequio.contributions import queries as contributed
from tequio.drafting import policies, queries
from tequio.drafting.exchange import slots as exchange
from tequio.drafting.exercises.queries import offer_exercises
from tequio.drafting.groups import slots as groups
from tequio.drafting.lists import DOCUMENTS
from tequio.drafting.margins import slots as margins
from tequio.files import queries as files
from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.duty import Duty
from tequio.kit.part import Part, leads_on, parts
from tequio.kit.proactive import guide_exercises
from tequio.people import queries as people
from tequio.people.queries import Ability, Officer
from tequio.record import queries as record
from tequio.web.ways import Link

PART = Part(
    "drafting",
    DOCUMENTS.title,
    _("Write guides and guidelines in public, draft after draft, and answer what people say of each paragraph."),
    (DOCUMENTS.route,),
    lambda place: place.documents.exists(),
)
ABILITY = Ability(_("Begin documents, set their phases and make them final"), policies.can_keep_documents, PART.code)


def fill() -> None:
    """Speak in the slots of the rooms below."""
    parts.add(lambda: [PART])
    finding.sources.add(queries.findable_documents)
    dictionaries.add(lambda: DOCUMENTS.fields)
    open_tables.add(lambda: [DOCUMENTS.open_table(part=PART.code)])
    people.abilities.add(lambda: [ABILITY])
    people.duties.add_if_used(list_duties)
    record.resolvers.add(queries.resolve_urns)
    contributed.responsible.add(queries.find_authors)
    files.illustrated.add(queries.find_illustrated)
    gatherings.panels.add(list_consolidated)
    guide_exercises.add(offer_exercises)
    margins.fill()
    groups.fill()
    exchange.fill()


def list_duties(officer: Officer, at: datetime) -> Sequence[Duty]:
    """Lead authors to what has no public draft yet, and the coordination to what takes comments past its last day."""
    found, unfinished = [], Q(published_at=None) | Q(closes_on__isnull=False) | Q(is_blank=True)
    for one in queries.authored_documents(officer).filter(unfinished):
        if not one.is_public:
            what, verb = _("Write its first draft"), "write"
        elif one.is_blank:
            what, verb = _("Its draft was withdrawn: publish another"), "write"
        elif policies.can_change_phase(officer, one) and policies.can_end_phase(one, on=one.jurisdiction.day_of(at)):
            what, verb = _("Its time for comments is over: answer them, and close it"), "close"
        else:
            continue
        url = one.address("workbench")
        found.append(Duty(f"{one.urn}:{verb}", str(_("Documents")), what, url, about=one.title, step=_("Work on it")))
    return found


def list_consolidated(gathering: Gathering, actor: Actor, at: datetime) -> gatherings.Panel | None:
    """Name on a gathering's page the documents that were begun with its tables, and offer to begin one."""
    del at
    url = gathering.address("drafting:from_tables")
    if not (gathering.is_public and leads_on(url)):
        return None
    found = queries.documents_for(actor, gathering.jurisdiction).filter(public_id__in=documents_begun(gathering))
    links = [Link(one.title, one.get_absolute_url() if one.is_public else one.address("workbench")) for one in found]
    told = {"documents": links, "url": url, "may_begin": can_consolidate_tables(actor, gathering)}
    return gatherings.Panel(70, "drafting/_of_gathering.html", told) if links or told["may_begin"] else None
