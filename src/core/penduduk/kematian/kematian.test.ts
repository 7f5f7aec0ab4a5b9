import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { sql } from 'kysely'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  act,
  actor,
  createRegency,
  createCitizen,
  type OfficerName,
} from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { findProof, type KeteranganKematian, KEMATIAN_SOURCES } from './kematian.ts'
import { recordKematian } from './record-kematian.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const sariyem = await createCitizen(regency, 'Sariyem')

/** '-desa/asep': Asep writes down that the village says dead. Without a name it is Rina. */
const say = (text: string): KeteranganKematian[] =>
  text.split(' ').flatMap((word) => {
    const [said = '', who = 'rina'] = word.slice(1).split('/')
    const sumber = KEMATIAN_SOURCES.find((one) => one === said)
    const arah = word[0] === '-' ? 'meninggal' : 'hidup'
    return sumber ? [{ sumber, arah, petugas_id: sumber === 'dukcapil' ? null : who }] : []
  })

const isMeninggal = (riwayat: KeteranganKematian[]) => findProof(riwayat).length > 0

test('a death needs two people and two sources; the registry is one, however often it repeats itself', () => {
  assert.equal(isMeninggal([]), false)
  assert.equal(isMeninggal(say('-dukcapil -dukcapil -dukcapil')), false)
  assert.equal(isMeninggal(say('-desa')), false)
  assert.equal(isMeninggal(say('-keluarga')), false)
  assert.equal(isMeninggal(say('-keluarga -desa -kunjungan')), false, 'one officer names three sources')
  assert.equal(isMeninggal(say('-desa -desa/asep')), false)
  assert.equal(isMeninggal(say('-dukcapil -desa')), true)
  assert.equal(isMeninggal(say('-keluarga -desa -kunjungan/asep')), true)
  assert.equal(isMeninggal(say('-keluarga -keluarga/asep')), false, 'the household is one source')
  assert.equal(isMeninggal(say('-keluarga -keluarga/asep -desa')), true)
})

test('a person was seen alive: all earlier statements are void, and a repetition by the registry is one source again', () => {
  assert.equal(isMeninggal(say('-dukcapil -desa +keluarga')), false)
  assert.equal(isMeninggal(say('-keluarga -kunjungan/asep +kunjungan')), false)
  assert.equal(isMeninggal(say('-dukcapil -desa +kunjungan -dukcapil')), false)
  assert.equal(isMeninggal(say('-dukcapil -desa +kunjungan -dukcapil -desa')), true)
})

test('the registry can withdraw only its own statement', () => {
  assert.equal(isMeninggal(say('-dukcapil -desa +dukcapil')), false)
  assert.equal(isMeninggal(say('-keluarga -desa/asep +dukcapil')), true)
})

const read = async (individu_id = sariyem.individu_id) => {
  const { rows } = await testDb.owner.query<{ status_hidup: string }>(
    'select status_hidup from individu where individu_id = $1',
    [individu_id],
  )
  return rows[0]?.status_hidup
}

test('the register follows each new statement; the same one sent twice counts once; a statement needs evidence', async () => {
  const tell = (
    who: 'rina' | 'sistem',
    arah: 'meninggal' | 'hidup',
    sumber: (typeof KEMATIAN_SOURCES)[number],
    nomor: string,
  ) =>
    act(regency, who, (a) =>
      recordKematian(a, {
        keterangan_id: uuidFrom('kabar', nomor),
        individu_id: sariyem.individu_id,
        arah,
        sumber,
        ...(who === 'sistem' ? {} : { bukti: 'Disampaikan anaknya di kantor desa.' }),
      }),
    )
  assert.equal(await tell('sistem', 'meninggal', 'dukcapil', '1'), 'hidup')
  assert.equal(await read(), 'hidup')
  assert.equal(await tell('rina', 'meninggal', 'desa', '2'), 'meninggal')
  assert.equal(await tell('rina', 'meninggal', 'desa', '2'), 'meninggal')
  assert.equal(await read(), 'meninggal')
  assert.equal(await tell('rina', 'hidup', 'keluarga', '3'), 'hidup')
  assert.equal(await read(), 'hidup')
  const { rowCount } = await testDb.owner.query('select from kematian_keterangan')
  assert.equal(rowCount, 3)
  const silent = act(regency, actor('rina'), (a) =>
    recordKematian(a, {
      keterangan_id: uuidFrom('kabar', '4'),
      individu_id: sariyem.individu_id,
      arah: 'meninggal',
      sumber: 'keluarga',
      bukti: ' ',
    }),
  )
  await assert.rejects(silent, { code: 'kematian.bukti_kosong' })
})

test('after any statements in any order, the register agrees with the rule', async () => {
  const word = fc.record({
    arah: fc.constantFrom('meninggal', 'hidup'),
    sumber: fc.constantFrom(...KEMATIAN_SOURCES),
    who: fc.constantFrom('rina', 'asep'),
  })
  let nomor = 0
  await fc.assert(
    fc.property(fc.array(word, { maxLength: 6 }), async (riwayat) => {
      const { individu_id } = await createCitizen(regency, `Slamet ${(nomor += 1)}`)
      const said = riwayat.map(({ who, ...one }) => {
        return { ...one, petugas_id: one.sumber === 'dukcapil' ? null : who }
      })
      for (const [at, { arah, sumber, who }] of riwayat.entries()) {
        const keterangan_id = uuidFrom('kabar', individu_id, String(at))
        const status = await act(regency, sumber === 'dukcapil' ? 'sistem' : (who as OfficerName), (a) =>
          recordKematian(a, { keterangan_id, individu_id, arah, sumber, bukti: 'Disampaikan tetangganya.' }),
        )
        assert.equal(status, isMeninggal(said.slice(0, at + 1)) ? 'meninggal' : 'hidup')
        assert.equal(await read(individu_id), status)
      }
    }),
    { numRuns: 15, seed: 62 },
  )
})

test('direct SQL cannot record a death with one source, or a statement by a role without that right', async () => {
  const { individu_id } = await createCitizen(regency, 'Wagiman')
  const say = (who: OfficerName) =>
    act(regency, who, (a) =>
      recordKematian(a, {
        ...{ keterangan_id: uuidFrom('kabar', who), individu_id },
        ...{ arah: 'meninggal', sumber: 'desa', bukti: 'Disampaikan tetangganya.' },
      }),
    )
  await assert.rejects(say('hendra'), { code: '23514', constraint: 'kematian_peran' })
  assert.equal(await say('rina'), 'hidup')
  const claim = (sumber: string, kedua: string) =>
    act(regency, 'rina', (a) =>
      sql`insert into kematian (kematian_id, individu_id, urutan, sumber, oleh, urutan_kedua, sumber_kedua, oleh_kedua, kode_kabkota)
        values (${uuidFrom(sumber)}, ${individu_id}, 1, ${sumber}, ${a.actor.petugas_id}, 1, ${kedua}, '', '3201')`.execute(
        a.tx,
      ),
    )
  await assert.rejects(claim('desa', 'desa'), { constraint: 'kematian_terbukti' })
  await assert.rejects(claim('desa', 'kunjungan'), { constraint: 'kematian_sumber_dua' })
  await assert.rejects(claim('keluarga', 'desa'), { constraint: 'kematian_sumber_satu' })
})
