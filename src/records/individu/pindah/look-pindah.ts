import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import {
  answerPindah,
  findReachablePindah,
  type Pindah,
  type StoredPindah,
  withdrawPindah,
} from './move-regency.ts'
import { type Work, defineWork, dueAfter } from '../../../core/work/work.ts'

/**
 * The moves between this region and others that are not finished, and whose turn it is. No names: the regency that a person leaves
 * opens their page, the other one learns who it is when they have moved.
 */
export async function lookPindah(act: Act): Promise<Section[]> {
  // a recorded arrival waits for nothing
  const moves = (await findReachablePindah(act)).filter(
    ([one]) => !(one?.isRecorded && one.sisi === 'tujuan'),
  )
  if (moves.length === 0) return []
  const { rows } = await sql<{ kode: string; nama: string }>`
    select kode, nama from wilayah
    where kode = any (${moves.flatMap(([one]) => [one?.kode_kabkota_asal, one?.kode_kabkota_tujuan])}::text[])`.execute(
    act.tx,
  )
  const nameOf = new Map(rows.map(({ kode, nama }) => [kode, nama]))
  const columns = ['Kepindahan', 'Dari', 'Ke', 'Sejak', 'Menunggu', '']
  const tell = ([first, second]: readonly StoredPindah[]): Cell[][] =>
    first ? [tellMove(act, first, second !== undefined, nameOf)] : []
  const isComing = moves.some(
    ([first, second]) => first?.sisi === 'asal' && !second && isOwn(act, nextOf(first)),
  )
  return [
    { title: 'Pindah antarkabupaten', columns, rows: moves.flatMap(tell) },
    ...(isComing ? [{ title: ARRIVAL, rows: [] }] : []),
  ]
}

/** Who arrives is known by name only to the regency that they leave, until they stand at the counter here. */
const ARRIVAL = 'Orangnya sudah datang? Pilih Catat pendatang dari kabupaten lain, dan tulis NIK-nya.'

export const movesWork: Work = defineWork('pindah', {
  cost: { kind: 'perubahan', class: 'task', unit: 'family', minutes: 5 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/individu',
  waiting: async (act) =>
    (await findReachablePindah(act)).flatMap(([first, second]) =>
      first && !second && isOwn(act, nextOf(first))
        ? { due: dueAfter(first.hari, 14), individu_id: first.individu_id }
        : [],
    ),
})

/** The regency that has not answered yet. */
function nextOf({ sisi, kode_kabkota_asal: from, kode_kabkota_tujuan: to }: Pindah): string {
  return sisi === 'asal' ? to : from
}

function isOwn({ actor }: Act, kode: string): boolean {
  return actor.kabkota.split(',').includes(kode)
}

/**
 * Anybody can type the NIK of somebody who hides: their regency is named to another one only when it has said something itself. Who
 * really stands at the counter knows where they come from.
 */
function isTold(act: Act, { sisi, kode_kabkota_asal }: Pindah, isAgreed: boolean): boolean {
  return sisi === 'asal' || isAgreed || isOwn(act, kode_kabkota_asal)
}

/** After so many days without an answer the page says whom to call. */
const LATE_DAYS = 14

function tellMove(
  act: Act,
  move: StoredPindah,
  isAgreed: boolean,
  nameOf: ReadonlyMap<string, string>,
): Cell[] {
  const { pindah_id, individu_id, mulai, hari, kode_kabkota_asal: from, kode_kabkota_tujuan: to } = move
  const next = nextOf(move)
  const kode = kodeOf(pindah_id)
  const isLate = hari < addDays(dateOf(act.now), -LATE_DAYS)
  const isKnown = isTold(act, move, isAgreed)
  const answer = `jawaban ${isKnown ? (nameOf.get(next) ?? next) : 'daerah asalnya'}`
  const waits = isLate
    ? { text: `${answer}. Hubungi kantornya`, href: `/bantuan/kantor${isKnown ? `?wilayah=${next}` : ''}` }
    : answer
  return [
    isOwn(act, from) ? { text: kode, href: `/petugas/individu/${individu_id}` } : kode,
    isKnown ? (nameOf.get(from) ?? from) : 'daerah lain',
    nameOf.get(to) ?? to,
    mulai,
    isAgreed || move.isRecorded ? 'pindah begitu tidak ada kasus yang berjalan' : waits,
    isAgreed ? '' : linkOf(act, pindah_id, isOwn(act, next)),
  ]
}

/** One regency answers, the other one may take its proposal back. */
function linkOf({ actor }: Act, pindah_id: string, isAsked: boolean): Cell {
  const [declared, text] = isAsked ? [answerPindah, 'Jawab'] : [withdrawPindah, 'Tarik kembali']
  if (!declared.oleh.some((peran) => peran === actor.peran)) return ''
  return { text, href: `/petugas/individu/${declared.tindakan}?pindah_id=${pindah_id}` }
}
