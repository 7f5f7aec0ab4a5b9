import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import * as fc from 'fast-check'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamilies } from '../../../../test/support/records/families.ts'
import {
  act,
  type Citizen,
  createCitizen,
  createRegency,
  DESA_LAIN,
  type OfficerName,
} from '../../../../test/support/regency.ts'
import { tellKematian } from '../../padan/kematian/settle-kematian.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { joinKeluarga, leaveKeluarga, moveIndividu } from './change-keluarga.ts'
import { correctIndividu } from '../correct-individu.ts'
import { recordPerceraian, recordPerkawinan } from '../events/family-events.ts'
import { sealIndividu } from '../protection/seal-individu.ts'
import { chooseFamily } from './split-keluarga.ts'
import { undoPeristiwa } from '../events/undo-peristiwa.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { bukti, newId, familyOf, faktaOf, marry, bear } = createFamilies(regency)

/** The members of today by name, the head first. */
async function namesOf(individu_id: string): Promise<string[]> {
  const { rows } = await testDb.owner.query<{ nama_lengkap: string }>(
    `select i.nama_lengkap from anggota_keluarga a join individu i using (individu_id, kode_kabkota)
     join anggota_keluarga own using (keluarga_id, kode_kabkota)
     where a.sampai is null and own.individu_id = $1 and own.sampai is null
     order by a.hubungan_keluarga, i.nama_lengkap`,
    [individu_id],
  )
  return rows.map((row) => row.nama_lengkap)
}

test('a wedding and a divorce: the family left behind has a head, and nobody is without a family', async () => {
  const siti = await createCitizen(regency, 'Siti')
  const joko = await createCitizen(regency, 'Joko')
  const join = {
    individu_id: siti.individu_id,
    nomor_anggota: nomorSementara(joko.individu_id),
    hubungan_keluarga: 3,
  }
  const wedding = { ...join, peristiwa_id: newId(), mulai: '2026-11-02', bukti }
  for (let times = 0; times < 2; times += 1) await sendOffice(regency, 'rina', joinKeluarga, wedding)
  assert.deepEqual(await namesOf(siti.individu_id), ['Joko', 'Siti'])
  const divorce = { peristiwa_id: newId(), individu_id: joko.individu_id, mulai: '2026-11-09', bukti }
  for (let times = 0; times < 2; times += 1) await sendOffice(regency, 'rina', leaveKeluarga, divorce)
  assert.deepEqual([await namesOf(siti.individu_id), await namesOf(joko.individu_id)], [['Siti'], ['Joko']])
  const { rows } = await testDb.owner.query(
    'select hubungan_keluarga from anggota_keluarga where individu_id = $1 and sampai is null',
    [siti.individu_id],
  )
  assert.deepEqual(rows, [{ hubungan_keluarga: 1 }], 'she is the head now')
})

test('a number that is nobody’s, one’s own, or a day to come changes nothing', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Tini')
  const wish = { individu_id, hubungan_keluarga: 4, mulai: '2026-11-02', bukti }
  const send = (change: object) =>
    sendOffice(regency, 'budi', joinKeluarga, { ...wish, peristiwa_id: newId(), ...change })
  for (const nomor_anggota of ['3201010101010001', nomorSementara(individu_id), 'T-0000-0000-0000-X'])
    await assert.rejects(send({ nomor_anggota }), { code: 'keluarga.tidak_ada' }, nomor_anggota)
  const other = nomorSementara((await createCitizen(regency, 'Bu Tono')).individu_id)
  await assert.rejects(send({ nomor_anggota: other, mulai: '2026-11-11' }), { code: 'masukan.tidak_sah' })
  assert.deepEqual(await namesOf(individu_id), ['Bu Tini'])
})

test('to another village: with the family, or alone into a family of one’s own', async () => {
  const ibu = await createCitizen(regency, 'Ibu Ratmi')
  const anak = await createCitizen(regency, 'Anak Ratmi')
  const member = { nomor_anggota: nomorSementara(ibu.individu_id), hubungan_keluarga: 4 }
  const since = { mulai: '2026-11-02', bukti }
  const ids = () => ({ peristiwa_id: newId(), individu_id: anak.individu_id })
  await sendOffice(regency, 'budi', joinKeluarga, { ...ids(), ...member, ...since })
  const move = { ...since, kode_desa: DESA_LAIN }
  await sendOffice(regency, 'budi', moveIndividu, { ...ids(), ...move, sekeluarga: true })
  const villages = () =>
    act(regency, 'budi', async (a) => {
      const [one, other] = [await findFakta(a, ibu.individu_id), await findFakta(a, anak.individu_id)]
      return [one.kode_desa, other.kode_desa]
    })
  assert.deepEqual(await villages(), [DESA_LAIN, DESA_LAIN])
  await sendOffice(regency, 'budi', moveIndividu, {
    ...ids(),
    ...move,
    kode_desa: ibu.kode_desa,
    sekeluarga: false,
  })
  assert.deepEqual(await villages(), [DESA_LAIN, ibu.kode_desa])
  assert.deepEqual(
    [await namesOf(ibu.individu_id), await namesOf(anak.individu_id)],
    [['Ibu Ratmi'], ['Anak Ratmi']],
  )
})

test('the village corrects a telephone number, a verifikator the name; what was not sent stays', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Kartni')
  const said = { individu_id, menurut: 'dokumen', mulai: '2026-11-02', bukti }
  const correct = (who: 'rina' | 'budi', fakta: object) =>
    sendOffice(regency, who, correctIndividu, { ...said, peristiwa_id: newId(), ...fakta })
  await correct('rina', { telepon: '0812 3456 7890' })
  await assert.rejects(correct('rina', { nama_lengkap: 'Bu Kartini' }), {
    code: 'individu.perlu_verifikator',
  })
  await assert.rejects(correct('budi', {}), { code: 'masukan.tidak_sah' })
  await correct('budi', { nama_lengkap: 'Bu Kartini', nik: '3201015708610002' })
  const fakta = await act(regency, 'budi', (a) => findFakta(a, individu_id))
  const { nama_lengkap, telepon, tanggal_lahir } = fakta
  assert.deepEqual([nama_lengkap, telepon, tanggal_lahir], ['Bu Kartini', '0812 3456 7890', '1961-08-17'])
})

test('whatever is recorded, and in whatever order: nobody is in two families on one day', async () => {
  const people: Citizen[] = []
  for (const nama of ['Asih', 'Budiman', 'Cahya']) people.push(await createCitizen(regency, nama))
  const who = fc.integer({ min: 0, max: 2 })
  const day = fc.integer({ min: 1, max: 10 }).map((n) => `2026-11-${String(n).padStart(2, '0')}`)
  const change = fc.record({ who, with: fc.option(who), mulai: day })
  await fc.assert(
    fc.property(fc.array(change, { minLength: 1, maxLength: 6 }), async (changes) => {
      for (const one of changes) {
        const said = {
          individu_id: people[one.who]?.individu_id,
          mulai: one.mulai,
          bukti,
          peristiwa_id: newId(),
        }
        const other = one.with === null || one.with === one.who ? undefined : people[one.with]
        if (!other) await sendOffice(regency, 'budi', leaveKeluarga, said)
        else {
          const family = { nomor_anggota: nomorSementara(other.individu_id), hubungan_keluarga: 9 }
          await sendOffice(regency, 'budi', joinKeluarga, { ...said, ...family })
        }
      }
      const { rows } = await testDb.owner.query(
        `select a.individu_id from anggota_keluarga a join anggota_keluarga b
           on b.individu_id = a.individu_id and b.kode_kabkota = a.kode_kabkota and b.dari > a.dari and (a.sampai is null or b.dari < a.sampai)
         union all
         select individu_id from individu i where not exists (
           select from anggota_keluarga a
             where a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null)`,
      )
      assert.deepEqual(rows, [])
    }),
    { seed: 7, numRuns: 15 },
  )
})

test('a couple with his parents: they leave with their child as a family, and a divorce is theirs, not his father’s', async () => {
  const { husband: father, wife: mother } = await marry('Kardi', 'Murni')
  const { husband: son, wife } = await marry('Arya', 'Salma')
  const child = await bear(wife, 'Aldi')
  const enter = (individu_id: string, hubungan_keluarga: number) =>
    sendOffice(regency, 'rina', joinKeluarga, {
      ...{ peristiwa_id: newId(), individu_id, nomor_anggota: nomorSementara(father), hubungan_keluarga },
      ...{ mulai: '2026-11-06', bukti },
    })
  for (const [one, relation] of [
    [son, 4],
    [wife, 5],
    [child, 6],
  ] as const)
    await enter(one, relation)
  assert.equal(await familyOf(father), 'Kardi 1, Murni 3, Arya 4, Salma 5, Aldi 6')
  const parted = { peristiwa_id: newId(), individu_id: wife, mulai: '2026-11-08', bukti }
  await sendOffice(regency, 'rina', recordPerceraian, parted)
  const statuses = async () =>
    Promise.all([father, mother, son, wife].map(async (one) => (await faktaOf(one)).status_kawin))
  assert.deepEqual(await statuses(), [2, 2, 3, 3])
  const undo = { peristiwa_id: newId(), individu_id: wife, peristiwa_penting_id: parted.peristiwa_id, bukti }
  await sendOffice(regency, 'rina', undoPeristiwa, undo)
  assert.deepEqual(await statuses(), [2, 2, 2, 2])
  const leave = { peristiwa_id: newId(), individu_id: son, anggota_ikut: [wife, child], mulai: '2026-11-09' }
  await sendOffice(regency, 'rina', leaveKeluarga, { ...leave, bukti })
  assert.deepEqual(
    [await familyOf(father), await familyOf(son)],
    ['Kardi 1, Murni 3', 'Arya 1, Salma 3, Aldi 4'],
  )
})

test('who marries again takes the children along who would be left alone, and nobody names a protected one', async () => {
  const { husband, wife } = await marry('Karto', 'Wulan')
  const child = await bear(wife, 'Tono')
  for (const who of ['rina', 'asep'] as const)
    await sendOffice(regency, who, tellKematian, {
      ...{
        peristiwa_id: newId(),
        individu_id: husband,
        arah: 'meninggal',
        sumber: who === 'rina' ? 'keluarga' : 'desa',
        bukti,
      },
    })
  assert.equal(await familyOf(child), 'Wulan 1, Tono 4')
  const { individu_id } = await createCitizen(regency, 'Harjo')
  const wedding = { peristiwa_id: newId(), individu_id, nomor_pasangan: nomorSementara(wife), bukti }
  await sendOffice(regency, 'rina', recordPerkawinan, {
    ...{ ...wedding, tinggal: 'keluarga_sendiri', mulai: '2026-11-09' },
  })
  assert.equal(await familyOf(child), 'Harjo 1, Wulan 3, Tono 4')

  const choices = (who: OfficerName) => act(regency, who, (a) => chooseFamily(a, undefined, { individu_id }))
  assert.deepEqual(
    (await choices('rina')).map((one) => one.value),
    [wife, child],
  )
  await sendOffice(regency, 'budi', sealIndividu, {
    ...{ peristiwa_id: newId(), individu_id: wife, diminta_oleh: 'diri' },
    anak_tidak_ikut: [child],
  })
  assert.deepEqual(
    (await choices('rina')).map((one) => one.value),
    [child],
  )
  assert.deepEqual(
    (await choices('budi')).map((one) => one.value),
    [wife, child],
  )
})
