import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { NEW_DESA, OLD_DESA } from '../../../test/support/records/care.ts'
import { meeting, sendOffice, submitCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFamilies } from '../../../test/support/records/families.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import {
  DESA,
  DESA_LAIN,
  type OfficerName,
  act,
  actor,
  appointElsewhere,
  createCitizen,
  createRegency,
} from '../../../test/support/regency.ts'
import { decideMusyawarah } from '../../benefits/verifikasi/musyawarah/decide-musyawarah.ts'
import { lookMusyawarah } from '../../benefits/verifikasi/musyawarah/look-musyawarah.ts'
import { findAgenda } from '../../benefits/verifikasi/musyawarah/musyawarah-names.ts'
import { recordMusyawarah } from '../../benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { ALONE_JOB } from '../../core/penduduk/keluarga/at-home.ts'
import { nomorSementara } from '../../core/penduduk/individu.ts'
import { arrivedIdOf } from '../../core/penduduk/leavers.ts'
import { showsSecret } from '../../core/penduduk/protection/shows-secret.ts'
import { createPenugasan, createPetugas, endPenugasan, findActor } from '../../core/petugas/petugas-store.ts'
import type { Reader, Work } from '../../core/work/work.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { carryOutPindah } from '../individu/pindah/carry-out-pindah.ts'
import { eraseIndividu } from '../individu/erasure/erase-individu.ts'
import { answerPindah } from '../individu/pindah/move-regency.ts'
import { findRecordBulk, mayOpen } from '../individu/open-person.ts'
import { tellKematian } from '../padan/kematian/settle-kematian.ts'
import { assignVillage, withoutVillage } from './assign-village.ts'
import { followVillages } from './follow-villages.ts'
import { nameOfficers } from './name-officers.ts'
import { newlyNamed, withoutOfficer } from './own-protected.ts'
import { childrenAlone } from './visit-children.ts'
import { watchChildren } from './watch-children.ts'
import { listUsulan } from '../../intake/usulan/small-acts.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { setara, petugas } = regency
const ask = clientOf(createOfficeApp(doorsOf(regency)))
const { bukti, newId, familyOf, faktaOf, marry, bear } = createFamilies(regency)
const sistem = actor('sistem')
const query = async (text: string, ...values: unknown[]) => (await testDb.owner.query(text, values)).rows
const since = { mulai: '2026-11-09', bukti }

type Who = OfficerName | Actor

async function post(who: OfficerName, path: string, input: object, status = 200): Promise<void> {
  const answer = await ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: newId(), ...input })
  assert.equal(answer.statusCode, status, answer.body)
}

const page = async (who: OfficerName, noun: string) => (await ask(who, 'GET', `/petugas/${noun}`)).body
const seal = (individu_id: string, more = {}) =>
  post('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri', ...more })
const goAbroad = (individu_id: string) =>
  post('rina', 'individu/recordKepergian', { ...since, individu_id, kepergian: 'pekerja_migran' })

async function die(individu_id: string): Promise<void> {
  for (const [who, sumber] of [
    ['rina', 'desa'],
    ['asep', 'kunjungan'],
  ] as const)
    await sendOffice(regency, who, tellKematian, {
      peristiwa_id: newId(),
      individu_id,
      arah: 'meninggal',
      sumber,
      bukti,
    })
}

function countWork(work: Work, who: Who, reader: Reader = 'owner'): Promise<number> {
  return act(regency, who, async (a) => {
    const found = work.waiting(a, reader)
    const items = found instanceof Promise ? await found : (await found.execute(a.tx)).rows
    return sumBy(items, (one) => one.jumlah ?? 1)
  })
}

async function opens(who: Who, individu_id: string): Promise<boolean> {
  return act(regency, who, async (a) => {
    const [person] = await findRecordBulk(a, [individu_id])
    return person !== undefined && mayOpen(a, person)
  })
}

/** Runs the checks that acts have asked for. */
async function isAlone(child: string): Promise<boolean> {
  const jobs = await query(
    'delete from graphile_worker._private_jobs where starts_with(key, $1) returning payload',
    ALONE_JOB,
  )
  for (const { payload } of jobs) await watchChildren(setara, sistem, payload)
  return (await query('select from pengasuhan where individu_id = $1', child)).length > 0
}

async function appoint(peran: string, kode_wilayah: string): Promise<() => Promise<Actor>> {
  const petugas_id = newId()
  await act(regency, 'sistem', async (a) => {
    await createPetugas(a, { petugas_id, nama: `Petugas ${kode_wilayah}` })
    await createPenugasan(a, {
      petugas_id,
      peran,
      kode_wilayah,
      mulai: '2022-01-01',
      sampai: null,
      dasar: 'SK 1',
    })
  })
  return () => findActor(setara.db, petugas_id)
}

/** Alone, to Cilacap. Returns the new record and the verifier who agreed. */
async function moveAway(individu_id: string): Promise<{ arrived: string; receiver: Actor }> {
  const pindah_id = newId()
  const receiver = await appointElsewhere(regency, pindah_id, '3301')
  await post('budi', 'individu/sendPindah', {
    ...since,
    peristiwa_id: pindah_id,
    individu_id,
    kode_kabkota_tujuan: '3301',
    sekeluarga: false,
  })
  await sendOffice(regency, receiver, answerPindah, {
    peristiwa_id: newId(),
    pindah_id,
    setuju: true,
    kode_desa: '3301012001',
    bukti,
  })
  await carryOutPindah(setara, sistem, async () => {})
  return { arrived: arrivedIdOf(pindah_id, individu_id), receiver }
}

test('a mother dies while the father is abroad: the children are visited, until somebody looks after them', async () => {
  const { husband, wife } = await marry('Darto', 'Endah')
  const individu_id = await bear(wife, 'Adi', '2026-11-04')
  await bear(wife, 'Beni')
  await goAbroad(husband)
  assert.equal(await isAlone(individu_id), false)
  await die(wife)
  assert.equal(await isAlone(individu_id), true)
  assert.match(await page('asep', 'pengasuhan'), /Adi/)
  for (const [hasil_pengasuhan, waiting] of [
    ['diasuh', 0],
    ['belum_aman', 1],
    ['dirujuk', 0],
  ] as const) {
    await post('asep', 'pengasuhan/recordPengasuhan', { individu_id, hasil_pengasuhan, bukti })
    await watchChildren(setara, sistem, {})
    assert.equal(await countWork(childrenAlone, 'asep'), waiting)
  }
  await post('rina', 'individu/recordKepulangan', { individu_id: husband, mulai: '2026-11-10', bukti })
  assert.equal(await isAlone(individu_id), false)
})

test('a grandmother at home becomes head before a father abroad', async () => {
  const { husband, wife } = await marry('Gino', 'Hani')
  const child = await bear(wife, 'Iwan')
  const { individu_id } = await createCitizen(regency, 'Nenek')
  await post('rina', 'individu/joinKeluarga', {
    ...since,
    individu_id,
    nomor_anggota: nomorSementara(wife),
    hubungan_keluarga: 7,
  })
  await goAbroad(husband)
  await die(wife)
  assert.match(await familyOf(child), /^Nenek 1/)
  assert.equal(await isAlone(child), false)
})

test('every way of parting opens the visit at once, and the nightly pass finds it in stored rows', async () => {
  const leave = (individu_id: string) => post('rina', 'individu/leaveKeluarga', { ...since, individu_id })
  const ways: Record<string, (mother: string, child: string) => Promise<unknown>> = {
    death: die,
    abroad: goAbroad,
    split: leave,
    'child leaves': (_, child) => leave(child),
    village: (individu_id) =>
      post('budi', 'individu/moveIndividu', {
        ...since,
        individu_id,
        kode_desa: DESA_LAIN,
        sekeluarga: false,
      }),
    regency: moveAway,
    erasure: (mother) => act(regency, 'sistem', (a) => eraseIndividu(a, mother)),
  }
  const children = []
  for (const [way, part] of Object.entries(ways)) {
    const { individu_id } = await createCitizen(regency, `Ibu ${way}`)
    const child = await bear(individu_id, `Anak ${way}`)
    assert.equal(await isAlone(child), false, way)
    await part(individu_id, child)
    assert.equal(await isAlone(child), true, way)
    children.push(child)
  }
  const sent = await moveAway(
    await bear((await createCitizen(regency, 'Ibu Pengirim')).individu_id, 'Dikirim'),
  )
  assert.equal(await isAlone(sent.arrived), true)
  const listed = await createCitizen(regency, 'Tanpa orang tua di daftar')
  await query(`update individu set tanggal_lahir = '2020-01-01' where individu_id = $1`, listed.individu_id)
  await query('delete from pengasuhan')
  await watchChildren(setara, sistem, {})
  const found = await query('select individu_id from pengasuhan')
  assert.deepEqual(new Set(found.map((row) => row.individu_id)), new Set([...children, sent.arrived]))
})

test('a parting that overwrites the membership opens the visit too', async () => {
  const individu_id = await bear(
    (await createCitizen(regency, 'Ibu Sehari')).individu_id,
    'Sehari',
    since.mulai,
  )
  await post('rina', 'individu/leaveKeluarga', { ...since, individu_id })
  assert.equal(await isAlone(individu_id), true)
  await watchChildren(setara, sistem, {})
  assert.equal(await isAlone(individu_id), true)
})

test('sealing opens no visit; the village reads none, and only their team that to a sealed child', async () => {
  const { individu_id } = await createCitizen(regency, 'Ibu Sembunyi')
  const [stays, hides] = [await bear(individu_id, 'Tinggal'), await bear(individu_id, 'Rahasiawan')]
  await seal(individu_id, { anak_tidak_ikut: [stays] })
  await watchChildren(setara, sistem, {})
  assert.deepEqual([await isAlone(stays), await isAlone(hides)], [false, false])
  await post('budi', 'individu/recordKepergian', { ...since, individu_id, kepergian: 'lainnya' })
  assert.deepEqual([await isAlone(stays), await isAlone(hides)], [true, true])
  for (const who of ['budi', 'sri', 'asep', 'hendra'] as const)
    assert.equal((await page(who, 'pengasuhan')).includes('Rahasiawan'), who === 'budi')
  await post(
    'sri',
    'pengasuhan/recordPengasuhan',
    { individu_id: hides, hasil_pengasuhan: 'diasuh', bukti },
    404,
  )
  assert.equal(await countWork(childrenAlone, 'rina', 'supervisor'), 0)
})

test('people and open cases follow the successor of their village', async () => {
  const [former, successor] = [
    await appoint('operator_desa', OLD_DESA),
    await appoint('operator_desa', NEW_DESA),
  ]
  const { perkara_id, warga } = await submitCase(regency, 'Bu Pabuaran', 'desa', 'warga', OLD_DESA)
  await act(regency, await former(), (a) =>
    listUsulan.take(a, [{ perkara_id, peristiwa_id: newId(), ke: 'daftar_awal' }]),
  )
  const hidden = (await createCitizen(regency, 'Bu Tersegel', OLD_DESA)).individu_id
  await post('budi', 'individu/moveIndividu', {
    ...since,
    individu_id: hidden,
    kode_desa: OLD_DESA,
    alamat: 'RT 1',
    sekeluarga: true,
  })
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  await seal(hidden)
  const held = { ...meeting('Pabuaran'), kode_desa: NEW_DESA }
  await sendOffice(regency, await successor(), recordMusyawarah, held)
  const before = await faktaOf(warga.individu_id)
  assert.equal(await opens(await successor(), warga.individu_id), false)
  for (let times = 0; times < 2; times += 1) await followVillages(setara, sistem)
  assert.deepEqual(await faktaOf(warga.individu_id), {
    ...before,
    kode_desa: NEW_DESA,
    versi: before.versi + 1,
  })
  for (const one of [former, successor]) assert.equal(await opens(await one(), warga.individu_id), true)
  assert.deepEqual((await findActor(setara.db, petugas.rina)).tugas, [DESA])
  const told = await faktaOf(hidden)
  assert.deepEqual(
    [told.kode_desa, await act(regency, 'sistem', (a) => showsSecret(a, hidden, told))],
    [NEW_DESA, false],
  )
  await act(regency, await successor(), async (a) => {
    assert.match(JSON.stringify(await findAgenda(a, NEW_DESA)), /Bu Pabuaran/)
    assert.match(JSON.stringify(await lookMusyawarah(a)), /1 keluarga/)
    await decideMusyawarah.take(a, [
      { perkara_id, peristiwa_id: newId(), ke: 'daftar_akhir', musyawarah_id: held.peristiwa_id },
    ])
  })
  assert.match(await page('budi', 'kunjungan'), /Pabuaran/)
})

test('the people of a village without a successor wait until a verifier assigns them', async () => {
  const [kode_lama, north, south] = ['3207182022', '3207372001', '3207372002']
  const verifier = await appointElsewhere(regency, 'Ciamis', '3207')
  const operator = await appoint('operator_desa', north)
  const [one, other] = [
    await createCitizen(regency, 'Utara', kode_lama),
    await createCitizen(regency, 'Selatan', kode_lama),
  ]
  await followVillages(setara, sistem)
  assert.deepEqual(
    [await countWork(withoutVillage, verifier), await countWork(withoutVillage, 'budi')],
    [2, 0],
  )
  const assign = (input: object, who: Who = verifier) =>
    sendOffice(regency, who, assignVillage, { peristiwa_id: newId(), kode_lama, ...input })
  for (const wrong of [{ kode_desa: north }, { kode_desa: DESA, semua_sisanya: true }])
    await assert.rejects(assign(wrong), { code: 'masukan.tidak_sah' })
  await assert.rejects(assign({ kode_desa: north, semua_sisanya: true }, 'budi'), {
    code: 'sesi.di_luar_wilayah',
  })
  await assign({ kode_desa: north, keluarga_lama: [one.keluarga_id] })
  await followVillages(setara, sistem)
  assert.deepEqual(
    [(await operator()).tugas, await countWork(withoutVillage, verifier)],
    [[north, kode_lama], 1],
  )
  await assign({ kode_desa: south, semua_sisanya: true })
  await followVillages(setara, sistem)
  const office = await operator()
  assert.deepEqual(
    [office.tugas, await opens(office, one.individu_id), await opens(office, other.individu_id)],
    [[north], true, false],
  )
})

test('a sealed woman who moves to another regency has the verifier who received her', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Lari')
  await seal(individu_id)
  const { arrived, receiver } = await moveAway(individu_id)
  assert.equal(await opens(receiver, arrived), true)
  await nameOfficers(setara, sistem)
  assert.equal(await opens(receiver, arrived), true)
})

test('a sealed woman has one serving officer through a leave, a change of region and the end of appointments', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Wati')
  await seal(individu_id)
  const others = async (day: string): Promise<string[]> => {
    await testDb.setJam(`${day}T11:00:00+07:00`)
    await nameOfficers(setara, sistem)
    const team = { sri: actor('sri'), hendra: actor('hendra'), yanto: actor('yanto', 'verifikator') }
    const found = []
    for (const [nama, who] of Object.entries(team)) if (await opens(who, individu_id)) found.push(nama)
    return found
  }
  await query(
    `insert into cuti (cuti_id, petugas_id, urutan, mulai, sampai, penugasan_id, peran, kode_wilayah, oleh_petugas_id)
     select penugasan_id, petugas_id, 1, '2026-11-11', '2026-11-12', penugasan_id, peran, kode_wilayah, petugas_id
     from penugasan where petugas_id = $1`,
    petugas.budi,
  )
  assert.deepEqual(await others('2026-11-10'), [])
  assert.deepEqual(await others('2026-11-11'), ['sri'])
  await post('sri', 'penanggung/acceptProtected', {})
  assert.deepEqual(await others('2026-11-13'), [], 'a stand-in keeps nothing')
  await act(regency, 'sistem', async (a) => {
    await endPenugasan(a, uuidFrom('penugasan', 'budi', 'verifikator'), '2026-11-16')
    await endPenugasan(a, uuidFrom('penugasan', 'sri', 'verifikator'), '2026-11-18')
    const elsewhere = {
      peran: 'verifikator',
      kode_wilayah: '320102',
      mulai: '2026-11-16',
      sampai: null,
      dasar: 'SK 2',
    }
    await createPenugasan(a, { ...elsewhere, petugas_id: petugas.budi })
  })
  assert.deepEqual(await others('2026-11-16'), ['sri'])
  assert.equal(await opens({ ...actor('sri'), isUnconfirmed: true }, individu_id), false)
  assert.equal(await countWork(newlyNamed, 'sri'), 4)
  assert.ok((await page('sri', 'penanggung')).includes(individu_id))
  assert.ok(!(await page('hendra', 'penanggung')).includes(individu_id))
  await act(regency, 'hendra', ({ tx }) =>
    sql`update penanggung set petugas_id = ${petugas.hendra}`.execute(tx),
  )
  await post('sri', 'penanggung/acceptProtected', {})
  assert.deepEqual(
    [await others('2026-11-17'), await countWork(newlyNamed, 'hendra', 'supervisor')],
    [['sri'], 0],
  )
  assert.deepEqual(await others('2026-11-18'), [], 'Yanto works in a village office too')
  assert.equal(await countWork(withoutOfficer, 'hendra'), 4)
  await post('hendra', 'penanggung/acceptProtected', {})
  assert.deepEqual([await others('2026-11-19'), await countWork(withoutOfficer, 'hendra')], [['hendra'], 0])
  const newcomer = await appointElsewhere(regency, 'Baru', '3201')
  assert.deepEqual([await others('2026-11-20'), await opens(newcomer, individu_id)], [[], true])
})
