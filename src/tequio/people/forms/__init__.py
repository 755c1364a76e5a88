"""What people write about people and places, checked for its shape; the actions judge the rest."""

from tequio.people.forms.directory import (
    AllyForm,
    AllyPublicationForm,
    AnswerForm,
    ApproachForm,
    DecideForm,
    EndContactForm,
    ImageForm,
    LeaderForm,
    LiaisonForm,
    LinkForm,
    MessageForm,
    NetworkForm,
    OrganisationForm,
    PostDetailForm,
    PurposeForm,
    RegisterForm,
    SlipForm,
)
from tequio.people.forms.erasures import EraseEntryForm
from tequio.people.forms.founding import FoundingForm, InstallForm
from tequio.people.forms.institutions import NamedInstitutionForm
from tequio.people.forms.looks import LogoForm, LookForm
from tequio.people.forms.people import (
    AcceptForm,
    ContactForm,
    DeleteAccountForm,
    EndOfficeForm,
    InviteForm,
    JurisdictionForm,
    MergeForm,
    MergeIntoForm,
    OfficeTitleForm,
    PartsForm,
    PeopleSearchForm,
    PostForm,
    SettingsForm,
)
