"""Reads of the record: what things are called, their entries, the sentences that tell them, and how far they came."""

from tequio.record.queries.entries import (
    count_entries,
    count_traces,
    entries_after,
    entries_of,
    entry,
    feed,
    has_unheard,
    link,
    newest_number,
    of_types,
    tenants,
    trail_of,
    unlike,
    withheld_in,
)
from tequio.record.queries.lines import Line, lines
from tequio.record.queries.log import (
    RIVAL_ADVICE,
    covering,
    find_inherited,
    frozen_logs,
    has_later_log,
    head,
    is_misnamed,
    keys_of,
    list_published,
    logged_late,
    policy,
    present_log,
    published_checkpoint,
    published_entry,
    read_unsigned,
    standing_at,
    store_of,
    url_of,
    why_closed,
    witnesses,
)
from tequio.record.queries.marks import (
    Mark,
    about,
    newest_entries,
    newest_of,
    newest_trace,
    standing_of,
    standings,
)
from tequio.record.queries.names import (
    NotInstalled,
    Resolved,
    forget_site,
    history_url,
    is_installed,
    recall,
    recallers,
    resolve,
    resolvers,
    site,
    urn,
)
from tequio.record.queries.truth import Truth, chain_of, deleted_entry, judge_entries, judge_entry
