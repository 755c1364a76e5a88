// One sheet (paper/diploma.py). Words are data: they are never read as markup.
#let paper = json(bytes(sys.inputs.paper))
#let (ink, faint, indigo, cochineal) = ("#211c18", "#544b43", "#24487a", "#9b2335").map(rgb)
#let (year, month, day) = paper.dated.split("-").map(int)
#let serif = ("Libertinus Serif", "Source Sans Pro")

// The stepped fret of the site's header.
#let fret(unit) = box(width: 20 * unit, height: 8 * unit, {
  let at(..points) = points.pos().chunks(2).map(((x, y)) => (x * unit, y * unit))
  place(polygon(fill: cochineal, ..at(0, 8, 0, 7, 2, 7, 2, 5, 4, 5, 4, 3, 6, 3, 6, 1, 8, 1, 8, 8)))
  let (first, ..rest) = at(7, 1.5, 17.5, 1.5, 17.5, 6.5, 11.5, 6.5, 11.5, 4, 14.5, 4)
  place(curve(stroke: unit + cochineal, curve.move(first), ..rest.map(curve.line)))
})

#set document(title: paper.title + ": " + paper.holder, description: paper.matter, date: datetime(year: year, month: month, day: day))
#set text(font: serif.rev(), size: 13pt, lang: paper.language, region: "MX", fill: ink, hyphenate: false)
#set page(paper: "us-letter", flipped: true, margin: (x: 2.6cm, top: 3cm, bottom: 2cm), background: {
  place(center + horizon, rect(width: 100% - 2.2cm, height: 100% - 2.2cm, stroke: 0.7pt + rgb("#b9ac9c")))
  place(top + center, dy: 1.5cm, stack(dir: ltr, ..range(15).map(_ => fret(0.082cm))))
})
#set par(spacing: 0pt, leading: 0.5em)
#set block(spacing: 0pt)
#show heading: set text(font: serif, weight: "regular", size: 1em, fill: indigo)

// Words as large as their room allows, up to a size.
#let fit(size, room, words, wrap: par, ..how) = context {
  let at(size) = text(size: size, ..how, words)
  let longest(size) = calc.max(0pt, ..words.split().map(word => measure(text(size: size, ..how, word)).width))
  let size = size
  while size > 5pt and (measure(at(size), width: 22cm).height > room or longest(size) > 22cm) { size *= 0.94 }
  block(width: 22cm, text(size: size, wrap(at(size))))
}

#set align(center)
#fit(14pt, 1.2cm, paper.authority, weight: "semibold", tracking: 0.04em)
#v(1.2fr)
#fit(50pt, 1.7cm, paper.title, font: serif, wrap: heading)
#v(1fr)
#fit(14pt, 1cm, paper.lead, fill: faint)
#v(0.7cm)
#fit(36pt, 2cm, paper.holder, font: serif, weight: "semibold")
#v(0.6cm)
#pdf.artifact(line(length: 5cm, stroke: 1pt + cochineal))
#v(0.6cm)
#fit(14pt, 1cm, paper.reason, fill: faint)
#v(0.5cm)
#fit(23pt, 1.6cm, paper.matter, font: serif, style: "italic")
#if paper.details != "" { v(0.55cm); fit(13pt, 1.1cm, paper.details) }
#v(1.4fr)
#set text(size: 10pt)
#set par(spacing: 0.8em)
#grid(
  columns: (1fr, 1.2fr, 2.6cm), column-gutter: 0.6cm, align: (left + bottom, right + bottom, bottom),
  { par(text(size: 12pt, paper.place_and_day)); if paper.notice != "" { par(text(size: 9pt, fill: cochineal, paper.notice)) } },
  { par(text(fill: faint, paper.verify)); if paper.code != "" { par(text(font: "DejaVu Sans Mono", size: if paper.code.len() > 30 { 7pt } else { 12pt }, paper.code)) } },
  link(paper.address, image(bytes(paper.qr), format: "svg", width: 2.6cm, alt: paper.address)),
)
