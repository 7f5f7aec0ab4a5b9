import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { runHolds } from '../../src/benefits/verifikasi/hold-usulan.ts'
import { runRetraction } from '../../src/core/perkara/undo/retract-notices.ts'
import { submitKeberatan } from '../../src/oversight/keberatan/submit-keberatan.ts'
import { openCase } from '../support/browser.ts'
import { caseWeb } from '../support/citizen/case-web.ts'
import {
  createCase,
  handAtOffice,
  holderOf,
  readCase,
  step,
  verify,
  WELL_OFF,
  WORDS,
} from '../support/cases.ts'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { beginCase } from '../support/acts/first-case.ts'
import { fillForm } from '../support/acts/forms.ts'
import { createVisitedFamily } from '../support/field/visited-family.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { createPengesahanTest, dissolve, freeze } from '../support/aid/pengesahan.ts'
import { drainQueue } from '../support/operation/queue.ts'
import { act, actor, createCitizen, DESA } from '../support/regency.ts'
import { objectTo } from '../support/citizen/sanggahan.ts'
import { wordsOf } from '../support/pages/small-office.ts'
import { UNDOABLE } from '../support/acts/take-back.ts'

const { testDb, regency } = await createPengesahanTest()
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
const site = createSampleApp({ cases: caseWeb(regency.setara) })
after(() => site.close())

type Who = Parameters<typeof ask>[0]
const REASON = 'Salah baris di antrean.'
const VISITED = 'terverifikasi_lapangan'

/** Returns the code of the problem, or the status. */
async function send(who: Who, perkara_id: string, tindakan: string, input: object): Promise<string> {
  const url = `/api/v1/perkara/${perkara_id}/${tindakan}`
  const answer = await ask(who, 'POST', url, { peristiwa_id: randomUUID(), ...input })
  const { code, status } = answer.json<{ code?: string; status: string }>()
  return code ?? status
}
const takeBack = (who: Who, perkara_id: string, ke: string, more = {}) =>
  send(who, perkara_id, 'takeBackStep', { ke, sebab_ditarik: REASON, ...more })
const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status
const pageOf = async (who: Who, perkara_id: string) =>
  wordsOf(await ask(who, 'GET', `/petugas/kasus/${perkara_id}`))

let minutes = 0
function passTime(): Promise<void> {
  minutes += 1
  return testDb.setJam(`2026-11-10T10:${String(minutes).padStart(2, '0')}:00+07:00`)
}

test('the case page, the bulk page, the page of an office act and the API say beforehand how it is corrected', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Tertulis', VISITED)
  const line = /Bila keliru: tarik kembali di halaman kasusnya/
  assert.match(await pageOf('budi', perkara_id), line)
  assert.match(wordsOf(await ask('budi', 'GET', '/petugas/usulan/verifyUsulan')), line)
  const freezing = wordsOf(await ask('hendra', 'GET', '/petugas/pengesahan/freezeBatch'))
  assert.match(freezing, /Bila keliru: betulkan dengan “Bubarkan/)
  type Api = { paths: Record<string, { post: { description: string } }> }
  const { paths } = (await ask('', 'GET', '/api/openapi.json')).json<Api>()
  assert.match(paths['/api/v1/perkara/{perkara_id}/verifyUsulan']?.post.description ?? '', line)
  assert.match(
    paths['/api/v1/perkara/{perkara_id}/confirmErasure']?.post.description ?? '',
    /selamanya\. Tidak bisa/,
  )
})

test('a wrong "Layak" is taken back for the whole family on the page, and the refusal follows', async () => {
  const family = await createVisitedFamily(regency, ['Pak Truk', 'Bu Truk', 'Anak Truk'])
  const [{ perkara_id }] = family
  const url = `/petugas/kasus/${perkara_id}`
  const statuses = () => Promise.all(family.map((one) => statusOf(one.perkara_id)))
  await fillForm(app, 'budi', url, [[`${perkara_id}.langkah`, 'verifyUsulan.layak']])
  assert.match(await pageOf('budi', perkara_id), /“Layak” tidak berlaku lagi/)
  await fillForm(app, 'budi', url, [
    [`${perkara_id}.langkah`, `takeBackStep.${VISITED}`],
    [`${perkara_id}.sebab_ditarik`, REASON],
  ])
  assert.deepEqual(await statuses(), [VISITED, VISITED, VISITED])
  assert.match(await pageOf('budi', perkara_id), /Salah baris di antrean.* Verifikasi ditarik kembali/)
  assert.doesNotMatch(await pageOf('rina', perkara_id), /Salah baris/)
  assert.equal(
    await send('budi', perkara_id, 'verifyUsulan', { ke: 'usul_tidak_layak', ...WELL_OFF }),
    'usul_tidak_layak',
  )
})

test('a take-back needs a reason and the role of the step; a double click counts once', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Dua Kali', 'layak')
  assert.equal(await send('budi', perkara_id, 'takeBackStep', { ke: VISITED }), 'masukan.tidak_sah')
  assert.equal(await takeBack('rina', perkara_id, VISITED), 'perkara.tak_bisa_ditarik')
  const once = { peristiwa_id: randomUUID() }
  assert.equal(await takeBack('budi', perkara_id, VISITED, once), VISITED)
  const { urutan } = await readCase(regency, perkara_id)
  assert.equal(await takeBack('budi', perkara_id, VISITED, once), VISITED)
  assert.equal(await takeBack('budi', perkara_id, 'layak'), 'perkara.tak_bisa_ditarik')
  assert.equal((await readCase(regency, perkara_id)).urutan, urutan)
})

test('a step that the head has built on waits until he takes his own back', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Bertumpuk', 'tidak_layak')
  assert.equal(await takeBack('budi', perkara_id, VISITED), 'perkara.tak_bisa_ditarik')
  assert.equal(await takeBack('hendra', perkara_id, 'usul_tidak_layak'), 'usul_tidak_layak')
  assert.doesNotMatch(
    (await ask('hendra', 'GET', `/petugas/kasus/${perkara_id}`)).body,
    /<textarea[^>]*>Salah baris/,
  )
  assert.equal(await takeBack('budi', perkara_id, VISITED), VISITED)
})

test('on a frozen list the verifier is told to have it dissolved; then the step can be taken back', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Beku', 'layak')
  const { pengesahan_id } = await freeze(regency, 'keliru')
  assert.match(await pageOf('budi', perkara_id), /Minta kepala dinas membubarkan daftarnya dulu/)
  assert.equal(await takeBack('budi', perkara_id, VISITED), 'perkara.di_daftar')
  await dissolve(regency, pengesahan_id)
  assert.equal(await takeBack('budi', perkara_id, VISITED), VISITED)
})

test('"Layak" is taken back also after the system has passed the case on to the regent’s programme', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Daerah', 'lolos_daerah')
  assert.equal(await takeBack('budi', perkara_id, VISITED), VISITED)
})

test('taking back the head’s refusal frees the wife whom it held, and her "Layak" can still be taken back', async () => {
  const [head, wife] = await createVisitedFamily(regency, ['Pak Ditolak', 'Bu Ditahan'])
  const runJob = () => runHolds(regency.setara, actor('sistem'), { kode_kabkota: '3201' })
  await verify(regency, wife.perkara_id, 'layak')
  await verify(regency, head.perkara_id, 'usul_tidak_layak')
  await runJob()
  assert.equal(await statusOf(wife.perkara_id), VISITED)
  await takeBack('budi', head.perkara_id, VISITED)
  await runJob()
  assert.equal(await statusOf(wife.perkara_id), 'layak')
  assert.equal(await takeBack('budi', wife.perkara_id, VISITED), VISITED)
})

test('a refusal that was appealed against is left to the appeal', async () => {
  const { perkara_id: akar_id } = await createCase(regency, 'Pak Banding', 'tidak_layak', 'langsung')
  const ids = { perkara_id: randomUUID(), peristiwa_id: randomUUID(), akar_id }
  await act(regency, holderOf(akar_id), (a) =>
    submitKeberatan.take(a, [{ ...ids, ke: 'diajukan', kanal: 'web', isi: 'Bukan rumah saya.' }]),
  )
  assert.equal(await takeBack('hendra', akar_id, 'usul_tidak_layak'), 'perkara.sudah_dilanjutkan')
})

test('an ended proposal does not open again beside a newer one', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Bu Usul Lagi', 'tidak_disepakati')
  await passTime()
  const again = { peristiwa_id: randomUUID(), individu_id: warga.individu_id }
  assert.equal((await ask('rina', 'POST', '/api/v1/individu/proposePerson', again)).statusCode, 200)
  assert.equal(await takeBack('rina', perkara_id, 'daftar_awal'), 'perkara.sudah_dilanjutkan')
})

test('nor for somebody who has died since', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Mbah Wafat', 'tidak_disepakati')
  for (const [who, sumber] of [
    ['rina', 'desa'],
    ['asep', 'kunjungan'],
  ] as const) {
    const said = { individu_id: warga.individu_id, arah: 'meninggal', sumber, bukti: 'Surat kematian.' }
    await ask(who, 'POST', '/api/v1/individu/tellKematian', { peristiwa_id: randomUUID(), ...said })
  }
  assert.equal(await takeBack('rina', perkara_id, 'daftar_awal'), 'perkara.orang_berubah')
})

test('the citizen reads that a step was taken back, but neither the wrong decision nor the officer’s reason', async () => {
  const refusals = [
    ['hendra', 'tidak_layak', 'usul_tidak_layak'],
    ['rina', 'tidak_disepakati', 'daftar_awal'],
  ] as const
  for (const [who, status, before] of refusals) {
    const kasus = await handAtOffice(regency, await createCase(regency, `Bu Membaca ${who}`, status))
    assert.ok((await openCase(site, kasus)).body.includes(WORDS))
    await takeBack(who, kasus.perkara_id, before)
    const { body } = await openCase(site, kasus)
    assert.match(body, /Petugas menarik kembali langkah yang keliru/)
    assert.ok(!body.includes(WORDS) && !body.includes(REASON))
  }
})

test('a proposed refusal that the citizen never saw leaves no trace on her page', async () => {
  const kasus = await createCase(regency, 'Bu Tak Tahu', 'usul_tidak_layak')
  await takeBack('budi', kasus.perkara_id, VISITED)
  assert.doesNotMatch((await openCase(site, kasus)).body, /menarik kembali/)
})

test('a question still gets its answer after a withdrawal in between was taken back', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Ditanya', 'daftar_awal')
  await step(regency, perkara_id, 'rina', 'requestCompletion', 'perlu_dilengkapi')
  await send('rina', perkara_id, 'withdrawUsulan', {})
  await takeBack('rina', perkara_id, 'perlu_dilengkapi')
  assert.equal(await send('rina', perkara_id, 'completeUsulan', { ke: 'daftar_awal' }), 'daftar_awal')
})

test('the letter that a case team would bring is cancelled too, though the village cannot see it', async () => {
  // as for somebody with another case on the special path
  const { perkara_id } = await createCase(regency, 'Bu Tersembunyi', 'tidak_disepakati')
  await testDb.owner.query(`update kabar set pembawa = 'tim' where perkara_id = $1`, [perkara_id])
  await testDb.owner.query('delete from graphile_worker._private_jobs')
  await passTime()
  assert.equal(await takeBack('rina', perkara_id, 'daftar_awal'), 'daftar_awal')
  await drainQueue(testDb, {
    'kabar.tarik': (isi) => runRetraction(regency.setara, actor('sistem'), isi),
    'verifikasi.tahan': () => {},
  })
  const { rows } = await testDb.owner.query('select status from kabar where perkara_id = $1', [perkara_id])
  assert.deepEqual(rows, [{ status: 'batal' }])
})

test('who chose the wrong person for an objection takes it back, and chooses the right one', async () => {
  const perkara_id = randomUUID()
  await objectTo(regency, 'Nama Yang Samar', { perkara_id, alasan: 'aset' })
  const [wrong, right] = [
    await createCitizen(regency, 'Pak Salah', DESA),
    await createCitizen(regency, 'Pak Benar'),
  ]
  await send('budi', perkara_id, 'screenSanggahan', { individu_id: wrong.individu_id })
  await takeBack('budi', perkara_id, 'diajukan')
  assert.equal(
    await send('budi', perkara_id, 'screenSanggahan', { individu_id: right.individu_id }),
    'disaring',
  )
  const { rows } = await testDb.owner.query(
    'select individu_id from perkara where perkara_id = $1 union select individu_id from sanggahan where perkara_id = $1',
    [perkara_id],
  )
  assert.deepEqual(rows, [{ individu_id: right.individu_id }])
})

async function beginTwin(nama: string): Promise<string> {
  const merge = UNDOABLE.find((one) => one.step.tindakan === 'mergeUsulan')
  assert.ok(merge)
  return beginCase(regency, merge.declared.kind, merge.step, nama)
}

test('what two officers did, two take back; the second finds it on the home page', async () => {
  const perkara_id = await beginTwin('Bu Kembar')
  await send('budi', perkara_id, 'mergeUsulan', {})
  assert.equal(await send('hendra', perkara_id, 'mergeUsulan', {}), 'duplikat')
  assert.equal(await takeBack('hendra', perkara_id, 'diajukan'), 'perkara.tanpa_paraf')
  assert.equal(await send('budi', perkara_id, 'takeBackStep', { ke: 'diajukan' }), 'duplikat')
  assert.ok((await ask('hendra', 'GET', '/petugas')).body.includes(`/petugas/kasus/${perkara_id}`))
  assert.equal(await takeBack('hendra', perkara_id, 'diajukan'), 'diajukan')
})

test('initials are withdrawn by who gave them, refused by the second, and can be given again', async () => {
  const perkara_id = await beginTwin('Bu Paraf')
  await send('budi', perkara_id, 'mergeUsulan', {})
  const { body } = await clientOf(app)('hendra', 'GET', `/petugas/kasus/${perkara_id}`)
  assert.match(body, /Diajukan oleh budi[^]*Bila disetujui[^]* → /i)
  assert.equal(await send('sri', perkara_id, 'withdrawParaf', { ke: 'diajukan' }), 'perkara.paraf_tidak_ada')
  await fillForm(app, 'budi', `/petugas/kasus/${perkara_id}`, [
    [`${perkara_id}.langkah`, 'withdrawParaf.diajukan'],
  ])
  assert.equal(await send('hendra', perkara_id, 'mergeUsulan', {}), 'perkara.tanpa_paraf')
  await send('budi', perkara_id, 'mergeUsulan', {})
  assert.equal(await send('hendra', perkara_id, 'refuseParaf', { ke: 'diajukan' }), 'masukan.tidak_sah')
  await fillForm(app, 'hendra', `/petugas/kasus/${perkara_id}`, [
    [`${perkara_id}.langkah`, 'refuseParaf.diajukan'],
    [`${perkara_id}.sebab_penolakan`, 'Mereka kembar.'],
  ])
  assert.match(await pageOf('budi', perkara_id), /Diajukan oleh budi.*Mereka kembar/is)
  assert.doesNotMatch(await pageOf('rina', perkara_id), /Mereka kembar/)
  assert.equal(await send('hendra', perkara_id, 'mergeUsulan', {}), 'perkara.tanpa_paraf')
  await send('budi', perkara_id, 'mergeUsulan', {})
  assert.equal(await send('hendra', perkara_id, 'mergeUsulan', {}), 'duplikat')
})

test('a verifier withdraws a proposal that he has entered himself, and no other', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Di Loket')
  await ask('budi', 'POST', '/api/v1/individu/proposePerson', { peristiwa_id: randomUUID(), individu_id })
  const { rows } = await testDb.owner.query<{ perkara_id: string }>(
    `select perkara_id from perkara where individu_id = $1 and jenis = 'usulan'`,
    [individu_id],
  )
  const perkara_id = rows[0]?.perkara_id ?? ''
  assert.equal(await send('sri', perkara_id, 'withdrawUsulan', {}), 'perkara.bukan_pengisi')
  assert.equal(await send('budi', perkara_id, 'withdrawUsulan', {}), 'ditarik')
})

test('a step of an earlier release, which kept no due date, is taken back with a fresh one', async () => {
  const { perkara_id } = await createCase(regency, 'Bu Lama', VISITED)
  await verify(regency, perkara_id, 'layak')
  await testDb.owner.query('update peristiwa set tenggat_sebelum = null where perkara_id = $1', [perkara_id])
  await takeBack('budi', perkara_id, VISITED)
  const due = `select from perkara where perkara_id = $1 and tenggat = jam() + interval '7 days'`
  assert.equal((await testDb.owner.query(due, [perkara_id])).rowCount, 1)
})
