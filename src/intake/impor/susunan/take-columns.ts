import type { Actor } from '../../../platform/db/transaction.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { getImpor, type Impor } from '../store/impor-store.ts'
import { openKept } from '../run-impor.ts'
import { arrangeImpor } from './arrange-impor.ts'
import { previewRows } from './preview-rows.ts'
import { seeColumns } from './settle-susunan.ts'

/**
 * For the command line: takes the columns of a waiting file as they were recognised. Returns the import as it is then.
 */
export async function takeColumns(run: ImporRun, actor: Actor, impor: Impor): Promise<Impor> {
  if (impor.tahap !== 'disusun' || impor.susunan === null) return impor
  const { kolom, bulan_dulu } = impor.susunan
  await arrangeImpor(run, actor, impor, { kolom, bulan_dulu, kamus: impor.kamus, kode_desa: '' })
  return run.act((act) => getImpor(act, impor.impor_id))
}

/** What was recognised: each column with its meaning, and the first people as they would be read. */
export async function tellColumns(run: ImporRun, impor: Impor): Promise<string[]> {
  const seen = await seeColumns(run, impor, await openKept(run, impor))
  if (!seen) return []
  const { records, guess } = seen
  const head = records.find(({ baris }) => baris === guess.susunan.baris_judul)?.cells ?? []
  const people = await previewRows(records, guess, { ...run, ...impor })
  return [
    'Berkas ini memakai nama kolom sendiri. Begini kolomnya dikenali:',
    ...head.map((judul, n) => `  ${judul} = ${guess.susunan.kolom[n] || '(tidak dipakai)'}`),
    'Orang pertama dan kedua dibaca sebagai:',
    ...people.map(([name = '', ...values]) => `  ${name}: ${values.join(' | ')}`),
    'Bila benar, ulangi perintahnya dengan --kolom-benar. Bila keliru, kirim berkasnya lewat halaman Impor dan ubah di sana.',
  ]
}
