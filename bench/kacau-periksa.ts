import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { runAct } from '../src/platform/audit/act.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { enqueueImpor } from '../src/intake/impor/impor-jobs.ts'
import { startImpor } from '../src/intake/impor/run-impor.ts'
import { readConfig } from '../src/main/settings/config.ts'
import { createImporDeps } from '../src/main/assembly/impor-deps.ts'
import { openSetara, type Setara } from '../src/main/assembly/setara.ts'
import { addPetugas } from '../src/core/petugas/petugas-command.ts'
import { findActor } from '../src/core/petugas/petugas-store.ts'
import { AS_GENERATED, writeUsulanFile } from './berkas-massal.ts'
import type { Warga } from './warga.ts'

/** Puts the import of a large file into the queue, as its upload does. */
export async function startLargeImport(setara: Setara, jumlah: number): Promise<void> {
  const deps = createImporDeps(setara)
  const path = join(setara.config.data, 'usulan.csv')
  await writeUsulanFile(path, jumlah, deps.wilayah)
  const tugas = { peran: 'operator_desa', wilayah: '3204', dasar: 'SK 1', mulai: '2020-01-01' }
  const actor = await findActor(setara.db, await addPetugas(setara, { nama: 'Asep', ...tugas }))
  const input = { chunks: createReadStream(path), nama_berkas: 'usulan.csv', ...AS_GENERATED }
  const impor = await startImpor(deps, actor, input)
  await runAct(setara, actor, (act) => enqueueImpor(act, impor))
}

/** Waits until the worker has stored the whole file. */
export async function untilImported(env: Readonly<Record<string, string>>): Promise<void> {
  const setara = await openSetara(readConfig(env))
  const isBusy = () =>
    withClient(setara.urls.setara_migrasi, async (owner) => {
      const { rowCount } = await owner.query(`select from impor where tahap <> 'selesai'`)
      return rowCount !== 0
    })
  while (await isBusy()) await sleep(500)
  await setara.close()
}

export interface Losses {
  terkirim: number
  hilang: number
  ganda: number
}

/** Compares what people were told with what is in the register. */
export async function countLost({ urls }: Pick<Setara, 'urls'>, sent: Warga['sent']): Promise<Losses> {
  return withClient(urls.setara_migrasi, async (owner) => {
    const { rows } = await owner.query<{ hilang: number; ganda: number }>(
      `with kasus as (
         select perkara_id, count(*) as jumlah from peristiwa where tindakan = 'submitUsulan' group by 1),
       tiket as (select perkara_id, count(*) as jumlah from tiket group by 1),
       orang as (select nama_lengkap as nama, count(*) as jumlah from individu group by 1),
       t as (
         select coalesce(k.jumlah, 0) as kasus, coalesce(t.jumlah, 0) as tiket, coalesce(o.jumlah, 0) as orang
         from unnest($1::uuid[], $2::text[]) as n (perkara_id, nama)
         left join kasus k using (perkara_id) left join tiket t using (perkara_id) left join orang o using (nama))
       select count(*) filter (where least(kasus, tiket, orang) = 0)::int as hilang,
         count(*) filter (where greatest(kasus, tiket, orang) > 1)::int as ganda from t`,
      [sent.map(({ isian }) => isian.perkara_id), sent.map(({ isian }) => isian.nama)],
    )
    const { rows: imported } = await owner.query<{ hilang: number; ganda: number }>(
      `select greatest(0, janji - ada)::int as hilang, greatest(0, ada - janji)::int as ganda from (
         select (select sum(jumlah_tersimpan) from impor) as janji,
           (select count(*) from perkara where kanal = 'impor') as ada) as t`,
    )
    const sum = (key: 'hilang' | 'ganda') => (rows[0]?.[key] ?? 0) + (imported[0]?.[key] ?? 0)
    return { terkirim: sent.length, hilang: sum('hilang'), ganda: sum('ganda') }
  })
}
