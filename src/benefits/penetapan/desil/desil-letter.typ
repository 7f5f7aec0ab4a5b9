// Surat keterangan desil. All changing text comes in as data (export-desil-letter.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Surat Keterangan Desil", author: isi.kop.last(), date: none)
#set page(paper: "a4", margin: (x: 2.5cm, y: 2cm))
#set text(number-width: "tabular", size: 12pt, lang: "id", region: "ID")

#align(center)[
  #text(size: 13pt, weight: "bold", isi.kop.map(upper).join(linebreak()))

  #isi.alamat
  #pdf.artifact(line(length: 100%, stroke: 1.2pt))
  = Surat Keterangan Desil
  Nomor: ........................................
]

#isi.kepala menerangkan bahwa, menurut daftar terakhir yang dimiliki desa, desil keluarga di bawah ini adalah sebagai berikut.

#terms(
  tight: true, separator: [], hanging-indent: 4cm,
  ..isi.fakta.map(((nama, nilai)) => terms.item(box(width: 4cm, text(weight: "regular", nama)), strong(nilai))),
)

#table(
  columns: (1fr, auto), stroke: 0.5pt,
  table.header([*Berlaku untuk*], [*NIK*]),
  ..isi.anggota.flatten(),
)

// the signature never stands alone on a page
#block(breakable: false)[
  Desil 1 adalah sepersepuluh keluarga yang paling rendah kesejahteraannya, dan desil 10 yang paling tinggi. Desa hanya
  mengutipnya dan tidak menetapkannya. Desil dapat berubah sesudah tanggal di atas. Surat ini bukan surat keterangan tidak
  mampu, dan bukan keputusan tentang bantuan.

  #v(1em)
  #pad(left: 55%)[
    #isi.tanggal \
    #isi.kepala
    #v(2cm)
    (........................................)
  ]
]
