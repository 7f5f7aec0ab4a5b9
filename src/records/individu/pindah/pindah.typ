// The sheet that somebody takes to their new regency. All changing text comes in as data (src/records/individu/pindah/print-pindah.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Lembar Pengantar Pindah", author: isi.kantor, date: none)
#set page(paper: "a4", margin: (x: 2.2cm, top: 2.2cm, bottom: 2cm))
#set text(number-width: "tabular", size: 12pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.65em, spacing: 1em)
#show heading.where(level: 1): set text(size: 19pt)
#show heading.where(level: 2): set text(size: 13pt)

#align(center)[
  #text(size: 15pt, weight: "bold", isi.kantor)

  #isi.alamat
  #pdf.artifact(line(length: 100%, stroke: 1.2pt))
  #v(0.6em)
  = Lembar Pengantar Pindah
]

#v(0.8em)
#isi.pembuka

#table(
  columns: (1fr, auto, auto, 1fr), inset: 6pt, stroke: 0.5pt,
  table.header([*Nama*], [*NIK*], [*Di #isi.nama_register sejak*], [*Bantuan perorangan*]),
  ..isi.orang.flatten(),
)

#isi.keluarga

== Untuk Anda yang pindah
Bawa lembar ini, KTP atau KK, dan surat pindah ke kantor desa atau Dinas Sosial di tempat baru. Minta agar data Anda
dipindahkan ke sana. Bantuan tidak pindah dengan sendirinya. Semua ini gratis.

== Untuk petugas di tempat baru
Lembar ini bukan keputusan tentang bantuan. Kami belum mengirim apa pun kepada kantor Anda. Cocokkan dengan data
Kementerian Sosial, dan hubungi kami bila ada yang berbeda.
