// A listing sheet for each drawn area. All changing text comes in as data (src/measures/survei/survei-files.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let garis(lebar) = box(width: lebar, pdf.artifact(line(length: 100%, stroke: 0.5pt)))

#set document(title: "Lembar cacah: " + isi.judul, author: "Setara", date: none)
#set page(paper: "a4", margin: 1.5cm, footer: align(right, text(size: 9pt)[
  #isi.pelaksana. Memuat data orang: simpan, lalu hancurkan sesudah dicatat.
]))
#set text(number-width: "tabular", size: 11pt, lang: "id", region: "ID")
#show heading.where(level: 1): set text(size: 16pt)
#set table(stroke: 0.5pt, inset: 5pt)
#show table.cell.where(y: 0): set text(weight: "bold")

#for lembar in isi.lembar [
  #pagebreak(weak: true)
  = Lembar cacah blok #lembar.blok
  *#lembar.tempat*

  Datangi setiap bangunan. Tulis setiap keluarga, juga yang mengontrak, menumpang, atau tanpa surat. Jangan memakai daftar dari
  kantor desa. Beri nomor berurutan, dan teruskan nomornya di salinan lembar ini.

  #table(
    columns: (1.6cm, 1fr, 1.3fr),
    table.header([Nomor], [Nama kepala keluarga], [Alamat atau ciri rumah]),
    ..range(22).map(n => (v(1.3em), [], [])).flatten(),
  )

  Pencacah: #garis(6cm) #h(0.8em) Tanggal: #garis(3.5cm) #h(0.8em) Lembar ke: #garis(1fr)
]
