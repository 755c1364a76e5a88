// Where the device has its own way to send a link, offer it.
"use strict";

for (const button of navigator.share ? document.querySelectorAll("[data-share]") : []) {
  const { share: url, title } = button.dataset;
  button.hidden = false;
  button.addEventListener("click", () => navigator.share({ url, title }).catch(() => {})); // closing it is no error
}
