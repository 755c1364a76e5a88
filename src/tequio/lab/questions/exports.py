"""The answer to some SQL as a file, and as a citation. Those of clicked questions are the explorer's."""

from __future__ import annotations

from io import BytesIO

from django.conf import settings
from django.utils.translation import gettext as _

from tequio.catalogue.queries.citing import write_address, write_source
from tequio.catalogue.reading.queries.versions import cite_version
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import Answer
from tequio.tables.query import writing


def cite_answer(asking: Asking) -> str:
    """Return a reference by which anybody gets the same answer."""
    told = {"source": cite_version(asking.version), "url": settings.BASE_URL + asking.get_absolute_url()}
    return _("Own calculation with data of: %(source)s. The question: %(url)s") % told


def write_answer_file(asking: Asking, answer: Answer, ending: str) -> bytes:
    """Write an answer; a workbook and JSON also say what was asked, and of which version."""
    file, version = BytesIO(), asking.version
    licence, terms = version.dataset.get_licence_display(), version.dataset.licence_url
    if ending == "xlsx":
        reuse = " ".join([_("Data under the licence"), f"{licence}.", terms]).strip()
        source = [*write_source(version), reuse, asking.sql, cite_answer(asking)]
        writing.write_xlsx(file, [one.label for one in answer.columns], answer.rows, source)
    elif ending == "json":
        about = {
            "version": {"number": version.number, "sha256": version.sha256, "url": write_address(version)},
            "licence": {"name": licence, "url": terms},
            "sql": asking.sql,
            "columns": [{"name": one.name, "type": one.type} for one in answer.columns],
        }
        writing.write_json(file, about, answer.rows)
    else:
        writing.write_csv(file, [one.name for one in answer.columns], answer.rows)
    return file.getvalue()
