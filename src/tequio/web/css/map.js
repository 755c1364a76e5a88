// Puts a map to move about in where the drawn one is, when its reader asks. Until then nothing of MapLibre is fetched.
"use strict";

(() => {
  const holder = document.querySelector(".map-holder");
  const button = holder && holder.querySelector("[data-tiles]");
  if (!button) return;
  const told = button.dataset;
  const status = holder.querySelector("[role=status]");
  const colour = (name) => getComputedStyle(holder).getPropertyValue(`--${name}`).trim();

  const load = (tag, attributes) =>
    new Promise((onload, onerror) => {
      document.head.prepend(Object.assign(document.createElement(tag), attributes, { onload, onerror }));
    });

  // While the site says when to ask again, ask again, and tell the reader. MapLibre alone would leave a hole.
  let [waiting, said] = [0, ""];
  const say = (text = said) => {
    said = text;
    const shown = waiting ? told.preparing : said;
    if (status.textContent !== shown) status.textContent = shown;
  };
  const pause = (seconds) => new Promise((resume) => setTimeout(resume, seconds * 1000));
  const readDelay = (answer) => answer.status === 503 && Number(answer.headers.get("Retry-After"));

  async function fetchPatiently(address, signal) {
    let answer = await fetch(address, { signal });
    if (readDelay(answer)) {
      waiting += 1;
      say();
      try {
        while (readDelay(answer)) answer = await pause(readDelay(answer)).then(() => fetch(address, { signal }));
      } finally {
        waiting -= 1;
        say();
      }
    }
    if (!answer.ok) throw new Error(`${answer.status} ${address}`);
    return answer;
  }

  async function fetchTile({ url }, { signal }) {
    try {
      return { data: await (await fetchPatiently(url.replace("patiently://", ""), signal)).arrayBuffer() };
    } catch (error) {
      if (!signal.aborted) say(told.lacking);
      throw error;
    }
  }

  // The same tones as in the legend.
  function chooseTones() {
    if (!told.amount) return colour("tone-4");
    const amount = ["to-number", ["get", told.amount]];
    const steps = [...holder.querySelectorAll("[data-most]")].flatMap((line) => [
      ["<=", amount, Number(line.dataset.most)],
      colour(line.className),
    ]);
    return ["case", ["!", ["has", told.amount]], colour("tone-0"), ...steps, colour("tone-5")];
  }

  function describeLayers(name) {
    const tones = chooseTones();
    const from = { source: "places", "source-layer": name };
    const layer = (id, type, shape, paint) => ({ id, type, paint, ...from, filter: ["==", "$type", shape] });
    return [
      layer("areas", "fill", "Polygon", { "fill-color": tones, "fill-outline-color": colour("ink-2") }),
      layer("lines", "line", "LineString", { "line-color": tones, "line-width": 3 }),
      layer("points", "circle", "Point", {
        "circle-color": tones,
        "circle-stroke-color": colour("ink-2"),
        "circle-stroke-width": 1,
      }),
    ];
  }

  // The same columns as in the table.
  function listCells(cells) {
    const list = document.createElement("dl");
    for (const heading of document.querySelectorAll("th[data-column]")) {
      const cell = cells[heading.dataset.column] ?? "";
      const text = heading.className ? cell.toLocaleString("es-MX", { maximumFractionDigits: 20 }) : String(cell);
      list.append(Object.assign(document.createElement("dt"), { textContent: heading.textContent }));
      list.append(Object.assign(document.createElement("dd"), { textContent: text.slice(0, 120) }));
    }
    return list;
  }

  // MapLibre finds an area in its holes too, where another may lie. From there a ray crosses an even number of edges.
  function isInHole({ type, coordinates }, { lng, lat }) {
    if (!type.endsWith("Polygon")) return false;
    const crosses = ([x, y], [toX, toY]) => y > lat !== toY > lat && lng < x + ((lat - y) * (toX - x)) / (toY - y);
    const rings = type === "Polygon" ? coordinates : coordinates.flat();
    return rings.flatMap((ring) => ring.filter((corner, n) => crosses(ring.at(n - 1), corner))).length % 2 === 0;
  }

  function openMap(container, { tiles, bounds, maxzoom, vector_layers: [layer] }) {
    maplibregl.addProtocol("patiently", fetchTile);
    const places = { type: "vector", tiles: tiles.map((one) => `patiently://${one}`), bounds, maxzoom };
    const map = new maplibregl.Map({
      container,
      style: { version: 8, sources: { places }, layers: describeLayers(layer.id) },
      bounds,
      fitBoundsOptions: { padding: 24, maxZoom: 15 },
      attributionControl: false,
      dragRotate: false,
      locale: {
        "Map.Title": told.title,
        "NavigationControl.ZoomIn": told.nearer,
        "NavigationControl.ZoomOut": told.farther,
        "Popup.Close": told.close,
      },
    });
    map.addControl(new maplibregl.NavigationControl({ showCompass: false }));
    map.addControl(new maplibregl.ScaleControl());
    const [canvas, popup] = [map.getCanvas(), new maplibregl.Popup({ closeOnClick: false })];
    const tell = (place) => {
      const { x, y } = map.project(place);
      const near = [[x - 12, y - 12], [x + 12, y + 12]]; // neither a finger nor an arrow hits a line
      const [found] = [
        ...map.queryRenderedFeatures([x, y]).filter((one) => !isInHole(one.geometry, place)),
        ...map.queryRenderedFeatures(near, { layers: ["lines", "points"] }),
      ];
      if (found) popup.setLngLat(place).setDOMContent(listCells(found.properties)).addTo(map);
      else popup.remove();
    };
    popup.on("close", () => canvas.focus({ preventScroll: true }));
    map.on("click", (event) => tell(event.lngLat));
    container.addEventListener("keydown", (event) => {
      if (event.key === "Escape") popup.remove();
      if (event.key !== "Enter" || event.target !== canvas) return;
      event.preventDefault(); // or it would press the button that closes the details
      tell(map.getCenter());
    });
    return map.once("load");
  }

  button.hidden = false;
  button.addEventListener("click", async () => {
    const container = Object.assign(document.createElement("div"), { className: "map-moving" });
    const figure = holder.querySelector("figure");
    button.disabled = true;
    say(told.waiting);
    try {
      const [tileset] = await Promise.all([
        fetchPatiently(told.tiles).then((answer) => answer.json()),
        load("script", { src: told.script }),
        load("link", { rel: "stylesheet", href: told.sheet }),
      ]);
      figure.before(container);
      figure.hidden = true;
      await openMap(container, tileset);
      button.hidden = true;
      if (said === told.waiting) say(told.ready);
      setTimeout(() => container.querySelector("canvas").focus());
    } catch {
      container.remove();
      figure.hidden = button.disabled = false;
      say(told.failed);
    }
  });
})();
