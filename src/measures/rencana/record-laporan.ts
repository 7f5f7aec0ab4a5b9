import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import type { Choice } from '../../core/perkara/look.ts'
import { Hambatan, keyOfNomor, Pelaksanaan, pickLaporan, PLANNERS, type Said } from './laporan.ts'
import { insertLaporan, listKebijakan, listLaporan, regencyOf } from './laporan-store.ts'
import { type Work, defineWork } from '../../core/work/work.ts'
import { endOfDate } from '../../core/periode/wib.ts'

/** How much each of the six obstacles is in the regency's way. */
export const recordHambatan = defineOfficeAct('papan', 'recordHambatan', {
  correction: 'again',
  oleh: PLANNERS,
  fields: Hambatan.properties,
  run(act, { peristiwa_id, ...isi }) {
    refuseNik('keterangan_laporan', isi.keterangan_laporan)
    return recordLaporan(act, peristiwa_id, { hal: 'hambatan', isi })
  },
})

/** A policy is carried out, or what blocks it. A regency on its own knows the policy from a letter, and types its number. */
export const reportKebijakan = defineOfficeAct('papan', 'reportKebijakan', {
  correction: 'again',
  oleh: PLANNERS,
  fields: Pelaksanaan.properties,
  async run(act, { peristiwa_id, ...isi }) {
    const { nomor_kebijakan, pelaksanaan, penghambat, keterangan_laporan } = isi
    refuseNik('keterangan_laporan', keterangan_laporan)
    if (pelaksanaan === 'terhambat' && !(penghambat && keterangan_laporan?.trim()))
      throw new Problem('papan.tanpa_sebab', { isian: penghambat ? 'keterangan_laporan' : 'penghambat' })
    if (pelaksanaan === 'dilaksanakan' && penghambat)
      throw new Problem('papan.selesai_terhambat', { isian: 'penghambat' })
    const announced = await listKebijakan(act, regencyOf(act))
    const isKnown = announced.some(({ nomor }) => keyOfNomor(nomor) === keyOfNomor(nomor_kebijakan))
    if (!isKnown && !act.luar.includes('kementerian'))
      throw new Problem('papan.kebijakan_tidak_ada', { isian: 'nomor_kebijakan' })
    await recordLaporan(act, peristiwa_id, { hal: 'kebijakan', isi })
  },
})

/** The board sees no person. A name can't be recognised, a number can. */
export function refuseNik(isian: string, text = ''): void {
  if (/\d{16}/.test(text.replaceAll(/(?<=\d)[ .-](?=\d)/g, ''))) throw new Problem('papan.ada_nik', { isian })
}

/** Stores what the officer says for their own regency. */
export async function recordLaporan(act: Act, laporan_id: string, said: Said): Promise<void> {
  const kode_kabkota = regencyOf(act)
  if (!(await insertLaporan(act, laporan_id, { ...said, kode_kabkota, per: act.now, dari_berkas: false })))
    return
  const isi = { laporan_id, hal: said.hal }
  await recordAudit(act, { jenis: 'papan.record_laporan', kode_kabkota, subject_id: null, isi })
}

export async function chooseKebijakan(act: Act): Promise<Choice[]> {
  if (act.luar.includes('kementerian')) return []
  const announced = await listKebijakan(act, regencyOf(act))
  return announced.map(({ nomor, judul }) => ({ value: nomor, text: `${nomor}: ${judul}` }))
}

/** Who announced a policy sees the missing answers on the board. */
export const policiesWork: Work = defineWork('kebijakan', {
  cost: { kind: 'kantor', class: 'task', unit: 'office', minutes: 15 },
  owners: PLANNERS,
  whenLate: [],
  href: '/petugas/papan',
  async waiting(act) {
    const announced = await listKebijakan(act, regencyOf(act))
    if (announced.length === 0) return []
    const answers = pickLaporan(await listLaporan(act, regencyOf(act)), 'kebijakan')
    const answered = new Set(answers.map(({ isi }) => keyOfNomor(isi.nomor_kebijakan)))
    return announced
      .filter(({ nomor }) => !answered.has(keyOfNomor(nomor)))
      .map(({ tenggat, nomor }) => ({ due: tenggat ? endOfDate(tenggat) : null, subject: nomor }))
  },
})
