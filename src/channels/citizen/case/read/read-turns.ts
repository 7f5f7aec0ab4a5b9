import type { Act } from '../../../../platform/audit/act.ts'
import { takesCases } from '../../../../platform/db/installation/layanan.ts'
import { dateOf, endOfDate } from '../../../../core/periode/wib.ts'
import { type Perkara, readPerkara } from '../../../../core/perkara/perkara-store.ts'
import { findShownDue, readDue } from '../../../../core/perkara/read-due.ts'
import { readSteps } from '../../../../core/perkara/read-steps.ts'
import { findKind, type Kind, stepsOn } from '../../../../core/perkara/steps.ts'
import { findShown } from '../../../../benefits/pengesahan/public.ts'
import type { Holder } from '../../../../administration/akses/ticket/holder.ts'
import type { Party, Turn } from '../own-case.ts'
import { readMissedDate } from './read-missed-dates.ts'
import { listOwnCases, type Tie, type TiedCase } from '../../../../administration/akses/ticket/tie.ts'

const MOST_TURNS = 8

/** The open cases that the holder may know of, with who owes the next step and by when. A family's cases at one step are one. */
export async function readTurns(act: Act, tie: Tie, holder: Holder): Promise<Turn[]> {
  const own = listOwnCases(tie, holder)
  const isTold = (one: TiedCase) => {
    const toldTo = findKind(one.jenis)?.citizen?.toldTo
    return one.tenggat !== null && (toldTo === 'family' || (toldTo === 'person' && own.includes(one)))
  }
  const here = own.filter(({ akar_id }) => akar_id === holder.akar_id)
  const told = [...new Set([...here, ...own, ...tie.cases])].filter(isTold)
  const bundles = Map.groupBy(told, ({ jenis, status }) => `${jenis} ${status}`)
  const turns: Turn[] = []
  for (const [one] of [...bundles.values()].slice(0, MOST_TURNS)) {
    const kind = one && findKind(one.jenis)
    const [perkara] = kind ? await readPerkara(act, kind, [one.perkara_id]) : []
    const turn = kind && perkara && (await readTurn(act, kind, perkara))
    if (one && turn) turns.push({ ...turn, isHere: here.includes(one), isOwn: own.includes(one) })
  }
  return turns
}

/** Null where nobody will take the next step. */
async function readTurn(
  act: Act,
  kind: Kind,
  perkara: Perkara,
): Promise<Omit<Turn, 'isHere' | 'isOwn'> | null> {
  const { jenis, kode_desa } = perkara
  const audience = kind.citizen?.audiences.subjek ?? kind.citizen?.audiences.pembuat
  if (!audience || !takesCases(act, kode_desa)) return null
  const steps = await readSteps(act, kind, perkara)
  const shown = await findShown(act, perkara, steps)
  const status = audience.status(shown.status, kind)
  if (status === 'tanpa_izin' || (await kind.citizen?.findStalled?.(act, status, kode_desa))) return null
  const lastDay = lastDayToAnswer(perkara)
  const isAnswered =
    steps.at(-1)?.tindakan.startsWith('answer') || (lastDay !== null && lastDay < dateOf(act.now))
  const party =
    ANSWERS.includes(status) && !isAnswered ? 'anda' : findParty(act, kind, { ...perkara, status })
  const hasDue = audience.hasDue && shown.hasDue && status !== 'diteruskan'
  const due =
    party === 'anda' && lastDay !== null ? endOfDate(lastDay) : hasDue ? findShownDue(act, perkara) : null
  const title = await kind.citizen?.titleOf?.(act, perkara)
  const missed = hasDue ? await readMissedDate(act, perkara, (one) => audience.status(one, kind)) : null
  return { jenis, status, party, missed, ...(title && { title }), ...readDue(act.now, due) }
}

function lastDayToAnswer({ rinci }: Perkara): string | null {
  const has = typeof rinci === 'object' && rinci !== null && 'jawab_sampai' in rinci
  return has && typeof rinci.jawab_sampai === 'string' ? rinci.jawab_sampai : null
}

/** Statuses in which the person may answer before an officer decides. */
const ANSWERS: readonly string[] = ['diusulkan_tidak_layak', 'penghapusan_diusulkan']

/** Statuses whose next step the program or an officer only records: it is somebody else's. */
const WAITS_FOR: Readonly<Record<string, Party>> = {
  perlu_dilengkapi: 'anda',
  perlu_perbaikan: 'desa',
  menunggu_pengesahan: 'bupati',
  lolos_daerah: 'bupati',
  disahkan: 'kementerian',
  diserahkan: 'kementerian',
  dikirim: 'kementerian',
  padan: 'kementerian',
  qa: 'kementerian',
  lolos: 'kementerian',
  diteruskan: 'kementerian',
  menunggu_daftar: 'kementerian',
  menunggu_peringkat: 'kementerian',
  menunggu_nik: 'dukcapil',
  menunggu_dukcapil: 'dukcapil',
  ditetapkan: 'bpjs',
  didaftarkan_bpjs: 'bpjs',
}

const OFFICE_OF: Readonly<Record<string, Party>> = { operator_desa: 'desa', pusdatin: 'kementerian' }
/** Nobody waits for these: they end a case early, or go back. */
const NOT_AWAITED = /^(withdraw|merge|request|stop|answer)/

/** Otherwise the office of the step table's first role. */
export function findParty(
  { luar }: Act,
  kind: Kind,
  { status, jalur }: Pick<Perkara, 'status' | 'jalur'>,
): Party {
  const step = stepsOn(kind, luar).find(
    (one) => one.dari === status && one.jalur === jalur && !NOT_AWAITED.test(one.tindakan),
  )
  return WAITS_FOR[status] ?? OFFICE_OF[step?.peran ?? ''] ?? 'dinas'
}
