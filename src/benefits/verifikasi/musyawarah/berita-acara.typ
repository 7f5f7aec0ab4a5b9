// Berita acara musyawarah, atau SPTJM. All changing text comes in as data (src/benefits/verifikasi/musyawarah/print-musyawarah.ts), never
// as markup.
#let isi = json(bytes(sys.inputs.isi))
#let judul = if isi.sptjm { "Surat Pernyataan Tanggung Jawab Mutlak" } else { "Berita Acara Musyawarah" }

#set document(title: judul + " " + isi.nomor, author: "Pemerintah " + isi.desa, date: none)
#set page(paper: "a4", margin: (x: 2.2cm, top: 2cm, bottom: 2cm), footer: context align(right, text(size: 9pt)[
  Nomor #isi.nomor, halaman #counter(page).display() dari #counter(page).final().first()
]))
#set text(number-width: "tabular", size: 11pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.6em, spacing: 0.9em)
#show heading.where(level: 1): set text(size: 15pt)
#show heading.where(level: 2): set text(size: 12pt)
#set table(stroke: 0.5pt, inset: 6pt)
#show table.cell.where(y: 0): set text(weight: "bold")

#align(center)[
  = #upper(judul)
  #isi.desa, #isi.tempat \
  Nomor: #isi.nomor
]

#if isi.sptjm [
  Musyawarah tidak bisa diadakan. Yang bertanda tangan di bawah ini menyatakan pada #isi.tanggal bahwa nama-nama berikut sudah diperiksa, dan bertanggung jawab mutlak atas kebenarannya.
] else [
  Pada #isi.tanggal diadakan musyawarah untuk membahas siapa yang diusulkan menerima bantuan. Yang hadir #(isi.perempuan + isi.laki_laki) orang: #isi.perempuan perempuan dan #isi.laki_laki laki-laki.

  #table(
    columns: (auto, auto, 1fr),
    table.header([Kelompok], [Hadir], [Siapa; atau mengapa tidak, dan bagaimana diundang]),
    ..isi.kehadiran.map(k => (k.kelompok, if k.hadir [ya] else [tidak], k.keterangan)).flatten(),
  )

  #if isi.kuorum [Kuorum inklusi terpenuhi.] else [*Kuorum inklusi tidak terpenuhi.* #if isi.izin == none [#isi.tanpa_kuorum] else [Camat mengizinkan daftar ini dilanjutkan: #isi.izin]]
]

#let daftar(orang) = table(
  columns: (auto, 1fr, 1fr),
  align: (right, left, left),
  table.header([No.], [Keluarga], [Bersama]),
  ..orang.keluarga.enumerate().map(((n, o)) => {
    let beda = if o.beda.len() > 0 [#linebreak()Tidak setuju: #o.beda.map(b => b.siapa + " (" + b.pendapat + ")").join("; ").]
    (str(n + 1), [#o.nama#if o.diminta != "" [ \ #emph(o.diminta)]#beda], o.bersama)
  }).flatten(),
)
== Disepakati: #isi.sepakat.jumlah
#if isi.sepakat.keluarga.len() > 0 { daftar(isi.sepakat) }

== Tidak disepakati: #isi.tidak.jumlah
#if isi.tidak.keluarga.len() > 0 {
  daftar(isi.tidak)
  [Sebabnya disampaikan kepada orangnya sendiri. Mereka boleh mengajukan keberatan ke Dinas Sosial.]
}

== Pendapat lain tentang musyawarah atau daftarnya
#if isi.beda_pendapat == "" [Tidak ada.] else { isi.beda_pendapat }

// The signatures never stand on a page without saying what is signed.
#block(breakable: false, above: 1.5em)[
  Demikian #judul nomor #isi.nomor tanggal #isi.tanggal ini dibuat. Disepakati: #isi.sepakat.jumlah. Tidak disepakati: #isi.tidak.jumlah.
  #v(0.6em)
  #let tanda(jabatan) = [#jabatan #v(1.8cm) #pdf.artifact(line(length: 80%, stroke: 0.5pt))]
  #grid(
    columns: (1fr, 1fr), row-gutter: 1.2em,
    tanda([Kepala desa atau lurah]), tanda([Badan permusyawaratan, atau ketua RW]),
    ..if isi.sptjm { () } else { (tanda([Wakil perempuan]), tanda([Wakil kelompok lain])) },
  )
]
