import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import type { CaseAct } from '../../../../core/perkara/act.ts'
import { getRow } from '../../../../core/perkara/perkara-store.ts'
import { type Penilaian, recordPenilaian } from '../../../../measures/indikator/penilaian.ts'
import type { Holder } from '../../../../administration/akses/ticket/holder.ts'
import type { OwnCase } from '../own-case.ts'
import { readOwnCase } from '../read/read-case.ts'
import { findMonthsLines } from '../../../../core/kepesertaan/hak/entries.ts'
import { periodeOf } from '../../../../core/periode/wib.ts'

export interface Ratable {
  program: string
  nama: string
  /** The people and the family whose aid it is. */
  whose: readonly string[]
  /** Of a programme made by form: the record that its decree names. */
  payee?: string
}

/** The aid that the reader may rate: what they receive. Of a contribution that is paid for them nothing arrives. */
export function findRatable({
  bantuan,
  saya,
  access,
}: Pick<OwnCase, 'bantuan' | 'saya' | 'access'>): Ratable[] {
  if (!access?.mayRate) return []
  const listed = (bantuan?.list ?? [])
    .filter(({ isReceiving, program }) => isReceiving && program.file.bentuk !== 'iuran')
    .map(({ program: { program, nama }, whose }) => ({ program, nama, whose }))
  // its last round may be paid, and cut, after its month
  const local = (saya?.local ?? []).map(({ program, nama, keluarga_id, individu_id }) => ({
    program,
    nama: nama ?? '',
    whose: keluarga_id ? [keluarga_id] : [],
    payee: individu_id,
  }))
  return [...listed, ...local]
}

/** Stores the holder's answers. False when their case shows no such aid. */
export async function rateAid(
  act: Act,
  holder: Holder,
  acts: readonly CaseAct[],
  said: Omit<Penilaian, 'keluarga_id'>,
): Promise<boolean> {
  const aid = findRatable(await readOwnCase(act, holder, acts)).find(
    ({ program }) => program === said.program,
  )
  if (!aid) return false
  const { rows } = await sql<{ keluarga_id: string }>`
    select keluarga_id from keluarga
    where keluarga_id = any (${aid.whose}::uuid[]) and kode_kabkota = ${holder.kode_kabkota}`.execute(act.tx)
  const perkara = await getRow(act, holder.akar_id)
  // while two families wait to become one, a payee speaks of the place that she collects
  const month = { kode_kabkota: holder.kode_kabkota, program: aid.program, periode: periodeOf(act.now) }
  const lines =
    rows.length > 0 && !aid.payee && perkara.individu_id
      ? await findMonthsLines(act, month, [perkara.individu_id])
      : []
  const family = lines.find((one) => one.keluarga_id !== one.individu_id) ?? rows[0]
  const keluarga_id = aid.payee ? (aid.whose[0] ?? null) : (family?.keluarga_id ?? null)
  const individu_id = (keluarga_id === null && aid.payee) || perkara.individu_id
  await recordPenilaian(act, { ...perkara, individu_id }, { ...said, keluarga_id })
  return true
}
