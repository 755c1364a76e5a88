"""A draft with something different in every field, as if a document had said it; and what tests of it share."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from tequio.kit.actor import SYSTEM
from tequio.people.actions import create_jurisdiction
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import rewrite
from tequio.planreader import draft as reader
from tequio.planreader.findings import Finding
from tequio.planreader.quotes import Coded, Contact, Day, NotApplicable, Number, Place, Quote
from tequio.plans import actions, queries
from tequio.plans.actions._building import build_commitment
from tequio.plans.models import Commitment, FormRules
from tequio.plans.tests import worlds

HERE, THERE = Place(1, 1), Place(2, 2)
MARCH, JUNE = date(2023, 3, 1), date(2023, 6, 1)
TEXTS = ("problem", "situation", "vulnerability", "action", "contribution", "vision", "verification", "goal")


def quote(text):
    return Quote(text, HERE)


def coded(text, code=None):
    return Coded(text, HERE, code=code)


def figure(text):
    return Number(text, HERE, number=Decimal(text.split()[0]))


_SPAN = tuple(Day("", HERE, on=one, precision="month") for one in (MARCH, JUNE))
_CONTACTS = (Contact("pozos@example.org", HERE, kind="email"), Contact("[nombre]", HERE, is_placeholder=True))
_PERSON = reader.DraftPerson(quote("Jefatura"), _CONTACTS)
_CULTURE = reader.DraftResponsible(quote("Secretaría de Cultura"), quote("Museos"), (), HERE, quote("a"))
_MEANS = (reader.DraftMeans(quote("Acta"), "minutes"),)
_LEAVES = (
    reader.DraftMilestone(
        quote("1"),
        quote("Medir"),
        *_SPAN,
        _MEANS,
        (_CULTURE,),
        coded("Hecho", "completed"),
        HERE,
        figure("12"),
        quote("pozos"),
    ),
    reader.DraftMilestone(None, quote("Contar"), None, None, (), (), coded("No", "not-started"), THERE),
)
_ACTIVITY = reader.DraftActivity(quote("4.1"), quote("Visitar"), quote("Conocer"), _MEANS, HERE, (quote("norte"),))
DRAFT = reader.DraftCommitment(
    template="form-21",
    place=HERE,
    number=quote("7"),
    title=quote("Agua"),
    aliases=(quote("Pozos"), quote("Pozos")),
    start=_SPAN[0],
    end=_SPAN[1],
    **{name: quote(f"({name})") for name in TEXTS},
    gender_impact=quote("(gender)"),
    ogp_relevance=quote("(relevance)"),
    executive_summary=quote("(summary)"),
    additional_information=quote("(additional)"),
    parties=(
        reader.DraftParty(
            "government",
            quote("Agua Potable"),
            quote("Redes"),
            coded("Estatal"),
            _PERSON,
            coded("Líder", "lead"),
            HERE,
            "AP",
        ),
    ),
    other_actors=(reader.DraftActor(coded("Privado"), quote("Pipas")),),
    not_applicable=(NotApplicable("No", HERE, field="nongovernment"),),
    baselines=(
        reader.DraftBaseline(
            quote("Fugas"),
            figure("27 de 32"),
            "lugar",
            figure("32"),
            quote("estados"),
            quote("2021"),
            quote("Censo"),
            figure("16 medio"),
            "lower-is-better",
        ),
    ),
    goals=(reader.DraftGoal(6, quote("Limpia")), reader.DraftGoal(16, quote("Paz"))),
    targets=(reader.DraftTarget("16.6", quote("Cuentas")),),
    vulnerable_groups=(coded("personas adultas mayores"),),
    resources=(
        reader.DraftResource("time", quote("Plazo"), months=4),
        reader.DraftResource("staff", quote("Brigada"), quote("personas"), 3),
    ),
    resources_assured=coded("Sí", "yes"),
    plan_citations=(
        reader.DraftPlanCitation(quote("Plan"), quote("Cuidar"), "2022-2027", quote("Eje"), "3.1", _SPAN[0]),
    ),
    law_citations=(reader.DraftLawCitation(quote("Ley"), quote("Informar"), "9", "II"),),
    risks=(reader.DraftRisk(quote("a"), quote("Sequía"), "goal-and-purpose"),),
    aspects=(reader.DraftPoint(quote("1"), quote("Mapa")),),
    proposals=(reader.DraftPoint(quote("2"), quote("Avisos")),),
    channels=(reader.DraftChannel("x", quote("Cortes"), quote("@agua"), quote("https://example.org/x")),),
    objectives=(
        reader.DraftObjective(
            "short", quote("Saber"), _SPAN[1], HERE, (reader.DraftGroup(quote("Campo"), _LEAVES[:1]),)
        ),
        reader.DraftObjective("long", quote("Ahorrar"), Day("al final", HERE), HERE),
        reader.DraftObjective("", None, None, HERE, (reader.DraftGroup(None, _LEAVES[1:]),)),
    ),
    key_actions=(
        reader.DraftKeyAction(
            4,
            quote("Reparar"),
            figure("100"),
            (_CULTURE,),
            quote("Tapar"),
            reader.DraftIndicator(quote("Tomas"), is_numeric=True),
            _MEANS,
            *_SPAN,
            (_ACTIVITY,),
            HERE,
        ),
    ),
)


@kept
def with_full(at):
    """The world of drafts, lenient; its `full` draft has three `leaves`, and names the unlisted `water` and `head`."""
    world = worlds.drafts(at)
    FormRules.objects.all().delete()
    world.by = {"actor": world.coordination, "at": at}
    world.elsewhere = create_jurisdiction(name="Sonora", slug="sonora", level="state", actor=SYSTEM, at=at)
    world.far_plan = world.elsewhere.plans.create(name="Ajeno", start=MARCH, end=JUNE)
    full = build_commitment(DRAFT, [Finding("milestone-similar", THERE, also=(HERE,))], plan=world.plan, **world.by)
    leaves, on = list(full.milestones.all()), world.by | {"commitment": full, "revision": None}
    party = {"jurisdiction": world.elsewhere, "milestones": leaves[:2], "minimum": 1, "note": "Pipas"}
    ally = {
        "role": "ally",
        "name": "Ojo",
        "institution": world.institutions.monitoring,
        "milestones": leaves,
        "minimum": 1,
    }
    actions.save_shares(rows=[party, ally], **on)
    actions.save_roadmap(rows=[{"title": "Oír", "start": MARCH, "end": MARCH}, {"title": "Foro", "depth": 1}], **on)
    actions.save_deliverables(
        rows=[{"step": "Uno", "title": "Lista", "url": "https://example.org/l", "milestone": leaves[1]}], **on
    )
    world.full = Commitment.objects.get(pk=full.pk)
    world.leaves, world.head = leaves, full.parties.get(section="government").posts.get()
    world.water = world.head.institution
    return world


def show(commitment):
    """Mark a commitment and its plan as published, with no version and no fact."""
    rewrite(commitment.plan, state="published")
    return rewrite(commitment, state="published")


def whole(commitment):
    """Return a commitment with all that its form shows."""
    return queries.with_sheet(Commitment.objects.filter(pk=commitment.pk)).get()


def cells(rows):
    """Write each of some rows, lists or mappings, as one line."""
    return ["|".join(map(str, row.values() if isinstance(row, dict) else row)) for row in rows]
