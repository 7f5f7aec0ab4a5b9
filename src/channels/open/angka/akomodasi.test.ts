import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { step } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { readText } from '../../../../test/support/files/pdf-text.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { findHtmlFaults } from '../../../../test/support/pages/html.ts'
import { act, actor, createRegency, DESA } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { NOT_ASKED } from '../../../core/penduduk/individu.ts'
import { tickedKriteria } from '../../../core/penduduk/keluarga/keluarga.ts'
import { addPeriode, dateOf } from '../../../core/periode/wib.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { proposeIndividu, type UsulIndividu } from '../../../intake/usulan/propose-individu.ts'
import { readTablePart } from '../../../benefits/log/table-leaves.ts'
import { recordVerifikasiLapangan } from '../../../benefits/verifikasi/record-verifikasi-lapangan.ts'
import { countMonth } from '../../../measures/indikator/count-indikator.ts'
import { runIndikator } from '../../../measures/indikator/indikator-jobs.ts'
import { addIndikatorRoutes } from '../../../measures/indikator/indikator-routes.ts'
import { runAngka } from '../../../measures/published/angka/angka-jobs.ts'
import { addKajianRoutes } from '../kajian/kajian-routes.ts'
import { addAngkaRoutes } from './angka-routes.tsx'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const deps = { publik: testDb.db.publik, wilayah: loadWilayah() }
const app = createOfficeApp(
  doorsOf(regency),
  (own) => addAngkaRoutes(own, deps),
  (own) => addKajianRoutes(own, deps),
  (own) => addIndikatorRoutes(own, deps),
)
const ask = clientOf(app)
after(async () => {
  await app.close()
  await testDb.close()
})

const turnTo = (day: string) => testDb.setJam(`${day}T09:00:00+07:00`)

/** Proposals of so many new people. Those with a need are deaf. */
async function propose(group: string, count: number, change: Partial<UsulIndividu> = {}): Promise<string[]> {
  const list = Array.from({ length: count }, (_, n): UsulIndividu => {
    const fakta = {
      ...NOT_ASKED,
      nama_lengkap: `Warga ${group}`,
      nik: null,
      nama_ibu_kandung: null,
      tanggal_lahir: `${1930 + n}-08-17`,
      presisi_tanggal: 'hari' as const,
      jenis_kelamin: 'P' as const,
      telepon: null,
      alamat: null,
      kode_desa: DESA,
      disabilitas: change.needs ? ['mendengar'] : null,
    }
    return {
      perkara_id: uuidFrom(group, String(n)),
      kanal: 'web',
      jalur: 'langsung',
      jenis_usulan: 'masuk_dtks',
      sumber_usulan: 'warga',
      no_kk: null,
      kriteria: tickedKriteria([]),
      tersegel: false,
      bukti: ['surat_lain'],
      kenal: 'semua',
      pernyataan: null,
      fakta,
      ...change,
    }
  })
  const perkara = list.map(({ perkara_id }) => perkara_id)
  await act(regency, { ...actor('warga'), perkara }, (a) => proposeIndividu(a, list))
  return perkara
}

async function visit(cases: readonly string[], said: object = {}): Promise<void> {
  await act(regency, 'asep', (a) =>
    recordVerifikasiLapangan.take(
      a,
      cases.map((perkara_id) => ({
        perkara_id,
        peristiwa_id: uuidFrom(perkara_id, 'kunjungan'),
        ke: 'terverifikasi_lapangan',
        hasil: 'ditemui',
        kunjungan: [{ tanggal: dateOf(a.now), cara: 'kunjungan' }],
        bukti: 'Ditemui di rumah.',
        ...said,
      })),
    ),
  )
}

/** Each figure's exact part and whole. */
async function countExactly(periode: string): Promise<Record<string, string>> {
  const dihitung = new Date(`${addPeriode(periode, 1)}-01T09:00:00+07:00`)
  const month = { kode_kabkota: '3201', periode, dihitung, dihitung_lalu: null }
  const counted = await act(regency, 'sistem', (a) => countMonth(a, month))
  const figures = Map.groupBy(
    counted.filter(({ kode }) => kode.includes('akomodasi')),
    ({ kode }) => kode,
  )
  const sumOf = (rows: typeof counted, name: 'bagian' | 'dari') =>
    rows.reduce((sum, row) => sum + row[name], 0)
  return Object.fromEntries(
    [...figures].map(([kode, rows]) => [kode, `${sumOf(rows, 'bagian')}/${sumOf(rows, 'dari')}`]),
  )
}

async function publish(): Promise<void> {
  for (const run of [runAngka, runIndikator]) await run(regency.setara, actor('sistem'))
}

async function read(path: string, from: RegExp): Promise<string> {
  const { body } = await ask('', 'GET', path)
  assert.deepEqual(findHtmlFaults(body), [])
  return (from.exec(body)?.[0] ?? '').replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')
}
const CARD = /<div id="akomodasi">.*?<\/section>/s

const SIGNS = { needs: ['isyarat', 'sendirian'] } as const
const MET = { terpenuhi: SIGNS.needs, dijawab_sendiri: true }

await turnTo('2026-11-02')
const signers = await propose('Isyarat', 62, SIGNS)
const others = await propose('Biasa', 55)
await propose('Rahasia', 3, { ...SIGNS, jalur: 'khusus', tersegel: true })
await turnTo('2026-11-12')
await visit(signers.slice(0, 39), MET)
await visit(others.slice(0, 49))
await visit(others.slice(49, 50), { akomodasi: ['huruf_besar'], terpenuhi: ['huruf_besar'] })
await testDb.setJam('2026-11-12T09:00:01+07:00')
await visit(signers.slice(39, 41), { ...MET, terpenuhi: ['sendirian'] })
await visit(signers.slice(41, 44))
await visit(signers.slice(44, 45), { akomodasi: [], dijawab_sendiri: true })
await step(regency, signers[45] ?? '', 'warga', 'withdrawUsulan', 'ditarik')
await turnTo('2026-12-01')
await publish()

test('a need is met, unmet, not recorded or waiting, and nobody protected is counted', async () => {
  assert.deepEqual(await countExactly('2026-11'), {
    akomodasi_diminta: '63/117',
    akomodasi: '40/63',
    akomodasi_belum: '2/63',
    akomodasi_tak_tercatat: '5/63',
    akomodasi_menunggu: '16/63',
    akomodasi_10_hari: '23/63',
    akomodasi_30_hari: '0/63',
    tanpa_akomodasi_10_hari: '5/54',
    tanpa_akomodasi_30_hari: '0/54',
  })
})

test('the page, the files, the API and the study have the figures, with noise and without the kind of need', async () => {
  assert.match(
    await read('/en/angka/2026-11/3201?bagian=indikator', CARD),
    /Told of a need [4-6]\d% ±\d+ Need met ≥?\d+%.* with a need ≤?\d+%.* without a need ≤\d+%/,
  )
  for (const bahasa of ['', '/en', '/jv', '/su'])
    assert.match(
      await read(`${bahasa}/angka/2026-11/3201/indikator/akomodasi`, /<table.*?<\/table>/s),
      /0–\d+ /,
    )
  const { nilai } = (await ask('', 'GET', '/angka/indikator/3201/json')).json<{
    nilai: { nomor: number; indikator: string; kelompok: string; bagian: number | null }[]
  }>()
  const own = nilai.filter(({ nomor }) => nomor === 23)
  assert.equal(own.length, 9)
  assert.ok(own.every(({ bagian, kelompok }) => kelompok === '' && (bagian === null || bagian % 4 === 1)))
  assert.equal(own.find(({ indikator }) => indikator === 'akomodasi_belum')?.bagian, null)
  assert.deepEqual((await ask('rina', 'GET', '/api/v1/indikator?wilayah=3201')).json().nilai, nilai)
  const { rawPayload } = await ask('', 'GET', '/en/angka/kajian/2026-T4/3201/pdf')
  assert.match(readText(rawPayload).join('').replace(/\s/g, ''), /Needmet\D?\d+%.*Stillwaitingforavisit/)
  const behind = await ask('hendra', 'GET', '/petugas/indikator/akomodasi_menunggu?periode=2026-11')
  assert.equal(behind.statusCode, 200)
  assert.doesNotMatch(behind.body, /Warga Isyarat/)
})

test('people with a need are among the disabled of the funnel and of the officers’ coverage', async () => {
  const { nilai } = (await ask('', 'GET', '/angka/indikator/3201/json')).json<{
    nilai: { indikator: string; kelompok: string; dari: number }[]
  }>()
  const line = nilai.find((one) => one.indikator === 'corong_berjalan' && one.kelompok === 'disabilitas')
  assert.ok(line && line.dari >= 49, JSON.stringify(line))
  assert.match((await ask('hendra', 'GET', '/petugas/cakupan')).body, /disabilitas=ya[^>]*>62\b/)
})

test('after a rollback, the pages find no figure about needs, and the public log all', async () => {
  for (const source of [`nilai_wilayah('3201')`, `nilai_periode('2026-11', '', '{}')`]) {
    const { rows } = await act(regency, 'sistem', ({ tx }) =>
      sql.raw<{ kode: string }>(`select kode, batas, susulan from ${source}`).execute(tx),
    )
    assert.doesNotMatch(rows.map(({ kode }) => kode).join(), /akomodasi/)
  }
  const part = { nama: 'indikator_batas', periode: '2026-11', kode_kabkota: '3201' } as const
  assert.match(await readTablePart(deps.publik, part), /akomodasi/)
})

test('who was not visited is counted again in the next month, and too few have no percentage', async () => {
  await visit(signers.slice(46, 50), MET)
  await turnTo('2027-01-01')
  await visit(signers.slice(50, 51), MET)
  const { akomodasi_diminta, akomodasi, akomodasi_menunggu, akomodasi_30_hari } =
    await countExactly('2026-12')
  assert.deepEqual(
    [akomodasi_diminta, akomodasi, akomodasi_menunggu, akomodasi_30_hari],
    ['16/21', '4/16', '12/16', '12/16'],
  )
  await publish()
  assert.match(
    await read('/en/angka/2026-12/3201?bagian=indikator', CARD),
    /Need met Too few.*without a need Too few/,
  )
})

test('a month of earlier definitions says "not measured", and its file names no need', async () => {
  await testDb.owner.query(`
    delete from indikator where periode = '2026-11' and kode like '%akomodasi%';
    update indikator set definisi = 3 where periode = '2026-11'`)
  assert.match(
    await read('/en/angka/2026-11/3201?bagian=indikator', CARD),
    /^[^%]*Not measured in that month[^%]*$/,
  )
  assert.doesNotMatch((await ask('', 'GET', '/angka/indikator/3201/json?periode=2026-11')).body, /akomodasi/)
  const { rawPayload } = await ask('', 'GET', '/en/angka/kajian/2026-T4/32/pdf')
  assert.match(readText(rawPayload).join('').replace(/\s/g, ''), /November2026:Notmeasured/)
})
