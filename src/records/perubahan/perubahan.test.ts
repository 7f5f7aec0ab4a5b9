import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase, readCase, sendOffice, WORDS } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  type OfficerName,
} from '../../../test/support/regency.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { joinKeluarga } from '../individu/keluarga/change-keluarga.ts'
import { correctIndividu } from '../individu/correct-individu.ts'
import { sealIndividu } from '../individu/protection/seal-individu.ts'
import { decideKeberatan, reviewKeberatan } from '../../oversight/keberatan/decide-keberatan.ts'
import { submitKeberatan } from '../../oversight/keberatan/submit-keberatan.ts'
import { followPhone, PHONE_JOB } from '../../core/kabar/follow-phone.ts'
import { saveTarget, senderIndex } from '../../core/kabar/sms-target.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { NOT_ASKED, nomorSementara } from '../../core/penduduk/individu.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { confirmPerubahan, tracePerubahan } from './acts.ts'
import { openWish } from './details.ts'
import { lookPerubahan } from './look-perubahan.ts'
import { checkPerubahan, settlePerubahan } from './settle-perubahan.ts'
import { perubahan } from './steps.ts'
import { type Koreksi, requestPerubahan, startPerubahan, submitPerubahan } from './submit-perubahan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

/** A citizen at the form: as createCitizen makes people, born on 17 August 1961. */
function ask(nama_lengkap: string, wish: Partial<Koreksi>, tanggal_lahir = '1961-08-17'): Promise<string> {
  const perkara_id = uuidFrom('perubahan', nama_lengkap, wish.kolom ?? '')
  const who: Actor = { ...actor('warga'), perkara: [perkara_id] }
  const fakta = {
    ...NOT_ASKED,
    ...{ nama_lengkap, tanggal_lahir, presisi_tanggal: 'hari' as const, kode_desa: DESA },
    ...{ nik: null, nama_ibu_kandung: null, jenis_kelamin: null, telepon: null, alamat: null },
  }
  const said = { kolom: 'telepon', benar: '', salah: '', bukti: '', kanal: 'web', pengusul: 'diri' } as const
  return act(regency, who, async (a) => {
    const receipts = await requestPerubahan(a, [{ ...said, ...wish, perkara_id, fakta }])
    assert.match(receipts[0]?.pin ?? '', /^\d{6}$/)
    return perkara_id
  })
}

const SURE = { menurut: 'warga', bukti: 'Datang sendiri ke kantor desa.' } as const
const step = (perkara_id: string, what: string) => ({ perkara_id, peristiwa_id: uuidFrom(perkara_id, what) })
const check = (who: OfficerName, id: string, more: { nilai?: string; individu_id?: string } = {}) =>
  act(regency, who, (a) => checkPerubahan.take(a, [{ ...step(id, who), ke: 'diubah', ...SURE, ...more }]))
const faktaOf = (individu_id: string) => act(regency, 'budi', (a) => findFakta(a, individu_id))
const kabarOf = async (individu_id: string) =>
  (
    await testDb.owner.query<{ kode: string }>(
      'select kode from kabar where individu_id = $1 order by created_at',
      [individu_id],
    )
  ).rows.map(({ kode }) => kode)

test('a small difference is settled in the village, and the person is told', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
  const id = await ask('Bu Sariyem', { kolom: 'telepon', benar: '0812 3456 7890' })
  await act(regency, 'rina', (a) => settlePerubahan.take(a, [{ ...step(id, 'ubah'), ke: 'diubah', ...SURE }]))
  assert.equal((await faktaOf(individu_id)).telepon, '0812 3456 7890')
  assert.deepEqual(await kabarOf(individu_id), ['perubahan.diubah'])
  const { hasil } = await act(regency, 'rina', (a) => openWish(a, id))
  assert.equal(hasil, '0812 3456 7890', 'the person reads what it says now')
})

test('notices by SMS follow the person to the new number, but not somebody who may hide from whoever told it', async () => {
  const newNumber = async (nama: string, individu_id: string) => {
    await act(regency, 'rina', (a) =>
      saveTarget(a, [{ individu_id, kode_kabkota: '3201', nomor: '6281111111111' }]),
    )
    const id = await ask(nama, { kolom: 'telepon', benar: '0822-2222-2222' })
    await act(regency, 'rina', (a) =>
      settlePerubahan.take(a, [{ ...step(id, 'ganti'), ke: 'diubah', ...SURE }]),
    )
    return findTarget(individu_id)
  }
  const findTarget = async (individu_id: string) => {
    const jobs = await testDb.owner.query<{ payload: unknown }>(
      'delete from graphile_worker._private_jobs where key = $1 returning payload',
      [`${PHONE_JOB} ${individu_id}`],
    )
    assert.equal(jobs.rows.length, 1)
    await followPhone(regency.setara, actor('sistem'), jobs.rows[0]?.payload)
    const { rows } = await testDb.owner.query<{ pengirim_bi: Buffer }>(
      'select pengirim_bi from sms_tujuan where individu_id = $1 and berhenti is null',
      [individu_id],
    )
    return rows[0]?.pengirim_bi
  }
  const { individu_id } = await createCitizen(regency, 'Pak Rahmat')
  const changed = senderIndex(regency.setara.keystore, '6282222222222')
  assert.deepEqual(await newNumber('Pak Rahmat', individu_id), changed)
  const lost = { peristiwa_id: uuidFrom('hilang'), individu_id, mulai: '2026-11-10', kosongkan: ['telepon'] }
  await sendOffice(regency, 'rina', correctIndividu, { ...lost, ...SURE })
  assert.equal(await findTarget(individu_id), undefined, 'without a number they are letters')
  const { warga } = await createCase(regency, 'Bu Wartini', 'diajukan', 'khusus')
  assert.equal(await newNumber('Bu Wartini', warga.individu_id), undefined)
})

test('a date of birth goes to the Dinas Sosial, which may store what the document says; a value can be cleared', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Karto')
  const id = await ask(
    'Pak Karto',
    { kolom: 'tanggal_lahir', benar: '1958-03-02', salah: '17-08-1961' },
    '1958-03-02',
  )
  const settle = act(regency, 'rina', (a) =>
    settlePerubahan.take(a, [{ ...step(id, 'desa'), ke: 'diubah', ...SURE }]),
  )
  await assert.rejects(settle, { code: 'perkara.langkah_salah' })
  await check('budi', id, { nilai: '3-2-1958' })
  assert.equal((await faktaOf(individu_id)).tanggal_lahir, '1958-02-03')
  const empty = await ask('Pak Karto', { kolom: 'jenis_kelamin' }, '1958-02-03')
  await check('budi', empty)
  assert.equal((await faktaOf(individu_id)).jenis_kelamin, null)
})

test('the village corrects the spelling of a name, and can’t make it another name', async () => {
  const { individu_id } = await createCitizen(regency, 'Muhamad Yusuf')
  const id = await ask('Mohammad Yusuf', {
    kolom: 'nama_lengkap',
    benar: 'Mohammad Yusuf',
    salah: 'Muhamad Yusuf',
  })
  const settle = (nilai?: string) =>
    act(regency, 'rina', (a) =>
      settlePerubahan.take(a, [{ ...step(id, 'ubah'), ke: 'diubah', ...SURE, ...(nilai && { nilai }) }]),
    )
  await assert.rejects(settle('Mohammad Yunus'), { code: 'perubahan.bukan_kecil' })
  await settle()
  assert.equal((await faktaOf(individu_id)).nama_lengkap, 'Mohammad Yusuf')
})

test('who is not found gets the same receipt: the Dinas Sosial chooses the person from a list, the village reads nothing', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Rukmini')
  const id = await ask('Bu Rukmana', { kolom: 'pekerjaan', benar: 'petani' })
  const look = (who: OfficerName) =>
    act(regency, who, async (a) => {
      const [perkara] = await readPerkara(a, perubahan, [id])
      return perkara && lookPerubahan(a, perkara, loadWilayah())
    })
  assert.equal(await look('rina'), undefined)
  const choices = (await look('budi'))?.choices?.['individu_id'] ?? []
  assert.ok(
    choices.some(({ value }) => value === individu_id),
    'born on the same day',
  )
  await assert.rejects(check('budi', id), { code: 'masukan.tidak_sah' })
  await check('budi', id, { individu_id })
  assert.equal((await faktaOf(individu_id)).pekerjaan, 9)
})

test('the village reads what an outsider asks to correct, and none of his words', async () => {
  await createCitizen(regency, 'Bu Tetangga')
  const told = { pengusul: 'lain', bukti: 'Kata saya, Darso.' } as const
  const look = (who: OfficerName, id: string) =>
    act(regency, who, async (a) => {
      const [perkara] = await readPerkara(a, perubahan, [id])
      return JSON.stringify((perkara && (await lookPerubahan(a, perkara, loadWilayah()))) ?? null)
    })
  const fact = await ask('Bu Tetangga', { ...told, kolom: 'pekerjaan', benar: 'petani' })
  assert.match(await look('rina', fact), /^(?!.*Darso).*petani/)
  assert.match(await look('budi', fact), /Darso/)
  const report = await ask('Bu Tetangga', { ...told, kolom: 'lainnya', benar: 'Saya Darso, tetangganya.' })
  assert.equal(await look('rina', report), 'null')
})

test('a protected person’s request is not shown in the village', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Kartini')
  const sealed = { peristiwa_id: uuidFrom('segel'), individu_id, diminta_oleh: 'diri' }
  await sendOffice(regency, 'budi', sealIndividu, sealed)
  const id = await ask('Bu Kartini', { kolom: 'telepon', benar: '0812' })
  const { rows } = await testDb.owner.query('select jalur from perkara where perkara_id = $1', [id])
  assert.deepEqual(rows, [{ jalur: 'khusus' }])
})

test('a refusal needs two officers; a granted appeal makes the fact what the person asked for', async () => {
  const { individu_id } = await createCitizen(regency, 'Pak Made')
  const id = await ask('Pak Made', { kolom: 'status_kawin', benar: 'cerai mati' })
  const refuse = { ...step(id, 'tolak'), ke: 'usul_ditolak' as const, kata: WORDS }
  await act(regency, 'budi', (a) => checkPerubahan.take(a, [refuse]))
  assert.deepEqual(await kabarOf(individu_id), [], 'one officer alone tells nobody a refusal')
  await act(regency, 'hendra', (a) =>
    confirmPerubahan.take(a, [{ ...step(id, 'tegas'), ke: 'ditolak', kata: WORDS }]),
  )
  assert.deepEqual(await kabarOf(individu_id), ['perubahan.ditolak'])
  const keberatan_id = uuidFrom(id, 'keberatan')
  await act(regency, { ...actor('warga'), perkara: [id] }, (a) =>
    submitKeberatan.take(a, [
      {
        ...step(keberatan_id, 'kirim'),
        ke: 'diajukan',
        akar_id: id,
        kanal: 'web',
        isi: 'Suami saya sudah meninggal.',
      },
    ]),
  )
  await act(regency, 'sri', (a) =>
    reviewKeberatan.take(a, [{ ...step(keberatan_id, 'telaah'), ke: 'ditelaah', alasan: 'kabul' }]),
  )
  await act(regency, actor('yanto', 'kepala_opd'), (a) =>
    decideKeberatan.take(a, [{ ...step(keberatan_id, 'putus'), ke: 'dikabulkan', kata: WORDS }]),
  )
  assert.equal((await readCase(regency, id)).status, 'diubah')
  assert.equal((await faktaOf(individu_id)).status_kawin, 4)
})

test('the village office writes down what somebody says at the counter; sent twice, it is one case with one ticket', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Tumini')
  const said = {
    peristiwa_id: uuidFrom('loket'),
    individu_id,
    kanal: 'kertas',
    kolom: 'alamat',
    benar: 'RT 2 RW 5',
  }
  const first = await sendOffice(regency, 'rina', startPerubahan, said)
  assert.deepEqual(await sendOffice(regency, 'rina', startPerubahan, said), first)
  const id = uuidFrom('perkara', said.peristiwa_id)
  await act(regency, 'rina', (a) => settlePerubahan.take(a, [{ ...step(id, 'ubah'), ke: 'diubah', ...SURE }]))
  assert.equal((await faktaOf(individu_id)).alamat, 'RT 2 RW 5')
})

test('a family is corrected only once the register has changed, and the person reads the register, not the officer', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Lasmi')
  const id = await ask('Bu Lasmi', { kolom: 'keluarga', benar: 'Anak saya belum tercatat.' })
  const words = { nilai: 'Sudah beres.' }
  const phone = { peristiwa_id: uuidFrom('lasmi'), individu_id, mulai: '2026-11-10', telepon: '081200001111' }
  await sendOffice(regency, 'budi', correctIndividu, { ...phone, ...SURE })
  await assert.rejects(check('budi', id, words), { code: 'perubahan.belum_berubah' })
  const child = await createCitizen(regency, 'Dodi')
  await sendOffice(regency, 'budi', joinKeluarga, {
    peristiwa_id: uuidFrom('dodi'),
    individu_id: child.individu_id,
    nomor_anggota: nomorSementara(individu_id),
    hubungan_keluarga: 4,
    mulai: '2026-11-10',
    bukti: 'KK',
  })
  await check('budi', id, words)
  const { hasil } = await act(regency, 'budi', (a) => openWish(a, id))
  assert.equal(hasil, 'Anggota keluarga: Bu Lasmi (kepala keluarga), Dodi (anak)')
})

const answer = (id: string) =>
  act(regency, 'budi', (a) => tracePerubahan.take(a, [{ ...step(id, 'jawab'), ke: 'dijawab', kata: WORDS }]))

async function winKeberatan(id: string): Promise<void> {
  const keberatan_id = uuidFrom(id, 'keberatan')
  const said = { ke: 'diajukan', akar_id: id, kanal: 'web', isi: 'Tetap belum.' } as const
  await act(regency, { ...actor('warga'), perkara: [id] }, (a) =>
    submitKeberatan.take(a, [{ ...step(keberatan_id, 'kirim'), ...said }]),
  )
  await act(regency, 'sri', (a) =>
    reviewKeberatan.take(a, [{ ...step(keberatan_id, 'telaah'), ke: 'ditelaah', alasan: 'kabul' }]),
  )
  await act(regency, actor('yanto', 'kepala_opd'), (a) =>
    decideKeberatan.take(a, [{ ...step(keberatan_id, 'putus'), ke: 'dikabulkan', kata: WORDS }]),
  )
}

test('an appeal against an answer that changed nothing has the matter examined again', async () => {
  await createCitizen(regency, 'Pak Sukri')
  const id = await ask('Pak Sukri', { kolom: 'pembayaran', benar: 'Belum cair.' })
  await answer(id)
  await winKeberatan(id)
  assert.equal((await readCase(regency, id)).status, 'diperiksa')
})

/** A request on the branch that an earlier release chose. */
async function askOn(jalur: 'langsung' | 'khusus', kolom: Koreksi['kolom']) {
  const nama_lengkap = `Bu Lama ${jalur} ${kolom}`
  const { individu_id } = await createCitizen(regency, nama_lengkap)
  const id = uuidFrom('perubahan', nama_lengkap)
  const who = { individu_id, nama_lengkap, tanggal_lahir: null, kode_desa: DESA }
  await act(regency, { ...actor('warga'), perkara: [id] }, (a) =>
    submitPerubahan.take(a, [{ ...step(id, 'kirim'), ke: 'diajukan', kanal: 'web', jalur, kolom, ...who }]),
  )
  return { id, individu_id }
}

for (const jalur of ['langsung', 'khusus'] as const) {
  test(`an earlier release's request about the family can be answered and appealed on the branch ${jalur}`, async () => {
    const { id, individu_id } = await askOn(jalur, 'keluarga')
    await assert.rejects(check('budi', id, { nilai: 'Sudah beres.' }), { code: 'perubahan.belum_berubah' })
    await answer(id)
    assert.deepEqual(await kabarOf(individu_id), ['perubahan.kabar'])
    await winKeberatan(id)
    assert.equal((await readCase(regency, id)).status, 'diperiksa')
  })

  test(`one about anything else is granted once the register has changed, on the branch ${jalur}`, async () => {
    const { id, individu_id } = await askOn(jalur, 'lainnya')
    const phone = { peristiwa_id: uuidFrom(id, 'telepon'), mulai: '2026-11-10', telepon: '081200002222' }
    await sendOffice(regency, 'budi', correctIndividu, { ...phone, individu_id, ...SURE })
    await check('budi', id, { nilai: 'Sudah beres.' })
    assert.equal((await readCase(regency, id)).status, 'diubah')
  })

  test(`a fact on the branch ${jalur} is never closed by a mere answer`, async () => {
    const { id } = await askOn(jalur, 'tanggal_lahir')
    await assert.rejects(answer(id), { code: 'perkara.langkah_salah' })
  })
}

test('a correction is due 72 hours after the request, also over a weekend and when it changes desks', async () => {
  await testDb.setJam('2026-11-13T10:00:00+07:00')
  await createCitizen(regency, 'Bu Tuminah')
  const id = await ask('Bu Tuminah', { kolom: 'telepon', benar: '0812 3456 7000' })
  await testDb.setJam('2026-11-15T10:00:00+07:00')
  await act(regency, 'rina', (a) => settlePerubahan.take(a, [{ ...step(id, 'teruskan'), ke: 'diperiksa' }]))
  await act(regency, 'budi', (a) =>
    checkPerubahan.take(a, [{ ...step(id, 'tolak'), ke: 'usul_ditolak', kata: WORDS }]),
  )
  const { rows } = await testDb.owner.query('select status, tenggat from perkara where perkara_id = $1', [id])
  assert.deepEqual(rows, [{ status: 'usul_ditolak', tenggat: new Date('2026-11-16T10:00:00+07:00') }])
})
