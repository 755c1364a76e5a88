"""What this app keeps about people: support for missing data, reuses, and whoever stands in a table."""

from __future__ import annotations

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory.models import Support
from tequio.catalogue.models import Column, Distribution
from tequio.catalogue.queries.places import PART_CODE
from tequio.catalogue.uploads.models import Piece, Upload
from tequio.catalogue.uploads.vocab import KEPT_DAYS
from tequio.catalogue.usage.models import Reuse
from tequio.kit.personal import PersonalData, Table

REGISTER = (
    PersonalData(
        code="data-supports",
        name=_("Support for requests for data"),
        whose=_("Whoever supports a request for data."),
        what=_(
            "A scrambled mark of your account, or of a random cookie if you have none. It is different for each "
            "request."
        ),
        purpose=_("To count your support once, and let you take it back."),
        period=_("Until you take your support back."),
        stays=_("Your email does not lead to it: take your support back where you gave it."),
        tables=(Table(Support, internal=("key",)),),
        part=PART_CODE,
        routes=("catalogue:one_want",),
    ),
    PersonalData(
        code="reuses",
        name=_("Links to what was made with data"),
        whose=_("Whoever tells of something that was made with a dataset."),
        what=_("The title and the link that you send, which may name somebody. We do not keep who sent them."),
        purpose=_("To show what the data are used for."),
        period=_("Until the institution removes them."),
        public=_("Both, once the institution accepts them."),
        stays=_("Your email does not lead to them: ask for their removal, and say which link it is."),
        tables=(Table(Reuse, {"title": _("Title"), "url": _("Link")}),),
        part=PART_CODE,
        routes=("catalogue:propose_reuse",),
    ),
    PersonalData(
        code="tables",
        name=_("People in tables of open data"),
        whose=_("Whoever appears in a table that an institution hands in."),
        what=_("What the table says of you."),
        purpose=_("To look for personal data in it, so that the institution decides about them before it publishes."),
        period=format_lazy(
            _(
                "The file as it came is erased {days} days after its check at the latest. What is published stays "
                "until its version is erased."
            ),
            days=KEPT_DAYS,
        ),
        public=_("What the institution decides to publish, such as what the law makes public of an official."),
        stays=_("Your email does not lead to it: say which table it is, and its version can be erased."),
        tables=(
            Table(Upload, internal=("blob", "decisions", "seen", "report", "faults")),
            Table(Piece, internal=("stored_as",)),
            Table(Distribution, internal=("blob",)),
            Table(Column, internal=("summary",)),
        ),
        folders=("copies",),
        part=PART_CODE,
        is_duty=True,
    ),
)
