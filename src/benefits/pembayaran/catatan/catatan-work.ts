import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { supervisorOf } from '../../../core/perkara/approval/approval-work.ts'
import { findOfficerNames } from '../../../core/petugas/officer-names.ts'
import { defineWork, type Work, type WorkItem, dueAfter } from '../../../core/work/work.ts'
import { type Catatan, findFileNames, findSampled, findUnrepaired } from './catatan-store.ts'
import { DIFFERENCE_DAYS, findOpenBundles, type OpenBundle } from './open-bundles.ts'
import { findNameablePeople, findNoteSources } from '../../../core/penduduk/find-notes.ts'

const PAGE = '/petugas/catatan_bantuan'

/** The head reviews what others have noted, and a verifikator what the head has. Each hears when the other is late. */
export const CATATAN_WORK: readonly Work[] = ['kepala_opd', 'verifikator'].map((peran) =>
  defineWork(`catatan_${peran}`, {
    cost: { kind: 'persetujuan', class: 'task', unit: 'family', minutes: 2 },
    owners: [peran],
    whenLate: [supervisorOf(peran)],
    href: PAGE,
    describe: describeFiles,
    async waiting(act, reader) {
      const theirs = sql`c.peran_pencatat ${peran === 'kepala_opd' ? sql`<>` : sql`=`} 'kepala_opd'`
      const open = await findOpenBundles(act, reader === 'owner' ? undefined : theirs)
      return listTasks(
        act,
        open.filter(({ batch }) => !batch),
      )
    },
  }),
)

/** Changes that move no aid: each month's sample, and all of an officer whose drawn change was refused. Every row is read. */
export const sampleWork: Work = defineWork('ubahan_sampel', {
  cost: { kind: 'persetujuan', class: 'batch', unit: 'office', minutes: 2 },
  owners: ['kepala_opd', 'verifikator'],
  whenLate: [],
  href: PAGE,
  async waiting(act) {
    if ((await findSampled(act)).length === 0) return []
    const items: WorkItem[] = []
    for (const own of Map.groupBy(await findOpenBundles(act), ({ batch }) => batch?.key).values()) {
      const [first] = own
      if (!first?.batch) continue
      const subject = await formatBatch(act, first.batch)
      items.push({ due: first.due, jumlah: own.length, subject, href: `${PAGE}?cari=${first.batch.key}` })
    }
    return items
  },
})

/** The register still has what a second officer refused. */
export const repairWork: Work = defineWork('ubahan_ditolak', {
  cost: { kind: 'perubahan', class: 'task', unit: 'family', minutes: 5 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: PAGE,
  async waiting(act) {
    const bundles = [...Map.groupBy(await findUnrepaired(act), ({ bundel_id }) => bundel_id)]
    return listTasks(
      act,
      bundles.map(([bundel_id, notes]) => ({
        bundel_id,
        notes,
        due: dueAfter(notes.at(-1)?.ditolak_pada ?? act.now, DIFFERENCE_DAYS),
      })),
    )
  },
})

export async function formatBatch(
  act: Act,
  { tinjauan, periode, pencatat_id }: NonNullable<OpenBundle['batch']>,
): Promise<string> {
  if (tinjauan === 'sampel') return say('ubahan.sampel', { bulan: formatPeriode(periode) })
  const names = await findOfficerNames(act, [pencatat_id])
  return say('ubahan.penolakan', { petugas: names.get(pencatat_id) ?? '' })
}

async function listTasks(act: Act, bundles: readonly Omit<OpenBundle, 'batch'>[]): Promise<WorkItem[]> {
  const people = await findPeople(
    act,
    bundles.flatMap(({ notes }) => (formatFile(notes) ? [] : notes.slice(0, 1))),
  )
  return bundles.map(({ bundel_id, notes, due }) => {
    const subject = formatFile(notes)
    const about = subject ? { subject, key: notes[0]?.catatan_id } : people.get(bundel_id)
    return { due, since: notes[0]?.waktu ?? act.now, href: `${PAGE}?cari=${bundel_id}`, ...about }
  })
}

/** Where the notes of a file come from, by the first of them: the source of its deciles, and its name. */
async function describeFiles(act: Act, ids: readonly string[]): Promise<Map<string, { subject: string }>> {
  const rows = await findNoteSources(act, ids)
  const files = await findFileNames(
    act,
    rows.map(({ bundel_id }) => bundel_id),
  )
  const named = rows.map(({ catatan_id, bundel_id, sumber }) => {
    const nama = files.get(bundel_id)
    const parts = [
      sumber && say('ubahan.desil_dari', { sumber }),
      nama && say('ubahan.nama_berkas', { nama }),
    ]
    return [catatan_id, { subject: parts.filter(Boolean).join(' · ') }] as const
  })
  return new Map(named.filter(([, { subject }]) => subject !== ''))
}

/** Null for the notes of one family. */
function formatFile(notes: readonly Catatan[]): string | null {
  const [first] = notes
  if (!first) return null
  const { jenis, individu_id } = first
  if (jenis.startsWith('jawaban_')) return say('catatan_bantuan.jenis.jawaban')
  if (individu_id === null && jenis !== 'ubahan') return say([`catatan_bantuan.jenis.${jenis}`])
  const changes = notes.filter((note) => note.jenis === 'ubahan')
  return individu_id === null || changes.length > 1 ? say('ubahan.dari_berkas') : null
}

type Whom = Pick<WorkItem, 'individu_id'>

/** By bundle. Like its card, a row names nobody where a name would lead to a sealed person. */
async function findPeople({ tx }: Act, notes: readonly Catatan[]): Promise<Map<string, Whom>> {
  if (notes.length === 0) return new Map()
  const rows = await findNameablePeople(
    { tx },
    notes.map(({ catatan_id }) => catatan_id),
  )
  return new Map(rows.map(({ bundel_id, ...whom }) => [bundel_id, whom]))
}
