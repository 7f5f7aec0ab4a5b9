import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { openBpjsFile } from '../../src/benefits/pbi/bpjs/bpjs-store.ts'
import { runAnswers } from '../../src/benefits/pbi/bpjs/record-jawaban.ts'
import { runKelahiran } from '../../src/benefits/pbi/record-kelahiran.ts'
import { requestReaktivasi } from '../../src/benefits/pbi/reaktivasi/request-reaktivasi.ts'
import { runBpjs } from '../../src/benefits/pbi/bpjs/send-bpjs.ts'
import { findInsured } from '../../src/benefits/pbi/tempat.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { readCase } from '../support/cases.ts'
import { confirmNotes } from '../support/aid/catatan-bantuan.ts'
import { createTestDatabase } from '../support/database.ts'
import { createFamily, nextNik } from '../support/aid/jawaban.ts'
import { reportAlive, reportDeath } from '../support/records/kematian.ts'
import { createMitra, createMitraApp, searchNames } from '../support/aid/mitra.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { createPasangan, mergePasangan, unmergePasangan } from '../support/records/pasangan.ts'
import { readPaymentList } from '../support/aid/payment-list.ts'
import { askAgain, createByNik, createInsured } from '../support/aid/pbi.ts'
import { act, actor, createRegency, DESA, type OfficerName, runWithout } from '../support/regency.ts'
import { findOpenBundles } from '../../src/benefits/pembayaran/catatan/open-bundles.ts'
import { endOfDate } from '../../src/core/periode/wib.ts'

// The acts that one officer takes alone and that lists, partners or BPJS would follow. The ministry is elsewhere; BPJS is here.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const keys = {
  PKH: await createMitra(regency, { program_mitra: ['PKH'] }, true),
  PBI: await createMitra(regency, { kode_mitra: 'rsud', program_mitra: ['PBI'] }, true),
}
await runWithout(regency, ['kementerian'])
const ask = createOfficeClient(regency)
const partners = createMitraApp(regency)
const BOGOR = { kode_kabkota: '3201' }
const sistem = actor('sistem')
const PAGE = '/petugas/catatan_bantuan'

const call = (who: OfficerName, path: string, input: object) =>
  ask(who, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })

async function post(who: OfficerName, path: string, input: object) {
  const answer = await call(who, path, input)
  assert.equal(answer.statusCode, 200, answer.body)
  return answer.json()
}

const read = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body
const workOf = async (who: OfficerName) =>
  (await act(regency, who, findOpenBundles)).map(({ due }) => ({ due }))
const lists = async () =>
  [await readPaymentList(ask, 'PKH'), await searchNames(partners, keys.PKH)].map(String)
const isInsured = async (id: string) =>
  (await act(regency, 'sistem', (a) => findInsured(a, '3201', [id]))).has(id)

const seen = new Set<string>()
/** The rows that go to BPJS now, each as its cells. */
async function sendRows(): Promise<string[][]> {
  await runBpjs(regency.setara, sistem, BOGOR)
  const { rows } = await testDb.owner.query<{ berkas_id: string }>(
    `select berkas_id from bpjs_berkas where arah = 'kirim'`,
  )
  const fresh = rows.find(({ berkas_id }) => !seen.has(berkas_id))
  if (!fresh) return []
  seen.add(fresh.berkas_id)
  const { isi } = await act(regency, 'hendra', (a) => openBpjsFile(a, fresh.berkas_id))
  const [, ...lines] = isi.trim().split(/\r?\n/)
  return lines.map((line) => line.replaceAll('"', '').split(','))
}

/** An administrator uploads one row of an answer. `follow` runs its job again. */
async function upload(acuan: string | undefined, status: string) {
  const berkas_id = randomUUID()
  const jawaban_bpjs = `acuan,nik,status,keterangan\n${acuan},,${status},Data berbeda`
  const { hasil } = await post('agus', 'peserta/recordBerkasBpjs', {
    ...BOGOR,
    peristiwa_id: berkas_id,
    jawaban_bpjs,
  })
  const follow = () => runAnswers(regency.setara, sistem, { ...BOGOR, berkas_id })
  await follow()
  return { hasil, follow }
}

const grant = (perkara_id: string) =>
  post('budi', `perkara/${perkara_id}/decideReaktivasi`, { ke: 'didaftarkan_bpjs' })

test('who was recorded as dead is on no list again, and replaces nobody there, by one officer’s word', async () => {
  const alone = await createFamily(regency, 'Darmo', DESA, { program: 'PKH' })
  const head = await createFamily(regency, 'Karto', DESA, { program: 'PKH', others: ['Sariyem'] })
  const whole = await lists()
  for (const { individu_id } of [alone, head]) await reportDeath(regency, individu_id)
  const bereaved = await lists()
  for (const list of bereaved) assert.match(list, /^Sariyem[^,]*$/)
  for (const { individu_id } of [alone, head]) await reportAlive(regency, individu_id)
  assert.deepEqual(await lists(), bereaved)
  assert.equal((await workOf('hendra')).length, 2)
  assert.match(
    await read('budi', `/petugas/individu/${alone.individu_id}?keperluan=dilayani`),
    /belum kembali/,
  )
  const refused = await call('hendra', 'catatan_bantuan/refuseCatatan', {
    catatan_dipilih: [uuidFrom('hidup', alone.individu_id)],
  })
  assert.equal(refused.json().code, 'catatan.perlu_dibetulkan')
  await confirmNotes(regency)
  assert.deepEqual(await lists(), whole)
})

test('a merged line returns with the second human; merging again ends the note', async () => {
  const one = await createFamily(regency, 'Ningsih', DESA, { program: 'PKH' })
  const other = await createFamily(regency, 'Ningsi', DESA, { program: 'PKH' })
  const both = await lists()
  const pasangan_id = await createPasangan(regency, one.individu_id, other.individu_id)
  await mergePasangan(regency, pasangan_id)
  const merged = await lists()
  assert.notDeepEqual(merged, both)
  await unmergePasangan(regency, pasangan_id)
  assert.deepEqual(await lists(), merged)
  await mergePasangan(regency, pasangan_id)
  assert.deepEqual(await workOf('hendra'), [])
  await unmergePasangan(regency, pasangan_id)
  await confirmNotes(regency)
  assert.deepEqual(await lists(), both)
})

test('sealing a payee pays no other member, and the head is asked afterwards without her name', async () => {
  const { individu_id } = await createFamily(regency, 'Euis', DESA, { program: 'PKH', others: ['Ujang'] })
  await post('budi', 'individu/sealIndividu', { individu_id, diminta_oleh: 'diri' })
  assert.doesNotMatch(String(await readPaymentList(ask, 'PKH')), /Ujang|Euis/)
  const page = await read('hendra', PAGE)
  assert.match(page, /melindungi seorang penerima/)
  assert.doesNotMatch(page, /Euis/)
  await confirmNotes(regency)
})

async function bear(nama_lengkap: string) {
  const { individu_id: ibu_id } = await createInsured(regency, `Ibu ${nama_lengkap}`)
  const about = { individu_id: ibu_id, bukti: 'Surat bidan.' }
  const peristiwa_id = randomUUID()
  await post('rina', 'individu/reportKelahiran', {
    ...about,
    peristiwa_id,
    nama_lengkap,
    jenis_kelamin: 'P',
    mulai: '2026-11-02',
  })
  const individu_id = uuidFrom('kelahiran', peristiwa_id)
  const follow = () => runKelahiran(regency.setara, sistem, { ...BOGOR, individu_id, ibu_id })
  await follow()
  const undo = async (who: OfficerName) => {
    await post(who, 'individu/undoPeristiwa', { ...about, peristiwa_penting_id: peristiwa_id })
    await follow()
  }
  return { individu_id, follow, undo }
}

test('a newborn goes to BPJS at once, also when renamed, and loses the insurance only by two humans', async () => {
  const baby = await bear('Bayi')
  await post('budi', 'individu/correctIndividu', {
    individu_id: baby.individu_id,
    nama_lengkap: 'Aisyah',
    menurut: 'dokumen',
    mulai: '2026-11-10',
    bukti: 'Akta.',
  })
  const [[acuan, perubahan, , nama] = []] = await sendRows()
  assert.deepEqual([perubahan, nama], ['BAYI', 'Aisyah'])
  assert.match(await read('hendra', PAGE), /Aisyah dijamin karena kelahiran/)
  await upload(acuan, 'AKTIF')
  const insured = await searchNames(partners, keys.PBI, 'rsud')
  await baby.undo('rina')
  assert.deepEqual([await sendRows(), await isInsured(baby.individu_id)], [[], true])
  assert.deepEqual(await searchNames(partners, keys.PBI, 'rsud'), insured)
  await confirmNotes(regency)
  await baby.follow()
  assert.deepEqual([(await sendRows())[0]?.[1], await isInsured(baby.individu_id)], ['HAPUS', false])
  assert.equal((await searchNames(partners, keys.PBI, 'rsud')).length, insured.length - 1)
})

test('who reported a birth undoes it alone before its row has left; another officer does not', async () => {
  const [own, others] = [await bear('Bayi Keliru'), await bear('Bayi Sehat')]
  await own.undo('rina')
  await others.undo('budi')
  assert.deepEqual(
    (await sendRows()).map(([, perubahan, , nama]) => [perubahan, nama]),
    [['BAYI', 'Bayi Sehat']],
  )
  assert.equal((await workOf('hendra')).length, 1)
  await post('hendra', 'catatan_bantuan/refuseCatatan', {
    catatan_dipilih: [uuidFrom('batal_lahir', others.individu_id)],
  })
  await others.follow()
  assert.deepEqual([await isInsured(own.individu_id), await isInsured(others.individu_id)], [false, true])
})

test('a row that BPJS refused is resent under another NIK only with the second human', async () => {
  const individu_id = await createByNik(regency, 'Paiman', nextNik())
  const perkara_id = await askAgain(regency, { individu_id })
  await grant(perkara_id)
  assert.deepEqual(await workOf('hendra'), [], 'the hospital’s officer was the second')
  await upload((await sendRows())[0]?.[0], 'GAGAL')
  const nik = nextNik()
  await post('budi', 'individu/correctIndividu', {
    individu_id,
    nik,
    menurut: 'dokumen',
    mulai: '2026-11-10',
    bukti: 'KTP.',
  })
  await post('budi', `perkara/${perkara_id}/repairPbi`, { ke: 'didaftarkan_bpjs' })
  assert.deepEqual(await sendRows(), [])
  assert.match(await read('budi', `/petugas/kasus/${perkara_id}`), /Belum masuk berkas untuk BPJS/)
  await confirmNotes(regency)
  assert.equal((await sendRows())[0]?.[2], nik)
})

test('an uploaded answer that is the opposite of what was asked waits for the second human', async () => {
  const individu_id = await createByNik(regency, 'Marni', nextNik())
  const perkara_id = await askAgain(regency, { individu_id })
  await grant(perkara_id)
  const { hasil, follow } = await upload((await sendRows())[0]?.[0], 'NONAKTIF')
  assert.deepEqual(
    [hasil.jawaban_dicatat, hasil.jawaban_menunggu, await isInsured(individu_id)],
    [0, 1, true],
  )
  assert.match(await read('hendra', PAGE), /Marni: diminta aktif/)
  await confirmNotes(regency)
  await follow()
  assert.deepEqual(
    [(await readCase(regency, perkara_id)).status, await isInsured(individu_id)],
    ['nonaktif', false],
  )
})

test('an emergency from the public form goes out at once, and stands on the head’s page until it is reviewed', async () => {
  const individu_id = await createByNik(regency, 'Wagiman', nextNik())
  const perkara_id = randomUUID()
  const asked = {
    perkara_id,
    peristiwa_id: perkara_id,
    ke: 'reaktivasi_diusulkan',
    individu_id,
    kode_desa: DESA,
    keperluan_reaktivasi: 'darurat',
    pengusul: 'diri',
    bukti: 'Di IGD.',
  } as const
  const citizen = { ...actor('warga'), perkara: [perkara_id] }
  await act(regency, citizen, (a) => requestReaktivasi.take(a, [asked]))
  await grant(perkara_id)
  assert.equal((await sendRows())[0]?.[1], 'AKTIFKAN')
  assert.deepEqual(await workOf('hendra'), [{ due: endOfDate('2026-11-13') }])
  await testDb.setJam('2026-11-14T09:00:00+07:00')
  assert.match(await read('hendra', PAGE), /mengaktifkan lagi jaminan Wagiman/)
  await confirmNotes(regency)
  assert.deepEqual(await workOf('hendra'), [])
})
