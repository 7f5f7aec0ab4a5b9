import { sql } from 'kysely'
import { findPresent } from '../../core/kepesertaan/payee/present-records.ts'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import type { KodeKabar, Pembawa } from '../../core/kabar/kabar.ts'
import { insertKabar } from '../../core/kabar/kabar-store.ts'
import type { Akomodasi } from '../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeeds } from '../../core/penduduk/akomodasi/akomodasi-store.ts'
import { chooseRoute } from '../../core/penduduk/akomodasi/letter-form.ts'
import { findAkarBulk } from '../../core/penduduk/merged-store.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { listAllLines, type Ruling } from '../../core/kepesertaan/keputusan.ts'

/** Tells each person whom the last of these decrees adds, ends or gives another amount. */
export async function tellDecree(act: Act, anggaran: Anggaran, signed: readonly Ruling[]): Promise<void> {
  const before = sumRounds(anggaran, signed.slice(0, -1))
  const after = sumRounds(anggaran, signed)
  const notices = new Map<string, KodeKabar>()
  for (const id of new Set([...before.keys(), ...after.keys()])) {
    const kode = judgeChange(anggaran, before.get(id) ?? [], after.get(id) ?? [])
    if (kode) notices.set(id, kode)
  }
  await tellPayees(act, anggaran, notices)
}

/** By payee, her rupiah in each round. */
function sumRounds(anggaran: Anggaran, rulings: readonly Ruling[]): Map<string, number[]> {
  const sums = new Map<string, number[]>()
  for (const [at, lines] of listAllLines(anggaran, rulings).entries())
    for (const { individu_id, jumlah } of lines.values()) {
      const own = sums.get(individu_id) ?? []
      own[at] = (own[at] ?? 0) + jumlah
      sums.set(individu_id, own)
    }
  return sums
}

function judgeChange(
  { jumlah_tahap, mendadak }: Anggaran,
  before: readonly number[],
  after: readonly number[],
): KodeKabar | null {
  const rounds = Array.from({ length: jumlah_tahap }, (_, at) => ({
    was: before[at] ?? 0,
    is: after[at] ?? 0,
  }))
  const changed = rounds.filter(({ was, is }) => was !== is)
  if (changed.length === 0) return null
  if (changed.every(({ is }) => is === 0)) return 'anggaran.berhenti'
  return changed.every(({ was, is }) => was === 0 || (mendadak && is > was))
    ? 'anggaran.masuk'
    : 'anggaran.berubah'
}

interface Addressee {
  individu_id: string
  kode_desa: string
  /** Or is sealed. */
  hasLeft: boolean
}

/** By payee. Whoever confirms may not see her, so nothing is returned. The village brings no letter to somebody who has left. */
export async function tellPayees(
  act: Act,
  { kode_kabkota, kode_desa: owner, mendadak }: Pick<Anggaran, 'kode_kabkota' | 'kode_desa' | 'mendadak'>,
  notices: ReadonlyMap<string, KodeKabar>,
): Promise<void> {
  if (notices.size === 0) return
  await withScope(act, SCOPE.decrees, async () => {
    const roots = await findAkarBulk(act, [...notices.keys()])
    const rootOf = (id: string): string => roots.get(id) ?? id
    const { rows } = await sql<Addressee>`
      select individu_id, kode_desa, status_hidup = 'pindah' or protection_level = 'tersegel' as "hasLeft" from individu
      where kode_kabkota = ${kode_kabkota} and dihapus_pada is null
        and individu_id = any (${[...notices.keys()].map(rootOf)}::uuid[])`.execute(act.tx)
    const people = new Map(rows.map((row) => [row.individu_id, row]))
    // the decree of a village's planned aid needs the date of its meeting
    const hadMeeting = owner !== null && !mendadak
    const needs = await findNeeds(act, hadMeeting ? [...people.keys()] : [])
    const list = [...notices].flatMap(([id, kode]) => {
      const person = people.get(rootOf(id))
      if (!person) return []
      const { individu_id, kode_desa, hasLeft } = person
      const pembawa = hasLeft || !kode_desa.startsWith(owner ?? '') ? ('tim' as const) : ('desa' as const)
      const isAnnounced = hadMeeting && kode === 'anggaran.masuk' && pembawa === 'desa'
      const notice = isAnnounced ? chooseAfterMeeting(needs.of(individu_id)) : { kode, pembawa }
      return { ...notice, individu_id, periode: periodeOf(act.now), kode_desa, kode_kabkota }
    })
    await insertKabar(act, list)
  })
}

/** About a programme in a file. Nobody writes to the dead. */
export async function tellLivingPayees(
  act: Act,
  kode_kabkota: string,
  payees: readonly string[],
  kode: KodeKabar,
): Promise<void> {
  const present = await withScope(act, SCOPE.reconciliation, () => findPresent(act, kode_kabkota, payees))
  const living = payees.filter((id) => present.get(id)?.isLiving)
  await tellPayees(
    act,
    { kode_kabkota, kode_desa: null, mendadak: false },
    new Map(living.map((id) => [id, kode])),
  )
}

/** What an open meeting has decided needs no letter, unless a need may have kept her from hearing it. */
function chooseAfterMeeting(akomodasi: Akomodasi): { kode: KodeKabar; pembawa: Pembawa } {
  if (akomodasi.needs.length === 0) return { kode: 'anggaran.dipilih', pembawa: 'desa' }
  const kode = 'anggaran.masuk'
  // the only envelope of a decree would tell the village of her need
  const wouldTell = !akomodasi.isShared && chooseRoute(akomodasi, kode) === null
  return { kode, pembawa: wouldTell ? 'tim' : 'desa' }
}
