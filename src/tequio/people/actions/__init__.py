"""Everything that people can do to people and places."""

from __future__ import annotations

from tequio.people.actions.accounts import (
    choose_office,
    delete_account,
    export_account,
    open_account,
    open_invited_account,
    release_identity,
    remove_second_steps,
    seal_second_steps,
    sweep_accounts,
)
from tequio.people.actions.allies import keep_ally, name_transparency_liaison, publish_ally, remove_ally
from tequio.people.actions.contacts import (
    add_post,
    change_post,
    end_contact,
    export_contacts,
    forget_contact,
    keep_contacts,
    list_post,
    publish_contact,
)
from tequio.people.actions.ending import close_offices, continue_post, end_institution
from tequio.people.actions.erasable import ErasableWorkflow
from tequio.people.actions.erasures import erase_entry
from tequio.people.actions.heard import publish_population
from tequio.people.actions.heirs import name_heir
from tequio.people.actions.installing import install
from tequio.people.actions.institutions import (
    add_institution,
    change_institution,
    keep_alias,
    list_institution,
)
from tequio.people.actions.invitations import (
    accept_invitation,
    resend_invitation,
    withdraw_invitation,
    write_invitation,
)
from tequio.people.actions.leaders import erase_leader, export_leaders, note_leader, read_leader, sweep_directories
from tequio.people.actions.looks import change_logo, change_look
from tequio.people.actions.merges import merge_institutions, merge_posts, part_institutions, part_posts
from tequio.people.actions.networks import note_approach, publish_network
from tequio.people.actions.offices import correct_office, end_office, grant_office, invite
from tequio.people.actions.organisations import (
    ask_organisation_link,
    confirm_organisation,
    edit_organisation,
    publish_organisation,
    register_organisation,
    return_organisation,
    withdraw_organisation,
    write_organisation_link,
)
from tequio.people.actions.places import (
    change_image,
    change_jurisdiction,
    choose_parts,
    create_jurisdiction,
    set_ogp_membership,
)
from tequio.people.actions.relays import answer_relay, write_relay_link, write_to_account, write_to_organisation
from tequio.people.actions.removals import (
    remove_approach,
    remove_institution,
    remove_network,
    remove_population,
    remove_post,
)
from tequio.people.actions.sensitive import count_sensitive, forget_sensitive
from tequio.people.actions.workflow import Workflow
