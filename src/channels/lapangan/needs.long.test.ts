import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { walk, wayTo } from '../../../test/support/acts/walk.ts'
import { createRecipient, examine, NOVEMBER } from '../../../test/support/aid/kelayakan.ts'
import { playMonth, send } from '../../../test/support/aid/ministry.ts'
import { askAgain, createInsured, proposeEnd, REASON, reach } from '../../../test/support/aid/pbi.ts'
import { seal } from '../../../test/support/aid/penyerahan.ts'
import { createCase, holderOf, meeting, sendOffice, step, WELL_OFF } from '../../../test/support/cases.ts'
import { recordPhone } from '../../../test/support/citizen/way-in.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import {
  createFieldClient,
  createWaitingFamily,
  giveNeeds,
  MET,
} from '../../../test/support/field/lapangan.ts'
import { textOf } from '../../../test/support/pages/visitor.ts'
import { reportDeath } from '../../../test/support/records/kematian.ts'
import { act, actor, createCitizen, createRegency, type OfficerName } from '../../../test/support/regency.ts'
import { formatText } from '../../platform/lib/words/words.ts'
import type { Need } from '../../core/form/need-question.ts'
import { findNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { readPerkara } from '../../core/perkara/perkara-store.ts'
import { readItems } from '../../core/work/read-work.ts'
import type { Work } from '../../core/work/work.ts'
import { findPertemuan } from '../../intake/usulan/pertemuan/pertemuan-store.ts'
import { usulan } from '../../intake/usulan/steps.ts'
import { recordKuota } from '../../benefits/penetapan/record-kuota.ts'
import { verifyUsulan } from '../../benefits/verifikasi/verify-usulan.ts'
import { recordMusyawarah } from '../../benefits/verifikasi/musyawarah/record-musyawarah.ts'
import { arrangeWork, unmetWork } from '../../benefits/verifikasi/pertemuan/meeting-work.ts'
import { INSTRUMEN, type Jawaban } from '../../fieldwork/kiriman/instrumen/instrumen.ts'
import { runRetraction } from '../../core/perkara/undo/retract-notices.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { ask, openPhone } = createFieldClient(regency)
const phone = await openPhone('asep')
const TODAY = '2026-11-10'
const AT_HOME = [{ tanggal: TODAY, cara: 'kunjungan' }]
const VISITED = { hasil: 'ditemui', kunjungan: AT_HOME, bukti: 'Lantai tanah.' }

/** Takes a step through the API, and returns the case's status with what it waits for, or the code of the refusal. */
async function take(who: OfficerName, perkara_id: string, tindakan: string, input: object): Promise<string> {
  const sent = { peristiwa_id: randomUUID(), ...input }
  const answer = await ask(who, 'POST', `/api/v1/perkara/${perkara_id}/${tindakan}`, sent)
  const { status, menunggu, code } = answer.json()
  return code ?? [status, menunggu].filter(Boolean).join(' ')
}

async function readStatus(perkara_id: string): Promise<string> {
  const { rows } = await testDb.owner.query('select status from perkara where perkara_id = $1', [perkara_id])
  return rows[0].status
}

async function listNotices(perkara_id: string): Promise<string[]> {
  const { rows } = await testDb.owner.query('select kode from kabar where perkara_id = $1', [perkara_id])
  return rows.map(({ kode }) => kode)
}

/** Somebody who lives alone, and whose form asked for this. */
async function createAsker(nama: string, needs: Need[], jalur: 'langsung' | 'khusus' = 'langsung') {
  const { keluarga_id, members } = await createWaitingFamily(regency, [nama], jalur)
  const { individu_id = '', perkara_id = '' } = members[0] ?? {}
  if (needs.length > 0) await giveNeeds(regency, { individu_id, needs, taraf: 'kasus', perkara_id })
  return {
    keluarga_id,
    individu_id,
    perkara_id,
    visit: (said: object = {}, who: OfficerName = 'asep') =>
      take(who, perkara_id, 'recordVerifikasiLapangan', { ...VISITED, ...said }),
    record: (cases: string[] = []) =>
      act(regency, 'budi', async (own) => (await findNeeds(own, [individu_id])).of(individu_id, cases)),
  }
}

test('a visit confirms her needs and stores how it went; of somebody without needs it stores nothing', async () => {
  const her = await createAsker('Bu Isyarat', ['isyarat', 'pendamping'])
  const said = { dibantu_oleh: 'Mbak Juru', dijawab_sendiri: true, lewat_video: true, desa_boleh_tahu: true }
  const needs = ['isyarat', 'pendamping']
  await her.visit({ ...said, akomodasi: needs, terpenuhi: ['isyarat', 'mudah'], nama_pendamping: 'Tini' })
  await (await createAsker('Bu Biasa', [])).visit({ akomodasi: [], dijawab_sendiri: true })
  const supporter = { nama: 'Tini', telepon: null, isConfirmed: true }
  assert.deepEqual(await her.record(), { needs, note: '', supporter, isShared: true, confirmedOn: TODAY })
  const { rows } = await testDb.owner.query('select distinct perkara_id from pertemuan')
  const cases = rows.map(({ perkara_id }) => perkara_id)
  const readAs = (who: 'sistem' | 'rina') =>
    act(regency, who, async (own) => [...(await findPertemuan(own, 'hasil', cases)).values()].flat())
  const month = await readAs('sistem')
  assert.deepEqual(
    month.map(({ tanggal, asked, met, helper, isSelf, isVideo }) => [
      tanggal,
      asked,
      met,
      helper,
      isSelf,
      isVideo,
    ]),
    [[TODAY, needs, ['isyarat'], 'Mbak Juru', true, true]],
  )
  assert.deepEqual(await readAs('rina'), [])
  assert.equal((await testDb.owner.query('select distinct individu_id from akomodasi')).rowCount, 1)
})

test('only her own word ends a need: neither silence nor a relative does', async () => {
  const asked: Need[] = ['isyarat', 'sendirian']
  const answers: [object, Need[]][] = [
    [{}, asked],
    [{ akomodasi: [] }, asked],
    [{ akomodasi: ['mudah'], dijawab_sendiri: false }, ['isyarat', 'mudah', 'sendirian']],
    [{ akomodasi: ['tulisan'] }, ['tulisan', 'sendirian']],
    [{ akomodasi: [], dijawab_sendiri: true }, []],
  ]
  for (const [n, [said, needs]] of answers.entries()) {
    const her = await createAsker(`Bu Kata ${'ABCDE'[n]}`, asked)
    assert.equal(await her.visit(said), 'terverifikasi_lapangan')
    assert.deepEqual((await her.record([her.perkara_id])).needs, needs)
  }
})

const read = async (who: OfficerName, url: string) => (await ask(who, 'GET', url)).body
const ARRANGED = { ke: 'diajukan', hari_janji: '2026-11-12', pukul: '09.30', tempat_janji: 'Balai RW' }
const REFUSAL = { ke: 'usul_tidak_layak', ...WELL_OFF }
const CONFIRMED = { ...REFUSAL, ke: 'tidak_layak' }
const HELD = 'usul_tidak_layak pertemuan'
const SEARCH = [{ tanggal: '2026-11-09', cara: 'kunjungan' }, ...AT_HOME]

/** When this case is due as such work; undefined when it is none. */
async function findDue(work: Work, perkara_id: string): Promise<string | undefined> {
  const items = await act(regency, work === arrangeWork ? 'budi' : 'hendra', (own) => readItems(own, work))
  return items.find(({ href }) => href?.endsWith(perkara_id))?.due?.toISOString()
}

/** What the case's page tells the holder of its ticket about the visit. */
function readTicket(perkara_id: string, pengusul: 'lain' | null = null): Promise<string> {
  return act(regency, holderOf(perkara_id), async (own) => {
    const [perkara = assert.fail()] = await readPerkara(own, usulan, [perkara_id])
    const part = await usulan.citizen?.read?.(own, perkara, { sebagai: 'pembuat', pengusul }, usulan)
    const paragraphs = part?.paragraphs?.('en', { steps: [], forms: [], bantuan: null }) ?? []
    return paragraphs
      .map(({ texts: [key = assert.fail()], strong }) => formatText('en', key, strong))
      .join(' ')
  })
}

async function meetAgain(perkara_id: string, said: object): Promise<string> {
  const sent = { peristiwa_id: randomUUID(), perkara_id, hasil: 'ditemui', kunjungan: AT_HOME, ...said }
  return (await ask('asep', 'POST', '/api/v1/kunjungan/recordPertemuan', sent)).json().code ?? 'recorded'
}

test('a signer’s visit is arranged, she is told, and a list from before still takes the visit', async () => {
  const her = await createAsker('Bu Janji', ['isyarat'])
  const { perkara_id, individu_id } = her
  const make = await phone.begin(her.keluarga_id)
  assert.equal(await findDue(arrangeWork, perkara_id), '2026-11-13T17:00:00.000Z')
  assert.equal(
    await findDue(arrangeWork, (await createAsker('Bu Besar', ['huruf_besar'])).perkara_id),
    undefined,
  )
  const readVillage = async (): Promise<unknown[]> => [
    textOf(await read('rina', `/petugas/kasus/${perkara_id}`), ' '),
    textOf(await read('rina', '/petugas/kabar'), ' '),
    JSON.parse(await read('rina', `/api/v1/perkara/${perkara_id}`)),
  ]
  const unarranged = await readVillage()
  const arrange = (said: object) => take('budi', perkara_id, 'arrangeVisit', { ...ARRANGED, ...said })
  assert.equal(await arrange({ hari_janji: '2026-11-09' }), 'masukan.tidak_sah')
  assert.equal(await arrange({ juru_bahasa: 'belum ada' }), 'diajukan')
  assert.equal(await findDue(arrangeWork, perkara_id), undefined)
  assert.match(await readTicket(perkara_id), /12 November 2026.*09.30.*Balai RW.*will look for/)
  await arrange({ juru_bahasa: 'Mbak Juru' })
  assert.match(await readTicket(perkara_id), /interpreter will be there/)
  assert.equal(await readTicket(perkara_id, 'lain'), '')
  const notices = await testDb.owner.query('select distinct kode from kabar where perkara_id = $1', [
    perkara_id,
  ])
  assert.deepEqual(notices.rows, [{ kode: 'usulan.janji' }])
  const task = (await phone.download()).tugas.find(({ tugas_id }) => tugas_id === her.keluarga_id)
  assert.match(task?.pesan.join(' ') ?? '', /^Pakai juru bahasa isyarat.*Balai RW.*Mbak Juru/)
  assert.deepEqual(task?.anggota[0]?.akomodasi, ['isyarat'])
  const page = await read('asep', `/petugas/rute/${her.keluarga_id}`)
  assert.match(
    page,
    /<\/h1><p class="arahan">Pakai juru[^]*name="anggota.0.akomodasi" value="isyarat" checked/,
  )
  assert.doesNotMatch(await read('rina', `/petugas/kasus/${perkara_id}`), /Balai RW|isyarat/)
  assert.deepEqual(await readVillage(), unarranged)
  assert.match(await read('budi', '/petugas/kabar'), /Bu Janji/)
  await take('budi', perkara_id, 'takeBackStep', { ke: 'diajukan', sebab_ditarik: 'Salah orang.' })
  assert.deepEqual(await readVillage(), unarranged)
  assert.match(await readTicket(perkara_id), /will look for/)
  const said = {
    individu_id,
    keberadaan: 'tinggal',
    akomodasi: ['isyarat'],
    terpenuhi: ['isyarat'],
    dijawab_sendiri: true,
  }
  const sent = make({ versi: INSTRUMEN.versi, jawaban: { ...MET, kebutuhan: true }, anggota: [said] })
  assert.equal((await phone.send(sent)).status, 'diterapkan')
  assert.equal(await take('budi', perkara_id, 'verifyUsulan', REFUSAL), 'usul_tidak_layak')
})

test('a ticket shows only the day of somebody who is met alone, or who hides from its holder', async () => {
  const alone = await createAsker('Bu Sendiri', ['sendirian', 'pendamping'])
  const hidden = await createAsker('Bu Rahasia', [], 'khusus')
  await giveNeeds(regency, { individu_id: hidden.individu_id, needs: ['isyarat'] })
  await seal(regency, hidden.individu_id)
  for (const { perkara_id } of [alone, hidden]) {
    assert.ok(await findDue(arrangeWork, perkara_id))
    await take('budi', perkara_id, 'arrangeVisit', { ...ARRANGED, juru_bahasa: 'Mbak Juru' })
    assert.equal(await readTicket(perkara_id), 'An officer will meet you on 12 November 2026.')
  }
  assert.match(await read('asep', `/petugas/rute/${hidden.perkara_id}`), /Pakai juru[^]*Mbak Juru/)
  const { rows } = await testDb.owner.query('select segel from pertemuan where perkara_id = $1', [
    hidden.perkara_id,
  ])
  assert.deepEqual(rows, [{ segel: 2 }])
})

test('an ordinary form’s ticket reads no hour or place once she hides', async () => {
  const { perkara_id, individu_id } = await createAsker('Bu Mengungsi', [])
  await giveNeeds(regency, { individu_id, perkara_id, needs: ['mudah'], taraf: 'tambah' })
  await seal(regency, individu_id)
  await take('budi', perkara_id, 'arrangeVisit', ARRANGED)
  assert.equal(await readTicket(perkara_id), 'An officer will meet you on 12 November 2026.')
})

test('the inbox tells the verifier to bring an interpreter, and names nobody whose case is private', async () => {
  const open = await createAsker('Bu Terbuka', ['isyarat'])
  const hidden = await createAsker('Bu Tertutup', ['isyarat'], 'khusus')
  const check = async (who: OfficerName): Promise<void> => {
    const rows = (await read(who, '/petugas/tugas')).split('<li>')
    const rowOf = (id: string): string => rows.find((row) => row.includes(id)) ?? assert.fail('no row')
    assert.doesNotMatch(rowOf(hidden.perkara_id), /Tertutup|isyarat/)
    assert.match(rowOf(open.perkara_id), /Bu Terbuka.*Pakai juru bahasa isyarat/s)
  }
  await check('budi')
  assert.partialDeepStrictEqual(await act(regency, 'budi', (own) => readItems(own, arrangeWork)), [
    { perkara_id: hidden.perkara_id, individu_id: null },
  ])
  for (const { visit } of [open, hidden]) await visit({ terpenuhi: [] })
  await check('hendra')
})

test('a visit confirms the needs of a member without a case, and an older app erases none', async () => {
  const { keluarga_id, members } = await createWaitingFamily(regency, ['Bu Induk', 'Dik Tanpa Kasus'])
  const [mother = assert.fail(), child = assert.fail()] = members
  await step(regency, child.perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  await giveNeeds(regency, { individu_id: mother.individu_id, needs: ['dibacakan'] })
  const said = {
    akomodasi: ['mudah'],
    terpenuhi: [],
    dijawab_sendiri: false,
    kesulitan_anak: 'Sulit berteman',
  }
  const anggota = members.map(({ individu_id }, n) => ({
    individu_id,
    keberadaan: 'tinggal',
    ...(n > 0 && said),
  }))
  const jawaban = { ...MET, kebutuhan: true, kesehatan: ['anak'] }
  const make = await phone.begin(keluarga_id)
  assert.equal((await phone.send(make({ versi: INSTRUMEN.versi, jawaban, anggota }))).status, 'diterapkan')
  const known = await act(regency, 'budi', (own) => findNeeds(own, [mother.individu_id, child.individu_id]))
  assert.deepEqual(
    members.map(({ individu_id }) => known.of(individu_id).needs),
    [['dibacakan'], ['mudah']],
  )
  assert.match(
    await read('budi', `/petugas/individu/${child.individu_id}?keperluan=diperiksa`),
    /Sulit berteman/,
  )
  const old = await createAsker('Bu Lama', ['isyarat'])
  assert.equal((await phone.send((await phone.begin(old.keluarga_id))())).status, 'diterapkan')
  assert.deepEqual((await old.record([old.perkara_id])).needs, ['isyarat'])
})

test('an unmet need holds a program’s refusal until a meeting meets it, and never an approval', async () => {
  const { perkara_id, visit } = await createAsker('Bu Tertahan', ['isyarat'])
  await visit({ terpenuhi: [] })
  const perkara = [{ ...REFUSAL, perkara_id, peristiwa_id: randomUUID() }]
  const [onPage] = await act(regency, 'budi', (own) => verifyUsulan.call(own, { perkara }))
  assert.equal(onPage?.masalah?.code, 'akomodasi.belum_terpenuhi')
  assert.equal(await take('budi', perkara_id, 'verifyUsulan', REFUSAL), HELD)
  const sent = { ...CONFIRMED, peristiwa_id: randomUUID(), kata: 'Kata yang terakhir.' }
  const confirm = (said: object) => take('hendra', perkara_id, 'confirmTidakLayak', said)
  for (const said of [CONFIRMED, sent, sent]) assert.equal(await confirm(said), HELD)
  assert.equal(await confirm({ ...sent, kata: 'Kata lain.' }), 'perkara.isi_lain')
  assert.deepEqual(await listNotices(perkara_id), [])
  assert.equal(await findDue(unmetWork, perkara_id), '2026-11-17T17:00:00.000Z')
  assert.match(await readTicket(perkara_id), /can’t be refused before an officer has come/)
  assert.match(
    await read('hendra', `/petugas/kasus/${perkara_id}`),
    /Belum berlaku.*Tidak terpenuhi: Bahasa isyarat/s,
  )
  assert.match(await read('asep', '/petugas/tugas'), /Temui lagi/)
  const form = `/petugas/kunjungan/recordPertemuan?perkara_id=${perkara_id}`
  assert.ok((await read('asep', `/petugas/kasus/${perkara_id}`)).includes(form))
  assert.match(
    await read('asep', form),
    /Bu Tertahan[^]*Bahasa isyarat[^]*Alasan penolakan[^]*Kata yang terakhir[^]*name="bantahan_alasan"/,
  )
  await meetAgain(perkara_id, { terpenuhi: ['isyarat'], kunjungan: [{ tanggal: TODAY, cara: 'telepon' }] })
  assert.equal(await readStatus(perkara_id), 'usul_tidak_layak')
  assert.equal(await meetAgain(perkara_id, { terpenuhi: ['isyarat'], lewat_video: true }), 'recorded')
  assert.equal(await findDue(unmetWork, perkara_id), undefined)
  assert.deepEqual(await listNotices(perkara_id), ['usulan.tidak_layak'])
  assert.equal(await confirm(sent), 'tidak_layak')
  assert.match(await read('hendra', `/petugas/kasus/${perkara_id}`), /Kata yang terakhir/)
  const approved = await createAsker('Bu Disetujui', ['isyarat'])
  await approved.visit()
  assert.equal(await take('budi', approved.perkara_id, 'verifyUsulan', { ke: 'layak' }), 'layak')
})

test('the held refusal of somebody who hides follows her meeting, and the village learns nothing', async () => {
  const { perkara_id, individu_id, visit } = await createAsker('Bu Terlindung', ['isyarat'], 'khusus')
  await seal(regency, individu_id)
  await visit()
  await take('budi', perkara_id, 'verifyUsulan', REFUSAL)
  assert.equal(await take('hendra', perkara_id, 'confirmTidakLayak', CONFIRMED), HELD)
  assert.equal((await ask('rina', 'GET', `/petugas/kasus/${perkara_id}`)).statusCode, 404)
  assert.equal(await meetAgain(perkara_id, { terpenuhi: ['isyarat'] }), 'recorded')
  assert.equal(await readStatus(perkara_id), 'tidak_layak')
})

test('a held refusal is dropped when she disputes it, and a late retry does not take it', async () => {
  const { perkara_id, visit } = await createAsker('Bu Membantah', ['isyarat'])
  await visit()
  await take('budi', perkara_id, 'verifyUsulan', REFUSAL)
  const sent = { ...CONFIRMED, peristiwa_id: randomUUID() }
  assert.equal(await take('hendra', perkara_id, 'confirmTidakLayak', sent), HELD)
  await meetAgain(perkara_id, { terpenuhi: ['isyarat'], bantahan_alasan: 'Warung itu milik kakaknya.' })
  assert.equal(await take('hendra', perkara_id, 'confirmTidakLayak', sent), 'perkara.usul_ditolak')
  assert.deepEqual([await readStatus(perkara_id), await listNotices(perkara_id)], ['usul_tidak_layak', []])
  assert.match(await read('hendra', `/petugas/kasus/${perkara_id}`), /Putuskan lagi.*milik kakaknya/s)
  assert.doesNotMatch(await read('rina', `/petugas/kasus/${perkara_id}`), /Putuskan lagi|milik kakaknya/)
})

test('a held refusal is decided again when a relative has answered for her', async () => {
  const { perkara_id, visit } = await createAsker('Bu Diwakili', ['isyarat'])
  await visit()
  await take('budi', perkara_id, 'verifyUsulan', REFUSAL)
  assert.equal(await take('hendra', perkara_id, 'confirmTidakLayak', CONFIRMED), HELD)
  await meetAgain(perkara_id, { terpenuhi: ['isyarat'], dijawab_sendiri: false })
  assert.equal(await readStatus(perkara_id), 'usul_tidak_layak')
  assert.match(
    await read('hendra', `/petugas/kasus/${perkara_id}`),
    /Putuskan lagi.*Orang lain yang menjawab/s,
  )
})

test('a held removal is not taken for an officer who has left, and the village can’t read it', async () => {
  const { individu_id } = await createRecipient(regency, 'Bu Ditinggal')
  await giveNeeds(regency, { individu_id, needs: ['isyarat'] })
  const review = await examine(regency, 'Bu Ditinggal')
  await take('budi', review, 'assessKelayakan', { ...WELL_OFF, ke: 'diusulkan_tidak_layak' })
  const held = sql`select from usul_tindakan where perkara_id = ${review}`
  const countAs = (who: OfficerName) =>
    act(regency, who, async ({ tx }) => (await held.execute(tx)).rows.length)
  assert.deepEqual([await countAs('asep'), await countAs('rina')], [1, 0])
  const term = `update penugasan set sampai = $2 where petugas_id = $1`
  await testDb.owner.query(term, [regency.petugas.budi, '2026-11-09'])
  const met = await meetAgain(review, { terpenuhi: ['isyarat'] })
  await testDb.owner.query(term, [regency.petugas.budi, null])
  assert.deepEqual([met, await readStatus(review)], ['recorded', 'diperiksa'])
  assert.match(await read('budi', `/petugas/kasus/${review}`), /Putuskan lagi.*tidak lagi bertugas/s)
})

test('the field app’s search with a call to a signer is stored, and she is still to be met', async () => {
  const { perkara_id, keluarga_id, individu_id } = await createAsker('Bu Disinkron', ['isyarat'])
  await recordPhone(regency, individu_id, '081200001200')
  await take('asep', perkara_id, 'missVisit', { ke: 'diajukan', kunjungan: SEARCH })
  const sent = (await phone.begin(keluarga_id))({
    jawaban: { hasil: 'tidak_ditemukan', cara: 'telepon', catatan: 'Tidak diangkat.' },
    anggota: [],
  })
  assert.equal((await phone.send(sent)).status, 'diterapkan')
  assert.ok(await findDue(unmetWork, perkara_id))
})

test('a call to a signer is no attempt: "not found" waits for a whole search, and is dropped when she is found', async () => {
  const search = (cara: string) => ({
    hasil: 'tidak_ditemukan',
    kunjungan: [...SEARCH, { tanggal: TODAY, cara }],
  })
  for (const [nama, again, status] of [
    ['Bu Dicari', search('tetangga'), 'tidak_layak'],
    ['Bu Ketemu', {}, 'usul_tidak_layak'],
  ] as const) {
    const { perkara_id, visit, individu_id } = await createAsker(nama, ['isyarat'])
    await recordPhone(regency, individu_id, '081200001300')
    const called = { ...search('telepon'), terpenuhi: ['isyarat'] }
    assert.equal(await visit(called), 'terverifikasi_lapangan')
    const alasan = 'tidak_ditemukan'
    assert.equal(await take('budi', perkara_id, 'verifyUsulan', { ...REFUSAL, alasan }), HELD)
    assert.equal(await take('hendra', perkara_id, 'confirmTidakLayak', { ...CONFIRMED, alasan }), HELD)
    assert.equal(await meetAgain(perkara_id, called), 'akomodasi.telepon_bukan_usaha')
    assert.equal(await meetAgain(perkara_id, { ...again, terpenuhi: ['isyarat'] }), 'recorded')
    assert.equal(await readStatus(perkara_id), status)
    if (status === 'tidak_layak') continue
    const anew = await take('hendra', perkara_id, 'confirmTidakLayak', { ...CONFIRMED, alasan })
    assert.equal(anew, 'akomodasi.telepon_bukan_usaha', 'she has been found')
  }
})

test('the village’s word that she refuses waits for a meeting, if she has let it know her need', async () => {
  const { musyawarah_id } = await sendOffice(regency, 'rina', recordMusyawarah, meeting('kebutuhan'))
  const said = { ke: 'tidak_disepakati', musyawarah_id, kata: WELL_OFF.kata }
  for (const [nama, bantahan, status] of [
    ['Bu Musyawarah', {}, 'tidak_disepakati'],
    ['Bu Bersedia', { bantahan_alasan: 'Tidak pernah ditanya.' }, 'daftar_awal'],
  ] as const) {
    const { perkara_id, warga } = await createCase(regency, nama, 'daftar_awal')
    await giveNeeds(regency, { individu_id: warga.individu_id, needs: ['isyarat'], isShared: true })
    const refuse = (alasan: string) => take('rina', perkara_id, 'decideMusyawarah', { ...said, alasan })
    const page = `/petugas/kasus/${perkara_id}`
    assert.equal(await findDue(unmetWork, perkara_id), undefined)
    assert.equal(await refuse('menolak'), 'daftar_awal pertemuan')
    assert.match(await read('rina', page), /Belum berlaku/)
    assert.ok((await read('asep', '/petugas/kunjungan')).includes(perkara_id))
    assert.match(await read('asep', page), /recordPertemuan/)
    assert.equal(await meetAgain(perkara_id, { terpenuhi: ['isyarat'], ...bantahan }), 'recorded')
    assert.deepEqual(
      [await readStatus(perkara_id), await findDue(unmetWork, perkara_id)],
      [status, undefined],
    )
    assert.doesNotMatch(await read('rina', page), /Belum berlaku|pernah ditanya/)
    if (status !== 'daftar_awal') continue
    assert.match(await read('rina', page), /Tidak dijalankan\. Teruskan usulannya/)
    assert.equal(await refuse('menolak'), 'akomodasi.perlu_kunjungan')
  }
  const { perkara_id, warga } = await createCase(regency, 'Bu Mampu', 'daftar_awal')
  await giveNeeds(regency, { individu_id: warga.individu_id, needs: ['isyarat'], isShared: true })
  assert.equal(await take('rina', perkara_id, 'decideMusyawarah', { ...said, alasan: 'mampu' }), said.ke)
  assert.equal(await findDue(unmetWork, perkara_id), undefined)
})

test('a need that the village may not know blocks none of its steps, and the office meets her instead', async () => {
  const { musyawarah_id } = await sendOffice(regency, 'rina', recordMusyawarah, meeting('kebutuhan'))
  const said = { ke: 'tidak_disepakati', musyawarah_id, kata: WELL_OFF.kata, alasan: 'menolak' }
  for (const need of ['isyarat', 'sendirian'] as const) {
    const { perkara_id, warga } = await createCase(regency, `Bu Diam ${need}`, 'daftar_awal')
    await giveNeeds(regency, {
      individu_id: warga.individu_id,
      needs: [need],
      isShared: need === 'sendirian',
    })
    assert.equal(await take('rina', perkara_id, 'decideMusyawarah', said), 'tidak_disepakati')
    assert.equal(await findDue(unmetWork, perkara_id), '2026-11-17T17:00:00.000Z')
    const page = `/petugas/kasus/${perkara_id}`
    assert.match(await read('asep', page), /tanpa tahu kebutuhannya.*recordPertemuan/s)
    await meetAgain(perkara_id, { terpenuhi: [need] })
    assert.equal(await findDue(unmetWork, perkara_id), undefined)
    assert.doesNotMatch(await read('rina', page), /kebutuhannya|pertemuan/i)
  }
})

test('an unmet need holds a removal, unless only an unchecked form names it or she has died', async () => {
  const ending = { ...WELL_OFF, ke: 'diusulkan_tidak_layak' }
  const { individu_id } = await createRecipient(regency, 'Bu Penerima')
  await giveNeeds(regency, { individu_id, needs: ['dibacakan'] })
  const review = await examine(regency, 'Bu Penerima')
  assert.equal(await take('budi', review, 'assessKelayakan', ending), 'diperiksa pertemuan')
  assert.deepEqual(await listNotices(review), [])
  assert.ok(await findDue(unmetWork, review))
  await meetAgain(review, { terpenuhi: ['dibacakan'] })
  assert.deepEqual(await listNotices(review), ['kelayakan.diusulkan'])
  await giveNeeds(regency, { individu_id, needs: ['mudah'], taraf: 'tambah' })
  await testDb.owner.query(
    `insert into diberitahu (perkara_id, urutan, ke, waktu, kode_kabkota)
     select perkara_id, urutan, status, jam() - interval '20 days', kode_kabkota from perkara where perkara_id = $1`,
    [review],
  )
  assert.equal(
    await take('hendra', review, 'confirmKelayakan', { ...ending, ke: 'disetujui' }),
    `${ending.ke} pertemuan`,
  )
  await meetAgain(review, { terpenuhi: ['mudah'] })
  assert.equal(await readStatus(review), 'disetujui')
  const other = await createRecipient(regency, 'Bu Diisikan')
  const { perkara_id } = await createAsker('Orang Asing', [])
  for (const taraf of ['kasus', 'tambah'] as const)
    await giveNeeds(regency, { individu_id: other.individu_id, needs: ['isyarat'], taraf, perkara_id })
  assert.equal(
    await take('budi', await examine(regency, 'Bu Diisikan'), 'assessKelayakan', ending),
    ending.ke,
  )
  const insured = await createInsured(regency, 'Pak Peserta')
  await giveNeeds(regency, { individu_id: insured.individu_id, needs: ['isyarat'] })
  const end = await proposeEnd(regency, insured)
  await reach(regency, end, '2026-10-20T09:00:00+07:00')
  assert.equal(
    await take('hendra', end, 'confirmPenghapusan', { ke: 'diusulkan' }),
    'penghapusan_diusulkan pertemuan',
  )
  await reportDeath(regency, insured.individu_id)
  assert.equal(await take('hendra', end, 'confirmPenghapusan', { ke: 'diusulkan' }), 'diusulkan')
})

test('a held end of insurance follows the meeting, unless she has answered meanwhile', async () => {
  for (const [nama, status] of [
    ['Pak Ditemui', 'diusulkan'],
    ['Pak Menjawab', 'penghapusan_diusulkan'],
  ] as const) {
    const insured = await createInsured(regency, nama)
    await giveNeeds(regency, { individu_id: insured.individu_id, needs: ['isyarat'] })
    const end = await proposeEnd(regency, insured)
    await reach(regency, end, '2026-10-20T09:00:00+07:00')
    await take('hendra', end, 'confirmPenghapusan', { ke: 'diusulkan' })
    assert.match(
      await read('asep', `/petugas/kunjungan/recordPertemuan?perkara_id=${end}`),
      /Alasan penolakan/,
    )
    if (status !== 'diusulkan')
      assert.equal(await take('rina', end, 'answerPbi', { kata: 'Saya masih perlu.' }), status)
    assert.equal(await meetAgain(end, { terpenuhi: ['isyarat'] }), 'recorded')
    assert.equal(await readStatus(end), status)
  }
})

test('an unmet need holds the refusal of health insurance, until a field officer has met her', async () => {
  const her = await createCitizen(regency, 'Bu Berobat')
  await giveNeeds(regency, { individu_id: her.individu_id, needs: ['isyarat'] })
  const id = await askAgain(regency, her, 'miskin')
  await take('budi', id, 'decideReaktivasi', { ...REASON, ke: 'usul_ditolak' })
  const refuse = () => take('hendra', id, 'confirmPenolakan', { ...REASON, ke: 'ditolak' })
  assert.equal(await refuse(), 'usul_ditolak pertemuan')
  assert.ok(await findDue(unmetWork, id))
  const form = `/petugas/kunjungan/recordPertemuan?perkara_id=${id}`
  assert.ok((await read('asep', '/petugas/kunjungan')).includes(form))
  assert.match(await read('asep', form), /Bu Berobat[^]*Bahasa isyarat[^]*Alamat/)
  assert.match(await read('hendra', `/petugas/kasus/${id}`), /Belum boleh ditolak/)
  assert.equal(await meetAgain(id, { terpenuhi: ['isyarat'] }), 'recorded')
  assert.equal(await readStatus(id), 'ditolak')
})

/** A man of working age, whose visit finds that he can't see. */
async function visitBlind(nama: string, more: Jawaban = {}, kesehatan = ['melihat']) {
  const his = await createAsker(nama, [])
  const { individu_id, keluarga_id } = his
  const fakta = { tanggal_lahir: '1990-01-01' }
  await act(regency, 'sistem', (own) =>
    changeIndividu(own, { individu_id, fakta, sumber: 'impor', tanggal_sumber: TODAY }),
  )
  const anggota = [{ individu_id, keberadaan: 'tinggal', sulit_melihat: 'tidak_bisa', ...more }]
  const sent = (await phone.begin(keluarga_id))({ versi: 3, jawaban: { ...MET, kesehatan }, anggota })
  assert.equal((await phone.send(sent)).status, 'diterapkan')
  const open = `select from ubahan where individu_id = $1 and pemutus_id is null`
  return { ...his, countOpen: async () => (await testDb.owner.query(open, [individu_id])).rowCount }
}

test('an approval confirms the disability and nothing else, not in a batch, and not once it is taken back', async () => {
  const ill = await visitBlind('Pak Sakit', { sakit_menahun: true, pekerjaan: 1 }, [
    'melihat',
    'sakit_menahun',
  ])
  assert.equal(await ill.countOpen(), 3)
  await take('budi', ill.perkara_id, 'verifyUsulan', { ke: 'layak' })
  assert.equal(await ill.countOpen(), 2)
  await take('budi', ill.perkara_id, 'takeBackStep', {
    ke: 'terverifikasi_lapangan',
    sebab_ditarik: 'Salah klik.',
  })
  assert.equal(await ill.countOpen(), 3)
  assert.match(await read('budi', '/petugas/usulan/verifyUsulan'), /disabilitas baru/)
  const batch = { peristiwa_id: randomUUID(), perkara: [{ perkara_id: ill.perkara_id, ke: 'layak' }] }
  assert.equal((await ask('budi', 'POST', '/api/v1/usulan/verifyUsulan', batch)).json()[0].status, 'layak')
  assert.equal(await ill.countOpen(), 3)
})

test('the blindness that a visit found and a verifier approved counts for PKH in the first month', async () => {
  const { perkara_id, individu_id, keluarga_id } = await visitBlind('Pak Netra')
  const page = textOf(await read('budi', `/petugas/kasus/${perkara_id}`), ' ')
  await take('budi', perkara_id, 'verifyUsulan', { ke: 'layak' })
  const [decision = assert.fail()] = usulan.find('determine', 'langsung', 'lolos')
  await walk(regency, usulan, perkara_id, wayTo(usulan, 'layak', decision))
  const { owner } = testDb
  await owner.query('update individu set nik_bi = sha256(individu_id::text::bytea) where individu_id = $1', [
    individu_id,
  ])
  await owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', 1, '3201')`,
    [keluarga_id],
  )
  await send(regency, 'ratna', recordKuota, {
    program: 'PKH',
    kode_kabkota: '3201',
    periode: '2026-11',
    jumlah: 5,
    dasar: 'SK 8/2026',
  })
  await playMonth(regency, NOVEMBER)
  const line = `select alasan, nomor is not null as "hasPlace" from penetapan_butir where program = 'PKH' and keluarga_id = $1`
  assert.deepEqual((await owner.query(line, [keluarga_id])).rows, [
    { alasan: 'program.masuk_kuota', hasPlace: true },
  ])
  assert.match(page, /Pak Netra: disabilitas .*melihat.*PKH.*Rp0 .*Rp2\.400\.000/s)
})

test('the village takes back its step as if no visit were arranged, and she learns that the day is off', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Urung', 'daftar_akhir')
  const query = async (text: string) => (await testDb.owner.query(text, [perkara_id])).rows
  const [{ individu_id, now }] = await query(
    'select individu_id, jam() as now from perkara where perkara_id = $1',
  )
  const passDays = (days: number) => testDb.setJam(new Date(now.getTime() + days * 86_400_000).toISOString())
  await giveNeeds(regency, { individu_id, needs: ['isyarat'] })
  await passDays(1)
  const readVillage = async (): Promise<string[]> => [
    textOf(await read('rina', `/petugas/kasus/${perkara_id}`), ' '),
    textOf(await read('rina', `/petugas/individu/${individu_id}?keperluan=diperiksa`), ' '),
  ]
  const unarranged = await readVillage()
  const readNumbers = async () =>
    (await read('rina', `/petugas/kasus/${perkara_id}`)).match(/(urutan|shown_bundle)" value="[^"]+/g)
  const numbers = (await readNumbers()) ?? assert.fail('no form')
  const { urutan } = JSON.parse(await read('rina', `/api/v1/perkara/${perkara_id}`))
  for (const text of unarranged) assert.match(text, /Bu Urung/)
  const hari_janji = new Date(now.getTime() + 9 * 86_400_000).toISOString().slice(0, 10)
  assert.equal(
    await take('budi', perkara_id, 'arrangeVisit', { ke: 'daftar_akhir', hari_janji }),
    'daftar_akhir',
  )
  assert.deepEqual(await readVillage(), unarranged)
  assert.deepEqual(await readNumbers(), numbers, 'no form counts the hidden step')

  await query(`update kabar set status = 'sampai', sampai_pada = jam() where perkara_id = $1`)
  await passDays(2)
  const back = { ke: 'daftar_awal', sebab_ditarik: 'Salah baris.', urutan }
  assert.equal(
    await take('rina', perkara_id, 'takeBackStep', { ...back, urutan: urutan - 1 }),
    'perkara.berubah',
  )
  assert.equal(await take('rina', perkara_id, 'takeBackStep', back), 'daftar_awal')
  const jobs = await query(`select payload from graphile_worker._private_jobs
    where payload::text like '%usulan.janji%' and strpos(payload::text, $1) > 0`)
  for (const { payload } of jobs) await runRetraction(regency.setara, actor('sistem'), payload)
  assert.deepEqual(await query(`select kode from kabar where perkara_id = $1 and status = 'antre'`), [
    { kode: 'kabar.ditarik' },
  ])
  assert.match(await read('budi', '/petugas/kabar'), /Bu Urung/)
  assert.doesNotMatch(await read('rina', '/petugas/kabar'), /Bu Urung/)
  assert.doesNotMatch(await readTicket(perkara_id), /will meet you/)
})
