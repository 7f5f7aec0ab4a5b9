import assert from 'node:assert/strict'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import { decreeFor, signDraft } from '../aid/anggaran.ts'
import { createFamily, type Relative } from '../aid/jawaban.ts'
import { DESA } from '../regency.ts'
import type { Office } from '../years/office.ts'
import { confirmDeath } from './happen.ts'
import { YEAR_MONTHS } from './rates.ts'

/**
 * Twelve cash rounds of Rp300,000. So few families would meet nothing at the true rates, so each event has its round.
 * Returns the programme, and who signed the village's sheets, once for each round.
 */
export async function playVillageYear(office: Office): Promise<{ program: string; signatures: string[] }> {
  const { regency } = office
  await office.setDay(2, '2027-01')
  const add = (nama: string, ...others: string[]) => createFamily(regency, nama, DESA, { others })
  const [quiet, late, lone] = [await add('Tenang'), await add('Terlambat'), await add('Sendiri')]
  const [husband, misticked] = [await add('Karto', 'Janda'), await add('Keliru')]
  const widow = husband.others[0] ?? assert.fail()
  let payees: Relative[] = [quiet, late, lone, husband, misticked]
  const { anggaran_id, program } = await decreeFor(regency, 'rina', payees, { tahun_anggaran: 2027 })
  const signatures: string[] = []
  const tick = async (periode: string, people: readonly Relative[], hasil_tunai: string): Promise<void> => {
    const penerima_tunai = people.map(({ individu_id }) => ({ tercantum_id: individu_id, hasil_tunai }))
    await office.post('rina', 'anggaran/recordTunai', {
      anggaran_id,
      periode,
      tanggal_serah: office.today,
      penerima_tunai,
    })
    if (hasil_tunai === 'diserahkan') signatures.push(...people.map(({ nama }) => nama))
  }
  const amend = async (tindakan: string, gone: Relative, fields: object): Promise<void> => {
    await office.post('rina', `anggaran/${tindakan}`, {
      anggaran_id,
      tercantum_id: gone.individu_id,
      ...fields,
    })
    await signDraft(regency, 'rina', { anggaran_id })
    payees = payees.filter((one) => one !== gone)
  }
  for (const at of YEAR_MONTHS) {
    const [round, periode] = [at + 1, addPeriode('2027-01', at)]
    await office.setDay(5, periode)
    if (round === 4) await tick('2027-03', [late], 'diserahkan')
    if (round === 6) await amend('endPenerima', lone, { mulai_tahap: round })
    if (round === 8) {
      await confirmDeath(office, husband.individu_id)
      await amend('changePenerima', husband, { mulai_tahap: round, calon_id: widow.individu_id })
      payees.push(widow)
    }
    await office.post('rina', 'anggaran/openTahapDesa', { anggaran_id, nomor_tahap: round })
    await office.setDay(24)
    const absent = (round === 3 && late) || (round === 5 && lone)
    await tick(
      periode,
      payees.filter((one) => one !== absent),
      'diserahkan',
    )
    if (absent) await tick(periode, [absent], 'tidak_diambil')
    await office.setDay(26)
    if (round === 5) await confirmDeath(office, lone.individu_id)
    // the planted fault: she was ticked two days after her death
    if (round === 12) await confirmDeath(office, misticked.individu_id, `${periode}-22`)
    await office.work('pembayaran.rekonsiliasi')
  }
  return { program, signatures }
}
