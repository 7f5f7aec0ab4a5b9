// Ordinary calls about money that one release took and the next refused, or answered with other amounts.
import { randomUUID } from 'node:crypto'
import { parse } from 'csv-parse/sync'
import { termsOf } from '../support/aid/anggaran.ts'
import { IZIN } from '../support/aid/mitra.ts'
import { getPerson } from './people.ts'
import { readPayments } from './read-stored.ts'
import { call, callAct, KABKOTA, type Site } from './site.ts'

const LIST = `/mitra/penerima/daftar.csv?program=PKH&periode=2026-11&wilayah=${KABKOTA}`

/** An inspectorate reads a list before the post does, and neither has said whether it pays. The post's report has a day left at 1970. */
export async function payAfterInspection(site: Site): Promise<void> {
  for (const kode_mitra of ['inspektorat', 'pos']) {
    const izin = {
      ...IZIN,
      peristiwa_id: randomUUID(),
      kode_mitra,
      nama_mitra: kode_mitra,
      program_mitra: ['PKH'],
    }
    await callAct(site, kode_mitra, 'pusdatin', 'mitra/recordMitra', izin)
    const { hasil } = await callAct(site, kode_mitra, 'joko', 'mitra/recordMitra', izin)
    site.tokens[kode_mitra] = hasil?.['kunci_mitra'] ?? ''
  }
  const payees = await takeOrders(site, 'inspektorat')
  await takeOrders(site, 'pos')
  const rows = [site.hari, '1970-01-01', site.hari].map(
    (tanggal, at) => `${payees[at]?.nik},PKH,2026-11,dibayar,${tanggal},${payees[at]?.jumlah_tahap},pos\n`,
  )
  const file = `nik,program,periode,keadaan,tanggal,jumlah,lewat\n${rows.join('')}`
  await call(site, 'report with 1970', 'pos', '/mitra/pembayaran', file)
  await readPayments(site, 'report with 1970', 'PKH')
}

type Order = Record<'nik' | 'jumlah_tahap', string>

/** Records how much a partner's list tells it to pay each payee. */
async function takeOrders(site: Site, who: string): Promise<Order[]> {
  const { bytes } = await call(site, 'inspected list', who, LIST)
  const listed: Order[] = parse(bytes, { bom: true, columns: true })
  const orders = listed.filter(({ nik }) => nik !== '').toSorted((a, b) => a.nik.localeCompare(b.nik))
  site.recording?.set(`ordered from ${who}`, [
    'read',
    ...orders.map((one) => `${one.nik} Rp${one.jumlah_tahap}`),
  ])
  return orders
}

/** Cash is handed to the nth person and the next on one day. The round is opened, and the cash typed in, two days later. */
export async function typeCashLate(site: Site, n: number): Promise<void> {
  const take = (who: string, tindakan: string, input: object) =>
    callAct(site, 'late cash', who, `anggaran/${tindakan}`, input)
  const takeByTwo = async (tindakan: string, input: object) => {
    const peristiwa_id = randomUUID()
    for (const who of ['verifikator', 'kepala']) await take(who, tindakan, { ...input, peristiwa_id })
  }
  const people = [await getPerson(site, n), await getPerson(site, n + 1)].map((one) => one.individu_id)
  const [anggaran_id, handed] = [randomUUID(), '2026-12-01']
  const terms = { ...termsOf(2026), bulan_pertama: 12, jumlah_tahap: 1 }
  await take('verifikator', 'createAnggaran', { ...terms, peristiwa_id: anggaran_id })
  await take('verifikator', 'addPenerima', { anggaran_id, calon_dipilih: people })
  const { hasil } = await take('verifikator', 'freezeKeputusan', { anggaran_id })
  const decree = { draf_id: hasil?.['draf_id'], nomor_sk: 'SK 7/2026', tanggal_sk: handed }
  await takeByTwo('recordKeputusan', { anggaran_id, ...decree })
  await takeByTwo('openTahap', { anggaran_id, nomor_tahap: 1 })
  await call(site, 'late cash', 'verifikator', '/api/v1/anggaran/recordTunai', {
    peristiwa_id: randomUUID(),
    anggaran_id,
    periode: '2026-12',
    tanggal_serah: handed,
    penerima_tunai: people.map((tercantum_id) => ({ tercantum_id, hasil_tunai: 'diserahkan' })),
  })
  await readPayments(site, 'late cash', `D${KABKOTA}`)
}
