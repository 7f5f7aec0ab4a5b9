// Surat untuk warga tanpa telepon. All changing text comes in as data (src/channels/office/kabar/print-kabar.ts), never as
// markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Surat untuk warga", author: "Setara", date: none)
#set page(paper: "a4", margin: (x: 2cm, top: 1.5cm, bottom: 1.5cm))
#set text(font: "Libertinus Serif", fallback: false, number-width: "tabular", size: 14pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.65em, spacing: 1em)
#show heading: set text(size: 17pt)

#if isi.len() == 0 [Tidak ada surat yang menunggu diserahkan.]
#for (n, s) in isi.enumerate() {
  block(height: 12.4cm, breakable: false)[
    = Kabar untuk #s.nama
    #if s.desa != none [#s.desa, ]#s.tanggal

    #s.kata

    #if s.usul != none and s.usul.tentang != none [Tentang: *#s.usul.tentang*.]

    #if s.alasan != none [Alasannya: #s.alasan #if s.usul != none [#s.usul.kata] Anda boleh menjawab di balik surat ini, atau lisan kepada petugas.]

    #if s.penolakan != none { text(size: 12pt, weight: "bold", s.penolakan) }

    #if s.pin != none [Tiket Anda: *#s.tiket*. PIN: *#s.pin*.] else if s.tiket != none [Tiket Anda: *#s.tiket*. PIN-nya yang dulu Anda pilih atau terima.] #if s.tiket != none and s.halaman != none [Buka di #s.halaman.]

    #s.tanya Semua layanan ini gratis.
  ]
  if calc.even(n) and n + 1 < isi.len() { pdf.artifact(line(length: 100%, stroke: (thickness: 0.6pt, dash: "dashed"))) }
}
