// An act from its blocks (blocks.py), as accessible PDF. Words are data: they are never read as markup.
#let paper = json(bytes(sys.inputs.paper))
#let ink = rgb("#221c17")
#let faint = rgb("#5a5047")
#let line-colour = rgb("#b9ac9c")
#let accent = rgb("#1f3f6e")
#let sans = ("Source Sans Pro", "Libertinus Serif")

#let (year, month, day) = paper.dated.split("-").map(int)
#set document(title: paper.title + ". " + paper.body, date: datetime(year: year, month: month, day: day))
#set text(font: ("Libertinus Serif", "Source Sans Pro"), size: 11pt, lang: paper.language, region: "MX", fill: ink, hyphenate: false)
#set par(leading: 0.62em, spacing: 0.95em)
#set page(
  paper: "us-letter",
  margin: (x: 2.5cm, top: 3cm, bottom: 2.4cm),
  header: text(font: sans, size: 8.5pt, fill: faint, {
    for warning in (paper.notice, paper.warning).filter(one => one != "") { text(weight: "semibold", fill: ink, warning); linebreak() }
    context if here().page() > 1 { paper.title + " · " + paper.body; v(-0.5em); line(length: 100%, stroke: 0.5pt + line-colour) }
  }),
  footer: context text(font: sans, size: 8.5pt, fill: faint, grid(
    columns: (1fr, auto), column-gutter: 1em, paper.footer,
    paper.paging.replace("{page}", str(here().page())).replace("{pages}", str(counter(page).final().first())),
  )),
)
#show heading: set text(weight: "semibold")
#show heading.where(level: 1): set text(size: 20pt)
#show heading.where(level: 2): set text(size: 13.5pt, fill: accent)
#show heading.where(level: 3): set text(size: 11pt)
#show heading.where(level: 4): set text(size: 10.5pt, font: sans, fill: faint)
#set footnote.entry(separator: line(length: 25%, stroke: 0.5pt + line-colour), indent: 0pt)
// An address is of no language: where it breaks at a hyphen, Spanish would repeat that on the next line.
#show regex("https?://\\S+"): set text(lang: "zxx", region: none)
#show heading: set block(above: 1.5em, below: 0.8em, sticky: true)
#set table(stroke: (x, y) => (bottom: 0.5pt + line-colour, top: if y == 0 { 0.8pt + ink }), inset: (x: 4pt, y: 5pt), align: left + top)
#show table: set text(font: sans, size: 9.5pt)
#show table: set par(leading: 0.5em)

// A line feed in a string breaks the line by itself.
#let runs(all) = all.map(run => if run.at("strong", default: false) { strong(run.text) } else { run.text }).join()
#let head-of(block) = table.header(..block.columns.map(name => text(weight: "semibold", name)))
#let shares(block) = block.widths.map(share => share * 1fr)
#let points(all) = terms(separator: h(0.5em), hanging-indent: 1.8em, tight: false, spacing: 0.7em, ..all.map(one => terms.item(
  one.mark, { one.text; if one.parts.len() > 0 { parbreak(); points(one.parts) } },
)))

#let annexes(block) = table(columns: shares(block), head-of(block), ..block.rows.map(one => (
  table.cell(breakable: false, one.label),
  table.cell(breakable: false, {
    text(weight: "semibold", one.title)
    for said in one.notes { linebreak(); said }
    for (name, value) in one.hashes { linebreak(); text(size: 8pt, fill: faint, name + " "); text(font: "DejaVu Sans Mono", size: 6.8pt, value) }
  }),
)).flatten())

// Each line leaves room for a hand.
#let sheet(block) = table(
  columns: shares(block), stroke: 0.5pt + line-colour, inset: 6pt, align: left + horizon, head-of(block),
  ..block.rows.map(row => (..row.map(cell => table.cell(breakable: false, cell)), table.cell(breakable: false, v(1.35cm)))).flatten(),
)

// What people wrote: `typeset.describe_passage`.
#let words(value) = if type(value) == dictionary { shaped(value.shaped, colour: accent) } else { value }
#let photo(one) = block(above: 1.3em, below: 1.3em, breakable: false, width: 100%, figure(
  image(bytes(one.svg), format: "svg", alt: one.alt, width: calc.min(13cm, 8.5cm * one.ratio)), numbering: none,
  caption: text(font: sans, size: 9pt, { one.caption; if one.credit != "" { linebreak(); text(fill: faint, one.credit) } }),
))
#let narrative(parts) = for part in parts {
  if part.kind == "heading" { heading(level: part.level + 1, bookmarked: false, words(part.text)) }
  else if part.kind == "paragraph" { par(justify: true, linebreaks: "simple", words(part.text)) }
  else if part.kind == "photos" { part.photos.map(photo).join() }
  else { (if part.kind == "steps" { enum } else { list })(indent: 0.6em, ..part.items.map(words)) }
}

// The arms, the body that issues it, and where and when; below them the title, and the way to its page.
#let head = paper.letterhead
#let arms = if head.arms != "" { (image(bytes(head.arms), format: "svg", width: head.arms_size.at(0) * 1cm, alt: head.arms_alt),) } else { () }
#text(font: sans, grid(
  columns: (..arms.map(_ => auto), 1fr, auto), column-gutter: 1em, align: left + horizon, ..arms,
  { text(size: 12pt, weight: "semibold", head.authority); if head.motto != "" { linebreak(); text(size: 9.5pt, fill: faint, head.motto) } },
  text(size: 9.5pt, head.place_and_day),
))
#line(length: 100%, stroke: 1pt + accent)
#grid(
  columns: if paper.qr == "" { (1fr,) } else { (1fr, 1.8cm) }, column-gutter: 1.2em, align: horizon, inset: (y: 4pt), heading(level: 1, paper.title),
  ..if paper.qr != "" { (link(paper.address, image(bytes(paper.qr), format: "svg", width: 1.8cm, alt: paper.address)),) },
)

#for (n, block) in paper.blocks.enumerate() {
  // A paragraph stays on the page of the note that follows it.
  let is-noted = paper.blocks.at(n + 1, default: (:)).at("style", default: "") == "note"
  if block.kind == "heading" {
    if block.anchor == "firmas" or block.at("opens", default: false) { pagebreak(weak: true) }
    heading(level: block.level + 1, block.text)
  }
  else if block.kind == "paragraph" {
    if block.style == "note" { pad(left: 1.8em, text(font: sans, size: 9.5pt, par(runs(block.runs)))) }
    else if block.style == "agreement" { std.block(width: 100%, sticky: is-noted, inset: (left: 1em, y: 3pt), stroke: (left: 2pt + accent), par(justify: true, linebreaks: "simple", runs(block.runs))) }
    else if block.style == "quote" { pad(x: 1.8em, par(runs(block.runs))) }
    else { std.block(width: 100%, sticky: is-noted, par(justify: true, linebreaks: "simple", runs(block.runs))) }
  }
  else if block.kind == "narrative" { narrative(block.parts) }
  else if block.kind == "facts" { terms(separator: h(0.4em), hanging-indent: 1.8em, spacing: 0.7em, ..block.rows.map(((term, value)) => terms.item(term + ":", value))) }
  else if block.kind == "points" { points(block.points) }
  else if block.kind == "table" { table(columns: shares(block), head-of(block), ..block.rows.flatten().map(cell => table.cell(breakable: cell.len() > 600, cell))) }
  else if block.kind == "list" { (if block.is_numbered { enum } else { list })(tight: block.items.all(one => one.len() < 120), ..block.items) }
  else if block.kind == "annexes" { annexes(block) }
  else if block.kind == "sheet" { sheet(block) }
}
