// A list by name and address. All changing text comes in as data (print-daftar.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

// A word does not break, so the longest one of a heading must fit its column.
#let fit((nama, lebar)) = (nama, calc.max(lebar, ..nama.split(" ").map(word => word.clusters().len() + 2)))
#let kolom = (("No.", 7), ..isi.tabel.first().kolom.map(fit))
#let baris = isi.tabel.first().baris.enumerate(start: 1).map(((n, cells)) => (str(n), ..cells))

#let isWide = kolom.len() > 5
// Many columns get smaller letters, so that a NIK stays whole. A digit is half as wide as the letters' size.
#let ukuran = calc.min(9pt, 2 * (if isWide { 26.7cm } else { 18cm }) / kolom.map(((_, lebar)) => lebar).sum())

#set document(title: isi.judul, author: isi.kop.last(), date: none)
#set page(paper: "a4", flipped: isWide, margin: (x: 1.5cm, top: 1.6cm, bottom: 1.9cm), footer: context align(right, text(size: 8.5pt)[
  #isi.diambil Halaman #counter(page).display() dari #counter(page).final().first()
]))
#set text(number-width: "tabular", size: 10.5pt, lang: "id", region: "ID")
#show heading.where(level: 1): set text(size: 14pt)

#align(center)[
  #text(size: 14pt, weight: "bold", upper(isi.kop.join(linebreak())))
  #if isi.alamat != "" [\ #isi.alamat]
  #pdf.artifact(line(length: 100%, stroke: 1.2pt))
  = #isi.judul
]

#v(0.6em)
#for (nama, nilai) in isi.tentang [#strong(nama): #nilai \ ]

#let tanda = text(size: 10.5pt, grid(
  columns: (1fr, 7cm, 1fr, 7cm, 1fr),
  ..isi.tanda.map(satu => ([], if satu != none [
    #satu.atas \ #satu.jabatan
    #v(1.8cm)
    #strong(satu.nama)
  ])).flatten(),
))

#{
  set text(size: ukuran)
  table(
    stroke: 0.5pt,
    inset: 4pt,
    columns: kolom.map(((_, lebar)) => lebar * 1fr),
    table.header(..kolom.map(((nama, _)) => strong(nama))),
    ..baris.slice(0, calc.max(0, baris.len() - 1)).flatten().map(sel => table.cell(breakable: false, sel)),
    // A footer does not break, so the signatures never stand on a page without a name.
    table.footer(
      repeat: false,
      ..baris.last(default: ()),
      table.cell(colspan: kolom.len(), stroke: (x: none, bottom: none), inset: (x: 0pt, top: 0.8cm), tanda),
    ),
  )
}
