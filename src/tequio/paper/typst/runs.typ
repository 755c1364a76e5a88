// Stands before every template: `shaped` sets what `typeset.describe_runs` gives. Words are never read as markup.
#let shaped(groups, colour: rgb("#1f3f6e")) = for group in groups {
  let words = for run in group.runs {
    let made = if run.note.len() > 0 { footnote(shaped(run.note, colour: colour)) } else { run.text }
    // A font has raised forms of a few letters only, and of two sizes in one exponent nobody can make sense.
    if run.shift > 0 { made = super(typographic: false, size: 0.7em, made) }
    if run.shift < 0 { made = sub(typographic: false, size: 0.7em, made) }
    if run.italic { made = emph(made) }
    if run.bold { made = strong(made) }
    made
  }
  if group.address == "" { words }
  else if group.is_bare { link(group.address, text(fill: colour, lang: "zxx", region: none, words)) }
  else { link(group.address, text(fill: colour, underline(stroke: 0.4pt, offset: 2pt, words))) }
}
