// A story (exports.py) as accessible PDF. Words are data: they are never read as markup.
#let paper = json(bytes(sys.inputs.paper))
#let (ink, faint, thread, accent) = ("#221c17", "#5a5047", "#b9ac9c", "#1f3f6e").map(rgb)
#let small(body) = text(size: 8.5pt, fill: faint, body)

#let (year, month, day) = paper.dated.split("-").map(int)
#set document(title: paper.title, description: paper.summary, date: datetime(year: year, month: month, day: day))
#set text(font: ("Source Sans Pro", "Libertinus Serif"), size: 11pt, lang: paper.language, region: "MX", fill: ink, hyphenate: false)
#set par(leading: 0.7em, spacing: 1.15em)
#set page(
  paper: "us-letter",
  margin: (x: 3cm, top: 2.8cm, bottom: 2.4cm),
  header: small[
    #if paper.notice != "" [#text(weight: "semibold", fill: ink, paper.notice) #linebreak()]
    #paper.header #v(-0.7em) #line(length: 100%, stroke: 0.5pt + thread)],
  footer: context small[#paper.address #h(1fr) #counter(page).display("1 / 1", both: true)],
)
#show heading: set text(font: ("Libertinus Serif", "Source Sans Pro"), weight: "semibold")
#show heading: set block(above: 1.5em, below: 0.7em, sticky: true)
#show heading.where(level: 1): set text(size: 25pt)
#show heading.where(level: 1): set par(leading: 0.45em)
#show heading.where(level: 2): set text(size: 15pt, fill: accent)
#show link: set text(fill: accent)
#set table(stroke: (x, y) => (bottom: if y == 0 { 0.8pt + ink } else { 0.5pt + thread }), inset: (x: 4pt, y: 4.5pt))

#let lead(address, body) = if address == "" { body } else { link(address, body) }

#let words(runs) = [#for run in runs {
  let said = [#run.text]
  if "code" in run.styles { said = raw(run.text) }
  if "em" in run.styles { said = emph(said) }
  if "strong" in run.styles or run.note != none { said = strong(said) }
  lead(run.link, said)
  // In brackets, so that it is not read as a power.
  if run.note != none { super(typographic: false, text(fill: faint, "[" + str(run.note) + "]")) }
}]

#let rows-of(labels, rows, sides: left) = {
  set text(size: if labels.len() > 6 { 7pt } else { 9.5pt })
  table(columns: (1fr,) * labels.len(), align: sides, table.header(..labels.map(strong)), ..rows.flatten())
}

// However many bars it has, a drawing fits on one page.
#let picture(one) = layout(size => {
  let drawn(width) = image(bytes(one.svg), format: "svg", alt: one.alt, width: width)
  align(center, drawn(size.width * calc.min(1, 19cm / measure(drawn(size.width)).height)))
})

#let answer(one) = block(breakable: "svg" not in one, width: 100%, spacing: 1.8em, {
  block(sticky: true, par(strong(lead(one.link, one.title)) + if one.asked != "" { linebreak() + small(one.asked) }))
  if "svg" in one { picture(one) }
  if one.at("rows", default: ()) != () {
    let sides = one.labels.map(((_, is-amount)) => if is-amount { right } else { left })
    rows-of(one.labels.map(array.first), one.rows.map(row => row.map(array.first)), sides: sides)
  }
  small(par((one.note + " " + one.source).trim()))
})

#let flow(blocks) = [#for one in blocks {
  if one.tag == "figure" { answer(one) }
  else if one.tag == "hr" { line(length: 100%, stroke: 0.5pt + thread) }
  else if one.tag in ("h2", "h3", "h4") { heading(level: int(one.tag.last()), words(one.runs)) }
  else if one.tag == "ul" { list(..one.blocks.map(item => flow(item.blocks))) }
  else if one.tag == "ol" { enum(start: one.start, ..one.blocks.map(item => flow(item.blocks))) }
  else if one.tag == "blockquote" { block(stroke: (left: 2pt + accent), inset: (y: 4pt), quote(block: true, flow(one.blocks))) }
  else if one.tag == "pre" { raw(one.runs.first().text.trim("\n"), block: true) }
  else if one.tag == "table" {
    let (labels, ..rows) = one.blocks.map(part => part.blocks).flatten().map(row => row.blocks.map(cell => words(cell.runs)))
    rows-of(labels, rows)
  }
  else { par(words(one.runs)) }
}]

#let head = paper.letterhead
#let logo = if head.arms != "" { (image(bytes(head.arms), format: "svg", width: head.arms_size.at(0) * 1cm, alt: head.arms_alt),) } else { () }
#grid(columns: (..logo.map(_ => auto), 1fr), column-gutter: 1em, align: horizon, ..logo, text(size: 12pt, weight: "semibold", head.authority))
#grid(columns: (1fr, 2.1cm), column-gutter: 1.2em, heading(level: 1, paper.title),
  link(paper.address, image(bytes(paper.qr), format: "svg", width: 2.1cm, alt: paper.address)))
#if paper.summary != "" { text(size: 13pt, par(paper.summary)) }
#small(par(strong(paper.byline) + linebreak() + paper.notes))
#line(length: 100%, stroke: 1pt + accent)
#flow(paper.blocks)

#if paper.sources != () { heading(level: 2, paper.sources_title) }
#set text(size: 9pt)
#for source in paper.sources {
  par[#source.text #link(source.link) #linebreak() #small[SHA-256 #source.sha256]]
  if source.notes != () { enum(numbering: "[1]", ..source.notes.map(((number, said)) => enum.item(number, said))) }
}
