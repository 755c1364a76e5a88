"""Where the pages of this app stand in the menu, and what officials can begin in it."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.people import lists, policies
from tequio.people.electoral.lists import PERIODS, SIGN_OFFS
from tequio.people.models import AgentNetwork
from tequio.people.oversight.lists import LINES
from tequio.people.privacy.policies import can_publish_notice
from tequio.web.navigation import MenuEntry, Section, Task, has_rows

SECTIONS = (
    Section.of_list(MenuEntry.GOVERNANCE, lists.INSTITUTIONS, below=(lists.OBLIGED, lists.ALLIES), rank=4),
    Section.of_list(
        MenuEntry.GOVERNANCE,
        lists.DIRECTORY,
        routes=("puestos", "contactos", "personas", "solicitudes-arco"),
        rank=4,
        tasks=(),
    ),
    Section.of_list(MenuEntry.GOVERNANCE, LINES),
    Section(
        MenuEntry.GOVERNANCE,
        _("This government's rules"),
        _("The deadlines and rules by which commitments are reported, reviewed and answered."),
        "reglas",
        below=(
            Section(MenuEntry.GOVERNANCE, _("Who may do what"), "", "quien-puede-que"),
            Section(MenuEntry.GOVERNANCE, _("Names that changed"), "", "palabras"),
            Section(MenuEntry.GOVERNANCE, _("Privacy notice"), "", "aviso-de-privacidad"),
        ),
        rank=7,
    ),
    Section.of_list(MenuEntry.GOVERNANCE, PERIODS, below=(SIGN_OFFS,), rank=8),
    Section(
        MenuEntry.PARTICIPATION,
        _("Register your organisation"),
        _("So that the government and other organisations can find it and invite it."),
        "organizaciones/registrar",
        below=(
            lists.ORGANISATIONS,
            lists.POPULATIONS,
            Section(
                MenuEntry.PARTICIPATION,
                _("Agents of change"),
                "",
                "agentes-de-cambio",
                has_rows(AgentNetwork.objects.all),
            ),
        ),
        routes=("lideres-vecinales",),
        rank=8,
    ),
)
TASKS = (
    Task(MenuEntry.ADMINISTRATION, _("Invite somebody"), "people:invite", policies.can_grant_office, rank=1),
    Task(MenuEntry.ADMINISTRATION, _("See who holds which role"), "people:people", policies.can_see_people, rank=1),
    Task(
        MenuEntry.ADMINISTRATION,
        _("Change the name, the calendar and the rules"),
        "people:settings",
        policies.can_change_jurisdiction,
        rank=2,
    ),
    Task(MenuEntry.ADMINISTRATION, _("Publish the privacy notice"), "people:write_privacy_notice", can_publish_notice),
    Task(
        MenuEntry.ADMINISTRATION,
        _("Answer requests about personal data"),
        "people:rights_requests",
        policies.can_change_jurisdiction,
    ),
    Task(
        MenuEntry.ADMINISTRATION,
        _("Change the logo and the look"),
        "people:image",
        policies.can_change_jurisdiction,
        rank=2,
    ),
    Task(
        MenuEntry.ADMINISTRATION,
        _("Switch parts of the site on or off"),
        "people:choose_parts",
        policies.can_change_jurisdiction,
        rank=2,
    ),
    Task(
        MenuEntry.ADMINISTRATION,
        _("Merge institutions that look alike"),
        "people:suggestions",
        policies.can_manage_institutions,
    ),
    Task(
        MenuEntry.PARTICIPATION,
        _("Review the organisations that registered"),
        "people:organisations_waiting",
        policies.can_moderate_organisations,
        rank=5,
    ),
    Task(
        MenuEntry.PARTICIPATION,
        _("Open the directory of neighbourhood leaders"),
        "people:leaders",
        policies.can_open_leaders,
        rank=8,
    ),
)
