// Surat untuk warga. All changing text comes in as data (src/administration/surat/write-letter.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

// The lower edge is folded up to the dashed line, which covers everything but the address above it.
#let EDGE = 5cm
#let TOP = EDGE + 0.9cm
#let BOTTOM = 1.3cm
#let WIDTH = 17cm

#set document(title: "Surat untuk warga", author: "Setara", date: none)
#set page(paper: "a4", margin: (x: 2cm, top: TOP, bottom: BOTTOM),
  background: place(top, dy: EDGE, line(length: 100%, stroke: (thickness: 0.6pt, dash: "dashed"))))
#set text(number-width: "tabular", size: 13pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.55em, spacing: 0.75em)
#show heading: set text(size: 16pt)

#let outside(s) = place(top, dy: 1.3cm - TOP, block(width: 100%, height: EDGE - 1.5cm, clip: true, inset: (y: 4pt))[
  = #s.judul
  #s.tempat

  #place(bottom, text(size: 9pt, s.lipat))
])

#let message(k) = block(spacing: 1.2em)[
  #if k.nama != none { strong(k.nama + ":") }
  #if k.hasil != none { strong(k.hasil); parbreak() }
  #if k.jumlah != none { par(text(size: 1.4em, strong(k.jumlah))) }
  #(k.kata, k.alasan, k.keberatan).filter(one => one not in (none, "")).join(parbreak())
]

#let inside(s) = [
  #if s.kop.len() > 0 {
    align(center)[#strong(upper(s.kop.join(linebreak()))) #if s.alamat != "" [\ #text(size: 0.85em, s.alamat)]]
    pdf.artifact(line(length: 100%, stroke: 1pt))
  }
  #align(right, s.tanggal)

  #for k in s.kabar { message(k) }

  #for (n, part) in s.tiket.enumerate() { if calc.odd(n) { strong(part) } else { part } }

  #s.tanya

  #s.terjemahan
]

#if isi.surat.len() == 0 [Tidak ada surat yang menunggu diserahkan.]
// One sheet for each language, in the largest type that fits, so that a letter's thickness does not tell its result.
#for s in isi.surat.flatten() {
  pagebreak(weak: true)
  // a letter that runs over must not lose its second sheet to a neighbour's
  set page(header: context {
    let next = query(selector(heading).after(here())).at(0, default: none)
    if next == none or next.location().page() != here().page() { align(horizon, s.judul) }
  })
  set text(lang: s.bahasa)
  outside(s)
  context {
    let fits(size) = measure(block(width: WIDTH, text(size: size, inside(s)))).height <= 29.7cm - TOP - BOTTOM
    text(size: (14pt, 12pt, 11pt, 10pt, 9pt).find(size => size == 9pt or fits(size)), inside(s))
  }
}
