import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createCase, holderOf, readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { beginCase } from '../../../../test/support/acts/first-case.ts'
import { fillForm } from '../../../../test/support/acts/forms.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { act, createRegency, runWithout } from '../../../../test/support/regency.ts'
import { DOKUMEN_SAMPLE, recordBare, walkWithout } from '../../../../test/support/acts/without.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { addressOf, BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import { returnRujukan } from '../../../intake/rujukan/acts.ts'
import { rujukan } from '../../../intake/rujukan/steps.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)
type Who = Parameters<typeof ask>[0]

const KATA = 'Akta lahir <b>Sariyem</b> belum ada.'
const PDF = Buffer.from('%PDF-1.4 catatan Disdukcapil')

async function atDukcapil(nama: string): Promise<string> {
  await runWithout(regency, [])
  const goal = rujukan.find('returnRujukan', 'umum', 'diproses').find(({ peran }) => peran === 'luar')
  assert.ok(goal)
  const perkara_id = await beginCase(regency, rujukan, goal, nama)
  await walkWithout(regency, rujukan, perkara_id, goal)
  return perkara_id
}

async function send(who: Who, perkara_id: string, more: object = {}) {
  const body = { peristiwa_id: uuidFrom('catat', perkara_id), ...more }
  const answer = await ask(who, 'POST', `/api/v1/perkara/${perkara_id}/returnRujukan`, body)
  const { code, status } = answer.json<{ code?: string; status: string }>()
  return code ?? status
}
const prepare = (who: Who, perkara_id: string, more: object = {}) =>
  send(who, perkara_id, { kata: KATA, ...DOKUMEN_SAMPLE, ...more })
const page = async (who: Who, perkara_id: string) =>
  (await ask(who, 'GET', `/petugas/kasus/${perkara_id}`)).body
const waitsFor = async (who: Who, perkara_id: string) =>
  (await ask(who, 'GET', '/api/v1/rujukan')).body.includes(perkara_id)

test('a record waits for a verifikator, then for a head who reads it, and the history names both', async () => {
  const perkara_id = await atDukcapil('Bu Sariyem')
  // both have judged this case already
  await testDb.owner.query(
    "insert into pelaku (akar_id, petugas_id, kelas, kode_kabkota) select $1, unnest($2::uuid[]), 'lain', '3201'",
    [perkara_id, [regency.petugas.budi, regency.petugas.hendra]],
  )
  const queues = async () => [await waitsFor('budi', perkara_id), await waitsFor('hendra', perkara_id)]
  assert.deepEqual(await queues(), [true, false])
  const berkas_dokumen = await regency.setara.berkas.put(PDF, 'expires')
  for (const _ of [1, 2]) assert.equal(await prepare('budi', perkara_id, { berkas_dokumen }), 'diproses')
  assert.deepEqual(await queues(), [false, true])
  assert.match(
    (await ask('hendra', 'GET', '/petugas')).body,
    /href="\/petugas\/tugas\?jenis=rujukan&amp;status=diproses"/,
  )
  const shown = await page('hendra', perkara_id)
  assert.match(shown, /Diajukan oleh budi.*Akta lahir &lt;b>Sariyem.*470\/12\/2026/s)
  const href = `/petugas/kasus/${perkara_id}/dokumen/${uuidFrom('catat', perkara_id)}`
  assert.deepEqual((await ask('hendra', 'GET', href)).rawPayload, PDF)
  assert.doesNotMatch(await page('rina', perkara_id), /Akta lahir|470\/12/)
  assert.equal((await ask('rina', 'GET', href)).statusCode, 404)

  await fillForm(app, 'hendra', `/petugas/kasus/${perkara_id}`, [])
  assert.equal(await send('hendra', perkara_id), 'dibuka')
  assert.equal((await readCase(regency, perkara_id)).urutan, 3)
  assert.match(
    await page('sri', perkara_id),
    /Disdukcapil, dokumen 470\/12\/2026 tanggal 30 Oktober 2026\. Dicatat oleh budi dan hendra\./,
  )
  assert.deepEqual((await ask('rina', 'GET', href)).rawPayload, PDF)
  assert.equal((await ask('mimin', 'GET', href)).statusCode, 404)
})

test('what was prepared is stored encrypted, and the holder of the ticket can not read it', async () => {
  const perkara_id = await atDukcapil('Pak Karta')
  await prepare('budi', perkara_id)
  const { rows } = await testDb.owner.query('select * from usul_tindakan where perkara_id = $1', [perkara_id])
  assert.doesNotMatch(JSON.stringify(rows) + rows[0].isi_enc.toString('latin1'), /Akta|470\/12/)
  const seen = await act(regency, holderOf(perkara_id), ({ tx }) =>
    tx.selectFrom('usul_tindakan').select('usul_id').where('perkara_id', '=', perkara_id).execute(),
  )
  assert.deepEqual(seen, [])
})

test('a refused record can not be confirmed; the verifikator reads why, and prepares another', async () => {
  const perkara_id = await atDukcapil('Bu Euis')
  await prepare('budi', perkara_id)
  const second = { peristiwa_id: uuidFrom('lagi', perkara_id) }
  assert.equal(await prepare('sri', perkara_id, second), 'perkara.sudah_disiapkan')
  const refuse = `/petugas/usul_tindakan/refuseUsul?usul_id=${uuidFrom('catat', perkara_id)}`
  assert.ok((await page('hendra', perkara_id)).includes(refuse))
  await fillForm(app, 'hendra', refuse, [['sebab_penolakan', 'Nomornya keliru.']])
  assert.equal(await send('hendra', perkara_id), 'perkara.usul_ditolak')
  assert.ok(await waitsFor('budi', perkara_id))
  assert.match(await page('budi', perkara_id), /Nomornya keliru\./)
  await prepare('sri', perkara_id, second)
  assert.equal(await send('hendra', perkara_id, second), 'dibuka')
})

test('a record can not be confirmed once the case has moved on, even back to the same status', async () => {
  const perkara_id = await atDukcapil('Pak Ujang')
  await prepare('budi', perkara_id)
  const back = { perkara_id, peristiwa_id: uuidFrom('lain', perkara_id), ke: 'dibuka', kata: 'KK.' } as const
  await recordBare(regency, 'dukcapil', back.peristiwa_id, (own) => returnRujukan.take(own, [back]))
  assert.match(await page('budi', perkara_id), /kasusnya berubah sebelum catatan ini disetujui/)
  await ask('rina', 'POST', `/api/v1/perkara/${perkara_id}/sendRujukan`, { peristiwa_id: uuidFrom('kirim') })
  assert.equal(await send('hendra', perkara_id), 'perkara.catatan_usang')
  assert.deepEqual([await waitsFor('budi', perkara_id), await waitsFor('hendra', perkara_id)], [true, false])
})

test('nobody records alone, and a wrong document is refused beside its field', async () => {
  const perkara_id = await atDukcapil('Bu Imas')
  assert.equal(await prepare('hendra', perkara_id), 'perkara.belum_disiapkan')
  assert.equal(await send('budi', perkara_id, { kata: KATA }), 'masukan.tidak_sah')
  assert.equal(
    await prepare('budi', perkara_id, { tanggal_dokumen: '2026-11-11' }),
    'perkara.dokumen_mendatang',
  )
  assert.equal(await prepare('budi', perkara_id, { berkas_dokumen: 'a'.repeat(64) }), 'masukan.tidak_sah')
  await prepare('yanto.verifikator', perkara_id)
  assert.equal(await waitsFor('yanto.kepala_opd', perkara_id), false)
  assert.equal(await send('yanto.kepala_opd', perkara_id), 'perkara.orang_sama')
  await runWithout(regency, [])
  assert.equal(await send('hendra', perkara_id), 'sesi.peran_salah')
  assert.equal((await readCase(regency, perkara_id)).status, 'diproses')
})

test('the person reads who decided and by which document, in each language, and no name of an officer', async () => {
  await runWithout(regency, [])
  const kasus = await createCase(regency, 'Mak Iyah', 'menunggu_nik', 'khusus')
  await runWithout(regency)
  const url = `/api/v1/perkara/${kasus.perkara_id}/recordNik`
  const peristiwa_id = uuidFrom('nik terbit')
  await ask('sri', 'POST', url, { peristiwa_id, nik: '3201015708610001', ...DOKUMEN_SAMPLE })
  const site = createSampleApp({ cases: caseWeb(regency.setara) })
  assert.doesNotMatch((await openCase(site, kasus, '/kasus')).body, /470\/12/)
  await ask('hendra', 'POST', url, { peristiwa_id })
  for (const bahasa of BAHASA) {
    const { body } = await openCase(site, kasus, addressOf(bahasa, '/kasus'))
    assert.match(body, new RegExp(`${wordsIn(bahasa).kasus.dokumen.pihak.dukcapil}, [^<]*470/12/2026`))
    assert.doesNotMatch(body, /\b(sri|hendra)\b/)
  }
})
