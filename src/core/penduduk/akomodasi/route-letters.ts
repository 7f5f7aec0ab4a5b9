import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import type { Akomodasi } from './akomodasi.ts'
import type { NeedsOf } from './akomodasi-store.ts'
import { chooseRoute, type LetterForm, readLetterForm, type Route } from './letter-form.ts'

/**
 * After so many days a letter starts over once more at most, for her first need, unless the social office records the change.
 * So ticking and unticking needs stalls no removal.
 */
const OPEN_DAYS = 14
const OFFICE: readonly string[] = ['verifikator', 'kepala_opd', 'petugas_lapangan']
/** An older SMS gets no letter because of a new need. */
const SMS_DAYS = 30

/** The needs that hold for one notice. */
export interface NoticeNeeds {
  of(individu_id: string, cases: readonly string[], kabar_id: string): Akomodasi
}

interface Waiting {
  kabar_id: string
  individu_id: string
  perkara_id: string | null
  kode: string
  kode_kabkota: string
  antar: Route | null
  created_at: Date
  isPrinted: boolean
}

/**
 * Makes these records' notices that have not arrived follow their needs. With `before`, a letter that was printed in a form that
 * no longer serves is printed anew; without it, printed letters stay. Returns how many notices have changed.
 */
export async function routeLetters(
  act: Act,
  records: readonly string[],
  now: NoticeNeeds,
  before?: NeedsOf,
): Promise<number> {
  const isByOffice = before !== undefined && OFFICE.includes(act.actor.peran)
  const changed = (await listWaiting(act, records)).flatMap((one) => {
    const cases = one.perkara_id === null ? [] : [one.perkara_id]
    const needs = now.of(one.individu_id, cases, one.kabar_id)
    const antar = chooseRoute(needs, one.kode)
    const isOld = act.now.getTime() - one.created_at.getTime() >= OPEN_DAYS * DAY_MS
    const isSettled = isOld && one.antar !== null && !isByOffice
    if (isSettled && (one.isPrinted || antar === null)) return []
    if (!one.isPrinted) return antar === one.antar ? [] : [{ ...one, antar }]
    if (!before) return []
    const printed = readLetterForm(before.of(one.individu_id, cases))
    return antar !== one.antar || !isSame(printed, readLetterForm(needs)) ? [{ ...one, antar }] : []
  })
  // the ids of the prints stay: that paper exists
  for (const [kode_kabkota, own] of Map.groupBy(changed, (one) => one.kode_kabkota))
    await sql`update kabar k set antar = n.antar, dicetak_pada = null, dicetak_dinas = null
      from unnest(${own.map((one) => one.kabar_id)}::uuid[], ${own.map((one) => one.antar)}::text[]) as n (kabar_id, antar)
      where k.kabar_id = n.kabar_id and k.kode_kabkota = ${kode_kabkota} and k.status <> 'sampai'`.execute(
      act.tx,
    )
  return changed.length
}

async function listWaiting({ tx, now }: Act, records: readonly string[]): Promise<Waiting[]> {
  if (records.length === 0) return []
  const { rows } = await sql<Waiting>`
    select kabar_id, individu_id, perkara_id, kode, kode_kabkota, antar, created_at,
      dicetak_pada is not null or dicetak_dinas is not null as "isPrinted"
    from kabar where individu_id = any (${records}::uuid[]) and ${inRegency(tx)} and kanal <> 'halaman'
      and (status = 'antre' or status = 'terkirim' and created_at >= ${new Date(now.getTime() - SMS_DAYS * DAY_MS)})`.execute(
    tx,
  )
  return rows
}

function isSame(a: LetterForm, b: LetterForm): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}
