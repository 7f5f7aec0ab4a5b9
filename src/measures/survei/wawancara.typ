// An interview sheet for each drawn family. All changing text comes in as data (src/measures/survei/survei-files.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))
#let garis(lebar) = box(width: lebar, pdf.artifact(line(length: 100%, stroke: 0.5pt)))
// The boxes are for people who write with a pen.
#let kotak = pdf.artifact(box(width: 0.9em, height: 0.9em, stroke: 0.8pt))

#set document(title: "Lembar wawancara: " + isi.judul, author: "Setara", date: none)
#set page(paper: "a4", margin: 1.5cm)
#set text(number-width: "tabular", size: 11pt, lang: "id", region: "ID")
#show heading.where(level: 1): set text(size: 16pt)
#set table(stroke: 0.5pt, inset: 5pt)
#show table.cell.where(y: 0): set text(weight: "bold")

#for lembar in isi.lembar [
  #pagebreak(weak: true)
  = Blok #lembar.blok, nomor #lembar.nomor: #lembar.nama_kepala
  #(lembar.alamat + ", " + lembar.tempat). Datangi sampai tiga kali. Jangan diganti keluarga lain.

  *Hasil:* #kotak selesai #h(0.6em) #kotak menolak #h(0.6em) #kotak tidak ditemui #h(0.6em) #kotak bukan keluarga

  *Bacakan:* "Kami dari #isi.pelaksana. Kami ingin tahu apakah bantuan sampai kepada yang perlu. Anda boleh menolak. Jawaban Anda tidak
  menambah atau menghentikan bantuan siapa pun."

  *Arti miskin dalam survei ini:* #isi.definisi

  *Miskin:* #kotak ya #h(0.6em) #kotak tidak #h(0.6em) #kotak tidak tahu

  *Kepala keluarga:* #kotak laki-laki #h(0.6em) #kotak perempuan #h(1.2em) *Umurnya:* #garis(1.5cm) tahun, boleh kira-kira

  *Bacakan:* "Adakah anggota keluarga yang sulit sekali atau tidak bisa melihat, mendengar, berjalan, mengingat, mengurus diri, atau
  berbicara dengan orang lain?" *Ada disabilitas:* #kotak ya #h(0.6em) #kotak tidak #h(0.6em) #kotak tidak tahu

  *Bacakan:* "Bolehkah kami mencari keluarga Anda dalam daftar bantuan? Bila keluarga Anda tampaknya terlewat, nama dan alamat Anda kami
  berikan kepada Dinas Sosial, supaya petugas datang menawarkan usulan. Nama Anda dihapus dari survei 180 hari sesudah hasilnya terbit."

  *Setuju:* #kotak ya #h(0.6em) #kotak tidak. Bila tidak, jangan isi yang di bawah ini.

  Nomor kartu keluarga, bila ada: #garis(7cm)

  #table(
    columns: (1fr, 5.5cm, 3.2cm),
    table.header([Nama anggota], [NIK, bila ada], [Tanggal lahir]),
    ..range(8).map(n => (v(1.1em), [], [])).flatten(),
  )

  #v(1fr)
  #block(breakable: false)[
    #pdf.artifact(line(length: 100%, stroke: (thickness: 0.5pt, dash: "dashed")))
    == Untuk keluarga: potong dan berikan
    Perlu bantuan? Anda boleh mengusulkan diri atau orang lain. Gratis, dan tanpa KTP pun boleh. Datanglah ke kantor desa atau Dinas
    Sosial, atau buka *#(isi.situs + "/usul")*. Pewawancara mau membantu Anda mengisinya.
  ]
]
