import { findPayerPermits } from '../../../core/kepesertaan/perintah/payer-permits.ts'
import { findPossiblePayers, type Payer } from '../../../core/kepesertaan/perintah/payers.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { defineWork, dueAfter, type Work } from '../../../core/work/work.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { keepToReach } from '../../../platform/db/reach.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { listMitraNames } from '../../mitra/permitted.ts'

const DUE_DAYS = 7
const READERS: readonly string[] = ['verifikator', 'kepala_opd']

/** Until two officers say whether it pays, the partner gets no list. */
export const unsettledPayerWork: Work = defineWork('siapa_membayar', {
  cost: { kind: 'pembayaran', class: 'task', unit: 'office', minutes: 10 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/penerima',
  async waiting(act) {
    const all = await findUnsettled(act)
    if (!all[0]) return []
    return [{ due: dueAfter(all[0].admitted, DUE_DAYS), subject: all.map(({ nama }) => nama).join(', ') }]
  },
})

export async function lookUnsettledPayers(act: Act): Promise<Section[]> {
  const next: Cell = act.luar.includes('kementerian')
    ? { text: say('siapa_membayar.ubah'), href: '/petugas/mitra' }
    : say('siapa_membayar.minta')
  const rows = (await findUnsettled(act)).map(({ nama }) => [say('siapa_membayar.isi', { nama }), next])
  const columns = [say('mitra_id'), say('label.selanjutnya')]
  return rows.length > 0 ? [{ title: say('tugas.siapa_membayar'), columns, rows, isWordy: true }] : []
}

/** Problem mitra.belum_dijawab if nothing shows whether this partner pays in one of these regencies. As the system. */
export async function requireSettled(
  act: Act,
  { mitra_id, program }: Record<'mitra_id' | 'program', string>,
  regencies: readonly string[],
): Promise<void> {
  keepToReach(act.tx, regencies)
  const permit = (await findPayerPermits(act, '')).find((one) => one.mitra_id === mitra_id)
  if (!permit?.mayPay || permit.membayar === 'ya') return
  for (const kode_kabkota of regencies) {
    const payers = await findPossiblePayers(act, { kode_kabkota, program })
    if (payers.some((one) => one.mitra_id === mitra_id && !one.isSettled))
      throw new Problem('mitra.belum_dijawab')
  }
}

/** Oldest first. */
async function findUnsettled(act: Act): Promise<(Payer & { nama: string })[]> {
  const found = new Map<string, Payer>()
  for (const kode_kabkota of READERS.includes(act.actor.peran) ? act.actor.kabkota.split(',') : []) {
    const permits = await findPayerPermits(act, kode_kabkota)
    const open = permits.filter((one) => one.mayPay && one.wilayah.length > 0 && one.membayar !== 'ya')
    for (const program of new Set(open.flatMap((one) => one.program)))
      for (const payer of await findPossiblePayers(act, { kode_kabkota, program }))
        if (!payer.isSettled) found.set(payer.mitra_id, payer)
  }
  if (found.size === 0) return []
  const names = new Map((await listMitraNames(act)).map(({ mitra_id, nama }) => [mitra_id, nama]))
  return [...found.values()]
    .map((one) => ({ ...one, nama: names.get(one.mitra_id) ?? '' }))
    .toSorted((a, b) => a.admitted.getTime() - b.admitted.getTime())
}
