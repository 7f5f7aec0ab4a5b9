import { sql } from 'kysely'
import { type Cut, type Entry, holderOf, lineIn } from '../../core/kepesertaan/hak/entries.ts'
import { monthOf } from '../../core/periode/wib.ts'
import type { Act } from '../../platform/audit/act.ts'
import { listPeriod } from '../penetapan/owed/owed-months.ts'
import { FOR_PEOPLE } from '../program/load-programs.ts'
import { type Download, findDownloads } from './list/download-store.ts'
import type { Part } from './list/split-list.ts'

/**
 * Any list of a quarter or year pays all of it, and a payer knows only by the reference that it has paid. Returns the holders
 * whose period first went out under another holder, in another regency, or on the other of the bank's and the head's lists,
 * each with that download. The system asks.
 */
export async function findPaidApart(
  act: Act,
  part: Part,
  held: readonly string[],
): Promise<Map<string, Carrier>> {
  return new Map([...(await findCarriers(act, part, held))].filter(([, { isApart }]) => isApart))
}

/** The first download that had a place's quarter or year. */
interface Carrier extends Download {
  isApart: boolean
}

/** By holder on this list, at least of those asked for. Empty for a programme that pays by the month. */
export async function findCarriers(
  act: Act,
  part: Part,
  held: readonly string[],
): Promise<Map<string, Carrier>> {
  const carriers = new Map<string, Carrier>()
  for (const { holderIn, carrier } of await traceDownloads(act, part, held)) {
    const holder = holderIn(part)
    if (!holder || !carrier) continue
    const isApart = holderIn(carrier) !== holder || isHeads(carrier) !== isHeads(part)
    carriers.set(holder, { ...carrier, isApart })
  }
  return carriers
}

/**
 * By place that has changed its regency in this month's quarter or year: whether that period is this regency's to pay. Until a download
 * has it, it is owed where the place is.
 */
export async function findMoversDue(act: Act, cut: Cut): Promise<Map<string, boolean>> {
  const last = { ...cut, periode: `${listPeriod(cut.program, cut.periode).at(-1)}.999`, wilayah: '' }
  const moved = (await traceDownloads(act, cut, [])).filter(({ hasMoved }) => hasMoved)
  return new Map(
    moved.map(({ tempat_id, carrier, holderIn }) => [
      tempat_id,
      carrier ? carrier.kode_kabkota === cut.kode_kabkota : holderIn(last) !== undefined,
    ]),
  )
}

interface Traced {
  tempat_id: string
  hasMoved: boolean
  carrier: Download | undefined
  holderIn: (
    list: Pick<Download, 'kode_kabkota' | 'periode' | 'wilayah'> & Partial<Pick<Download, 'urutan'>>,
  ) => string | undefined
}

async function traceDownloads(
  act: Act,
  cut: Omit<Cut, 'urutan'>,
  held: readonly string[],
): Promise<Traced[]> {
  const { kode_kabkota, program } = cut
  const [first, ...later] = listPeriod(program, monthOf(cut.periode))
  const periode = later.at(-1)
  if (!first || !periode) return []
  const isPersonal = FOR_PEOPLE.includes(program)
  const downloads = await findDownloads(act, { kode_kabkota, program, periode }, first)
  const heads = new Set([...held, ...downloads.flatMap(({ tempat }) => tempat ?? [])])
  const { entries, owed } = await findUnsteady(act, cut, first, [...heads])
  for (const kode of new Set(entries.map((one) => one.kode_kabkota)))
    if (kode !== kode_kabkota)
      downloads.push(...(await findDownloads(act, { kode_kabkota: kode, program, periode }, first)))
  const inTurn = downloads.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
  return [...Map.groupBy(entries, (one) => one.tempat_id)].map(([tempat_id, history]) => {
    const ledgers = Map.groupBy(history, (one) => one.kode_kabkota)
    const holderIn: Traced['holderIn'] = (list) => {
      const line = lineIn(ledgers.get(list.kode_kabkota) ?? [], list)
      return line?.kode_desa.startsWith(list.wilayah) ? holderOf(isPersonal, line) : undefined
    }
    const carrier = inTurn.find((one) => {
      const id = holderIn(one)
      if (id === undefined || owed.has(`${tempat_id} ${monthOf(one.periode)}`)) return false
      return isHeads(one) === (one.tempat ?? []).includes(id)
    })
    const hasMoved = history.some(
      (one) =>
        ['datang', 'pindah'].includes(one.sebab) && one.periode >= first && monthOf(one.periode) <= periode,
    )
    return { tempat_id, hasMoved, carrier, holderIn }
  })
}

function isHeads({ isi_daftar }: Part | Download): boolean {
  return isi_daftar === 'dilindungi'
}

/** Of these holders' places, and of those that have changed holder or regency: all entries, and the months that are arrears. */
async function findUnsteady(
  { tx }: Act,
  { kode_kabkota, program }: Omit<Cut, 'urutan'>,
  since: string,
  holders: readonly string[],
): Promise<{ entries: Entry[]; owed: Set<string> }> {
  const holder = sql.ref(FOR_PEOPLE.includes(program) ? 'individu_id' : 'keluarga_id')
  const { rows } = await sql<Pick<Entry, 'tempat_id'>>`
    select distinct tempat_id from hak where kode_kabkota = ${kode_kabkota} and program = ${program}
      and (periode >= ${since} and sebab in ('beralih', 'kembali', 'datang', 'pindah') or ${holder} = any (${holders}::uuid[]))`.execute(
    tx,
  )
  if (rows.length === 0) return { entries: [], owed: new Set() }
  const ofPlaces = sql`program = ${program} and tempat_id = any (${rows.map(({ tempat_id }) => tempat_id)}::uuid[])`
  const { rows: entries } =
    await sql<Entry>`select * from hak where ${ofPlaces} order by periode, urutan`.execute(tx)
  const { rows: owed } = await sql<Pick<Entry, 'tempat_id' | 'periode'>>`
    select tempat_id, periode from susulan where ${ofPlaces} and sebab = 'ditahan'`.execute(tx)
  return { entries, owed: new Set(owed.map(({ tempat_id, periode }) => `${tempat_id} ${periode}`)) }
}
