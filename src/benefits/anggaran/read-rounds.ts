import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { listRounds } from '../../core/kepesertaan/anggaran.ts'
import { holderOfNama, listAllLines } from '../../core/kepesertaan/keputusan.ts'
import {
  BATCH,
  COMPLAINTS,
  type FindingKind,
  isAmong,
  isMisdirected,
  type Line,
  openBook,
  reconcile,
  schemeOf,
  selectMovers,
  selectVisible,
} from '../pembayaran/public.ts'
import type { State } from './own-anggaran.ts'

/** A payee in one round. */
export interface RoundCell {
  periode: string
  text: string
  /** `none`: nothing is to be paid, or not yet. */
  tone: 'paid' | 'none' | 'warn' | 'bad'
  /** The finding that waits. */
  jenis?: FindingKind
  /** Rupiah. */
  paid: number
}

/** The rounds that get a column. Unplanned aid has only the months in which some was given. */
export function listColumnRounds({ anggaran, opened }: State): { tahap: number; periode: string }[] {
  return listRounds(anggaran)
    .map(([periode = ''], at) => ({ tahap: at + 1, periode }))
    .filter(({ periode }) =>
      anggaran.mendadak ? opened.some((one) => one.periode === periode) : anggaran.ditetapkan,
    )
}

/** By payee, each round as it stands now. Ask only about people whom the reader may know by name. */
export async function readRounds(
  act: Act,
  state: State,
  payees: ReadonlySet<string>,
): Promise<Map<string, RoundCell[]>> {
  const { anggaran, signed, opened } = state
  const scheme = schemeOf(anggaran)
  const own = signed.flatMap(({ names }) => names).filter(({ individu_id }) => payees.has(individu_id))
  const holders = [...new Set(own.map((one) => holderOfNama(anggaran, one)))]
  const periods = opened.map(({ periode }) => periode)
  const book = holders.length > 0 && periods.length > 0 ? await openBook(act, scheme, periods) : null
  const batches: Line[][] = []
  if (book)
    for (let at = 0; at < holders.length; at += BATCH) {
      const asked = new Set(holders.slice(at, at + BATCH))
      batches.push((await reconcile(act, book, [...asked])).filter(({ holder_id }) => asked.has(holder_id)))
    }
  const linesOf = Map.groupBy(
    [...selectVisible(act.actor, scheme, batches.flat()), ...selectMovers(act, scheme, batches.flat())],
    (one) => `${one.periode} ${one.individu_id}`,
  )
  const places = listAllLines(anggaran, signed).map(
    (lines) => new Map([...lines.values()].map((one) => [one.individu_id, one])),
  )
  const rounds = listColumnRounds(state)
  const cellsOf = (id: string): RoundCell[] =>
    rounds.map(({ tahap, periode }) => {
      const lines = linesOf.get(`${periode} ${id}`) ?? []
      const place = places[tahap - 1]?.get(id)
      const idle = periods.includes(periode) ? 'daftar_nama.tak_tampil' : 'daftar_nama.rencana'
      const mark = markLines(lines) ?? {
        text: say(place ? idle : 'daftar_nama.bukan'),
        tone: 'none' as const,
      }
      return { periode, paid: sumBy(lines, ({ paid }) => paid), ...mark }
    })
  return new Map([...payees].map((id) => [id, cellsOf(id)]))
}

/** A complaint stays on its own page: this one is read at the counter. */
function markLines(lines: readonly Line[]): Pick<RoundCell, 'text' | 'tone' | 'jenis'> | undefined {
  const { jenis } =
    lines
      .flatMap(({ findings }) => findings)
      .find((one) => !one.putusan && !isAmong(COMPLAINTS, one.jenis)) ?? {}
  if (jenis) {
    const text = say([`daftar_nama.temuan.${jenis}`, `jenis_temuan.${jenis}`])
    return { text, tone: jenis === 'tanpa_kabar' ? 'warn' : 'bad', jenis }
  }
  const { state, reports } = lines.find(({ outstanding }) => outstanding > 0) ?? lines[0] ?? {}
  if (state === 'gagal' && reports?.slice(-1).some(isMisdirected))
    return { text: say('daftar_nama.temuan.rekening_lain'), tone: 'warn' }
  return state && { text: say(`daftar_nama.keadaan.${state}`), tone: state === 'dibayar' ? 'paid' : 'warn' }
}
