import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import type { OfficeBahasa } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import { formatText, type TextKey, wordsIn } from '../../../platform/lib/words/words.ts'
import { type Cell, plainRows } from '../../../core/export/write-file.ts'
import { standsSql } from '../../../core/perkara/undo/standing.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'
import {
  countDays,
  findMedian,
  keepClients,
  listDaysToListing,
  type ListedClient,
  readClientList,
} from '../list/filters.ts'
import { CLIENT_STAGES } from '../list/standing.ts'
import { formatRefusal } from '../list/standing-words.ts'
import type { PendampingPaper, PaperTable } from './send-paper.ts'

/** A smaller count, and the median of so few, could point to somebody. */
const LEAST_SHOWN = 5

/** The days on which the proposals were sent, YYYY-MM-DD; '' leaves that end open. */
export interface ReportPeriod {
  dari: string
  sampai: string
}

type Key = TextKey extends infer K ? (K extends `dampingan.laporan.${infer Rest}` ? Rest : never) : never

const sayReport = (bahasa: OfficeBahasa, key: Key): string => formatText(bahasa, `dampingan.laporan.${key}`)

/** Counts the rows of her list that were sent in a period. It names nobody. */
export async function countReport(
  act: Act,
  pendamping: Pendamping,
  asked: ReportPeriod,
  bahasa: OfficeBahasa,
): Promise<PendampingPaper> {
  const isReversed = asked.sampai !== '' && asked.sampai < asked.dari
  const period = isReversed ? { dari: asked.sampai, sampai: asked.dari } : asked
  const say = (key: Key): string => sayReport(bahasa, key)
  const today = dateOf(act.now)
  const list = (await readClientList(act, pendamping)).filter(({ created_at }) => {
    const sent = dateOf(created_at)
    return sent >= period.dari && (period.sampai === '' || sent <= period.sampai)
  })
  const first = list.map(({ created_at }) => dateOf(created_at)).toSorted()[0]
  const ends = [period.dari || first || today, period.sampai || today]
  return {
    bahasa,
    judul: say('judul'),
    tentang: [
      [say('lembaga'), pendamping.lembaga],
      [say('cakupan'), pendamping.koordinator ? say('semua') : pendamping.nama],
      [say('periode'), ends.map((day) => formatTanggal(bahasa, day)).join(' – ')],
      [say('keadaan'), formatTanggal(bahasa, today)],
    ],
    tables: [await countStages(act, list, bahasa), ...countTroubles(list, today, bahasa)],
    catatan: [say('catatan_kecil'), say('catatan_cakupan'), say('catatan_menerima')],
  }
}

async function countStages(
  act: Act,
  list: readonly ListedClient[],
  bahasa: OfficeBahasa,
): Promise<PaperTable> {
  const say = (key: Key): string => sayReport(bahasa, key)
  const days = { ...(await listDaysToSteps(act, list)), terdaftar: listDaysToListing(list) }
  const counts = {
    dikirim: list.length,
    dikunjungi: days.dikunjungi.length,
    diputuskan: days.diputuskan.length,
    terdaftar: keepClients(list, 'terdaftar', '').length,
    menerima: keepClients(list, 'menerima', '').length,
  }
  const rows = CLIENT_STAGES.map((stage) => {
    const taken = stage === 'dikirim' || stage === 'menerima' ? [] : days[stage]
    return [say(`tahap.${stage}`), hide(counts[stage]), taken.length < LEAST_SHOWN ? null : findMedian(taken)]
  })
  const columns = [
    [say('tahap_kolom'), 60],
    [say('jumlah'), 14],
    [say('median'), 26],
  ] as const
  return { name: say('tercapai'), columns, rows: plainRows(rows) }
}

const RESULTS: Readonly<Partial<Record<string, Key>>> = {
  dikabulkan: 'keberatan_dikabulkan',
  ditolak: 'keberatan_ditolak',
}

/** Refusals by reason, appeals by result, and what is late by desk. */
function countTroubles(list: readonly ListedClient[], today: string, bahasa: OfficeBahasa): PaperTable[] {
  const say = (key: Key): string => sayReport(bahasa, key)
  const table = (name: Key, first: Key, values: readonly string[]): PaperTable => ({
    name: say(name),
    columns: [
      [say(first), 60],
      [say('jumlah'), 14],
    ],
    rows: plainRows([[say('semuanya'), hide(values.length)], ...tally(values)]),
  })
  const reasons = keepClients(list, 'ditolak', today).map((one) =>
    one.alasan ? formatRefusal(bahasa, one) : say('tanpa_alasan'),
  )
  const results = list
    .flatMap((one) => one.appeals)
    .map(({ status }) => say(RESULTS[status] ?? 'keberatan_menunggu'))
  const desks = keepClients(list, 'terlambat', today).map(
    ({ turn }) => wordsIn(bahasa).saya.pihak[turn?.party ?? 'dinas'],
  )
  return [
    table('ditolak', 'alasan', reasons),
    table('keberatan', 'hasil', results),
    table('terlambat', 'meja', desks),
  ]
}

function hide(count: number): Cell {
  return count > 0 && count < LEAST_SHOWN ? `<${LEAST_SHOWN}` : count
}

/** By name: the order must not rank the hidden counts. The total would give away a single one, so then another is left open. */
function tally(values: readonly string[]): Cell[][] {
  const parts = [...Map.groupBy(values, (one) => one)].toSorted(([a], [b]) => a.localeCompare(b))
  const [least, next] = parts.map(([, own]) => own).toSorted((a, b) => a.length - b.length)
  const open = least && next && least.length < LEAST_SHOWN && next.length >= LEAST_SHOWN ? next : null
  return parts.map(([name, own]) => [name, own === open ? `≥${LEAST_SHOWN}` : hide(own.length)])
}

/** From the sending to the first visit, and to the first decision. */
async function listDaysToSteps(
  act: Act,
  list: readonly ListedClient[],
): Promise<Record<'dikunjungi' | 'diputuskan', number[]>> {
  const { rows } = await withScope(act, SCOPE.allCases, () =>
    sql<Record<'dikirim' | 'dikunjungi' | 'diputuskan', Date | null>>`
      select min(waktu) as dikirim, min(waktu) filter (where ke = 'terverifikasi_lapangan') as dikunjungi,
        min(waktu) filter (where ke in ('layak', 'tidak_layak', 'tidak_disepakati')) as diputuskan
      from peristiwa e
      where perkara_id = any (${list.map(({ perkara_id }) => perkara_id)}::uuid[]) and kode_kabkota = ${act.actor.kabkota}
        and ${standsSql()}
      group by perkara_id`.execute(act.tx),
  )
  const daysTo = (step: 'dikunjungi' | 'diputuskan'): number[] =>
    rows.flatMap(({ dikirim, [step]: taken }) =>
      dikirim && taken ? countDays(dateOf(dikirim), dateOf(taken)) : [],
    )
  return { dikunjungi: daysTo('dikunjungi'), diputuskan: daysTo('diputuskan') }
}
