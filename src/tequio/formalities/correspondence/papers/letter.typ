// An official letter from its paragraphs (__init__.py), as accessible PDF. Words are data: they are never read as markup.
#let paper = json(bytes(sys.inputs.paper))
#let ink = rgb("#221c17")
#let faint = rgb("#5a5047")
#let accent = rgb("#1f3f6e")

#let (year, month, day) = paper.dated.split("-").map(int)
#set document(title: paper.title, description: paper.subject, date: datetime(year: year, month: month, day: day))
#set text(font: ("Source Sans Pro", "Libertinus Serif"), size: 11pt, lang: paper.language.split("-").first(), region: "MX", fill: ink, hyphenate: false)
#set par(leading: 0.65em, spacing: 1.3em)
#set page(
  paper: "us-letter",
  margin: (x: 2.5cm, top: 2.6cm, bottom: 2.4cm),
  header: text(size: 9pt, weight: "semibold", (paper.notice, paper.header).filter(one => one != "").join(linebreak())),
  footer: context text(size: 8.5pt, fill: faint, grid(
    columns: (1fr, auto), column-gutter: 1em, paper.footer, counter(page).display("1 / 1", both: true))),
)
#show heading: set text(size: 12pt, weight: "semibold")
// An address that is longer than a line breaks anywhere.
#show regex("\S{60,}"): it => it.text.clusters().map(box).join()

#let words(value) = value.split("\n").join(linebreak())
#let at-right(body, above: 0.65em) = block(width: 100%, inset: (left: 35%), above: above, below: 0.65em, align(right, body))
#let stamp(value, dye, stroke) = block(width: 62%, inset: 8pt, spacing: 0.8em, radius: 3pt, stroke: stroke, breakable: false, text(size: 10pt, fill: dye, value))

#if paper.letterhead != none {
  let head = paper.letterhead
  let logo = if head.arms != "" { (image(bytes(head.arms), format: "svg", width: head.arms_size.at(0) * 1cm, alt: head.arms_alt),) } else { () }
  block(width: 100%, inset: (bottom: 10pt), stroke: (bottom: 1pt + accent), grid(
    columns: (..logo.map(_ => auto), 1fr), column-gutter: 1em, align: horizon, ..logo,
    par[#text(size: 13pt, weight: "semibold", head.authority) \ #text(fill: faint, head.motto)]))
}
#at-right(heading(level: 1, paper.title), above: 1.8em)
#for (n, one) in paper.blocks.enumerate() {
  let said = words(one.text)
  if one.style == "number" { at-right(heading(level: 2, said), above: 2.4em) }
  else if one.style == "reference" { at-right(par(said)) }
  else if one.style == "addressee" { block(above: 2.8em, below: 2em, par(text(weight: "semibold", said))) }
  else if one.style == "closing" { block(width: 100%, above: 2.6em, sticky: true, align(center, par(text(weight: "semibold", said)))) }
  else if one.style == "signature" {
    align(center, block(width: 9cm, above: 2.2cm, below: 3em, inset: (top: 7pt), stroke: (top: 0.6pt + ink), breakable: false, par(text(weight: "semibold", said))))
  }
  else if one.style == "note" { text(size: 8.5pt, par(said)) }
  else if one.style == "stamp" { stamp(par(said), accent, 1.2pt + accent) }
  else if one.style == "corrected" {
    let lines = one.text.split("\n")
    stamp(par[#strike(lines.slice(0, -1).join(linebreak())) \ #lines.last()], faint, (paint: faint, thickness: 0.5pt, dash: "dashed"))
  }
  // A signature never stands alone on its page.
  else { block(sticky: paper.blocks.at(n + 1, default: (style: "")).style == "closing", par(justify: true, said)) }
}
#if paper.qr != "" {
  align(right, link(paper.address, image(bytes(paper.qr), format: "svg", width: 2.1cm, alt: paper.address)))
}
