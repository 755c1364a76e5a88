"""Every change of the bank."""

from tequio.practices.bank.actions.sheets import (
    WORKFLOW,
    accept_copy,
    ask_about_sheet,
    change_award,
    choose_contact,
    draft_sheet,
    enter_application,
    erase_copy,
    erase_sheet,
    tell_copy,
    translate_sheet,
)
