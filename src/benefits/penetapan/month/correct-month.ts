import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { NASIONAL as EVERY } from '../../../platform/audit/entry.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Dasar, KodeKabkota, Periode } from '../../../core/perkara/fields.ts'
import type { FindChoices } from '../../../core/perkara/look.ts'
import { monthOf } from '../../../core/periode/periode.ts'
import { findSignatures } from '../../../core/petugas/signatures.ts'
import { findLastDecided } from '../../program/public.ts'
import { decideAlone, findOpened } from './determine-month.ts'
import { LISTS_JOB } from '../penetapan-jobs.ts'
import { findOpenLists } from '../penetapan-store.ts'
import { previewRegency } from '../preview/preview-month.ts'
import { confirmUploads } from '../ubahan/upload-store.ts'

/** A month has at most so many corrections: its lists are named by one digit. */
const MOST = 9

/**
 * Lists of a decided month were wrong, in one regency or, as by a wrong number of a programme, everywhere (`0000`): they are decided
 * again, with the quotas, ranks and cases of today. Pusdatin proposes it, and the minister confirms it. Who has a place keeps it; the
 * replaced list stays as it is, and the new one names it. Only the newest lists can be corrected, until the next month is decided.
 * Problems: masukan.tidak_sah, penetapan.bulan_lewat, penetapan.masih_ditulis, penetapan.sudah_ada.
 */
export const correctMonth = defineOfficeAct('penetapan', 'correctMonth', {
  correction: 'again',
  oleh: ['menteri'],
  kedua: 'pusdatin',
  fields: {
    periode: Periode,
    kabkota_daftar: KodeKabkota,
    sebab_perbaikan: Type.String({ minLength: 10, maxLength: 500 }),
    dasar: Dasar,
  },
  /** Both sign which lists they replace, also when the minister sends it again. */
  async tanda(act, input) {
    const hash = createHash('sha256')
    for (const { akar } of (await findLists(act, input)).lists) hash.update(akar)
    return { mengganti: hash.digest('hex') }
  },
  async check(act, input) {
    const { next, lists } = await requireNewest(act, input)
    for (const { kode_kabkota } of lists) await previewRegency(act, next, kode_kabkota)
  },
  async run(act, { peristiwa_id, ...input }, first) {
    if (!first) throw new Error('proposed by nobody')
    await decideAlone(act)
    const asked = { ...input, peristiwa_id }
    if ((await findLists(act, asked)).isDone) return
    const { next: periode, lists } = await requireNewest(act, asked)
    const benih = await findOpened(act, input.periode)
    const { dasar, sebab_perbaikan: sebab } = input
    const signed = { sebab, dasar, benih, ...(await findSignatures(act, first)) }
    const decided = lists.map(({ kode_kabkota, ...list }) => {
      const penetapan_id = idOf(peristiwa_id, kode_kabkota)
      const mengganti = { penetapan_id: list.penetapan_id, akar: list.akar.toString('hex') }
      const isi = { dasar, mengganti, penetapan_id, periode, sebab }
      return {
        row: { penetapan_id, periode, kode_wilayah: kode_kabkota, ...signed },
        entry: { jenis: 'penetapan.correct_month', kode_kabkota, subject_id: null, isi },
      }
    })
    await insertRows(
      act.tx,
      'penetapan',
      decided.map(({ row }) => row),
    )
    await confirmUploads(act, peristiwa_id, input.kabkota_daftar)
    await recordAuditBulk(
      act,
      decided.map(({ entry }) => entry),
    )
    for (const { kode_kabkota } of lists)
      await enqueue(act.tx, { nama: LISTS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
  },
})

interface Asked {
  peristiwa_id: string
  periode: string
  kabkota_daftar: string
}

/** A list that is replaced. */
interface List {
  kode_kabkota: string
  periode: string
  penetapan_id: string
  akar: Buffer
}

/** The decision of one regency's correction. */
function idOf(peristiwa_id: string, kode_kabkota: string): string {
  return uuidFrom(peristiwa_id, kode_kabkota)
}

/** The newest list of the month in each of these regencies; when this act was taken already, the ones that it replaced. */
async function findLists(
  { tx }: Act,
  { peristiwa_id, periode: bulan, kabkota_daftar }: Asked,
): Promise<{ isDone: boolean; lists: List[] }> {
  const { rows } = await sql<List>`
    select kode_kabkota, periode, penetapan_id, akar from penetapan_kabkota
    where left(periode, 7) = ${bulan} and ${kabkota_daftar} in (${EVERY}, kode_kabkota) order by kode_kabkota, periode`.execute(
    tx,
  )
  const own = new Set(rows.map(({ kode_kabkota }) => idOf(peristiwa_id, kode_kabkota)))
  const { rows: done } = await sql<{ kode_wilayah: string; periode: string }>`
    select kode_wilayah, periode from penetapan where penetapan_id = any (${[...own]}::uuid[])`.execute(tx)
  const lists = [...Map.groupBy(rows, ({ kode_kabkota }) => kode_kabkota)].flatMap(([kode, written]) => {
    const replacedBy = done.find(({ kode_wilayah }) => kode_wilayah === kode)?.periode ?? '9999'
    return written.findLast(({ periode }) => periode < replacedBy) ?? []
  })
  return { isDone: done.length > 0, lists }
}

/** The lists that can still be corrected, and how the new ones will be named: in every regency alike. */
async function requireNewest(act: Act, asked: Asked): Promise<{ next: string; lists: List[] }> {
  const { periode: bulan, kabkota_daftar } = asked
  const decided = await findOpenLists(act)
  if (decided.some(({ periode }) => monthOf(periode) > bulan))
    throw new Problem('penetapan.bulan_lewat', { periode: bulan })
  const isAsked = (kode: string) => [EVERY, kode].includes(kabkota_daftar)
  const unwritten = decided.find(
    ({ periode, kabkota }) => monthOf(periode) === bulan && kabkota.some(isAsked),
  )
  if (unwritten) throw new Problem('penetapan.masih_ditulis', { periode: unwritten.periode })
  const { lists } = await findLists(act, asked)
  if (lists.length === 0)
    throw new Problem('masukan.tidak_sah', {}, undefined, { periode: 'galat.tanpa_daftar' })
  const number = 1 + Math.max(...lists.map(({ periode }) => Number(periode.slice(8))))
  if (number > MOST) throw new Problem('penetapan.sudah_ada', { periode: bulan })
  return { next: `${bulan}.${number}`, lists }
}

/** The regencies with a list of the last decided month, and first all of them together. */
export const chooseList: FindChoices = async (act) => {
  const { rows } = await sql<{ value: string; text: string }>`
    select kode as value, nama as text from wilayah
    where kode in (select kode_kabkota from penetapan_kabkota where left(periode, 7) = ${await findLastDecided(act)})
    order by nama`.execute(act.tx)
  return rows.length > 1
    ? [{ value: EVERY, text: say('lihat_penetapan.semua_kabkota', { jumlah: rows.length }) }, ...rows]
    : rows
}
