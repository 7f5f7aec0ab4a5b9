import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { defineExport } from '../../../core/export/define-export.ts'
import type { Named } from '../../../core/export/record-named.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { openBpjsFile } from './bpjs-store.ts'

/** A file for BPJS, or BPJS's answer, byte for byte as its SHA-256 says. The database decides who finds it. */
export const exportBpjs = defineExport('berkas_bpjs', {
  path: '/petugas/peserta/:berkas_id.csv',
  roles: PERAN_PETUGAS,
  people: { purpose: 'pbi' },
  params: { berkas_id: Uuid },
  async open(act, { berkas_id }) {
    const { isi: bytes, waktu, kode_kabkota } = await openBpjsFile(act, berkas_id)
    const name = `bpjs-${waktu.toISOString().slice(0, 10)}.csv`
    const people = await findSent(act, berkas_id, kode_kabkota)
    return { name, bytes, people, kode_kabkota, from: '/petugas/peserta' }
  },
})

async function findSent(act: Act, berkas_id: string, kode_kabkota: string): Promise<Named[]> {
  const { rows } = await withScope(act, SCOPE.namedInFile, () =>
    sql<Named>`select p.individu_id from bpjs_butir b
      join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
      where b.berkas_id = ${berkas_id} and b.kode_kabkota = ${kode_kabkota} and p.individu_id is not null`.execute(
      act.tx,
    ),
  )
  return rows
}
