// The joint study. All text comes in as data (src/channels/open/kajian/blocks.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let biru = rgb("#1f69ad")
#let muda = rgb("#a9c9e8")
#let tua = rgb("#0a3561")
#let redup = luma(70)
#let garis = 0.5pt + luma(190)

#set document(title: isi.judul, author: "Setara")
#set page(paper: "a4", margin: (x: 1.8cm, top: 1.8cm, bottom: 2cm), footer: context text(size: 9pt)[
  #isi.kaki #h(1fr) #counter(page).display() / #counter(page).final().first()
])
#set text(size: 10.5pt, number-width: "tabular", lang: isi.bahasa)
#set par(leading: 0.5em, spacing: 0.8em)
#set table(stroke: (x: none, top: none, bottom: garis), inset: (x: 4pt, y: 4pt))
#set table.cell(breakable: false)
#show heading.where(level: 1): set text(size: 18pt)
#show heading.where(level: 2): set text(size: 16pt)
#show heading.where(level: 3): set text(size: 13pt, fill: tua)
#show heading.where(level: 3): set block(above: 1.2em, below: 0.6em)

// Labels at equal steps, the first and the last inside the width.
#let skala(labels) = pdf.artifact(box(width: 100%, height: 7pt, {
  set text(size: 7pt, fill: redup)
  let last = labels.len() - 1
  for (n, label) in labels.enumerate() {
    if n == 0 { place(left, label) }
    else if n == last { place(right, label) }
    else { place(left, dx: n / last * 100% - 1cm, box(width: 2cm, align(center, label))) }
  }
}))

// Dark as far as the share surely reaches, light as far as it may.
#let batang(share) = pdf.artifact(box(width: 100%, height: 8pt, fill: luma(240), {
  place(rect(width: share.atas * 1%, height: 100%, fill: muda))
  place(rect(width: share.bawah * 1%, height: 100%, fill: biru))
  for at in (25%, 50%, 75%) { place(dx: at, line(angle: 90deg, length: 100%, stroke: 0.4pt + white)) }
}))

#let shares(b) = {
  set text(size: 9pt)
  let isWide = b.head.len() == 2
  let steps = if isWide { ("0", "25", "50", "75", "100%") } else { ("0", "50", "100%") }
  let beside(said, drawn) = if isWide { grid(columns: (2.3cm, 1fr), align: horizon, said, drawn) } else { stack(spacing: 2.5pt, said, drawn) }
  let cell(mark) = if mark.share == none { text(fill: redup, style: "italic", mark.text) } else { beside(mark.text, batang(mark.share)) }
  let named(r) = {
    if r.isOwn { strong(r.name) } else { r.name }
    if r.at("note", default: "") != "" { linebreak(); text(size: 8pt, fill: redup, r.note) }
  }
  table(
    columns: (if isWide { 0.7fr } else { 1.6fr },) + (1fr,) * (b.head.len() - 1), inset: (x: 5pt, y: 3.5pt),
    align: (x, y) => if y == 0 { bottom } else { horizon },
    table.header(strong(b.head.first()), ..b.head.slice(1).map(name => stack(spacing: 4pt, strong(name), if isWide { beside([], skala(steps)) } else { skala(steps) }))),
    ..b.rows.map(r => (named(r), ..r.marks.map(cell))).flatten(),
  )
}

// A line joins neighbouring months that both have one number. A month without a figure stays empty.
#let plot(points) = box(width: 100%, height: 3.5cm, inset: (left: 0.8cm, top: 10pt, bottom: 18pt), {
  set text(size: 7pt, fill: redup)
  let x(n) = (n + 0.5) / points.len() * 100%
  let y(value) = (100 - value) * 1%
  let centred(n, dy, body) = place(dx: x(n) - 1cm, dy: dy, box(width: 2cm, align(center, body)))
  for value in (0, 25, 50, 75, 100) {
    place(dy: y(value), line(length: 100%, stroke: garis))
    place(dx: -0.85cm, dy: y(value) - 2.5pt, box(width: 0.75cm, align(right, str(value) + "%")))
  }
  let known = range(points.len()).filter(n => points.at(n).share != none)
  for (n, p) in points.enumerate() {
    centred(n, 100% + 4pt, p.month)
    centred(n, 100% + 12pt, p.year)
    if p.share == none { continue }
    place(dx: x(n) - 2.5pt, dy: y(p.share.atas), rect(width: 5pt, height: (p.share.atas - p.share.bawah) * 1%, fill: muda))
    if n in (known.first(), known.last()) { centred(n, y(p.share.atas) - 9pt, text(size: 8pt, fill: black, strong(p.text))) }
    if p.share.nilai == none { continue }
    let next = points.at(n + 1, default: (share: none)).share
    if next != none and next.nilai != none {
      place(line(start: (x(n), y(p.share.nilai)), end: (x(n + 1), y(next.nilai)), stroke: 1.2pt + biru))
    }
    place(dx: x(n) - 1.8pt, dy: y(p.share.nilai) - 1.8pt, circle(radius: 1.8pt, fill: biru))
  }
})

#let card(c) = {
  set text(size: 8.5pt)
  set par(spacing: 0.7em, leading: 0.4em)
  par(strong(c.title))
  block(height: 1.9em, c.name)
  par(text(size: if c.figure.contains(" ") { 11pt } else { 20pt }, weight: "bold", c.figure))
  par(text(fill: redup, c.note))
}

// The most findings that the rules allow still fit on one page.
#let isFull = isi.blocks.map(b => if b.kind == "findings" { b.items.len() } else { 0 }).sum() > 12

#heading(level: 1, isi.judul)
#for b in isi.blocks {
  if b.kind == "part" { if b.isOnNewPage { pagebreak(weak: true) }; heading(level: 2, b.text) }
  else if b.kind == "heading" { heading(level: 3, b.text) }
  else if b.kind == "subheading" { heading(level: 4, b.text) }
  else if b.kind == "text" { block(sticky: true, par(b.text)) }
  else if b.kind == "note" { par(text(size: 9pt, fill: redup, b.text)) }
  else if b.kind == "list" { list(..b.items) }
  else if b.kind == "findings" { set text(size: if isFull { 9.3pt } else { 10.5pt }); list(spacing: 0.65em, ..b.items.map(f => [#strong(f.lead + ".") #f.text])) }
  else if b.kind == "cards" {
    grid(columns: b.cards.map(_ => 1fr), column-gutter: 5pt, inset: 5pt, stroke: (top: 2pt + biru, rest: garis), ..b.cards.map(card))
  }
  else if b.kind == "shares" { block(breakable: b.rows.len() > 12, shares(b)) }
  else if b.kind == "trends" {
    grid(columns: (1fr, 1fr), column-gutter: 16pt, row-gutter: 10pt, ..b.trends.map(t => block(breakable: false, {
      par(text(size: 9.5pt, strong(t.title)))
      figure(alt: t.alt, outlined: false, align(left, plot(t.points)))
    })))
  }
  else if b.kind == "bars" {
    set text(size: 9pt)
    block(breakable: false, grid(
      columns: (6cm, 2cm, 1fr), gutter: 5pt, align: (horizon, right + horizon, horizon), [], [], skala(b.scale),
      ..b.bars.map(r => (r.name, r.text, pdf.artifact(box(width: 100%, fill: luma(240), rect(width: r.width * 100%, height: 8pt, fill: biru))))).flatten(),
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
