// Search in an ark. A page on a disk may fetch nothing, so the texts come as scripts that call ark.add().
"use strict";
var ark = (function () {
  var AT_ONCE = 30;
  var form = document.getElementById("search");
  var asked = (new URLSearchParams(location.search).get("q") || "").slice(0, 200);
  var hits = [];
  var shown = 0;

  // Without accents or capitals, and as long as it was: a place in it is a place in the text.
  function fold(text) {
    return text.replace(/[\u00c0-\u024f]/g, function (one) { return one.normalize("NFD")[0]; }).toLowerCase();
  }

  var all = fold(asked.normalize("NFC")).match(/[\p{L}\p{N}]+/gu) || [];
  var empty = form.dataset.empty.split(" ");
  var telling = all.filter(function (word) { return empty.indexOf(word) < 0; });
  var words = (telling.length ? telling : all).map(function (word) {
    return new RegExp("(^|[^a-z0-9])(" + (word.length > 4 ? word.replace(/e?s$/, "") : word) + "[a-z0-9]*)");
  });
  var phrase = new RegExp("(^|[^a-z0-9])(" + all.join("[^a-z0-9]+") + "[a-z0-9]*)");

  function add(pages) {
    (words.length ? pages : []).forEach(function (page) {
      var title = fold(page[1]);
      var text = fold(page[2]);
      if (!words.every(function (word) { return word.test(title) || word.test(text); })) return;
      var whole = phrase.exec(text);
      var found = whole || words[0].exec(text);
      var from = found ? found.index + found[1].length : 0;
      var to = found ? from + found[2].length : 0;
      hits.push({
        file: page[0],
        title: page[1],
        before: from > 80 ? page[2].slice(from - 80, from).replace(/^\S*/, "…") : page[2].slice(0, from),
        word: page[2].slice(from, to),
        after: page[2].slice(to, to + 140).replace(/\s\S*$/, " …"),
        rank: page[3] - (whole ? 50 : 0) - 100 * words.filter(function (word) { return word.test(title); }).length
      });
    });
  }

  function put(parent, tag, text) {
    var made = parent.appendChild(document.createElement(tag));
    made.textContent = text || "";
    return made;
  }

  function showMore() {
    var links = hits.slice(shown, shown += AT_ONCE).map(function (hit) {
      var row = put(document.getElementById("hits"), "li");
      var link = put(put(row, "strong"), "a", hit.title);
      var line = put(row, "p", hit.before);
      link.href = "../../" + hit.file;
      put(line, "mark", hit.word);
      line.append(hit.after);
      return link;
    });
    document.getElementById("more").hidden = shown >= hits.length;
    return links[0];
  }

  form.elements.q.value = asked;
  document.addEventListener("DOMContentLoaded", function () {
    if (!asked.trim()) return;
    hits.sort(function (one, other) { return one.rank - other.rank || one.title.length - other.title.length; });
    document.getElementById("count").textContent = hits.length ? form.dataset.found + " " + hits.length : form.dataset.none;
    document.getElementById("more").addEventListener("click", function () { showMore().focus(); });
    showMore();
  });
  return { add: add };
})();
