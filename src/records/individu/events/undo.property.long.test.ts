import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamilies } from '../../../../test/support/records/families.ts'
import {
  createFamily,
  type Member,
  reportAlive,
  reportDeath,
} from '../../../../test/support/records/kematian.ts'
import { act, createRegency, DESA_LAIN } from '../../../../test/support/regency.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { joinKeluarga, leaveKeluarga, moveIndividu } from '../keluarga/change-keluarga.ts'
import { recordPerceraian, recordPerkawinan, reportKelahiran } from './family-events.ts'
import { recordKepergian } from './life-events.ts'
import { undoPeristiwa } from './undo-peristiwa.ts'
import { IS_FULL } from '../../../../test/support/pairwise.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { bukti, newId, faktaOf, familyOf, marry, bear } = createFamilies(regency)
const { owner } = testDb
const TODAY = '2026-11-10'

/** Everything that the register says about these people and whoever lives with them, apart from the numbers of versions. */
async function readFacts(ids: readonly string[]): Promise<unknown[]> {
  const { rows } = await owner.query<{ individu_id: string }>(
    `select i.individu_id, i.status_hidup, i.terdaftar_sejak, a.keluarga_id, a.hubungan_keluarga, k.kode_desa,
       (select count(*) from kabar n where n.individu_id = i.individu_id and n.kode ~ 'duka|hidup' and n.status = 'antre') as kabar
     from individu i left join anggota_keluarga a on a.individu_id = i.individu_id and a.sampai is null
     left join keluarga k on k.keluarga_id = a.keluarga_id
     where i.individu_id = any ($1) or a.keluarga_id in (select keluarga_id from anggota_keluarga where individu_id = any ($1))
     order by 1`,
    [ids],
  )
  return Promise.all(
    rows.map(async (row) => ({ ...row, fakta: { ...(await faktaOf(row.individu_id)), versi: 0 } })),
  )
}

const member = (hubungan: fc.Arbitrary<number | null>): fc.Arbitrary<Member> =>
  fc.record({
    hubungan_keluarga: hubungan,
    status_kawin: fc.constantFrom(2, 2, 1, 4, null),
    // a register that was imported today, or long ago
    dari: fc.constantFrom(TODAY, '2020-01-01'),
  })
const family = fc
  .tuple(
    member(fc.constantFrom(1, 1, 1, null)),
    fc.array(member(fc.constantFrom(3, 3, 4, 4, 5, 6, 7, 8, 9, null)), { maxLength: 4 }),
  )
  .map(([first, others]) => [first, ...others])
const day = fc.constantFrom(TODAY, '2026-10-01')

test('a death that is undone leaves every fact of the family as it was', async () => {
  const property = fc.property(family, fc.constantFrom(0, 0, 1, 2), day, async (members, n, died) => {
    const { ids } = await createFamily(regency, members)
    const dead = ids[n % ids.length] ?? ''
    const before = await readFacts(ids)
    await reportDeath(regency, dead, died)
    assert.notDeepEqual(await readFacts(ids), before)
    await reportAlive(regency, dead)
    assert.deepEqual(await readFacts(ids), before)
  })
  await fc.assert(property, { seed: 46, numRuns: IS_FULL ? 20 : 8, endOnFailure: true })
})

type Event = (other: string, along: string[]) => [Parameters<typeof sendOffice>[2], object]
const EVENTS: readonly Event[] = [
  () => [reportKelahiran, { jenis_kelamin: 'L', kembar: true }],
  (other) => [recordPerkawinan, { nomor_pasangan: other, tinggal: 'keluarga_baru' }],
  (other, anggota_ikut) => [
    recordPerkawinan,
    { nomor_pasangan: other, tinggal: 'keluarga_pasangan', anggota_ikut },
  ],
  (_, anggota_ikut) => [recordPerceraian, { anggota_ikut }],
  (_, anggota_ikut) => [leaveKeluarga, { anggota_ikut }],
  (other) => [joinKeluarga, { nomor_anggota: other, hubungan_keluarga: 9 }],
  () => [moveIndividu, { kode_desa: DESA_LAIN, sekeluarga: true }],
  () => [moveIndividu, { kode_desa: DESA_LAIN, sekeluarga: false }],
  () => [recordKepergian, { kepergian: 'pekerja_migran' }],
]

async function record(event: Event, individu_id: string, other = '', along: string[] = [], mulai = TODAY) {
  const [declared, fields] = event(other && nomorSementara(other), along)
  const peristiwa_penting_id = newId()
  await sendOffice(regency, 'budi', declared, {
    ...fields,
    peristiwa_id: peristiwa_penting_id,
    individu_id,
    mulai,
    bukti,
  })
  return () => undo(individu_id, peristiwa_penting_id)
}

const undo = (individu_id: string, peristiwa_penting_id: string) =>
  sendOffice(regency, 'budi', undoPeristiwa, {
    peristiwa_id: newId(),
    individu_id,
    peristiwa_penting_id,
    bukti,
  })

test('so does every other event that is undone', async () => {
  for (const [seed, event] of EVENTS.entries()) {
    const property = fc.property(family, family, fc.nat(1), day, async (ours, theirs, n, mulai) => {
      const { ids } = await createFamily(regency, ours)
      const others = (await createFamily(regency, theirs)).ids
      const before = await readFacts([...ids, ...others])
      const takeBack = await record(event, ids[n % ids.length] ?? '', others[0], ids.slice(2, 3), mulai)
      await takeBack()
      assert.deepEqual(await readFacts([...ids, ...others]), before)
    })
    await fc.assert(property, { seed, numRuns: IS_FULL ? 2 : 1, endOnFailure: true })
  }
})

const COUPLE: readonly Member[] = [
  { nama: 'Karto', hubungan_keluarga: 1, status_kawin: 2, dari: TODAY },
  { nama: 'Sumi', hubungan_keluarga: 3, status_kawin: 2, dari: TODAY },
  { nama: 'Tono', hubungan_keluarga: 4, status_kawin: 1, dari: TODAY },
]

test('what somebody changed while the man counted as dead is kept', async () => {
  const [husband = '', wife = ''] = (await createFamily(regency, COUPLE)).ids
  await reportDeath(regency, husband)
  await bear(wife, 'Ujang')
  const said = { individu_id: wife, sumber: 'petugas', tanggal_sumber: TODAY }
  await act(regency, 'budi', (a) => changeIndividu(a, { ...said, fakta: { status_kawin: 3 } }))
  await reportAlive(regency, husband)
  assert.equal(await familyOf(wife), 'Karto 1, Sumi 3, Tono 4, Ujang 4')
  assert.equal((await faktaOf(wife)).status_kawin, 3)
})

test('two wrong deaths in one family can be undone in either order', async () => {
  for (const order of [
    [0, 1],
    [1, 0],
  ]) {
    const { ids } = await createFamily(regency, COUPLE)
    const before = await readFacts(ids)
    for (const id of ids.slice(0, 2)) await reportDeath(regency, id)
    for (const n of order) await reportAlive(regency, ids[n] ?? '')
    assert.equal(await familyOf(ids[2] ?? ''), 'Karto 1, Sumi 3, Tono 4')
    assert.deepEqual(await readFacts(ids), before)
  }
})

test('a death that an earlier release stored is undone too, and a delivered notice is corrected', async () => {
  const { ids } = await createFamily(regency, COUPLE)
  const [husband = '', wife = ''] = ids
  await reportDeath(regency, husband)
  await owner.query('delete from kematian_anggota where individu_id = $1', [husband])
  await owner.query(`update kabar set status = 'sampai', sampai_pada = jam() where individu_id = $1`, [wife])
  await reportAlive(regency, husband)
  assert.equal(await familyOf(wife), 'Karto 1, Sumi 3, Tono 4')
  assert.equal((await faktaOf(wife)).status_kawin, 2)
  const { rows } = await owner.query(`select kode from kabar where individu_id = $1 and status <> 'batal'`, [
    husband,
  ])
  assert.deepEqual(rows, [{ kode: 'individu.masih_hidup' }])
})

test('a wedding is not undone while a child born since would stay behind alone', async () => {
  const { husband, wife, peristiwa_penting_id } = await marry('Parjo', 'Warti')
  await bear(wife, 'Dodo')
  await assert.rejects(undo(husband, peristiwa_penting_id), { code: 'peristiwa.sudah_berubah' })
  assert.equal(await familyOf(wife), 'Parjo 1, Warti 3, Dodo 4')
})

test('undoing a split does not bring back a family that has moved since', async () => {
  const { ids, keluarga_id } = await createFamily(regency, COUPLE)
  const takeBack = await record(() => [leaveKeluarga, {}], ids[2] ?? '')
  await record(() => [moveIndividu, { kode_desa: DESA_LAIN, sekeluarga: true }], ids[0] ?? '')
  await takeBack()
  const { rows } = await owner.query('select kode_desa from keluarga where keluarga_id = $1', [keluarga_id])
  assert.deepEqual(rows, [{ kode_desa: DESA_LAIN }])
})
