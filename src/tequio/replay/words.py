"""What a report calls the lists, the things and the fields that the interface names for programs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from tequio.kit.tongue import Phrase, Value
from tequio.kit.tongue import gettext_noop as _
from tequio.replay.fields import FIELDS
from tequio.replay.fold import Fold
from tequio.replay.promises import EVERYWHERE
from tequio.replay.values import canonical_text, cut_alike, read_objects, value_text

_LONGEST = 80  # letters of a name
_JSON = ("{", "[")
# By list: what it holds, and what one of its rows is called.
_LISTS = {
    "allies": (_("allies"), _("ally “%(name)s”")),
    "amendment-rules": (_("rules of amendments"), _("rule of amendments in “%(name)s”")),
    "answers": (_("answers"), _("answer to “%(name)s”")),
    "appearances": (_("appearances in the media"), _("appearance “%(name)s”")),
    "applications": (_("applications to calls"), _("application “%(name)s”")),
    "calls": (_("calls for practices"), _("call for practices “%(name)s”")),
    "appraisals": (_("reviews of quality"), _("review of the quality of “%(name)s”")),
    "approaches": (_("approached organisations"), _("organisation that “%(name)s” approached")),
    "assessments": (_("assessments"), _("assessment of “%(name)s”")),
    "attributes": (_("attributes of open data"), _("attribute “%(name)s”")),
    "acts": (_("minutes of sessions"), _("minutes “%(name)s”")),
    "agreement_notes": (_("notes on agreements"), _("note on an agreement “%(name)s”")),
    "agreements": (_("agreements of sessions"), _("agreement of a session “%(name)s”")),
    "appeals": (_("calls to civil society"), _("call to civil society “%(name)s”")),
    "charters": (_("rules of bodies"), _("rules of a body “%(name)s”")),
    "instruments": (_("signed documents"), _("signed document “%(name)s”")),
    "interests": (_("expressions of interest"), _("expression of interest “%(name)s”")),
    "letters": (_("official letters"), _("official letter “%(name)s”")),
    "reforms": (_("reforms of rules"), _("reform of rules “%(name)s”")),
    "rotations": (_("rotating coordinations"), _("rotating coordination “%(name)s”")),
    "votes": (_("votes in sessions"), _("vote in a session “%(name)s”")),
    "bodies": (_("collegiate bodies"), _("collegiate body “%(name)s”")),
    "changes": (_("changes of status"), _("change of status of “%(name)s”")),
    "citizen-proposals": (_("proposals of citizens"), _("proposal “%(name)s”")),
    "commitments": (_("commitments"), _("commitment “%(name)s”")),
    "commitment-amendments": (_("amendments of commitments"), _("amendment of “%(name)s”")),
    "dropped-milestones": (_("dropped milestones"), _("dropped milestone “%(name)s”")),
    "juries": (_("juries"), _("jury of “%(name)s”")),
    "committees": (_("selection committees"), _("selection committee of “%(name)s”")),
    "consultations": (_("consultations"), _("consultation “%(name)s”")),
    "contributions": (_("questions and comments"), _("question or comment “%(name)s”")),
    "cycles": (_("training cycles"), _("training cycle “%(name)s”")),
    "link-copies": (_("copies of links"), _("copy of a link “%(name)s”")),
    "materials": (_("materials"), _("material “%(name)s”")),
    "workshops": (_("workshops"), _("workshop “%(name)s”")),
    "dataset-versions": (_("versions of datasets"), _("version of the dataset “%(name)s”")),
    "datasets": (_("datasets"), _("dataset “%(name)s”")),
    "demands": (_("reports on requests"), _("report on requests “%(name)s”")),
    "indices": (_("indices"), _("index “%(name)s”")),
    "panoramas": (_("panoramas of the country"), _("panorama of the country “%(name)s”")),
    "candidates": (_("candidate practices"), _("candidate practice “%(name)s”")),
    "diagnoses": (_("diagnoses"), _("diagnosis “%(name)s”")),
    "documents": (_("documents"), _("document “%(name)s”")),
    "drafts": (_("drafts of documents"), _("draft of “%(name)s”")),
    "entries": (_("entries of the record"), _("entry “%(name)s”")),
    "evaluations": (_("evaluations"), _("evaluation “%(name)s”")),
    "evidence": (_("items of evidence"), _("evidence “%(name)s”")),
    "filled-formats": (_("filled indicator formats"), _("indicator format that “%(name)s” filled")),
    "formats": (_("indicator formats"), _("indicator format “%(name)s”")),
    "gathering-tables": (_("working groups"), _("working group “%(name)s”")),
    "gatherings": (_("events"), _("event “%(name)s”")),
    "bulletins": (_("outreach posts"), _("outreach post “%(name)s”")),
    "campaigns": (_("communication strategies"), _("communication strategy “%(name)s”")),
    "handouts": (_("deliveries of copies"), _("delivery of copies “%(name)s”")),
    "launches": (_("public presentations"), _("public presentation “%(name)s”")),
    "outings": (_("outreach visits"), _("outreach visit “%(name)s”")),
    "works": (_("works of the lab"), _("work of the lab “%(name)s”")),
    "handles": (_("official accounts"), _("official account “%(name)s”")),
    "holdings": (_("lines of inventories"), _("line of an inventory, “%(name)s”")),
    "indicator-evidence": (_("items of evidence for indicators"), _("evidence of an indicator, “%(name)s”")),
    "institutions": (_("institutions"), _("institution “%(name)s”")),
    "jurisdictions": (_("governments"), _("government “%(name)s”")),
    "lessons": (_("lessons"), _("lesson “%(name)s”")),
    "members": (_("members of bodies"), _("member “%(name)s”")),
    "milestones": (_("milestones"), _("milestone “%(name)s”")),
    "moves": (_("moved dates"), _("moved date of “%(name)s”")),
    "needs": (_("needs of infrastructure"), _("need “%(name)s”")),
    "networks": (_("networks"), _("network “%(name)s”")),
    "occasions": (_("events of commitments"), _("event about “%(name)s”")),
    "organisations": (_("organisations"), _("organisation “%(name)s”")),
    "observed-sites": (_("observed sites"), _("observed site “%(name)s”")),
    "periods": (_("reporting periods"), _("reporting period “%(name)s”")),
    "pact_templates": (_("templates for data agreements"), _("template for data agreements “%(name)s”")),
    "pacts": (_("data agreements"), _("data agreement “%(name)s”")),
    "phases": (_("phases of strategies"), _("phase “%(name)s”")),
    "plans": (_("plans"), _("plan “%(name)s”")),
    "social_reports": (_("social media reports"), _("social media report “%(name)s”")),
    "successions": (_("successions"), _("succession of “%(name)s”")),
    "reports": (_("reports"), _("report “%(name)s”")),
    "report-versions": (_("versions of reports"), _("version of the report “%(name)s”")),
    "withdrawn-reports": (_("withdrawn reports"), _("withdrawn report “%(name)s”")),
    "pledges": (_("pledges"), _("pledge of “%(name)s”")),
    "populations": (_("populations"), _("population “%(name)s”")),
    "electoral-periods": (_("electoral periods"), _("electoral period “%(name)s”")),
    "oversight-lines": (_("relations between institutions"), _("relation between institutions “%(name)s”")),
    "judging-rules": (_("rules of who may review"), _("rule of who may review “%(name)s”")),
    "term-days": (_("names that changed"), _("word that changed “%(name)s”")),
    "sign-offs": (_("legal sign-offs"), _("legal sign-off “%(name)s”")),
    "posts": (_("posts"), _("post “%(name)s”")),
    "practices": (_("practices of the bank"), _("practice “%(name)s”")),
    "rulings": (_("rulings of juries"), _("ruling of “%(name)s”")),
    "programmes": (_("programmes of support"), _("programme of support “%(name)s”")),
    "proposals": (_("proposed dates"), _("dates proposed for “%(name)s”")),
    "publication-plans": (_("publication plans"), _("publication plan of “%(name)s”")),
    "questionnaires": (_("questionnaires"), _("questionnaire “%(name)s”")),
    "rankings": (_("rankings of topics"), _("ranking of topics “%(name)s”")),
    "ratings": (_("surveys of plain language"), _("survey of plain language “%(name)s”")),
    "replies": (_("replies on social networks"), _("count of replies “%(name)s”")),
    "response-times": (_("response times"), _("response times of “%(name)s”")),
    "responses": (_("answered questionnaires"), _("questionnaire that “%(name)s” answered")),
    "reviews": (_("public reviews"), _("public review of “%(name)s”")),
    "sessions": (_("sessions"), _("session “%(name)s”")),
    "strategies": (_("strategies of repositories"), _("strategy “%(name)s”")),
    "undone-reviews": (_("undone reviews"), _("undone review in “%(name)s”")),
    "versions": (_("published versions"), _("published version of “%(name)s”")),
    "wants": (_("requests for data"), _("request for data “%(name)s”")),
}
_CODES = {
    "not-started": _("not started"),
    "in-progress": _("in progress"),
    "stuck": _("stuck"),
    "finished": _("finished"),
    "incomplete": _("incomplete"),
    "claim": _("reported as finished, under review"),
    "kept": _("completed on time"),
    "kept-late": _("completed late"),
    "claimed": _("reported as finished, under review"),
    "failed": _("not completed"),
    "late": _("not completed, and overdue"),
    "open": _("not completed, and not overdue"),
    "limited": _("limited"),
    "substantial": _("substantial"),
    "complete": _("complete"),
    "published": _("published"),
    "hidden": _("hidden"),
    "shown": _("visible"),
    "pending": _("pending"),
    "spam": _("advertising"),
    "insults": _("insults"),
    "personal-data": _("personal data"),
    "true": _("yes"),
    "false": _("no"),
    "": _("nothing"),
    "—": _("nothing"),
}
_OWN_NAMES = ("title", "text", "name", "theme", "objective")
_ABOUT = (
    "milestone", "contribution", "thing", "institution", "commitment", "dataset", "network", "consultation",
    "jurisdiction",
)  # fmt: skip


def name_place(place: str) -> str:
    """Return what a list holds, in words, and the field after it if there is one; any other place stays as it is."""
    name, _space, field = place.partition(" ")
    if name not in _LISTS:
        return place
    found = Phrase(_LISTS[name][0])
    return Phrase("%(list)s › %(field)s", list=found, field=name_field(field)) if field else found


def name_lists(counts: Iterable[tuple[str, int]]) -> str:
    """Return some lists in words, with how many rows each has."""
    found = {f"{number}": Phrase("%(list)s %(n)s", list=name_place(one), n=n) for number, (one, n) in enumerate(counts)}
    return Phrase(", ".join(f"%({number})s" for number in found), **found)


def name_field(path: str) -> str:
    """Return a field in words, and before it what it is a part of."""
    steps = [step for step in path.split(".") if not (step.isdecimal() or "=" in step or step == "#")]
    found = {f"{number}": _name_step(step) for number, step in enumerate(steps)}
    return Phrase(" › ".join(f"%({number})s" for number in found), **found)


def _name_step(step: str) -> str:
    return Phrase(FIELDS[step]) if step in FIELDS else step.replace("_", " ")


def name_row(item: Mapping[str, Any]) -> str:
    """Return what a row of a list calls itself, or the urn of what it is about."""
    return next((one for name in _OWN_NAMES + _ABOUT if isinstance(one := item.get(name), str) and one), "")


def _write_objects(recorded: str, shown: str) -> tuple[str, str]:
    """Return what some objects of each side are called; where they are called alike, the first value that differs."""
    one, other = read_objects(recorded), read_objects(shown)
    names = [", ".join(filter(None, map(name_row, objects))) for objects in (one, other)]
    if not one or not other or names[0] != names[1]:
        return names[0] or _cut_objects(recorded), names[1] or _cut_objects(shown)
    first, second = one[0], other[0]
    unlike = [name for name in {**first, **second} if _write_value(first.get(name)) != _write_value(second.get(name))]
    return _write_value(first.get(unlike[0])), _write_value(second.get(unlike[0]))


def _write_value(value: Any) -> str:
    if isinstance(value, list) and all(isinstance(one, str) for one in value):
        return ", ".join(value)
    return value_text(value)


def _cut_objects(text: str) -> str:
    return text if len(text) <= _LONGEST else f"{text[:_LONGEST]}…"


class Names:
    """What things are called: as the site's lists do (by urn, the list and the name), else as the record does."""

    def __init__(self, rows: Mapping[str, tuple[str, str]], fold: Fold) -> None:
        self.rows, self.fold = rows, fold

    def name_thing(self, place: str, key: str) -> str:
        """Return what a thing is and what it is called."""
        if key == EVERYWHERE:
            return Phrase(_("the whole site"))
        place = self.rows[key][0] if key in self.rows else place
        return Phrase(_LISTS[place][1] if place in _LISTS else "“%(name)s”", name=self.find_name(key.partition(" ")[0]))

    def find_name(self, urn: str) -> str:
        """Return the name of a thing, or of what it is about; its urn if nobody names it."""
        found = urn
        for _step in range(3):
            found = self.rows.get(found, ("", ""))[1] or found
        words = (self.fold.plain_word(found, name) for name in _OWN_NAMES)
        name = " ".join(str(next((word.value for word in words if word and word.value), found)).split())
        return name if len(name) <= _LONGEST else f"{name[:_LONGEST].rpartition(' ')[0] or name[:_LONGEST]}…"

    def name_values(self, recorded: str, shown: str) -> tuple[Value, Value]:
        """Return two values as people write them: of long texts, only the part in which they differ."""
        if recorded[:1] in _JSON or shown[:1] in _JSON:
            recorded, shown = _write_objects(recorded, shown)
        was, now = self._name_value(recorded), self._name_value(shown)
        if was == now and recorded:
            return recorded, shown
        return (was, now) if isinstance(was, Phrase) or isinstance(now, Phrase) else cut_alike(was, now)

    def _name_value(self, value: str) -> str:
        if value in _CODES:
            return Phrase(_CODES[value])
        if value.startswith("urn:"):
            return self.find_name(value)
        plain = canonical_text(value)[1:-1] if value[:1].isdecimal() else value
        return f"{plain[:10]} {plain[11:16]} UTC" if plain.endswith("+00:00") else plain
