"""An XLSForm as the draft of a questionnaire, with all that could not be carried over."""

from tequio.questionnaires.exchange.imports.layout import Brought, read_xlsform
