// The certificate of Permensos 3/2026 article 20. All changing text comes in as data (src/benefits/pbi/reaktivasi/print-reaktivasi.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let judul = "Surat Keterangan Pengaktifan Kembali"

#set document(title: judul, author: isi.kantor, date: none)
#set page(paper: "a4", margin: (x: 2.5cm, top: 2.2cm, bottom: 2cm))
#set text(number-width: "tabular", size: 12pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.65em, spacing: 1em)
#show heading.where(level: 1): set text(size: 19pt)
#show heading.where(level: 2): set text(size: 13pt)
#let blank = box(pdf.artifact(line(length: 6cm, stroke: (thickness: 0.6pt, dash: "dotted"))))

#align(center)[
  #text(size: 15pt, weight: "bold", isi.kantor)

  #isi.alamat
  #pdf.artifact(line(length: 100%, stroke: 1.2pt))
  #v(0.6em)
  = #judul
  #v(0.6em)
  Nomor: #blank
]

#v(1em)
#isi.kantor menyetujui pengaktifan kembali orang ini sebagai peserta Penerima Bantuan Iuran (PBI) Jaminan Kesehatan.

#v(0.4em)
#let fakta(nama, nilai) = terms.item(box(width: 3.4cm, text(weight: "regular", nama)), strong(nilai))
#terms(
  tight: true, separator: [], indent: 0pt, hanging-indent: 3.4cm, spacing: 0.9em,
  ..isi.fakta.map(((nama, nilai)) => fakta(nama, nilai)),
)

#v(0.4em)
Surat ini dibuat menurut Pasal 20 Peraturan Menteri Sosial Nomor 3 Tahun 2026, untuk disampaikan kepada BPJS Kesehatan.
Surat ini berlaku sesudah ditandatangani dan dicap.

#v(1em)
#pad(left: 9cm)[
  Pejabat Dinas Sosial,
  #v(2cm)
  #blank \
  Nama, jabatan, dan NIP
]

#v(1em)
#block(stroke: 0.8pt, inset: 14pt, width: 100%, breakable: false)[
  == Untuk peserta atau yang mewakili
  + Siapkan surat keterangan layak membutuhkan layanan kesehatan dari puskesmas atau rumah sakit.
  + Sampaikan surat itu bersama surat ini kepada BPJS Kesehatan. Dinas Sosial juga bisa menyampaikannya.
  + Tanyakan kepada BPJS Kesehatan apakah jaminan Anda sudah aktif.
  + Sesudah itu, minta kantor desa atau kelurahan, atau Dinas Sosial, memperbarui data Anda.

  Surat ini gratis.
]
