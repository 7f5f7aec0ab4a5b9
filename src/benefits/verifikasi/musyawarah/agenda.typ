// Agenda dan daftar hadir musyawarah. All changing text comes in as data (src/benefits/verifikasi/musyawarah/print-musyawarah.ts), never
// as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Agenda dan daftar hadir musyawarah " + isi.desa, author: "Setara", date: none)
#set page(paper: "a4", margin: (x: 2cm, top: 1.8cm, bottom: 1.8cm), footer: context align(right, text(size: 9pt)[
  #isi.desa, dicetak #isi.tanggal, halaman #counter(page).display() dari #counter(page).final().first()
]))
#set text(number-width: "tabular", size: 11pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.6em, spacing: 0.9em)
#show heading.where(level: 1): set text(size: 16pt)
#show heading.where(level: 2): set text(size: 12pt)
#set table(stroke: 0.5pt, inset: 6pt)
#show table.cell.where(y: 0): set text(weight: "bold")
// The boxes are for people who write with a pen.
#let kotak = pdf.artifact(box(width: 1em, height: 1em, stroke: 0.8pt))

= Musyawarah #isi.desa
#isi.tempat

Hari dan tanggal: #box(width: 6cm, pdf.artifact(line(length: 100%, stroke: 0.5pt))) #h(1em)
Tempat: #box(width: 5cm, pdf.artifact(line(length: 100%, stroke: 0.5pt)))

== Agenda
+ Pembukaan, dan mencatat siapa yang hadir pada daftar hadir.
+ Membaca aturannya: yang dibahas adalah siapa yang paling membutuhkan. Keadaan orang tidak diceritakan di luar ruangan ini.
+ Membahas #isi.orang.jumlah pada daftar di bawah, keluarga demi keluarga. Setiap orang boleh berpendapat lain, dan pendapatnya dicatat.
+ Menanyakan siapa yang membutuhkan tetapi belum ada pada daftar. Mereka diusulkan sesudah musyawarah.
+ Membaca hasilnya dan menandatangani berita acara.

== Keluarga yang dibahas
#if isi.orang.keluarga.len() == 0 [Belum ada nama pada daftar awal desa.] else {
  table(
    columns: (auto, 1fr, 1.2fr, auto, auto, 3.2cm),
    align: (right, left, left, center, center, left),
    table.header([No.], [Keluarga], [Bersama], [Sepakat], [Tidak], [Pendapat lain]),
    ..isi.orang.keluarga.enumerate().map(((n, k)) => (str(n + 1), [#k.nama#if k.diminta != "" [ \ #emph(k.diminta)]], k.bersama, kotak, kotak, [])).flatten(),
  )
}
Yang tidak disepakati diberi tahu sebabnya dengan sopan, dan boleh mengajukan keberatan ke Dinas Sosial.

#pagebreak()
= Daftar hadir
Kuorum inklusi: perempuan paling sedikit #isi.perempuan_persen% dari yang hadir, dan paling sedikit #isi.kelompok_lain dari kelompok lainnya hadir. Bila sebuah kelompok tidak hadir, tulis sebabnya dan bagaimana mereka diundang.

#for k in isi.kelompok [
  #block(breakable: false)[
    == #k
    #table(
      columns: (auto, 1fr, 1fr, auto, 3.6cm),
      table.header([No.], [Nama], [Mewakili], [L/P], [Tanda tangan]),
      ..range(4).map(n => (str(n + 1), v(0.7em), [], [], [])).flatten(),
    )
    Tidak hadir karena: #box(width: 1fr, pdf.artifact(line(length: 100%, stroke: 0.5pt)))
  ]
]

#block(breakable: false)[
  == Warga lain dan pemerintah desa
  #table(
    columns: (auto, 1fr, 1fr, auto, 3.6cm),
    table.header([No.], [Nama], [Mewakili], [L/P], [Tanda tangan]),
    ..range(10).map(n => (str(n + 1), v(0.7em), [], [], [])).flatten(),
  )
]
