// The joint study. All text comes in as data (src/channels/open/kajian/print-kajian.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let biru = rgb("#1f69ad")
#let garis = 0.5pt + luma(190)

#set document(title: isi.judul, author: "Setara")
#set page(paper: "a4", margin: (x: 1.8cm, top: 1.8cm, bottom: 2cm), footer: context text(size: 9pt)[
  #isi.kaki #h(1fr) #counter(page).display() / #counter(page).final().first()
])
#set text(font: "Libertinus Serif", size: 11pt, number-width: "tabular", lang: isi.bahasa)
#set par(leading: 0.55em, spacing: 0.9em)
#set table(stroke: (x: none, top: none, bottom: garis), inset: (x: 4pt, y: 4pt))
#show heading.where(level: 1): set text(size: 20pt)
#show heading.where(level: 2): set text(size: 14pt, fill: rgb("#0a3561"))
#show heading.where(level: 2): set block(above: 1.5em, below: 0.8em)

#heading(level: 1, isi.judul)
#for b in isi.blocks {
  if b.kind == "heading" { heading(level: 2, b.text) }
  else if b.kind == "text" { block(sticky: true, par(b.text)) }
  else if b.kind == "list" { list(..b.items) }
  else if b.kind == "cards" {
    grid(
      columns: b.cards.map(_ => 1fr), column-gutter: 6pt, inset: 6pt, stroke: (top: 2pt + biru, rest: garis),
      ..b.cards.map(c => {
        set text(size: 9pt)
        set par(spacing: 0.8em)
        par(strong(c.title))
        block(height: 2.2em, c.name)
        par(text(size: if c.figure.len() > 5 { 12pt } else { 24pt }, weight: "bold", c.figure))
        par(text(fill: luma(70), c.note))
      }),
    )
  }
  else if b.kind == "bars" {
    set text(size: 10pt)
    block(breakable: false, grid(
      columns: (6cm, 2cm, 1fr), gutter: 5pt, align: (horizon, right + horizon, horizon),
      ..b.bars.map(r => (r.name, r.text, rect(width: r.width * 100%, height: 10pt, fill: biru))).flatten(),
    ))
  }
  else if b.kind == "table" {
    set text(size: 9pt)
    let rest = b.head.len() - 1
    table(
      columns: (if rest == 1 { 0.5fr } else { 1.6fr },) + (1fr,) * rest,
      table.header(..b.head.map(c => strong(c))),
      ..b.rows.flatten(),
    )
  }
}
