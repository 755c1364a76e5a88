// Comforts only: every page does its work without this file.
"use strict";

// A soft limit counts as the server does: NFC code points, a line break as one.
const counted = (text) => [...text.replace(/\r\n?/g, "\n").normalize("NFC")].length;

function watchCounters(root) {
  for (const counter of root.querySelectorAll("[data-counts]")) {
    const box = document.getElementById(counter.dataset.counts);
    box?.addEventListener("input", () => {
      const n = counted(box.value);
      counter.querySelector("[data-count]").textContent = n.toLocaleString("es-MX");
      counter.classList.toggle("over", n > counter.dataset.limit);
    });
  }
}

function offerCopies(root) {
  for (const button of root.querySelectorAll("[data-copy]")) {
    if (!navigator.clipboard) continue;
    button.hidden = false;
    const { textContent, ariaLabel } = button;
    button.addEventListener("click", async () => {
      const { copy, done, failed } = button.dataset;
      const said = await navigator.clipboard.writeText(copy).then(() => done, () => failed);
      Object.assign(button, { textContent: said, ariaLabel: null });
      setTimeout(() => Object.assign(button, { textContent, ariaLabel }), 3000); // the clipboard holds only the last
    });
  }
}

function offerPrint(root) {
  for (const button of root.querySelectorAll("[data-print]")) {
    button.hidden = false;
    button.addEventListener("click", () => print());
  }
}

function wake(root) {
  watchCounters(root);
  offerCopies(root);
  offerPrint(root);
}

// What forms need comes to pages with something to type, after a form was sent, and to whoever follows another account.
function bringForms({ forms, account }) {
  const typed = 'form[method="post"]:not([data-forget]) :is(textarea, select, input:not([type="hidden"]))';
  const isNew = account !== undefined && (localStorage.account ?? account) !== account;
  if (isNew || sessionStorage.sent || document.querySelector(`${typed}, form[action$="/logout/"]`)) import(forms);
}

// The line of plain.js comes with a key or the focus, never under a click.
function offerClarity({ target: box }) {
  const place = box.matches?.("textarea") && box.parentNode.querySelector("[data-prose]:empty");
  if (!place || box.value.length < 40) return;
  place.innerHTML = `<details><summary>${place.dataset.title}</summary></details>`;
  import(place.dataset.script).then(({ watch }) => watch(box, place), () => {});
}

addEventListener("input", offerClarity);
addEventListener("focusin", offerClarity);
addEventListener("keydown", ({ key }) => {
  const menu = key === "Escape" ? document.querySelector("#tasks [open] > summary") : null;
  menu?.click();
  menu?.focus();
});
wake(document);
try {
  bringForms(document.currentScript.dataset);
} catch {
  // This browser keeps nothing.
}
document.addEventListener("htmx:load", (event) => event.target !== document.body && wake(event.target));
// After a refusal, start at what is wrong.
document.getElementById("errors")?.focus();
