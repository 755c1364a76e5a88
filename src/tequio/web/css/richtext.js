// The toolbar of a box of shaped text (components/editor.html). It only types the signs that anybody may type by hand.
const SIGNS = { bold: "**", italic: "*", raised: "^", lowered: "~" };
const LINE_SIGN = /^(?:#{1,3} |- |\d+\. )?\s*/;

// Typed as if by a key, so that Ctrl+Z takes it back; then some of it is selected.
function put(box, start, end, text, from = 0, to = text.length) {
  box.focus();
  box.setSelectionRange(start, end);
  if (!document.execCommand(text ? "insertText" : "delete", false, text)) {
    box.setRangeText(text);
    box.dispatchEvent(new Event("input", { bubbles: true }));
  }
  box.setSelectionRange(start + from, start + to);
}

// What is selected, without the blanks at its ends: a sign must touch its words.
function selection({ value, selectionStart: start, selectionEnd: end }) {
  const chosen = value.slice(start, end), words = chosen.trim();
  const at = words ? start + chosen.indexOf(words) : end;
  return { start: at, end: at + words.length, words };
}

function isShaped({ value }, start, end, sign) {
  let n = 0;
  while (value[start - n - 1] === sign[0] && value[end + n] === sign[0]) n++;
  return n === sign.length || n === 3;
}

// Each line is a paragraph, and gets signs of its own, after those of a heading or a list.
function wrap(box, sign) {
  const { start, end, words } = selection(box), n = sign.length, isShift = !sign.startsWith("*");
  if (isShaped(box, start, end, sign)) return put(box, start - n, end + n, isShift ? words.replaceAll("\\ ", " ") : words);
  if (!words) return put(box, start, end, sign + sign, n, n);
  const beginsLine = start === 0 || box.value[start - 1] === "\n";
  const lines = words.split("\n").map((line, at) => {
    const lead = at || beginsLine ? line.match(LINE_SIGN)[0] : "", rest = line.slice(lead.length).trimEnd();
    if (!rest || rest.startsWith("![")) return line;
    return lead + sign + (isShift ? rest.replaceAll(" ", "\\ ") : rest) + sign;
  });
  const text = lines.join("\n"), inset = lines.length === 1 && text !== words;
  put(box, start, end, text, inset ? text.indexOf(sign) + n : 0, text.length - (inset ? n : 0));
}

function link(box) {
  const { start, end, words } = selection(box);
  if (/^(https?:\/\/|mailto:)\S+$/i.test(words)) return put(box, start, end, `[](${words})`, 1, 1);
  const text = `[${words}](https://)`;
  put(box, start, end, text, words ? words.length + 3 : 1, words ? text.length - 1 : 1);
}

function note(box) {
  const { end } = selection(box);
  put(box, end, end, "^[]", 2, 2);
}

// One level deeper each time, and after the third a paragraph again.
function heading(box) {
  const { value, selectionStart: caret } = box, start = value.slice(0, caret).lastIndexOf("\n") + 1;
  const old = value.slice(start).match(/^(?:#{1,3} )?/)[0], next = old.length === 4 ? "" : `#${old || " "}`;
  const at = Math.max(next.length, caret - start + next.length - old.length);
  put(box, start, start + old.length, next, at, at);
}

// The picture goes below the line of the caret. Once a file is chosen, the browser asks for the rest and keeps it.
function offerPicture(box, fold, button) {
  const file = fold.querySelector("[type=file]"), line = fold.querySelector("[type=hidden]");
  file.addEventListener("change", () => {
    for (const one of fold.querySelectorAll("input:not([type=file], [type=hidden])")) one.required = file.files.length > 0;
  });
  fold.addEventListener("invalid", () => (fold.open = true), true);
  button.hidden = false;
  return () => {
    line.value = box.value.slice(0, box.selectionEnd).split("\n").length;
    fold.open = true;
    file.focus();
  };
}

// The toolbar is one stop of the Tab key; the arrows go along it.
function rove(bar) {
  const buttons = [...bar.querySelectorAll("button:not([hidden])")];
  const choose = (chosen) => buttons.forEach((one) => (one.tabIndex = one === chosen ? 0 : -1));
  choose(buttons[0]);
  bar.addEventListener("focusin", ({ target }) => choose(target));
  bar.addEventListener("keydown", (event) => {
    const at = buttons.indexOf(event.target), to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    buttons.at(to % buttons.length).focus();
  });
}

function wake() {
  for (const bar of document.querySelectorAll("[data-editor][hidden]")) {
    const box = bar.nextElementSibling, fold = box.form?.querySelector("[data-picture]");
    const picture = fold && offerPicture(box, fold, bar.querySelector("[data-shape=picture]"));
    const apply = ({ dataset: { shape } }) => (SIGNS[shape] ? wrap(box, SIGNS[shape]) : { link, note, heading, picture }[shape](box));
    for (const button of bar.querySelectorAll("button")) button.addEventListener("click", () => apply(button));
    box.addEventListener("keydown", (event) => {
      const isShortcut = (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
      const button = isShortcut && [...bar.children].find((one) => one.dataset.key === event.key.toLowerCase());
      if (!button) return;
      event.preventDefault();
      apply(button);
    });
    rove(bar);
    bar.hidden = box.readOnly || box.disabled;
  }
}

wake();
document.addEventListener("htmx:load", wake);
