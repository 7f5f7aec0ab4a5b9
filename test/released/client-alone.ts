import { randomUUID } from 'node:crypto'
import { IZIN } from '../support/aid/mitra.ts'
import { proposeRemarked, REMARKED, REMARKED_PROPOSALS } from './client-imports.ts'
import { searchNik, takeList } from './client-partner.ts'
import { FIRST_PROPOSED, proposeVerified, RECIPIENTS } from './fill-alone.ts'
import { answerByFile, answerByHand, handOver } from './outside-parties.ts'
import { createPerson, getPerson } from './people.ts'
import { readStored } from './read-stored.ts'
import { call, callAct, KABKOTA, lookUp, type Site } from './site.ts'
import { bukti } from './take-move.ts'

const PERIODE = '2026-12'

/** A month of a regency on its own: hand-over, the ministry's answer, changes, the list and its payments. */
export async function callAlone(site: Site): Promise<void> {
  for (const jenis of ['usulan', 'keberatan', 'pbi'])
    await call(site, 'list', 'verifikator', `/api/v1/${jenis}`)
  const izin = { ...IZIN, peristiwa_id: randomUUID() }
  await callAct(site, 'partner', 'verifikator', 'mitra/recordMitra', izin)
  const { hasil } = await callAct(site, 'partner', 'kepala', 'mitra/recordMitra', izin)
  site.tokens['bank'] = hasil?.['kunci_mitra'] ?? ''
  await takeList(site, 'last month', '2026-11')
  await proposeVerified(site, RECIPIENTS, 2)
  await proposeRemarked(site)
  await handOver(site)
  await readStored(site, 'remarks', REMARKED, REMARKED_PROPOSALS)
  for (const program of ['DTKS', 'BPNT']) await answerByFile(site, program, [createPerson(RECIPIENTS)])
  await answerByHand(site, 'BPNT', (await getPerson(site, 1)).individu_id, 'berhenti')
  await noteAid(site, RECIPIENTS + 2)
  await callAct(site, 'move', 'verifikator', 'individu/moveIndividu', {
    individu_id: (await getPerson(site, 2)).individu_id,
    kode_desa: '3201011002',
    sekeluarga: true,
    mulai: site.hari,
    bukti,
  })
  await site.settle()
  await pay(site)
  await call(site, 'totals', 'kepala', `/api/v1/bnba?wilayah=${KABKOTA}&menerima=BPNT`)
  await readStored(site, 'month', 0, FIRST_PROPOSED)
}

/** The bank learns of a note only when the head has confirmed it. */
async function noteAid(site: Site, n: number): Promise<void> {
  const { individu_id, nik } = await getPerson(site, n)
  const note = { individu_id, program_bantuan: 'BPNT', status_kepesertaan: 'ikut', mulai: site.hari, bukti }
  await callAct(site, 'note', 'verifikator', 'individu/recordKepesertaan', note)
  await searchNik(site, 'waiting note', nik)
  const family = 'select keluarga_id from anggota_keluarga where individu_id = $1'
  const catatan_dipilih = await lookUp(site, family, individu_id)
  await callAct(site, 'note', 'kepala', 'catatan_bantuan/confirmCatatan', { catatan_dipilih })
  await searchNik(site, 'confirmed note', nik)
}

async function pay(site: Site): Promise<void> {
  for (const isi_daftar of ['semua', 'perubahan']) {
    const list = { peristiwa_id: randomUUID(), program: 'BPNT', periode: PERIODE, isi_daftar, bentuk: 'csv' }
    await callAct(site, isi_daftar, 'kepala', 'penerima/takePenerima', list)
    await call(site, isi_daftar, 'kepala', `/petugas/penerima/${list.peristiwa_id}/daftar.csv`)
  }
  await takeList(site, 'this month', PERIODE)
  const rows = [200_000, 150_000].map(
    (jumlah, at) => `${createPerson(3 + at).nik},BPNT,${PERIODE},dibayar,${site.hari},${jumlah},bank\n`,
  )
  const file = `nik,program,periode,keadaan,tanggal,jumlah,lewat\n${rows.join('')}`
  const { json } = await call(site, 'report', 'kepala', '/api/v1/berkas', Buffer.from(file))
  for (const label of ['report', 'same report'])
    await callAct(site, label, 'kepala', 'pembayaran/recordPembayaran', { berkas_pembayaran: json['sidik'] })
}
