"""Every change of a survey."""

from tequio.training.surveys.actions.asking import mail_survey, offer_survey
