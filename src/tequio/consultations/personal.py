"""What this app keeps about people: support, dossiers, quotations and deliveries. Proposals are contributions."""

from __future__ import annotations

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.consultations.deliveries.models import Delivery, DeliveryComment
from tequio.consultations.deliveries.vocab import KEPT_DAYS
from tequio.consultations.models import Quotation
from tequio.consultations.proposals.models import Participant
from tequio.consultations.proposals.vocab import KEY_DAYS
from tequio.consultations.selection import actions as selection
from tequio.consultations.selection.models import Dossier
from tequio.contributions.vocab import AUTHOR_ADDRESSES
from tequio.kit.actor import SYSTEM
from tequio.kit.personal import PersonalData, Table
from tequio.people.models import SensitiveCount
from tequio.people.vocab import BATCH_WAITS_FOR

REGISTER = (
    PersonalData(
        code="proposal-supports",
        name=_("Support for proposals"),
        whose=_("Whoever supports a proposal, or makes one."),
        what=_(
            "What you choose to say about yourself, which is only counted. If you support, a scrambled mark of "
            "your account or of a random cookie."
        ),
        purpose=_("To count your support once, let you take it back, and know who was heard."),
        period=format_lazy(
            _("The mark is erased {days} days after the consultation closes. The rest stays, to be counted."),
            days=KEY_DAYS,
        ),
        public=_("Only sums."),
        stays=_("Your email does not lead to it: take your support back where you gave it."),
        tables=(Table(Participant, internal=("key", "sector", "sex", "municipality")),),
        part="consultations",
        routes=("consultations:proposal", "consultations:propose"),
    ),
    PersonalData(
        code="sensitive-counts",
        name=_("Counts of sensitive answers"),
        whose=_("Whoever expressly consents, where an event, a questionnaire or a consultation asks."),
        what=_(
            "Sensitive answers, such as indigenous origin, disability or HIV. They are added to a count, apart from "
            "your name, your email and your other answers."
        ),
        purpose=_("To know who was heard, and who was missing."),
        period=format_lazy(
            _("The counts stay. Answers that are too few to count are erased {days} days after the last one."),
            days=BATCH_WAITS_FOR.days,
        ),
        public=_("Only sums."),
        stays=_("Nothing says which answer was yours, so it cannot be taken out of the count."),
        tables=(Table(SensitiveCount, internal=("subject", "question", "counts", "batch")),),
        is_sensitive=True,
        routes=("gatherings:register", "questionnaires:answer", "consultations:proposal"),
    ),
    PersonalData(
        code="dossiers",
        name=_("Dossiers of proposals"),
        whose=_("Whoever documents a proposal for a committee."),
        what=_("What you say to each criterion."),
        purpose=_("To let the committee score your proposal."),
        period=_("Until you erase your proposal."),
        public=_("All of it, like your proposal."),
        stays=_("The committee's scores and its ruling, which hold none of your words."),
        tables=(
            Table(
                Dossier,
                {"statements": _("What you wrote")},
                addresses=tuple(f"proposal__contribution__{one}" for one in AUTHOR_ADDRESSES),
            ),
        ),
        part="consultations",
        routes=("consultations:write_own_dossier", "consultations:write_dossier"),
        title="proposal__consultation__title",
        place="proposal__consultation__jurisdiction",
        erase=lambda dossier, at: selection.erase_dossier(proposal=dossier.proposal, actor=SYSTEM, at=at),
    ),
    PersonalData(
        code="quotations",
        name=_("Quotations in the results of a consultation"),
        whose=_("Whoever answers the questionnaire of a consultation."),
        what=_("Words of your answer, without what could tell who you are."),
        purpose=_("To show what people said."),
        period=_("The quotation goes away when your answer is erased."),
        public=_("The quotations that staff choose."),
        stays=_("Your email does not lead to it: ask for its removal, and say which quotation it is."),
        tables=(Table(Quotation, {"text": _("What you wrote")}),),
        part="consultations",
    ),
    PersonalData(
        code="deliveries",
        name=_("Confirmations of deliveries"),
        whose=_("Whoever gets the support of a programme."),
        what=_(
            "The folio that the institution gave you, your code, your answer and your comment; no name. The "
            "institution sees your folio beside your answer only if you ask for it."
        ),
        purpose=_("To check that the support arrived."),
        period=format_lazy(
            _("Until the day that its programme states: as a rule, {days} days after it closes."), days=KEPT_DAYS
        ),
        public=_("Only sums."),
        stays=_("Your email does not lead to your answers: they are erased when their time is over."),
        tables=(
            Table(Delivery, {"folio": _("Folio")}, internal=("code",)),
            Table(DeliveryComment, {"text": _("What you wrote"), "folio": _("Folio")}),
        ),
        part="consultations",
        routes=("consultations:confirm_delivery", "consultations:add_deliveries"),
    ),
    PersonalData(
        code="clarity-ratings",
        name=_("Ratings of how clear a text is"),
        whose=_("Whoever rates a text."),
        what=_("Your answers are only added up. A scrambled mark of your connection is kept."),
        purpose=_("To learn whether the text is clear, and to keep anybody from answering too often."),
        period=_("The mark of your connection expires after an hour."),
        public=_("Only sums."),
        stays=_("Nothing says which answers were yours."),
        part="consultations",
        routes=("consultations:rate_clarity",),
    ),
)
