import type { Actor } from '../../platform/db/transaction.ts'
import { runAct } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findAkar } from '../../core/penduduk/merged-store.ts'
import { askDukcapil } from './dukcapil/ask-dukcapil.ts'
import type { DailyCalls } from './dukcapil/daily-calls.ts'
import { closeIdle, type PadanResult } from './record-padan.ts'
import { countPadan, addUp } from './report-store.ts'
import { DUKCAPIL, type PadanDeps } from './match-usulan.ts'
import type { Comparison } from './pemadanan.ts'
import {
  findMostUrgent,
  findOrangById,
  findOrangDue,
  openOrang,
  type Cursor,
  type OrangRegister,
} from './pemadanan-store.ts'
import {
  finishPutaran,
  getPutaran,
  type Counts,
  movePutaran,
  type Putaran,
  startPutaran,
} from './round-store.ts'
import { recordRound } from './record-pemadanan.ts'
import { validDays, type PadanValidity } from './tasks.ts'

/** People per page: asked about together, recorded in one transaction, and held in memory. */
const PAGE_SIZE = 500
/**
 * Consecutive pages without any answer that stop the round. One such page may contain data that make the service
 * fail; two are an outage.
 */
const SILENT_PAGES = 2

export interface PutaranInput {
  putaran_id: string
  kode_kabkota: string
  jenis: Putaran['jenis']
  semua: boolean
  /** Called after each page. */
  onProgress?: (putaran: Putaran) => void
  /** For tests: number of people per page. */
  halaman?: number
}

export interface RoundEnd {
  putaran: Putaran
  postponed: boolean
  /** The day's quota ended it; the others wait for the next round. */
  isCut?: true
}

/**
 * Asks the civil registry about all people of a regency who are due. Each page and the new cursor are saved in one
 * transaction, so that an interruption loses nothing and repeats nothing, and two processes can share a round. When
 * the service is down, the round stops and stays open (`tertunda`). The remaining people are asked about when it
 * continues, or in the next round if it has been open for days. A finished round is not changed.
 */
export async function runPutaran(deps: PadanDeps, sistem: Actor, input: PutaranInput): Promise<RoundEnd> {
  let putaran = await runAct(deps, sistem, (act) => startPutaran(act, input))
  if (deps.calls && putaran.selesai_pada === null) return runRationed(deps, deps.calls, sistem, putaran)
  let kursor: Cursor = putaran
  let diam = 0
  while (putaran.selesai_pada === null) {
    const { kursor_desa, kursor_individu } = kursor
    const from = { ...putaran, kursor_desa, kursor_individu }
    const { list: people, last } = await runAct(deps, sistem, (act) =>
      findOrangDue(act, from, input.halaman ?? PAGE_SIZE),
    )
    if (!last) {
      if (diam > 0 && !putaran.basi) return { putaran, postponed: true }
      return { putaran: await finish(deps, sistem, putaran), postponed: false }
    }
    const hasil = await askDukcapil(deps.findDukcapil, people)
    kursor = last
    diam = isSilent(people, hasil) ? diam + 1 : 0
    if (diam >= SILENT_PAGES) return { putaran, postponed: true }
    if (diam > 0) continue
    putaran = await recordPage(deps, sistem, putaran, { kursor, people, hasil })
    kursor = putaran
    input.onProgress?.(putaran)
  }
  return { putaran, postponed: false }
}

/** More calls than one night has time for. */
const MOST_RATIONED = 200_000
const RATIONED_PAGE = 100

/** A round under a daily calls: the most urgent people first, as far as it reaches. Who was not asked gets no result. */
async function runRationed(
  deps: PadanDeps,
  calls: DailyCalls,
  sistem: Actor,
  begun: Putaran,
): Promise<RoundEnd> {
  let putaran = begun
  let silent = 0
  const due = await runAct(deps, sistem, (act) => findMostUrgent(act, begun, MOST_RATIONED))
  for (let at = 0; at < due.length; at += RATIONED_PAGE) {
    const asked = await runAct(deps, sistem, (act) => openOrang(act, due.slice(at, at + RATIONED_PAGE)))
    const all = await askDukcapil(deps.findDukcapil, asked, 'round')
    const isAnswered = (_: unknown, n: number): boolean => all[n]?.status !== 'layanan_gangguan'
    const page = { kursor: putaran, people: asked.filter(isAnswered), hasil: all.filter(isAnswered) }
    putaran = await recordPage(deps, sistem, putaran, page)
    const isLeft = page.people.length < asked.length || at + RATIONED_PAGE < due.length
    if (isLeft && (await calls.isSpent('round')))
      return { putaran: await finish(deps, sistem, putaran), postponed: false, isCut: true }
    silent = isSilent(asked, all) ? silent + 1 : 0
    if (silent >= SILENT_PAGES) break
  }
  if (silent > 0 && !putaran.basi) return { putaran, postponed: true }
  return { putaran: await finish(deps, sistem, putaran), postponed: false }
}

/** Did the registry answer nothing, although there were people to ask about? */
function isSilent(people: readonly OrangRegister[], hasil: readonly Comparison[]): boolean {
  const asked = hasil.filter((_, at) => people[at]?.orang.nik !== null)
  return asked.length > 0 && asked.every(({ status }) => status === 'layanan_gangguan')
}

/**
 * Records one page and moves the cursor; records nothing when another process has moved it in the meantime. Returns
 * the current state of the round.
 */
function recordPage(
  deps: PadanDeps,
  sistem: Actor,
  putaran: Putaran,
  page: { kursor: Cursor; people: readonly OrangRegister[]; hasil: readonly Comparison[] },
): Promise<Putaran> {
  const hitungan = addCounts(putaran.hitungan, page.hasil)
  return runAct(deps, sistem, async (act) => {
    if (!(await movePutaran(act, putaran, { ...page.kursor, hitungan }))) return getPutaran(act, putaran)
    await recordRound(act, toPadan(page, putaran.putaran_id, deps.masa))
    return { ...putaran, ...page.kursor, hitungan }
  })
}

function addCounts(hitungan: Counts, hasil: readonly Comparison[]): Counts {
  const sum: Record<string, number> = { ...hitungan }
  for (const { status } of hasil) sum[status] = (sum[status] ?? 0) + 1
  return sum
}

function toPadan(
  { people, hasil }: { people: readonly OrangRegister[]; hasil: readonly Comparison[] },
  nomor: string,
  masa: PadanValidity,
): PadanResult[] {
  return people.flatMap(({ individu_id, kode_desa, kode_kabkota, versi }, at) => {
    const banding = hasil[at]
    if (!banding) return []
    const pemadanan_id = uuidFrom('pemadanan', nomor, individu_id, JSON.stringify([banding, versi]))
    const person = { individu_id, kode_desa, kode_kabkota, versi }
    const berlaku_hari = validDays(banding.status, masa)
    return [{ pemadanan_id, ...person, ...banding, berlaku_hari, putaran_id: nomor, sumber: DUKCAPIL }]
  })
}

function finish(deps: PadanDeps, sistem: Actor, putaran: Putaran): Promise<Putaran> {
  const { kode_kabkota } = putaran
  return runAct(deps, sistem, async (act) => {
    const sampai = new Date(act.now.getTime() + 1) // the end is exclusive, so add 1 ms to include this moment
    const rows = await countPadan(act, { kode_kabkota, sampai })
    await closeIdle(act, kode_kabkota)
    await finishPutaran(act, putaran, addUp(rows))
    return getPutaran(act, putaran)
  })
}

/**
 * Checks one person now, using the record that others were merged into: after a repair in the village, or when the
 * registry reports a change. `nomor` identifies the check, so that a retry records nothing twice. Returns false when
 * the service was down.
 */
export async function checkOrang(
  deps: PadanDeps,
  sistem: Actor,
  { individu_id, nomor }: { individu_id: string; nomor: string },
): Promise<boolean> {
  const people = await runAct(deps, sistem, async (act) => {
    return findOrangById(act, await findAkar(act, individu_id))
  })
  const hasil = await askDukcapil(deps.findDukcapil, people)
  const list = toPadan({ people, hasil }, uuidFrom('periksa', nomor), deps.masa)
  await runAct(deps, sistem, (act) =>
    recordRound(
      act,
      list.map((one) => ({ ...one, putaran_id: null })),
    ),
  )
  return hasil.every(({ status }) => status !== 'layanan_gangguan')
}
