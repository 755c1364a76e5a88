// The secretary's page goes on when the line drops. Every form of it works without this file.
// A step is written into this browser first, and sent from there, in order. What the page shows is always the last page
// that the site gave, with the steps that wait drawn over it (console-drawing.js).
const root = document.querySelector("[data-console]");
const { account, forms } = document.querySelector("script[data-forms]").dataset;
const [{ morph, listenTo }, { draw, say }, { keepPage }] = await Promise.all(
  [root.dataset.following, root.dataset.drawing, forms].map((one) => import(one)),
);
const EVERY = 2000, PATIENCE = 15000;
const OF_THE_PAGE = ["csrfmiddlewaretoken", "sent_once", "key"];
const address = root.dataset.console, whose = `${account} ${address}`;
const ask = listenTo(root.dataset.pulse);

let given = root.cloneNode(true);
let steps = []; // {id, whose, key, when, fields, form, words, isUnsent, isTaken, refusal, holds}
let line = "up"; // or "down", or "out": nobody, or somebody else, is signed in
let isStale = true, isWorking = false, isWanted = false;
const mending = new Map(); // by form, the refused step whose words stand in it

// ---- What waits -----------------------------------------------------------------------------------------------------

// Not localStorage: that reaches the disk seconds later, and signing out empties it.
const shelf = await new Promise((done, fail) => {
  const asked = indexedDB.open("sessions");
  asked.onupgradeneeded = () => asked.result.createObjectStore("steps", { keyPath: "id", autoIncrement: true });
  asked.onsuccess = () => done(asked.result);
  asked.onerror = () => fail(asked.error);
});

// Change what waits, and read it anew: another tab may have changed it too.
function change(work = () => {}) {
  return new Promise((done, fail) => {
    const deal = shelf.transaction("steps", "readwrite", { durability: "strict" }), store = deal.objectStore("steps");
    work(store);
    const all = store.getAll();
    deal.oncomplete = () => done((steps = all.result.filter((one) => one.whose === whose)));
    deal.onabort = () => fail(deal.error);
  });
}

function makeKey() {
  return [...crypto.getRandomValues(new Uint8Array(16))].map((one) => one.toString(16).padStart(2, "0")).join("");
}

// The hour of the site, though the clock of this machine be wrong.
function tellTime() {
  return new Date(Date.now() + Number(localStorage.drift ?? 0)).toISOString();
}

// ---- What is shown --------------------------------------------------------------------------------------------------

function findSeen(selector, within = root) {
  return [...within.querySelectorAll(selector)].find((one) => !one.disabled && !one.closest("[hidden]"));
}

function show() {
  const next = given.cloneNode(true), focus = document.activeElement;
  const around = root.contains(focus) && [focus.closest("[data-who]")?.id, focus.closest("section[id]")?.id];
  // A page that was opened the day before serves on the day, also without a line.
  const early = next.querySelector("#early");
  if (early && Date.parse(tellTime()) >= Date.parse(early.dataset.until)) [early.hidden, next.querySelector("#desk").hidden] = [true, false];
  draw(next, steps, line, tellTime());
  const [before, after] = [root, next].map((one) => one.querySelector("#ballot [name=vote]").value);
  if (before !== after) root.querySelector("#form-count").reset();
  next.classList.toggle("has-keys", localStorage.keys !== "off");
  morph(root, next);
  if (!around || (focus.isConnected && !focus.closest("[hidden]"))) return;
  // What was pressed is gone: whoever uses the keyboard goes on from what took its place, but never from a vote.
  const near = [...around, "now"].map((id) => id && document.getElementById(id)).filter(Boolean);
  const found = near.map((one) => findSeen("[type=submit]:not(details *, [value=unanimity]), a.btn", one)).find(Boolean);
  (found ?? near.at(-1)).focus();
}

// ---- The line -------------------------------------------------------------------------------------------------------

function call(how = {}) {
  // The worker keeps no page under this address: an answer is the site's own.
  return fetch(`${address}?ahora`, { cache: "no-store", redirect: "manual", signal: AbortSignal.timeout?.(PATIENCE), ...how });
}

async function renew() {
  const taken = steps.filter((one) => one.isTaken), answer = await call();
  if (answer.status >= 500) throw new Error(answer.statusText);
  const page = new DOMParser().parseFromString(answer.ok ? await answer.text() : "", "text/html");
  const next = page.querySelector("[data-console]");
  line = next && page.querySelector("script[data-forms]").dataset.account === account ? "up" : "out";
  if (line === "out") return;
  localStorage.drift = Date.parse(next.dataset.now) - Date.now();
  // First the page that has them, then they are forgotten: a reload without a line finds each step in one or the other.
  if (navigator.serviceWorker) await keepPage(page.documentElement).catch(() => {});
  await change((store) => taken.forEach((one) => store.delete(one.id)));
  const known = new Set([...given.querySelectorAll("#log > li")].map((one) => one.id));
  const news = [...next.querySelectorAll("#log > li")].filter((one) => !known.has(one.id));
  if (news.length > taken.length) announce(news.map((one) => one.querySelector("p").textContent).join(" "));
  [given, isStale] = [next, false];
}

// Send a step; tell whether the site said yes or no to it.
async function send(step) {
  if (step.isUnsent) await change((store) => store.put(Object.assign(step, { isUnsent: false })));
  const body = new URLSearchParams([...step.fields, ["key", step.key], ["when", step.when]]);
  body.set("csrfmiddlewaretoken", given.querySelector("[name=csrfmiddlewaretoken]").value);
  const answer = await call({ method: "POST", body, headers: { Accept: "application/json" } });
  isStale = true;
  if (answer.type === "opaqueredirect" || answer.status === 403) return false; // the token or the sign-in is too old
  if (answer.status > 500 || [408, 429].includes(answer.status)) throw new Error(answer.statusText);
  const isOurs = answer.headers.get("Content-Type") === "application/json";
  if (answer.ok && !isOurs) throw new Error("A network's own page");
  const { refusal } = isOurs ? await answer.json() : { refusal: say(given, "failed") };
  await change();
  if (!steps.some((one) => one.id === step.id)) return true;
  // What was noted after it did not know that it would fail: that waits until somebody decides.
  const holds = steps.some((one) => one.id > step.id && !one.isTaken && !one.refusal);
  await change((store) => store.put(refusal ? { ...step, refusal, holds } : { ...step, isTaken: true }));
  return true;
}

function findNext() {
  const next = steps.find((one) => !one.isTaken && (!one.refusal || one.holds));
  return next?.refusal ? null : next;
}

async function work() {
  isWanted = true;
  if (isWorking) return;
  isWorking = true;
  while (isWanted) {
    isWanted = false;
    try {
      await change();
      if (line !== "up") await renew();
      while (line === "up" && findNext() && (await send(findNext()))) show();
      // A session that is not public yet has no such address: then the page itself is asked for.
      if (await ask().catch(() => true)) isStale = true;
      if (line === "up" && isStale) await renew();
    } catch {
      line = "down";
    }
    show();
  }
  isWorking = false;
}

// ---- What the secretary does ----------------------------------------------------------------------------------------

function announce(words) {
  root.querySelector("#news").textContent = words;
}

function empty(form) {
  form.reset();
  for (const field of form.elements) field.dispatchEvent(new Event("input", { bubbles: true })); // forms.js forgets it
}

async function note(form, button) {
  const data = new FormData(form, button), mended = mending.get(form.id), point = new Map(mended?.fields).get("on");
  // A corrected note stays on its point, and before those that wait: the page shows what comes after them.
  if (point) data.set("on", point);
  if (mended?.holds) data.delete("seen");
  const typed = [...data].filter(([name]) => !OF_THE_PAGE.includes(name));
  const fields = typed.filter(([name]) => !name.startsWith("seat-") || form.elements[name][0].closest("[hidden]") === null);
  const chosen = form.querySelector("select[name=who], select[name=step]")?.selectedOptions[0]?.text ?? form.querySelector("#last")?.textContent;
  const texts = ["title", "question", "text"].map((name) => new Map(fields).get(name));
  const words = [button?.dataset.says ?? form.dataset.says, chosen, ...texts].filter(Boolean).join(" · ");
  // What never left this machine is undone here, and nobody hears of it.
  const last = steps.at(-1), isTakenBack = form.id === "undo" && last?.isUnsent && form.step.value.startsWith(last.key);
  const { id, when = tellTime(), key = makeKey() } = mended ?? {};
  mending.delete(form.id);
  const step = { ...(id && { id }), whose, key, when, fields, form: form.id, words, isUnsent: line !== "up" };
  await change((store) => (isTakenBack ? store.delete(last.id) : store.put(step)));
  const fold = form.closest(".folds > details");
  empty(form);
  if (fold) {
    fold.open = false;
    fold.querySelector("summary").focus();
  }
  show();
  if (form.id === "form-vote") findSeen("#ballot input:not([type=hidden])")?.focus();
  announce(`${words}. ${findSeen(".quorum p")?.innerText ?? ""}`);
  work();
}

function reach(target) {
  for (let fold = target.closest("details"); fold; fold = fold.parentNode.closest("details")) fold.open = true;
  target.focus();
}

function putBack(step) {
  const form = document.getElementById(step.form);
  for (const field of form.querySelectorAll("textarea, select, input:not([type=hidden])")) {
    const values = step.fields.filter(([name]) => name === field.name).map(([, value]) => value);
    if (["checkbox", "radio"].includes(field.type)) field.checked = values.includes(field.value);
    else field.value = values[0] ?? "";
  }
  mending.set(form.id, step);
  reach(findSeen("textarea, select, input:not([type=hidden])", form));
}

async function settle({ dataset }) {
  const step = steps.find((one) => one.key === dataset.step);
  if (dataset.settle === "mend") return putBack(step);
  mending.delete(step.form);
  // Whoever sends it again has looked at who votes now.
  const again = { ...step, refusal: "", fields: step.fields.filter(([name]) => name !== "seen") };
  await change((store) => (dataset.settle === "drop" ? store.delete(step.id) : store.put(again)));
  show();
  work();
}

root.addEventListener("submit", (event) => {
  event.preventDefault();
  const form = event.target;
  if (form.isBeingNoted) return;
  form.isBeingNoted = true;
  note(form, event.submitter)
    .catch(() => alert(say(given, "full")))
    .finally(() => { form.isBeingNoted = false; });
});
root.addEventListener("click", (event) => {
  const button = event.target.closest("button");
  // The second of a double click would press the button that took the place of the first.
  if (button && event.detail > 1) event.preventDefault();
  else if (button?.dataset.settle) settle(button);
});
root.addEventListener("change", ({ target }) => {
  if (target.id !== "use-keys") return;
  localStorage.keys = target.checked ? "on" : "off";
  show();
});

// A key only leads to a button or a box: nothing is noted until Enter is pressed.
addEventListener("keydown", (event) => {
  const { key, target } = event, isTyping = target.matches("textarea, select, input:not([type=checkbox], [type=radio])");
  if (key === "Enter" && event.repeat && target.matches("button")) return event.preventDefault();
  if (key === "Enter" && (event.ctrlKey || event.metaKey) && target.form && !target.matches("button")) {
    return target.form.requestSubmit(findSeen("[type=submit]", target.form));
  }
  if (key === "Escape" && isTyping) return target.closest("details")?.querySelector("summary").focus();
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey || localStorage.keys === "off") return;
  let goal = /^[a-z]$/i.test(key) && findSeen(`[data-key=${key.toLowerCase()}]`);
  const way = { ArrowDown: 1, ArrowUp: -1 }[key];
  if (way && target.closest("#roll [data-who]")) {
    const rows = [...root.querySelectorAll("#roll [data-who]")];
    goal = rows[rows.indexOf(target.closest("[data-who]")) + way];
  }
  if (!goal) return;
  event.preventDefault();
  reach(goal.matches("button") ? goal : findSeen("textarea, select, button", goal) ?? goal);
});

root.querySelector("#use-keys").checked = localStorage.keys !== "off";
if (!document.documentElement.dataset.kept) localStorage.drift = Date.parse(root.dataset.now) - Date.now();
document.querySelector("[data-note=offline]")?.remove(); // this page says so itself, and only while it is true
await change();
show();
work();
setInterval(work, EVERY);
addEventListener("online", work);
