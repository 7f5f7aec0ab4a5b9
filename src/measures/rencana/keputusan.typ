// The draft decree on the team and its procedure. All changing text comes in as data (print-decree.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let tentang = "Tim Pengelola Data Kesejahteraan Sosial " + isi.daerah + " Tahun " + isi.tahun
#let titik = "…………………"

#set document(title: "Rancangan keputusan tentang " + tentang, author: "Dinas Sosial " + isi.daerah, date: none)
#set page(paper: "a4", margin: 2.3cm, footer: context text(size: 9pt)[
  Rancangan, belum berlaku. Bagian hukum memeriksa dasar hukumnya dan perubahannya.
  #h(1fr) #counter(page).display()
])
#set text(size: 11pt, lang: "id", region: "ID")
#show heading.where(level: 1): set text(size: 13pt)
#show heading.where(level: 2): set text(size: 12pt)
#show heading.where(level: 3): set text(size: 11pt)
#set table(stroke: 0.5pt, inset: 6pt)
#show table.cell.where(y: 0): set text(weight: "bold")
#let awas = if isi.awas != none { block(stroke: 1pt, inset: 7pt, breakable: false, text(size: 10pt)[*Periksa sebelum ditetapkan.* #isi.awas]) }
#let butir(..isi) = grid(columns: (2.8cm, 1fr), row-gutter: 0.9em, ..isi)

#align(center)[
  RANCANGAN
  = KEPUTUSAN #upper(isi.kepala)
  NOMOR #titik \
  TENTANG \
  *#upper(tentang)*

  #upper(isi.kepala),
]

#butir(
  [Menimbang], enum(numbering: "a.",
    [bahwa data warga miskin dan rentan perlu diperbarui terus-menerus agar bantuan tepat sasaran, jumlah, waktu, kualitas, dan administrasi;],
    [bahwa pemutakhiran data #isi.keluarga memerlukan tim, prosedur, dan anggaran yang tetap;],
    [bahwa berdasarkan pertimbangan huruf a dan huruf b perlu ditetapkan keputusan ini;],
  ),
  [Mengingat], enum(
    [Undang-Undang Nomor 11 Tahun 2009 tentang Kesejahteraan Sosial;],
    [Undang-Undang Nomor 13 Tahun 2011 tentang Penanganan Fakir Miskin;],
    [Undang-Undang Nomor 23 Tahun 2014 tentang Pemerintahan Daerah;],
    [Undang-Undang Nomor 27 Tahun 2022 tentang Pelindungan Data Pribadi;],
    [Peraturan Menteri Sosial Nomor #titik tentang pengelolaan data yang sedang berlaku;],
    [Peraturan Daerah Nomor #titik tentang APBD Tahun Anggaran #isi.tahun\;],
  ),
)

#align(center)[*MEMUTUSKAN:*]

#butir(
  [KESATU], [Membentuk #tentang, dengan susunan dalam Lampiran I dan nama anggota dalam Lampiran III.],
  [KEDUA], [Tim memperbarui data paling sedikit #isi.sasaran dari keluarga terdaftar dalam setahun, dan menangani setiap usulan, sanggahan, dan keberatan menurut prosedur dalam Lampiran II.],
  [KETIGA], [Anggota tim berpendidikan paling rendah #isi.pendidikan dan mengikuti pelatihan #isi.pelatihan sebelum bertugas.],
  [KEEMPAT], [Anggota tim menjaga kerahasiaan data warga, tidak memungut biaya, dan tidak memutus perkara keluarganya sendiri.],
  [KELIMA], [Biaya, yang diperkirakan #isi.biaya, dibebankan pada APBD Tahun Anggaran #isi.tahun. #awas],
  [KEENAM], [Keputusan ini berlaku pada tanggal ditetapkan.],
)

#block(breakable: false, width: 100%, above: 1.5em, inset: (left: 55%))[
  Ditetapkan di #titik \
  pada tanggal #titik \
  #upper(isi.kepala),
  #v(1.2cm)
  #titik
]

#pagebreak()
== Lampiran I. Susunan tim

Penanggung jawab: Kepala Dinas Sosial #isi.daerah. Jumlah di bawah dihitung untuk petugas penuh waktu.

#table(
  columns: (1fr, auto, 1fr),
  table.header([Kedudukan], [Jumlah], [Honor]),
  ..isi.tim.map(satu => (satu.kedudukan, satu.jumlah, satu.honor)).flatten(),
)
#awas

== Lampiran II. Prosedur

#table(
  columns: (auto, 1fr),
  table.header([Pelaksana], [Langkah]),
  [Operator desa], [Mencatat usulan warga, juga yang belum punya NIK, dan memberikan tanda terimanya.],
  [Desa atau kelurahan], [Membahas usulan dalam musyawarah yang dihadiri perempuan dan kelompok rentan, lalu membuat berita acara.],
  [Petugas lapangan], [Mengunjungi orang yang diusulkan dan keluarga yang datanya paling lama, lalu mencatat keadaannya di aplikasi atau di kertas.],
  isi.pengetik, [Mengetik hasil kunjungan yang dicatat di kertas, memadankan data dengan Dukcapil, dan mengurus yang berbeda.],
  [Penyelia], [Memverifikasi hasil kunjungan. Penolakan diputus dua orang, dan sebabnya disampaikan kepada orangnya.],
  [Kepala daerah], [Mengesahkan daftar bulan itu dengan surat.],
  [Kepala dinas], if isi.sendiri [Menyerahkan daftar kepada Kementerian Sosial, lalu memastikan jawabannya dicatat dan disampaikan kepada warga.] else [Memastikan daftar sampai kepada Kementerian Sosial, dan hasil penetapannya sampai kepada warga.],
  [Kepala dinas], [Memutus keberatan atas keputusan daerah. Tidak ada yang dikeluarkan daerah tanpa pemberitahuan dan waktu 14 hari untuk menjawab.],
  [Kepala dinas], [Melaporkan laju pemutakhiran, usulan yang tertunda, dan hambatan kepada provinsi dan Kementerian Dalam Negeri setiap bulan.],
)

#if isi.jadwal.len() > 0 [
  Langkah itu mengikuti jadwal bulanan kementerian. Sebagai contoh, #isi.bulan:

  #table(columns: (1fr, auto, auto), table.header([Kegiatan], [Dari], [Sampai]), ..isi.jadwal.flatten())
]

#pagebreak()
== Lampiran III. Nama anggota tim

Keputusan #isi.kepala Nomor #titik tentang #tentang.

Nama yang tercetak adalah verifikator dan petugas lapangan yang sekarang bertugas menurut Setara. Lengkapi baris yang kosong.

#for satu in isi.tim [
  === #satu.kedudukan: #satu.jumlah
  #if satu.lebih > 0 [Yang bertugas #satu.lebih orang lebih banyak daripada rencana. Coret yang bukan anggota tim, atau ubah rencananya.]
  #table(
    columns: (1.3cm, 3fr, 2fr, 2fr),
    table.header([No.], [Nama #lower(satu.kedudukan)], [NIP atau asal instansi], [Wilayah tugas]),
    ..satu.baris.enumerate(start: 1).map(((nomor, nama)) => (str(nomor), table.cell(breakable: false, nama), [], [])).flatten(),
  )
  #if satu.kurang > 0 [Tulis #satu.kurang nama selanjutnya di lembar tambahan.]
]

#block(breakable: false, width: 100%, above: 1.5em, inset: (left: 55%))[
  #upper(isi.kepala),
  #v(1.2cm)
  #titik
]
