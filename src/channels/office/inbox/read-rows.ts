import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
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

/** One thing to do, in words. A family's task has one for each of its matters. */
export interface InboxRow {
  task: Task
  /** Those of the task's matters that this row opens. */
  matters: Task
  /** What to do. */
  title: string
  /** Whom or what it is about, where this officer may read that. */
  about: readonly string[]
  href: string
  doubts: readonly Cell[]
  /** How to meet or reach its people. */
  instructions: readonly string[]
}

interface CaseLine extends BundleLine {
  /** The cases of the bundle, the one whose page opens first. */
  ids: readonly string[]
}

interface Known extends Names {
  /** By the id of any case of a bundle. */
  cases: ReadonlyMap<string, CaseLine>
  /** By a matter's `key`. */
  described: ReadonlyMap<string, Partial<Matter>>
}

/** Names whom these rows are about. Sealed people stay codes, and everybody named can read who saw their name. */
export async function readInboxRows(act: Act, deps: OfficeDeps, tasks: readonly Task[]): Promise<InboxRow[]> {
  const known: Known = {
    ...(await findNames(act, tasks)),
    cases: await readCases(act, deps, tasks.flat()),
    described: await readDescribed(act, deps, tasks.flat()),
  }
  const rows = tasks.flatMap((task) =>
    groupMatters(task, ({ name, href }) => `${name} ${href}`).map((matters) => ({ task, matters })),
  )
  const instructions = await findInstructions(
    act,
    rows.map(({ matters }) => listMet(matters, known)),
  )
  return rows.map((row, at) => ({
    ...row,
    ...describeRow(row, deps, known),
    instructions: instructions[at] ?? [],
  }))
}

async function readDescribed(
  act: Act,
  { work }: OfficeDeps,
  matters: readonly Matter[],
): Promise<Known['described']> {
  const found = []
  for (const source of work) {
    const keys = matters.flatMap(({ name, key }) => (name === source.name && key) || [])
    if (source.describe && keys.length > 0) found.push(...(await source.describe(act, keys)))
  }
  return new Map(found)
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

function describeRow(
  { task, matters }: Pick<InboxRow, 'task' | 'matters'>,
  { wilayah }: OfficeDeps,
  known: Known,
): Pick<InboxRow, 'title' | 'about' | 'href' | 'doubts'> {
  const first = { ...matters[0], ...known.described.get(matters[0].key ?? '') }
  const line = lineOf(first, known)
  const names = [...new Set([...matters.flatMap((one) => nameOf(one, known) ?? []), ...(line?.others ?? [])])]
  const family = known.families.get(first.keluarga_id ?? '')
  const kode_desa = first.kode_desa ?? family?.kode_desa
  const id = first.perkara?.perkara_id ?? first.perkara_id ?? first.individu_id
  const things = sumBy(matters, ({ jumlah = 1 }) => jumlah)
  const isLead = matters[0] === task[0]
  // a matter of all its members needs no names beside the family's
  const members = family && names.length >= family.jumlah ? '' : formatNames(names)
  const isFamilyNamed = family && members !== family.nama && (isLead || !members)
  const about = [
    members,
    isFamilyNamed && say('keluarga.judul', { nama: family.nama }),
    names.length === 0 && !family && id && say('kotak_tugas.kode', { kode: kodeOf(id) }),
    first.subject,
    isLead && kode_desa && ((wilayah.find(kode_desa) ?? wilayah.findRiwayat(kode_desa))?.nama ?? kode_desa),
    family && !members && say('lihat_verifikasi.jumlah_orang', { jumlah: family.jumlah }),
    !family && things > 1 && say('kotak_tugas.sekaligus', { jumlah: formatItemCount(matters) }),
    first.title && first.text,
    first.since && names.length === 0 && say('masuk_pada', { kapan: formatMinute(first.since) }),
  ]
  return {
    title: first.title ?? first.text,
    about: [...new Set(about.flatMap((part) => part || []))],
    href: line ? `/petugas/kasus/${line.ids[0]}` : first.href,
    doubts: line?.doubts ?? [],
  }
}

function formatNames(names: readonly string[]): string {
  const [nama] = names
  return nama && names.length > 2 ? say('dan_lain', { nama, jumlah: names.length - 1 }) : names.join(', ')
}

function nameOf(matter: Matter, known: Known): string | undefined {
  const line = lineOf(matter, known)
  return line?.isNamed ? line.title : known.people.get(matter.individu_id ?? '')
}

function lineOf({ perkara }: Matter, { cases }: Known): CaseLine | undefined {
  return perkara && cases.get(perkara.perkara_id)
}
