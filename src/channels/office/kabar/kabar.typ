// Surat untuk warga. All changing text comes in as data (src/channels/office/kabar/write-letter.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Surat untuk warga", author: "Setara", date: none)
#set page(paper: "a4", margin: (x: 2cm, top: 1.5cm, bottom: 1.5cm))
#set text(font: "Libertinus Serif", fallback: false, number-width: "tabular", size: 14pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.65em, spacing: 1em)
#show heading: set text(size: 17pt)

#let WIDTH = 17cm
#let HALF = 12.4cm

#let tickets(s) = if s.tiket.len() == 1 and s.tiket.first().nama == s.untuk {
  let t = s.tiket.first()
  if t.pin != none [Tiket Anda: *#t.tiket*. PIN: *#t.pin*.] else [Tiket Anda: *#t.tiket*. PIN-nya yang dulu Anda pilih atau terima.]
} else {
  for t in s.tiket [Tiket *#t.nama*: *#t.tiket*.#if t.pin != none [ PIN: *#t.pin*.] \ ]
  if s.tiket.any(t => t.pin != none) [Berikan tiket dan PIN kepada orangnya. Ia bisa mengganti PIN-nya. ]
  if s.tiket.any(t => t.pin == none) [PIN yang tidak tertulis di sini: yang dulu dipilih atau diterima.]
}

#let letter(s) = [
  = Kabar untuk #s.untuk
  #s.tempat

  #for k in s.kabar [
    #if k.nama != none [*#k.nama:* ]#k.kata

    #if k.tentang != none [Tentang: *#k.tentang*.]

    #if k.alasan != none [Alasannya: #k.alasan Anda boleh menjawab di balik surat ini, atau lisan kepada petugas.]

    #if k.penolakan != none { text(size: 12pt, weight: "bold", k.penolakan) }

  ]

  #if s.tiket.len() > 0 [#tickets(s) #if isi.halaman != none [Buka di #isi.halaman.]]

  #s.tanya Semua layanan ini gratis.
]

#if isi.surat.len() == 0 [Tidak ada surat yang menunggu diserahkan.]
// Two letters share a sheet. One that needs more than half gets sheets of its own, so no cut goes through it.
#context {
  let isLowerFree = false
  for s in isi.surat {
    let body = letter(s)
    let isShort = measure(block(width: WIDTH, body)).height <= HALF
    if isShort and isLowerFree {
      pdf.artifact(line(length: 100%, stroke: (thickness: 0.6pt, dash: "dashed")))
    } else {
      pagebreak(weak: true)
    }
    if isShort { block(height: HALF, breakable: false, body) } else { body }
    isLowerFree = isShort and not isLowerFree
  }
}
