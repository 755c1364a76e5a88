"""The words of requests for information (R157, R161)."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import timedelta

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Stage(models.TextChoices):
    """How far an import is. Only the rows of one that is done count."""

    WAITING = "waiting", pgettext_lazy("import", "Waiting for its turn")
    READING = "reading", pgettext_lazy("import", "Being read")
    DONE = "done", pgettext_lazy("import", "Done")
    FAILED = "failed", pgettext_lazy("import", "Failed")
    UNDONE = "undone", pgettext_lazy("import", "Undone")


class Failure(models.TextChoices):
    """Why nothing of a file was taken. No sentence has a place for anything that the file says."""

    UNREADABLE = "unreadable", _("The file is damaged, has a password or is no table. Download it again.")
    HEADINGS = "headings", _("No table has the four columns that are needed: folio, date, institution and description.")
    EMPTY = "empty", _("The file has no row that can be taken.")
    MONTH_FIRST = "month-first", _("Its dates have the month first. Save them as 31/12/2024 or 2024-12-31.")
    TOO_LARGE = "too-large", _("It has too many rows, tables or institutions. Export a shorter period, of one state.")
    INTERRUPTED = "interrupted", _("The reading was interrupted. Import the file again.")


class Cause(models.TextChoices):
    """Why a row was not taken."""

    FOLIO = "folio", _("It has no folio")
    ROUNDED = "rounded", _("A spreadsheet rounded its folio: import the file as it was downloaded")
    DAY = "day", _("Its date is not a valid one, such as 31/12/2024")
    UNTIMELY = "untimely", _("Its date is in the future, or before 2002")
    ADDRESSEE = "addressee", _("It names no institution")
    REPEATED = "repeated", _("Its folio is already in an earlier row")
    TABLE = "table", _("Its sheet or file lacks the columns that are needed (at most 200 rows of each are counted)")


class ReportState(models.TextChoices):
    """Who reads a ranking."""

    DRAFT = "draft", _("Draft")
    PUBLISHED = "published", _("Published")
    WITHDRAWN = "withdrawn", pgettext_lazy("report on requests", "Withdrawn")


# The only columns that are read, as the Plataforma Nacional de Transparencia, Infomex and offices' registers call them:
# without accents, spaces or small words. Where a row has several of one kind, the first of these with a value counts.
HEADINGS = {
    "folio": "folio nofolio nfolio dsfolio numerofolio numfolio foliosolicitud foliopnt foliosisai folioinfomex "
    "nofoliosolicitud numerofoliosolicitud nofoliopnt numerofoliopnt nosolicitud nsolicitud numsolicitud "
    "numerosolicitud foliointerno idsolicitud",
    "day": "fechasolicitud fecharecepcion fechaoficialrecepcion fecharecepcionoficial fechaenvio fechaingreso "
    "fechapresentacion fecharecepcionsolicitud fechapresentacionsolicitud fechaingresosolicitud fechayhorarecepcion "
    "fecharecibido fechainiciotramite fecharegistro fechacaptura fecha",
    "addressee": "dependencia institucion nombresujetoobligado sujetoobligado sujetosobligados dependenciaoentidad "
    "nombredependencia nombreinstitucion entepublico enteobligado",
    "text": "descripcionsolicitud descripcion detallesolicitud informacionsolicitada informacionrequerida "
    "textosolicitud sintesissolicitud resumensolicitud contenidosolicitud extractosolicitud informacionquesolicita "
    "descripcioninformacionsolicitada solicitudinformacion solicitud requerimiento pregunta sintesis asunto",
    "kind": "tiposolicitud tipo tipoderecho",
}
NEEDED = ("folio", "day", "addressee", "text")
FIELDS = {
    "folio": pgettext_lazy("column of requests", "Folio"),
    "day": pgettext_lazy("column of requests", "Date received"),
    "addressee": pgettext_lazy("column of requests", "Institution"),
    "text": pgettext_lazy("column of requests", "Description"),
    "kind": pgettext_lazy("column of requests", "Kind of request"),
}
# In the kind of a request, these mean the rights over one's own data (ARCO).
PERSONAL = frozenset({"personales", "arco", "arcop", "dp", "rectificacion", "cancelacion", "oposicion", "portabilidad"})
FIRST_YEAR = 2002  # of Mexico's first laws of access to information

MOVING = (Stage.WAITING, Stage.READING)
OF_COLUMNS = (Failure.HEADINGS, Failure.EMPTY)  # matching them may mend these
LONGEST_WAIT, LONGEST_SILENCE = timedelta(hours=12), timedelta(minutes=30)
AT_ONCE = 2000  # rows in one transaction
MOST_ROWS, MOST_TABLES, MOST_ADDRESSEES = 2_000_000, 500, 5000
MOST_UNTAKEN = 100_000  # rows after which a file that gave none is not read on
MOST_PLACES = 200  # rows that are told by their number, for each cause
MOST_TOPICS, MOST_WORDS, MOST_ADDED, LONGEST_PHRASE, LONGEST_TERM = 100, 100, 1000, 3, 60
SAMPLE = 20_000  # requests from which topics are suggested
NAMES_AT_ONCE = 25
# What a person may decide of a name, besides an institution.
IN_TOTAL, LEFT_OUT = "total", "out"


@dataclass(frozen=True, slots=True)
class Matching:
    """The heading of some fields (empty: none is read), and the institution of the rows that name none.

    As a question, it has the fields that are `missing` and the file's `headings`, and its columns are only proposed.
    """

    columns: dict[str, str] = field(default_factory=dict)
    institution: str = ""
    missing: list[str] = field(default_factory=list)
    headings: list[str] = field(default_factory=list)
