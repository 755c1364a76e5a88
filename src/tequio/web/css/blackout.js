// Draws black boxes with a mouse, a pen or a finger. Each becomes a ticked box of the form in files/boxes.html, which
// works without this file.
const WHOLE = 1000, LEAST = 3; // thousandths of the page
const form = document.getElementById("boxes");
const svg = form.querySelector(".sheet svg"), list = form.querySelector("[data-list]");
const pathOf = (input) => svg.querySelector(`[data-box="${input.value}"]`);
let drawn = null; // while a pointer is down: where it began, and its path

function locate({ clientX, clientY }) {
  const { left, top, width, height } = svg.getBoundingClientRect();
  const along = (share) => Math.round(Math.min(Math.max(share, 0), 1) * WHOLE);
  return [along((clientX - left) / width), along((clientY - top) / height)];
}

function stretch(event) {
  const [x, y] = locate(event), [fromX, fromY] = drawn.from;
  const [left, top, right, bottom] = [Math.min(x, fromX), Math.min(y, fromY), Math.max(x, fromX), Math.max(y, fromY)];
  drawn.path.setAttribute("d", `M${left} ${top}H${right}V${bottom}H${left}Z`);
  return [left, top, right, bottom];
}

function nameRange(start, end, numbers) {
  const { children: { length }, dataset } = form.querySelector(numbers);
  const first = Math.floor((start * length) / WHOLE) + 1, last = Math.ceil((end * length) / WHOLE);
  return first === last ? `${dataset.one} ${first}` : `${dataset.many} ${first}–${last}`;
}

function addBox(box, path) {
  const line = form.querySelector("template").content.cloneNode(true);
  path.dataset.box = box.join();
  Object.assign(line.querySelector("input"), { value: path.dataset.box, checked: true });
  const place = [nameRange(box[1], box[3], ".row-numbers"), nameRange(box[0], box[2], ".column-numbers")];
  line.querySelector("label").append(place.join(", "));
  list.append(line);
  list.hidden = false;
}

function cancel() {
  drawn?.path.remove();
  drawn = null;
}

svg.addEventListener("pointerdown", (event) => {
  cancel(); // a second finger moves the page
  if (!event.isPrimary || event.button) return;
  drawn = { from: locate(event), path: svg.appendChild(document.createElementNS(svg.namespaceURI, "path")) };
  svg.setPointerCapture(event.pointerId);
});
svg.addEventListener("pointermove", (event) => drawn && stretch(event));
svg.addEventListener("pointercancel", cancel);
svg.addEventListener("pointerup", (event) => {
  if (!drawn) return;
  const box = stretch(event);
  if (box[2] - box[0] < LEAST || box[3] - box[1] < LEAST) return cancel();
  addBox(box, drawn.path);
  drawn = null;
});

function showTicks() {
  for (const input of list.elements) pathOf(input).classList.toggle("off", !input.checked);
}

list.addEventListener("change", showTicks);
addEventListener("pageshow", showTicks); // after Back, the browser puts the ticks as they were
for (const type of ["focusin", "pointerover", "pointerleave", "focusout"]) {
  list.addEventListener(type, ({ target }) => {
    const chosen = type !== "focusout" && target.closest("label")?.control;
    for (const input of list.elements) pathOf(input).classList.toggle("chosen", input === chosen);
  });
}
svg.classList.add("drawable");
document.querySelector("[data-drawing]").hidden = false;
