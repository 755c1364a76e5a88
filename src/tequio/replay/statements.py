"""What the memory of a replay is made of (fold.py), and what is asked of it."""

TABLES = """
    CREATE TABLE IF NOT EXISTS kept (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
    CREATE TABLE IF NOT EXISTS entry (idx INTEGER PRIMARY KEY, id TEXT NOT NULL, hash BLOB NOT NULL);
    CREATE INDEX IF NOT EXISTS entry_id ON entry (id);
    CREATE TABLE IF NOT EXISTS newest (subject TEXT PRIMARY KEY, idx INTEGER NOT NULL) WITHOUT ROWID;
    CREATE TABLE IF NOT EXISTS thing (
        place TEXT NOT NULL, key TEXT NOT NULL, listed INTEGER, idx INTEGER NOT NULL, under TEXT NOT NULL,
        subject TEXT NOT NULL, born TEXT NOT NULL, kind TEXT NOT NULL, cited TEXT NOT NULL DEFAULT '',
        since INTEGER NOT NULL DEFAULT 0, learned TEXT NOT NULL DEFAULT '', PRIMARY KEY (place, key)
    ) WITHOUT ROWID;
    CREATE INDEX IF NOT EXISTS thing_key ON thing (key);
    CREATE INDEX IF NOT EXISTS thing_born ON thing (born);
    CREATE TABLE IF NOT EXISTS word (
        place TEXT NOT NULL, key TEXT NOT NULL, field TEXT NOT NULL, hashed INTEGER NOT NULL, value TEXT,
        idx INTEGER NOT NULL, PRIMARY KEY (place, key, field)
    ) WITHOUT ROWID;
    CREATE INDEX IF NOT EXISTS word_key ON word (key, field);
    CREATE TABLE IF NOT EXISTS cited (hash TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
    CREATE TABLE IF NOT EXISTS fetched (url TEXT PRIMARY KEY, look INTEGER NOT NULL) WITHOUT ROWID;
"""
SEEN = "CREATE TEMP TABLE seen (place TEXT NOT NULL, key TEXT NOT NULL, PRIMARY KEY (place, key)) WITHOUT ROWID"
LIST = """
    INSERT INTO thing (place, key, listed, idx, under, subject, born, kind) VALUES (?, ?, ?, ?, ?, ?, ?, ?)
    ON CONFLICT DO UPDATE SET subject = excluded.subject,
        idx = CASE WHEN excluded.listed IS NULL THEN idx ELSE excluded.idx END,
        under = CASE WHEN excluded.listed IS NULL THEN under ELSE excluded.under END,
        listed = coalesce(excluded.listed, listed)
"""
SAY = """
    INSERT INTO word VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT
    DO UPDATE SET hashed = excluded.hashed, value = excluded.value, idx = excluded.idx WHERE idx <= excluded.idx
"""
# What a field of one row cites is erased: so it is in every row of that subject whose field cites the same.
EMPTY = """
    UPDATE word SET hashed = 0, value = '""', idx = ?5
    WHERE (field = ?3 OR field LIKE '%.' || ?3) AND hashed = 1 AND value <> 'null'
    AND value = (SELECT value FROM word WHERE place = ?1 AND key = ?2 AND field = ?3)
    AND (place, key) IN (SELECT place, key FROM thing WHERE subject = ?4)
"""
THINGS = "SELECT place, key, listed, idx, under, subject, cited, since, learned FROM thing WHERE place = ?1"
ONE = THINGS + " AND key = ?2"
LISTED = THINGS + " AND listed = 1"
UNSEEN = " AND NOT EXISTS (SELECT 1 FROM seen WHERE seen.place = ?1 AND seen.key = thing.key)"
MISSING = THINGS + " AND listed = 1" + UNSEEN + " ORDER BY idx, key"
WORDS = "SELECT field, hashed, value, idx FROM word WHERE place = ? AND key = ? AND value IS NOT NULL ORDER BY field"
VALUE = "SELECT value FROM word WHERE place = ? AND key = ? AND field = ?"
UNCITED = """
    DELETE FROM cited
    WHERE hash NOT IN (SELECT json_extract(value, '$') FROM word WHERE hashed = 1 AND value <> 'null')
"""
PLAIN = (
    "SELECT field, hashed, value, idx FROM word WHERE key = ? AND field = ? AND NOT hashed AND value IS NOT NULL"
    " ORDER BY idx DESC"
)
ALIKE = "SELECT count(*) FROM thing WHERE place = ?1 AND (key = ?2 OR key >= ?2 || ' #' AND key < ?2 || ' $')"
FORGET = (
    "DELETE FROM kept",
    "DELETE FROM entry",
    "DELETE FROM newest",
    "DELETE FROM thing",
    "DELETE FROM word",
)
