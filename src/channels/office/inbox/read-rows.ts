import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { findWaitingAmong } from '../../../core/perkara/queue/queue-store.ts'
import { groupMatters, type Task } from '../../../administration/tugas/inbox.ts'
import { findAllTurns, type Matter } from '../../../administration/tugas/matters.ts'
import { groupRows } from '../../../administration/tugas/queue/queue-bundles.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { type BundleLine, readBundleLines } from '../queue/bundle-lines.ts'
import { findInstructions, findNames, type Names } from './people-store.ts'
import { formatMinute } from '../../../core/periode/clock.ts'
import { formatItemCount } from '../../../core/work/capped-count.ts'

/** A row of the inbox in words. */
export interface InboxRow {
  task: Task
  title: string
  href: string
  notes: readonly string[]
  reasons: readonly Reason[]
  /** How to meet or reach the people of the row. */
  instructions: readonly string[]
}

/** One thing to do. */
export interface Reason {
  text: string
  href: string
  /** Whom it is about, where this officer may read that. */
  names: readonly string[]
  doubts: readonly Cell[]
}

interface CaseLine extends BundleLine {
  /** The cases of the bundle, the one whose page opens first. */
  ids: readonly string[]
}

interface Known extends Names {
  /** By the id of any case of a bundle. */
  cases: ReadonlyMap<string, CaseLine>
}

/** Names whom these rows are about. Sealed people stay codes, and everybody named can read who saw their name. */
export async function readInboxRows(act: Act, deps: OfficeDeps, tasks: readonly Task[]): Promise<InboxRow[]> {
  const known = { ...(await findNames(act, tasks)), cases: await readCases(act, deps, tasks.flat()) }
  const instructions = await findInstructions(
    act,
    tasks.map((task) => listMet(task, known)),
  )
  return tasks.map((task, at) => ({
    ...describeTask(task, deps, known),
    instructions: instructions[at] ?? [],
  }))
}

async function readCases(act: Act, deps: OfficeDeps, matters: readonly Matter[]): Promise<Known['cases']> {
  const cases = matters.flatMap(({ perkara }) => perkara ?? [])
  const turns = findAllTurns(act, deps).filter(({ kind, status }) =>
    cases.some((one) => one.jenis === kind.jenis && one.status === status),
  )
  const rows = await findWaitingAmong(
    act,
    turns,
    cases.map(({ perkara_id }) => perkara_id),
  )
  const bundles = await groupRows(act, turns, rows)
  const { lines } = await readBundleLines(act, deps, bundles, true)
  return new Map(
    bundles.flatMap(({ lead, members }) => {
      const line = lines.get(lead.perkara_id)
      const ids = members.map(({ perkara_id }) => perkara_id)
      return line ? ids.map((id) => [id, { ...line, ids }] as const) : []
    }),
  )
}

/** The named people and cases of a row that the officer is about to visit or answer. */
function listMet(task: Task, known: Known): { people: string[]; cases: string[] } {
  const met = task.filter((one) => ['kunjungan', 'jawab'].includes(one.cost.kind) && nameOf(one, known))
  return {
    people: met.flatMap(({ individu_id }) => individu_id ?? []),
    cases: met.flatMap((one) => lineOf(one, known)?.ids ?? one.perkara_id ?? []),
  }
}

function describeTask(task: Task, { wilayah }: OfficeDeps, known: Known): Omit<InboxRow, 'instructions'> {
  const [first] = task
  const reasons = groupMatters(task, ({ name, href }) => `${name} ${href}`).map((same) =>
    describeReason(same, known),
  )
  const family = known.families.get(first.keluarga_id ?? '')
  const kode_desa = first.kode_desa ?? family?.kode_desa
  const village = kode_desa ? (wilayah.find(kode_desa) ?? wilayah.findRiwayat(kode_desa))?.nama : undefined
  const id = first.perkara?.perkara_id ?? first.perkara_id ?? first.individu_id
  const title =
    (family && say('keluarga.judul', { nama: family.nama })) ??
    nameOf(first, known) ??
    (first.subject || undefined) ??
    (first.since && say('masuk_pada', { kapan: formatMinute(first.since) })) ??
    (id ? say('buka', { kode: kodeOf(id) }) : village) ??
    kode_desa ??
    say(`golongan.${first.cost.kind}`)
  const things = sumBy(task, ({ jumlah = 1 }) => jumlah)
  const notes = [
    village,
    first.subject,
    family && say('lihat_verifikasi.jumlah_orang', { jumlah: family.jumlah }),
    !family && things > 1 && say('kotak_tugas.sekaligus', { jumlah: formatItemCount(task) }),
  ]
  return {
    task,
    title,
    href:
      family && reasons.length > 1
        ? familyHref(family.keluarga_id, 'diperiksa')
        : (reasons[0]?.href ?? first.href),
    notes: notes.flatMap((note) => (note && note !== title ? note : [])),
    reasons: reasons.map((one) => (one.names.join() === title ? { ...one, names: [] } : one)),
  }
}

function describeReason(same: Task, known: Known): Reason {
  const [first] = same
  const line = lineOf(first, known)
  return {
    text: first.text,
    href: line ? `/petugas/kasus/${line.ids[0]}` : first.href,
    names: [...new Set([...same.flatMap((one) => nameOf(one, known) ?? []), ...(line?.others ?? [])])],
    doubts: line?.doubts ?? [],
  }
}

function nameOf(matter: Matter, known: Known): string | undefined {
  const line = lineOf(matter, known)
  return line?.isNamed ? line.title : known.people.get(matter.individu_id ?? '')
}

function lineOf({ perkara }: Matter, { cases }: Known): CaseLine | undefined {
  return perkara && cases.get(perkara.perkara_id)
}
