"""Reads of who follows what."""

from tequio.notices.queries.news import (
    Summary,
    list_sentences,
    newest_stable_entry,
    news_of,
    readers_due,
    sentences,
    summaries,
    within,
)
from tequio.notices.queries.readers import (
    count_followers,
    follow_by_token,
    follows_of,
    is_following,
    personal_data,
    reader_by_token,
    reader_of,
    urn_of,
)
from tequio.notices.queries.reminding import calendar_key, key_by_token, reminding_of, rule_of
