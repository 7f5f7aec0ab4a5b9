import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findByNikBulk } from '../../../core/penduduk/nik-store.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import type { Mark } from './mark.ts'
import { findReceivers, type Receiver } from '../receivers.ts'

/**
 * So many people of a village stand in the right order by chance once in four million times, also when one of them has changed
 * their family since. There are some thousand receivers, each with two orders.
 */
const ENOUGH = 12

/**
 * Whose list a leaked piece comes from: by the references in it, and without them by the order of the NIKs, which is another one for
 * each receiver. Problem masukan.tidak_sah when the piece is too small.
 */
export const traceDaftar = defineOfficeAct('penerima', 'traceDaftar', {
  correction: { final: 'tanpa_ubah' },
  oleh: ['dpo', 'pusdatin'],
  fields: { potongan: Type.String({ minLength: 1, maxLength: 100_000 }) },
  hands: Type.Object({ penerima_daftar: Type.String() }),
  async run(act, { potongan }) {
    const codes = new Set(
      [...potongan.matchAll(/\b([0-9A-Z]{8})-[0-9a-f]{32}\b/gi)].map(([, kode = '']) => kode.toUpperCase()),
    )
    const nikList = [...potongan.matchAll(/(?<!\d)\d{16}(?!\d)/g)].map(([nik]) => nik)
    if (codes.size === 0 && nikList.length < ENOUGH)
      throw new Problem('masukan.tidak_sah', {}, undefined, { potongan: 'galat.potongan' })
    const receivers = await findReceivers(act)
    const places = codes.size === 0 ? await findPlaces(act, nikList) : []
    const found = receivers.filter(({ kode, mark }) =>
      codes.size > 0 ? codes.has(kode) : isInOrder(places, mark),
    )
    const isi = { penerima: found.map(({ kode }) => kode) }
    const kode_kabkota = act.actor.kabkota === '*' ? NASIONAL : act.actor.kabkota.slice(0, 4)
    await recordAudit(act, { jenis: 'penerima.trace_daftar', kode_kabkota, subject_id: null, isi })
    return { penerima_daftar: tell(found) }
  },
})

function tell(found: readonly Receiver[]): string {
  return found.map(({ nama, kode }) => `${nama} (${kode})`).join(', ') || 'Bukan dari daftar kami'
}

interface Place {
  individu_id: string
  keluarga_id: string | null
  kode_desa: string
}

/** These people in their order, with their family and village. */
async function findPlaces(act: Act, nikList: readonly string[]): Promise<Place[]> {
  const owners = await findByNikBulk(act, nikList)
  const ids = nikList.flatMap((nik) => owners.get(nik)?.individu_id ?? [])
  const { rows } = await sql<Place>`
    select i.individu_id, a.keluarga_id, i.kode_desa from individu i
    left join anggota_keluarga a
      on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.individu_id = any (${ids}::uuid[])`.execute(act.tx)
  const known = new Map(rows.map((row) => [row.individu_id, row]))
  return ids.flatMap((id) => known.get(id) ?? [])
}

/** Do enough of them stand in the order of this receiver's references, by person or by family? */
function isInOrder(places: readonly Place[], { acuanOf }: Mark): boolean {
  const villages = [...Map.groupBy(places, ({ kode_desa }) => kode_desa).values()]
  if (Math.max(0, ...villages.map((own) => own.length)) < ENOUGH) return false
  const isSorted = (markOf: (place: Place) => string) =>
    villages.every((own) => own.length - countRising(own.map(markOf)) <= own.length / ENOUGH)
  return (
    isSorted(({ individu_id }) => acuanOf('individu', individu_id)) ||
    isSorted(({ keluarga_id, individu_id }) => acuanOf('keluarga', keluarga_id ?? individu_id))
  )
}

/** How many of these stand in rising order when the others are left out. */
function countRising(marks: readonly string[]): number {
  const lasts: string[] = []
  for (const mark of marks) {
    const at = lasts.findIndex((last) => last >= mark)
    lasts[at === -1 ? lasts.length : at] = mark
  }
  return lasts.length
}
