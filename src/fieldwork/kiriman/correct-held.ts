// What who settles held work may put right in it: the day, and the answers that the check has refused.
import { type Static, Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findVisitDayFault, todayOf } from '../../core/periode/local-day.ts'
import { NEEDS_ANSWERS } from './instrumen/instrumen-akomodasi.ts'
import { SENDER_QUESTION } from './instrumen/instrumen-anggota.ts'
import type { Jawaban, Nilai, Soal } from './instrumen/instrumen.ts'
import { isApplied, isPlausibleDay } from './judge-kiriman.ts'
import type { KirimanRow } from './kiriman-store.ts'
import type { Kiriman } from './protocol.ts'
import { readAnswer } from './instrumen/read-form.ts'
import type { Held } from './read-held.ts'
import { type Read, readKiriman } from './read-kiriman.ts'

/** `tempat_jawaban` is the place of a fault. Without `jawaban_benar` the answer is dropped; the items of a list have commas between them. */
export const Betulan = Type.Array(
  Type.Object({
    tempat_jawaban: Type.String({ maxLength: 80 }),
    jawaban_benar: Type.Optional(Type.String({ maxLength: 200 })),
  }),
  { maxItems: 200 },
)

/** Only who was there can say these. A verifikator who could would be visitor and judge, or both sources of a death. */
const VISITORS_OWN: readonly string[] = [
  'hasil',
  'cara',
  'setuju',
  'keberadaan',
  'setuju_titik',
  'rekomendasi',
  'kesimpulan',
  'tersegel',
  SENDER_QUESTION.nama,
  ...NEEDS_ANSWERS,
]

export interface Correctable {
  tempat: string
  soal: Soal
  /** The number of the member, from 0. */
  member: number | undefined
  nilai: Nilai | undefined
}

/** The refused answers, with those that they contradict. Null when one of them is the visitor's own to give. */
export function findCorrectable({ kiriman, blocks, faults }: Read): Correctable[] | null {
  const places = faults.flatMap(({ tempat, lawan }) => [
    tempat,
    ...(lawan ? [tempat.replace(/[^.]+$/, lawan)] : []),
  ])
  const found: Correctable[] = []
  for (const tempat of new Set(places)) {
    const [, row, nama = tempat] = /^anggota\.(\d+)\.(.+)$/.exec(tempat) ?? []
    const member = row === undefined ? undefined : Number(row)
    const own = blocks.filter(({ tiap_anggota = false }) => tiap_anggota === (member !== undefined))
    const soal = own.flatMap((blok) => blok.soal).find((one) => one.nama === nama)
    // an answer to an unknown question is dropped
    if (!soal && nama !== 'anggota' && !isKnown(blocks, nama)) continue
    if (!soal || VISITORS_OWN.includes(nama)) return null
    const answers = member === undefined ? kiriman.jawaban : kiriman.anggota[member]
    found.push({ tempat, soal, member, nilai: answers?.[nama] })
  }
  return found
}

function isKnown(blocks: Read['blocks'], name: string): boolean {
  return blocks.some(({ soal }) => soal.some(({ nama }) => nama === name))
}

export interface Corrections {
  tanggal?: string | undefined
  betulan?: Static<typeof Betulan> | undefined
}

/** "Not found" needs visits on two days, so when nobody was met, a day that can be true is the visitor's own to say. */
export function mayCorrectDay(act: Act, row: KirimanRow, sent: Kiriman): boolean {
  const isMissed = sent.sasaran.tujuan === 'kunjungan' && sent.jawaban['hasil'] !== 'ditemui'
  const isSound = isPlausibleDay(act, row, sent) && !findVisitDayFault(act, sent.tanggal)
  return !(isSound && (isMissed || isApplied(row)))
}

/** The work as corrected, and the names of what was changed. Problems: masukan.tidak_sah, kiriman.belum_betul, kiriman.tanggal_tetap. */
export function correctHeld(
  act: Act,
  row: KirimanRow,
  held: Held,
  { tanggal, betulan = [] }: Corrections,
): { read: Read; changed: string[] } {
  const { sent, blocks } = held
  const day = tanggal ?? sent.tanggal
  if (day !== sent.tanggal && !mayCorrectDay(act, row, sent)) throw new Problem('kiriman.tanggal_tetap')
  const dayFault =
    day > todayOf({ ...act, now: row.waktu }) ? 'galat.sesudah_tiba' : findVisitDayFault(act, day)
  if (dayFault && (tanggal !== undefined || sent.sasaran.tujuan === 'kunjungan'))
    throw new Problem('masukan.tidak_sah', {}, undefined, { tanggal: dayFault })
  const keepKnown = (answers: Jawaban): Record<string, Nilai> =>
    Object.fromEntries(
      Object.entries(answers).filter(([nama]) => nama === 'individu_id' || isKnown(blocks, nama)),
    )
  const [jawaban, anggota] = [keepKnown(sent.jawaban), sent.anggota.map(keepKnown)]
  const correctable = findCorrectable(held) ?? []
  const changed = day === sent.tanggal ? [] : ['Tanggal']
  for (const [n, { tempat_jawaban, jawaban_benar }] of betulan.entries()) {
    const one = correctable.find(({ tempat }) => tempat === tempat_jawaban)
    const answers = one?.member === undefined ? jawaban : anggota[one.member]
    if (!one || !answers)
      throw new Problem('masukan.tidak_sah', {}, undefined, { [`betulan.${n}.tempat_jawaban`]: 'galat.enum' })
    const { soal } = one
    if (jawaban_benar === undefined) Reflect.deleteProperty(answers, soal.nama)
    else
      answers[soal.nama] = readAnswer(
        soal,
        soal.jenis === 'banyak' ? jawaban_benar.split(',') : [jawaban_benar],
      )
    if (JSON.stringify(answers[soal.nama]) !== JSON.stringify(one.nilai)) changed.push(soal.teks)
  }
  const read = readKiriman({ ...sent, tanggal: day, jawaban, anggota }) ?? held
  requireSound(read)
  return { read, changed }
}

function requireSound({ blocks, faults }: Read): void {
  if (faults.length === 0) return
  const questions = blocks.flatMap(({ soal }) => soal)
  const told = faults.map(({ tempat, pesan }) => {
    const asked = questions.find(({ nama }) => nama === tempat.split('.').at(-1))
    return `${asked?.teks ?? tempat}: ${pesan}`
  })
  const refusal = new Problem('kiriman.belum_betul')
  refusal.message = [refusal.pesan, ...told].join(' ')
  throw refusal
}
