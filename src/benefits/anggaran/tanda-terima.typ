// A round's signature sheet. All changing text comes in as data (print-sheet.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let kosong = "." * 40

#set document(title: isi.judul, author: isi.kop.last(), date: none)
#set text(number-width: "tabular", size: 10.5pt, lang: "id", region: "ID")
#show heading: set text(size: 13pt)
#set table.cell(breakable: false)

// A line that is not to be handed over has no room to sign.
#let baris((nomor, nama, nik, alamat, jumlah, keterangan, tanda)) = (
  nomor, [#strong(nama) \ #nik], alamat, jumlah, keterangan,
  if tanda == "" { table.cell(fill: luma(215), align: center)[Tidak diisi] } else { block(height: 1.45cm, text(size: 8pt, tanda)) },
)

#for (tabel, bagian) in isi.tabel.zip(isi.bagian) {
  let kolom = tabel.kolom.filter(((nama, _)) => nama != "NIK")
  page(paper: "a4", margin: (x: 1.5cm, top: 1.5cm, bottom: 2.1cm), footer: context align(right, text(size: 8.5pt)[
    #isi.judul. #isi.tahap. #if bagian.pembagian != "" [#bagian.pembagian. ]#bagian.tempat \
    #isi.dicetak Memuat data pribadi. Halaman #counter(page).display() dari #counter(page).final().first()
  ]))[
    #align(center)[
      #text(size: 13pt, weight: "bold", upper(isi.kop.join(linebreak())))
      #if isi.alamat != "" [\ #isi.alamat]
      #pdf.artifact(line(length: 100%, stroke: 1.2pt))
      = #isi.judul
      #isi.tahap
      #if bagian.pembagian != "" [\ *#bagian.pembagian*]
    ]

    #if bagian.tempat != "" [*#bagian.jenis:* #bagian.tempat \ ]
    *Dasar:* #bagian.dasar \
    *Sumber dana:* #isi.sumber

    #for kata in isi.catatan [#par(strong(kata))]

    #let penutup = block(width: 100%, text(size: 10.5pt)[
      *#bagian.jumlah*

      Sudah diserahkan: ............ bantuan, Rp#kosong

      #grid(
        columns: (1fr, 1fr),
        [Mengetahui \ #isi.kepala #v(1.6cm) (#kosong)],
        [Tanggal: #kosong \ Yang menyerahkan #v(1.6cm) (#kosong)],
      )
    ])

    #{
      set text(size: 9.5pt)
      table(
        stroke: 0.5pt,
        inset: 4pt,
        columns: kolom.map(((_, lebar)) => lebar * 1fr),
        table.header(..kolom.map(((nama, _)) => strong(if nama == "Nama" { "Nama dan NIK" } else { nama }))),
        ..tabel.baris.slice(0, -1).map(baris).flatten(),
        // The last number spans the closing row too, so that the signatures never stand on a page without a name.
        table.cell(rowspan: 2, tabel.baris.last().first()),
        ..baris(tabel.baris.last()).slice(1),
        table.cell(colspan: kolom.len() - 1, inset: 8pt, penutup),
      )
    }
  ]
}
