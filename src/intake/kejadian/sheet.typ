// The list of an event, for a pen. All changing text comes in as data (src/intake/kejadian/print-sheet.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let garis(lebar) = box(width: lebar, pdf.artifact(line(length: 100%, stroke: 0.5pt)))
// The boxes are for people who write with a pen.
#let kotak = pdf.artifact(box(width: 1em, height: 1em, stroke: 0.8pt))

#set document(title: "Daftar orang: " + isi.nama, author: "Setara", date: none)
#set page(paper: "a4", flipped: true, margin: (x: 1.5cm, top: 1.4cm, bottom: 1.4cm), footer: align(right, text(size: 9pt)[
  #isi.nama. Memuat data orang: simpan, lalu hancurkan sesudah dicatat.
]))
#set text(number-width: "tabular", size: 11pt, lang: "id", region: "ID")
#set par(leading: 0.6em, spacing: 0.8em)
#show heading.where(level: 1): set text(size: 16pt)
#set table(stroke: 0.5pt, inset: 5pt)
#show table.cell.where(y: 0): set text(weight: "bold")

= #isi.nama
Nama saja cukup. Tanpa NIK, KTP, atau surat pun diterima. Gratis. Tulis satu keluarga berurutan, dan satukan dengan kurung. Lembar dengan nama rahasia diserahkan ke Dinas Sosial, jangan ke kantor desa.

Desa: #garis(6.5cm) #h(0.8em) Tempat sekarang, misalnya tenda atau sekolah: #garis(1fr)

#table(
  columns: (auto, 1fr, auto, 2cm, 6cm, auto),
  align: (right + horizon, left, center + horizon, center, left, center + horizon),
  table.header([No.], [Nama], [L / P], [Umur], [Yang perlu diketahui petugas], [Rahasiakan?]),
  ..range(isi.baris).map(n => (str(n + 1), v(1.35em), [#kotak L #h(0.3em) #kotak P], [], [], [#kotak keluarga #h(0.3em) #kotak ia saja])).flatten(),
)

Ditulis oleh: #garis(6cm) #h(0.8em) Hari dan jam: #garis(5cm) #h(1fr) Catat di *#isi.alamat*
