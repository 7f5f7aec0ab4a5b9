// Surat keterangan terdaftar. All changing text comes in as data (src/records/individu/surat/print-surat-terdaftar.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#let SIZE = if isi.besar { 18pt } else { 13pt }
#let LABEL = 4.4cm * (SIZE / 13pt)

#set document(title: isi.judul, author: isi.kantor, date: none)
#set page(paper: "a4", margin: (x: 2.5cm, top: 2.2cm, bottom: 2cm))
#set text(number-width: "tabular", size: SIZE, lang: "id", region: "ID")
#set par(justify: false, leading: 0.65em, spacing: 1em)
#show heading.where(level: 1): set text(size: SIZE + 7pt)
#show heading.where(level: 2): set text(size: SIZE)

#align(center)[
  #text(size: SIZE + 2pt, weight: "bold", isi.kantor)

  #text(size: if isi.besar { SIZE } else { 12pt }, isi.alamat)
  #pdf.artifact(line(length: 100%, stroke: 1.2pt))
  #v(0.8em)
  = #isi.judul
]

#v(1em)
#isi.pembuka

#v(0.4em)
#let fakta(nama, nilai) = terms.item(box(width: LABEL, text(weight: "regular", nama)), strong(nilai))
#terms(
  tight: true, separator: [], indent: 0pt, hanging-indent: LABEL, spacing: 0.9em,
  ..isi.fakta.map(((nama, nilai)) => fakta(nama, nilai)),
)

#v(1em)
#block(stroke: 0.8pt, inset: 14pt, width: 100%, breakable: false)[
  #grid(
    columns: (1fr, 5cm), column-gutter: 16pt,
    [
      == #isi.periksa
      #isi.periksaKata
    ],
    image(bytes(sys.inputs.qr), format: "svg", width: 5cm,
      alt: "Kode QR dengan alamat halaman yang memeriksa surat ini."),
  )
]

#v(0.6em)
#isi.gratis
