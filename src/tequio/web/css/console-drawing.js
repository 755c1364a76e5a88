// The secretary's page as it would be once the steps that wait are taken.
// `reckon` repeats forum/floor/verdict.py, and `flagsOf` repeats `Board.hide`; tests/scenarios/test_session_live.py compares them.
const KINDS = {
  arrive: "arrival", connect: "arrival", guest: "arrival", depart: "departure", recuse: "recusal", accredit: "accreditation",
  open: "opening", fail: "not-held", suspend: "suspension", resume: "resumption", close: "closing", speak: "intervention",
  vote: "voting", unanimity: "voting", count: "result", agree: "agreement", item: "item",
};
const STATES = { opening: "open", "not-held": "failed", suspension: "suspended", resumption: "open", closing: "closed" };
const SECOND_HALF = "-r", BY_WORDS = "="; // forum/console/vocab.py
const ACCREDITS = "-a"; // forum/floor/vocab.py

// ---- What happened --------------------------------------------------------------------------------------------------

// Who is there after some steps, and the seats that they fill, count for and vote for on a point.
export function reckon({ rules, people, items, log }, item) {
  const present = new Map(), accredited = new Set(), recusals = new Set();
  const known = new Map(people.map((one) => [one.id, one]));
  for (const step of log) {
    if (step.kind === "arrival") {
      present.set(step.who, step);
      accredited[step.sits ? "add" : "delete"](step.who);
    } else if (step.kind === "departure") present.delete(step.who);
    else if (step.kind === "recusal") recusals.add(`${step.who} ${step.item}`);
    else if (step.kind === "accreditation") {
      for (const one of people) if (one.seat === known.get(step.who)?.seat && one.capacity === "substitute") accredited.delete(one.id);
      accredited.add(step.who);
    }
    if (step.adjourns) present.clear();
  }
  const points = [item, items.find((one) => one.id === item)?.parent].filter(Boolean);
  const isRecused = (who) => points.some((one) => recusals.has(`${who} ${one}`));
  const sitters = people.filter(({ id }) => present.has(id) && accredited.has(id) && (rules.remote_counts || !present.get(id).isRemote));
  const there = new Set(sitters.map((one) => one.seat)), free = new Set(sitters.filter((one) => !isRecused(one.id)).map((one) => one.seat));
  const seats = (holds) => rules.seats.filter(holds).map((one) => one.id);
  const counted = seats((one) => one.counts && (rules.recused_counts ? there : free).has(one.id));
  const voters = seats((one) => one.has_vote && free.has(one.id));
  return { present, accredited, isRecused, filled: seats((one) => there.has(one.id)), counted, voters };
}

function strike(board, key) {
  const step = board.log.find((one) => one.key === key), isVote = ["voting", "result"].includes(step?.kind);
  board.log = board.log.filter((one) => one !== step && !(isVote && one.vote === step.vote));
  if (step?.kind === "accreditation") board.people.find((one) => one.id === step.who).waits = true;
}

function addMatter(board, words) {
  const text = words.trim().split(/\s+/).join(" "), { general, items } = board;
  if (items.some((one) => one.text === text)) return;
  const at = items.findLastIndex((one) => one.id === general || one.parent === general);
  items.splice(at + 1, 0, { id: BY_WORDS + text, parent: general, text, cite: "", after: items[at].id });
}

function stateOf({ log }) {
  return STATES[log.findLast((one) => one.kind in STATES)?.kind] ?? "called";
}

function dayOf({ zone }, when) {
  return new Date(when).toLocaleDateString("sv", { timeZone: zone }); // 2023-06-12
}

// Go on to an hour. If another day comes while the session is suspended, everybody has gone home.
function passTime(board, when) {
  if (stateOf(board) === "suspended" && dayOf(board, when) > dayOf(board, board.when)) board.log.at(-1).adjourns = true;
  board.when = when;
}

function accredit(board, person) {
  for (const one of board.people) one.isReplaced ||= one !== person && one.seat === person.seat && one.capacity === "substitute";
  person.waits = false;
}

// A vote that approves a nomination accredits the substitute.
function accreditNominee(board, voting) {
  const nominee = voting?.purpose === "matter" && board.items.find((one) => one.id === voting.item)?.nominee;
  const person = board.people.find((one) => one.waits && one.id === nominee);
  if (!person) return;
  board.log.push({ key: voting.vote + ACCREDITS, kind: "accreditation", who: person.id, item: voting.item, vote: voting.vote });
  board.words[voting.vote + ACCREDITS] = person.label;
  accredit(board, person);
}

// Add a step that waits to the log, as the site would.
function take(board, { key, fields, words, when }) {
  const said = Object.fromEntries(fields), kind = KINDS[said.do];
  passTime(board, when);
  if (said.do === "strike") return strike(board, said.step);
  if (said.do === "matter") return addMatter(board, said.text);
  const named = said.do === "item" ? said.item : said.on;
  const item = board.items.find((one) => [one.id, BY_WORDS + one.text].includes(named));
  const step = { key, kind, who: said.who, item: item?.id, vote: said.vote, isNew: true, text: said.text };
  const person = board.people.find((one) => one.id === said.who);
  board.words[key] = said.do === "item" && item ? `${words} · ${item.text}` : words;
  board.log.push(step);
  if (said.do === "guest") board.people.push({ id: (step.who = key), label: [said.name, said.title].filter(Boolean).join(", "), isNew: true });
  if (kind === "arrival") Object.assign(step, { isRemote: said.do === "connect" || "is_remote" in said, sits: person?.seat && !person.waits && !person.isReplaced });
  if (kind === "suspension") step.adjourns = said.resumes_at?.slice(0, 10) > dayOf(board, when);
  if (kind === "accreditation" && person) accredit(board, person);
  if (kind === "result") {
    const count = (ballot) => Number(said[ballot] || 0) + fields.filter(([name, value]) => name.startsWith("seat-") && value === ballot).length;
    step.approves = count("yes") > count("no") || (count("yes") === count("no") && said.casting === "yes");
    if (step.approves) accreditNominee(board, board.log.find((one) => one.kind === "voting" && one.vote === step.vote));
  }
  if (kind !== "voting") return;
  Object.assign(step, { vote: key, question: said.question || item?.text, method: said.method ?? "unanimity", purpose: said.purpose || "matter" });
  if (step.method !== "unanimity") return;
  board.log.push({ key: key + SECOND_HALF, kind: "result", vote: key, approves: true });
  board.words[key + SECOND_HALF] = words;
  accreditNominee(board, step);
}

function flagsOf({ state, vote, item, coming, last, isMet, board, approved }) {
  const isSettled = item && item.kind !== "act" && approved.some((one) => one.item === item.id && one.question === item.text);
  const isOpen = state === "open", idle = isOpen && !vote, named = ["roll-call", "unanimity"].includes(vote?.method);
  const running = ["called", "open", "suspended"].includes(state);
  const early = state === "called" && Date.parse(board.when) < Date.parse(board.notBefore);
  return {
    [state]: true, scripted: true, running, over: !running, met: isMet, unmet: !isMet,
    early, opens: state === "called" && isMet && !early, fails: state === "called" && !isMet, voting: vote, named, summed: !named, idle,
    votable: idle && isMet, unanimous: idle && isMet && item && !isSettled, settled: isOpen && isSettled,
    approvable: item?.isApprovable, nominated: isOpen && board.people.some((one) => one.waits && one.id === item?.nominee),
    next: idle && coming, closes: (isOpen || state === "suspended") && !vote,
    reading: isOpen && item?.kind === "act", undoable: last, blank: !board.keys.length && !last,
    accredits: isOpen && board.people.some((one) => one.waits),
  };
}

function readStanding(board) {
  const of = (...kinds) => board.log.filter((one) => kinds.includes(one.kind));
  const state = stateOf(board);
  const results = new Map(of("result").map((one) => [one.vote, one]));
  const vote = of("voting").find((one) => !results.has(one.vote));
  const at = board.items.findIndex((one) => one.id === of("item").at(-1)?.item), item = board.items[at];
  const room = reckon(board, vote ? vote.item : item?.id), turn = of("result", "agreement", "item").at(-1);
  return {
    board, state, vote, item, room, coming: board.items[at + 1], isMet: room.counted.length >= board.rules.needed,
    last: board.log.findLast((one) => one.key in board.words), past: of("item").map((one) => one.item),
    approved: of("voting").filter((one) => results.get(one.vote)?.approves), fresh: turn?.kind === "result" && turn.vote,
  };
}

// ---- The page -------------------------------------------------------------------------------------------------------

export function say(page, name) {
  return page.querySelector("#spares").content.querySelector(`[data-words=${name}]`).textContent;
}

function copySpare(page, selector) {
  return page.querySelector("#spares").content.querySelector(selector).cloneNode(true);
}

function make(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

function cut(words, most = 90) {
  return words.length > most ? `${words.slice(0, most - 1)}…` : words;
}

function flag(elements, flags) {
  for (const one of elements) one.hidden = !flags[one.dataset.if];
}

function offer(page, selector, choices, chosen) {
  const select = page.querySelector(selector);
  select?.replaceChildren(new Option(select.options[0].text, ""), ...choices.map(([value, words]) => new Option(cut(words), value, value === chosen)));
}

function drawRoll(page, { board, room }, running) {
  for (const one of board.people) {
    if (one.isNew) {
      const row = copySpare(page, ".person");
      Object.assign(row, { id: `who-${one.id}` }).dataset.who = row.querySelector("[name=who]").value = one.id;
      row.querySelector("[data-name]").textContent = one.label;
      for (const button of row.querySelectorAll("button")) {
        button.dataset.says = button.dataset.says.replace("{who}", () => one.label);
        button.querySelector(".unseen").textContent = `: ${one.label}`;
      }
      page.querySelector("#guests").append(row);
    }
    const here = room.present.get(one.id), waits = one.seat && (here ? !room.accredited.has(one.id) : one.waits);
    const flags = { here, remote: here?.isRemote, waits, recused: room.isRecused(one.id), comes: running && !here, leaves: running && here };
    flag(page.querySelectorAll(`[data-who="${one.id}"] [data-if]`), flags);
  }
  for (const one of page.querySelectorAll("[data-seat]")) one.classList.toggle("is-here", room.filled.includes(one.dataset.seat));
  for (const one of page.querySelectorAll("[data-thread]")) one.className = room.counted.includes(one.dataset.thread) ? "accepted" : "not-started";
  for (const one of page.querySelectorAll("[data-voter]")) one.hidden = !room.voters.includes(one.dataset.voter);
}

function drawAgenda(page, { board, item, past }, { idle, running }) {
  const find = (id) => [...page.querySelectorAll("[data-point]")].find((one) => one.dataset.point === id);
  for (const one of board.items) {
    if (one.after) {
      const made = Object.assign(find(one.after).cloneNode(true), { id: "", className: "is-below" }), button = made.querySelector("button");
      made.dataset.point = button.value = one.id;
      [button.dataset.says, made.querySelector("b").textContent, made.querySelector("span").textContent] = ["+", "+", one.text];
      find(one.after).after(made);
    }
    const row = find(one.id), isAtHand = running && one === item;
    row.classList.toggle("is-past", past.includes(one.id) && !isAtHand);
    row.querySelector("button").disabled = !idle;
    if (isAtHand) row.setAttribute("aria-current", "step");
    else row.removeAttribute("aria-current");
  }
}

function drawChoices(page, { board, room, item, approved, fresh }) {
  const people = (holds) => board.people.filter(holds).map((one) => [one.id, one.label]);
  offer(page, "#speak-who", people((one) => room.present.has(one.id)));
  offer(page, "#recuse-who", people((one) => room.present.has(one.id) && one.seat));
  offer(page, "#accredit-who", people((one) => one.waits), item?.nominee);
  offer(page, "#accredit-vote", approved.map((one) => [one.vote, one.question]), item && approved.findLast((one) => one.item === item.id)?.vote);
  offer(page, "#agree-vote", approved.map((one) => [one.vote, `${board.decision} ${one.question}`]), fresh);
  offer(page, "#strike-step", board.log.filter((one) => one.key in board.words).map((one) => [one.key, board.words[one.key]]).reverse());
  for (const { key, text } of board.log.filter((one) => one.isNew && one.kind === "agreement")) {
    const box = make("input", { type: "checkbox", name: "cites", value: key });
    page.querySelector("#agree-cites").append(make("div", {}, make("label", {}, box, cut(text))));
  }
}

function drawStanding(page, board) {
  const standing = readStanding(board), flags = flagsOf(standing), { room, item, vote, last, coming } = standing;
  const write = (selector, words) => { page.querySelector(selector).textContent = words ?? ""; };
  const fill = (selector, value) => page.querySelectorAll(selector).forEach((one) => { one.value = value ?? ""; });
  flag(page.querySelectorAll("[data-if]"), flags);
  drawRoll(page, standing, flags.running);
  drawAgenda(page, standing, flags);
  drawChoices(page, standing);
  page.querySelector("#quorum").classList.toggle("is-met", standing.isMet);
  page.querySelector("#now").className = `now${flags.suspended ? " is-paused" : flags.running ? "" : " is-over"}`;
  write("[data-present]", room.counted.length);
  write("[data-cite]", item?.cite && `· ${item.cite}`);
  write("[data-item]", item?.text ?? say(page, "opened"));
  write("[data-question]", vote?.question);
  write("[data-voters]", room.voters.length);
  write("[data-voter-names]", board.rules.seats.filter((one) => room.voters.includes(one.id)).map((one) => one.label).join("; "));
  write("#last", last && cut(board.words[last.key], 70));
  const pause = board.log.findLast((one) => one.kind === "suspension");
  if (pause?.isNew) write("[data-pause-words]", pause.text);
  for (const one of page.querySelectorAll("[data-again]")) one.hidden = board.log.some(({ isNew, question }) => isNew && question === one.dataset.again);
  fill("[name=on]:not([data-kept])", item?.id);
  fill("[name=seen]", room.voters.join(" "));
  fill("#form-now [name=item]", coming?.id);
  fill("#ballot [name=vote]", vote?.vote);
  fill("#undo [name=step]", last?.key);
}

function drawRefusal(page, step) {
  const note = Object.assign(copySpare(page, "[data-spare=refusal]"), { id: `refused-${step.key}` });
  const form = step.form.startsWith("form-") && page.querySelector(`#${step.form}`);
  note.querySelector("[data-what]").textContent = step.words;
  note.querySelector("[data-why]").textContent = step.refusal;
  note.querySelector("[data-holds]").hidden = !step.holds;
  note.querySelector("[data-settle=mend]").hidden = !form || !form.querySelector(".field, fieldset") || Boolean(form.closest("[hidden]"));
  for (const button of note.querySelectorAll("button")) button.dataset.step = step.key;
  page.querySelector("#refusals").append(note);
}

function drawLine(page, steps, line) {
  const count = steps.filter((one) => !one.isTaken && !one.refusal).length, isRefused = steps.some((one) => one.refusal);
  const isStuck = line !== "up" || steps.some((one) => one.refusal && one.holds);
  const words = [isRefused && "refused", line === "down" && "down", count && isStuck && (count === 1 ? "one" : "many")].filter(Boolean);
  if (!words.length) words.push(count ? "sending" : "saved");
  Object.assign(page.querySelector("#line"), {
    hidden: false,
    className: `line${isStuck || isRefused ? " is-waiting" : ""}${isRefused ? " is-refused" : ""}`,
    textContent: words.map((one) => say(page, one).replace("{n}", count)).join(" "),
  });
  page.querySelector("#signed-out").hidden = line !== "out";
  // The act, and a correction of the roll, are made of what the site has.
  if (count) for (const link of page.querySelectorAll("#now a, #recount a")) link.hidden = true;
}

export function draw(page, steps, line, now) {
  const board = JSON.parse(page.dataset.board);
  const waiting = steps.filter((one) => !one.refusal && !board.keys.includes(one.key));
  for (const step of waiting) {
    take(board, step);
    const time = new Date(step.when).toLocaleTimeString("es-MX", { timeStyle: "short", hourCycle: "h23", timeZone: board.zone });
    const words = make("p", {}, board.words[step.key] ?? step.words, ...(step.isTaken ? [] : [" ", make("em", {}, `(${say(page, "waits")})`)]));
    page.querySelector("#log").prepend(make("li", { id: `note-${step.key}`, className: "is-waiting" }, make("time", {}, time), words));
  }
  passTime(board, now);
  if (!board.isShut) drawStanding(page, board);
  for (const step of steps) if (step.refusal) drawRefusal(page, step);
  drawLine(page, steps, line);
}
