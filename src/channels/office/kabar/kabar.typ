// Surat untuk warga. All changing text comes in as data (src/channels/office/kabar/write-letter.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Surat untuk warga", author: "Setara", date: none)
#set page(paper: "a4", margin: (x: 2cm, top: 1.5cm, bottom: 1.5cm))
#set text(number-width: "tabular", size: 14pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.65em, spacing: 1em)
#show heading: set text(size: 17pt)

#let WIDTH = 17cm
#let HALF = 12.4cm

#let rich(line) = for (n, part) in line.split("\u{1}").enumerate() { if calc.odd(n) { strong(part) } else { part } }

#let version(s) = [
  #set text(lang: s.bahasa)
  = #s.judul
  #s.tempat

  #for k in s.kabar [
    #if k.nama != none [*#k.nama:* ]#k.kata

    #if k.tentang != none { rich(k.tentang) }

    #k.alasan

    #if k.penolakan != none { text(size: 12pt, weight: "bold", k.penolakan) }

  ]

  #if s.tiket != none { rich(s.tiket) }

  #s.tanya

  #if s.terjemahan != none { text(size: 12pt, s.terjemahan) }
]

// The translations of a letter, then its Indonesian text.
#let letter(versions) = versions.map(version).join()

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
