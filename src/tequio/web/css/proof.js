// The files of a milestone's report: gathered in several goes, refused here if they are too large, and sent ahead one by
// one with their progress; the form then carries their tickets. Without this file, or where sending ahead fails, the
// form carries the files themselves. What it says stands in tracking/_report.html.
const MB = 1024 * 1024, STALLED = 120_000;
const form = document.querySelector("form[data-ahead]");
const places = new Map(); // each field of files: {files, list, errors}
const tickets = new Map(); // of the files that the site holds
let request = null; // while a file is on its way
let isPlain = !globalThis.FormDataEvent;

const listFiles = () => [...places.values()].flatMap(({ files }) => files);
const listHeld = () => [...form.querySelectorAll(".held input:checked")];

function say(name, values = {}) {
  const said = form.querySelector("template").content.querySelector(`[data-says=${name}]`).cloneNode(true);
  const fill = (_, key) => values[key] ?? form.dataset[key];
  if (!said.children.length) said.textContent = said.textContent.trim().replace(/{(\w+)}/g, fill);
  return said;
}

function writeSize(bytes) {
  const size = bytes < MB ? Math.ceil(bytes / 1024) : Math.ceil((10 * bytes) / MB) / 10;
  return `${size.toLocaleString("es-MX")} ${bytes < MB ? "kB" : "MB"}`;
}

// ---- Choosing -------------------------------------------------------------------------------------------------------

function findObstacle(file) {
  const sizes = [file.size, ...listFiles().map((one) => one.size), ...listHeld().map((one) => Number(one.dataset.size))];
  if (file.size > form.dataset.each * MB) return "large";
  if (!file.size) return "empty";
  return sizes.length > form.dataset.files || sizes.reduce((a, b) => a + b) > form.dataset.all * MB ? "many" : "";
}

// A telephone's camera gives one photo at a time, and may call each the same: what is chosen is added.
function addChosen(input) {
  const { files, errors } = places.get(input);
  errors.replaceChildren();
  for (const file of input.files) {
    if (listFiles().some((one) => ["name", "size", "lastModified"].every((key) => one[key] === file[key]))) continue;
    const obstacle = findObstacle(file);
    if (obstacle) errors.append(say(obstacle, { name: file.name, size: writeSize(file.size) }));
    else files.push(file);
  }
  showChosen(input);
}

function showChosen(input) {
  const { files, list } = places.get(input), chosen = new DataTransfer();
  for (const file of files) chosen.items.add(file);
  input.files = chosen.files;
  list.replaceChildren(...files.map((file) => {
    const line = say("file"), [name, size, button] = line.children;
    [name.textContent, size.textContent] = [file.name, writeSize(file.size)];
    button.ariaLabel = `${button.textContent}: ${file.name}`;
    button.addEventListener("click", () => {
      files.splice(files.indexOf(file), 1);
      showChosen(input);
      input.focus();
    });
    return line;
  }));
  askConsent();
}

// Asked once there are files, and needed where one is a picture.
function askConsent() {
  const question = form.querySelector("[data-consent]"), endings = form.dataset.pictures.split(",");
  question.hidden = !listFiles().length && !form.querySelector(".held, [data-consent] .wrong");
  const hasPicture = listFiles().some(({ name }) => endings.some((one) => name.toLowerCase().endsWith(one)));
  for (const answer of question.querySelectorAll("input")) answer.required = hasPicture;
}

function adviseOnLink() {
  const advice = form.querySelector("[data-drives]");
  const [host] = form.elements["report-url"].value.trim().toLowerCase().replace(/^\w+:\/\//, "").split(/[/:?#]/);
  advice.hidden = !advice.dataset.drives.split(" ").some((one) => `.${host}`.endsWith(`.${one}`));
}

// ---- Sending --------------------------------------------------------------------------------------------------------

// Answers with a ticket, or with nothing if the site gave none or the line stood still.
function sendAhead(file, onProgress) {
  return new Promise((answer) => {
    const asked = (request = new XMLHttpRequest()), body = new FormData();
    let timer = setTimeout(() => asked.abort(), STALLED);
    body.append("csrfmiddlewaretoken", form.elements.csrfmiddlewaretoken.value);
    body.append("upload", file);
    asked.open("POST", form.dataset.ahead);
    asked.responseType = "json";
    asked.upload.onprogress = ({ loaded, total }) => {
      clearTimeout(timer);
      timer = setTimeout(() => asked.abort(), STALLED);
      onProgress((file.size * loaded) / total);
    };
    asked.onloadend = () => {
      clearTimeout(timer);
      answer(asked.response?.ticket);
    };
    asked.send(body);
  });
}

const findUnsent = () => listFiles().find((one) => !tickets.has(one));

async function sendAll(button) {
  const panel = form.querySelector("[data-progress]"), [bar, status, stop] = panel.children;
  panel.hidden = stop.hidden = false;
  panel.scrollIntoView({ block: "nearest" });
  for (let file; !isPlain && (file = findUnsent()); ) {
    const files = listFiles(), sent = files.filter((one) => tickets.has(one));
    const done = sent.reduce((sum, one) => sum + one.size, 0);
    Object.assign(bar, { max: files.reduce((sum, one) => sum + one.size, 0), value: done });
    status.textContent = say("sending", { n: sent.length + 1, count: files.length, name: file.name }).textContent;
    const ticket = await sendAhead(file, (bytes) => { bar.value = done + bytes; });
    if (!request) return; // whoever wrote it would rather not
    if (ticket) tickets.set(file, ticket);
    else isPlain = true; // no line, or no session: forms.js and the site keep a whole form through both
  }
  request = null;
  bar.value = bar.max;
  status.textContent = say("saving").textContent;
  stop.hidden = true;
  panel.hidden = isPlain || !form.checkValidity();
  form.requestSubmit(button);
}

function stopSending() {
  const stopped = request;
  request = null;
  stopped?.abort();
  form.querySelector("[data-progress]").hidden = true;
}

function onSubmit(event) {
  if (!request && (isPlain || !findUnsent())) return;
  event.preventDefault();
  if (!request) sendAll(event.submitter);
}

function putTickets({ formData }) {
  for (const [{ name }, { files }] of places) {
    formData.delete(name);
    for (const file of files) formData.append(tickets.has(file) ? `${name}-ahead` : name, tickets.get(file) ?? file);
  }
}

// ---- This page ------------------------------------------------------------------------------------------------------

function forgetFiles() {
  stopSending();
  for (const [input, { files }] of places) {
    files.length = 0;
    showChosen(input);
  }
}

if (form?.requestSubmit) {
  for (const input of form.querySelectorAll("[type=file]")) {
    const list = Object.assign(document.createElement("ul"), { className: "chosen" });
    const errors = Object.assign(document.createElement("div"), { className: "error", role: "alert" });
    input.after(errors, list);
    places.set(input, { files: [], list, errors });
    input.addEventListener("change", () => addChosen(input));
  }
  for (const input of places.keys()) addChosen(input);
  adviseOnLink();
  form.elements["report-url"].addEventListener("input", adviseOnLink);
  form.querySelector("[data-progress] button").addEventListener("click", stopSending);
  form.addEventListener("submit", onSubmit);
  form.addEventListener("formdata", putTickets);
  form.addEventListener("reset", forgetFiles);
  addEventListener("pageshow", ({ persisted }) => persisted && stopSending());
}
