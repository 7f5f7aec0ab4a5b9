import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { say } from '../../../platform/lib/language.ts'
import {
  DIFFERENCE_KINDS,
  type Difference,
  type DifferenceKind,
  type Differences,
} from '../../../core/perkara/differences.ts'
import { tellRow } from '../account/account.ts'
import { findAccount } from '../account/account-store.ts'
import { openNames } from '../mend/tell-ralat.ts'
import { isFamilyAid } from '../register/aid.ts'
import type { Impor } from '../store/impor-store.ts'
import { idRange, MOST_ROWS } from '../store/row-ids.ts'
import { type Hal, HEALTH, isWork, WORK } from './beda.ts'
import { findBeda, type StoredBeda } from './beda-store.ts'
import { fieldsOf, listFields } from './field-states.ts'
import { formatField, formatRegistered, formatValues, PRIVATE } from './tell-beda.ts'

const LINES: Readonly<Partial<Record<DifferenceKind, readonly Hal[]>>> = {
  ragu: ['ragu'],
  berubah: [...WORK.filter((hal) => hal !== 'sendiri' && hal !== 'kesehatan'), 'lengkap'],
  bantuan: ['bantuan'],
  mungkin: ['mungkin'],
  baru: ['baru', 'anak', 'sendiri'],
}
const FIRST_LINES = 20
const PAGE_LINES = 200

/** Only one kind, from a row on. */
export interface Part {
  jenis?: DifferenceKind
  dari?: number
  /** Also the people whom the file has brought in. */
  withNew?: boolean
}

export interface Line extends Difference {
  baris: number
  hal?: Hal
  beda_id?: string
  /** The reader can still say whom the row means. */
  isAsked?: boolean
}

export interface FileDifferences extends Differences {
  lines: readonly Line[]
}

/** The differences about people in the register. Each name shown is logged. */
export async function readDifferences(
  act: Act,
  impor: Impor,
  { jenis, dari = 0, withNew = false }: Part = {},
): Promise<FileDifferences> {
  const { impor_id, ringkasan } = impor
  const most = jenis ? PAGE_LINES : FIRST_LINES
  const more: Differences['more'] = {}
  const found: (StoredBeda & { kind: DifferenceKind })[] = []
  const [from, to] = idRange(impor.sidik_bi, 0, MOST_ROWS)
  // somebody protected who stays must look like those who have left with the file
  const hasLeft = sql`b.ditarik and b.hasil is null and b.individu_id between ${from} and ${to}`
  for (const kind of (jenis ? [jenis] : DIFFERENCE_KINDS).filter((one) => one in LINES)) {
    const own = await findBeda(
      act,
      sql`b.impor_id = ${impor_id} and b.hal = any (${LINES[kind]}::text[]) and b.baris >= ${dari}
      and i.protection_level = 'biasa' and i.batal_id is null and not (${hasLeft}) and (b.hal <> 'baru' or ${withNew}::boolean)
      order by b.baris, b.hal, b.individu_id limit ${most + 1}`,
    )
    const next = own[most]?.baris
    if (next) more[kind] = `/petugas/impor/${impor_id}/beda?jenis=${kind}&dari=${next}`
    found.push(...own.filter(({ baris }) => baris !== next).map((one) => ({ ...one, kind })))
  }
  const counts = ringkasan?.counts ?? {}
  const aidOnly = ringkasan?.aidOnly ?? 0
  if (found.length === 0) return { counts, aidOnly, lines: [] }
  const names = await openNames(
    act,
    found.flatMap(({ individu_id, bersama }) => [individu_id, bersama?.individu_id ?? individu_id]),
  )
  const account = await findAccount(act, impor)
  const lines = found.map((one): Line => {
    const { kind, baris, hal, beda_id, menjadi, nama_lengkap } = one
    const place = say('beda.baris', { baris: tellRow(account, baris) })
    const who = hal === 'anak' ? place : `${place}: ${menjadi.nama_lengkap ?? nama_lengkap}`
    const [before, after] = [formatBefore(one, kind, impor), formatAfter(one, names)]
    const isOpen = mayAnswer(act, one, impor)
    const isAsked = isOpen && hal === 'ragu'
    const text =
      isOpen && !isAsked ? `${formatEffect(one, impor)} ${say('beda.bukan_dia')}` : formatEffect(one, impor)
    const effect = isOpen ? { text, href: `/petugas/impor/answerImpor?impor_id=${impor_id}` } : text
    return { kind, baris, hal, beda_id, who, before, after, effect, isAsked }
  })
  return { counts, aidOnly, lines, more }
}

function formatBefore({ hal, semula }: StoredBeda, kind: DifferenceKind, { tahap }: Impor): string {
  // this line hangs on the parent, so it exists before the child does
  if (hal === 'anak' && tahap !== 'selesai') return formatValues(semula)
  if (hal === 'bantuan' && Object.keys(semula).length === 0) return formatValues({ program: [] })
  return formatRegistered(semula, kind === 'berubah' ? PRIVATE : [])
}

/** What the file says. A family without a card is named by a member. */
export function formatAfter(
  { menjadi, bersama, individu_id, written }: StoredBeda,
  names: ReadonlyMap<string, { nama_lengkap: string }>,
): string {
  if (menjadi.hamil_sampai === null) return formatValues({ ...menjadi, status: 'tidak_hamil' })
  if (written) return `${formatValues(menjadi)} · ${say('isi_lembar.tertulis', { kata: written })}`
  if (!bersama) return formatValues(menjadi)
  const nama = bersama.individu_id === individu_id ? undefined : names.get(bersama.individu_id)?.nama_lengkap
  const family = nama ? say('beda.bersama', { nama }) : bersama.isFounder && say('beda.keluarga_sendiri')
  return [family, menjadi.hubungan_keluarga && formatValues(menjadi)].filter(Boolean).join(' · ')
}

function mayAnswer({ actor }: Act, one: StoredBeda, { tahap }: Impor): boolean {
  if (
    !['ragu', 'mungkin'].includes(one.hal) ||
    one.hasil ||
    one.isMisread ||
    one.ditarik ||
    tahap === 'ditarik'
  )
    return false
  return (tahap === 'ditinjau' || one.isOpen) && actor.peran !== 'kepala_opd'
}

function formatEffect(one: StoredBeda, { tahap, tujuan, peran }: Impor): string {
  const { hal, hasil, held, isOpen, menjadi } = one
  if (one.ditarik || hal === 'tetap' || tahap === 'ditarik')
    return say(
      isOpen
        ? 'beda.akibat.batalkan'
        : hasil === 'diterapkan'
          ? 'beda.hasil.dibiarkan'
          : 'beda.hasil.dibatalkan',
    )
  // an earlier version showed the village such lines, and their end would tell it what the register has
  if (hal === 'data' && NEIGHBOURS.includes(peran) && HEALTH.some((name) => name in menjadi))
    return say('beda.hasil.tertutup')
  const applied = listFields(one.kolom, ['diterapkan'])
  if (applied.length > 0 && applied.length < fieldsOf(one.kolom ?? {}).length)
    return say('beda.hasil.sebagian', { kolom: applied.map(formatField).join(', ') })
  if (hasil) return say(`beda.hasil.${hasil}`)
  if (one.isMisread) return say('beda.akibat.salah_baca')
  if (hal === 'ragu') {
    const unanswered = one.isGone ? 'beda.akibat.ragu_pergi' : 'beda.akibat.ragu_usulan'
    return say(tujuan === 'usulan' ? unanswered : 'beda.akibat.ragu')
  }
  if (hal === 'bantuan' && (menjadi.status || 'hubungan_keluarga' in menjadi))
    return say('beda.akibat.bantuan_ikut')
  if (one.isUnsettled) return say('beda.akibat.bantuan_keluarga')
  if (hal === 'bantuan') return formatAidEffect(menjadi.program ?? [])
  if (!isWork(hal)) return say([`beda.akibat.${hal}`], { nama: one.nama_lengkap ?? '' })
  if (one.tenggat !== null && !isOpen)
    return say(one.pengganti_id ? 'beda.hasil.diganti' : 'beda.hasil.selesai')
  const about = say(`beda.hal.${hal === 'kesehatan' ? 'data' : hal}`)
  const state = say(isOpen ? 'beda.akibat.menunggu' : 'beda.akibat.tugas', { hal: about })
  return held ? `${state} ${say('beda.akibat.ditahan')}` : state
}

/** What storing does with the programmes that a row names. */
export function formatAidEffect(program: readonly string[]): string {
  const effect = say('beda.akibat.bantuan')
  return program.some(isFamilyAid) ? `${effect} ${say('beda.dibayar')}` : effect
}
