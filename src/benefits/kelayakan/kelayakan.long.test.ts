import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isInInbox } from '../../../test/support/acts/offered.ts'
import { actOn, readCase, sendOffice, WELL_OFF } from '../../../test/support/cases.ts'
import {
  answer,
  confirm,
  createRecipients,
  examine,
  giveAid,
  handLetter,
  individuOf,
  NOVEMBER,
  propose,
  signLetter,
  take,
} from '../../../test/support/aid/kelayakan.ts'
import { playMonth } from '../../../test/support/aid/ministry.ts'
import { act, createCitizen, DESA, listCitizen, type OfficerName } from '../../../test/support/regency.ts'
import { formatPeople } from '../../intake/impor/register/export-register.ts'
import { readPeople } from '../../intake/impor/register/read-people.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findLeaving } from '../penetapan/month/determine-kelayakan.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import { createPengesahanTest, freeze } from '../../../test/support/aid/pengesahan.ts'
import { rollOver } from '../pengesahan/batch/roll-over.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { correctIndividu } from '../../records/individu/correct-individu.ts'
import { assessKelayakan, verifyKelayakan } from './assess-kelayakan.ts'
import { countLeaving } from './count-leaving.ts'
import { SUMBER_PETUGAS } from './details.ts'
import { restoreKelayakan, stopKelayakan } from './end-kelayakan.ts'
import { lookKelayakan } from './look-kelayakan.ts'
import { openKelayakan, requestKelayakan } from './open-kelayakan.ts'
import { kelayakan } from './steps.ts'
import { confirmNotes } from '../../../test/support/aid/catatan-bantuan.ts'

const { testDb, regency } = await createPengesahanTest()
const NAMES = ['Bu Sariyem', 'Pak Karto', 'Bu Marni', 'Pak Tukiman', 'Bu Ngatinem', 'Pak Wagiman'] as const
await createRecipients(regency, NAMES)
const statusOf = async (id: string) => (await readCase(regency, id)).status
const DECEMBER = { ...NOVEMBER, periode: '2026-12', benih: 'jagung muda', kuota: null }
const JANUARY = { ...DECEMBER, periode: '2027-01', benih: 'singkong rebus' }
const FEBRUARY = { ...DECEMBER, periode: '2027-02', benih: 'talas bogor' }

/** The reason of a family's line in a month's list, and whether it has a place. */
async function lineOf(nama: string, { periode }: { periode: string }): Promise<string> {
  const { rows } = await testDb.owner.query<{ alasan: string; nomor: number | null }>(
    "select alasan, nomor from penetapan_butir where individu_id = $1 and periode = $2 and program = 'BPNT'",
    [individuOf(nama), periode],
  )
  return rows[0] ? `${rows[0].alasan} ${rows[0].nomor === null ? 'no' : 'yes'}` : 'none'
}

test('the whole way out: notice, 14 days, second officer, letter, and only then the next month’s list', async () => {
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  const id = await examine(regency, 'Bu Sariyem')
  await propose(regency, id)
  const early = { code: 'kelayakan.belum_waktunya' }
  await testDb.setJam('2026-12-16T09:00:00+07:00')
  await assert.rejects(confirm(regency, id), early, 'the letter has not reached her, however long it waits')
  assert.equal(await isInInbox(regency, 'hendra', id), false)
  await testDb.setJam('2026-12-24T09:00:00+07:00')
  assert.equal(await isInInbox(regency, 'hendra', id), true, 'late, and only he can send it back')
  await testDb.setJam('2026-12-02T09:00:00+07:00')
  await handLetter(regency, id)
  await answer(regency, id, 'rina', 'Mobil itu milik tamu.')
  await testDb.setJam('2026-12-16T23:59:59+07:00')
  await assert.rejects(confirm(regency, id), early, 'the last second of the fourteenth day')
  assert.equal(await isInInbox(regency, 'hendra', id), false)
  await testDb.setJam('2026-12-17T00:00:00+07:00')
  assert.equal(await isInInbox(regency, 'hendra', id), true)
  await assert.rejects(confirm(regency, id, 'disetujui', 'budi'), { code: 'perkara.peran_lain' })
  await confirm(regency, id)
  await signLetter(regency, '2026-12', '2026-12-17')
  assert.equal(await statusOf(id), 'disahkan')
  await playMonth(regency, DECEMBER)
  assert.equal(
    await lineOf('Bu Sariyem', DECEMBER),
    'program.masuk_kuota yes',
    'not in the month of the letter',
  )
  const correction = { kode_kabkota: '3201', periode: '2026-12.1', lalu: '2026-12' }
  assert.deepEqual(
    await act(regency, 'lestari', (a) => findLeaving(a, correction)),
    [],
    'nor by a correction',
  )
  await playMonth(regency, JANUARY)
  assert.equal(await lineOf('Bu Sariyem', JANUARY), 'program.dikecualikan no')
  assert.equal(await lineOf('Pak Karto', JANUARY), 'program.masuk_kuota yes')
  assert.equal(await statusOf(id), 'dikecualikan')
})

test('restored in one step: the next list gives the place back, and the missed months are owed', async () => {
  const { rows } = await testDb.owner.query<{ perkara_id: string }>(
    "select perkara_id from perkara where jenis = 'kelayakan' and status = 'dikecualikan'",
  )
  const id = rows[0]?.perkara_id ?? ''
  // a list of somebody else from before, which the decision has overtaken
  await giveAid(regency, 'Bu Sariyem', 'BPNT')
  assert.doesNotMatch(await look(id, 'budi'), /Sekarang menerima/)
  const file = await act(regency, 'agus', async (a) =>
    formatPeople(await readPeople(a, { kode_desa: DESA }), 'siks'),
  )
  assert.deepEqual([/Bu Sariyem.*"ya"/.test(file), /Pak Karto.*"ya"/.test(file)], [false, true])
  await take(regency, id, 'budi', restoreKelayakan, {})
  assert.match(await look(id, 'budi'), /Menunggu persetujuan/)
  await playMonth(regency, { ...FEBRUARY, kuota: 6 })
  assert.equal(await lineOf('Bu Sariyem', FEBRUARY), 'none', 'one officer is not enough')
  await confirmNotes(regency)
  const march = { ...FEBRUARY, periode: '2027-03', benih: 'kacang tanah', kuota: 5 }
  await playMonth(regency, march)
  assert.equal(
    await lineOf('Bu Sariyem', march),
    'program.masuk_kuota yes',
    'above the quota, and not examined again',
  )
  const owed = await testDb.owner.query('select program, dari, sampai from kelayakan_utang')
  assert.deepEqual(owed.rows, [{ program: 'BPNT', dari: '2027-01', sampai: '2027-02' }])
  const arrears = await testDb.owner.query(
    "select periode from susulan where sebab = 'dipulihkan' order by 1",
  )
  assert.deepEqual(arrears.rows, [{ periode: '2027-01' }, { periode: '2027-02' }])
})

test('one officer is enough to let somebody stay, even after the letter', async () => {
  await testDb.setJam('2027-03-01T09:00:00+07:00')
  const id = await examine(regency, 'Pak Karto')
  await propose(regency, id)
  await assert.rejects(examine(regency, 'Pak Karto', 'BPNT', 'catatan_lain'), {
    code: 'perkara.langkah_salah',
  })
  await assert.rejects(take(regency, id, 'sri', stopKelayakan, {}), { code: 'perkara.orang_sama' })
  await take(regency, id, 'budi', stopKelayakan, {})
  assert.equal(await statusOf(id), 'layak')
})

/** What an officer reads on the page of the case. */
const look = (id: string, who: OfficerName) =>
  act(regency, who, async (a) => {
    const [perkara] = await readPerkara(a, kelayakan, [id])
    assert.ok(perkara)
    return JSON.stringify((await lookKelayakan(a, perkara)).sections)
  })

test('still eligible at the desk: what was seen stays with the case, and only then it may be examined again', async () => {
  const open = (nama: string) =>
    take(regency, uuidFrom(nama), 'sri', openKelayakan, {
      ...{ individu_id: individuOf('Pak Karto'), program: 'BPNT' },
      ...{ sumber_kelayakan: 'lapangan', bukti: 'Ada mobil di halaman.' },
    })
  await open('pertama')
  await assert.rejects(open('kedua'), { code: 'kelayakan.sudah_ada' })
  const seen = { ke: 'layak', bukti: 'Mobil itu milik tamu.' }
  await take(regency, uuidFrom('pertama'), 'budi', assessKelayakan, seen)
  assert.match(
    await look(uuidFrom('pertama'), 'hendra'),
    /Ada mobil[\s\S]*milik tamu|milik tamu[\s\S]*Ada mobil/,
  )
  await open('kedua')
})

test('a letter that was not signed in time: the consent holds, and the next month’s list has the person again', async () => {
  await testDb.setJam('2027-04-01T09:00:00+07:00')
  const id = await examine(regency, 'Bu Marni')
  await propose(regency, id)
  await handLetter(regency, id)
  await testDb.setJam('2027-04-16T09:00:00+07:00')
  await confirm(regency, id)
  const penjelasan = 'Pabrik baru memberi pekerjaan tetap.'
  await freeze(regency, 'April', { periode: '2027-04', kegiatan: 'kelayakan', penjelasan })
  await testDb.setJam('2027-04-18T00:00:00+07:00')
  const april = { kode_kabkota: '3201', periode: '2027-04', kegiatan: 'kelayakan' } as const
  await act(regency, 'sistem', (a) => rollOver(a, april))
  assert.equal(await statusOf(id), 'disetujui')
  const told = await testDb.owner.query(
    "select from kabar where perkara_id = $1 and kode = 'kelayakan.disetujui'",
    [id],
  )
  assert.equal(told.rowCount, 1, 'she is not told twice')
  await testDb.setJam('2027-05-03T09:00:00+07:00')
  await signLetter(regency, '2027-05', '2027-05-03')
  assert.equal(await statusOf(id), 'disahkan')
})

test('who leaves the register takes the family’s aid along only when nobody else of it stays registered', async () => {
  const id = await examine(regency, 'Bu Ngatinem', 'DTKS')
  const leaving = async () => {
    const rows = await act(regency, 'hendra', (a) =>
      countLeaving(a, { kode_kabkota: '3201', periode: '2027-05' }, [id]),
    )
    return [...new Set(rows.map(({ program }) => program))].toSorted()
  }
  assert.deepEqual(await leaving(), ['BPNT', 'DTKS'])
  await testDb.owner.query('update anggota_keluarga set keluarga_id = $1 where individu_id = $2', [
    uuidFrom('keluarga', 'Bu Ngatinem'),
    individuOf('Pak Karto'),
  ])
  assert.deepEqual(await leaving(), ['DTKS'])
})

test('somebody no longer counts for one part of PKH: the family’s other aid goes on, and the table does not say which part', async () => {
  await testDb.setJam('2027-06-01T09:00:00+07:00')
  await giveAid(regency, 'Pak Wagiman', 'PKH')
  const [lansia, hamil] = [uuidFrom('lansia'), uuidFrom('hamil')]
  const open = (perkara_id: string, komponen: 'lansia' | 'hamil', program: 'PKH' | 'BPNT' = 'PKH') =>
    take(regency, perkara_id, 'sri', openKelayakan, {
      ...{ individu_id: individuOf('Pak Wagiman'), program, komponen },
      ...{ sumber_kelayakan: 'catatan_lain', bukti: 'Umurnya 61 menurut akta.' },
    })
  await assert.rejects(open(lansia, 'lansia', 'BPNT'), { code: 'masukan.tidak_sah' })
  await open(lansia, 'lansia')
  await open(hamil, 'hamil')
  await assert.rejects(open(uuidFrom('lagi'), 'lansia'), { code: 'kelayakan.sudah_ada' })
  assert.match(await look(lansia, 'budi'), /Keluarga Harapan.*lansia/)
  assert.doesNotMatch(await look(lansia, 'rina'), /lansia/, 'the village office does not read it')
  const { rows } = await testDb.owner.query<{ isi: string }>(
    'select to_jsonb(k)::text as isi from kelayakan k',
  )
  assert.ok(rows.every(({ isi }) => !/lansia|hamil/.test(isi)))
  await take(regency, hamil, 'hendra', stopKelayakan, {})
  await propose(regency, lansia)
  await handLetter(regency, lansia)
  await testDb.setJam('2027-06-16T09:00:00+07:00')
  await confirm(regency, lansia)
  await signLetter(regency, '2027-06', '2027-06-16')
  await playMonth(regency, { ...DECEMBER, periode: '2027-07', benih: 'ubi kayu' })
  assert.equal(await statusOf(lansia), 'dikecualikan')
  assert.match(await lineOf('Pak Wagiman', { periode: '2027-07' }), /yes$/, 'Sembako goes on')
})

test('nobody who has nothing to lose gets a letter that they may lose it, whoever asks', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Luar')
  const refused = { DTKS: 'kelayakan.tidak_terdaftar', BPNT: 'kelayakan.tidak_menerima' }
  const open = (program: string, sumber_kelayakan: string) =>
    take(regency, uuidFrom('luar', program, sumber_kelayakan), 'sri', openKelayakan, {
      ...{ individu_id, program, sumber_kelayakan, bukti: 'Ada mobil di halaman.' },
    })
  for (const [program, code] of Object.entries(refused))
    for (const sumber of SUMBER_PETUGAS) await assert.rejects(open(program, sumber), { code })

  // in the register, and without Sembako: only the listing can end
  await listCitizen(regency, individu_id, '2027-06')
  await assert.rejects(open('BPNT', 'lapangan'), { code: refused.BPNT })
  await open('DTKS', 'lapangan')
  await listCitizen(regency, individu_id, null)
  const id = uuidFrom('luar', 'DTKS', 'lapangan')
  const nothing = { code: 'kelayakan.tanpa_tempat' }
  await assert.rejects(propose(regency, id), nothing, 'left since the case began')
  await take(regency, id, 'budi', assessKelayakan, { ke: 'layak' })

  // a citizen's own wish tells nobody whether they are in the register: the officer learns it
  const wish = { ke: 'diperiksa', kode_desa: DESA, program: 'BPNT' }
  const siapa = { nama_lengkap: 'Pak Luar', tanggal_lahir: '1961-08-17' }
  const own = uuidFrom('luar ingin keluar')
  await take(regency, own, 'warga', requestKelayakan, { ...wish, siapa })
  assert.match(await look(own, 'budi'), /Bantuannya sekarang[^\]]*tidak ada/)
  await assert.rejects(propose(regency, own), nothing)
  const { rows } = await testDb.owner.query('select kode from kabar where individu_id = $1', [individu_id])
  assert.deepEqual(rows, [])
})

test('an own wish under a misspelt name: the verifikator chooses the person, who gets the letter', async () => {
  const perkara_id = uuidFrom('ingin keluar')
  const wish = { peristiwa_id: uuidFrom('kirim'), ke: 'diperiksa' as const, kode_desa: DESA, program: 'BPNT' }
  const siapa = { nama_lengkap: 'Pak Tukimin', tanggal_lahir: null }
  await actOn(regency, perkara_id, 'warga', (a) => requestKelayakan.take(a, [{ perkara_id, ...wish, siapa }]))
  const choices = await act(regency, 'budi', async (a) => {
    const [perkara] = await readPerkara(a, kelayakan, [perkara_id])
    assert.equal(perkara?.individu_id, null)
    return (await lookKelayakan(a, perkara)).choices?.['individu_id'] ?? []
  })
  const individu_id = individuOf('Pak Tukiman')
  assert.equal(choices[0]?.value, individu_id, 'the name that sounds most alike')
  await assert.rejects(propose(regency, perkara_id), { code: 'kelayakan.belum_dikenal' })
  const said = { ke: 'diusulkan_tidak_layak', individu_id, ...WELL_OFF }
  await take(regency, perkara_id, 'budi', assessKelayakan, said)
  const { rows } = await testDb.owner.query(
    "select individu_id from kabar where perkara_id = $1 and kode = 'kelayakan.diusulkan'",
    [perkara_id],
  )
  assert.deepEqual(rows, [{ individu_id }])
})

test('a call to somebody for whom nobody has a number is no attempt to reach her', async () => {
  await listCitizen(regency, (await createCitizen(regency, 'Bu Tanpa HP')).individu_id, '2026-10')
  const id = await examine(regency, 'Bu Tanpa HP', 'DTKS')
  const tanggal = await act(regency, 'sistem', async ({ now }) => dateOf(now))
  const said = {
    hasil: 'tidak_ditemukan',
    kunjungan: [{ tanggal, cara: 'telepon' }],
    bukti: 'Tidak diangkat.',
  }
  const call = () => take(regency, id, 'dewi', verifyKelayakan, said)
  await assert.rejects(call(), { fields: { 'kunjungan.0.cara': 'galat.tanpa_nomor' } })
  const phone = {
    individu_id: individuOf('Bu Tanpa HP'),
    telepon: '081200003333',
    mulai: tanggal,
    menurut: 'warga',
  }
  await sendOffice(regency, 'budi', correctIndividu, {
    ...phone,
    peristiwa_id: uuidFrom(id, 'nomor'),
    bukti: 'Kata anaknya.',
  })
  await call()
})
