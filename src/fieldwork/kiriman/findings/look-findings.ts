import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import type { Reader } from '../../../core/work/work.ts'
import { findRecordBulk, mayOpen } from '../../../records/individu/public.ts'
import {
  formatFinding,
  formatState,
  linkFinding,
  listTindakLanjut,
  listWaiting,
  onePerGroup,
  type TindakLanjut,
} from '../../../benefits/verifikasi/public.ts'

const OFFICE: readonly string[] = ['verifikator', 'kepala_opd']
const MOST = 100

/** The findings that wait in this officer's region, each once. An `owner` gets none that they found themselves. */
export async function findWaitingFindings(act: Act, reader: Reader = 'supervisor'): Promise<TindakLanjut[]> {
  if (!OFFICE.includes(act.actor.peran)) return []
  const all = await listWaiting(act, sql`t.kode_kabkota = any (${act.actor.kabkota.split(',')}::text[])`)
  const own = reader === 'owner' ? all.filter(({ petugas_id }) => petugas_id === act.actor.petugas_id) : []
  const barred = new Set(own.map(({ induk_id }) => induk_id))
  return onePerGroup(all.filter(({ induk_id }) => !barred.has(induk_id)))
}

/** The verifikator's queue of findings. It names nobody. */
export async function lookWaitingFindings(act: Act): Promise<Section[]> {
  if (!OFFICE.includes(act.actor.peran)) return []
  const all = await findWaitingFindings(act)
  const title =
    all.length > MOST ? `Temuan yang menunggu: ${MOST} pertama dari ${all.length}` : 'Temuan yang menunggu'
  return [await listFindings(act, title, all.slice(0, MOST))]
}

/** The findings of one submission, for the office. Its sender is not told what became of them. */
export async function lookOwnFindings(act: Act, terima_id: string): Promise<Section[]> {
  if (!OFFICE.includes(act.actor.peran)) return []
  const found = await listTindakLanjut(act, sql`t.terima_id = ${terima_id}`)
  return [await listFindings(act, 'Temuan, yang diselesaikan sendiri-sendiri', found)]
}

async function listFindings(act: Act, title: string, findings: readonly TindakLanjut[]): Promise<Section> {
  const columns = ['Temuan', 'Desa', 'Oleh', 'Jatuh tempo atau hasil']
  if (findings.length === 0) return { title, columns, rows: [] }
  const people = await findRecordBulk(
    act,
    findings.map((one) => one.individu_id),
  )
  const { rows: villages } = await sql<{ kode: string; nama: string }>`
    select kode, nama from wilayah where kode = any (${findings.map((one) => one.kode_desa)}::text[])`.execute(
    act.tx,
  )
  const rows: Cell[][] = []
  for (const one of findings) {
    const person = people.find(({ records }) => records.includes(one.individu_id))
    const desa = villages.find(({ kode }) => kode === one.kode_desa)?.nama ?? ''
    if (!person || (await mayOpen(act, person)))
      rows.push([linkFinding(act, one), desa, one.oleh, formatState(act, one)])
    else {
      const isOpen = one.status === 'menunggu' && one.jenis === 'baru'
      const what = isOpen ? linkFinding(act, one) : formatFinding({ ...one, isi: null })
      rows.push([what, 'Dilindungi: untuk tim kasusnya', '', formatState(act, { ...one, kata: null })])
    }
  }
  return { title, columns, rows }
}
