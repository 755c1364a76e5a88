// A page follows a session: it asks one small address whether anything moved, and changes only what did.
// Comforts only: without this file the page has a link that loads it again. The secretary's page uses both functions.
const EVERY = 2000; // benchmarks/following.py reads it
const BEFORE_IT_OPENS = 10000;
const PATIENCE = 8000;
// What other scripts put into a page, and what people type, is left alone.
const FOREIGN = "[data-note]", WHOLE = "textarea, [data-prose], [data-own]";

function isSame(one, other) {
  return one.nodeName === other.nodeName && (one.id ?? "") === (other.id ?? "");
}

function firstChoice(select) {
  return (select.querySelector("[selected]") ?? select.options[0])?.value;
}

// Make an element like another, keeping its nodes: the focus, what is typed or chosen and what is unfolded stay.
export function morph(shown, next) {
  if (shown.nodeType !== Node.ELEMENT_NODE) {
    if (shown.data !== next.data) shown.data = next.data;
    return;
  }
  if (shown.matches(WHOLE)) return;
  if (shown.type === "checkbox" && shown.value !== next.value) shown.checked = false;
  const choice = shown.options && shown.value !== firstChoice(shown) ? shown.value : null;
  for (const name of new Set([...shown.getAttributeNames(), ...next.getAttributeNames()])) {
    const value = next.getAttribute(name);
    if (name === "open" || value === shown.getAttribute(name)) continue;
    if (value === null) shown.removeAttribute(name);
    else shown.setAttribute(name, value);
  }
  const wanted = [...next.childNodes].filter((one) => !one.matches?.(FOREIGN));
  const ids = new Set(wanted.map((one) => one.id));
  for (const one of [...shown.children]) if (one.id && !ids.has(one.id)) one.remove();
  const left = [...shown.childNodes].filter((one) => !one.matches?.(FOREIGN));
  for (const one of wanted) {
    const at = one.id ? left.findIndex((each) => isSame(each, one)) : left[0] && isSame(left[0], one) ? 0 : -1;
    if (at < 0) {
      shown.insertBefore(one, left[0] ?? null);
      continue;
    }
    for (const passed of left.splice(0, at)) passed.remove();
    morph(left.shift(), one);
  }
  for (const one of left) one.remove();
  if (shown.options && shown.value !== (choice ?? firstChoice(shown))) shown.value = choice ?? firstChoice(shown);
}

// Return a function that asks how a session stands: it answers what is told, null if that is as before, or fails.
export function listenTo(address) {
  let tag = null;
  return async () => {
    const headers = { "Accept-Language": document.documentElement.lang, ...(tag && { "If-None-Match": tag }) };
    const how = { headers, cache: "no-store", credentials: "omit", signal: AbortSignal.timeout?.(PATIENCE) };
    const answer = await fetch(address, how);
    if (answer.status === 304) return null;
    if (!answer.ok) throw new Error(answer.statusText);
    const told = await answer.json();
    tag = answer.headers.get("ETag");
    return told;
  };
}

function follow(root) {
  const ask = listenTo(root.dataset.follows), part = (name) => root.querySelector(`[data-${name}]`);
  let { state } = root.dataset, steps = Number(root.dataset.steps), failures = 0;

  function show(told) {
    if (told.steps < steps) return; // another process remembers an earlier moment
    const parts = new DOMParser().parseFromString(told.html, "text/html");
    for (const next of [...parts.body.children]) {
      const shown = document.getElementById(next.id);
      if (shown) morph(shown, next);
    }
    const news = told.news.filter(([number]) => number > steps).map(([, words]) => words);
    if (news.length) part("news").textContent = news.join(" ");
    ({ state, steps } = told);
  }

  async function look() {
    const began = Date.now();
    if (!document.hidden && !part("pause").checked) {
      try {
        const told = await ask();
        if (told) show(told);
        failures = 0;
      } catch {
        failures += 1;
      }
      part("lost").hidden = failures < 2;
    }
    const isOver = !["called", "open", "suspended"].includes(state);
    part("by-itself").hidden = isOver;
    const pause = state === "called" || failures > 2 ? BEFORE_IT_OPENS : EVERY;
    if (!isOver) setTimeout(look, began + pause - Date.now());
  }

  part("by-hand").hidden = true;
  part("by-itself").hidden = false;
  setTimeout(look, Math.random() * EVERY); // a whole room opens the link at once
}

const root = document.querySelector("[data-follows]");
if (root) follow(root);
