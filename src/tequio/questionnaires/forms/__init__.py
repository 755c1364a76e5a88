"""What people write when they make a questionnaire, and when they answer one."""

from tequio.questionnaires.forms.answering import AnswerForm
from tequio.questionnaires.forms.editing import PlaceForm, QuestionForm, QuestionnaireForm, RewordingForm, SectionForm
from tequio.questionnaires.forms.pages import PageForm, RulesForm, SettingsForm, ask_about, ask_of_sheet, ask_sensitive
