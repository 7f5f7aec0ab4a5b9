// Surat untuk warga. All changing text comes in as data (src/administration/surat/write-letter.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

// A letter's sheets are folded together. The lower edge goes up to the dashed line, and covers everything but the address.
#let EDGE = 5cm
#let TOP = EDGE + 1cm
#let BOTTOM = 1.2cm
#let WIDTH = 17cm
#let SMALLEST = 12pt
#let LARGE = 18pt

#set document(title: "Surat untuk warga", author: "Setara", date: none)
#set page(paper: "a4", margin: (x: 2cm, top: TOP, bottom: BOTTOM), footer-descent: 0pt,
  background: place(top, dy: EDGE, line(length: 100%, stroke: (thickness: 0.6pt, dash: "dashed"))))
#set text(number-width: "tabular", size: SMALLEST, lang: "id", region: "ID")
#set par(justify: false, leading: 0.55em, spacing: 0.75em)
#show heading: set text(size: LARGE)

// The same in every form, so that whoever carries the letter reads no need from it.
#let outside(s) = place(top, dy: 1cm - TOP, block(width: 100%, height: EDGE - 1.1cm, clip: true, inset: (y: 4pt))[
  = #s.judul
  #s.tempat

  #place(bottom, s.lipat)
])

#let message(k) = block(spacing: 1.2em)[
  #if k.nama != none { strong(k.nama + ":") }
  #if k.hasil != none { strong(k.hasil); parbreak() }
  #if k.jumlah != none { par(text(size: 1.4em, strong(k.jumlah))) }
  #(k.kata, k.alasan, k.keberatan).filter(one => one not in (none, "")).join(parbreak())
]

#let inside(s) = [
  #if s.kop.len() > 0 {
    align(center)[#strong(upper(s.kop.join(linebreak()))) #if s.alamat != "" [\ #s.alamat]]
    pdf.artifact(line(length: 100%, stroke: 1pt))
  }
  #align(right, s.tanggal)

  #for k in s.kabar { message(k) }

  #for (n, part) in s.tiket.enumerate() { if calc.odd(n) { strong(part) } else { part } }

  #s.tanya

  #s.terjemahan
]

#let fact(one) = block(breakable: false, width: 100%, spacing: 0pt, inset: (y: 0.3cm), stroke: (top: 0.5pt + gray), grid(
  columns: (1.6cm, 1fr), column-gutter: 0.7cm, align: horizon,
  pdf.artifact(image(bytes(one.svg), format: "svg", width: 1.6cm)),
  text(weight: if one.tebal { "bold" } else { "regular" }, one.baris.map(par).join()),
))

#let easy(s) = [
  #set text(size: if s.besar { 20pt } else { 16pt })
  #block(below: 0.4cm, (s.kop.last(default: none), s.tanggal).filter(one => one != none).join(" · "))
  #for one in s.mudah.baris { fact(one) }
  #block(above: 0.3cm, s.mudah.lengkap)
]

#let full(s) = context {
  let fits = measure(block(width: WIDTH, text(size: 14pt, inside(s)))).height <= 29.7cm - TOP - BOTTOM
  text(size: if s.besar { LARGE } else if fits { 14pt } else { SMALLEST }, inside(s))
}

// It stands under the fold, because the number of sheets may hint at the result.
#let count(s) = context {
  let first = query(selector(<letter>).before(here())).last().location().page()
  let next = query(selector(<letter>).after(here())).at(0, default: none)
  let end = if next == none { counter(page).final().first() + 1 } else { next.location().page() }
  let said = s.lembar.replace("#1", str(here().page() - first + 1)).replace("#2", str(end - first))
  if end - first > 1 {
    place(top + right, dy: EDGE + 0.25cm + BOTTOM - 29.7cm, text(size: if s.besar { LARGE } else if s.mudah != none { 14pt } else { SMALLEST }, said))
  }
}

// For the village's officer, so in Indonesian only (src/administration/surat/delivery-sheet.ts).
#let delivery-sheet(d) = page(margin: (x: 2cm, top: 3cm, bottom: 2cm), background: none,
  header: text(size: LARGE, strong[Daftar antar: #d.desa]))[
  #metadata(none) <letter>
  #d.amplop.len() surat tertutup dari #d.dari. Daftar ini dicetak #d.tanggal.

  Antarkan semuanya tanpa membukanya. Tulis sendiri tanggal dan penerimanya. Warga tidak perlu tanda tangan.
  Jangan perlihatkan daftar ini kepada warga.

  #table(columns: (auto, 1fr, 1fr, 4.6cm), inset: (x: 6pt, y: 9pt), stroke: 0.5pt,
    table.header(..([No.], [Untuk], [Alamat], [Tanggal, penerima]).map(strong)),
    ..d.amplop.enumerate(start: 1).map(((n, one)) => (
      [#n], [#one.untuk #if one.pribadi [\ (hanya kepada orangnya)]], [#one.alamat], [],
    )).flatten().map(table.cell.with(breakable: false)))

  Sesudah mengantar, buka “Surat untuk diserahkan”. Tandai yang belum sampai, lalu catat sekaligus.
  #if d.situs [Surat yang isinya sudah dibaca warga di situs tidak tampil di sana.] Teruskan pesan warga ke #d.dari.
]

#let sheets(letter) = {
  let parts = letter.map(s => if s.mudah == none { ((s, full),) } else { ((s, easy), (s, full)) }).join()
  for (n, (s, write)) in parts.enumerate() {
    pagebreak(weak: true)
    // a letter that runs over must not lose its second sheet to a neighbour's
    set page(footer: count(s), header: context {
      let next = query(selector(heading).after(here())).at(0, default: none)
      if next == none or next.location().page() != here().page() { align(horizon, text(size: LARGE, s.judul)) }
    })
    set text(lang: s.bahasa)
    if n == 0 [#metadata(none) <letter>]
    outside(s)
    write(s)
  }
}

#if isi.berkas.len() == 0 [Tidak ada surat yang menunggu diserahkan.]
#for bundle in isi.berkas {
  if bundle.pengantar != none { delivery-sheet(bundle.pengantar) }
  for letter in bundle.surat { sheets(letter) }
}
