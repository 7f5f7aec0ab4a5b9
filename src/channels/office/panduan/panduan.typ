// Sebuah panduan dari docs/panduan. All text comes in as data (src/channels/office/panduan/print-guide.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#let potong(parts) = for p in parts {
  if type(p) == str { p }
  else if p.kind == "code" { text(style: "italic", p.text) }
  else if p.kind == "strong" { strong(potong(p.parts)) }
  else if p.kind == "em" { emph(potong(p.parts)) }
  else { potong(p.parts) }
}
#let judul(parts) = parts.map(p => if type(p) == str { p } else if p.kind == "code" { p.text } else { judul(p.parts) }).join()

#set document(title: judul(isi.first().parts), author: "Setara", date: none)
#set page(paper: "a4", margin: (x: 2cm, top: 1.6cm, bottom: 1.6cm), footer: context align(right, text(size: 9pt)[
  halaman #counter(page).display() dari #counter(page).final().first()
]))
#set text(number-width: "tabular", size: 11pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.6em, spacing: 0.8em)
#set table(stroke: 0.5pt, inset: 5pt)
#show heading.where(level: 1): set text(size: 17pt)
#show heading.where(level: 2): set text(size: 13pt)

#let susun(blocks) = for b in blocks {
  if b.kind == "heading" { heading(level: b.level, potong(b.parts)) }
  else if b.kind == "text" { par(potong(b.parts)) }
  else if b.kind == "list" {
    let items = b.items.map(susun)
    if b.isNumbered { enum(..items) } else { list(..items) }
  }
  else if b.kind == "image" { if b.bytes.len() > 0 { align(center, image(bytes(b.bytes), alt: b.alt, height: 8.5cm, fit: "contain")) } }
  else if b.kind == "table" {
    set text(size: 9pt)
    table(
      columns: b.rows.first().len(),
      table.header(..b.rows.first().map(c => strong(potong(c)))),
      ..b.rows.slice(1).map(r => r.map(potong)).flatten(),
    )
  }
}
#susun(isi)
