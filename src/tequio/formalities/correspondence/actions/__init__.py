"""Every change of letters."""

from __future__ import annotations

from tequio.formalities.correspondence.actions.filing import (
    WORKFLOW,
    attach_file,
    change_letter,
    register_letter,
    remove_file,
    void_letter,
)
from tequio.formalities.correspondence.actions.issuing import (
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
    TEMPLATE_WORKFLOW,
    save_template,
    save_unit,
    take_folio,
)
