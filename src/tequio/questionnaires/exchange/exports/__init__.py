"""A version of a questionnaire as an XLSForm."""

from tequio.questionnaires.exchange.exports.workbook import write_xlsform
