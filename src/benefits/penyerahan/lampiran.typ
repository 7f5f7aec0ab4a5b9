// Lampiran surat pengesahan. All changing text comes in as data (src/benefits/penyerahan/write-files.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Lampiran surat pengesahan", author: "Pemerintah " + isi.daerah, date: none)
#set page(paper: "a4", flipped: true, margin: 1.8cm, footer: context align(right, text(size: 9pt)[
  Memuat data pribadi. Halaman #counter(page).display() dari #counter(page).final().first()
]))
#set text(number-width: "tabular", size: 10.5pt, lang: "id", region: "ID")
#show heading.where(level: 1): set text(size: 16pt)
#show heading.where(level: 2): set text(size: 12pt)
#set table(stroke: 0.5pt, inset: 5pt)
#set table.cell(breakable: false)
#show table.cell.where(y: 0): set text(weight: "bold")

= Lampiran surat pengesahan
Pemerintah #isi.daerah. #isi.kegiatan.

Lampiran ini memuat yang diserahkan kali ini. Jumlahnya bisa berbeda dari jumlah di surat, misalnya karena yang sudah dibatalkan atau sudah diserahkan tidak ikut.

#for group in isi.groups [
  == #group.surat: #group.jumlah
  #table(
    columns: (auto, 1.5fr, 3.6fr, auto),
    align: (right, left, left, left),
    table.header([No.], [Alamat dan nomor KK], [Nama, NIK, dan yang diminta], [Untuk keluarga]),
    ..group.keluarga.map(k => (
      k.nomor,
      (..k.alamat, ..if k.kk != "" { ("KK " + k.kk,) }).join(linebreak()),
      grid(columns: (2fr, 3.4cm, 1.6fr), column-gutter: 8pt, row-gutter: 0.65em, ..k.orang.flatten()),
      k.program,
    )).flatten(),
  )
]

#if isi.mutasi.len() > 0 [
  == Laporan meninggal atau pindah
  Ini laporan Dinas Sosial, bukan bagian dari surat pengesahan.
  #table(
    columns: (1.5fr, auto, 1.5fr, auto, 3fr),
    table.header([Nama], [NIK], [Peristiwa], [Program], [Yang diminta]),
    ..isi.mutasi.flatten(),
  )
]
