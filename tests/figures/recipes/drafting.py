"""Documents, from the texts of their drafts and from the list of contributions."""

from __future__ import annotations

from collections import Counter
from difflib import SequenceMatcher

from tests.figures.recipes.catalogue import of_place
from tests.figures.site import Near, NotOpen, days_between, figures_of

PLAIN = 55  # on the INFLESZ scale


def list_drafts(data, document):
    return sorted(
        (one for one in data.api("drafts") if one["document"].endswith(document)), key=lambda one: one["number"]
    )


def read_paragraphs(data, draft):
    return {one["id"]: one["text"] for one in data.json(draft["text_url"])["paragraphs"]}


def list_comments(page, data):
    found = data.api("contributions", purpose="review", state="shown")
    return [one for one in found if one["about"].endswith(page.id)]


def count_answered(comments):
    return sum(bool(one["answered_at"]) for one in comments)


def find_paragraph(comment):
    return (comment["passage"] or "").rpartition(":")[2]


@figures_of("drafting:documents")
def count_documents(page, data):
    found = {one["title"]: list_drafts(data, one["id"]) for one in of_place(page, data, "documents")}
    eases = [(drafts[0]["ease"], drafts[-1]["ease"]) for drafts in found.values() if drafts and drafts[-1]["ease"]]
    yield f"{len(found)} Documentos públicos"
    yield f"{sum(last >= PLAIN for _first, last in eases)} de {len(eases)} En lenguaje claro"
    yield f"{sum((first or PLAIN) < PLAIN <= last for first, last in eases)} Eran difíciles"
    yield from (Near(title, f"Versiones publicadas: {len(drafts)}") for title, drafts in found.items())


@figures_of("drafting:drafts", "drafting:draft_clarity")
def tell_ease(page, data):
    for one in list_drafts(data, page.id):
        if one["ease"] is not None:
            yield f"Facilidad de lectura: {one['ease']} de 100"
            yield Near(
                "Facilidad de lectura", f"{'Versión final' if one['is_final'] else one['number']}: {one['ease']}"
            )
    yield NotOpen(
        r"^(Borrador \d+|Versión final): [\d,]+$", "Counted in the open text by the program's rules of Spanish."
    )


@figures_of("drafting:document", "drafting:draft", "drafting:comments")
def count_comments(page, data):
    (document,), drafts, said = data.api("documents", id=page.id), list_drafts(data, page.id), list_comments(page, data)
    if later := [one for one in drafts if one["number"] > int(page.arguments.get("number", drafts[-1]["number"]))]:
        said = [one for one in said if one["submitted_at"] < later[0]["issued_at"]]
    newest = read_paragraphs(data, drafts[-1])
    beside = Counter(map(find_paragraph, said))
    if document["closes_on"]:
        yield f"queda… {days_between(data.today, document['closes_on'])} día"
    yield from (f"Comentarios y respuestas {len(said)}", f"Todos los comentarios ({len(said)})")
    yield f"{len(said)} comentario…; con respuesta: {count_answered(said)}"
    yield from (f"Sin respuesta ({len(said) - count_answered(said)})", f"documento completo ({beside['']})")
    yield f"lo que se quitó ({sum(times for key, times in beside.items() if key and key not in newest)})"
    yield f"lo que se reescribió ({sum(is_rewritten(data, one, drafts, newest) for one in said)})"
    for draft in drafts:
        places = {key: number for number, key in enumerate(read_paragraphs(data, draft), start=1)}
        yield from (f"Párrafo {places[key]} {times} comentario" for key, times in beside.items() if key in places)


def is_rewritten(data, comment, drafts, newest):
    key = find_paragraph(comment)
    then = [one for one in drafts if one["issued_at"] < comment["submitted_at"]] or drafts[:1]
    is_kept = comment["quote"] and comment["quote"] in newest.get(key, "")
    return key in newest and not is_kept and read_paragraphs(data, then[-1]).get(key) != newest[key]


@figures_of("drafting:compare")
def compare_drafts(page, data):
    drafts = list_drafts(data, page.id)[-2:]
    old, new = read_paragraphs(data, drafts[0]), read_paragraphs(data, drafts[-1])
    kept = [[key for key in one if key in old and key in new] for one in (old, new)]
    changed = {key for key in old | new if old.get(key) != new.get(key)}
    still = sum(block.size for block in SequenceMatcher(None, *kept, autojunk=False).get_matching_blocks())
    counts = {"reescritos": len(changed & {*kept[0]}), "agregados": len(new) - len(kept[0])}
    counts |= {"quitados": len(old) - len(kept[0]), "movidos": len(kept[0]) - still}
    yield from (f"{n} Párrafos {word}" for word, n in counts.items())
    asked = {str(point["outcome"])[-10:] for one in list_comments(page, data) for point in one["points"]}
    yield f"Lo que cambió la ciudadanía ({len(asked & changed)})"
    # A run of unchanged paragraphs ends at one that either draft has otherwise.
    cuts = {key for one in (old, new) for key, before in zip(one, [None, *one], strict=False) if before in changed}
    runs, run = Counter(), 0
    for key in (one for one in new if one not in changed):
        run += key in cuts
        runs[run] += 1
    yield from (f"{n} párrafo…sin cambios" for n in runs.values())


@figures_of("drafting:groups", "drafting:group")
def count_groups(page, data):
    entries = data.api(
        f"entries?type=drafting.focus-group-recorded&subject={data.api('documents', id=page.id)[0]['urn']}"
    )
    for number, people in {
        one["body"]["data"]["number"]: one["body"]["data"]["participants"] for one in entries
    }.items():
        if str(number) == page.arguments.get("number", str(number)):
            said = [one for one in list_comments(page, data) if one["source"].endswith(f" {number}")]
            yield from (f"Participantes: {people}", f"{people} Participantes", f"{len(said)} Comentarios")
            yield f"{len(said)} comentario…; con respuesta: {count_answered(said)}"
            yield f"{count_answered(said)} de {len(said)} Con respuesta"
    if page.name == "drafting:group":
        yield NotOpen(
            r"^[^\d:]+: \d+$", "Participants by profile are typed by the organiser; only their sum is recorded."
        )
