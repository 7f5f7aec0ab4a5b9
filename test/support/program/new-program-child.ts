// Plays a month with the programmes of its own folder and prints what came out. Started by test/flow/new-program.long.test.ts.
import { lookPenetapan } from '../../../src/benefits/penetapan/look-penetapan.ts'
import { runAngka } from '../../../src/measures/published/angka/angka-jobs.ts'
import { runPreview } from '../../../src/benefits/penetapan/preview/preview-month.ts'
import { openCase } from '../browser.ts'
import { caseWeb } from '../citizen/case-web.ts'
import { createCase, handAtOffice } from '../cases.ts'
import { createSampleApp } from '../citizen/citizen-app.ts'
import { createTestDatabase } from '../database.ts'
import { decideMonth, prepareMonth, writeLists } from '../aid/ministry.ts'
import { createOfficeClient } from '../office-client.ts'
import { act, actor, createCitizen, createRegency, listCitizen } from '../regency.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'

const NOVEMBER = { periode: '2026-11', benih: 'padi menguning', dasar: 'Kepmensos 1/2026', kuota: 10 }
/** Two can be served: the poorest gets a place, the other one none. The third family has no elder. */
const BORN = { 'Mbah Karto': '1950-02-01', 'Mbah Sumi': '1948-02-01', 'Bu Lastri': '1990-02-01' }
const DESIL = { 'Mbah Karto': 1, 'Mbah Sumi': 9 }
/** Others who are served: fewer than ten would stand in no statistics. */
const OTHERS = 11

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createSampleApp({ cases: caseWeb(regency.setara), publik: testDb.db.publik })
const cases = []
for (const [nama, lahir] of Object.entries(BORN)) {
  cases.push({ nama, ...(await handAtOffice(regency, await createCase(regency, nama, 'lolos'))) })
  await testDb.owner.query('update individu set tanggal_lahir = $1 where individu_id = $2', [
    lahir,
    uuidFrom('individu', nama),
  ])
}
for (const [nama, desil] of Object.entries(DESIL))
  await testDb.owner.query(
    `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota) values ($1, 'DTSEN', '1', '2026-10-01', $2, '3201')`,
    [uuidFrom('keluarga', nama), desil],
  )
for (let n = 0; n < OTHERS; n += 1)
  await listCitizen(regency, (await createCitizen(regency, `Lansia ${n}`)).individu_id, '2026-10')
await testDb.owner.query("update individu set tanggal_lahir = '1940-02-01' where nama_lengkap like 'Lansia%'")
await prepareMonth(regency, NOVEMBER)
await runPreview(regency.setara, actor('sistem'), { periode: NOVEMBER.periode, kode_kabkota: '3201' })
const [preview] = (await act(regency, 'lestari', lookPenetapan)).sections
await decideMonth(regency, NOVEMBER)
await writeLists(regency)
const { rows: lines } = await testDb.owner.query<{ individu_id: string; alasan: string }>(
  "select individu_id, alasan from penetapan_butir where program = 'BERAS'",
)
const pages: Record<string, string> = {}
for (const kasus of cases) {
  const { body } = await openCase(app, kasus, '/en/kasus')
  pages[kasus.nama] = body.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ')
}
const ask = createOfficeClient(regency)
const office = await ask('ratna', 'GET', '/petugas/program')
const kuota = await ask('ratna', 'GET', '/petugas/kuota')
const berkas_id = uuidFrom('daftar')
const asked = {
  peristiwa_id: berkas_id,
  program: 'BERAS',
  periode: NOVEMBER.periode,
  isi_daftar: 'semua',
  bentuk: 'csv',
}
await ask('agus', 'POST', '/api/v1/penerima/takePenerima', asked)
const list = await ask('agus', 'GET', `/petugas/penerima/${berkas_id}/daftar.csv`)
await testDb.setJam('2026-12-01T00:10:00+07:00')
await runAngka(regency.setara, actor('sistem'))
const angka = await app.inject(`/angka/${NOVEMBER.periode}/3201?bagian=bulan`)
const nameOf = new Map(cases.map(({ nama, warga }) => [warga.individu_id, nama]))
console.log(
  JSON.stringify({
    preview: preview?.rows,
    lines: Object.fromEntries(
      lines.flatMap(({ individu_id, alasan }) => {
        const nama = nameOf.get(individu_id)
        return nama === undefined ? [] : [[nama, alasan]]
      }),
    ),
    pages,
    office: office.body.includes('Beras untuk lansia'),
    kuota: /Beras untuk lansia<\/td>\s*<td[^>]*>([^<]*)/.exec(kuota.body)?.[1],
    list: list.body.split('\n').filter((line) => line.includes('BERAS')).length,
    angka: angka.body.includes('Beras untuk lansia'),
  }),
)
await app.close()
await testDb.close()
