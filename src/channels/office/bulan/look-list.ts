import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Section } from '../../../core/perkara/look.ts'
import { BATCH_KINDS, type BatchAsk, UNFINISHED } from '../../../benefits/pengesahan/public.ts'
import { findDueMutasi } from '../../../benefits/penyerahan/mutasi-store.ts'
import { findPrepared } from '../../../benefits/penyerahan/penyerahan-store.ts'
import { countFamilies } from '../../../core/perkara/families.ts'
import { hrefOf } from '../../../core/perkara/queue/queue-address.ts'
import { countEndorsed, ENDORSED, type MonthCase, type Phase } from './bulan-store.ts'

export const EARLY: readonly Phase[] = UNFINISHED.map(({ name }) => name)

export function inPhases(cases: readonly MonthCase[], phases: readonly Phase[]): MonthCase[] {
  return cases.filter(({ phase }) => phase !== null && phases.includes(phase))
}

function sumFamilies(cases: readonly MonthCase[]): number {
  return new Set(cases.map(({ family }) => family)).size
}

/** The few words under the first two steps. */
export function noteCases(cases: readonly MonthCase[]): string[] {
  const sudah = sumFamilies(inPhases(cases, ['siap', 'beku', ...ENDORSED]))
  return [
    say('bulan.keluarga', { jumlah: sumFamilies(cases) }),
    say('bulan.diperiksa', { sudah, belum: sumFamilies(inPhases(cases, EARLY)) }),
  ]
}

/** By step. The first two have theirs in `UNFINISHED`. */
const TOLD: readonly (readonly Phase[])[] = [
  [],
  [],
  ['siap', 'izin'],
  ['beku'],
  ['sah'],
  ['diterima', 'ditolak', 'dikirim'],
]

/** Who stands in a step, one sentence for each phase. */
export function tellCases(cases: readonly MonthCase[], at: number): string[] {
  const early = UNFINISHED.filter(({ step }) => step === at).map(({ name }) => name)
  const told = [...early, ...(TOLD[at] ?? [])].flatMap((phase) => {
    const own = inPhases(cases, [phase]).filter(({ isHeld }) => !(isHeld && phase === 'siap'))
    return own.length > 0 ? `${say(`bulan.di.${phase}`)}: ${countFamilies(own)}.` : []
  })
  const differing = inPhases(cases, TOLD[at] ?? []).filter(
    ({ phase, status }) => phase === 'dikirim' && ['perlu_perbaikan', 'menunggu_nik'].includes(status),
  )
  return differing.length > 0 ? [...told, say('bulan.beda', { jumlah: countFamilies(differing) })] : told
}

/** Whom freezing now would leave for the next list. */
export function tellDelayed(cases: readonly MonthCase[]): string[] {
  const left = inPhases(cases, [...EARLY, 'izin'])
  return left.length > 0 ? [say('bulan.menunda', { jumlah: countFamilies(left) })] : []
}

/** Who is not in a list that is frozen. */
export function tellLeftOver(cases: readonly MonthCase[]): string[] {
  const left = inPhases(cases, [...EARLY, 'izin', 'siap'])
  return left.length > 0 ? [say('bulan.sisa', { jumlah: countFamilies(left) })] : []
}

/** The reports of deaths and moves that are not delivered yet, prepared or not. */
export async function tellReports(act: Act, kode_kabkota: string): Promise<string[]> {
  const prepared = (await findPrepared(act)).filter((one) => one.kode_kabkota === kode_kabkota)
  const jumlah = (await findDueMutasi(act, kode_kabkota)).length + sumBy(prepared, ({ mutasi }) => mutasi)
  return jumlah > 0 ? [say('bulan.mutasi', { jumlah })] : []
}

/** The families that are not ready for the list, by what they wait for. A row is a status, because its link opens one. */
export function lookUnfinished({ kegiatan }: BatchAsk, cases: readonly MonthCase[]): Section[] {
  const early = EARLY.flatMap((phase) => inPhases(cases, [phase]))
  const rows = [...Map.groupBy(early, ({ status }) => status)].map(([status, own]) => {
    const phases = EARLY.filter((phase) => own.some((one) => one.phase === phase))
    const name = phases.map((phase) => say(`bulan.di.${phase}`)).join('; ')
    const text = inPhases(early, phases).length > own.length ? `${name} (${say(`status.${status}`)})` : name
    return [
      { text, href: hrefOf(BATCH_KINDS[kegiatan].jenis, { bagian: 'semua', status }) },
      formatAngka(bahasaShown(), sumFamilies(own)),
    ]
  })
  const title = say('bulan.belum_selesai', { jumlah: sumFamilies(inPhases(cases, EARLY)) })
  return rows.length > 0 ? [{ title, rows }] : []
}

/** What came of a month's list, in people. */
export async function lookOutcome(act: Act, list: BatchAsk): Promise<Section['rows']> {
  const counts = await countEndorsed(act, list)
  return ENDORSED.flatMap((phase) => {
    const jumlah = counts.get(phase) ?? 0
    return counts.has(phase) ? [[say(`bulan.di.${phase}`), say('bulan.orang', { jumlah })]] : []
  })
}
