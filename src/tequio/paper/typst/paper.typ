// A paper from its blocks (paper/writing.py), as accessible PDF: tagged, titled, with its language and a header on each page.
#let paper = json(bytes(sys.inputs.paper))
#let ink = rgb("#221c17")
#let faint = rgb("#5a5047")
#let line-colour = rgb("#b9ac9c")
#let accent = rgb("#1f3f6e")
#let cotton = rgb("#f4efe6")
#let cochineal = rgb("#a83245")
#let report = paper.is_report

#let (year, month, day) = paper.dated.split("-").map(int)
#set document(title: paper.title, keywords: paper.keywords, description: paper.subject, date: datetime(year: year, month: month, day: day))
#set text(font: ("Source Sans Pro", "Libertinus Serif"), size: if report { 10.5pt } else { 10pt }, lang: paper.language, region: paper.region, fill: ink, hyphenate: false)
#set par(leading: if report { 0.7em } else { 0.62em }, spacing: if report { 1.15em } else { 0.9em })
#set page(
  paper: "us-letter",
  flipped: paper.landscape,
  margin: (x: if report { 2.5cm } else { 2cm }, top: 2.6cm, bottom: 2.2cm),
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
#show heading.where(level: 1): set text(size: 24pt, fill: accent) if report
#show heading.where(level: 2): set text(size: 18pt) if report
#show heading.where(level: 2): set block(above: 1.7em, below: 0.75em) if report
#show heading.where(level: 3): set text(size: 13.5pt) if report
#show heading.where(level: 3): set block(below: 0.8em) if report
#show heading.where(level: 4): set text(size: 11.5pt) if report
#set list(indent: 4pt, spacing: 0.85em, marker: text(fill: accent)[•]) if report
#set enum(indent: 2pt, spacing: 0.85em) if report
#set footnote.entry(separator: line(length: 25%, stroke: 0.5pt + line-colour), indent: 0pt, gap: 0.6em)
#show footnote.entry: set text(size: 8.5pt)

// Words are data: they are never read as markup.
#let plain(value) = { for (n, part) in value.split("\n").enumerate() { if n > 0 { linebreak() }; part } }
// An address is of no language: where it breaks at a hyphen, Spanish would repeat that on the next line.
#let words(value) = if type(value) == dictionary { shaped(value.shaped, colour: accent) } else if value not in paper.linked { plain(value) } else {
  for (part, address) in paper.linked.at(value) {
    if address == "" { plain(part) } else { link(address, text(fill: accent, lang: "zxx", region: none, part)) }
  }
}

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
  let title = heading(level: 1, outlined: false, bookmarked: true, paper.title)
  if paper.subtitle != "" { title += par(text(size: 13pt, fill: faint, plain(paper.subtitle))) }
  if paper.qr == "" { title } else {
    grid(columns: (1fr, 2.1cm), column-gutter: 1.2em, title, align(top, link(paper.address,
      image(bytes(paper.qr), format: "svg", width: 2.1cm, alt: paper.address))))
  }
}

// The stepped fret of the site, in whole frets.
#let fret = pdf.artifact(layout(size => {
  let (unit, count) = (1.5pt, int(size.width / 34pt))
  let at(..points) = points.pos().map(((x, y)) => (x * unit, y * unit))
  let (first, ..others) = at((7, 1.5), (17.5, 1.5), (17.5, 6.5), (11.5, 6.5), (11.5, 4), (14.5, 4))
  let one = box(width: 18 * unit, height: 8 * unit, {
    place(polygon(fill: cochineal, ..at((0, 8), (0, 7), (2, 7), (2, 5), (4, 5), (4, 3), (6, 3), (6, 1), (8, 1), (8, 8))))
    place(curve(stroke: unit + cochineal, curve.move(first), ..others.map(point => curve.line(point))))
  })
  block(width: 100%, inset: (top: 2.5pt, bottom: 4pt), stroke: (y: 0.6pt + cochineal), stack(dir: ltr, ..((one,) * count).intersperse(1fr)))
}))

#let contents() = if paper.contents.entries > 0 {
  show outline.entry: it => {
    let is-chapter = it.level == 2
    set text(weight: if is-chapter { "semibold" } else { "regular" })
    block(above: if is-chapter { 1em } else { 0.7em }, inset: (left: if is-chapter { 0pt } else { 1.2em }), link(it.element.location(), it.inner()))
  }
  set outline.entry(fill: line(length: 100%, stroke: (paint: line-colour, thickness: 1pt, cap: "round", dash: (0pt, 4.5pt))))
  heading(level: 2, outlined: false, bookmarked: true, paper.contents.title)
  outline(title: none, depth: paper.contents.depth + 1)
}

// It takes the room that the title leaves: a wide photograph is trimmed to fill it, an upright one stands whole.
#let cover(one) = {
  let fit = if one.ratio > 1.15 and one.ratio < 3 { "cover" } else { "contain" }
  block(width: 100%, height: 1fr, fill: cotton, above: 0.8cm, below: 5pt, image(bytes(one.svg), format: "svg", alt: one.alt, width: 100%, height: 100%, fit: fit))
  let said = (one.caption, one.credit).filter(part => part != "")
  if said != () { align(right, par(leading: 0.45em, text(size: 8pt, fill: faint, said.join(" · ")))) }
}

// A title page: it has the contents too, if they are few and no photograph takes their place.
#let title-page() = {
  let is-short = paper.contents.is_short
  page(header: text(size: 8.5pt, weight: "semibold", paper.notice), footer: none, {
    if paper.letterhead != none { letterhead(paper.letterhead) }
    if paper.cover != none { cover(paper.cover); v(0.7cm) } else { v(1fr) }
    {
      show heading: set text(size: if paper.title.len() > 110 { 23pt } else { 30pt })
      set par(leading: 0.45em)
      heading(level: 1, outlined: false, bookmarked: true, paper.title)
    }
    if paper.subtitle != "" { par(text(size: 15pt, fill: faint, plain(paper.subtitle))) }
    v(0.8em)
    fret
    v(if paper.cover != none { 0.7cm } else if is-short { 0.5fr } else { 2fr })
    if is-short and paper.cover == none { contents(); v(0.7fr) }
    let code = if paper.qr != "" { link(paper.address, image(bytes(paper.qr), format: "svg", width: 2.1cm, alt: paper.address)) }
    grid(columns: (1fr, auto), column-gutter: 2em, align: bottom, text(size: 9pt, fill: faint, {
      for one in (paper.header, paper.footer).filter(one => one != "") { plain(one); linebreak() }
      text(lang: "zxx", region: none, paper.address)
    }), code)
  })
  if not is-short { contents(); pagebreak(weak: true) }
}

// A value that is too long for its place is set smaller before it breaks.
#let figures(told) = block(above: 1.3em, below: 1.3em, grid(
  columns: (1fr,) * told.abreast,
  gutter: 6pt,
  ..told.values.map(((value, label)) => grid.cell(fill: cotton, inset: 10pt, breakable: false, layout(size => {
    set par(leading: 0.45em, spacing: 8pt)
    let large(points) = text(font: "Libertinus Serif", weight: "semibold", fill: accent, size: points, number-type: "lining", value)
    par(large(calc.clamp(25 * ((size.width - 1pt) / calc.max(1pt, measure(large(25pt)).width)), 13, 25) * 1pt))
    par(text(size: 9pt, plain(label)))
  }))),
))

// Two abreast and of one height, whatever their shapes; one that is left over stands alone. A wide one is
// kept low, since what does not fit leaves its height blank on the page before.
#let photos(all) = for pair in all.chunks(2) {
  block(above: 1.4em, below: 1.4em, breakable: false, width: 100%, layout(size => {
    let room = if pair.len() == 2 { size.width - 12pt } else { calc.min(size.width, 13cm) }
    let height = calc.min(if pair.len() == 1 and pair.first().ratio > 1 { 6.2cm } else { 8.5cm }, room / pair.map(one => one.ratio).sum())
    let least = calc.min(4cm, room / 2)
    let widths = pair.map(one => calc.max(least, height * one.ratio))
    let widths = widths.map(one => one * calc.min(1, room / widths.sum()))
    set par(leading: 0.45em)
    show figure.caption: it => align(left, text(size: 8.5pt, it))
    align(center, grid(columns: widths, column-gutter: 12pt, ..pair.zip(widths).map(((one, width)) => {
      let said = (words(one.caption), if one.credit != "" { text(fill: faint, words(one.credit)) }).filter(part => part not in (none, ""))
      let shown = image(bytes(one.svg), format: "svg", alt: one.alt, width: calc.min(width, height * one.ratio))
      figure(shown, numbering: none, gap: 6pt, caption: if said != () { block(width: width, said.join(linebreak())) })
    })))
  }))
}

// In a report no drawing is higher than a page.
#let drawing(told) = {
  let shown(share) = figure(image(bytes(told.svg), format: "svg", alt: told.alt, width: share))
  if not report { return shown(100%) }
  let highest = if paper.landscape { 13cm } else { 19cm }
  block(above: 1.3em, below: 1.3em, width: 100%, layout(size => {
    let height = measure(image(bytes(told.svg), format: "svg", alt: told.alt, width: size.width)).height
    shown(100% * calc.min(1, highest / height))
  }))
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
    stroke: (x, y) => if report { (bottom: if y == 0 { 0.8pt + accent } else { 0.5pt + line-colour }) } else {
      (bottom: 0.5pt + line-colour, top: if y == 0 { 0.8pt + ink } else { none })
    },
    fill: (x, y) => if report and y == 0 { cotton },
    inset: (x: inset, y: if report { 6pt } else { 4.5pt }),
    align: left + top,
    table.header(..block.columns.map(name => text(weight: "semibold", plain(name)))),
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

#if paper.contents != none { title-page() } else {
  if paper.letterhead != none { letterhead(paper.letterhead) }
  opening()
}
#for (n, block) in paper.blocks.enumerate() {
  let next = paper.blocks.at(n + 1, default: (kind: ""))
  if block.kind == "heading" {
    heading(level: block.level + 1, outlined: block.is_listed, bookmarked: true, if type(block.text) == str { block.text } else { words(block.text) })
  }
  else if block.kind == "paragraph" {
    if block.style == "lede" { text(size: 12pt, par(words(block.text))) }
    else if block.style == "note" { text(size: 8.5pt, fill: faint, par(words(block.text))) }
    else if block.style == "aside" { std.block(width: 100%, inset: 8pt, fill: cotton, stroke: (left: 2pt + accent), par(cited(block.cited, block.text, indent: 8pt))) }
    else if block.style == "ruled" { std.block(breakable: false, width: 100%, for n in range(if block.text == "" { 4 } else { 1 }) { std.block(width: 100%, height: 0.75cm, spacing: 0pt, inset: (bottom: 3pt), stroke: (bottom: 0.5pt + line-colour), align(bottom, words(block.text))) }) }
    else if block.language != "" { par(text(lang: block.language, cited(block.cited, block.text))) }
    else if next.kind == "signatures" { std.block(sticky: true, words(block.text)) }
    else { par(cited(block.cited, block.text)) }
  }
  // A few facts below a heading stay with the table that they are of.
  else if block.kind == "items" and next.kind == "table" and not report { std.block(sticky: true, list(..items-of(block, 8pt))) }
  else if block.kind == "items" { list(..items-of(block, 8pt)) }
  else if block.kind == "steps" { enum(..items-of(block, 12.5pt)) }
  else if block.kind == "table" { grid-of(block) }
  else if block.kind == "signatures" { signatures(block.signers) }
  else if block.kind == "picture" { drawing(block) }
  else if block.kind == "figures" { figures(block) }
  else if block.kind == "photos" { photos(block.photos) }
}
