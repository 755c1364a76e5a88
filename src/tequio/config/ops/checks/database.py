"""The database: whether it answers, whether its tables are of this version, whose site it holds."""

from __future__ import annotations

from collections.abc import Iterator

from django.conf import settings
from django.db import DatabaseError, connection
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.config.given.trouble import Trouble
from tequio.config.ops import explaining, migrating
from tequio.config.ops.finding import Finding, fault, fine, warning
from tequio.config.probes.health import try_to_write
from tequio.kit.journal import has_reset_fault
from tequio.kit.policy import Refused
from tequio.record import queries as record


def check_database() -> Iterator[Finding]:
    """See whether the database answers, and whether a file of SQLite is whole."""
    try:
        with connection.cursor() as cursor:
            cursor.execute("SELECT 1")
            if connection.vendor == "sqlite":
                cursor.execute("PRAGMA quick_check(1)")
                said = cursor.fetchone()[0]
                if said != "ok":
                    do = _("Stop the site and restore the last backup: `tequio restore FILE --force`.")
                    yield fault("database", _("The database file is damaged: %(what)s") % {"what": said}, do)
                    return
        if "django_migrations" in connection.introspection.table_names():
            try_to_write()
    except DatabaseError as error:
        do = _("Check DATABASE_URL and TEQUIO_HOME, and that the database runs.")
        trouble = explaining.explain(error)
        yield _tell(trouble) if trouble else fault("database", _("It does not answer: %(why)s") % {"why": error}, do)
        return
    yield fine("database", _name_database())


def _name_database() -> str:
    """Say which database it is; of SQLite, also what keeps its journal from losing commits."""
    version = connection.get_database_version()
    name = f"{connection.display_name} {'.'.join(map(str, version))}"
    if connection.vendor != "sqlite":
        return name
    if not has_reset_fault(version):
        return _("%(database)s, in which the WAL-reset bug is mended.") % {"database": name}
    says = _("%(database)s. Tequio avoids its WAL-reset bug: let no other program write to the file.")
    return says % {"database": name}


def _tell(trouble: Trouble) -> Finding:
    """Say the sentence that every other command would end with."""
    says, do = trouble.parts(translation)
    return fault("database", f"{says}.", f"{do[0].upper()}{do[1:]}.")


def check_tables() -> Iterator[Finding]:
    """See whether tables and styles are of this version, and whether the site has a name."""
    try:
        migrating.refuse_other_databases()
    except Refused as no:
        yield fault("migrations", str(no.reason), _("Back up what is there with the version that made it."))
        return
    if pending := migrating.pending():
        says = ngettext("%(n)d migration is missing.", "%(n)d migrations are missing.", len(pending))
        yield fault("migrations", says % {"n": len(pending)}, _("Run `tequio migrate`."))
    else:
        yield fine("migrations", _("The tables are of this version."))
    if migrating.is_static_collected() or settings.DEBUG:
        yield fine("static", _("Style sheets and scripts are collected."))
    else:
        yield fault("static", _("Style sheets and scripts are missing or old."), _("Run `tequio migrate`."))
    if record.is_installed():
        yield fine("site", record.site())
    else:
        yield warning("site", _("The site has no name yet."), _("Run `tequio init`, or open its first page."))
