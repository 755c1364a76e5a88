"""The words of people and places (requirements R006, R088, R093, R185, R186; Popolo for Post)."""

from __future__ import annotations

from datetime import date, timedelta
from enum import StrEnum

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from tequio.kit.term import Term

# Ley General de Transparencia y Acceso a la Información Pública: in the Diario Oficial of 20 March 2025, in force the
# day after.
_LAW_DAY = date(2025, 3, 21)
_LAW = _("General law of transparency, published on 20 March 2025 and in force since the next day.")
GUARANTOR = Term(
    code="guarantor",
    before="organismo garante",
    after="autoridad garante",
    since=_LAW_DAY,
    source=_LAW,
    meaning=_(
        "Where you turn when you are denied public information. Under the old name it is an autonomous institute. "
        "Under the new one each branch of government has its own, often a part of itself."
    ),
    spellings=("organismo garante", "organo garante", "autoridad garante"),
    labels=(_("Oversight body for transparency"), pgettext_lazy("since 2025", "Oversight body for transparency")),
    is_local=True,
)
_NATIONAL_SYSTEM = Term(
    code="national-system",
    before="Sistema Nacional de Transparencia (SNT)",
    after="Sistema Nacional de Acceso a la Información Pública (SNAIP)",
    since=_LAW_DAY,
    source=_LAW,
    meaning=_("Where the overseers of transparency of the whole country agree on common rules."),
    spellings=(
        "sistema nacional de transparencia",
        "snt",
        "sistema nacional de acceso a la informacion publica",
        "sistema nacional de acceso a la informacion",
        "snaip",
    ),
)
TERMS = {one.code: one for one in (GUARANTOR, _NATIONAL_SYSTEM)}


class Level(models.TextChoices):
    """A jurisdiction's order of government."""

    COUNTRY = "country", _("Country")
    STATE = "state", pgettext_lazy("order of government", "State")
    MUNICIPALITY = "municipality", _("Municipality")


class Sector(models.TextChoices):
    """Where an institution stands (R093: one list for every table of participants)."""

    GOVERNMENT = "government", _("Government")
    AUTONOMOUS = "autonomous", _("Autonomous body")
    OVERSIGHT = "oversight", GUARANTOR.label
    CIVIL_SOCIETY = "civil-society", _("Civil society")
    ACADEMIA = "academia", _("Academia")
    PRIVATE = "private", _("Private sector")
    CITIZENS = "citizens", _("Citizens")
    STUDENTS = "students", _("Students")
    INTERNATIONAL = "international", _("International")
    MEDIA = "media", _("Media")


class Branch(models.TextChoices):
    """Which part of the state a public body belongs to (R092); empty for everybody else."""

    EXECUTIVE = "executive", _("Executive branch")
    LEGISLATIVE = "legislative", _("Legislative branch")
    JUDICIAL = "judicial", _("Judicial branch")
    AUTONOMOUS = "autonomous", _("Constitutionally autonomous body")
    MUNICIPAL = "municipal", _("Municipal government")


class LineKind(models.TextChoices):
    """How one institution stands to another. Only the first is a line of command."""

    BELONGS_TO = "belongs-to", _("belongs to")
    APPOINTED_BY = "appointed-by", _("has its head appointed by")
    WATCHES = "watches", _("watches")


class Reach(models.TextChoices):
    """How far the rule of the second person goes; each bars all that the one before it does."""

    INSTITUTION = "institution", _("Nobody reviews their own institution; any other may")
    SUCCESSION = "succession", _("Nobody reviews their own institution, nor one that it succeeded")
    DIRECT = "direct", _("Nobody reviews their own institution, one that it succeeded, or those above or below it")
    SAME_HEAD = (
        "same-head",
        _("Nobody reviews their own institution, one that it succeeded, or those above, below or under the same head"),
    )


SUCCEEDS = "succeeded-by"
LINE_SENTENCES = {
    LineKind.BELONGS_TO.value: _("%(one)s belongs to %(other)s."),
    LineKind.APPOINTED_BY.value: _("%(other)s appoints the head of %(one)s."),
    LineKind.WATCHES.value: _("%(one)s watches %(other)s."),
    SUCCEEDS: _("%(other)s succeeded %(one)s."),
}
CIRCLE = _("An institution would be under itself: %(lines)s First correct one of these in “Who watches whom”.")
LONGEST_SOURCE = 500


class ContactKind(models.TextChoices):
    """What a contact point is; every kind is private unless its holder publishes it."""

    NAME = "name", _("Name")
    EMAIL = "email", _("E-mail")
    PHONE = "phone", _("Telephone")


class Sex(models.TextChoices):
    """R093, C01: how participants are counted; nobody is asked to say it of themselves by name."""

    WOMEN = "women", _("Women")
    MEN = "men", _("Men")
    OTHER = "other", _("Another identity")
    UNSAID = "unsaid", _("Not said")


class PriorityGroup(models.TextChoices):
    """C02: groups in a situation of vulnerability; lists stay open to others, written as text."""

    OLDER = "older-persons", _("Older persons")
    INDIGENOUS = "indigenous-persons", _("Indigenous persons")
    PEOPLES = "indigenous-peoples-and-communities", _("Indigenous peoples and communities")
    DOMESTIC = "domestic-workers", _("Domestic workers")
    HIV = "people-living-with-hiv", _("People living with HIV")
    AFRO = "afro-descendant-people", _("Afro-descendant people")
    DISABILITIES = "people-with-disabilities", _("People with disabilities")
    CHILDREN = "children-and-adolescents", _("Children and adolescents")


class Trait(models.TextChoices):
    """C15: by what those who were heard are counted. Each but the groups is a column of `Profile`."""

    SECTOR = "sector", _("Sector")
    SEX = "sex", _("Sex")
    MUNICIPALITY = "municipality", _("Municipality")
    GROUPS = "groups", _("Vulnerable groups")


PASSWORD_HELP = _("Twelve characters or more; not one that many people use, nor like your e-mail.")
# How the fields of sensitive answers begin, and the box without which none is taken.
SENSITIVE, SENSITIVE_CONSENT = "sensitive_", "sensitive_consent"
BATCH_WAITS_FOR = timedelta(days=30)  # sensitive answers that are too few to count, for the next person
PROFILE = (Trait.SECTOR.value, Trait.SEX.value, Trait.MUNICIPALITY.value)
ELSEWHERE = "elsewhere"  # a municipality that no population lists
MOST_MUNICIPALITIES = 2500  # the country has fewer
MOST_POPULATION = 2_000_000_000


class Scope(models.TextChoices):
    """R091: how far an organisation works."""

    NATIONAL = "national", _("National")
    STATE = "state", pgettext_lazy("scope", "State")
    LOCAL = "local", _("Local")


class OrganisationState(models.TextChoices):
    """R091: where a registration stands on its way to the directory."""

    UNCONFIRMED = "unconfirmed", _("Waiting for its address to be confirmed")
    PENDING = "pending", _("Waiting for the coordination")
    PUBLISHED = "published", pgettext_lazy("organisation", "Published")
    RETURNED = "returned", _("Returned with a reason")
    WITHDRAWN = "withdrawn", pgettext_lazy("organisation", "Withdrawn")


class Interest(models.TextChoices):
    """R089: how an ally inside the administration looks at sharing data."""

    HIGH = "high", pgettext_lazy("interest", "High")
    MEDIUM = "medium", pgettext_lazy("interest", "Medium")
    LOW = "low", pgettext_lazy("interest", "Low")
    UNKNOWN = "unknown", _("Not known yet")


class Slip(models.TextChoices):
    """Why a network, an approach or a population is removed."""

    TWICE = "twice", _("It was entered twice")
    MISPLACED = "misplaced", _("It does not belong here")
    UNTRUE = "untrue", _("It was not true")


class OutreachResult(models.TextChoices):
    """R191: what came of approaching an organisation."""

    PLANNED = "planned", pgettext_lazy("organisation", "Planned")
    APPROACHED = "approached", _("Approached, no answer yet")
    INTERESTED = "interested", _("Interested")
    JOINED = "joined", _("Joined")
    DECLINED = "declined", pgettext_lazy("organisation", "Declined")


class LeaderChannel(models.TextChoices):
    """R090: how somebody of a neighbourhood agreed to be reached."""

    EMAIL = "email", _("E-mail")
    PHONE = "phone", _("Telephone")
    VISIT = "visit", _("Visit or meeting place")


class ConsentMeans(models.TextChoices):
    """R090: how a consent was given."""

    SIGNED = "signed", _("Signed on paper")
    MAIL = "mail", _("By e-mail")
    SPOKEN = "spoken", _("Spoken before a witness")
    FORM = "form", _("On a form of this site")


# Codes of the roles that the first installation knows. The list itself is data: table Role.
COORDINATION = "coordination"
LIAISON = "liaison"
CIVIL_SOCIETY = "civil-society"
MONITORING = "monitoring-body"
CITIZEN = "citizen"
FACILITATION = "facilitation"
LEGAL = "legal"

# The list that an installation starts with: code, Spanish, English, whether it acts for an authority.
DEFAULT_ROLES = (
    (COORDINATION, "Coordinación", "Coordination", True),
    (LIAISON, "Enlace", "Liaison", True),
    (CIVIL_SOCIETY, "Sociedad civil", "Civil society", False),
    (MONITORING, "Órgano de monitoreo", "Monitoring body", True),
    (CITIZEN, "Ciudadanía", "Citizen", False),
    (FACILITATION, "Facilitación", "Facilitation", True),
    (LEGAL, "Área jurídica", "Legal office", True),
)

# What each of them is for, as whoever chooses one reads it.
ROLE_PURPOSES = {
    COORDINATION: _("Runs the plan and this site: publishes, reviews evidence, invites people and sets the rules."),
    LIAISON: _("Reports on their institution's milestones, hands in the evidence and publishes its data."),
    CIVIL_SOCIETY: _("Follows the plan from outside the government: assesses commitments and can review evidence."),
    MONITORING: _("Oversees the plan, as a comptroller does: assesses commitments and can review evidence."),
    CITIZEN: _("Takes part in their own name, for example as a member of a body. Asking or commenting needs no role."),
    FACILITATION: _("Calls and runs sessions, events and workshops. Does not review evidence."),
    LEGAL: _("Decides what may be published during an electoral period, and publishes the privacy notice."),
}

# Who may open the directory of neighbourhood leaders (R090), by name of role.
LEADER_READERS = (COORDINATION, FACILITATION)

# Who may be asked to review evidence (never a liaison: it is whoever reports).
REVIEWERS = (COORDINATION, CIVIL_SOCIETY, MONITORING)

# The time zones of Mexico, each with its states (tz database, zone1970.tab).
MEXICAN_ZONES = {
    "America/Mexico_City": "CDMX, Chiapas, Guanajuato, Jalisco, México, Oaxaca, Puebla, Veracruz…",
    "America/Monterrey": "Coahuila, Durango, Nuevo León, Tamaulipas",
    "America/Merida": "Campeche, Yucatán",
    "America/Cancun": "Quintana Roo",
    "America/Chihuahua": "Chihuahua",
    "America/Mazatlan": "Baja California Sur, Nayarit, Sinaloa",
    "America/Hermosillo": "Sonora",
    "America/Tijuana": "Baja California",
    "America/Matamoros": "Matamoros, Nuevo Laredo, Reynosa",
    "America/Ciudad_Juarez": "Ciudad Juárez",
    "America/Ojinaga": "Ojinaga",
    "America/Bahia_Banderas": "Bahía de Banderas",
}

# Where the session keeps the public id of the office that acts.
CHOSEN = "tequio_office"

INVITATION_DAYS = 14
UNTAKEN_DAYS = 90  # an invitation that ran out so long ago is deleted, and so is an account that nobody confirmed
MOST_HOLIDAYS = 120  # an entry of the record has 4 KiB
RETENTION_DAYS = (365, 36_500)  # least and most

# First segments of the path that a jurisdiction may not take.
RESERVED_SLUGS = frozenset(
    {
        "accesibilidad",
        "admin",
        "api",
        "archivos",
        "atrasados",
        "aviso-de-privacidad",
        "buscar",
        "componentes",
        "contacto",
        "cuenta",
        "demo",
        "favicon.ico",
        "htmx",
        "i18n",
        "idioma",
        "importar",
        "inicio",
        "instalar",
        "instituciones",
        "invitacion",
        "lenguaje-claro",
        "mi-cuenta",
        "personas",
        "privacidad",
        "registro",
        "robots.txt",
        "salud",
        "static",
        "textos",
        ".well-known",
        "campos",
        "diccionario",
        "escritorio",
        "historial",
        "aportes",
        "avisos",
        "seguir",
        "datos",
        "sitemap.xml",
        "opensearch.xml",
        "mapa-del-sitio",
        "moderacion",
        "oai",
    }
)

# What an organisation says of itself (R091), and how long each text may be.
ORGANISATION_LIMITS = {"name": 160, "about": 1000, "framework": 1000, "website": 200, "contact_label": 120}
ORGANISATION_FIELDS = (
    *ORGANISATION_LIMITS,
    "scope",
    "topics",
    "groups",
    "has_gender_focus",
    "is_interested",
    "shows_contact",
)
INTRODUCTION_LENGTH = 180
PICTURE_BYTES = 8000  # what the front page of a place leaves of the 60 kB of a first visit
MESSAGE_LENGTH = 2000
UNCONFIRMED_DAYS = 7  # a registration that nobody confirms is erased
RELAY_DAYS = 30  # and so is a relayed message
CONSENT_YEARS = 3  # a consent is asked again


class Seal(StrEnum):
    """Which secret key opens what is sealed."""

    PRESENT = "present"
    OLD = "old"
    LOST = "lost"


class Publicity(models.TextChoices):
    """Private until published; then corrected or withdrawn, with a reason."""

    DRAFT = "draft", _("Draft")
    PUBLISHED = "published", _("Published")
    WITHDRAWN = "withdrawn", _("Withdrawn")
