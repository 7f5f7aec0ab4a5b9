// Lampiran nama, untuk dibaca sebelum ditandatangani. All changing text comes in as data
// (src/benefits/pengesahan/surat/print-lampiran.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: isi.judul, author: "Pemerintah " + isi.daerah, date: none)
#set page(paper: "a4", margin: (x: 2cm, top: 2cm, bottom: 2.2cm), footer: context align(right, text(size: 9pt)[
  Memuat data pribadi. #isi.diambil. Halaman #counter(page).display() dari #counter(page).final().first()
]))
#set text(number-width: "tabular", size: 10.5pt, lang: "id", region: "ID")
#show heading.where(level: 1): set text(size: 16pt)
#show heading.where(level: 2): set text(size: 12pt)
#set table(stroke: 0.5pt, inset: 5pt)
#set table.cell(breakable: false)
#show table.cell.where(y: 0): set text(weight: "bold")

= #isi.judul
Pemerintah #isi.daerah

#isi.keterangan.join(linebreak())

*#isi.jumlah*

Orang yang dilindungi, bila ada, tidak disebut dan tidak dihitung di sini.

#for desa in isi.desa [
  == #desa.nama: #desa.jumlah
  #table(
    columns: (auto, 2fr, 3fr, 2fr),
    align: (right, left, left, left),
    table.header([No.], [Keluarga], [Anggota lain di daftar ini], [Yang diminta]),
    ..desa.keluarga.flatten(),
  )
]
