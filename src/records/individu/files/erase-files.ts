import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findOwnVillageIn } from '../../../platform/db/installation/installation-store.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findNikOwners } from '../../../core/penduduk/nik-store.ts'
import { findVersionsBulk } from '../../../core/penduduk/open-individu.ts'
import { eraseInBpjs } from './erase-in-bpjs.ts'
import { eraseInImports, listImports, readOwnRows } from '../../../intake/impor/public.ts'
import { eraseInStore } from './erase-in-store.ts'
import type { ErasedFiles } from '../../../core/table/erase/erased-files.ts'
import { lockFiles } from './expire-files.ts'
import { createMarks, type Sought, type Spelling } from '../../../core/table/erase/marks.ts'

/**
 * Erases a person in every stored file. No file has a list of its people, so all tables are decrypted and searched, and scans are found
 * by the acts that took them. Call it while the person's keys still exist. Needs the system's role.
 */
export async function eraseFiles(act: Act, sought: Sought): Promise<ErasedFiles> {
  const versions = await findVersionsBulk(act, sought.records)
  return eraseByMarks(act, sought, [...versions.values()].flat())
}

/**
 * The same for somebody who never became a record, such as the person of a refused row. Problem berkas.orang_tercatat for the NIK
 * of somebody in the register.
 */
export async function eraseUnrecorded(act: Act, said: Spelling): Promise<ErasedFiles> {
  if (said.nik && (await findNikOwners(act, [said.nik])).size > 0) throw new Problem('berkas.orang_tercatat')
  const done = await eraseByMarks(act, { records: [], cases: [] }, [said])
  const { ditulis_ulang, dimusnahkan, ditahan } = done
  const isi = { ditulis_ulang, dimusnahkan, ditahan: ditahan.length }
  // a village's operator must be able to read it, because her downloaded backups hold the same files
  const kode_kabkota = (await findOwnVillageIn(act.tx))?.slice(0, 4) ?? NASIONAL
  await recordAudit(act, { jenis: 'berkas.erase', kode_kabkota, subject_id: null, isi })
  return done
}

async function eraseByMarks(act: Act, sought: Sought, known: readonly Spelling[]): Promise<ErasedFiles> {
  await lockFiles(act)
  return withScope(act, SCOPE.eraseFiles, async () => {
    const done: ErasedFiles = { ditulis_ulang: 0, dimusnahkan: 0, ditahan: [], lama: 0, rusak: 0 }
    const own = { records: sought.records, cases: await findOwnCases(act, sought) }
    const imports = await listImports(act, own)
    const marks = await createMarks(act, own, [...known, ...(await readOwnRows(act, imports))])
    await eraseInImports(act, imports, marks, done)
    await eraseInBpjs(act, marks, done)
    await eraseInStore(act, sought, marks, done)
    return done
  })
}

/** A case that only hangs on the person's may be somebody else's, and so is a row that names it. */
async function findOwnCases({ tx }: Act, { records, cases }: Sought): Promise<string[]> {
  const { rows } = await sql<{ perkara_id: string }>`
    select perkara_id from perkara where perkara_id = any (${cases}::uuid[]) and individu_id = any (${records}::uuid[])`.execute(
    tx,
  )
  return rows.map((row) => row.perkara_id)
}
