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

  // A map of several layers tells them, from below. That of a dataset has one: its legend and its table tell it.
  function readMap() {
    if (told.layers) return JSON.parse(told.layers);
    const ranges = [...holder.querySelectorAll("[data-most]")];
    const marks = ranges.map((line) => ({ tone: line.className, most: Number(line.dataset.most) }));
    marks.push({ tone: told.amount ? "tone-0" : "tone-4" });
    const headings = [...document.querySelectorAll("th[data-column]")];
    const columns = headings.map((one) => [one.dataset.column, one.textContent, Boolean(one.className)]);
    return { layers: [{ id: "places", tiles: told.tiles, column: told.amount, marks, columns }] };
  }

  // The last mark is for what fits no other. The last range has no end: its legend may be of a part of the places.
  function chooseByMark({ column, marks }, read) {
    const cell = ["get", column];
    const fits = (mark, isLast) => {
      if (mark.value != null) return ["==", ["to-string", cell], String(mark.value)];
      return ["all", ["!=", cell, null], isLast || ["<=", ["to-number", cell], mark.most]];
    };
    const cases = marks.slice(0, -1).flatMap((mark, n) => [fits(mark, n === marks.length - 2), read(mark)]);
    return cases.length ? ["case", ...cases, read(marks.at(-1))] : read(marks.at(-1));
  }

  function describeLayers(one) {
    if (one.picture) return [{ id: one.id, source: one.id, type: "raster" }];
    const tones = chooseByMark(one, (mark) => colour(mark.tone));
    const widths = (part) => chooseByMark(one, (mark) => (mark.width || 10) / part);
    const from = { source: one.id, ...(one.tiles && { "source-layer": one.name }) };
    const layer = (type, shape, paint) => ({ id: one.id + shape + type, type, paint, ...from, filter: ["==", "$type", shape] });
    const line = { "line-color": tones, "line-width": widths(3) };
    return [
      layer("fill", "Polygon", { "fill-color": tones, "fill-outline-color": colour("ink-2"), "fill-opacity": one.isHollow ? 0 : 1 }),
      ...(one.isHollow ? [layer("line", "Polygon", { ...line, "line-width": 1.5 })] : []),
      layer("line", "LineString", line),
      layer("circle", "Point", {
        "circle-color": tones,
        "circle-radius": widths(2),
        "circle-stroke-color": colour("ink-2"),
        "circle-stroke-width": 1,
      }),
    ];
  }

  async function fetchSource(one) {
    const answer = await fetchPatiently(one.tiles || one.geojson || one.picture);
    if (one.picture) return { ...one, source: bendPicture(await createImageBitmap(await answer.blob()), one.bounds) };
    if (one.geojson) return { ...one, source: { type: "geojson", data: await answer.json() } };
    const { tiles, bounds, maxzoom, vector_layers: [{ id: name }] } = await answer.json();
    const source = { type: "vector", tiles: tiles.map((address) => `patiently://${address}`), bounds, maxzoom };
    return { ...one, name, bounds, source };
  }

  // The rows of a picture are even in degrees, those of the map in Mercator.
  function bendPicture(picture, [west, south, east, north]) {
    const { width, height } = picture;
    const canvas = Object.assign(document.createElement("canvas"), { width, height });
    const [top, bottom] = [north, south].map((degrees) => Math.asinh(Math.tan((degrees * Math.PI) / 180)));
    for (let row = 0; row < height; row += 1) {
      const degrees = (Math.atan(Math.sinh(top + ((bottom - top) * (row + 0.5)) / height)) * 180) / Math.PI;
      const from = Math.floor(((north - degrees) / (north - south)) * height);
      canvas.getContext("2d").drawImage(picture, 0, from, width, 1, 0, row, width, 1);
    }
    return { type: "canvas", canvas, animate: false, coordinates: [[west, north], [east, north], [east, south], [west, south]] };
  }

  function listCells(columns, cells) {
    const list = document.createElement("dl");
    for (const [name, heading, isAmount] of columns) {
      const cell = cells[name] ?? "";
      const text = isAmount ? cell.toLocaleString("es-MX", { maximumFractionDigits: 20 }) : String(cell);
      list.append(Object.assign(document.createElement("dt"), { textContent: heading }));
      list.append(Object.assign(document.createElement("dd"), { textContent: text.slice(0, 120) }));
    }
    return list;
  }

  // The boxes of the legend hide layers, as they do in the drawing.
  function addLayer(map, one) {
    const [parts, box] = [describeLayers(one), holder.querySelector(`input.${one.id}`)];
    map.addSource(one.id, one.source);
    for (const part of parts) map.addLayer(part);
    if (!box) return;
    const show = () => parts.forEach(({ id }) => map.setLayoutProperty(id, "visibility", box.checked ? "visible" : "none"));
    box.addEventListener("change", show);
    show();
  }

  // MapLibre finds an area in its holes too, where another may lie. From there a ray crosses an even number of edges.
  function isInHole({ type, coordinates }, { lng, lat }) {
    if (!type.endsWith("Polygon")) return false;
    const crosses = ([x, y], [toX, toY]) => y > lat !== toY > lat && lng < x + ((lat - y) * (toX - x)) / (toY - y);
    const rings = type === "Polygon" ? coordinates : coordinates.flat();
    return rings.flatMap((ring) => ring.filter((corner, n) => crosses(ring.at(n - 1), corner))).length % 2 === 0;
  }

  // The outlines beneath the drawing, taken back to degrees.
  function addGround(map) {
    const [left, top, across, down] = holder.querySelector("figure svg")?.dataset.degrees?.split(" ").map(Number) ?? [];
    const place = ([, x, y]) => [left + x * across, top + y * down];
    const rings = [...holder.querySelectorAll(".ground")].flatMap((one) => one.getAttribute("d").split("M").slice(1));
    const coordinates = rings.map((ring) => [...ring.matchAll(/(-?\d+) (-?\d+)/g)].map(place)).map((ring) => [...ring, ring[0]]);
    const source = { type: "geojson", data: { type: "MultiLineString", coordinates } };
    if (rings.length) map.addLayer({ id: "ground", type: "line", source, paint: { "line-color": colour("edge") } });
  }

  function openMap(container, layers, bounds = layers[0].bounds) {
    maplibregl.setWorkerUrl(told.worker);
    maplibregl.addProtocol("patiently", fetchTile);
    const map = new maplibregl.Map({
      container,
      style: { version: 8, sources: {}, layers: [] },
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
    map.once("style.load", () => {
      addGround(map);
      layers.forEach((one) => addLayer(map, one));
    });
    map.addControl(new maplibregl.NavigationControl({ showCompass: false }));
    map.addControl(new maplibregl.ScaleControl());
    const [canvas, popup] = [map.getCanvas(), new maplibregl.Popup({ closeOnClick: false })];
    const tell = (place) => {
      const { x, y } = map.project(place);
      const near = [[x - 12, y - 12], [x + 12, y + 12]]; // neither a finger nor an arrow hits a line
      const height = (feature) => layers.findIndex((one) => one.id === feature.source);
      const [found] = [
        ...map.queryRenderedFeatures([x, y]).filter((one) => !isInHole(one.geometry, place)),
        ...map.queryRenderedFeatures(near, { filter: ["!=", "$type", "Polygon"] }),
      ].filter((one) => height(one) >= 0).sort((one, other) => height(other) - height(one));
      if (found) popup.setLngLat(place).setDOMContent(listCells(layers[height(found)].columns, found.properties)).addTo(map);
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
      const { layers, bounds } = readMap();
      const [fetched] = await Promise.all([
        Promise.all(layers.map(fetchSource)),
        load("script", { src: told.script }),
        load("link", { rel: "stylesheet", href: told.sheet }),
      ]);
      figure.before(container);
      figure.hidden = true;
      await openMap(container, fetched, bounds);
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
