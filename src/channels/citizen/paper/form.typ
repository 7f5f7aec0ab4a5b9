// Formulir usulan. All changing text comes in as data (src/channels/citizen/paper/print-form.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let k = isi.kata
#let besar = isi.besar
#let ukuran = if besar { 18pt } else { 11pt }
#let lebar_qr = if besar { 4cm } else { 3.2cm }
#let kotak = if besar { 10.2mm } else { 7.2mm }

#set document(title: k.judul + " - Setara", author: "Setara", date: none)
#set text(number-width: "tabular", size: ukuran, lang: isi.bahasa)
#set par(justify: false, leading: 0.55em, spacing: 0.8em)
#show heading.where(level: 1): set text(size: 1.5em)
#show heading.where(level: 2): set text(size: 1.05em)
#show heading.where(level: 2): set block(below: 0.6em)

// The boxes are for people who write with a pen: a screen reader gets the text beside the box.
#let centang(kata) = grid(
  columns: (auto, 1fr), column-gutter: 0.5em, align: horizon,
  pdf.artifact(box(width: 1.05em, height: 1.05em, stroke: 1pt)), kata,
)
// Short answers in columns, in large print below each other.
#let pilihan(daftar, lajur: 2) = grid(
  columns: if besar { 1fr } else { (1fr,) * lajur }, column-gutter: 0.8em, row-gutter: 0.55em,
  ..daftar.map(centang),
)
#let kotakan(jumlah) = pdf.artifact(grid(
  columns: (kotak,) * jumlah, rows: kotak * 1.15,
  ..range(jumlah).map(_ => rect(width: 100%, height: 100%, stroke: 0.8pt)),
))
#let garis = pdf.artifact(block(above: 1.1em, below: 0.4em, line(length: 100%, stroke: 0.8pt)))
// A question is never split over two pages.
#let bagian(kata) = block(breakable: false, above: 1em, kata)
#let muat = calc.floor((if besar { 170mm } else { 174mm }) / kotak)

#let lembar(l) = [
  #grid(
    columns: (1fr, lebar_qr), column-gutter: 0.6cm,
    [
      = #k.judul
      #for kalimat in k.pembuka [#kalimat \ ]
      #if isi.sms != "" [#isi.sms]
    ],
    [
      #image(bytes(l.qr), format: "svg", width: lebar_qr, alt: l.alt)
      #align(center, box(text(size: if besar { 13pt } else { 10pt }, weight: "bold", hyphenate: false, l.nomor.replace("-", "\u{2011}"))))
    ],
  )

  #bagian[
    == 1. #k.untuk
    #for kata in k.untukKata { centang(kata) }
  ]

  #bagian[
    == 2. #k.tempat
    #if isi.desa != none [#k.desa: *#isi.desa.nama* (#isi.desa.kode), #isi.desa.tempat] else [
      #k.desa
      #garis
    ]

    #k.alamat
    #garis
    #garis
  ]

  #bagian[
    == 3. #k.nama
    #kotakan(muat)
    #v(0.2em)
    #kotakan(muat)
  ]

  #bagian[
    == 4. #k.lahir
    #grid(
      columns: (auto, auto, auto, 1fr), column-gutter: 0.9em, row-gutter: 0.3em,
      k.hari, k.bulan, k.tahun, [],
      kotakan(2), kotakan(2), kotakan(4), align(horizon, centang(k.lahirTidakTahu)),
    )
  ]

  #bagian[
    == 5. #k.nik
    #kotakan(16)
    #v(0.3em)
    #centang(k.tanpaNik)
  ]

  #bagian[
    == 6. #k.ibu
    #kotakan(muat)
  ]

  #bagian[
    == 7. #k.keadaan
    #pilihan(k.keadaanKata)
  ]

  #bagian[
    == 8. #k.kesulitan
    #k.kesulitanPetunjuk
    #pilihan(k.kesulitanKata)
    #grid(columns: (auto, 1fr), column-gutter: 0.6em, align: horizon, kotakan(1), k.hamil)
  ]

  #bagian[
    == 9. #k.akomodasi
    #pilihan(k.akomodasiKata, lajur: 3)
  ]

  #bagian[
    *#k.lindung.judul* #k.lindung.petunjuk
    #pilihan(k.lindung.pilihan + (k.caraLainKata.tempat_lain,))

    #grid(columns: (auto, 1fr), column-gutter: 0.6em, align: bottom, k.lindung.nama, garis)
  ]

  #bagian[
    == 10. #k.telepon
    #kotakan(14)
  ]

  #bagian[
    == 11. #k.keliru
    #k.keliruPetunjuk
    #pilihan(k.keliruKata, lajur: 3)

    #k.salah
    #garis
    #k.benar
    #garis
  ]

  #bagian[
    == 12. #k.setujuJudul
    #k.setuju

    #grid(
      columns: (1fr, 1fr), column-gutter: 1cm,
      [#k.tanda \ #pdf.artifact(rect(width: 100%, height: 1.7cm, stroke: 0.8pt))],
      [#k.tanggal \ #pdf.artifact(rect(width: 100%, height: 1.2cm, stroke: 0.8pt))],
    )
  ]

  // In one line, so that the form stays on one sheet.
  #bagian(grid(
    columns: if besar { 1fr } else { (1fr, auto, auto) }, gutter: 0.6em, align: horizon,
    [== #k.petugas], k.tiket, kotakan(12),
  ))
]

#for (at, l) in isi.lembar.enumerate() {
  set page(
    paper: "a4",
    margin: (x: 1.8cm, top: 1.3cm, bottom: 1.5cm),
    footer: align(center, text(size: if besar { 14pt } else { 9pt })[#k.judul #l.nomor]),
  )
  lembar(l)
  if at + 1 < isi.lembar.len() { pagebreak(to: "odd") }
}
