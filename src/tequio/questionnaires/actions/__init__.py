"""Every change of questionnaires and their answers."""

from tequio.questionnaires.actions.languages import add_language, remove_language, translate_version
from tequio.questionnaires.actions.questionnaires import (
    change_questionnaire,
    close_questionnaire,
    copy_questionnaire,
    delete_questionnaire,
    open_questionnaire,
    reopen_questionnaire,
)
from tequio.questionnaires.actions.questions import (
    move_question,
    move_section,
    remove_question,
    remove_section,
    save_question,
    save_section,
)
from tequio.questionnaires.actions.responses import (
    begin_correction,
    enter_response,
    pass_on_response,
    save_answers,
    start_response,
    submit_response,
    take_back_sheet,
)
from tequio.questionnaires.actions.rules import set_rules
from tequio.questionnaires.actions.versions import (
    WORKFLOW,
    delete_version,
    draft_version,
    publish_version,
    reword_question,
)
from tequio.questionnaires.checks import Given
