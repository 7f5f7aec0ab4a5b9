import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { LILIS } from '../../../../test/support/aid/pengesahan.ts'
import {
  appendField,
  appendList,
  appendRevision,
  CATALOGUE,
  type Changes,
  findObject,
  PAGE,
  renderLetter,
  streamOf,
  withEntry,
} from '../../../../test/support/citizen/revisions.ts'
import {
  certificateOf,
  EXAMPLE_ROOT,
  type Party,
  revocationsOf,
  signBytes,
  stampBytes,
} from '../../../demo/simulasi/example-signer.ts'
import { readSignedLetter } from './berkas-surat.ts'
import { readDer } from '../signature/der.ts'
import { keyHashOf } from '../signature/signature-fault.ts'
import { verifyLetter } from './verify-letter.ts'

const letter = await renderLetter()
const at = new Date('2026-11-12T09:00:00+07:00')
const trust = { roots: [certificateOf(EXAMPLE_ROOT)], sidik_kunci: keyHashOf(certificateOf(LILIS)), at }
const OFFICE: Party = { nama: 'SEKRETARIAT DAERAH', oleh: EXAMPLE_ROOT }
const STRANGER: Party = { nama: 'TAMU', oleh: { nama: 'Akar sendiri', oleh: null, isAuthority: true } }
const CLOCK: Party = { nama: 'Penyelenggara cap waktu', oleh: EXAMPLE_ROOT, isClock: true }
const ISSUER = LILIS.oleh ?? assert.fail('no issuer')
const ROOM = '292 268 480 328'
const BLANK = '80 150 200 230'
const COUNT = '180 580 260 600'

const by = (party: Party) => (content: Buffer) => signBytes(party, content)
const signed = appendField(letter, by(LILIS), { rect: ROOM })

async function judge(bytes: Buffer): Promise<string> {
  const read = readSignedLetter(bytes, letter)
  return typeof read === 'string' ? read : ((await verifyLetter(read, trust)).fault ?? 'accepted')
}

test('accepted: a padded range, BER, an earlier initial, validation data and a later seal', async () => {
  const open = (content: Buffer) =>
    Buffer.concat([Buffer.of(0x30, 0x80), readDer(signBytes(LILIS, content)).body, Buffer.of(0, 0)])
  const letters = {
    padded: signed,
    ber: appendField(letter, open),
    initial: appendField(appendField(letter, by(OFFICE), { rect: '250 265 285 290' }), by(LILIS)),
    validation: appendList(signed, revocationsOf(ISSUER, false)),
    seal: appendField(signed, by(OFFICE), { rect: BLANK }),
    'an unseen seal of anybody': appendField(signed, by(STRANGER)),
  }
  for (const [why, bytes] of Object.entries(letters)) assert.equal(await judge(bytes), 'accepted', why)
})

test('a time stamp of the document proves the time, but only when it is over these bytes', async () => {
  const stamp = (content: Buffer) => stampBytes({ oleh: CLOCK, at }, content)
  const read = readSignedLetter(appendField(signed, stamp, { isStamp: true }), letter)
  assert.ok(typeof read === 'object')
  assert.deepEqual(await verifyLetter(read, trust), { fault: null, cap_waktu: at })
  assert.equal(await judge(appendField(signed, () => stamp(letter), { isStamp: true })), 'rusak')
  assert.equal(await judge(appendField(signed, () => signBytes(OFFICE, letter))), 'rusak')
})

test('a revoked signatory or authority is refused, but only on the word of its own issuer', async () => {
  assert.equal(await judge(appendField(letter, by({ ...LILIS, dicabut: false }))), 'accepted')
  assert.equal(await judge(appendField(letter, by({ ...LILIS, dicabut: true }))), 'dicabut')
  assert.equal(await judge(appendList(signed, revocationsOf(ISSUER, true))), 'dicabut')
  assert.equal(await judge(appendList(signed, revocationsOf(EXAMPLE_ROOT, true))), 'dicabut')
  assert.equal(await judge(appendList(signed, revocationsOf({ ...ISSUER, kunci: 'lain' }, true))), 'accepted')
})

const page = findObject(letter, PAGE)
const contents = Number(/\/Contents (\d+)/.exec(page.text)?.[1])
const font = findObject(letter, /\/Subtype \/Type0/)
const tree = findObject(letter, /\/Type \/Pages/)
const annotate = (annotation: string) => ({ ...withEntry(letter, PAGE, '/Annots[800 0 R]'), 800: annotation })
const CHANGES: Record<string, Changes> = {
  content: { [contents]: streamOf('0 0 600 800 re f') },
  'more content': {
    [page.id]: page.text.replace(/\/Contents (\d+ 0 R)/, '/Contents[$1 800 0 R]'),
    800: streamOf('f'),
  },
  font: { [font.id]: font.text.replace('/Encoding /Identity-H', '/Encoding /Identity-V') },
  resource: { [page.id]: page.text.replace(/\/f0 \d+/, `/f0 ${font.id}`) },
  crop: withEntry(letter, PAGE, '/CropBox[0 0 595 400]'),
  'inherited rotation': withEntry(letter, /\/Type \/Pages/, '/Rotate 180'),
  'page tree': { [tree.id]: '<</Type/Pages/Count 1/Kids[800 0 R]>>', 800: page.text },
  attachment: { [findObject(letter, /\/Type \/EmbeddedFile/).id]: streamOf('{}') },
  note: annotate(`<</Subtype/FreeText/Rect[${BLANK}]/Contents(batal)>>`),
  'note that poses as a field': annotate(`<</Subtype/FreeText/FT/Sig/Rect[${BLANK}]>>`),
  'text field': annotate(`<</Subtype/Widget/FT/Tx/Rect[${BLANK}]/V(3000)>>`),
  script: annotate('<</Subtype/Widget/FT/Sig/Rect[0 0 0 0]/AA<</PO<</S/JavaScript>>>>>>'),
}

test('nothing that is shown may change: not before, with or after the signature, nor under a seal', async () => {
  for (const [why, changes] of Object.entries(CHANGES)) {
    const letters = [
      appendField(appendRevision(letter, changes), by(LILIS)),
      appendField(letter, by(LILIS), { changes }),
      appendRevision(signed, changes),
      appendField(signed, by(OFFICE), { changes }),
    ]
    for (const [n, bytes] of letters.entries()) assert.equal(await judge(bytes), 'diubah', `${why} ${n}`)
  }
})

test('the catalogue stays, and so does a signature with its picture', async () => {
  const catalogue = findObject(signed, CATALOGUE)
  const store = withEntry(signed, CATALOGUE, '/DSS<<>>')
  assert.equal(await judge(appendRevision(signed, store)), 'accepted')
  const letters = {
    replaced: appendRevision(signed, { 800: catalogue.text.replace(/>>$/, '/DSS<<>>>>') }, 800),
    action: appendRevision(signed, withEntry(signed, CATALOGUE, '/DSS<<>>/OpenAction<</S/JavaScript>>')),
    form: appendRevision(signed, {
      [catalogue.id]: catalogue.text.replace('/AcroForm<<', '/DSS<<>>/AcroForm<</XFA[]'),
    }),
    removed: appendRevision(signed, withEntry(letter, CATALOGUE, '/DSS<<>>')),
    picture: appendRevision(signed, { ...store, [findObject(signed, /9 9 re/).id]: streamOf('') }),
    'no purpose': appendRevision(signed, { 800: '(batal)' }),
  }
  for (const [why, bytes] of Object.entries(letters)) assert.equal(await judge(bytes), 'diubah', why)
})

test('a picture may not cover the letter; the signatory’s own may touch the name', async () => {
  const name = '292 240 392 340'
  assert.equal(await judge(appendField(letter, by(LILIS), { rect: name })), 'accepted')
  assert.equal(await judge(appendField(letter, by(LILIS), { rect: COUNT })), 'menutupi')
  assert.equal(
    await judge(appendField(appendField(letter, by(OFFICE), { rect: COUNT }), by(LILIS))),
    'menutupi',
  )
  for (const rect of [COUNT, '260 600 180 580', '430 470 470 510', '300 250 330 260', '400 280 420 300'])
    assert.equal(await judge(appendField(signed, by(OFFICE), { rect })), 'menutupi', rect)
})

test('after the signatory, only a seal of a trusted authority may add a picture', async () => {
  assert.equal(await judge(appendField(signed, by(STRANGER), { rect: BLANK })), 'tambahan_asing')
  const empty = annotate(`<</Subtype/Widget/FT/Sig/Rect[${BLANK}]>>`)
  assert.equal(await judge(appendRevision(signed, empty)), 'tambahan_asing')
  assert.equal(await judge(appendField(signed, by(OFFICE), { changes: empty })), 'tambahan_asing')
})

test('objects that the cross-references don’t lead to are refused', async () => {
  const listed = appendList(signed, Buffer.alloc(0)).toString('latin1')
  const hidden = `${contents} 0 obj\n${streamOf('')}\nendobj\n`
  const texts = [
    listed + hidden,
    listed.replace(/900 1\n.{19}\n/, ''),
    listed.replace(/900 1\n/, `${contents} 1\n`),
    listed.replace(/\/Prev \d+(?![^]*\/Prev)/, ''),
  ]
  for (const text of texts) assert.equal(await judge(Buffer.from(text, 'latin1')), 'byterange')
})

test('a file that is damaged anywhere after the letter gets a verdict', async () => {
  const whole = appendList(signed, revocationsOf(ISSUER, false))
  const places = [...whole.keys()].filter(
    (n) => n >= letter.length && !/^[0-9a-f]{24}$/.test(whole.toString('latin1', n, n + 24)),
  )
  const damage = fc.tuple(fc.constantFrom(...places), fc.constantFrom(...Buffer.from('019 /<>[]()%R-\n')))
  for (const [place, byte] of await fc.sample(damage, { numRuns: 200, seed: 37 })) {
    const read = readSignedLetter(Buffer.from(whole).fill(byte, place, place + 1), letter)
    assert.ok(
      typeof read === 'string' ? ['byterange', 'diubah'].includes(read) : read.signatures.length === 1,
    )
  }
})
