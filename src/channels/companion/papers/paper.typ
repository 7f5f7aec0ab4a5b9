// A companion's report or dossier. All changing text comes in as data (send-paper.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: isi.judul, date: none)
#set text(size: 10.5pt, lang: isi.bahasa)
#set page(paper: "a4", margin: 2cm, footer: context align(right, text(size: 8.5pt)[
  #counter(page).display() / #counter(page).final().first()
]))
#show heading.where(level: 2): set text(size: 11.5pt)

= #isi.judul

#for (nama, nilai) in isi.tentang [#strong(nama): #nilai \ ]

#for satu in isi.tabel [
  == #satu.nama
  #table(
    stroke: 0.5pt,
    inset: 5pt,
    columns: satu.kolom.map(((_, lebar)) => lebar * 1fr),
    table.header(..satu.kolom.map(((nama, _)) => strong(nama))),
    ..satu.baris.flatten(),
  )
]

#for kata in isi.catatan [#text(size: 9pt, kata) #parbreak()]
