import assert from 'node:assert/strict'
import { runRepeat } from '../../src/benefits/penetapan/list/repeat-list.ts'
import type { Setara } from '../../src/main/assembly/setara.ts'
import { actor } from '../support/regency.ts'
import type { Site } from './site.ts'

/** The release's lists follow from their saved facts, as they did then. Returns how many were computed. */
export async function assertRepeatable({ owner }: Site, setara: Setara): Promise<number> {
  const { rows: lists } = await owner.query(
    `select periode, kode_kabkota, akar from penetapan_kabkota join penetapan_fakta using (periode, kode_kabkota)
     where urutan = 0 and (manifes::jsonb ->> 'aturan')::int >= 5`,
  )
  for (const { periode, kode_kabkota, akar } of lists) {
    await runRepeat(setara, actor('sistem'), { periode, kode_kabkota })
    const { rows } = await owner.query(
      'select distinct akar from penetapan_ulang where periode = $1 and kode_kabkota = $2',
      [periode, kode_kabkota],
    )
    assert.deepEqual(rows, [{ akar }], periode)
  }
  return lists.length
}

/** Each round of a decided list has exactly the places of its list, also the one that was opened from the release's last list. */
export async function assertLedger({ owner }: Site): Promise<void> {
  const { rows: rounds } = await owner.query(
    'select * from putaran where not tercatat and program not in (select program from anggaran)',
  )
  assert.ok(rounds.length > 0)
  for (const { kode_kabkota, program, periode, urutan } of rounds) {
    const listed = await owner.query(
      `select keluarga_id, individu_id, kode_desa from penetapan_butir
       where kode_kabkota = $1 and program = $2 and periode = $3 and nomor is not null order by 1, 2`,
      [kode_kabkota, program, periode],
    )
    const booked = await owner.query(
      `select keluarga_id, individu_id, kode_desa from (
         select distinct on (tempat_id) * from hak where kode_kabkota = $1 and program = $2 and urutan <= $3
         order by tempat_id, urutan desc) h where berjalan order by 1, 2`,
      [kode_kabkota, program, urutan],
    )
    assert.deepEqual(booked.rows, listed.rows, `${program} ${periode}`)
  }
}
