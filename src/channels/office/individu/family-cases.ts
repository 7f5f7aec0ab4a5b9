import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { type Family, peopleOf } from '../../../records/individu/public.ts'
import { findAbsent, WAITING } from '../../../benefits/verifikasi/public.ts'
import {
  DECIDERS,
  DESIL_REQUEST,
  describeTypedUsulan,
  findUsulanRequests,
  joinRequests,
} from '../../../intake/usulan/public.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { kindsOf } from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { type CaseRow, formatCaseDue, readCases } from './look-cases.ts'
import type { DatedRow, RecordRow } from './history.ts'
import { formatNextActor } from './next-actor.ts'
import { formatSome } from '../../../administration/loket/family-aid.ts'
import { hidesPerson } from '../../../core/perkara/secret.ts'

/** `giliran`: whose turn it is, where the step table does not say it. */
type Row = CaseRow & { giliran?: string }
type Bundle = readonly [Row, ...Row[]]

/** What is open for a family, one line for each bundle, and what has ended. */
export async function lookBundles(
  act: Act,
  deps: OfficeDeps,
  family: Family,
): Promise<{ open: RecordRow[]; typed: Section[]; ended: DatedRow[] }> {
  const records = peopleOf(family).flatMap((one) => one.records)
  const all = await readCases(act, deps, { records, kode_kabkota: family.kode_kabkota }, null)
  // a relative who asks at the counter must not hear of a case on the special path
  const cases = all.filter(
    (row) => !hidesPerson(row) || (family.isAsked && family.person.records.includes(row.individu_id)),
  )
  const kinds = kindsOf(deps.acts).map(({ kind }) => kind.jenis)
  const inOrder = cases.toSorted((a, b) => kinds.indexOf(a.jenis) - kinds.indexOf(b.jenis))
  const running = await markResting(
    act,
    inOrder.filter(({ tenggat }) => tenggat !== null),
  )
  const open = bundlesOf(running).map((bundle): RecordRow => {
    const row = formatBundle(family, bundle)
    const siapa = bundle[0].giliran ?? formatNextActor(act, deps, bundle[0])
    const notes = [...row.notes, say('keluarga.giliran', { siapa })]
    return { ...row, icon: 'clock', notes, end: formatCaseDue(act, bundle) }
  })
  const closed = cases.filter(({ tenggat, status }) => tenggat === null && status !== 'diketik')
  const ended = bundlesOf(closed).map((bundle): DatedRow => {
    const row = formatBundle(family, bundle)
    const hari = dateOf(bundle[0].waktu)
    return { ...row, hari, notes: [formatTanggal(hari), ...row.notes] }
  })
  return { open, typed: await lookTyped(act, family, cases), ended }
}

/** What a village has typed into SIKS-NG, and what came of it. */
async function lookTyped(act: Act, family: Family, cases: readonly CaseRow[]): Promise<Section[]> {
  const results = await describeTypedUsulan(act, cases)
  if (results.size === 0) return []
  const requests = await findUsulanRequests(act, [...results.keys()])
  const typed = cases.filter(({ perkara_id }) => results.has(perkara_id))
  const alike = Map.groupBy(typed, ({ program, perkara_id }) => `${program} ${results.get(perkara_id)}`)
  const rows = [...alike.values()].map((own): Cell[] => {
    const perkara_id = own[0]?.perkara_id ?? ''
    const asked = { text: joinRequests(requests, own), href: `/petugas/kasus/${perkara_id}` }
    return [asked, formatWho(family, own), results.get(perkara_id) ?? '']
  })
  const columns = [say('label.diusulkan'), say('keluarga.siapa'), say('kolom.jadinya')]
  return [{ title: say('status.diketik'), columns, rows }]
}

/** No visit is due while a finding of death or departure waits. Who reads no findings is told only that the office is next. */
async function markResting(act: Act, cases: readonly CaseRow[]): Promise<Row[]> {
  const visits = cases.filter(
    ({ jenis, status, jalur }) => jenis === 'usulan' && WAITING.includes(`${status} ${jalur}`),
  )
  const mayRead = [...DECIDERS, 'petugas_lapangan'].includes(act.actor.peran)
  const absent = await findAbsent(act, mayRead ? visits.map((row) => row.individu_id) : [])
  return cases.map((row) => {
    if (!visits.includes(row)) return row
    if (!mayRead) return { ...row, giliran: say('keluarga.giliran_kunjungan') }
    return absent.has(row.individu_id) ? { ...row, giliran: say('keluarga.giliran_temuan') } : row
  })
}

/** Cases of one kind at the same step. The branch counts too: an addition and a removal are not one matter. */
function bundlesOf(cases: readonly Row[]): Bundle[] {
  const groups = Map.groupBy(cases, ({ jenis, jalur, status, giliran, tenggat, waktu }) =>
    [jenis, jalur, status, giliran, tenggat === null ? waktu.toISOString().slice(0, 7) : ''].join(),
  )
  return [...groups.values()].flatMap(([first, ...others]): Bundle[] => (first ? [[first, ...others]] : []))
}

function formatBundle(family: Family, bundle: Bundle): RecordRow {
  const [{ perkara_id, jenis, jalur, status }] = bundle
  const asked = [...new Set(bundle.flatMap(({ program }) => program ?? []))].toSorted()
  // the report of a move ends no insurance
  const what =
    jenis === 'pbi' && jalur === 'hapus' && family.person.status_hidup !== 'pindah'
      ? [say('keluarga.berhenti')]
      : asked.map((one) => (one === DESIL_REQUEST ? say(`permintaan_desa.${one}`) : one))
  const text = say(`jenis.${jenis}`) + (what.length > 0 ? `: ${what.join(', ').replaceAll('_', ' ')}` : '')
  const notes = [formatWho(family, bundle), say(`status.${status}`)]
  return { icon: 'file-text', text, href: `/petugas/kasus/${perkara_id}`, notes }
}

function formatWho(family: Family, cases: readonly CaseRow[]): Cell {
  const people = peopleOf(family).filter(({ records }) =>
    cases.some((row) => records.includes(row.individu_id)),
  )
  return formatSome(family, people)
}
