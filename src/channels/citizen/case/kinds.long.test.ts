import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { actsOn, hiddenOf, openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createCase, holderOf, WELL_OFF, WORDS } from '../../../../test/support/cases.ts'
import { createRecipient, examine, propose, take } from '../../../../test/support/aid/kelayakan.ts'
import { createInsured, proposeEnd } from '../../../../test/support/aid/pbi.ts'
import { actorFor, walk, wayTo } from '../../../../test/support/acts/walk.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  type Regency,
} from '../../../../test/support/regency.ts'
import { decideKeberatan, reviewKeberatan } from '../../../oversight/keberatan/decide-keberatan.ts'
import { stopKelayakan } from '../../../benefits/kelayakan/end-kelayakan.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { answerPengaduan, examinePengaduan } from '../../../oversight/pengaduan/acts.ts'
import { pbi } from '../../../benefits/pbi/steps.ts'
import { releasePlaces } from '../../../benefits/pbi/tempat.ts'
import { submitPengaduan } from '../../../oversight/pengaduan/submit-pengaduan.ts'
import type { Step } from '../../../core/perkara/steps.ts'
import { givePin } from '../../../administration/loket/give-pin.ts'
import { objectTo } from '../../../../test/support/citizen/sanggahan.ts'
import { wordsOf } from '../../../../test/support/pages/small-office.ts'
import { askAnswer } from '../../../oversight/sanggahan/answer-sanggahan.ts'
import { sanggahan } from '../../../oversight/sanggahan/steps.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ cases: caseWeb(regency.setara) })
})
after(async () => {
  await app.close()
  await testDb.close()
})

const ISI = 'Rumah itu bukan milik saya.'

test('an appeal is shown on the page of its case; a second appeal shows the first', async () => {
  const kasus = await createCase(regency, 'Bu Sariyem', 'tidak_layak', 'langsung')
  const first = await openCase(app, kasus)
  const second = await openCase(app, kasus)
  assert.ok(actsOn(first.body).includes('submitKeberatan'))
  const sent = await first.press('submitKeberatan', { isi: ISI })
  assert.match(sent.body, /Keberatan Anda[\s\S]*Sudah sampai di petugas[\s\S]*17 November 2026/)
  assert.ok(!actsOn(sent.body).includes('submitKeberatan'))
  assert.equal((await first.press('submitKeberatan', { isi: ISI })).statusCode, 200, 'pressed twice')
  const again = await second.press('submitKeberatan', { isi: 'Saya belum setuju.' })
  assert.equal(again.statusCode, 200)
  assert.match(again.body, /Keberatan Anda[\s\S]*Sudah sampai di petugas/)
  const { rows } = await testDb.owner.query('select count(*)::int as n from keberatan where akar_id = $1', [
    kasus.perkara_id,
  ])
  assert.deepEqual(rows, [{ n: 1 }])
})

test('an appeal can be withdrawn on that page; when it is refused, the page says why, and a second one is not possible', async () => {
  const kasus = await createCase(regency, 'Pak Made', 'tidak_layak', 'langsung')
  const withdrawn = await (await openCase(app, kasus)).press('submitKeberatan', { isi: ISI })
  const reader = (await openCase(app, kasus)).reader
  const back = await reader.post('/kasus/tindakan', hiddenOf(withdrawn.body, 'withdrawKeberatan'))
  assert.ok(actsOn(back.body).includes('submitKeberatan'), 'and may be sent again')
  await (await openCase(app, kasus)).press('submitKeberatan', { isi: ISI })
  const { rows } = await testDb.owner.query(
    "select perkara_id from perkara where akar_id = $1 and status = 'diajukan'",
    [kasus.perkara_id],
  )
  const about = (what: string) => ({
    perkara_id: rows[0].perkara_id,
    peristiwa_id: uuidFrom(kasus.perkara_id, what),
  })
  await act(regency, 'sri', (a) =>
    reviewKeberatan.take(a, [{ ...about('telaah'), ke: 'ditelaah', alasan: 'tolak' }]),
  )
  await act(regency, actor('yanto', 'kepala_opd'), (a) =>
    decideKeberatan.take(a, [{ ...about('putus'), ke: 'ditolak', kata: 'Sertipikat rumah atas nama Anda.' }]),
  )
  const { body } = await openCase(app, kasus)
  assert.match(body, /Sertipikat rumah atas nama Anda/)
  assert.doesNotMatch(body, /ajukan keberatan/i)
  assert.ok(!actsOn(body).includes('submitKeberatan'))
})

test('a reader who complained sees the answer, and can ask once for a second look', async () => {
  const perkara_id = uuidFrom('pengaduan', 'suap')
  const step = (what: string) => ({ perkara_id, peristiwa_id: uuidFrom(perkara_id, what) })
  const [made] = await act(regency, holderOf(perkara_id), (a) =>
    submitPengaduan.take(a, [
      {
        ...{ ...step('adukan'), ke: 'diterima', kanal: 'web', jenis_pengaduan: 'suap' },
        ...{ kode_desa: DESA, isi: 'Diminta Rp100.000.' },
      },
    ]),
  )
  const ticket = { tiket: made?.hasil?.tiket ?? '', pin: made?.hasil?.pin ?? '' }
  await act(regency, 'tuti', (a) => examinePengaduan.take(a, [{ ...step('periksa'), ke: 'diperiksa' }]))
  await act(regency, 'tuti', (a) =>
    answerPengaduan.take(a, [{ ...step('jawab'), ke: 'dijawab', kata: 'Uangnya sudah dikembalikan.' }]),
  )
  const { body, press } = await openCase(app, ticket)
  assert.match(body, /Uangnya sudah dikembalikan/)
  assert.deepEqual(actsOn(body).slice(0, 2), ['reopenPengaduan', 'closePengaduan'])
  assert.equal((await press('reopenPengaduan', { kata: ' ' })).statusCode, 422)
  const reopened = await press('reopenPengaduan', { kata: 'Belum semua uang kembali.' })
  assert.match(reopened.body, /Sedang diperiksa/)
})

test('who lost health insurance answers, appeals or asks again on the page of the same ticket', async () => {
  const warga = await createInsured(regency, 'Bu Ratih')
  const id = await proposeEnd(regency, warga)
  const ticket = await getPin(id)
  const { body, press } = await openCase(app, ticket)
  assert.match(body, /Masih aktif, diusulkan berhenti[\s\S]*14 hari/)
  assert.match(body, new RegExp(WORDS))
  const answered = await press('answerPbi', { kata: 'Mobil itu milik tetangga.' })
  assert.match(answered.body, new RegExp(WORDS), 'the officer’s words stay')
  assert.match(answered.body, /Jawaban Anda:<\/strong> Mobil itu milik tetangga/)
  await walk(regency, pbi, id, wayTo(pbi, 'penghapusan_diusulkan', ended))
  await act(regency, 'sistem', (a) => releasePlaces(a, '3201', [warga.individu_id]))
  const after = await openCase(app, ticket)
  assert.ok(actsOn(after.body).includes('submitKeberatan'))
  assert.equal((await after.press('startReaktivasi', { bukti: 'Harus kontrol.' })).statusCode, 422)
  const again = await after.press('startReaktivasi', {
    keperluan_reaktivasi: 'kronis',
    bukti: 'Harus kontrol.',
  })
  assert.match(again.body, /Menunggu keputusan/)
  assert.ok(!actsOn(again.body).includes('startReaktivasi'))
})

test('who is insured again is not offered to ask for it', async () => {
  const id = await proposeEnd(regency, await createInsured(regency, 'Bu Dijamin'))
  await walk(regency, pbi, id, wayTo(pbi, 'penghapusan_diusulkan', ended))
  const { body } = await openCase(app, await getPin(id))
  assert.match(body, /Sudah berakhir/)
  assert.ok(!actsOn(body).includes('startReaktivasi'))
})

async function getPin(id: string): Promise<{ tiket: string; pin: string }> {
  const { rows } = await testDb.owner.query('select tiket from tiket where perkara_id = $1', [id])
  const given = await act(regency, 'rina', (a) =>
    givePin.run(a, { peristiwa_id: id, tiket: rows[0].tiket }, null),
  )
  return given ?? assert.fail()
}

test('who is objected to answers right below the reason, and reads her words as her own', async () => {
  await createCitizen(regency, 'Bu Disanggah')
  const perkara_id = uuidFrom('sanggahan', 'Bu Disanggah')
  await objectTo(regency, 'Bu Disanggah', { perkara_id, alasan: 'aset' })
  const asked = sanggahan.steps.find(({ tindakan }) => tindakan === 'askAnswer') ?? assert.fail()
  await walk(regency, sanggahan, perkara_id, wayTo(sanggahan, 'diajukan', asked))
  const [made] = await act(regency, actorFor(sanggahan, asked.peran, asked.kelas), (a) =>
    askAnswer.take(a, [{ perkara_id, peristiwa_id: uuidFrom(perkara_id, 'tanya'), ke: 'menunggu_jawaban' }]),
  )
  const { body, press } = await openCase(app, {
    tiket: made?.hasil?.tiket ?? '',
    pin: made?.hasil?.pin ?? '',
  })
  assert.match(wordsOf({ body }), /petugas yang datang\. Tulis jawaban Anda/)
  const answered = wordsOf(await press('answerSanggahan', { kata: ISI }))
  assert.match(answered, /Jawaban Anda: Rumah itu bukan milik saya/)
  assert.doesNotMatch(answered, /Penjelasan petugas/)
})

test('who may stay reads that their aid goes on, and no longer why they might have to leave', async () => {
  await createRecipient(regency, 'Bu Menang')
  const id = await examine(regency, 'Bu Menang')
  await propose(regency, id)
  const ticket = await getPin(id)
  const why = new RegExp(WELL_OFF.kata)
  const answered = await (await openCase(app, ticket)).press('answerKelayakan', { kata: ISI })
  assert.match(answered.body, why)
  assert.match(wordsOf(answered), /Jawaban Anda: Rumah itu bukan milik saya/)
  await take(regency, id, 'budi', stopKelayakan, {})
  const { body } = await openCase(app, ticket)
  assert.match(body, /Hak Anda tidak berubah/)
  assert.match(body, /id="(saya|hasil)".*<summary>Pemeriksaan ulang data Anda: Tidak ada yang berubah/s)
  assert.doesNotMatch(body, why)
  assert.doesNotMatch(body, /<h2[^>]*>Mengapa/)
})
/** A step from the status that the test needs. */
const ended = { ...pbi.steps[0], jalur: 'hapus', dari: 'nonaktif', syarat: '' } as Step

test('a refusal offers an appeal on its last day, and says on the next that the time is over', async () => {
  const kasus = await createCase(regency, 'Bu Lambat', 'tidak_layak', 'langsung')
  assert.match((await openCase(app, kasus)).body, /keberatan sampai 22 Desember 2026/)
  await testDb.setJam('2026-12-22T23:59:00+07:00')
  assert.match((await openCase(app, kasus)).body, /Anda boleh mengajukan keberatan sampai 22 Desember/)
  await testDb.setJam('2026-12-23T00:00:00+07:00')
  const { body } = await openCase(app, kasus)
  assert.match(body, /keberatan ini sudah lewat\. Ajukan usulan baru/)
  assert.doesNotMatch(body, /boleh mengajukan keberatan/)
})
