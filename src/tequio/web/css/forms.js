// What somebody types is lost neither with a tab nor with the line. Comforts only: every form works without this file,
// which tequio.js brings where something can be typed. What it says stands in components/form_notes.html.
const WEEK = 7 * 24 * 60 * 60 * 1000;
const TYPED = "textarea, select, input:not([type=hidden], [type=password], [type=file], [type=submit])";
// The content policy of the site, for the pages that its worker shows.
const POLICY = "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data:; object-src 'none'; "
  + "base-uri 'self'; form-action 'self'; frame-ancestors 'none'";
const { account, secret, fetched } = document.querySelector("script[data-forms]").dataset;
const [{ type, redirectCount, responseStatus }] = performance.getEntriesByType("navigation");
const page = document.documentElement;
const notes = document.getElementById("form-notes");
// The answer to a form that leads nowhere, as with its errors, has an address of its own: the form's, and a name.
const isAnswer = /[?&]envio=/.test(location.search);
const here = location.pathname + location.search.replace(/[?&]envio=.*/, "");
const forms = nameForms();

// ---- Whose it is ----------------------------------------------------------------------------------------------------

// A visitor's words stay in their tab. An official's wait for the next session, and for nobody else.
const shelf = account ? localStorage : sessionStorage;
const pages = `forms-${account}`;

async function forgetPages(mine) {
  for (const name of (await globalThis.caches?.keys()) ?? []) if (name.split(" ")[0] !== mine) await caches.delete(name);
}

function forgetOthers() {
  if (account === undefined) return; // a page that failed knows nobody
  forgetPages(pages);
  if (account && localStorage.account !== account) localStorage.clear();
  if (account) localStorage.account = account;
  for (const key of Object.keys(shelf)) {
    if (key.startsWith("typed ") && JSON.parse(shelf[key]).at < Date.now() - WEEK) delete shelf[key];
  }
}

function forgetAll() {
  localStorage.clear();
  sessionStorage.clear();
  forgetPages();
}

// ---- Fields ---------------------------------------------------------------------------------------------------------

function isKept(form) {
  const isLeft = form.matches("[data-forget], [data-saves]"); // answering.js keeps the latter
  return form.method === "post" && !isLeft && !form.querySelector("[type=password]");
}

function isChoice(field) {
  return field.type === "checkbox" || field.type === "radio";
}

// Each field by a name of its own: the boxes of one question share theirs.
function fieldsOf(form) {
  const fields = new Map();
  for (const field of form.elements) {
    if (!field.name || !field.matches(TYPED)) continue;
    let name = isChoice(field) ? `${field.name}=${field.value}` : field.name;
    while (fields.has(name)) name += "+";
    fields.set(name, field);
  }
  return fields;
}

// What a field holds, or what it held when it came from the site.
function read(field, isFirst = false) {
  if (isChoice(field)) return isFirst ? field.defaultChecked : field.checked;
  if (!field.options) return (isFirst ? field.defaultValue : field.value).replace(/\r\n?/g, "\n");
  const chosen = [...field.options].filter((one) => (isFirst ? one.defaultSelected : one.selected));
  return (chosen.length || field.multiple ? chosen : [...field.options].slice(0, 1)).map((one) => one.value).join("\n");
}

function write(field, value) {
  if (isChoice(field)) field.checked = value;
  else if (field.options) for (const one of field.options) one.selected = value.split("\n").includes(one.value);
  else field.value = value;
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

// ---- What is kept of a form: {at, fields: {name: [what the site held, what was typed]}} -----------------------------

// The forms of this page that are kept, each with its key: the same on the page that sends it back with its errors.
// A form whose answer lacks the rows that were saved says its name in data-draft.
function nameForms() {
  const named = new Map(), keys = new Set();
  for (const form of document.forms) {
    if (!isKept(form) || !fieldsOf(form).size) continue;
    const name = form.dataset.draft ?? fieldsOf(form).keys().next().value;
    let key = `typed ${form.getAttribute("action") || here} ${name}`;
    while (keys.has(key)) key += "+";
    keys.add(key);
    named.set(form, key);
  }
  return named;
}

function load(form) {
  return JSON.parse(shelf.getItem(forms.get(form)) ?? '{"fields": {}}');
}

function save(form, draft) {
  if (Object.keys(draft.fields).length) shelf.setItem(forms.get(form), JSON.stringify(draft));
  else shelf.removeItem(forms.get(form));
}

function keep(form, changed) {
  if (account && localStorage.account !== account) return; // signed out in another tab
  const draft = load(form);
  for (const [name, field] of fieldsOf(form)) {
    if (field.name !== changed.name && read(field) === read(field, true)) continue;
    const before = draft.fields[name]?.[0] ?? read(field, true);
    if (read(field) === before) delete draft.fields[name];
    else draft.fields[name] = [before, read(field)];
  }
  draft.at = Date.now();
  save(form, draft);
  signKept(form, draft.at);
}

// Of a form that came back with its errors, only what stands there is still to be done.
function keepReturned(form) {
  const draft = load(form), fields = fieldsOf(form);
  for (const [name, change] of Object.entries(draft.fields)) {
    const field = fields.get(name);
    if (field) change[1] = read(field, true);
    if (!field || change[0] === change[1]) delete draft.fields[name];
  }
  save(form, draft);
}

// Back fetches a page anew, and the browser puts in what was typed. What of it was accepted stands in no draft, and nobody
// is to send it twice. An answer keeps its form's name, by which the site knows what it did.
function clearAccepted() {
  if (isAnswer) return;
  for (const form of forms.keys()) {
    const { fields: left } = load(form), fields = [...fieldsOf(form)];
    if (!fields.some(([name, field]) => !left[name] && read(field) !== read(field, true))) continue;
    form.reset();
    for (const [name, field] of fields) if (left[name]) write(field, left[name][1]);
  }
}

function offerKept(form) {
  const { at, fields: left } = load(form), fields = fieldsOf(form), names = Object.keys(left);
  if (!names.some((name) => !fields.has(name) || read(fields.get(name)) !== left[name][1])) return;
  const note = copyNote("left", at), folded = form.closest("details:not([open])");
  const has = {
    changed: names.some((name) => fields.has(name) && read(fields.get(name), true) !== left[name][0]),
    rows: names.some((name) => !fields.has(name)),
    files: form.querySelector("[type=file]"),
  };
  for (const part of note.querySelectorAll("[data-if]")) part.hidden = !has[part.dataset.if];
  note.addEventListener("click", ({ target }) => {
    if (!target.dataset.do) return;
    if (target.dataset.do === "forget") shelf.removeItem(forms.get(form));
    else for (const name of names) if (fields.has(name)) write(fields.get(name), left[name][1]);
    note.remove();
    if (folded) folded.open = true;
    (fields.get(names[0]) ?? fields.values().next().value).focus();
  });
  (folded ?? form).before(note);
}

// ---- What is said ---------------------------------------------------------------------------------------------------

function copyNote(name, at = Date.now()) {
  const note = notes.content.querySelector(`[data-note=${name}]`).cloneNode(true);
  const day = new Date(at).toLocaleDateString(page.lang, { weekday: "long" });
  const time = new Date(at).toLocaleTimeString(page.lang, { timeStyle: "short", hourCycle: "h23" });
  for (const walk = document.createTreeWalker(note, NodeFilter.SHOW_TEXT); walk.nextNode(); ) {
    walk.currentNode.data = walk.currentNode.data.replace("{day}", day).replace("{time}", time);
  }
  return note;
}

const signs = new WeakMap();

// Read aloud once: the hours that follow are for the eyes.
function signKept(form, at) {
  const text = copyNote("kept", at).textContent, known = signs.get(form);
  if (known) {
    if (known.textContent && known.textContent !== text) {
      known.removeAttribute("role");
      known.textContent = text;
    }
    return;
  }
  const sign = copyNote("kept");
  sign.textContent = "";
  signs.set(form, sign);
  [...form.querySelectorAll("[type=submit]")].at(-1)?.after(sign);
  setTimeout(() => { sign.textContent = text; }, 300); // a region that is born full is not read
}

// ---- Sending --------------------------------------------------------------------------------------------------------

let sent = null; // {form, button, isAgain} of what was sent last
let isWaiting = false;
let mayGo = false;

// A proxy without its site answers 502 or 504.
async function isReached() {
  const how = { method: "HEAD", cache: "no-store", redirect: "manual", signal: AbortSignal.timeout?.(8000) };
  return fetch("/salud", how).then(({ status }) => status !== 502 && status !== 504, () => false);
}

function pause(note) {
  return new Promise((go) => {
    setTimeout(go, 5000);
    addEventListener("online", go, { once: true });
    note.addEventListener("click", go, { once: true });
  });
}

async function sendWhenReached() {
  if (isWaiting) return;
  isWaiting = true;
  let note = null;
  while (!(await isReached())) {
    if (!note) {
      note = copyNote("waiting");
      note.querySelector("button").addEventListener("click", () => note.remove());
      sent.form.append(note);
    }
    await pause(note);
    if (!note.isConnected) break;
  }
  isWaiting = false;
  const wasAway = note !== null;
  if (wasAway && !note.isConnected) return; // whoever wrote it would rather not
  note?.remove();
  // The site answers, and did not take this form twice: whoever wrote it decides.
  if (sent.isAgain && !wasAway) return sent.form.append(copyNote("refused"));
  sendNow(sent, !wasAway);
}

function sendNow({ form, button }, isAgain) {
  mayGo = true;
  form.requestSubmit(button);
  mayGo = false;
  sent.isAgain = isAgain;
}

function onSubmit(event) {
  const form = event.target;
  if (forms.size && !here.startsWith("/cuenta/")) delete sessionStorage.sent;
  if (event.defaultPrevented || form.method !== "post") return;
  if (form.matches('[action$="/logout/"]')) return forgetAll();
  form.querySelector("[data-note=refused]")?.remove();
  sent = { form, button: event.submitter };
  if (forms.has(form)) sessionStorage.sent = forms.get(form);
  // In WebKit the worker passes no form on: try the line first.
  if (mayGo || (navigator.onLine && !navigator.vendor.startsWith("Apple")) || !notes || !form.requestSubmit) return;
  event.preventDefault();
  sendWhenReached();
}

// The page after a form tells what became of it: one that was accepted leads on.
function settleSent() {
  const key = sessionStorage.sent;
  // Another way in than the one that leads on with the form: nobody has accepted it.
  if (here.startsWith("/cuenta/login") && !location.search.includes("envio")) delete sessionStorage.sent;
  // A login may come between, or a page that asks for patience.
  const isBeingDone = responseStatus === 503 || document.querySelector("[data-being-done]");
  if (!key || here.startsWith("/cuenta/") || isBeingDone) return;
  delete sessionStorage.sent;
  const isLedOn = redirectCount || (fetched === "" && type === "navigate"); // WebKit counts no redirects
  if (isAnswer) for (const [form, name] of forms) name === key && keepReturned(form);
  else if (isLedOn && document.referrer.startsWith(origin)) shelf.removeItem(key);
}

// ---- Without a line -------------------------------------------------------------------------------------------------

// Keep a page as it came, with its files, for the worker to show without a line.
export async function keepPage(copy) {
  if (!(await navigator.serviceWorker.register("/trabajador.js"))) return;
  copy.dataset.kept = Date.now();
  copy.querySelector(".messages")?.remove();
  const cache = await caches.open(pages);
  for (const request of await cache.keys()) {
    const { headers } = await cache.match(request);
    if ((headers.get("Kept") ?? Infinity) < Date.now() - WEEK) await cache.delete(request);
  }
  const headers = { "Content-Type": "text/html", "Content-Security-Policy": POLICY, Kept: copy.dataset.kept };
  headers["Cross-Origin-Opener-Policy"] = "same-origin"; // or Firefox forgets what was sent
  const used = performance.getEntriesByType("resource").map((one) => new URL(one.name).pathname);
  // WebKit puts nothing over what it has lost.
  for (const path of [here, ...used]) if (!(await cache.match(path))) await cache.delete(path);
  await cache.put(here, new Response(`<!doctype html>${copy.outerHTML}`, { headers }));
  await cache.addAll(new Set(used.filter((path) => path.startsWith("/static/"))));
}

// ---- This page ------------------------------------------------------------------------------------------------------

forgetOthers();
settleSent();
if (page.dataset.kept) {
  document.querySelector("main").prepend(copyNote("offline", Number(page.dataset.kept)));
} else if ((forms.size || document.querySelector("[data-saves]")) && navigator.serviceWorker && !isAnswer
  && !document.querySelector("#errors, [data-forget]") && secret === undefined) { // a private link
  const copy = page.cloneNode(true);
  if (document.readyState === "complete") keepPage(copy);
  else addEventListener("load", () => keepPage(copy));
}
if (type === "back_forward") clearAccepted();
addEventListener("pageshow", ({ persisted }) => persisted && clearAccepted());
for (const form of forms.keys()) offerKept(form);
addEventListener("submit", onSubmit);
// A link leads on too, and nothing was accepted.
addEventListener("click", ({ target }) => {
  if (target.closest("a") && !target.closest("[data-being-done]")) delete sessionStorage.sent;
});
addEventListener("input", ({ target }) => {
  if (forms.has(target.form) && target.matches(TYPED)) keep(target.form, target);
});
// The worker saw a form fail on its way.
navigator.serviceWorker?.addEventListener("message", ({ ports }) => {
  if (!sent || !notes) return;
  ports[0].postMessage("heard");
  sendWhenReached();
});
