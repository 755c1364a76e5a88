"""Every change of letters."""

from __future__ import annotations

from tequio.formalities.correspondence.actions.filing import (
    attach_file,
    change_letter,
    publish_letter,
    register_letter,
    remove_file,
    void_letter,
    withdraw_letter,
)
from tequio.formalities.correspondence.actions.issuing import (
    delete_letter,
    draft_letter,
    issue_letter,
    request_signature,
)
from tequio.formalities.correspondence.actions.noting import (
    pass_on_letters,
    route_letter,
    settle_routing,
    stamp_letter,
    strike_note,
)
from tequio.formalities.correspondence.actions.stationery import (
    delete_template,
    save_template,
    save_unit,
    take_folio,
)
