import { randomUUID } from 'node:crypto'
import { reverseLaporan } from '../../../src/benefits/pembayaran/laporan/reverse-laporan.ts'
import { recordPembayaran } from '../../../src/benefits/pembayaran/laporan/record-pembayaran.ts'
import { runRecount } from '../../../src/benefits/pembayaran/reconcile/recount.ts'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import { sendOffice } from '../cases.ts'
import { createFamily, type Family } from '../aid/jawaban.ts'
import type { Occasion, Prepare } from './occasion.ts'
import { readPaymentList } from '../aid/payment-list.ts'
import { actor, DESA, runWithout } from '../regency.ts'
import { atFileStart } from '../lane.ts'

/** A family without aid, and a bank's report that it was paid Sembako. */
export async function payStranger({ regency, periode, hari }: Occasion): Promise<Family> {
  await createFamily(regency, `Berhak ${periode}`, DESA, { program: 'BPNT' })
  const family = await createFamily(regency, `Tanpa hak ${periode}`, DESA)
  const table = `nik,program,periode,keadaan,tanggal,jumlah\n${family.nik},BPNT,${periode},dibayar,${hari},200000\n`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await sendOffice(regency, 'agus', recordPembayaran, { peristiwa_id: randomUUID(), berkas_pembayaran })
  return family
}

/** A list has gone out, and its reports are long due. */
export async function leaveUnreported(
  { regency, periode }: Occasion,
  ask: Parameters<typeof readPaymentList>[0],
): Promise<void> {
  await runWithout(regency)
  await createFamily(regency, `Tanpa kabar ${periode}`, DESA, { program: 'BPNT' })
  await readPaymentList(ask, 'BPNT', periode)
  await regency.testDb.setJam(`${addPeriode(periode, 2)}-01T09:00:00+07:00`)
  await runRecount(regency.setara, actor('sistem'), {})
}

/** That family says on its scorecard that the money was cut. */
export async function sayCut(at: Occasion): Promise<void> {
  const { keluarga_id } = await payStranger(at)
  await at.regency.testDb.owner.query(
    `insert into penilaian (penilaian_id, program, keluarga_id, perkara_id, urutan, sampai, utuh, kanal, kode_desa, kode_kabkota)
     values ($1, 'BPNT', $1, $1, 1, true, false, 'web', $2, '3201')`,
    [keluarga_id, DESA],
  )
  await runRecount(at.regency.setara, actor('sistem'), {})
}

/** The id of a stored report. */
async function reportOf({ regency, periode, hari }: Occasion, nama: string): Promise<string> {
  const { nik, keluarga_id } = await createFamily(regency, `${nama} ${periode}`, DESA)
  const table = `nik,program,periode,keadaan,tanggal\n${nik},BPNT,${periode},SI,${hari}\n`
  const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
  await sendOffice(regency, 'agus', recordPembayaran, { peristiwa_id: randomUUID(), berkas_pembayaran })
  const { rows } = await regency.testDb.owner.query<{ pembayaran_id: string }>(
    'select pembayaran_id from pembayaran where keluarga_id = $1',
    [keluarga_id],
  )
  return rows[0]?.pembayaran_id ?? ''
}

let closedMonths = 0
let words = 0
atFileStart(() => (closedMonths = words = 0))

/** What the acts about findings need (office-inputs.ts). */
export const FINDING_INPUTS: Readonly<Record<string, Prepare>> = {
  async resolveTemuan(at) {
    await payStranger(at)
    const answer = { jawaban_temuan: 'dibawa', keterangan_temuan: 'Bank sudah disurati.' }
    return { program: 'BPNT', periode: at.periode, jenis_temuan: 'tanpa_hak', ...answer }
  },
  async reverseLaporan(at) {
    return { laporan_id: await reportOf(at, 'Keliru'), sebab_batal_laporan: 'Baris dari bank keliru.' }
  },
  async restoreLaporan(at) {
    const [laporan_id, peristiwa_id] = [await reportOf(at, 'Dipulihkan'), randomUUID()]
    const sent = { peristiwa_id, laporan_id, sebab_batal_laporan: 'Baris dari bank keliru.' }
    for (const nama of ['budi', 'hendra'] as const) await sendOffice(at.regency, nama, reverseLaporan, sent)
    return { batal_id: peristiwa_id, sebab_pulih_laporan: 'Barisnya ternyata benar.' }
  },
  async explainKeadaan({ regency, periode, hari }) {
    const { nik } = await createFamily(regency, `Tak dikenal ${periode}`, DESA, { program: 'BPNT' })
    const table = `nik,program,periode,keadaan,tanggal\n${nik},BPNT,${periode},BELUM SALUR ${(words += 1)},${hari}\n`
    const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
    const peristiwa_id = randomUUID()
    await sendOffice(regency, 'agus', recordPembayaran, { peristiwa_id, berkas_pembayaran })
    const { rows } = await regency.testDb.owner.query('select kata_id from pembayaran where berkas_id = $1', [
      peristiwa_id,
    ])
    return { kata_id: rows[0].kata_id, arti_keadaan: 'diproses' }
  },
  async closeTahap({ regency, hari }) {
    // before the register knew any recipient, so that nobody else is unreported
    const periode = addPeriode('2021-01', (closedMonths += 1))
    const { nik } = await createFamily(regency, `Lunas ${periode}`, DESA)
    const table = `nik,program,periode,keadaan,tanggal,jumlah\n${nik},BPNT,${periode},dibayar,${hari},100000\n`
    const berkas_pembayaran = await regency.setara.berkas.put(Buffer.from(table), 'expires')
    await sendOffice(regency, 'agus', recordPembayaran, { peristiwa_id: randomUUID(), berkas_pembayaran })
    return { program: 'BPNT', periode }
  },
}
