// A round's notice for the village's board. It names nobody. All changing text comes in as data (export-invitations.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Pengumuman " + isi.program, author: isi.kop.last(), date: none)
#set page(paper: "a4", margin: 2cm)
#set text(number-width: "tabular", size: 14pt, lang: "id", region: "ID")
#show heading: set text(size: 22pt)

#let or-blank(kata) = if kata == "" { "." * 60 } else { strong(kata) }

#align(center)[
  #strong(upper(isi.kop.join(linebreak())))
  #if isi.alamat != "" [\ #text(size: 11pt, isi.alamat)]
  #pdf.artifact(line(length: 100%, stroke: 1.2pt))
  = PENGUMUMAN
  *Penyaluran #isi.program* \
  #isi.tahap
]

#v(0.8em)
#grid(
  columns: (5cm, 1fr), row-gutter: 1em,
  [Hari], or-blank(isi.hari),
  [Tempat dan jam], or-blank(isi.tempat),
  ..isi.fakta.flatten(),
)

#block(breakable: false, above: 1.5em, width: 100%)[
  *Bantuan ini tanpa biaya dan tanpa potongan.*

  Nama penerima tidak diumumkan. Tanyakan di kantor #lower(isi.kop.last().split(" ").first()) apakah Anda termasuk.

  #align(right, block(width: 7.5cm, above: 1.5em, align(left)[#isi.kepala #v(1.8cm) (#("." * 50))]))
]
