// A round's invitations, to be cut apart. All changing text comes in as data (export-invitations.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Undangan " + isi.program, author: isi.kop.last(), date: none)
#set page(paper: "a4", margin: (x: 1.5cm, y: 1cm))
#set text(number-width: "tabular", size: 12pt, lang: "id", region: "ID")
#set par(spacing: 0.9em)
#show heading: set text(size: 13pt)

#let or-blank(kata) = if kata == "" { "." * 70 } else { strong(kata) }

#for (nama, alamat, tahap, jumlah, cara) in isi.tabel.first().baris {
  block(breakable: false, width: 100%, spacing: 0pt, inset: (y: 0.45cm), stroke: (bottom: (thickness: 0.5pt, dash: "dashed")))[
    = Undangan dari #isi.kepala
    Untuk #strong(nama)#if alamat != "" [, #alamat]

    #grid(
      columns: (3.6cm, 1fr), row-gutter: 0.8em,
      [Bantuan], [#isi.program, #tahap],
      [Yang diterima], strong(jumlah),
      [Hari], or-blank(isi.hari),
      ..if cara == "diantar" { ([Tempat], [*Diantar ke rumah Anda*]) } else { ([Tempat dan jam], or-blank(isi.tempat)) },
    )

    Siapkan undangan ini, dan KTP atau KK bila ada. Bantuan ini tanpa biaya dan tanpa potongan.
    Bila berhalangan, kabari kantor #lower(isi.kop.last().split(" ").first()).
  ]
}
