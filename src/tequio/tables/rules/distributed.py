"""The rules on a cluster: Spark Connect, be it Spark itself or Sail."""

from __future__ import annotations

import importlib
import re
import sys
import warnings
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.kinds.reading import Reading
from tequio.tables.limits import Unreadable
from tequio.tables.reading.cells import Cells
from tequio.tables.reading.dialect import Dialect
from tequio.tables.rules.engine import Catalogue
from tequio.tables.rules.language import Language, Odd
from tequio.tables.rules.scan import Scan
from tequio.tables.rules.spark import Spark

_SPARE = 20  # columns that are read beyond the header's: Spark drops any further cell, and Sail stops at it
_NO_MARK = "\x1f"  # ASCII's own separator, which no file has
_RETRIES = 4  # some five seconds; pyspark's own fifteen take ten minutes


class Cluster:
    """A table of a session of Spark Connect. Its rows have no numbers, so it gives counts and no examples."""

    row = ""

    def __init__(self, session: Any, table: str = "data") -> None:
        self.session, self.table = session, table

    def load(self, path: Path | str) -> None:
        """Take a CSV file that the cluster can see as the table, all text; without a value where a cell is empty."""
        # Without multiLine a line break in a cell would silently begin a row.
        read = self.session.read.options(header=True, quote='"', escape='"', multiLine=True, inferSchema=False)
        read.csv(str(path)).createOrReplaceTempView(self.table)

    def read_lines(self, location: str, most: int) -> list[str]:
        """Return the first lines of a file that are not empty."""
        # As a CSV of one column, for their readers of text stop at a byte that is no UTF-8. With multiLine, for else
        # the file is cut in parts, and any of them may answer first.
        read = self.session.read.options(sep=_NO_MARK, quote="\x1e", multiLine=True).schema("line STRING")
        return [line for (line,) in read.csv(location).limit(most).collect() if line]

    def load_text(self, location: str, columns: Sequence[str], dialect: Dialect, above: Sequence[Cells]) -> int:
        """Take delimited text as the table, without blank rows and those like one `above` the data.

        Return how many rows had more cells than there are columns: they are left out too.
        """
        spark, width = Spark({}), len(columns)
        cells = [f"c{place}" for place in range(width + _SPARE)]
        options = {"sep": dialect.delimiter, "quote": dialect.quote, "escape": dialect.escape or dialect.quote}
        if dialect.skips_spaces:
            options["ignoreLeadingWhiteSpace"] = "true"
        # The last is Sail's, which else stops at a row of fewer cells.
        read = self.session.read.options(**options, multiLine=True, allowTruncatedRows=True)
        table = read.schema(", ".join(f"{one} STRING" for one in cells)).csv(location)
        # Spark turns the line breaks of Windows inside a cell into plain ones; Sail does not.
        joined = f"replace(concat_ws({spark.literal(_NO_MARK)}, {', '.join(cells)}), '\\r', '')"
        heads = [_NO_MARK.join(filter(None, row)).replace("\r", "") for row in above]
        table = table.where(f"{joined} RLIKE {spark.literal(f'[^ {_NO_MARK}]')}")
        table = table.where(f"{joined} NOT IN ({', '.join(map(spark.literal, heads))})") if heads else table
        is_long = f"trim(concat_ws('', {', '.join(cells[width:])})) <> ''"
        table.where(f"NOT ({is_long})").select(*cells[:width]).toDF(*columns).createOrReplaceTempView(self.table)
        return int(table.where(is_long).count())

    def load_parquet(self, location: str, columns: Sequence[str]) -> None:
        """Take Parquet as the table, all text."""
        cells = [f"c{place}" for place in range(len(columns))]
        table = self.session.read.parquet(location).toDF(*cells)
        texts = table.selectExpr(*(f"nullif(CAST({one} AS STRING), '') AS {one}" for one in cells))
        texts.toDF(*columns).createOrReplaceTempView(self.table)

    def select_some(self, rows: int, least: int, *, first: int) -> str:
        """Return, as a source, so many of its first rows: to spread them would read all."""
        return f"(SELECT * FROM {self.table} LIMIT {max(least, first)}) AS first_rows"

    def language(self, readings: Mapping[str, Reading], odd: Odd | None = None) -> Language:
        """Return how it says the rules."""
        return Spark(readings, odd)

    def rows(self, sql: str) -> list[tuple[Any, ...]]:
        """Return what a question gives."""
        return [tuple(row) for row in self.session.sql(sql).collect()]

    def few(self, columns: Sequence[str]) -> Mapping[str, Scan]:
        """Return nothing: a cluster has its own ways of reading the same cell once."""
        return {}

    def beside(self, language: Language, few: Mapping[str, Scan], columns: Sequence[str]) -> tuple[Scan, Language]:
        """Return the table as it is."""
        return Scan(self.table), language

    def register(self, name: str, catalogue: Catalogue, width: int) -> None:
        """Make a list of texts a table of this session."""
        columns = ", ".join(f"c{place} STRING" for place in range(width))
        self.session.createDataFrame(list(catalogue), columns).createOrReplaceTempView(name)


@contextmanager
def connect(address: str) -> Iterator[Any]:
    """Open a session of a cluster, as in sc://127.0.0.1:15002, for as long as the block lasts."""
    with _named_main():
        sessions = _module("pyspark.sql.connect.session")
    with explain_failures():
        session = sessions.SparkSession(address)  # its builder would call the server before the retries are set
    session.client.set_retry_policies([_module("pyspark.sql.connect.client.retries").DefaultPolicy(_RETRIES)])
    try:
        with explain_failures():
            session.conf.set("spark.sql.session.timeZone", "UTC")
    except Unreadable:
        session.client.close()
        raise
    try:
        yield session
    finally:
        session.stop()


@contextmanager
def explain_failures() -> Iterator[None]:
    """Turn what a cluster, or the way to it, raises into a refusal, with the first line of its message."""
    try:
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", r"\[RETRIES_EXCEEDED\]")
            yield
    except (_module("pyspark.errors").PySparkException, _module("grpc").RpcError) as error:
        if "UNAVAILABLE" in str(error):
            says = _("The Spark Connect server does not answer. Check its address, and that it is running.")
            raise Unreadable("spark-unreachable", says) from error
        why = re.sub(r"token=[^;\s]+", "token=…", str(error).strip().partition("\n")[0])[:300]
        raise Unreadable("spark-failed", _("The cluster could not do it: %(why)s"), why=why) from error


@contextmanager
def sail() -> Iterator[str]:
    """Run a Sail server inside this process for as long as the block lasts, and give its address.

    Close the sessions first: without their server they try to say goodbye for ten minutes.
    """
    server = _module("pysail.spark").SparkConnectServer(ip="127.0.0.1", port=0)
    server.start(background=True)
    try:
        host, port = server.listening_address
        yield f"sc://{host}:{port}"
    finally:
        server.stop()


@contextmanager
def _named_main() -> Iterator[None]:
    """Give the process a main file meanwhile: pyspark takes one without (python -c, a worker) for its own doctests."""
    main = sys.modules["__main__"]
    if hasattr(main, "__file__"):
        yield
        return
    main.__file__ = __file__
    try:
        yield
    finally:
        del main.__file__


def _module(name: str) -> Any:
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", FutureWarning)  # of pandas, which nothing here uses
            return importlib.import_module(name)
    except ImportError as error:
        says = _("Spark is not installed here. In Tequio's source folder, run: pip install '.[distribuido]'")
        raise Unreadable("spark-missing", says) from error
