import { sql } from 'kysely'
import { type Entry, holderOf, lineIn } from '../../core/kepesertaan/hak/entries.ts'
import { monthOf } from '../../core/periode/wib.ts'
import type { Act } from '../../platform/audit/act.ts'
import { listPeriod } from '../penetapan/owed-months.ts'
import { FOR_PEOPLE } from '../program/load-programs.ts'
import { type Download, findDownloads } from './download-store.ts'
import type { Part } from './split-list.ts'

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
  const { kode_kabkota, program } = part
  const carriers = new Map<string, Carrier>()
  const [first, ...later] = listPeriod(program, monthOf(part.periode))
  const periode = later.at(-1)
  if (!first || !periode) return carriers
  const isPersonal = FOR_PEOPLE.includes(program)
  const downloads = await findDownloads(act, { kode_kabkota, program, periode }, first)
  const heads = new Set([...held, ...downloads.flatMap(({ tempat }) => tempat ?? [])])
  const { entries, owed } = await findUnsteady(act, part, first, [...heads])
  for (const kode of new Set(entries.map((one) => one.kode_kabkota)))
    if (kode !== kode_kabkota)
      downloads.push(...(await findDownloads(act, { kode_kabkota: kode, program, periode }, first)))
  const inTurn = downloads.toSorted((a, b) => a.waktu.getTime() - b.waktu.getTime())
  for (const [tempat_id, history] of Map.groupBy(entries, (one) => one.tempat_id)) {
    const ledgers = Map.groupBy(history, (one) => one.kode_kabkota)
    const holderIn = (list: Part | Download): string | undefined => {
      const line = lineIn(ledgers.get(list.kode_kabkota) ?? [], list)
      return line?.kode_desa.startsWith(list.wilayah) ? holderOf(isPersonal, line) : undefined
    }
    const carrier = inTurn.find((one) => {
      const id = holderIn(one)
      if (id === undefined || owed.has(`${tempat_id} ${monthOf(one.periode)}`)) return false
      return isHeads(one) === (one.tempat ?? []).includes(id)
    })
    const holder = holderIn(part)
    if (!holder || !carrier) continue
    const isApart = holderIn(carrier) !== holder || isHeads(carrier) !== isHeads(part)
    carriers.set(holder, { ...carrier, isApart })
  }
  return carriers
}

function isHeads({ isi_daftar }: Part | Download): boolean {
  return isi_daftar === 'dilindungi'
}

/** Of these holders' places, and of those that have changed holder or regency: all entries, and the months that are arrears. */
async function findUnsteady(
  { tx }: Act,
  { kode_kabkota, program }: Part,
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
