// The urgent needs of an event's people. All changing text comes in as data (export-needs.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let tabel = isi.tabel.first()

#set document(title: isi.judul, date: none)
#set text(size: 9.5pt, lang: "id", region: "ID")
#set table.cell(breakable: false)
#set page(paper: "a4", flipped: true, margin: 1.5cm, footer: context align(right, text(size: 8.5pt)[
  Dicetak #isi.dicetak. Halaman #counter(page).display() dari #counter(page).final().first()
]))

= #isi.judul

*Hanya untuk Dinas Sosial. Jangan ditempel, dan jangan dibawa ke meja tanda tangan.*

Dari #isi.semua orang yang terdata, #tabel.baris.len() menyebut kebutuhan. Yang lain tidak menyebutnya, atau belum ditanya.

#table(
  stroke: 0.5pt,
  inset: 4pt,
  columns: tabel.kolom.map(((_, lebar)) => lebar * 1fr),
  table.header(..tabel.kolom.map(((nama, _)) => strong(nama))),
  ..tabel.baris.flatten(),
)
