/** Reserved space for a signature with its certificates. */
const ROOM_BYTES = 4096
const NUMBER_LENGTH = 10
const padded = (n: number) => String(n).padStart(NUMBER_LENGTH, '0')

/**
 * Appends a signature to the letter, as signing programs do (ISO 32000, incremental update): all earlier bytes stay
 * unchanged. `sign` gets all bytes except the space reserved for the signature.
 */
export function appendSignature(letter: Buffer, sign: (content: Buffer) => Buffer): Buffer {
  const { size, root, catalog, trailer, xref } = readEnd(letter.toString('latin1'))
  const objects = [
    `${root} 0 obj\n<<${catalog}/AcroForm<</Fields[${size} 0 R]/SigFlags 3>>>>\nendobj\n`,
    `${size} 0 obj\n<</Type/Annot/Subtype/Widget/FT/Sig/T(Pengesahan)/Rect[0 0 0 0]/F 132/V ${size + 1} 0 R>>\nendobj\n`,
    `${size + 1} 0 obj\n<</Type/Sig/Filter/Adobe.PPKLite/SubFilter/ETSI.CAdES.detached/ByteRange[0 FROM TO REST]/Contents `,
  ].map((text) => text.replace('FROM TO REST', [0, 0, 0].map(padded).join(' ')))
  const places = objects.map((_, n) => letter.length + objects.slice(0, n).join('').length)
  const [rootAt = '', ...newAt] = places.map((at) => `${padded(at)} 00000 n \n`)
  const from = letter.length + objects.join('').length
  const to = from + ROOM_BYTES * 2 + 2
  const close = '>>\nendobj\n'
  const table = `xref\n0 1\n${padded(0)} 65535 f \n${root} 1\n${rootAt}${size} 2\n${newAt.join('')}`
  const next = trailer.replace(/\/Size \d+/, `/Size ${size + 2} /Prev ${xref}`)
  const rest = `${close}${table}trailer\n<<${next}>>\nstartxref\n${to + close.length}\n%%EOF\n`
  const range = `ByteRange[0 ${[from, to, rest.length].map(padded).join(' ')}]`
  const head = objects.join('').replace(/ByteRange\[[^\]]*\]/, range)
  const signature = sign(Buffer.concat([letter, Buffer.from(head + rest, 'latin1')])).toString('hex')
  if (signature.length > ROOM_BYTES * 2) throw new RangeError('the signature has no room')
  return Buffer.concat([
    letter,
    Buffer.from(`${head}<${signature.padEnd(ROOM_BYTES * 2, '0')}>${rest}`, 'latin1'),
  ])
}

/**
 * The data that an incremental update needs: number of objects, catalog, position of the last cross-reference table.
 */
function readEnd(text: string) {
  const trailer = /trailer\s*<<([^]*)>>\s*startxref\s+(\d+)\s+%%EOF\s*$/.exec(text)
  const size = /\/Size (\d+)/.exec(trailer?.[1] ?? '')?.[1]
  const root = /\/Root (\d+) 0 R/.exec(trailer?.[1] ?? '')?.[1]
  const catalog = new RegExp(`\\n${root} 0 obj\\s*<<([^]*?)>>\\s*endobj`).exec(text)?.[1]
  if (!trailer?.[1] || !size || !catalog) throw new RangeError('not a letter as it was printed')
  return { size: Number(size), root, catalog, trailer: trailer[1], xref: trailer[2] }
}
