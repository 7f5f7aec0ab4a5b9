import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { Dasar, KodeKabkota, Tanggal } from '../../core/perkara/fields.ts'
import { absentOf } from '../../core/petugas/regency-signatures.ts'
import { JENIS_KEJADIAN } from './details.ts'
import { kejadian } from './steps.ts'

/**
 * The ministry opens the list of an event in a regency. From then on village and field officers add people, on any day. Problem
 * masukan.tidak_sah: a last day that is over.
 */
export const openKejadian = defineAct(kejadian, 'openKejadian', {
  correction: { by: 'closePendataan' },
  ke: { pendataan: {} },
  fields: {
    kode_kabkota: KodeKabkota,
    jenis_kejadian: Type.Enum([...JENIS_KEJADIAN]),
    nama: Type.String({ minLength: 3, maxLength: 120, pattern: '\\S' }),
    nomor_kejadian: Type.String({ minLength: 1, maxLength: 200, pattern: '\\S' }),
    dasar: Dasar,
    berlaku_sampai: Tanggal,
  },
  begin: (act, { kode_kabkota }) => ({
    ...{ jalur: 'umum', individu_id: null, keluarga_id: null, kode_desa: `${kode_kabkota}000000` },
    ...{ periode: periodeOf(act.now), kanal: 'loket' },
  }),
  check: (act, { input }) => requireFuture(act, input.berlaku_sampai),
  async write(act, cases) {
    const rows = cases.map(({ perkara: { perkara_id, kode_kabkota }, input }) => {
      const { jenis_kejadian, nama, nomor_kejadian, dasar, berlaku_sampai } = input
      const event = { perkara_id, jenis_kejadian, nama, nomor_kejadian, dasar, berlaku_sampai, kode_kabkota }
      return { ...event, pihak_luar: absentOf(act) }
    })
    await insertRows(act.tx, 'kejadian', rows)
  },
})

/** Everybody is on the list; it holds until the day of the decree. */
export const closePendataan = defineAct(kejadian, 'closePendataan', {
  correction: { by: 'reopenPendataan' },
  ke: { berlaku: {} },
  write: (act, cases) => setOpen(act, cases, false),
})

/** Somebody was missed, or a new decree prolongs the event. */
export const reopenPendataan = defineAct(kejadian, 'reopenPendataan', {
  correction: { by: 'closePendataan' },
  ke: { pendataan: {} },
  aside: true,
  fields: { dasar: Type.Optional(Dasar), berlaku_sampai: Type.Optional(Tanggal) },
  check: (act, { input }) => requireFuture(act, input.berlaku_sampai),
  async write(act, cases) {
    await setOpen(act, cases, true)
    for (const { perkara, input } of cases)
      await sql`update kejadian set dasar = coalesce(${input.dasar ?? null}, dasar),
          berlaku_sampai = coalesce(${input.berlaku_sampai ?? null}::date, berlaku_sampai)
        where perkara_id = ${perkara.perkara_id} and kode_kabkota = ${perkara.kode_kabkota}`.execute(act.tx)
  },
})

/** Sixty days before its end, the system has the people who are listed only by the event asked again. */
export const reviewKejadian = defineAct(kejadian, 'reviewKejadian', {
  ke: { ditinjau: {} },
  aside: true,
  write: (act, cases) => setOpen(act, cases, false),
})

/** Nobody of the event waits for an answer any more. */
export const closeKejadian = defineAct(kejadian, 'closeKejadian', { ke: { selesai: {} }, aside: true })

function requireFuture({ now }: Act, berlaku_sampai: string | undefined): void {
  if (berlaku_sampai !== undefined && berlaku_sampai <= dateOf(now))
    throw new Problem('masukan.tidak_sah', {}, undefined, { berlaku_sampai: 'galat.sudah_lewat' })
}

async function setOpen(
  act: Act,
  cases: readonly { perkara: { perkara_id: string; kode_kabkota: string } }[],
  terbuka: boolean,
): Promise<void> {
  for (const { perkara } of cases)
    await sql`update kejadian set terbuka = ${terbuka}, pihak_luar = ${absentOf(act)}
      where perkara_id = ${perkara.perkara_id} and kode_kabkota = ${perkara.kode_kabkota}`.execute(act.tx)
}
