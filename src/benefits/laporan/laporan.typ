// The summary of a programme's year. All changing text comes in as data (export-laporan.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: isi.judul, author: isi.kop.last(), date: none)
#set page(paper: "a4", flipped: true, margin: (x: 1.5cm, top: 1.5cm, bottom: 1.8cm), footer: context text(size: 8.5pt)[
  #if isi.sementara [#strong[SEMENTARA.] ]#isi.judul #h(1fr) Halaman #counter(page).display() dari #counter(page).final().first()
])
#set text(number-width: "tabular", size: 10.5pt, lang: "id", region: "ID")
#show heading.where(level: 1): set text(size: 14pt)
#show heading.where(level: 2): set text(size: 11.5pt)

#align(center)[
  #text(size: 14pt, weight: "bold", upper(isi.kop.join(linebreak())))
  #if isi.alamat != "" [\ #isi.alamat]
  #pdf.artifact(line(length: 100%, stroke: 1.2pt))
  = #isi.judul
]

#v(0.5em)
#for (nama, nilai) in isi.tentang [#strong(nama): #nilai \ ]
#block(stroke: if isi.sementara { 1.2pt } else { 0.5pt }, inset: 6pt, width: 100%, strong(isi.keadaan))

#let isNumber(sel) = sel.match(regex("^-?[0-9.]+$")) != none
#let show-cell(sel) = table.cell(breakable: false, align: if isNumber(sel) { right } else { left }, sel)

// `closing` stays on one page with the table's last row, because a footer does not break.
#let show-table(tabel, closing: none) = {
  heading(level: 2, tabel.nama)
  if tabel.nama in isi.pengantar { block(sticky: true, text(size: 9.5pt, isi.pengantar.at(tabel.nama))) }
  if tabel.baris.len() == 0 { block(breakable: false)[Tidak ada yang tercatat. #closing] } else {
    set text(size: if tabel.kolom.len() > 7 { 8.5pt } else { 9.5pt })
    table(
      stroke: 0.5pt,
      inset: 3.5pt,
      columns: tabel.kolom.map(((_, lebar)) => lebar * 1fr),
      table.header(..tabel.kolom.map(((nama, _)) => strong(nama))),
      ..if closing == none { tabel.baris.flatten().map(show-cell) } else {
        let cell = table.cell(colspan: tabel.kolom.len(), stroke: (x: none, bottom: none), inset: 0pt, closing)
        (..tabel.baris.slice(0, -1).flatten().map(show-cell), table.footer(repeat: false, ..tabel.baris.last().map(show-cell), cell))
      },
    )
  }
}

#let signer(atas, jabatan) = [#atas \ #jabatan #v(1.8cm) (............................................................)]
#let signatures = block(width: 100%, inset: (top: 0.5em))[
  #isi.keadaan
  #v(0.6em)
  #grid(
    columns: (1fr, 8cm, 1fr, 8cm, 1fr),
    [], signer([~], [Disusun oleh]), [], signer([Tanggal ........................................], isi.kepala), [],
  )
]

#show-table(isi.tabel.first())
#text(size: 9.5pt, isi.catatan.join(" "))
#{
  // Empty tables at the end go with the signatures, or they would be all that is signed on that page.
  let others = isi.tabel.slice(1)
  let last = range(others.len()).rev().find(at => at == 0 or others.at(at).baris.len() > 0)
  for tabel in others.slice(0, last) { show-table(tabel) }
  show-table(others.at(last), closing: {
    set text(size: 10.5pt)
    v(1em)
    for tabel in others.slice(last + 1) { show-table(tabel) }
    signatures
  })
}
