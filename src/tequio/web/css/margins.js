// Comment on the very words that one selects. Without this file they are copied into the form.
"use strict";

const offer = document.querySelector("[data-quoting]"); // beside a whole text
const field = document.querySelector('input[name="quote"]'); // on the page of a paragraph
const LONGEST = 600; // the server cuts a quote shorter than this

// Return the words of a range, without the calls of footnotes.
function readWords(range) {
  const copy = range.cloneContents();
  for (const call of copy.querySelectorAll("[role=doc-noteref]")) call.remove();
  return copy.textContent;
}

// Return the paragraph in which a selection begins, and the words selected in it.
function readSelection() {
  const selection = document.getSelection();
  if (selection.isCollapsed) return {};
  const range = selection.getRangeAt(0).cloneRange();
  const start = range.startContainer;
  const holder = (start instanceof Element ? start : start.parentElement).closest("[data-words]");
  if (!holder) return {};
  if (!holder.contains(range.endContainer)) range.setEnd(holder, holder.childNodes.length);
  const before = document.createRange();
  before.setStart(holder, 0);
  before.setEnd(holder, holder.childNodes.length);
  const text = readWords(before);
  before.setEnd(start, range.startOffset);
  // A word that was selected by half is taken whole.
  const isInWord = (at) => at > 0 && /^[\p{L}\p{N}_]{2}$/u.test(text.slice(at - 1, at + 1));
  let from = readWords(before).length;
  let to = from + Math.min(readWords(range).length, LONGEST);
  while (isInWord(from)) from--;
  while (isInWord(to)) to++;
  const words = text.slice(from, to).replace(/\s+/g, " ").trim();
  return /[\p{L}\p{N}]/u.test(words) ? { holder, words } : {};
}

document.addEventListener("selectionchange", () => {
  const { holder, words } = readSelection();
  if (field && words) field.value = words;
  if (!offer) return;
  if (words) {
    const page = holder.closest(".passage, tr").querySelector("a.margin").pathname;
    offer.href = `${page}?${new URLSearchParams({ cita: words })}#write`;
  }
  offer.hidden = !words && document.activeElement !== offer;
});
offer?.addEventListener("mousedown", (event) => event.preventDefault()); // pressing it must not end the selection
offer?.addEventListener("blur", () => (offer.hidden = !readSelection().words));
for (const hint of document.querySelectorAll("[data-with-script]")) hint.hidden = false;
