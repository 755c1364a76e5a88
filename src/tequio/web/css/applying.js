// The counters of an application. They count what the server keeps: `tidy`, then `length`, of kit/text.py.
const UNSEEN = /[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g;
// Not trim(), which also takes U+FEFF: Python keeps that.
const EDGES = /^\p{White_Space}+|\p{White_Space}+$/gu;

// The value of a textarea has each line break as one character already.
const count = ({ value }) => [...value.replace(UNSEEN, "").normalize("NFC").replace(EDGES, "")].length;

function recount() {
  for (const counter of document.querySelectorAll("[data-sums]")) {
    const sum = counter.dataset.sums.split(" ").reduce((all, id) => all + count(document.getElementById(id)), 0);
    counter.querySelector("[data-count]").textContent = sum.toLocaleString("es-MX");
    counter.classList.toggle("over", sum > Number(counter.dataset.limit));
  }
}

addEventListener("input", recount, true);
addEventListener("pageshow", recount);
