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

  function openMap(container, { tiles, bounds, maxzoom, vector_layers: [layer] }) {
    const places = { type: "vector", tiles, bounds, maxzoom };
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
    const tell = (place) => {
      const [found] = map.queryRenderedFeatures(map.project(place));
      if (found) new maplibregl.Popup().setLngLat(place).setDOMContent(listCells(found.properties)).addTo(map);
    };
    map.on("click", (event) => tell(event.lngLat));
    map.getCanvas().addEventListener("keyup", (event) => event.key === "Enter" && tell(map.getCenter()));
    return map.once("load");
  }

  button.hidden = false;
  button.addEventListener("click", async () => {
    const container = Object.assign(document.createElement("div"), { className: "map-moving" });
    const figure = holder.querySelector("figure");
    button.disabled = true;
    status.textContent = told.waiting;
    try {
      const [tileset] = await Promise.all([
        fetch(told.tiles).then((answer) => answer.json()),
        load("script", { src: told.script }),
        load("link", { rel: "stylesheet", href: told.sheet }),
      ]);
      figure.before(container);
      figure.hidden = true;
      await openMap(container, tileset);
      button.hidden = true;
      status.textContent = told.ready;
      setTimeout(() => container.querySelector("canvas").focus());
    } catch {
      container.remove();
      figure.hidden = button.disabled = false;
      status.textContent = told.failed;
    }
  });
})();
