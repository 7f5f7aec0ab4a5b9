import { createHash } from 'node:crypto'
import { sql } from 'kysely'
import { type Act, requireDuty } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { jenisOf } from '../../platform/audit/entry.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { WHOLE_NATION } from '../../platform/db/installation/layanan.ts'
import { findPembawa } from '../kabar/kabar.ts'
import { type DaysOffOf, findDaysOffBulk } from '../periode/holidays.ts'
import { dropKnownEligible } from '../kabar/drop-known-eligible.ts'
import { dropUnaware } from '../kabar/drop-unaware.ts'
import { insertKabar } from '../kabar/kabar-store.ts'
import { createSubjectKeys, openSubjectKeys } from '../../platform/keys/keys-store.ts'
import type { JsonObject } from '../../platform/lib/codes/jcs.ts'
import { Problem } from '../../platform/lib/problem.ts'
import type { Case, CaseAct, CaseInput } from './act.ts'
import { type DueRule, dueOf, isHourly, isInWorkingDays, workingDueOf } from './due.ts'
import { findOpen, findParaf, type Option, takerOf, tugasFor } from './options.ts'
import type { Perkara } from './perkara-store.ts'
import { TAKE_BACK } from './undo/standing.ts'
import { isOn, type Kind, type Stepped, tanpaOf } from './steps.ts'
import { noteAbout } from '../../platform/db/follow-protection.ts'
import { dasarOf } from '../../platform/db/transaction.ts'
import { TYPIST } from './typist.ts'

interface Taken
  extends Case<Perkara, CaseInput & { alasan?: string; kata?: string; sebab_ditarik?: string }> {
  option: Option
  mengenali: boolean
}

/**
 * Writes the steps of one act for all cases together: initials, rows, statuses, due dates, audit entries and notices.
 * A case that was only initialled keeps its status.
 */
export async function writeSteps(act: Act, declared: CaseAct, taken: readonly Taken[]): Promise<void> {
  for (const kode_kabkota of new Set(taken.map(({ perkara }) => perkara.kode_kabkota)))
    requireDuty(act, kode_kabkota)
  const [initialled, stepped] = [taken.filter(isParaf), taken.filter((one) => !isParaf(one))]
  const counted = stepped
    .filter((one) => isInWorkingDays(ruleOf(one)))
    .map(({ perkara }) => ({ kode_kabkota: perkara.kode_kabkota, waktu: act.now }))
  const holidays = await findDaysOffBulk(act, counted)
  await insertPelaku(act, taken)
  await insertParaf(act, initialled)
  await insertPerkara(
    act,
    stepped.filter(({ perkara }) => perkara.urutan === 0),
    holidays,
  )
  await insertPeristiwa(act, declared, stepped)
  await movePerkara(
    act,
    stepped.filter(({ perkara }) => perkara.urutan > 0),
    holidays,
  )
  await declared.kind.afterSteps?.(act, stepped.map(describeStep))
  await recordAuditBulk(
    act,
    declared.audit === 'batch' ? sealsOf(stepped) : taken.map(auditOf(declared.kind)),
  )
  await tellKabar(act, declared, stepped)
  for (const { perkara, option } of stepped.filter((one) => isHourly(ruleOf(one))))
    await enqueue(act.tx, {
      nama: URGENT_JOB,
      isi: { perkara_id: perkara.perkara_id },
      key: `${perkara.perkara_id} ${option.step.ke}`,
    })
}

/** Tells officers of a case that is due within hours (src/administration/tugas/tell-urgent.ts). */
export const URGENT_JOB = 'surel.darurat'

function isParaf({ option }: Taken): boolean {
  return option.isParaf
}

async function insertPelaku(act: Act, taken: readonly Taken[]): Promise<void> {
  const { petugas_id } = act.actor
  if (petugas_id === null) return
  const rows = taken.flatMap(({ perkara: { akar_id, kode_kabkota, pelaku }, option }) => {
    const kelas = option.isParaf ? option.step.kelas_kedua : option.step.kelas
    const kedua = pelaku[petugas_id] === TYPIST && kelas !== 'pengisi'
    if (option.step.peran === 'luar' || (petugas_id in pelaku && !kedua)) return []
    return { akar_id, petugas_id, kelas, kedua, kelas_awal: kedua ? 'pengisi' : null, kode_kabkota }
  })
  await insertRows(act.tx, 'pelaku', rows, sql`do nothing`)
}

async function insertParaf(act: Act, taken: readonly Taken[]): Promise<void> {
  const { petugas_id } = act.actor
  const rows = taken.map(({ perkara, option: { step } }) => {
    const { perkara_id, akar_id, urutan, kode_desa, kode_kabkota } = perkara
    const { tindakan, peran_kedua: peran, kelas_kedua: kelas } = step
    const tugas = tugasFor(act, perkara, step)
    return { perkara_id, akar_id, urutan, tindakan, petugas_id, peran, kelas, tugas, kode_desa, kode_kabkota }
  })
  await insertRows(act.tx, 'paraf', rows, sql`do nothing`)
  for (const [kode_kabkota, own] of Map.groupBy(rows, (row) => row.kode_kabkota))
    await sql`update perkara set paraf_urutan = urutan
      where perkara_id = any (${own.map((row) => row.perkara_id)}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(
      act.tx,
    )
}

async function insertPerkara(act: Act, taken: readonly Taken[], holidays: DaysOffOf): Promise<void> {
  const rows = taken.map((one) => {
    const { perkara_id, akar_id, jenis, jalur, individu_id, keluarga_id, kode_desa, periode, kanal } =
      one.perkara
    return {
      perkara_id,
      akar_id,
      jenis,
      jalur,
      individu_id,
      keluarga_id,
      kode_desa,
      periode,
      kanal,
      status: one.option.step.ke,
      urutan: 1,
      tak_rahasia: one.perkara.tak_rahasia ?? false,
      tenggat: tenggatOf(act, one, holidays),
      layanan: act.layanan.find((kode) => kode === WHOLE_NATION || kode === one.perkara.kode_kabkota) ?? null,
      kode_kabkota: one.perkara.kode_kabkota,
    }
  })
  await insertRows(act.tx, 'perkara', rows)
}

/**
 * When the next step is due; null when the case has ended. If the status does not change, the due date does not
 * change either, and a take-back restores the one that the case had.
 */
function tenggatOf(act: Act, { perkara, input, option }: Taken, holidays: DaysOffOf): Date | null {
  if (option.undone?.tenggat_sebelum) return new Date(option.undone.tenggat_sebelum)
  if (option.step.ke === option.step.dari && input.periode === undefined) return perkara.tenggat
  const { sharedDue = [] } = option.act.kind
  if (sharedDue.includes(option.step.dari) && sharedDue.includes(option.step.ke)) return perkara.tenggat
  const own = ruleOf({ perkara, option })
  if (own === undefined) return null
  if (isInWorkingDays(own))
    return workingDueOf(own, act.now, holidays({ kode_kabkota: perkara.kode_kabkota, waktu: act.now }))
  const next = listWindowed(option.act.kind).find(
    (step) => step.dari === option.step.ke && step.jalur === perkara.jalur && isOn(step, act.luar),
  )
  return dueOf(own, act.now, perkara.periode, next?.jendela)
}

const windowed = new WeakMap<Kind, Kind['steps']>()

/** A kind has hundreds of steps, and a file thousands of cases. */
function listWindowed(kind: Kind): Kind['steps'] {
  const steps = windowed.get(kind) ?? kind.steps.filter(({ jendela }) => jendela !== '')
  windowed.set(kind, steps)
  return steps
}

function ruleOf({ perkara, option }: Pick<Taken, 'perkara' | 'option'>): DueRule | undefined {
  const due = option.act.kind.tempo[option.step.ke]
  return typeof due === 'object' ? (due[perkara.jalur] ?? due['']) : due
}

async function insertPeristiwa(act: Act, declared: CaseAct, taken: readonly Taken[]): Promise<void> {
  const keyOf = await openKeys(act, declared.kind, taken)
  const rows = taken.map(({ perkara, input, option, mengenali }) => {
    const { dengan: _notStored, ...step } = option.step
    const { perkara_id, akar_id, periode, kode_desa, kode_kabkota } = perkara
    const taker = takerOf(act, [step])
    const { petugas_id } = taker
    const dasar = dasarOf(taker, act.now)
    const urutan = perkara.urutan + 1
    const kata = wordsOf(input)
    const undone = step.syarat === 'pulih' ? perkara.urutan_standing : option.undone?.urutan
    if (step.beralasan.endsWith('kata') && !kata?.trim())
      throw new Problem('perkara.alasan_kosong', { isian: 'kata' })
    return {
      ...{ ...step, perkara_id, akar_id, periode, kode_desa, kode_kabkota, petugas_id, dasar, urutan },
      ...{
        peristiwa_id: input.peristiwa_id,
        alasan: input.alasan ?? null,
        acuan: input.acuan ?? declared.refer?.(perkara, input),
      },
      pencatatan_id: step.peran === 'luar' ? act.pencatatan?.pencatatan_id : null,
      untuk: (step.peran === 'luar' && act.pencatatan?.untuk) || '',
      pihak_luar: tanpaOf(step),
      ...(act.applier && { penerap_id: act.applier.petugas_id }),
      tugas: petugas_id === null ? null : tugasFor(act, perkara, step),
      petugas_kedua_id: step.peran_kedua === '' ? null : findParaf(perkara, step, petugas_id)?.petugas_id,
      jendela_wilayah: step.jendela === '' ? null : findOpen(perkara, step)?.kode_wilayah,
      kata_enc: kata ? act.keystore.encryptField(keyOf(perkara), wordsCell(perkara_id, urutan), kata) : null,
      tenggat_sebelum: perkara.tenggat,
      mengenali: mengenali || null,
      urutan_pulih: undone === undefined ? null : undone - 1,
    }
  })
  await insertRows(act.tx, 'peristiwa', rows)
}

/** The text of a step: for the person, or the reason of a take-back, which only officers read. */
function wordsOf({ kata, sebab_ditarik }: Taken['input']): string | undefined {
  return sebab_ditarik ?? kata
}

/** Opens the keys that encrypt the texts of these steps. */
async function openKeys(act: Act, kind: Kind, taken: readonly Taken[]) {
  const worded = taken.filter(({ input }) => wordsOf(input))
  const subjects = worded.map(({ perkara }) => subjectOf(kind, perkara))
  if (kind.subject === 'perkara') {
    const fresh = taken.filter(({ perkara }) => perkara.urutan === 0).map(({ perkara }) => perkara)
    await createSubjectKeys(
      act,
      fresh.map(({ perkara_id: subject_id, kode_kabkota }) => ({ subject_id, kode_kabkota })),
    )
  }
  const keys = await openSubjectKeys(act, subjects)
  return (perkara: Perkara) => {
    const key = keys.get(subjectOf(kind, perkara))
    if (!key) throw new Problem('individu.dihapus')
    return key
  }
}

/** The id of the person or case whose key encrypts the texts of a case. */
export function subjectOf(
  { subject }: Pick<Kind, 'subject'>,
  { perkara_id, individu_id }: Pick<Perkara, 'perkara_id' | 'individu_id'>,
): string {
  return subject === 'individu' ? (individu_id ?? perkara_id) : perkara_id
}

/** The place where the text for the person is stored. */
export function wordsCell(perkara_id: string, urutan: number) {
  return { table: 'peristiwa', column: 'kata_enc', id: `${perkara_id}/${urutan}` }
}

/** Updates the status columns of the cases, region by region. */
async function movePerkara(act: Act, taken: readonly Taken[], holidays: DaysOffOf): Promise<void> {
  for (const [kode_kabkota, cases] of Map.groupBy(taken, ({ perkara }) => perkara.kode_kabkota)) {
    for (const { perkara, mengenali } of cases)
      if (mengenali && perkara.individu_id) noteAbout(act.tx, 'orang', perkara.individu_id, kode_kabkota)
    const column = <T>(pick: (one: Taken) => T) => cases.map(pick)
    await sql`
      update perkara p set status = n.status, urutan = n.urutan, periode = n.periode, tenggat = n.tenggat,
        individu_id = n.individu_id
      from unnest(${column((one) => one.perkara.perkara_id)}::uuid[], ${column((one) => one.option.step.ke)}::text[],
        ${column((one) => one.perkara.urutan + 1)}::int[], ${column((one) => one.perkara.periode)}::text[],
        ${column((one) => tenggatOf(act, one, holidays))}::timestamptz[], ${column(individuAfter)}::uuid[])
        as n (perkara_id, status, urutan, periode, tenggat, individu_id)
      where p.perkara_id = n.perkara_id and p.kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  }
}

function describeStep(one: Taken): Stepped {
  const { perkara_id, jalur, kode_kabkota, status, urutan, individu_id } = one.perkara
  const before = urutan === 0 ? null : { status, individu_id: one.mengenali ? null : individu_id }
  const after = { status: one.option.step.ke, individu_id: individuAfter(one) }
  return { perkara_id, jalur, kode_kabkota, before, after }
}

function individuAfter({ perkara, option }: Taken): string | null {
  return option.undone?.mengenali ? null : perkara.individu_id
}

/** The audit entry of a step, encrypted with the same key as its texts. */
function auditOf(kind: Kind) {
  return ({ perkara, input, option: { step, isParaf: initials } }: Taken) => {
    const { perkara_id, kode_kabkota, periode } = perkara
    const isi: JsonObject = {
      ...{ dari: step.dari, ke: initials ? step.dari : step.ke, periode, urutan: perkara.urutan + 1 },
      ...{ alasan: input.alasan ?? null, acuan: input.acuan ?? null },
    }
    const tindakan = initials ? 'initial' : step.tindakan
    return {
      jenis: jenisOf(kind.jenis, tindakan),
      ...{ kode_kabkota, perkara_id, subject_id: subjectOf(kind, perkara) },
      isi: initials ? { ...isi, tindakan: step.tindakan } : isi,
    }
  }
}

/** For each regency one entry with the hash of a batch's steps, so that the public log commits to each of them. */
function sealsOf(taken: readonly Taken[]) {
  return [...Map.groupBy(taken, ({ perkara }) => perkara.kode_kabkota)].map(([kode_kabkota, own]) => {
    const lines = own.map(({ perkara, input, option: { step } }) =>
      [perkara.perkara_id, perkara.urutan + 1, step.tindakan, step.ke, input.alasan ?? []].flat().join(),
    )
    const hash = createHash('sha256')
    for (const line of lines.toSorted()) hash.update(createHash('sha256').update(line).digest())
    const isi = { akar: hash.digest('hex'), tindakan: own[0]?.option.step.tindakan ?? '' }
    return { jenis: 'perkara.seal_steps', kode_kabkota, subject_id: null, isi }
  })
}

async function tellKabar(act: Act, declared: CaseAct, taken: readonly Taken[]): Promise<void> {
  // the person was told of the earlier status when the case first reached it
  if (declared.tindakan === TAKE_BACK || declared.kabar === null) return
  const told = taken.flatMap(({ perkara, input, option: { step } }) => {
    const kode = declared.kabar ?? declared.kind.kabar?.[step.ke]
    const { individu_id } = perkara
    return kode && individu_id !== null && !declared.kind.isUntold?.(perkara)
      ? [{ ...perkara, individu_id, kode, pembawa: findPembawa(perkara), alasan: input.alasan ?? null }]
      : []
  })
  await insertKabar(act, await dropUnaware(act, await dropKnownEligible(act, told)))
}
