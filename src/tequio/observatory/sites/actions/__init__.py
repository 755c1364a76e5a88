"""Choosing what an observatory reads, and keeping what it finds."""

from tequio.observatory.sites.actions.choosing import (
    add_site,
    ask_for_look,
    describe_site,
    erase_copy,
    keep_shared_list,
    retire_site,
    set_reading_rules,
    trust_anew,
)
from tequio.observatory.sites.actions.keeping import keep_survey
