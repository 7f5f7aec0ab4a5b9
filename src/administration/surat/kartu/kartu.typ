// Kartu Bantuan saya. All changing text comes in as data (src/administration/surat/kartu/print-kartu.ts), never as markup.
#let isi = json(bytes(sys.inputs.isi))

#set document(title: "Kartu Bantuan saya", author: "Setara", date: none)
#set page(paper: "a4", margin: 1cm)
#set text(number-width: "tabular", size: 11pt, lang: "id", region: "ID")
#set par(justify: false, leading: 0.5em, spacing: 0.7em)
#show heading: set text(size: 14pt)

#let code((name, value)) = [#name #linebreak() #text(size: 15pt, weight: "bold", value)]

// Cut at the dashes. The right part is folded under, so that who carries the card reads only whom it is for.
#let card(k) = block(width: 100%, height: 6.8cm, above: 0pt, below: 0pt, breakable: false, inset: 0.4cm,
  stroke: (thickness: 0.6pt, dash: "dashed"))[
  #set text(lang: k.bahasa)
  #grid(
    columns: (8.7cm, 1fr), column-gutter: 0.8cm,
    [
      = #k.judul
      #text(size: 13pt, weight: "bold", k.untuk)

      #k.tempat

      #k.jaga

      #k.dicetak
    ],
    [
      #grid(
        columns: (3.6cm, 1fr), column-gutter: 0.3cm,
        image(bytes(k.qr), format: "svg", width: 3.6cm, alt: "Kode QR dengan alamat halaman Bantuan saya."),
        [
          #code(k.tiket)

          #code(k.pin)
        ],
      )
      #k.cara
    ],
  )
]

// Large print takes the room of three cards.
#let large(k) = block(width: 100%, height: 20.4cm, above: 0pt, below: 0pt, breakable: false, inset: 0.4cm,
  stroke: (thickness: 0.6pt, dash: "dashed"))[
  #set text(lang: k.bahasa, size: 18pt)
  #show heading: set text(size: 22pt)
  #grid(
    columns: (8.7cm, 1fr), column-gutter: 0.8cm,
    [
      = #k.judul
      #(strong(k.untuk), k.tempat, k.jaga, k.dicetak).join(parbreak())
    ],
    [
      #image(bytes(k.qr), format: "svg", width: 5cm, alt: "Kode QR dengan alamat halaman Bantuan saya.")
      #for (name, value) in (k.tiket, k.pin) { par[#name #linebreak() #text(size: 24pt, weight: "bold", value)] }
      #k.cara
    ],
  )
]

#for k in isi.kartu { if k.besar { large(k) } else { card(k) } }
