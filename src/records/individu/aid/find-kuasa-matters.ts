import { sql } from 'kysely'
import { addAsked } from '../../../core/kepesertaan/payee/asked-delivery.ts'
import { findUnderAge } from '../../../core/kepesertaan/payee/dead-or-young.ts'
import { findHandoverNeeds, type HandoverNeeds } from '../../../core/kepesertaan/payee/handover-needs.ts'
import { findKuasa, type Kuasa } from '../../../core/kepesertaan/payee/kuasa.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { dueAfter } from '../../../core/work/work.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { findRecordBulk, type Person } from '../open-person.ts'
import { findPaid, type Paid } from './find-paid.ts'
import { findHeldKuasa, type HeldKuasa } from './held-kuasa.ts'
import { isPaidSql } from '../../../core/kepesertaan/denied-reports.ts'
import { findProposedSubjects } from '../../../core/perkara/approval/find-proposed.ts'

/**
 * A handover that waits for an officer. `antar`: she cannot come, or has stopped her collector. `sendirian`: she is to be seen
 * alone, and somebody collects for her; `keluarga`: a relative is the family's payee. `tanya`: a collector was paid for the first time.
 * `ditunda`: two officers have agreed to a handover, and nobody has asked her alone.
 */
export interface KuasaMatter {
  sebab: 'antar' | 'sendirian' | 'keluarga' | 'tanya' | 'ditunda'
  person: Person
  /** Who collects for her, or is paid for the family. */
  other_id: string | undefined
  held?: HeldKuasa
  due: Date
}

const DECIDE_DAYS = 3
const ASK_DAYS = 30

/** One for each person, the earliest due date first. */
export async function findKuasaMatters(act: Act, kode_kabkota: string): Promise<KuasaMatter[]> {
  const all = [...(await findOfPaid(act, kode_kabkota)), ...(await findOfHeld(act, kode_kabkota))]
  const newest = new Map(all.map((one) => [one.person.individu_id, one]))
  return [...newest.values()].toSorted((a, b) => a.due.getTime() - b.due.getTime())
}

async function findOfHeld(act: Act, kode_kabkota: string): Promise<KuasaMatter[]> {
  const matters: KuasaMatter[] = []
  for (const held of (await findHeldKuasa(act)).filter((one) => one.kode_kabkota === kode_kabkota)) {
    const [person] = await findRecordBulk(act, [held.isi.individu_id])
    const due = dueAfter(held.waktu, DECIDE_DAYS)
    if (person?.status_hidup === 'hidup')
      matters.push({ sebab: 'ditunda', person, other_id: held.isi.wakil_id, held, due })
  }
  return matters
}

/** Of people who have aid to collect. Not those for whom a case or the head's approval waits. */
async function findOfPaid(act: Act, kode_kabkota: string): Promise<KuasaMatter[]> {
  const needs = await findHandoverNeeds(act, kode_kabkota)
  const collected = await findFirstCollected(act, kode_kabkota)
  const ids = [...new Set([...needs.keys(), ...collected.keys()])]
  if (ids.length === 0) return []
  const busy = await findBusy(act, kode_kabkota)
  const people = (await findRecordBulk(act, ids)).filter(
    ({ status_hidup, records }) => status_hidup === 'hidup' && !records.some((id) => busy.has(id)),
  )
  const paid = await findPaid(act, kode_kabkota, people)
  const individuIds = [...paid].flatMap(([id, { relative_id }]) => [id, relative_id ?? []].flat())
  const kuasa = await addAsked(act, kode_kabkota, await findKuasa(act, { kode_kabkota, individuIds }), needs)
  const children = await findUnderAge(act, { kode_kabkota, individuIds: [...paid.keys()] })
  return people.flatMap((person): KuasaMatter[] => {
    const { individu_id: id, records } = person
    const aid = paid.get(id)
    if (!aid) return []
    const [own, said] = [kuasa.get(id), needs.get(id)]
    const { relative_id = '' } = aid
    const isArranged =
      busy.has(relative_id) || records.includes(kuasa.get(relative_id)?.wakil?.individu_id ?? '')
    const first = records.map((record) => collected.get(record)).find(Boolean)
    const sebab = findCause({ aid, own, said, isChild: children.has(id), isArranged })
    const other_id = sebab === 'keluarga' ? relative_id : own?.wakil?.individu_id
    if (!sebab)
      return first?.paidAt && other_id
        ? [{ sebab: 'tanya', person, other_id, due: dueAfter(first.paidAt, ASK_DAYS) }]
        : []
    const days = [aid.since, ...[said?.askedAt, first?.stoppedAt].map((at) => (at ? dateOf(at) : ''))]
    return [{ sebab, person, other_id, due: dueAfter(days.toSorted().at(-1) || act.now, DECIDE_DAYS) }]
  })
}

interface Facts {
  aid: Paid
  own: Kuasa | undefined
  said: HandoverNeeds | undefined
  isChild: boolean
  /** She collects for the family's payee, or officers are about to decide that. */
  isArranged: boolean
}

function findCause({ aid, own, said, isChild, isArranged }: Facts): KuasaMatter['sebab'] | null {
  // officers who recorded a handover since have weighed her wish
  const isAlone = said?.needs.includes('sendirian') && !(own && said.had('sendirian', own.waktu))
  const isBarred = said?.isAloneHeard && own?.isLapsed
  if (aid.isPayee && (isBarred || (isAlone && (isChild || own?.wakil)))) return 'sendirian'
  if (aid.isPayee && own?.isDeliveryAsked) return 'antar'
  return isAlone && aid.relative_id && !isChild && !isArranged ? 'keluarga' : null
}

interface Collected {
  individu_id: string
  /** The first report of a payment, while officers have named this collector only once. */
  paidAt: Date | null
  stoppedAt: Date | null
}

/** Those whose newest arrangement is a collector, who has been paid or stopped since. */
async function findFirstCollected({ tx }: Act, kode_kabkota: string): Promise<Map<string, Collected>> {
  const here = sql`kode_kabkota = ${kode_kabkota}`
  const { rows } = await sql<Collected>`
    select k.individu_id,
      case when not exists (select o.urutan from kuasa o
        where o.individu_id = k.individu_id and o.urutan < k.urutan and o.wakil_id = k.wakil_id and o.${here})
      then least(
        (select min(b.waktu) from pembayaran b where b.individu_id = k.individu_id and ${IS_COLLECTED} and b.${here}),
        (select min(b.waktu) from anggota_keluarga a
          join pembayaran b on b.keluarga_id = a.keluarga_id and b.kode_kabkota = a.kode_kabkota
          where a.individu_id = k.individu_id and a.sampai is null and ${IS_COLLECTED} and a.${here})) end as "paidAt",
      (select min(p.created_at) from perubahan u join perkara p on p.perkara_id = u.perkara_id and p.kode_kabkota = u.kode_kabkota
        where u.kuasa_semula = k.kuasa_id and u.cara_diminta = 'dihentikan' and u.${here}) as "stoppedAt"
    from kuasa k
    where k.${here} and k.cara_terima = 'diambilkan' and not exists (select n.urutan from kuasa n
      where n.individu_id = k.individu_id and n.urutan > k.urutan and n.${here})`.execute(tx)
  return new Map(rows.filter((row) => row.paidAt ?? row.stoppedAt).map((row) => [row.individu_id, row]))
}

const IS_COLLECTED = sql`${isPaidSql('b')} and b.program <> 'PBI' and b.tanggal >= k.hari`

async function findBusy(act: Act, kode_kabkota: string): Promise<Set<string>> {
  const proposed = await findProposedSubjects(act, kode_kabkota, 'recordKuasa')
  return new Set([...proposed, ...(await findRequesting(act, kode_kabkota))])
}

/** Those from whose page a request about the handover is open, or was open at that moment. */
export async function findRequesting({ tx }: Act, kode_kabkota: string, at?: Date): Promise<string[]> {
  const isOpen = at
    ? sql`p.created_at <= ${at} and (p.tenggat is not null or exists (select e.urutan from peristiwa e
        where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.waktu > ${at}))`
    : sql`p.tenggat is not null`
  const { rows } = await sql<{ individu_id: string }>`
    select p.individu_id from perubahan u join perkara p on p.perkara_id = u.perkara_id and p.kode_kabkota = u.kode_kabkota
    where u.kode_kabkota = ${kode_kabkota} and u.cara_diminta is not null and ${isOpen}`.execute(tx)
  return rows.map(({ individu_id }) => individu_id)
}
