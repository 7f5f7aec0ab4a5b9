import { randomUUID } from 'node:crypto'
import { parse } from 'csv-parse/sync'
import { IZIN, messageOf, searchOf } from '../support/aid/mitra.ts'
import { readMarks } from './read-stored.ts'
import { call, callAct, KABKOTA, send, type Site } from './site.ts'

/** A bank gets its key, searches, takes a list and reports a payment. */
export async function callAsPartner(site: Site): Promise<void> {
  const izin = { ...IZIN, peristiwa_id: randomUUID() }
  await site.runCommand([
    'petugas',
    'tambah',
    'Joko',
    '--peran',
    'pusdatin',
    '--wilayah',
    'nasional',
    '--dasar',
    'SK 9/2026',
  ])
  site.tokens['joko'] = (await site.runCommand(['petugas', 'token', 'Joko'])).stdout.trim()
  await callAct(site, 'partner', 'pusdatin', 'mitra/recordMitra', izin)
  const { hasil } = await callAct(site, 'partner', 'joko', 'mitra/recordMitra', izin)
  site.tokens['bank'] = hasil?.['kunci_mitra'] ?? ''
  await call(site, 'partner', '', '/.well-known/jwks.json')
  const list = (form: string) =>
    `/mitra/penerima/daftar.${form}?program=BPNT&periode=2026-11&wilayah=${KABKOTA}`
  for (const path of [
    '/mitra/izin',
    '/mitra/penerima?sejak=2026-11-01T00:00:00Z',
    list('xlsx'),
    list('parquet'),
  ])
    await call(site, 'partner', 'bank', path)
  const { bytes } = await call(site, 'partner', 'bank', list('csv'))
  const [nik = ''] =
    String(bytes)
      .match(/\b\d{16}\b/g)
      ?.toSorted() ?? []
  await search(site, nik)
  for (const jumlah of ['banyak', '200000']) {
    const file = `nik,program,periode,keadaan,tanggal,jumlah,lewat\n${nik},BPNT,2026-11,dibayar,2026-12-01,${jumlah},bank\n`
    await call(site, `paid ${jumlah}`, 'bank', '/mitra/pembayaran', file)
  }
}

/** What the bank is told of somebody now. */
export async function searchNik(site: Site, label: string, nik: string): Promise<void> {
  const criteria = { query_type: 'idtype-value', query: { type: 'NIK', value: nik } }
  await call(site, label, 'bank', '/registry/sync/search', messageOf('search', searchOf(criteria)))
}

/** The bank's list of a month, as CSV. */
export async function takeList(site: Site, label: string, periode: string): Promise<void> {
  await call(site, label, 'bank', listOf(periode))
}

function listOf(periode: string): string {
  return `/mitra/penerima/daftar.csv?program=BPNT&periode=${periode}&wilayah=${KABKOTA}`
}

const BANK_REMARKS = ['', 'Berhasil setelah gagal 1x', 'tidak ada kendala']

/** The bank reports three payments of its list as its own system writes them: with a balance, remarks and a name cut short. */
export async function reportUntidily(site: Site, periode: string): Promise<void> {
  const { bytes } = await send(site, 'bank', listOf(periode))
  const listed: Record<'nik' | 'nama_lengkap' | 'jumlah', string>[] = parse(bytes, {
    bom: true,
    columns: true,
  })
  const rows = listed
    .filter(({ nama_lengkap, jumlah }) => jumlah !== '' && /^\w+ \w{5,}$/.test(nama_lengkap))
    .toSorted((a, b) => b.nik.localeCompare(a.nik))
    .slice(0, BANK_REMARKS.length)
    .map(({ nik, nama_lengkap, jumlah }, at) => {
      const nama = at === 0 ? nama_lengkap.replace(/(?<= \w{3})\w+/, '') : nama_lengkap
      return `${nik},${nama.toUpperCase()},BPNT,${periode},dibayar,${site.hari},${jumlah},${(at + 1) * 15_000},${BANK_REMARKS[at]}\n`
    })
  const file = `nik,nama,program,periode,keadaan,tanggal,jumlah,saldo,keterangan\n${rows.join('')}`
  await call(site, 'untidy report', 'bank', '/mitra/pembayaran', file)
  await readMarks(site, 'untidy report')
}

async function search(site: Site, nik: string): Promise<void> {
  const path = '/registry/sync/search'
  const byNik = { query_type: 'idtype-value', query: { type: 'NIK', value: nik } }
  const expression = { collection: 'Group', query: { program: 'BPNT', location: KABKOTA } }
  const searches = {
    'by NIK': byNik,
    members: { response_entity: 'Member', query_type: 'predicate', query: 'person.age >= 0' },
    groups: {
      response_entity: 'Group',
      query_type: 'expression',
      query: { type: 'ns:org:QueryType:expression', value: { expression } },
    },
    'wrong query': { query_type: 'predicate', query: 'person.warna >' },
  }
  for (const [label, criteria] of Object.entries(searches))
    await call(site, label, 'bank', path, messageOf('search', searchOf(criteria)))
  for (const locale of ['en', 'id', 'id-ID', 'ind']) {
    const search_request = [
      { reference_id: '1', timestamp: new Date().toISOString(), search_criteria: byNik, locale },
    ]
    await call(site, `locale ${locale}`, 'bank', path, messageOf('search', { search_request }))
  }
  const message = messageOf('search', searchOf(byNik))
  await call(site, 'no key', '', path, message)
  for (const label of ['first message', 'same message']) await call(site, label, 'bank', path, message)
  const txnstatus_request = {
    reference_id: '2',
    txn_type: 'search',
    attribute_type: 'transaction_id',
    attribute_value: message.message.transaction_id,
  }
  await call(
    site,
    'status',
    'bank',
    '/registry/sync/txn/status',
    messageOf('txn-status', { txnstatus_request }),
  )
}
