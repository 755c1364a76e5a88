"""Every change of the bank."""

from tequio.practices.bank.actions.sheets import (
    accept_copy,
    ask_about_sheet,
    change_award,
    change_sheet,
    choose_contact,
    delete_sheet,
    draft_sheet,
    enter_application,
    erase_copy,
    erase_sheet,
    publish_sheet,
    tell_copy,
    translate_sheet,
    withdraw_sheet,
)
