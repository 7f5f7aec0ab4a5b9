import assert from 'node:assert/strict'
import { type Bahasa, type Words, wordsIn } from '../../src/platform/lib/words/words.ts'
import { createCase } from '../support/cases.ts'
import { createCitizen, listCitizen, type Regency } from '../support/regency.ts'
import { fieldsOf, type Hands, mainOf, type SeenPage, textOf } from '../support/pages/visitor.ts'

// The eight people of docs/reference/accessibility.md check a status, object to somebody's data, and appeal against a refusal.

export interface Person {
  /** The row of docs/reference/accessibility.md. */
  siapa: string
  nama: string
  bahasa: Bahasa
  /** Asserts what this person needs of every page after the front page. */
  needs?(page: SeenPage, person: Person): void
  /** Sends a form before it is filled in. */
  isHasty?: true
  /** Uses somebody else's telephone, on which nothing may stay. */
  isGuest?: true
}

/** Uses a real browser, because only that has a focus. */
export const SWITCH: Person = { siapa: 'switch', nama: 'Yusuf', bahasa: 'id' }

/** Nobody of these needs more of a browser than that it shows HTML. */
export const VISITORS: readonly Person[] = [
  { siapa: 'blind', nama: 'Rahmat', bahasa: 'id', needs: saysWhereItIs, isHasty: true },
  { siapa: 'deaf', nama: 'Laras', bahasa: 'id', needs: canBeAnsweredInWriting },
  { siapa: 'reads with difficulty', nama: 'Ujang', bahasa: 'id', needs: hasFewWords },
  { siapa: 'old phone', nama: 'Yohana', bahasa: 'id', needs: isSmall },
  { siapa: 'no NIK', nama: 'Wa Ode', bahasa: 'id', needs: asksForNoDocument },
  { siapa: 'Javanese', nama: 'Ngatinah', bahasa: 'jv', needs: staysInLanguage },
  { siapa: 'Sundanese', nama: 'Euis', bahasa: 'su', needs: staysInLanguage },
  { siapa: 'through somebody else', nama: 'Surip', bahasa: 'id', needs: isNotKept, isGuest: true },
]

/** A screen reader reads the title first, then goes from field to field. */
function saysWhereItIs({ html, status }: SeenPage, { bahasa }: Person): void {
  const { galat, layanan } = wordsIn(bahasa).umum
  const heading = textOf(/<h1\b[^>]*>([\s\S]*?)<\/h1>/.exec(html)?.[1] ?? '')
  const title = textOf(/<title>([^<]*)/.exec(html)?.[1] ?? '')
  assert.equal(title, `${status === 422 ? `${galat}: ` : ''}${heading} - ${layanan}`)
  const fields = fieldsOf(html).filter(({ type }) => type !== 'hidden')
  assert.deepEqual(
    fields.filter(({ label }) => label === ''),
    [],
    `${title}: fields without a name`,
  )
  if (status !== 422) return
  const [, wrong] = /<a href="#([^"]+)"/.exec(mainOf(html)) ?? []
  assert.ok(
    fields.some(({ id }) => id === wrong),
    `${title}: the first link leads to the field`,
  )
}

function canBeAnsweredInWriting({ html }: SeenPage): void {
  assert.match(html, /href="(sms:\d|https:\/\/wa\.me\/\d)/, 'a number to write to, not only one to call')
}

/** What is folded is read only by who opens it, and a list of places only by who needs it. */
function hasFewWords({ html }: SeenPage): void {
  const main = mainOf(html).replace(/<select\b[\s\S]*?<\/select>|<\/summary>[\s\S]*?<\/details>/g, ' ')
  const words = textOf(main, ' ').split(' ').length
  const isAsked = fieldsOf(main).some(({ type }) => type !== 'hidden')
  assert.ok(words <= (isAsked ? 120 : 200), `${words} words: ${textOf(main, ' ')}`)
}

function isSmall({ bytes, html }: SeenPage): void {
  assert.ok(bytes <= 14_336, `${bytes} bytes: ${textOf(mainOf(html), ' ').slice(0, 80)}`)
}

function asksForNoDocument({ html }: SeenPage): void {
  const asked = fieldsOf(html).map(({ label }) => label)
  assert.deepEqual(
    asked.filter((label) => /\b(NIK|KTP|KK)\b/.test(label)),
    [],
  )
}

function staysInLanguage({ html }: SeenPage, { bahasa }: Person): void {
  assert.match(html, new RegExp(`<html lang="${bahasa}"`))
  const links = [...mainOf(html).matchAll(/(?:href|action)="(\/[^"]*)"/g)].map(([, path = '']) => path)
  assert.deepEqual(
    links.filter((path) => !`${path}/`.startsWith(`/${bahasa}/`)),
    [],
  )
}

function isNotKept({ headers, html }: SeenPage, { nama }: Person): void {
  if (html.includes(nama) || html.includes(LISTED)) assert.equal(headers['cache-control'], 'no-store')
}

const LISTED = 'Sariyem'
const BORN = { hari: '17', bulan: '8', tahun: '1961' } as const

/** The one whom everybody asks about and objects to. */
export async function createListed(regency: Regency): Promise<void> {
  const { individu_id } = await createCitizen(regency, LISTED)
  await listCitizen(regency, individu_id, '2026-09')
}

interface Walk {
  hands: Hands
  person: Person
  regency: Regency
}

/** From the front page to the answer, each by the words of the pages. */
export const JOURNEYS = {
  async cek({ hands, person }) {
    const kata = await begin(hands, person, ({ depan }) => depan.cek.judul)
    await choosePlace(hands, kata)
    if (person.isHasty) await hands.press(kata.cek.tombol)
    await hands.type(kata.cek.nama, LISTED)
    for (const part of ['hari', 'bulan', 'tahun'] as const) await hands.type(kata.cek[part], BORN[part])
    await hands.press(kata.cek.tombol)
    await expect(hands, kata.cek.jawaban.terdaftar.kata)
  },
  async sanggah({ hands, person }) {
    const kata = await begin(hands, person, ({ depan }) => depan.keliru.judul)
    await hands.press(kata.depan.sanggah.judul)
    const { alasan, tempat, nama, pelapor } = kata.sanggah.pertanyaan
    await hands.mark(alasan.pilihan.pindah.teks)
    await hands.type(tempat.judul, 'Pondok Rajeg')
    await hands.press(kata.usul.mulai)
    if (person.isHasty) await hands.press(kata.umum.lanjut)
    await hands.type(nama.judul, LISTED)
    await hands.type(pelapor.isian.nama_pelapor.label, person.nama)
    await hands.press(kata.umum.lanjut)
    await hands.press(kata.sanggah.kirim)
    await expect(hands, kata.sanggah.terimaJudul)
    if (person.isGuest) await hands.press(kata.usul.keluar)
  },
  async keberatan({ hands, person, regency }) {
    const { tiket, pin } = await createCase(regency, person.nama, 'tidak_layak', 'langsung')
    const kata = await begin(hands, person, ({ depan }) => depan.kasus.judul)
    const act = kata.kasus.tindakan.aksi.submitKeberatan
    await hands.type(kata.kasus.tiket, tiket)
    await hands.type(kata.kasus.pin, pin)
    await hands.press(kata.jalan.buka)
    await hands.unfold(act.judul)
    if (person.isHasty) await hands.press(act.tombol)
    await hands.type(act.label, 'Rumah itu bukan milik saya.')
    await hands.press(act.tombol)
    await expect(hands, act.selesai)
  },
} satisfies Record<string, (walk: Walk) => Promise<void>>

/** Opens the front page, in the person's language, and follows the link that belongs to the journey. */
async function begin(hands: Hands, { bahasa }: Person, link: (kata: Words) => string): Promise<Words> {
  const kata = wordsIn(bahasa)
  await hands.open('/')
  if (bahasa !== 'id') {
    await hands.unfold(wordsIn('id').umum.pilihBahasa)
    await hands.press(kata.bahasa)
  }
  await hands.press(link(kata))
  return kata
}

async function choosePlace(hands: Hands, { cek, umum }: Words): Promise<void> {
  await hands.type(cek.cariJudul, 'Pondok Rajeg')
  await hands.press(cek.cariTombol)
  await hands.mark('Pondok Rajeg')
  await hands.press(umum.lanjut)
}

async function expect(hands: Hands, words: string): Promise<void> {
  const text = await hands.read()
  assert.ok(text.includes(words), `not ${words}, but ${text}`)
}
