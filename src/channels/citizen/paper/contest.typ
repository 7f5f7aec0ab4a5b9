// Formulir sanggahan and keberatan. All text comes in as data (src/channels/citizen/paper/print-contest.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let besar = isi.besar

#set document(title: isi.judul + " - Setara", author: "Setara", date: none)
#set page(paper: "a4", margin: (x: 1.8cm, y: 1.6cm), footer: align(center, text(size: 0.8em)[#isi.judul #isi.nomor]))
#set text(size: if besar { 18pt } else { 11pt }, lang: isi.bahasa)
#set par(justify: false, leading: 0.55em, spacing: 0.8em)
#show heading.where(level: 1): set text(size: 1.5em)
#show heading.where(level: 2): set text(size: 1.05em)

#let centang(kata) = grid(
  columns: (auto, 1fr), column-gutter: 0.5em, align: horizon,
  pdf.artifact(box(width: 1.05em, height: 1.05em, stroke: 1pt)), kata,
)

#grid(
  columns: (1fr, 3.6cm), column-gutter: 0.6cm,
  [
    = #isi.judul
    #for kalimat in isi.pembuka [#kalimat \ ]
  ],
  align(center)[
    #image(bytes(isi.qr), format: "svg", width: 2.8cm, alt: isi.alt)
    #box(text(size: 11pt, weight: "bold", hyphenate: false, isi.nomor.replace("-", "\u{2011}")))
  ],
)

#for (at, b) in isi.bagian.enumerate() {
  block(breakable: false, above: 1em)[
    == #(at + 1). #b.judul
    #b.at("petunjuk", default: none)
    #grid(
      columns: if besar { 1fr } else { (1fr, 1fr) }, column-gutter: 0.8em, row-gutter: 0.5em,
      ..b.at("pilihan", default: ()).map(centang),
    )
    #for _ in range(b.garis) { pdf.artifact(block(above: 1.7em, below: 0.4em, line(length: 100%, stroke: 0.8pt))) }
  ]
}

#block(breakable: false, above: 1em)[
  #isi.pernyataan

  #grid(
    columns: (1fr, 1fr), column-gutter: 1cm,
    [#isi.tanda \ #pdf.artifact(rect(width: 100%, height: 2cm, stroke: 0.8pt))],
    [#isi.tanggal \ #pdf.artifact(rect(width: 100%, height: 1.2cm, stroke: 0.8pt))],
  )
]
