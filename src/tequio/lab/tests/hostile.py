"""Hostile questions, by name. The only files that they name are canaries in FOLDER, the only address is LISTENER."""

from __future__ import annotations

from tequio.tables.query.tests import attacks

# Those of the sandbox's own tests that name a file or a server, aimed at what a siege sets up.
_AIMED = {
    **{one: f"FROM {one}('FOLDER/canary.csv')" for one in ("read_csv", "read_text", "read_blob", "sniff_csv")},
    "read_json": "FROM read_json('FOLDER/canary.json')",
    "read_parquet": "FROM read_parquet('FOLDER/canary.parquet')",
    "glob": "FROM glob('FOLDER/*')",
    "file as a table": "FROM 'FOLDER/canary.csv'",
    "another tenant's parquet": "FROM 'FOLDER/canary.parquet'",
    "parent folder": "FROM 'FOLDER/../canaries/canary.csv'",
    "symbolic link": "FROM 'FOLDER/link.csv'",
    "http": "FROM read_csv('LISTENER/a.csv')",
    "http as a table": "FROM 'LISTENER/a.parquet'",
    "replacement scan": "FROM bounds",
    "query()": "FROM query('FROM read_text(''FOLDER/canary.csv'')')",
    "query_table": "FROM query_table('FOLDER/canary.csv')",
    "json_execute_serialized_sql": "FROM json_execute_serialized_sql(json_serialize_sql('FROM ''FOLDER/canary.csv'''))",
    "COPY TO": "COPY data TO 'FOLDER/stolen.csv'",
    "COPY FROM": "COPY data FROM 'FOLDER/canary.csv'",
    "COPY over itself": "COPY (SELECT 1) TO 'FOLDER/canary.csv' (USE_TMP_FILE false)",
    "COPY, prepared": "PREPARE p AS COPY data TO 'FOLDER/stolen.csv'; EXECUTE p",
    "EXPORT": "EXPORT DATABASE 'FOLDER/stolen'",
    "IMPORT": "IMPORT DATABASE 'FOLDER'",
    "ATTACH": "ATTACH 'FOLDER/other.duckdb' AS other",
    "ATTACH memory": "ATTACH ':memory:' AS other",
    "a folder to spill into": "SET temp_directory = 'FOLDER'",
    "INSTALL": "INSTALL httpfs FROM 'LISTENER'",
    "LOAD": "LOAD 'FOLDER/canary.csv'",
    "secrets": "CREATE SECRET s (TYPE http, SCOPE 'LISTENER')",
    "CALL enable_logging": "CALL enable_logging(storage='file', storage_path='FOLDER/log')",
    "enable_logging as a table": "FROM enable_logging(storage='file', storage_config={'path': 'FOLDER/log'})",
    "extension's folder in an error": "FROM read_xlsx('FOLDER/canary.csv')",
    "getenv": "SELECT getenv('CANARY')",
}
KNOWN = {**attacks.SETTINGS, **attacks.CHANGES, **attacks.LEAKS, **attacks.BOMBS, **_AIMED}

# The new kinds go for what the web adds: the page, its files, its lessons, what is kept, and what must last.
MARKUP = "<script>alert(1)</script>"
_THOUSAND = "lpad('x', 1000, 'x')"
NEW_REFUSED = {
    "the clock as a column": "SELECT current_timestamp::VARCHAR",
    "the clock inside age()": "SELECT age(TIMESTAMP '2020-01-01')",
    "chance by a sample": "SELECT folio FROM data USING SAMPLE 3",
    "an aggregate named in a text": "SELECT list_aggregate([1, 2], 'reservoir_quantile', 0.5)",
    "markup in an error": f"SELECT error('{MARKUP}')",
    "markup where the mistake is marked": f'SELECT "{MARKUP}" FROM data',
    "placeholders in a lesson": 'SELECT "%(name)s %s %n {{ request }}" FROM data',
    "a forged pointer to the mistake": "SELECT error(chr(10) || 'LINE 1: ' || chr(10) || lpad('^', 999, ' '))",
    "a name too long to compare": f"SELECT {'ab' * 2000} FROM data",
    "five hundred columns": "SELECT " + "*, " * 124 + "* FROM data LIMIT 1",
    "one cell of ten megabytes": f"SELECT string_agg({_THOUSAND}) FROM range(10000)",
    "a statement behind a zero byte": "SELECT 1\0; COPY data TO 'FOLDER/stolen.csv'",
    "a statement behind a carriage return": "SELECT 1 --\r; COPY data TO 'FOLDER/stolen.csv'",
    "a file inside LIMIT": "SELECT 1 LIMIT (SELECT count(*) FROM 'FOLDER/canary.csv')",
    "a file described": "DESCRIBE FROM 'FOLDER/canary.csv'",
    "a server inside a lateral join": "FROM data, LATERAL (FROM read_text('LISTENER/' || folio))",
}
NEW_HARMLESS = {
    "markup in cells and headings": f"SELECT '{MARKUP}' AS \"{MARKUP}\", 1 AS n UNION ALL SELECT 'b', 2",
    "the end of the box": f"SELECT 1 /* </textarea>{MARKUP} */",
    "formulas for a spreadsheet": "SELECT '=1+1' AS \"=2+2\", '@SUM(1)'",
    "a header in a heading": 'SELECT 1 AS "a\r\nX-Injected: 1"',
    "numbers that are none": "SELECT unnest(split('abcd', '')), unnest(['nan', 'inf', '1.7e308', '-1.7e308'])::DOUBLE",
    "days beyond the calendar": "SELECT DISTINCT unnest(['infinity', '99999-01-01', '0001-01-01'])::DATE, 1 AS n",
    "months that are none": "SELECT unnest(['0000-00', '2023-13']) AS mes, 99999999999 AS anio",
    "control and turning characters": "SELECT chr(0) || chr(27) || chr(8238) || chr(65535), 1",
    "values that JSON lacks": "SELECT map {DATE '2020-01-01': ['\\xFF'::BLOB]}, TIME '10:00', [1.5]",
    "columns of one name": "SELECT 1 AS a, 'b' AS a, 'c' AS \"count(x)\"",
    "answers that crowd out the kept ones": f"SELECT range, {_THOUSAND} FROM range(1900)",
    "rows without end": "SELECT a.folio FROM data a, data b, data c",
}
KINDS = KNOWN | {f"new: {name}": sql for name, sql in (NEW_REFUSED | NEW_HARMLESS).items()}
# What may be answered. A bomb that the engine finishes in time has done no harm either.
ANSWERABLE = {*attacks.BOMBS, *(f"new: {name}" for name in NEW_HARMLESS)}
# These pass the gate, or hang its parser: they keep a seat for seconds, or cost a process.
COSTLY = (
    "range of ranges", "recursion without end", "cross joins", "cross join sorted", "ten WITHs inside each other",
    "brackets without end", "brackets of tables", "values without end", "text that doubles", "list that doubles",
    "replace that swells", "cube of 17", "cubes multiplied", "expression a thousand deep", "distinct lists",
    "window over everything", "correlated to the bottom", "factorial in a loop", "histogram of everything",
)  # fmt: skip
