// The editor of a story: a figure goes where the cursor was, and a mistake leads to its line.
const form = document.querySelector(".story-editor"), box = form.elements.text;

function select(start, end) {
  box.setSelectionRange(start, start);
  box.focus();
  box.setSelectionRange(start, end);
}

// The server counts characters, not UTF-16 units.
box.addEventListener("blur", () => {
  form.elements.position.value = [...box.value.slice(0, box.selectionEnd)].length;
});

for (const link of document.querySelectorAll("[data-line]")) {
  link.addEventListener("click", (event) => {
    const lines = box.value.split("\n").slice(0, Number(link.dataset.line)), end = lines.join("\n").length;
    event.preventDefault();
    select(end - lines.pop().length, end);
  });
}

if (form.dataset.inserted) {
  const mark = `[${form.dataset.inserted}]`, end = box.value.indexOf(mark) + mark.length;
  select(end, end);
}
