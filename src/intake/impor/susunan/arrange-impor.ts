import { randomUUID } from 'node:crypto'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { scopeOf } from '../../../core/wilayah/scope.ts'
import { enqueueImpor } from '../impor-jobs.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { type Impor, lockImpor } from '../store/impor-store.ts'
import { openKept } from '../run-impor.ts'
import type { Kolom } from '../read/column-names.ts'
import { isReadable } from './guess-columns.ts'
import { hashHead, needsVillage, seeColumns } from './settle-susunan.ts'
import { hasPlace, type Susunan } from '../read/susunan.ts'
import { type Confirmed, rememberConfirmed, saveSusunan } from './susunan-store.ts'

/** What the officer has confirmed on the page. */
export interface Arranged {
  kolom: readonly (Kolom | '')[]
  bulan_dulu: boolean
  kamus: Impor['kamus']
  /** The village of all rows, where the file names none; else ''. */
  kode_desa: string
}

/**
 * The officer confirms what the columns of a waiting file are; then its check begins. The same names are read in the
 * same way from now on. Problems: impor.tidak_ada; masukan.tidak_sah without a name and a NIK, with one column twice, or
 * without a village that the file needs.
 */
export async function arrangeImpor(run: ImporRun, actor: Actor, impor: Impor, said: Arranged): Promise<void> {
  const { petugas_id } = actor
  const seen = await seeColumns(run, impor, await openKept(run, impor))
  if (!seen || petugas_id === null || impor.susunan === null) throw new Problem('impor.tidak_ada')
  requireReadable(said.kolom)
  const { kamus, kolom, bulan_dulu } = said
  const kode_desa = hasPlace(kolom) ? '' : said.kode_desa || impor.susunan.kode_desa
  const susunan: Susunan = { ...impor.susunan, kolom, bulan_dulu, kode_desa }
  const isVillage = kode_desa === '' || (run.wilayah.isDesa(kode_desa) && scopeOf(actor)(kode_desa))
  if (!isVillage || needsVillage(impor, susunan))
    throw new Problem('masukan.tidak_sah', { isian: 'kode_desa' })
  const judul_bi = hashHead(run.keystore, seen.records, susunan)
  await run.act(async (act) => {
    if ((await lockImpor(act, impor)).tahap !== 'disusun') return
    const confirmed: Confirmed = { susunan, kamus }
    await saveSusunan(act, impor, confirmed, 'diperiksa')
    await rememberConfirmed(act, impor, { ...confirmed, susunan_id: randomUUID(), judul_bi, petugas_id })
    const isi = { impor_id: impor.impor_id, kolom: [...kolom], bulan_dulu, kamus }
    await recordAudit(act, {
      jenis: 'impor.arrange',
      kode_kabkota: impor.kode_kabkota,
      subject_id: null,
      isi,
    })
    await enqueueImpor(act, impor)
  })
}

function requireReadable(kolom: readonly (Kolom | '')[]): void {
  const used = kolom.filter((one) => one !== '')
  const twice = used.find((one, at) => used.indexOf(one) !== at)
  if (twice) throw new Problem('masukan.tidak_sah', {}, undefined, { [twice]: 'galat.dua_kali' })
  if (!isReadable(used))
    throw new Problem('masukan.tidak_sah', {}, undefined, { nama_lengkap: 'galat.required' })
}
