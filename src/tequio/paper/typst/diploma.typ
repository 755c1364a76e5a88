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
#set page(paper: "us-letter", flipped: true, margin: (x: 2.6cm, top: 2.7cm, bottom: 1.7cm), background: {
  place(center + horizon, rect(width: 100% - 2.2cm, height: 100% - 2.2cm, stroke: 0.7pt + rgb("#b9ac9c")))
  place(top + center, dy: 1.5cm, stack(dir: ltr, ..range(15).map(_ => fret(0.082cm))))
})
#set par(spacing: 0pt, leading: 0.5em)
#set block(spacing: 0pt)
#show heading: set text(font: serif, weight: "regular", size: 1em, fill: indigo)

// Words as large as their room allows, up to a size.
#let fit(size, room, words, wrap: par, width: 22cm, ..how) = context {
  let at(size) = text(size: size, ..how, words)
  let longest(size) = calc.max(0pt, ..words.split().map(word => measure(text(size: size, ..how, word)).width))
  let size = size
  while size > 5pt and (measure(at(size), width: width).height > room or longest(size) > width) { size *= 0.94 }
  block(width: width, text(size: size, wrap(at(size))))
}

#let signer(name, post, institution) = {
  let width = calc.min(7cm, 22cm / paper.signers.len() - 0.6cm)
  pdf.artifact(line(length: width, stroke: 0.6pt + ink))
  v(0.2cm)
  if name != "" { fit(11pt, 0.4cm, name, width: width, weight: "semibold"); v(0.17cm) }
  fit(if name == "" { 10.5pt } else { 9.5pt }, 0.7cm, post, width: width, weight: if name == "" { "semibold" } else { "regular" })
  v(0.17cm)
  fit(9pt, 0.7cm, institution, width: width, fill: faint)
}

#set align(center)
#let head = paper.letterhead
#if head != none and head.arms != "" {
  image(bytes(head.arms), format: "svg", width: head.arms_size.at(0) * 0.85cm, alt: head.arms_alt)
  v(0.3cm)
}
#if paper.government != "" { fit(11pt, 0.4cm, paper.government, fill: faint, tracking: 0.04em); v(0.25cm) }
#fit(14pt, 0.9cm, paper.authority, weight: "semibold", tracking: 0.04em)
#v(1.2fr)
#fit(42pt, 1.3cm, paper.title, font: serif, wrap: heading)
#v(1fr)
#fit(13pt, 0.5cm, paper.lead, fill: faint)
#v(0.45cm)
#fit(32pt, 1.4cm, paper.holder, font: serif, weight: "semibold")
#v(0.45cm)
#pdf.artifact(line(length: 5cm, stroke: 1pt + cochineal))
#v(0.4cm)
#fit(13pt, 0.5cm, paper.reason, fill: faint)
#v(0.35cm)
#fit(21pt, 1.3cm, paper.matter, font: serif, style: "italic")
#if paper.details != "" { v(0.45cm); fit(12pt, 0.8cm, paper.details) }
#v(2.2fr)
#if paper.signers != () { grid(columns: (1fr,) * paper.signers.len(), ..paper.signers.map(one => signer(..one))) }
#v(0.3fr)
#set text(size: 9pt)
#set par(spacing: 0.8em)
#grid(
  columns: (1fr, 1.2fr, 2.1cm), column-gutter: 0.6cm, align: (left + bottom, right + bottom, bottom),
  { par(text(size: 11pt, paper.place_and_day)); if paper.notice != "" { par(text(size: 9pt, fill: cochineal, paper.notice)) } },
  { par(text(fill: faint, paper.verify)); if paper.code != "" { par(text(font: "DejaVu Sans Mono", size: if paper.code.len() > 30 { 7pt } else { 11pt }, paper.code)) } },
  link(paper.address, image(bytes(paper.qr), format: "svg", width: 2.1cm, alt: paper.address)),
)
