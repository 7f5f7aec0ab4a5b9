import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { KABAR_RULES } from '../../core/kabar/kabar-rules.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { readSteps } from '../../core/perkara/read-steps.ts'
import { findKind } from '../../core/perkara/steps.ts'
import { splitPrograms } from '../../intake/usulan/public.ts'
import { DTKS } from '../../core/kepesertaan/program-bantuan.ts'
import { findFindings, type Findings } from '../../benefits/program/public.ts'
import { findLastDay } from '../../oversight/keberatan/contest-aid.ts'
import { findRemedy } from '../../oversight/keberatan/grant-keberatan.ts'
import { type OpenedWish, openWish } from '../../records/perubahan/details.ts'
import { isFromButton } from '../../records/perubahan/from-button.ts'
import type { Surat } from './surat.ts'
import { findTold } from '../../core/kabar/find-told.ts'

/** What was decided in the case that a notice is about. */
export interface Outcome {
  jenis: string
  status: string
  created_at: Date
  /** The programmes that the case names. */
  programs: readonly string[]
  /** A review of one member's part of the programme. */
  isPart: boolean
  alasan: string | null
  /** The officer's or the ministry's own words. */
  kata: string | null
  /** The text of her "I did not get this", which names programme and period. */
  reported: string | null
  criterion: Findings | null
  /** The last day for an appeal. Until the notice has arrived, it is the earliest that this day can be. */
  limit: { until: string; isRunning: boolean } | null
}

/** By notice. */
export async function readOutcomes(act: Act, notices: readonly Surat[]): Promise<Map<string, Outcome>> {
  const found = new Map<string, Outcome>()
  const ids = notices.flatMap(({ perkara_id }) => perkara_id ?? [])
  if (ids.length === 0) return found
  const { rows } = await sql<PerkaraRow & { program: string | null; sebagian: boolean }>`
    select p.*, case when u.jenis_usulan = 'masuk_dtks' then ${DTKS} when p.jenis = 'pbi' then 'PBI'
      else coalesce(u.program, y.program) end as program, y.komponen_bi is not null as sebagian
    from perkara p
    left join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    left join kelayakan y on y.perkara_id = p.perkara_id and y.kode_kabkota = p.kode_kabkota
    where p.perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  for (const notice of notices) {
    const perkara = rows.find(({ perkara_id }) => perkara_id === notice.perkara_id)
    if (!perkara) continue
    const { family, own } = splitPrograms(perkara.program)
    const reason = await readReason(act, perkara, notice)
    const report = await findAnsweredReport(act, perkara)
    found.set(notice.kabar_id, {
      jenis: perkara.jenis,
      status: perkara.status,
      created_at: perkara.created_at,
      programs: [...family, ...own.map((one) => one.toUpperCase())],
      isPart: perkara.sebagian,
      limit: KABAR_RULES[notice.kode].kind === 'decision' ? await findTimeLimit(act, perkara) : null,
      ...reason,
      kata: reason.kata ?? report?.hasil ?? null,
      reported: report && isFromButton(report) ? report.benar : null,
    })
  }
  return found
}

/** A report that a job has answered, as from a finding about a payment, has no words in its step. */
async function findAnsweredReport(
  act: Act,
  { perkara_id, jenis, status }: PerkaraRow,
): Promise<OpenedWish | null> {
  return jenis === 'perubahan' && status === 'dijawab' ? openWish(act, perkara_id) : null
}

async function findTimeLimit(act: Act, perkara: PerkaraRow): Promise<Outcome['limit']> {
  if (!(await findRemedy(act, perkara)) || (await isContested(act, perkara))) return null
  const told = await findTold(act, perkara)
  return { until: await findLastDay(act, perkara.kode_kabkota, told ?? act.now), isRunning: told !== null }
}

/** A decision is contested once. A secret appeal must change nothing in the letter. */
async function isContested({ tx }: Act, { perkara_id, urutan, kode_kabkota }: PerkaraRow): Promise<boolean> {
  const { rows } = await sql`
    select 1 from keberatan b join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
    where b.akar_id = ${perkara_id} and b.kode_kabkota = ${kode_kabkota} and b.atas_urutan = ${urutan} and b.berlaku
      and b.program is null and right(p.jalur, 6) <> 'khusus'`.execute(tx)
  return rows.length > 0
}

/** The reason for an ending was given when it was proposed, some steps before its notice. */
export const ENDINGS = /^kelayakan\.|^pbi\.(akan_)?berakhir$/

async function readReason(
  act: Act,
  perkara: PerkaraRow,
  notice: Surat,
): Promise<Pick<Outcome, 'alasan' | 'kata' | 'criterion'>> {
  const kind = findKind(perkara.jenis)
  const isGranted = notice.alasan === null && ['penetapan.hasil', 'pbi.aktif'].includes(notice.kode)
  const steps = kind && !isGranted ? await readSteps(act, kind, perkara) : []
  // an earlier ending that was turned down had a reason too
  const since = steps.findLastIndex(({ ke }) => ke === 'aktif' || ke === 'layak') + 1
  const step = steps
    .slice(since)
    .findLast((one) =>
      ENDINGS.test(notice.kode)
        ? one.alasan !== null
        : one.ke === perkara.status && one.alasan === notice.alasan,
    )
  const alasan = notice.alasan ?? step?.alasan ?? null
  // the month's decision repeats the reason without the words that say what was found
  const worded =
    step?.ke === 'dikecualikan' && !step.kata
      ? steps.findLast(({ tindakan }) => tindakan === 'confirmKelayakan')
      : step
  return {
    alasan,
    kata: (worded?.alasan === alasan && worded.kata?.trim()) || null,
    criterion:
      alasan === null || KABAR_RULES[notice.kode].kind === 'task'
        ? null
        : await findFindings(act, { ...perkara, alasan }),
  }
}
