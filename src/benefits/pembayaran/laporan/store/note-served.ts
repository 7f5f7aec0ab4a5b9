import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { findHeldFiles } from '../../../../intake/impor/public.ts'
import { SCOPE, withScope } from '../../../../platform/db/scopes.ts'
import { Problem } from '../../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import { regencyOfCode } from '../../../../core/kepesertaan/anggaran.ts'
import { findKepesertaan, type NewKepesertaan } from '../../../../core/kepesertaan/kepesertaan-store.ts'
import { noteKepesertaan } from '../../../../core/kepesertaan/note-kepesertaan.ts'
import type { NewCatatanBantuan } from '../../../../core/penduduk/catatan-bantuan.ts'
import { isDecidedMonthly, SERVED } from '../../../../core/aturan/load-programs.ts'
import { CODES, KEADAAN } from '../../keadaan.ts'
import type { Outcome } from '../report-types.ts'

/** A report creates no place in these. It can only say that one on record has ended. */
export const IN_LEDGER = SERVED.filter(isDecidedMonthly).map(({ program }) => program)

export function keyOf(program: string, whose: Pick<NewKepesertaan, 'individu_id' | 'keluarga_id'>): string {
  return `${program} ${whose.individu_id ?? whose.keluarga_id}`
}

/** Notes who takes part in a programme, as far as these reports of one regency say it and no fact or waiting note does. */
export async function noteServed(act: Act, berkas_id: string, matches: readonly Outcome[]): Promise<void> {
  // such an account is not the first of two humans
  if (act.actor.isUnconfirmed) return
  const newest = new Map<string, Outcome>()
  for (const match of matches) {
    const { row, whose } = match.placed.report
    if (KEADAAN[row.keadaan].isServed === null || regencyOfCode(row.program)) continue
    const key = keyOf(row.program, whose)
    if ((newest.get(key)?.placed.report.row.tanggal ?? '') <= row.tanggal) newest.set(key, match)
  }
  const said = [...newest.values()].flatMap(({ pembayaran_id, placed }): NewKepesertaan[] => {
    const { row, one, whose } = placed.report
    const status = KEADAAN[row.keadaan].isServed ? 'ikut' : 'berhenti'
    if (status === 'ikut' && IN_LEDGER.includes(row.program)) return []
    const fact = { program: row.program, status, sumber: 'program', tanggal_sumber: row.tanggal } as const
    const kepesertaan_id = uuidFrom(pembayaran_id, 'kepesertaan')
    return [{ ...fact, ...whose, kepesertaan_id, kode_kabkota: one.kode_kabkota }]
  })
  const kode_kabkota = said[0]?.kode_kabkota
  if (kode_kabkota === undefined) return
  const ids = said.flatMap(({ individu_id, keluarga_id }) => individu_id ?? keluarga_id ?? [])
  const heldFiles = [...(await findHeldFiles(act, kode_kabkota)).keys()]
  const told = await findKepesertaan(act, { kode_kabkota, assumed: 'waiting', heldFiles }, ids)
  const known = new Map(told.map((fact) => [keyOf(fact.program, fact), fact]))
  const facts = said.filter((fact) => {
    const before = known.get(keyOf(fact.program, fact))
    if (IN_LEDGER.includes(fact.program) && before?.status !== 'ikut') return false
    // who does not want the aid said so themselves
    const isSettled = before?.status === fact.status || before?.status === 'menolak'
    return !isSettled && (before?.tanggal_sumber ?? '') <= fact.tanggal_sumber
  })
  await noteKepesertaan(act, { jenis: 'pembayaran', bundel_id: berkas_id }, facts)
}

/** Problem masukan.tidak_sah if one of these notes rests on a report that has since been reversed or corrected. */
export async function requireReportsStand(
  act: Act,
  notes: readonly Pick<NewCatatanBantuan, 'catatan_id' | 'jenis' | 'kode_kabkota'>[],
): Promise<void> {
  const ending = CODES.filter((kode) => KEADAAN[kode].isServed === false)
  const telling = CODES.filter((kode) => KEADAAN[kode].isServed !== null)
  for (const { catatan_id, kode_kabkota } of notes.filter(({ jenis }) => jenis === 'pembayaran')) {
    const { rows } = await withScope(act, SCOPE.allReports, () =>
      sql`select f.kepesertaan_id from kepesertaan f
        join pembayaran p on (p.individu_id = f.individu_id or p.keluarga_id = f.keluarga_id) and p.kode_kabkota = f.kode_kabkota
        where f.kode_kabkota = ${kode_kabkota} and f.catatan_id = ${catatan_id} and p.program = f.program
          and p.tanggal = f.tanggal_sumber and p.keadaan = any (${telling}::text[])
          and (p.keadaan = any (${ending}::text[])) = (f.status = 'berhenti')
        group by f.kepesertaan_id having not bool_or(p.berlaku) limit 1`.execute(act.tx),
    )
    if (rows.length > 0)
      throw new Problem('masukan.tidak_sah', {}, undefined, { catatan_dipilih: 'galat.laporan_ditarik' })
  }
}
