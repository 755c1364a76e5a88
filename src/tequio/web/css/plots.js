// Makes the lab's charts lively: amounts under the pointer, the finger or the arrow keys, and one series highlighted.
// The server wrote every word (data-tips) and where it belongs (data-stops). Charts that arrive later need nothing more.
const STEPS = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1, PageDown: 10, PageUp: -10, End: 1e6, Home: -1e6 };
const parsed = new WeakMap();
let open = null; // the chart in use: { plot, tip, at, cursor, pinned }

function readData(element, name) {
  if (!parsed.has(element)) parsed.set(element, JSON.parse(element.dataset[name]));
  return parsed.get(element);
}

const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

function makeShape(tag, attributes) {
  const shape = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const name in attributes) shape.setAttribute(name, attributes[name]);
  return shape;
}

function enter(plot) {
  if (open?.plot === plot) return;
  if (open) {
    hideTip();
    highlight();
    open.plot.querySelectorAll(".plot-tip, .plot-keys").forEach((one) => one.remove());
  }
  open = plot ? { plot, at: -1, tip: plot.appendChild(make("div", { className: "plot-tip" })) } : null;
}

function hideTip() {
  open.cursor?.remove();
  open.tip.replaceChildren();
  open.at = -1;
}

function highlight(series) {
  for (const one of open.plot.querySelectorAll("[data-series]")) {
    one.classList.toggle("plot-faint", series !== undefined && one.dataset.series !== series);
  }
}

function writeTip(svg, [heading, ...words]) {
  open.tip.append(make("b", { textContent: heading }));
  for (let n = 0; n < words.length; n += 2) {
    const line = open.tip.appendChild(make("p")), mark = svg.querySelector(`[data-key][data-series="${n / 2}"] path`);
    if (mark) {
      const { x, y, width, height } = mark.getBBox();
      line.appendChild(makeShape("svg", { viewBox: [x, y, width, height], "aria-hidden": true })).append(mark.cloneNode());
    }
    line.append(`${words[n]} `, make("b", { textContent: words[n + 1] }));
  }
}

function showTip(svg, at) {
  if (at === open.at) return;
  hideTip();
  open.at = at;
  const [x, y, width, height] = readData(svg, "stops")[at], area = svg.querySelector(`[data-stop="${at}"]`);
  const d = area?.getAttribute("d") ?? (height ? `M${x},${y}v${height}` : `M${x - 7},${y}a7 7 0 1 0 14 0a7 7 0 1 0-14 0`);
  open.cursor = width ? makeShape("rect", { x, y, width, height }) : makeShape("path", { d });
  open.cursor.classList.add("plot-cursor");
  (area?.parentNode ?? svg).append(open.cursor);
  writeTip(svg, readData(open.plot, "tips")[at]);
  // Beside the mark if there is room, else above it, where no finger covers it.
  const [mark, plot, tip] = [open.cursor, open.plot, open.tip].map((one) => one.getBoundingClientRect());
  const beside = [mark.right + 10, mark.left - 10 - tip.width].find((one) => one >= plot.left && one + tip.width <= plot.right);
  const above = mark.top - tip.height - 4;
  open.tip.style.left = `${(beside ?? plot.right - tip.width) - plot.left}px`;
  open.tip.style.top = `${(beside !== undefined ? Math.max(mark.top, 0) : above > 0 ? above : mark.bottom + 4) - plot.top}px`;
}

function findStop(svg, event) {
  if (svg.matches(".plot-map")) return Number(event.target.dataset.stop ?? -1);
  const to = new DOMPoint(event.clientX, event.clientY).matrixTransform(svg.getScreenCTM().inverse());
  const far = readData(svg, "stops").map(([x, y, width, height]) =>
    Math.hypot(Math.max(x - to.x, 0, to.x - x - width), Math.max(y - to.y, 0, to.y - y - height)));
  return far.indexOf(far.reduce((a, b) => Math.min(a, b)));
}

function point(event) {
  const plot = event.target.closest?.(".plot"), isPress = event.type === "pointerdown";
  if (!plot && !isPress && open?.plot.querySelector(":focus-visible")) return;
  enter(plot);
  if (!open) return;
  const key = event.target.closest("[data-key]")?.dataset.series, svg = event.target.closest("[data-stops]");
  if (key && isPress) open.pinned = open.pinned === key ? undefined : key;
  highlight(isPress || event.pointerType === "touch" ? open.pinned : key ?? open.pinned);
  const at = svg && !key ? findStop(svg, event) : -1;
  if (at < 0) hideTip();
  else showTip(svg, at);
}

document.addEventListener("pointermove", point);
document.addEventListener("pointerdown", point);
document.addEventListener("focusin", ({ target }) => {
  enter(target.closest?.(".plot"));
  if (!open || !target.matches(":focus-visible") || open.plot.querySelector(".plot-keys")) return;
  open.tip.setAttribute("role", "status");
  open.plot.append(make("p", { className: "plot-keys", textContent: open.plot.dataset.keys }));
});
document.addEventListener("keydown", (event) => {
  const svg = event.target;
  if (event.key === "Escape") enter(null);
  if (!svg.matches?.(".plot [data-stops]") || event.altKey || event.ctrlKey || event.metaKey) return;
  if (event.key !== "Enter" && !(event.key in STEPS)) return;
  event.preventDefault();
  enter(svg.closest(".plot"));
  open.tip.setAttribute("role", "status");
  if (event.key === "Enter") {
    const keys = [...new Set([...open.plot.querySelectorAll("[data-key]")].map((one) => one.dataset.series))];
    open.pinned = keys[keys.indexOf(open.pinned) + 1];
    highlight(open.pinned);
  } else {
    showTip(svg, Math.max(0, Math.min(open.at + STEPS[event.key], readData(svg, "stops").length - 1)));
    open.cursor.scrollIntoView({ block: "nearest" });
  }
});
