import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { Tanggal } from '../../core/perkara/fields.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { usulan } from './steps.ts'
import { dateOf } from '../../core/periode/wib.ts'

/** The file of all that waits to be typed. */
export const UNTYPED_SHEET = '/petugas/musyawarah/belum-diketik.xlsx'

/**
 * A village without a social office on its register has typed an agreed proposal into SIKS-NG. Nobody here decides it,
 * so the case ends. Problem masukan.tidak_sah: a day to come, or before the proposal.
 */
export const recordTyping = defineAct(usulan, 'recordTyping', {
  correction: 'takeBack',
  fields: { diketik_pada: Tanggal },
  ke: { diketik: {} },
  bulk: ['diketik'],
  check(act, { perkara, input: { diketik_pada } }) {
    const isEarly = diketik_pada < dateOf(perkara.created_at)
    const fault = diketik_pada > todayOf(act) ? 'galat.belum_terjadi' : isEarly && 'galat.sebelum_usulan'
    if (fault) throw new Problem('masukan.tidak_sah', {}, undefined, { diketik_pada: fault })
  },
  async write(act, cases) {
    for (const { perkara, input } of cases) await setTypedDay(act, perkara, input.diketik_pada)
  },
  async restore(act, cases) {
    for (const perkara of cases) await setTypedDay(act, perkara, null)
  },
})

async function setTypedDay(
  { tx }: Act,
  { perkara_id, kode_kabkota }: Pick<PerkaraRow, 'perkara_id' | 'kode_kabkota'>,
  day: string | null,
): Promise<void> {
  await sql`update usulan set diketik_pada = ${day}
    where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}`.execute(tx)
}
