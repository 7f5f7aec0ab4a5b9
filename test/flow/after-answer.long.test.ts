import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sendDecisions } from '../support/citizen/office-letters.ts'
import { kelayakan } from '../../src/benefits/kelayakan/steps.ts'
import { recordJawabanBpjs } from '../../src/benefits/pbi/bpjs/record-jawaban.ts'
import { pbi } from '../../src/benefits/pbi/steps.ts'
import { readLedger } from '../../src/benefits/pbi/tempat.ts'
import { runSend } from '../../src/benefits/pengesahan/pengesahan-jobs.ts'
import { findSurat } from '../../src/administration/surat/surat.ts'
import { handTiket } from '../../src/core/perkara/citizen/tiket.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { openCase } from '../support/browser.ts'
import { createCase, readCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { fillForm } from '../support/acts/forms.ts'
import { beginCase } from '../support/acts/first-case.ts'
import { createAnswerDesk, createFamily } from '../support/aid/jawaban.ts'
import { createAddition, payFor, step } from '../support/aid/pbi.ts'
import { act, actor, createRegency, DESA, type OfficerName, runWithout } from '../support/regency.ts'
import { createOfficeApp, doorsOf } from '../support/office-client.ts'
import { openOffice } from '../support/pages/small-office.ts'
import { walk, wayTo } from '../support/acts/walk.ts'
import { createWholeApp } from '../support/whole-app.ts'
import { DOKUMEN_SAMPLE, findFree } from '../support/acts/without.ts'
import { confirmNotes } from '../support/aid/catatan-bantuan.ts'
import { readText } from '../support/files/pdf-text.ts'

// What follows a recorded answer of the ministry: the ledger, appeals, a taking back, and a ministry that joins.
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await payFor(regency, 10)
const [buruh, tani, nelayan] = [
  await endorsePbi('Buruh'),
  await endorsePbi('Tani'),
  await endorsePbi('Nelayan'),
]
const wati = await createCase(regency, 'Bu Wati', 'dikirim', 'langsung')
const yati = await createCase(regency, 'Bu Yati', 'layak', 'langsung')
const hidden = await createCase(regency, 'Bu Sunyi', 'dikirim', 'khusus')
const removal = await endorseRemoval('Bu Wiwin')
await runWithout(regency)
const desk = createAnswerDesk(regency)
const { ask } = desk
const { app } = createWholeApp({ testDb, setara: regency.setara })
after(async () => {
  await app.close()
  await testDb.close()
})

const WITHDRAWN = /Keputusan yang Anda lawan salah kami catat dan sudah ditarik/
/** In so small a village each stop looks like a wave. */
const WAVE = { jumlah_berhenti: 1, penegasan_jawaban: 'Sudah dilihat di SIKS-NG.' }
const plain = (body: string) => body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status

async function findOne(text: string, ...values: unknown[]): Promise<string> {
  const { rows } = await testDb.owner.query<{ id: string }>(text, values)
  return rows[0]?.id ?? assert.fail(text)
}

async function endorsePbi(nama: string): Promise<string> {
  const perkara_id = await createAddition(regency, nama)
  const [goal] = pbi.find('determine', 'tambah', 'disahkan')
  assert.ok(goal)
  await walk(regency, pbi, perkara_id, wayTo(pbi, 'diusulkan', goal))
  return perkara_id
}

async function endorseRemoval(nama: string): Promise<string> {
  const [goal] = kelayakan.find('determine', 'lain', 'disahkan')
  assert.ok(goal)
  const perkara_id = await beginCase(regency, kelayakan, goal, nama)
  await walk(regency, kelayakan, perkara_id, wayTo(kelayakan, 'diperiksa', goal))
  return perkara_id
}

let sent = 0
const newId = () => uuidFrom('kirim', String((sent += 1)))

async function post(who: OfficerName, path: string, input: object): Promise<string> {
  const body = { peristiwa_id: newId(), ...input }
  const answer = await ask(who, 'POST', `/api/v1/${path}`, body)
  assert.equal(answer.statusCode, 200, answer.body)
  return body.peristiwa_id
}

/** Budi prepares the step of an outside party on one case, and Hendra confirms it. */
async function recordStep(perkara_id: string, tindakan: string, input: object): Promise<void> {
  const path = `perkara/${perkara_id}/${tindakan}`
  await post('hendra', path, { peristiwa_id: await post('budi', path, { ...input, ...DOKUMEN_SAMPLE }) })
}

const tickets = new Map<string, { tiket: string; pin: string }>(
  [wati, yati].map((one) => [one.perkara_id, one]),
)

/** The page of a case, opened with a ticket as its letter has it. */
async function open(perkara_id: string) {
  if (!tickets.has(perkara_id)) {
    const kiriman_id = await findOne(
      'select coalesce((select kiriman_id from tiket where perkara_id = $1 limit 1), $1) as id',
      perkara_id,
    )
    const [receipt] = await act(regency, 'sistem', (a) =>
      handTiket(a, [{ perkara_id, kiriman_id, sebagai: 'subjek', kode_kabkota: '3201' }]),
    )
    tickets.set(perkara_id, { tiket: receipt?.tiket ?? '', pin: receipt?.pin ?? '' })
  }
  return openCase(app, tickets.get(perkara_id) ?? assert.fail())
}
const read = async (perkara_id: string) => plain((await open(perkara_id)).body)

async function contest(perkara_id: string): Promise<string> {
  await (await open(perkara_id)).press('submitKeberatan', { isi: 'Kami tidak punya penghasilan tetap.' })
  return findOne('select perkara_id as id from keberatan where akar_id = $1', perkara_id)
}

async function forward(keberatan: string): Promise<void> {
  const reviewer = await findFree(regency, keberatan, 'verifikator', 'penelaah')
  await post(reviewer, `perkara/${keberatan}/reviewKeberatan`, { ke: 'ditelaah', alasan: 'kabul' })
  await recordStep(keberatan, 'forwardKeberatan', { ke: 'diteruskan' })
}

async function endKeberatan(keberatan: string, ke: 'dikabulkan' | 'ditolak'): Promise<void> {
  await forward(keberatan)
  await recordStep(keberatan, 'answerKeberatan', { ke, kata: 'Sudah kami periksa.' })
}

/** Types and records the ministry's answer about the person of a case. Returns the answer. */
async function answerCase(perkara_id: string, program: string, isi: string): Promise<string> {
  const who = await findOne('select individu_id as id from perkara where perkara_id = $1', perkara_id)
  const jawaban_id = await desk.type(who, program, isi)
  await desk.record(jawaban_id, isi === 'berhenti' ? WAVE : {})
  return jawaban_id
}

/** The ministry stops somebody. Returns the answer and the case that it opens. */
async function stop(individu_id: string, program: string) {
  const jawaban_id = await desk.type(individu_id, program, 'berhenti', { kata_kementerian: 'Desil 7' })
  await desk.record(jawaban_id, WAVE)
  const perkara_id = await findOne(
    'select perkara_id as id from kelayakan where individu_id = $1',
    individu_id,
  )
  return { jawaban_id, perkara_id }
}

const stopPkh = async (nama: string) =>
  stop((await createFamily(regency, nama, DESA, { program: 'PKH' })).individu_id, 'PKH')

/** Somebody on BPJS's own list. */
async function insure(nama: string): Promise<string> {
  const { individu_id, nik } = await createFamily(regency, nama, DESA)
  const list = { kode_kabkota: '3201', tanggal: '2026-10-01', peserta_bpjs: `nik\n${nik}\n` }
  await post('budi', 'peserta/recordPeserta', list)
  await confirmNotes(regency)
  return individu_id
}
async function countInsured(): Promise<number> {
  const [ledger] = await act(regency, 'sistem', readLedger)
  return ledger ? ledger.aktif + ledger.di_luar : 0
}
const INSURED = /Jaminan kesehatan Menerima/

test('a range of deciles in a typed answer is stored, and the family reads it as a range', async () => {
  const { individu_id, keluarga_id } = await createFamily(regency, 'Bu Rentang', DESA, { program: 'PKH' })
  const typed = { kata_kementerian: 'Desil tinggi', desil_jawaban: 6, desil_sampai: 10 }
  await desk.record(await desk.type(individu_id, 'PKH', 'berhenti', typed), WAVE)
  const range = `select desil || '-' || desil_sampai as id from desil where keluarga_id = $1`
  assert.equal(await findOne(range, keluarga_id), '6-10')
  const perkara_id = await findOne(
    'select perkara_id as id from kelayakan where individu_id = $1',
    individu_id,
  )
  assert.match(await read(perkara_id), /Peringkat kesejahteraan keluarga Anda: 6-10 dari 10/)
})

test('whose health insurance the ministry stops leaves the ledger, is told, can appeal and be insured again', async () => {
  const individu_id = await insure('Mbah Karso')
  assert.equal(await countInsured(), 1)
  const { perkara_id } = await stop(individu_id, 'PBI')
  assert.equal(await countInsured(), 0)
  const printed = readText(await sendDecisions(regency)).find(
    (sheet) => sheet.includes('Karso') && sheet.includes('PIN'),
  )
  assert.match(printed ?? '', /Desil\s*7/)
  const letters = (await act(regency, 'rina', findSurat)).filter((one) => one.nama_lengkap === 'Mbah Karso')
  assert.deepEqual(
    letters.map(({ kode }) => kode),
    ['kelayakan.dihentikan'],
  )
  const page = await read(perkara_id)
  assert.match(page, /Dihentikan Kementerian Sosial.*Desa mungkin tahu PIN ini/)
  assert.match(page, /Perlu berobat\? Minta aktif lagi/)
  assert.doesNotMatch(page, INSURED)
  await contest(perkara_id)
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  const again = newId()
  const asked = { individu_id, keperluan_reaktivasi: 'darurat', bukti: 'Surat RSUD 445/12/2026.' }
  await post('rina', `perkara/${again}/startReaktivasi`, { ...asked, ke: 'reaktivasi_diusulkan' })
  await post('sri', `perkara/${again}/decideReaktivasi`, { ke: 'didaftarkan_bpjs' })
  assert.doesNotMatch(await read(perkara_id), INSURED)
  await recordStep(again, 'deliverBpjs', { ke: 'didaftarkan_bpjs' })
  await recordStep(again, 'recordJawabanBpjs', { ke: 'aktif' })
  assert.equal(await countInsured(), 1)
  assert.match(await read(perkara_id), INSURED, 'also on the day of the stop')
  assert.doesNotMatch(await read(perkara_id), /Minta aktif lagi/)
})

test('the place in the ledger comes back when the stop is taken back, or the ministry lists them again', async () => {
  const [one, other] = [await insure('Mbah Darmi'), await insure('Mbah Parto')]
  const before = await countInsured()
  const [wrong, real] = [await stop(one, 'PBI'), await stop(other, 'PBI')]
  assert.equal(await countInsured(), before - 2)
  assert.equal(await desk.takeBack(wrong.jawaban_id), null)
  const listed = await answerCase(real.perkara_id, 'PBI', 'menerima')
  assert.equal(await countInsured(), before)
  for (const { perkara_id } of [wrong, real]) assert.match(await read(perkara_id), INSURED)
  assert.equal(await desk.takeBack(listed), null)
  assert.equal(await countInsured(), before - 1)
})

test('an appeal against a recorded refusal of health insurance goes to its end', async () => {
  await answerCase(buruh, 'PBI', 'ditolak')
  assert.match(await read(buruh), /alasannya tidak tampil/, 'the village has seen this PIN')
  await testDb.owner.query("update tiket set lewat = 'langsung' where perkara_id = $1", [buruh])
  assert.match(await read(buruh), /Kementerian Sosial tidak menyebut alasannya/)
  await endKeberatan(await contest(buruh), 'dikabulkan')
  assert.match(await read(buruh), /Kementerian Sosial mengabulkannya/)
  assert.equal(await statusOf(buruh), 'disahkan')
  await answerCase(buruh, 'PBI', 'menerima')
  assert.equal(await statusOf(buruh), 'ditetapkan')
})

test('an appeal outlives the answer that is taken back, and its page says that the decision is gone', async () => {
  const stopped = await stopPkh('Bu Painem')
  const refusal = async (perkara_id: string, program: string) => ({
    perkara_id,
    jawaban_id: await answerCase(perkara_id, program, 'ditolak'),
  })
  const cases = [
    [stopped, 'ditolak', 'dibatalkan'],
    [await refusal(wati.perkara_id, 'DTKS'), 'dikabulkan', 'dikirim'],
    [await refusal(tani, 'PBI'), 'dikabulkan', 'disahkan'],
  ] as const
  for (const [{ perkara_id, jawaban_id }, end, status] of cases) {
    const keberatan = await contest(perkara_id)
    assert.doesNotMatch(await read(perkara_id), WITHDRAWN)
    assert.equal(await desk.takeBack(jawaban_id), null)
    assert.match(await read(perkara_id), WITHDRAWN)
    await endKeberatan(keberatan, end)
    assert.deepEqual([await statusOf(keberatan), await statusOf(perkara_id)], [end, status])
    assert.match(await read(perkara_id), WITHDRAWN)
    assert.doesNotMatch(await read(perkara_id), /PTUN|dibuka lagi/)
  }
})

test('the village sees neither the stop of somebody of the special path, nor its letter or appeal', async () => {
  await answerCase(hidden.perkara_id, 'PKH', 'menerima')
  const { perkara_id } = await stop(hidden.warga.individu_id, 'PKH')
  assert.match(await read(perkara_id), /Dihentikan Kementerian Sosial/)
  const keberatan = await contest(perkara_id)
  const sees = async (who: OfficerName, id: string) =>
    (await ask(who, 'GET', `/petugas/kasus/${id}`)).statusCode === 200
  assert.ok(await sees('rina', (await stopPkh('Bu Terang')).perkara_id))
  for (const who of ['rina', 'darma'] as const)
    assert.deepEqual([await sees(who, perkara_id), await sees(who, keberatan)], [false, false], who)
  assert.ok((await act(regency, 'rina', findSurat)).every(({ nama_lengkap }) => nama_lengkap !== 'Bu Sunyi'))
  assert.ok(await sees('hendra', perkara_id))
  await endKeberatan(keberatan, 'dikabulkan')
  assert.match(await read(perkara_id), /Bantuan belum jalan lagi/)
})

test('one form reviews an appeal and records its letter, so that only the head has it next', async (t) => {
  const office = createOfficeApp(doorsOf(regency))
  t.after(() => office.close())
  const id = await contest((await stopPkh('Bu Sekali')).perkara_id)
  const path = `/api/v1/perkara/${id}/reviewKeberatan`
  const review = { alasan: 'kabul', nomor_penerusan: '460/17' }
  for (const wrong of [{}, { tanggal_penerusan: '2099-01-01' }]) {
    const { body } = await ask('sri', 'POST', path, { peristiwa_id: newId(), ...review, ...wrong })
    assert.match(body, /tanggal_penerusan/)
    assert.equal(await statusOf(id), 'diajukan')
  }
  const typed = { ...review, langkah: 'reviewKeberatan.ditelaah', tanggal_penerusan: '2026-11-01' }
  await fillForm(
    office,
    'sri',
    `/petugas/kasus/${id}`,
    Object.entries(typed).map(([name, value]) => [`${id}.${name}`, value]),
  )
  for (const who of ['sri', 'budi', 'hendra'] as const) {
    const { body } = await ask(who, 'GET', '/petugas/tugas?jenis=keberatan&status=ditelaah')
    assert.equal(body.includes(id), who === 'hendra', who)
  }
  const peristiwa_id = await findOne('select usul_id as id from usul_tindakan where perkara_id = $1', id)
  await post('hendra', `perkara/${id}/forwardKeberatan`, { peristiwa_id })
  assert.equal(await statusOf(id), 'diteruskan')
})

test('a ministry that joins finds the appeals under way in its queue, and what it grants takes effect', async () => {
  await answerCase(nelayan, 'PBI', 'ditolak')
  await answerCase(removal, 'BPNT', 'berhenti')
  const [sentOn, prepared] = [(await stopPkh('Bu Euis')).perkara_id, (await stopPkh('Bu Nunung')).perkara_id]
  const appeals = [
    await contest(sentOn),
    await contest(prepared),
    await contest(nelayan),
    await contest(removal),
  ] as const
  await forward(appeals[0])
  await forward(appeals[2])
  await forward(appeals[3])
  await post('sri', `perkara/${appeals[1]}/reviewKeberatan`, { ke: 'ditelaah', alasan: 'kabul' })
  const path = `perkara/${appeals[1]}/forwardKeberatan`
  const peristiwa_id = await post('budi', path, { ke: 'diteruskan', ...DOKUMEN_SAMPLE })
  await runWithout(regency, [])

  assert.ok((await ask('hendra', 'POST', `/api/v1/${path}`, { peristiwa_id })).statusCode >= 400)
  const granted = { ke: 'dikabulkan', kata: 'Kami kabulkan.' }
  const early = await ask('joko', 'POST', `/api/v1/perkara/${appeals[1]}/decideKeberatan`, {
    peristiwa_id: newId(),
    ...granted,
  })
  assert.match(early.body, /belum_ditelaah/, 'the regency’s advice is no review by the ministry')
  const queues = ['diteruskan', 'ditelaah'].map((status) =>
    ask('ratna', 'GET', `/petugas/tugas?jenis=keberatan&status=${status}`),
  )
  const queued = (await Promise.all(queues)).map(({ body }) => body).join()
  for (const keberatan of appeals) {
    await post('ratna', `perkara/${keberatan}/reviewKeberatan`, { ke: 'ditelaah', alasan: 'kabul' })
    await post('joko', `perkara/${keberatan}/decideKeberatan`, granted)
  }
  for (const perkara_id of [sentOn, prepared, removal])
    assert.match(await read(perkara_id), /Dipulihkan.*Dikabulkan/)
  assert.equal(await statusOf(nelayan), 'disahkan')
  for (const keberatan of appeals) assert.ok(queued.includes(keberatan))
})

test('an addition that held no place when the ministry joined is in the ledger once BPJS confirms it', async () => {
  const before = await countInsured()
  const [goal] = pbi.find('recordJawabanBpjs', 'tambah', 'didaftarkan_bpjs')
  assert.ok(goal)
  await walk(regency, pbi, nelayan, wayTo(pbi, 'disahkan', goal))
  await act(regency, 'sistem', (a) => recordJawabanBpjs.take(a, [{ ...step(nelayan), ke: 'aktif' }]))
  assert.equal(await countInsured(), before + 1)
})

test('a ministry that joins gets the list that waited for a hand-over, and an unconfirmed answer decides nothing', async () => {
  await runWithout(regency)
  const { endorse } = await openOffice(regency, '2026-11-10')
  const pengesahan_id = (await endorse('usulan')).split('/').at(-1)
  assert.match(await read(yati.perkara_id), /Daftar belum dikirim/)
  const jawaban_id = await desk.type(yati.warga.individu_id, 'DTKS', 'ditolak')
  const peristiwa_id = await post('budi', 'jawaban/recordJawaban', { jawaban_id, ...DOKUMEN_SAMPLE })
  await runWithout(regency, [])

  const late = await ask('hendra', 'POST', '/api/v1/jawaban/recordJawaban', { peristiwa_id })
  assert.match(late.body, /pihak_hadir/)
  await desk.work()
  await runSend(regency.setara, actor('sistem'), { kode_kabkota: '3201', pengesahan_id })
  assert.match(await read(yati.perkara_id), /Dikirim ke Kementerian Sosial/)
  assert.equal(await statusOf(yati.perkara_id), 'dikirim')
})
