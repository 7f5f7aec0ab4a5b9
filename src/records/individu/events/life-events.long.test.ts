import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFamilies } from '../../../../test/support/records/families.ts'
import {
  act,
  createCitizen,
  createRegency,
  DESA,
  type OfficerName,
} from '../../../../test/support/regency.ts'
import { findByNumber } from '../../../core/perkara/citizen/find-by-number.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { tellKematian } from '../../padan/kematian/settle-kematian.ts'
import { nomorSementara } from '../../../core/penduduk/individu.ts'
import { startUsulan } from '../../../intake/usulan/start-usulan.ts'
import { joinKeluarga, leaveKeluarga } from '../keluarga/change-keluarga.ts'
import { recordPerceraian, reportKelahiran } from './family-events.ts'
import { recordDisabilitas, recordKehamilan, recordKepergian, recordKepulangan } from './life-events.ts'
import { findAway, findPeristiwa } from './peristiwa-penting.ts'
import { undoPeristiwa } from './undo-peristiwa.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { bukti, newId, familyOf, faktaOf, marry, bear } = createFamilies(regency)

test('a wedding, a birth, a divorce in which the child goes along; the people are told', async () => {
  const { husband, wife } = await marry('Joko', 'Siti')
  assert.equal(await familyOf(wife), 'Joko 1, Siti 3')
  assert.equal((await faktaOf(wife)).status_kawin, 2)
  const birth = { individu_id: wife, mulai: '2026-11-05', jenis_kelamin: 'P', bukti, nama_lengkap: 'Ayu' }
  const peristiwa_id = newId()
  for (let times = 0; times < 2; times += 1)
    await sendOffice(regency, 'rina', reportKelahiran, { ...birth, peristiwa_id })
  assert.equal(await familyOf(wife), 'Joko 1, Siti 3, Ayu 4')
  const child = uuidFrom('kelahiran', peristiwa_id)
  assert.equal((await faktaOf(child)).nama_ibu_kandung, 'Siti')
  const parted = {
    peristiwa_id: newId(),
    individu_id: wife,
    anggota_ikut: [child],
    mulai: '2026-11-09',
    bukti,
  }
  await sendOffice(regency, 'rina', recordPerceraian, parted)
  assert.deepEqual([await familyOf(husband), await familyOf(wife)], ['Joko 1', 'Siti 1, Ayu 4'])
  assert.deepEqual([(await faktaOf(husband)).status_kawin, (await faktaOf(wife)).status_kawin], [3, 3])
  const { rows } = await testDb.owner.query('select distinct kode from kabar where individu_id = $1', [
    husband,
  ])
  assert.deepEqual(rows, [{ kode: 'individu.berubah' }])
})

test('a wedding that was a mistake is undone: families and facts are as before, and it stays on record', async () => {
  const { husband, wife, peristiwa_penting_id } = await marry('Bambang', 'Lastri')
  const undo = { individu_id: husband, peristiwa_penting_id, bukti: 'Salah orang, nama mereka sama.' }
  const peristiwa_id = newId()
  for (let times = 0; times < 2; times += 1)
    await sendOffice(regency, 'rina', undoPeristiwa, { ...undo, peristiwa_id })
  assert.deepEqual([await familyOf(husband), await familyOf(wife)], ['Bambang 1', 'Lastri 1'])
  assert.equal((await faktaOf(wife)).status_kawin, null)
  const { rows } = await testDb.owner.query(
    'select count(*)::int as n from peristiwa_penting where individu_id = $1',
    [husband],
  )
  assert.deepEqual(rows, [{ n: 2 }])
})

test('an event can’t be undone after something newer in the same family; undo the newer one first', async () => {
  const { husband, wife, peristiwa_penting_id } = await marry('Darto', 'Endah')
  const birth = { peristiwa_id: newId(), individu_id: wife, mulai: '2026-11-05', jenis_kelamin: 'L', bukti }
  await sendOffice(regency, 'rina', reportKelahiran, birth)
  const parted = { peristiwa_id: newId(), individu_id: wife, mulai: '2026-11-09', bukti }
  await sendOffice(regency, 'rina', recordPerceraian, parted)
  const undo = (individu_id: string, id: string) =>
    sendOffice(regency, 'budi', undoPeristiwa, {
      peristiwa_id: newId(),
      individu_id,
      peristiwa_penting_id: id,
      bukti,
    })
  await assert.rejects(undo(husband, peristiwa_penting_id), { code: 'peristiwa.sudah_berubah' })
  await undo(wife, parted.peristiwa_id)
  assert.equal(await familyOf(wife), 'Darto 1, Endah 3, Bayi Endah 4')
  await undo(wife, birth.peristiwa_id)
  assert.equal(await familyOf(wife), 'Darto 1, Endah 3')
  const child = uuidFrom('kelahiran', birth.peristiwa_id)
  const number = nomorSementara(child)
  assert.equal(
    await act(regency, 'rina', (a) => findByNumber(a, number)),
    null,
    'nobody finds who was not born',
  )
  const { rows } = await testDb.owner.query(
    'select status_hidup, nama_norm from individu where individu_id = $1',
    [child],
  )
  assert.deepEqual(rows, [{ status_hidup: 'batal', nama_norm: null }])
  await undo(husband, peristiwa_penting_id)
  assert.deepEqual([await familyOf(husband), await familyOf(wife)], ['Darto 1', 'Endah 1'])
})

test('a wrong death report: one office alone changes nothing; after two, one word of the family puts everything back', async () => {
  const { husband, wife } = await marry('Parman', 'Yatmi')
  const tell = (who: OfficerName, arah: string, sumber: string) =>
    sendOffice(regency, who, tellKematian, {
      peristiwa_id: newId(),
      individu_id: husband,
      arah,
      sumber,
      bukti,
    })
  assert.equal(await tell('rina', 'meninggal', 'desa'), 'hidup')
  assert.equal(await familyOf(wife), 'Parman 1, Yatmi 3')
  assert.equal(await tell('asep', 'meninggal', 'kunjungan'), 'meninggal')
  assert.equal(await familyOf(wife), 'Yatmi 1', 'only the dead person leaves, and she is the head now')
  assert.equal((await faktaOf(wife)).status_kawin, 4, 'she is a widow')
  const { rows } = await testDb.owner.query(
    "select kode from kabar where individu_id = $1 and kode ~ 'duka'",
    [wife],
  )
  assert.deepEqual(rows, [{ kode: 'individu.kabar_duka' }])
  assert.equal(await tell('rina', 'hidup', 'keluarga'), 'hidup')
  assert.equal(await familyOf(wife), 'Parman 1, Yatmi 3')
  assert.equal((await faktaOf(wife)).status_kawin, 2)
})

test('when a mother dies, her oldest child is the head, and the others are brothers and sisters, not children', async () => {
  const { individu_id } = await createCitizen(regency, 'Lilik')
  await bear(individu_id, 'Adi', '2026-11-04')
  const child = await bear(individu_id, 'Beni')
  const tell = (arah: string, who: OfficerName = 'rina', day = {}) =>
    sendOffice(regency, who, tellKematian, {
      ...{
        peristiwa_id: newId(),
        individu_id,
        arah,
        sumber: who === 'rina' ? 'keluarga' : 'desa',
        bukti,
        ...day,
      },
    })
  await tell('meninggal', 'rina', { tanggal_meninggal: '2026-11-07' })
  await tell('meninggal', 'asep')
  assert.equal(await familyOf(child), 'Adi 1, Beni 9')
  const { rows } = await testDb.owner.query(
    'select sampai::text from anggota_keluarga where individu_id = $1',
    [individu_id],
  )
  assert.deepEqual(rows, [{ sampai: '2026-11-07' }], 'the day that only the first officer knew')
  await tell('hidup')
  assert.equal(await familyOf(child), 'Lilik 1, Adi 4, Beni 4')
})

test('somebody works abroad or is in prison: they stay in the family, and whoever is at home is its head', async () => {
  const { husband, wife, peristiwa_penting_id } = await marry('Slamet', 'Tuti')
  const away = {
    peristiwa_id: newId(),
    individu_id: husband,
    kepergian: 'pekerja_migran',
    mulai: '2026-11-05',
    bukti,
  }
  await assert.rejects(
    sendOffice(regency, 'rina', recordKepergian, { ...away, kembali_pada: '2026-11-04' }),
    { code: 'masukan.tidak_sah' },
  )
  await testDb.owner.query("update kabar set status = 'sampai', sampai_pada = jam() where individu_id = $1", [
    wife,
  ])
  await sendOffice(regency, 'rina', recordKepergian, away)
  await sendOffice(regency, 'budi', recordKepergian, { ...away, peristiwa_id: newId() })
  assert.equal(await familyOf(wife), 'Tuti 1, Slamet 2')
  const { rows } = await testDb.owner.query<{ events: number; letters: number }>(
    `select (select count(*)::int from peristiwa_penting where individu_id = $1) as events,
       (select count(*)::int from kabar where individu_id = $2 and status = 'antre') as letters`,
    [husband, wife],
  )
  assert.deepEqual(rows, [{ events: 2, letters: 1 }], 'a wedding, one departure; who is head now is told')
  assert.ok(peristiwa_penting_id)
  const isAway = async () => {
    const person = { records: [husband], kode_kabkota: '3201' }
    return findAway(await act(regency, 'budi', (a) => findPeristiwa(a, person))) !== undefined
  }
  assert.equal(await isAway(), true)
  await testDb.setJam('2026-11-10T09:05:00+07:00')
  await sendOffice(regency, 'rina', recordKepulangan, {
    ...{ peristiwa_id: newId(), individu_id: husband, mulai: '2026-10-01', bukti },
  })
  assert.equal(await isAway(), false, 'a wrong day does not keep him away for ever')
})

test('two offices hear of one birth: it is one child, and a twin only when somebody says so', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Rodiah')
  const birth = { individu_id, jenis_kelamin: 'P', bukti }
  const tell = (who: OfficerName, mulai: string, more = {}) =>
    sendOffice(regency, who, reportKelahiran, { ...birth, ...more, mulai, peristiwa_id: newId() })
  const told = await Promise.allSettled([tell('rina', '2026-11-05'), tell('asep', '2026-11-04')])
  assert.deepEqual(told.map(({ status }) => status).toSorted(), ['fulfilled', 'rejected'])
  assert.equal(await familyOf(individu_id), 'Bu Rodiah 1, Bayi Bu Rodiah 4')
  await assert.rejects(tell('budi', '2026-11-05'), { code: 'peristiwa.sudah_lahir' })
  await tell('budi', '2026-11-05', { kembar: true, nama_lengkap: 'Melati' })
  await tell('budi', '2025-11-05', { nama_lengkap: 'Adi' })
  assert.equal(await familyOf(individu_id), 'Bu Rodiah 1, Adi 4, Bayi Bu Rodiah 4, Melati 4')
})

test('a visitor who asks about one difficulty leaves the others as they were', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Untung')
  const ask = async (kesulitan: object) => {
    const said = { peristiwa_id: newId(), individu_id, bukti, mulai: '2026-11-05', kesulitan }
    await sendOffice(regency, 'asep', recordDisabilitas, said)
    const { disabilitas, disabilitas_berat } = await faktaOf(individu_id)
    return [disabilitas, disabilitas_berat]
  }
  assert.deepEqual(await ask({ melihat: 'tidak_sulit' }), [null, null], 'eight were not asked')
  assert.deepEqual(await ask({ berjalan: 'tidak_bisa' }), [['berjalan'], true])
  assert.deepEqual(await ask({ melihat: 'sulit_sekali' }), [['melihat', 'berjalan'], true])
  assert.deepEqual(await ask({ berjalan: 'tidak_sulit' }), [['melihat'], false])
  assert.deepEqual(await ask({ melihat: 'agak_sulit' }), [[], false])
  await assert.rejects(ask({}), { code: 'masukan.tidak_sah' })
})

test('very difficult is a disability, somewhat difficult is not; a pregnancy ends by itself', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Wati')
  const said = { individu_id, bukti, mulai: '2026-11-05' }
  const kesulitan = {
    berjalan: 'sulit_sekali',
    melihat: 'agak_sulit',
    tangan: 'tidak_bisa',
    belajar: 'tidak_sulit',
  }
  await sendOffice(regency, 'asep', recordDisabilitas, { ...said, peristiwa_id: newId(), kesulitan })
  assert.deepEqual((await faktaOf(individu_id)).disabilitas, ['berjalan', 'tangan'])
  const expect = (perkiraan_lahir: string) =>
    sendOffice(regency, 'asep', recordKehamilan, {
      peristiwa_id: newId(),
      individu_id,
      bukti,
      perkiraan_lahir,
    })
  await assert.rejects(expect('2027-09-07'), { code: 'masukan.tidak_sah' }, '301 days from now')
  await assert.rejects(expect('2026-09-10'), { code: 'masukan.tidak_sah' }, '61 days ago')
  await expect('2027-09-06')
  assert.equal((await faktaOf(individu_id)).hamil_sampai, '2027-11-05')
})

test('a man is recorded neither as pregnant nor as a mother; somebody whose sex is not known may be', async () => {
  const { individu_id } = await createCitizen(regency, 'Imam Pramono')
  const expecting = { individu_id, bukti, perkiraan_lahir: '2027-03-01' }
  const birth = { individu_id, bukti, mulai: '2026-11-05', jenis_kelamin: 'L' }
  const sex = (jenis_kelamin: 'L' | null) =>
    testDb.owner.query('update individu set jenis_kelamin = $1 where individu_id = $2', [
      jenis_kelamin,
      individu_id,
    ])
  const send = async () => {
    await sendOffice(regency, 'asep', recordKehamilan, { ...expecting, peristiwa_id: newId() })
    await sendOffice(regency, 'rina', reportKelahiran, { ...birth, peristiwa_id: newId() })
  }
  await sex('L')
  await assert.rejects(send(), { code: 'peristiwa.bukan_ibu' })
  const reported = sendOffice(regency, 'rina', reportKelahiran, { ...birth, peristiwa_id: newId() })
  await assert.rejects(reported, { code: 'peristiwa.bukan_ibu' })
  assert.equal(await familyOf(individu_id), 'Imam Pramono 1')
  await sex(null)
  await send()
  assert.equal(await familyOf(individu_id), 'Imam Pramono 1, Bayi Imam Pramono 4')
})

test('a son moves in with his wife by one form, and one undoing brings both back', async () => {
  const parents = await marry('Kromo', 'Tumirah')
  const { husband: individu_id, wife } = await marry('Gunarto', 'Larasati')
  const peristiwa_id = newId()
  const into = { nomor_anggota: nomorSementara(parents.wife), hubungan_keluarga: 4, mulai: '2026-11-09' }
  await sendOffice(regency, 'rina', joinKeluarga, {
    ...into,
    peristiwa_id,
    individu_id,
    anggota_ikut: [wife],
    bukti,
  })
  assert.equal(await familyOf(wife), 'Kromo 1, Tumirah 3, Gunarto 4, Larasati 5')
  await sendOffice(regency, 'rina', undoPeristiwa, {
    peristiwa_id: newId(),
    individu_id,
    peristiwa_penting_id: peristiwa_id,
    bukti,
  })
  assert.equal(await familyOf(wife), 'Gunarto 1, Larasati 3')
})

test('two offices change one family at once: both changes happen, and the family has one head', async () => {
  const { husband, wife } = await marry('Wagimin', 'Ponirah')
  const son = (await createCitizen(regency, 'Sugeng')).individu_id
  await sendOffice(regency, 'rina', joinKeluarga, {
    ...{ peristiwa_id: newId(), individu_id: son, nomor_anggota: nomorSementara(wife) },
    ...{ hubungan_keluarga: 4, mulai: '2026-11-03', bukti },
  })
  const leave = (who: OfficerName, individu_id: string) =>
    sendOffice(regency, who, leaveKeluarga, {
      peristiwa_id: newId(),
      individu_id,
      mulai: '2026-11-09',
      bukti,
    })
  await Promise.all([leave('rina', husband), leave('budi', wife)])
  assert.deepEqual(
    [await familyOf(husband), await familyOf(wife), await familyOf(son)],
    ['Wagimin 1', 'Ponirah 1', 'Sugeng 1'],
  )
})

test('disability and pregnancy are written down together with a proposal too', async () => {
  const peristiwa_id = newId()
  await sendOffice(regency, 'rina', startUsulan, {
    ...{ peristiwa_id, kode_desa: DESA, nama_lengkap: 'Mbak Yuni', jenis_kelamin: 'P' },
    ...{ disabilitas: ['berjalan'], perkiraan_lahir: '2027-02-01' },
  })
  const fakta = await faktaOf(uuidFrom('individu', uuidFrom('perkara', peristiwa_id)))
  assert.deepEqual([fakta.disabilitas, fakta.hamil_sampai], [['berjalan'], '2027-04-02'])
})
