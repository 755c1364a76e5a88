// A paper from its blocks (paper/writing.py), as accessible PDF: tagged, titled, with its language and a header on each page.
#let paper = json(bytes(sys.inputs.paper))
#let ink = rgb("#221c17")
#let faint = rgb("#5a5047")
#let line-colour = rgb("#b9ac9c")
#let accent = rgb("#1f3f6e")

#let (year, month, day) = paper.dated.split("-").map(int)
#set document(title: paper.title, keywords: paper.keywords, description: paper.subject, date: datetime(year: year, month: month, day: day))
#set text(font: ("Source Sans Pro", "Libertinus Serif"), size: 10pt, lang: paper.language, region: "MX", fill: ink, hyphenate: false)
#set par(leading: 0.62em, spacing: 0.9em)
#set page(
  paper: "us-letter",
  flipped: paper.landscape,
  margin: (x: 2cm, top: 2.6cm, bottom: 2.2cm),
  header: text(size: 8.5pt, fill: faint)[
    #if paper.notice != "" [#text(weight: "semibold", fill: ink, paper.notice) #linebreak()]
    #paper.header #v(-0.5em) #line(length: 100%, stroke: 0.5pt + line-colour)],
  footer: context text(size: 8.5pt, fill: faint)[
    #grid(columns: (1fr, auto), column-gutter: 1em, paper.footer, counter(page).display("1 / 1", both: true))],
)
#show heading: set text(font: "Libertinus Serif", weight: "semibold")
#show heading.where(level: 1): set text(size: 20pt)
#show heading.where(level: 2): set text(size: 13pt, fill: accent)
#show heading.where(level: 3): set text(size: 11.5pt)
#show heading.where(level: 4): set text(size: 10.5pt)
#show heading: set block(above: 1.5em, below: 0.7em, sticky: true)
// A few facts below a heading stay with the table that they are of.
#show list: it => block(sticky: true, it)

// Words are data: they are never read as markup.
#let words(value) = { for (n, part) in value.split("\n").enumerate() { if n > 0 { linebreak() }; part } }

// The number by which others name a paragraph stands in the margin, however far its words are indented.
#let cited(number, value, indent: 0pt) = {
  if number > 0 { box(place(bottom, dx: -1.2cm - indent, box(width: 0.9cm, align(right, text(size: 7.5pt, fill: faint, str(number)))))) }
  words(value)
}
#let items-of(block, indent) = block.items.enumerate().map(((n, one)) => cited(if block.cited > 0 { block.cited + n } else { 0 }, one, indent: indent))

#let letterhead(head) = {
  let arms = if head.arms != "" { (image(bytes(head.arms), format: "svg", width: head.arms_size.at(0) * 1cm, alt: head.arms_alt),) } else { () }
  grid(
    columns: (..arms.map(_ => auto), 1fr, auto),
    column-gutter: 1em,
    align: (..arms.map(_ => left + horizon), left + horizon, right + horizon),
    ..arms,
    [#text(size: 12pt, weight: "semibold", head.authority) #if head.motto != "" [#linebreak() #text(fill: faint, head.motto)]],
    [#head.place_and_day #if head.version != "" [#linebreak() #text(fill: faint, head.version)]],
  )
  line(length: 100%, stroke: 1pt + accent)
  v(0.4em)
}

// The title and, where the same stands on the web, the way there.
#let opening() = {
  let title = heading(level: 1, paper.title)
  if paper.qr == "" { title } else {
    grid(columns: (1fr, 2.1cm), column-gutter: 1.2em, title, align(top, link(paper.address,
      image(bytes(paper.qr), format: "svg", width: 2.1cm, alt: paper.address))))
  }
}

// No column is narrower than its longest word, so that no word breaks; what is left is shared out as the paper says.
#let grid-of(block) = layout(size => {
  set text(size: if block.columns.len() > 6 { 8pt } else { 9pt })
  set par(leading: 0.5em, justify: false)
  let inset = 4pt
  let least = block.longest.map(found => calc.max(0pt, ..found.map(word => measure(text(weight: "semibold", word)).width)) + 2 * inset + 1pt)
  let whole = block.widths.sum()
  let wanted = block.widths.map(share => size.width * share / whole)
  let short = least.zip(wanted).filter(((a, b)) => a > b)
  let spare = size.width - short.map(((a, b)) => a).sum(default: 0pt)
  let others = least.zip(wanted).filter(((a, b)) => a <= b).map(((a, b)) => b).sum(default: 0pt)
  let widths = if least.sum() > size.width { block.widths.map(share => share * 1fr) } else {
    least.zip(wanted).map(((a, b)) => if a > b { a } else { calc.max(a, b * (spare / others)) })
  }
  table(
    columns: widths,
    stroke: (x, y) => (bottom: 0.5pt + line-colour, top: if y == 0 { 0.8pt + ink } else { none }),
    inset: (x: inset, y: 4.5pt),
    align: left + top,
    table.header(..block.columns.map(name => text(weight: "semibold", words(name)))),
    ..block.rows.zip(block.tall).map(((row, is-tall)) => row.map(cell => table.cell(breakable: is-tall, words(cell)))).flatten(),
  )
})

#let signatures(signers) = block(breakable: false, width: 100%, above: 2em, grid(
  columns: (1fr,) * 3,
  column-gutter: 1.5em,
  row-gutter: 1.2em,
  ..signers.map(((post, institution)) => [
    #v(1.6cm) #line(length: 100%, stroke: 0.6pt + ink) #v(-0.4em)
    #text(weight: "semibold", if post != "" { post } else { institution }) #if post != "" [#linebreak() #institution]]),
))

#if paper.letterhead != none { letterhead(paper.letterhead) }
#opening()
#for (n, block) in paper.blocks.enumerate() {
  let next = paper.blocks.at(n + 1, default: (kind: ""))
  if block.kind == "heading" { heading(level: block.level + 1, block.text) }
  else if block.kind == "paragraph" {
    if block.style == "lede" { text(size: 12pt, par(words(block.text))) }
    else if block.style == "note" { text(size: 8.5pt, fill: faint, par(words(block.text))) }
    else if block.style == "aside" { std.block(width: 100%, inset: 8pt, fill: rgb("#f4efe6"), stroke: (left: 2pt + accent), par(cited(block.cited, block.text, indent: 8pt))) }
    else if block.style == "ruled" { std.block(breakable: false, width: 100%, for n in range(if block.text == "" { 4 } else { 1 }) { std.block(width: 100%, height: 0.75cm, spacing: 0pt, inset: (bottom: 3pt), stroke: (bottom: 0.5pt + line-colour), align(bottom, words(block.text))) }) }
    else if block.language != "" { par(text(lang: block.language, cited(block.cited, block.text))) }
    else if next.kind == "signatures" { std.block(sticky: true, words(block.text)) }
    else { par(cited(block.cited, block.text)) }
  }
  else if block.kind == "items" { list(..items-of(block, 8pt)) }
  else if block.kind == "steps" { enum(..items-of(block, 12.5pt)) }
  else if block.kind == "table" { grid-of(block) }
  else if block.kind == "signatures" { signatures(block.signers) }
  else if block.kind == "picture" { figure(image(bytes(block.svg), format: "svg", alt: block.alt, width: 100%)) }
}
