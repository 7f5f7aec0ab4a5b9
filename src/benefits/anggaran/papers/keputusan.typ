// Lampiran keputusan. All changing text comes in as data (print-annex.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let tabel = isi.tabel.first()

#set document(title: isi.judul, author: "Pemerintah " + isi.daerah, date: none)
#set page(paper: "a4", margin: (x: 2cm, top: 2cm, bottom: 2.2cm), footer: context align(right, text(size: 9pt)[
  Kode lampiran #isi.kode. Kode pemeriksa #isi.sidik \
  Memuat data pribadi. Halaman #counter(page).display() dari #counter(page).final().first()
]))
#set text(number-width: "tabular", size: 11pt, lang: "id", region: "ID")
#show heading: set text(size: 13pt)
#set table(stroke: 0.5pt, inset: 4pt)
#set table.cell(breakable: false)
#show table.cell.where(y: 0): set text(weight: "bold")
#let tanda = align(right, block(width: 7cm, above: 0.8cm, breakable: false, align(left)[
  #upper(isi.pejabat),
  #v(2cm)
  (#("." * 50))
]))
#let uraian(bagian) = grid(columns: (3cm, 0.4cm, 1fr), row-gutter: 1em, ..bagian.map(satu => (satu.label, ":", {
  if satu.kata != "" { satu.kata }
  if satu.butir.len() > 0 { enum(numbering: satu.urutan, ..satu.butir) }
})).flatten())

#if isi.putusan.len() > 0 [
  #align(center)[
    = #isi.judul
    Nomor #isi.nomor

    tentang

    *#isi.tentang*
  ]
  #uraian(isi.dasar)
  #align(center, block(sticky: true)[*MEMUTUSKAN:*])
  #uraian(isi.putusan.slice(0, -1))
  #block(breakable: false, above: 1em)[
    #uraian(isi.putusan.slice(-1))
    #align(right, block(width: 7cm, align(left)[Tanggal: #isi.tanggal]))
    #tanda
  ]
  #pagebreak()
]

#pad(left: 7cm)[
  *LAMPIRAN* \
  #upper(isi.judul)
  #grid(columns: (auto, auto, 1fr), column-gutter: 0.5em, row-gutter: 0.9em,
    [Nomor], [:], isi.nomor,
    [Tanggal], [:], isi.tanggal,
    [Tentang], [:], isi.tentang,
    [Kode], [:], strong(isi.kode),
  )
]

#align(center)[= #upper(isi.daftar)]

#set text(size: 9.5pt)
#table(
  columns: tabel.kolom.map(kolom => kolom.at(1) * 1fr),
  table.header(..tabel.kolom.map(kolom => kolom.at(0))),
  ..tabel.baris.slice(0, calc.max(0, tabel.baris.len() - 1)).flatten(),
  // A footer does not break, so the signature never stands on a page without a name.
  table.footer(
    repeat: false,
    ..tabel.baris.last(default: ()),
    table.cell(colspan: tabel.kolom.len(), stroke: (x: none, bottom: none), inset: (x: 0pt, top: 1.2em))[
      #isi.jumlah #isi.catatan
      #tanda
    ],
  ),
)
