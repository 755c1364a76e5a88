"""Every change of a jury before it scores: what its convener does, and what its members do."""

from tequio.practices.juries.actions.forming import (
    add_seat,
    invite_juror,
    make_second_call,
    note_absence,
    note_addendum,
    note_missing_signatures,
    publish_jury,
    remove_seat,
    replace_juror,
    set_jury_rules,
    write_juror_link,
)
from tequio.practices.juries.actions.sitting import (
    declare_conflicts,
    declare_late_conflict,
    propose_rubric,
    take_seat,
    vote_rubric,
)
