// Shows the forms that were opened on this device while the site can't be reached. Whatever the site answers goes first,
// but at the door of a gathering.
// A release that wants it gone puts this in its place, and takes the registration out of forms.js:
//   addEventListener("install", () => skipWaiting());
//   addEventListener("activate", (event) => event.waitUntil(registration.unregister()));
"use strict";

const WEEK = 7 * 24 * 60 * 60 * 1000;
// WebKit sends a form's files empty when a worker passes it on.
const losesFiles = /AppleWebKit(?!.*Chrom)/.test(navigator.userAgent);

async function findKept(request, failure) {
  const kept = await caches.match(request.url, { ignoreVary: true });
  if (!kept || (kept.headers.get("Kept") ?? Infinity) < Date.now() - WEEK) throw failure;
  return kept;
}

// An empty answer leaves the person on the page with all that was typed, if its script hears that it has to send again.
async function tellPage(failure) {
  const pages = await clients.matchAll({ includeUncontrolled: true });
  const isHeard = await new Promise((tell) => {
    for (const page of pages) {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => tell(true);
      page.postMessage("not sent", [port2]);
    }
    setTimeout(tell, 1000, false);
  });
  if (!isHeard) throw failure;
  return new Response(null, { status: 204 });
}

// The doors whose list this device holds, each in a cache "forms-<account> <until> <address>" (door.js). A list whose
// time is over goes with the next page of the site.
async function listDoors() {
  const doors = [];
  for (const name of await caches.keys()) {
    const [, until, address] = name.split(" ");
    if (until < Date.now()) await caches.delete(name);
    else if (address) doors.push(location.origin + address);
  }
  return doors;
}

// At a prepared door nobody waits for a weak line. A ticket's QR, which the camera opens from outside the site, is
// answered by the kept page, and so are its files; asked for by its own address, the site has three seconds.
async function answerAtDoor(request, ask) {
  const { url, referrer, mode, destination } = request, isPage = mode === "navigate";
  const door = (await listDoors().catch(() => [])).find((one) => (isPage ? url : referrer).startsWith(one));
  if (!door || !destination) return ask();
  const isScan = url.startsWith(`${door}?q=`) && !referrer.startsWith(location.origin);
  const kept = await caches.match(isScan ? `${door}telefono/` : url, { ignoreVary: true });
  if (!kept) return ask();
  if (isScan || !isPage) return kept;
  const answer = ask().then((one) => (one.status >= 500 ? kept : one), () => kept);
  return Promise.race([answer, new Promise((give) => setTimeout(give, 3000, kept))]);
}

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method === "GET") {
    const ask = () => fetch(request).catch((failure) => findKept(request, failure));
    event.respondWith((request.url + request.referrer).includes("/llegada/") ? answerAtDoor(request, ask) : ask());
    if (request.mode === "navigate") event.waitUntil(listDoors());
  } else if (request.mode === "navigate" && !losesFiles) {
    event.respondWith(fetch(request).catch((failure) => tellPage(failure)));
  }
});
addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
