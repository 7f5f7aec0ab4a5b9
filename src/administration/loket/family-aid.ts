import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { bahasaShown, noteEnglish, say } from '../../platform/lib/language.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { findText } from '../../platform/lib/words/words.ts'
import { isProgramBantuan } from '../../core/kepesertaan/program-bantuan.ts'
import type { Receives } from '../../core/kepesertaan/receives.ts'
import { formatPeriode, formatTanggal } from '../../core/periode/calendar.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { readTogether } from '../../platform/db/read-together.ts'
import {
  type Family,
  formatAidState,
  formatLocalName,
  formatLocalState,
  hasEnded,
  peopleOf,
} from '../../records/individu/public.ts'
import {
  findLocalPayments,
  findPayments,
  formatStatus,
  type Payment,
  withoutGonePayees,
} from '../../benefits/pembayaran/public.ts'
import { FOR_PEOPLE, nameOfProgram } from '../../core/aturan/load-programs.ts'
import { shownName } from '../../core/penduduk/individu.ts'
import { findFollowed, type Followed } from '../../core/kepesertaan/follow-payees.ts'
import { findPayeesAway } from '../../benefits/penetapan/public.ts'
import { regencyOfCode } from '../../core/kepesertaan/anggaran.ts'
import { findLocalAid, type Members, type LocalAid, mayName } from '../../core/kepesertaan/local-aid.ts'

/** What a family receives, as far as this officer may read it. */
export interface Aid {
  receives: readonly Followed[]
  /** Newest first. */
  payments: readonly Payment[]
  /** Programmes whose recipient for the family is protected: they count as that person's. */
  withheld: readonly string[]
  /** Payees who have left the household. */
  away: readonly string[]
  /** From programmes made by form. */
  local: readonly (LocalAid & { payments: readonly Payment[] })[]
}

/** The aid and payments of a family and of the people whom its page shows. */
export async function findAid(act: Act, family: Family): Promise<Aid> {
  const { keluarga_id, kode_kabkota, hasHidden } = family
  const individuIds = peopleOf(family).flatMap(({ records }) => records)
  const keluargaIds = keluarga_id === null ? [] : [keluarga_id]
  const [all, local] = await readTogether(act, [
    () => findFollowed(act, { individuIds, keluargaIds, kode_kabkota }),
    () => findLocal(act, { kode_kabkota, individuIds, keluarga_id }),
  ])
  const known = await findPlainRecipients(
    act,
    family,
    all.flatMap(({ penerima_id }) => penerima_id ?? []),
  )
  const plain = all.filter(({ penerima_id }) => penerima_id === null || known.includes(penerima_id))
  const withheld = all
    .map(({ program }) => program)
    .filter((program) => !plain.some((one) => one.program === program))
  const isNeighbour = NEIGHBOURS.includes(act.actor.peran)
  // a mover's family keeps its place, so to the village a sealed payee's does too
  const receives = all.filter((one) => plain.includes(one) || (isNeighbour && holderOf(one) === null))
  const own = new Set([...individuIds, ...keluargaIds])
  const left = receives.filter(({ isFollowed }) => isFollowed && !isNeighbour)
  const ids = [...own, ...left.flatMap((one) => one.keluarga_id ?? [])]
  const isOwn = (one: Payment): boolean => own.has(one.individu_id ?? one.keluarga_id ?? '')
  const isLeft = (one: Payment): boolean =>
    left.some((place) => place.program === one.program && place.keluarga_id === one.keluarga_id)
  const payments = (await findPayments(act, { ids, kode_kabkota }, ''))
    .filter((one) => regencyOfCode(one.program) === null && (isOwn(one) || isLeft(one)))
    // other news gives a reason, and an amount tells how many members count, and for what
    .filter(({ program, keadaan }) => !withheld.includes(program) && (!isNeighbour || keadaan === 'dibayar'))
    .map((one) => (isNeighbour || hasHidden || !isOwn(one) ? { ...one, jumlah: null } : one))
  const payees = receives.flatMap(({ penerima_id }) => penerima_id ?? [])
  return {
    receives,
    payments: isNeighbour ? await withoutGonePayees(act, { kode_kabkota, individuIds }, payments) : payments,
    withheld,
    away: await findPayeesAway(act, { individuIds, kode_kabkota }, payees),
    local,
  }
}

/** Of another's programme a village reads what it does of national aid: that it is given, and when it was paid. */
async function findLocal(act: Act, family: Members): Promise<Aid['local']> {
  const found: Aid['local'][number][] = []
  for (const aid of await findLocalAid(act, family)) {
    const isNamed = mayName(act.actor, aid.anggaran)
    if (!isNamed && !aid.isReceiving) continue
    const payments = await findLocalPayments(act, aid)
    const paid = payments.filter(({ keadaan }) => keadaan === 'dibayar')
    found.push({ ...aid, payments: isNamed ? payments : paid.map((one) => ({ ...one, jumlah: null })) })
  }
  return found
}

/** The people whom the page shows, and those of these payees who are not protected: they may have died or left since. */
export async function findPlainRecipients(
  act: Act,
  family: Family,
  payees: readonly string[],
): Promise<string[]> {
  const { kode_kabkota } = family
  const shown = peopleOf(family).flatMap(({ records }) => records)
  const ids = payees.filter((id) => !shown.includes(id))
  if (ids.length === 0) return shown
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from individu
    where individu_id = any (${ids}::uuid[])
      and kode_kabkota = ${kode_kabkota} and protection_level = 'biasa'`.execute(act.tx)
  return [...shown, ...rows.map(({ individu_id }) => individu_id)]
}

/** One programme of a family, in one state. */
export interface AidLine {
  /** Null for a programme made by form. */
  program: string | null
  name: string
  holders: string
  state: Cell
  /** It has begun, and has not ended. */
  isReceived: boolean
  /** Newest first. */
  payments: readonly Payment[]
}

/** The lines as a table, each with its last payment. */
export function formatAidLines(lines: readonly AidLine[]): Section {
  return {
    title: say('keluarga.rincian_bantuan'),
    columns: [say('label.program'), say('label.untuk'), say('label.keadaan'), say('keluarga.dibayar')],
    rows: lines.map(({ name, holders, state, payments }) => [
      name,
      holders,
      state,
      formatLastPayment(payments),
    ]),
  }
}

export function listAidLines(act: Act, family: Family, { receives, payments, away, local }: Aid): AidLine[] {
  const { person, members } = family
  const deceased =
    person.status_hidup === 'meninggal'
      ? { records: person.records, isLast: members.length === 0 }
      : undefined
  const stateOf = (one: Followed): Receives['status'] | 'berakhir' =>
    one.status === 'ikut' && hasEnded(deceased, holderOf(one)) ? 'berakhir' : one.status
  const groups = Map.groupBy(receives, (one) => [one.program, stateOf(one), one.isFollowed].join())
  const lines = [...groups.values()].flatMap((group): AidLine[] => {
    const [first] = group
    if (!first) return []
    const isPending =
      stateOf(first) !== 'berakhir' && group.every(({ tanggal_sumber }) => tanggal_sumber === null)
    const state: Cell = isPending
      ? {
          text: '',
          tag: say(first.isFollowed ? 'keluarga.ikut_pindah' : 'sebutan.sedang_didaftarkan'),
          tone: 'info',
        }
      : formatAidState(stateOf(first))
    // news of a family's aid that came under a sealed member's NIK is stored as hers
    const own = payments.filter(
      ({ program, individu_id }) =>
        program === first.program &&
        (individu_id === null || group.some((one) => [null, individu_id].includes(holderOf(one)))),
    )
    const isAway = group.every(({ penerima_id }) => away.includes(penerima_id ?? ''))
    const holders = isAway ? say('keluarga.orang_luar') : formatHolders(family, group)
    const { program } = first
    const isReceived = stateOf(first) === 'ikut' && !isPending
    return [{ program, name: formatProgram(program), holders, state, isReceived, payments: own }]
  })
  for (const aid of local) {
    const payee = peopleOf(family).filter(({ records }) => records.includes(aid.individu_id))
    const holders = formatSome(family, payee) || say('keluarga.orang_luar')
    const state = formatLocalState(act, aid, deceased)
    const isReceived = typeof state !== 'string' && state.tone !== 'info'
    lines.push({
      program: null,
      name: formatLocalName(act, aid),
      holders,
      state,
      isReceived,
      payments: aid.payments,
    })
  }
  return lines
}

/** As officers say it: "PKH", "Sembako". */
export function formatShortProgram(program: string): string {
  if (isProgramBantuan(program) && /^[A-Z]{3}$/.test(program)) return program
  return noteEnglish(findText(bahasaShown(), `saya.nama.${program}`) ?? '') || formatProgram(program)
}

export function formatProgram(program: string): string {
  return isProgramBantuan(program) ? say(`nama_bantuan.${program}`) : nameOfProgram(program)
}

/** The person whose aid it is; null for that of a family. A local programme names its person as the recipient. */
function holderOf({ program, individu_id, penerima_id }: Receives): string | null {
  return individu_id ?? (FOR_PEOPLE.includes(program) ? penerima_id : null)
}

function formatHolders(family: Family, group: readonly Followed[]): string {
  const holders = peopleOf(family).filter(({ records }) =>
    group.some((one) => records.includes((one.isFollowed ? one.penerima_id : holderOf(one)) ?? '')),
  )
  return formatSome(family, holders) || say('sebutan.keluarganya')
}

/** Some members by name. All of them stand in their own table. */
export function formatSome(family: Family, people: ReturnType<typeof peopleOf>): string {
  if (people.length > 1 && people.length === peopleOf(family).length)
    return say('keluarga.semua', { jumlah: people.length })
  return people.map(({ fakta }) => shownName(fakta)).join(', ')
}

/** The last payment, and newer news if there is any: why the next one has not come. */
function formatLastPayment(payments: readonly Payment[]): string {
  const [newest] = payments
  const paid = payments.find(({ keadaan }) => keadaan === 'dibayar')
  const lines: string[] = []
  if (paid) {
    const amount = paid.jumlah === null ? '' : `, Rp${formatAngka(bahasaShown(), paid.jumlah)}`
    lines.push(`${paid.isUndated ? say('buku.tanpa_tanggal') : formatTanggal(paid.tanggal)}${amount}`)
  }
  if (newest && newest !== paid) lines.push(`${formatPeriode(newest.periode)}: ${formatStatus(newest)}`)
  return lines.join('\n') || say('keluarga.tanpa_pembayaran')
}
