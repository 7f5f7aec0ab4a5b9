import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { createSign } from '../../../platform/audit/ledger.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { findUsul, ownKabkota, type Usul } from '../../../core/perkara/approval/usul-store.ts'
import type { About, Cell, Section } from '../../../core/perkara/look.ts'
import { DRAWN_ROWS, drawRows } from '../../../core/work/draw-rows.ts'
import { nameOfProgram } from '../../../core/aturan/load-programs.ts'
import { programAddress } from '../../program/public.ts'
import { findNames, findVillages } from '../catatan/find-names.ts'
import { lockReports } from '../laporan/sending.ts'
import { decideSusulan, monthOfFailure, recordDecision } from './decide-susulan.ts'
import { CAUSES, findExcluded, findUndecided, type Undecided } from './find-undecided.ts'
import { decideAddress, formatMonths } from './look-susulan.ts'
import { findWriteOffLines } from '../write-off/decide-write-off.ts'

/** Names on the form. The count and the sum are always those of the whole round. */
const MOST_NAMED = 1_000

const Asked = Type.Object({
  program: decideSusulan.fields.program,
  periode: decideSusulan.fields.periode,
  sebab_susulan: Type.Enum([...CAUSES]),
})
type Asked = Static<typeof Asked>

/**
 * `decideSusulan` for all of a programme's month that have one cause, and were known when the head sent it. Payees who are
 * dead, protected or gone, or who have a request of their own, are left out. `dikeluarkan` can only be answered `gugur`. Problem masukan.tidak_sah when nobody waits, or
 * more people than the `jumlah_susulan` that the head saw.
 */
export const decideSusulanBulk = defineOfficeAct('penerima', 'decideSusulanBulk', {
  isFromRow: true,
  about: aboutRound,
  countedBy: 'jumlah_susulan',
  correction: { final: 'susulan' },
  kedua: 'kepala_opd',
  oleh: ['verifikator'],
  fields: {
    ...Asked.properties,
    jumlah_susulan: Type.Integer({ minimum: 1, maximum: 10_000_000 }),
    putusan_susulan: decideSusulan.fields.putusan_susulan,
    keterangan_temuan: Type.String({ minLength: 10, maxLength: 500, pattern: '\\S' }),
  },
  tanda: () => ({}),
  async check(act, input) {
    if (input.sebab_susulan === 'dikeluarkan' && input.putusan_susulan !== 'gugur')
      throw new Problem('masukan.tidak_sah', {}, undefined, { putusan_susulan: 'galat.hanya_gugur' })
    await getRound(act, input, null)
  },
  async run(act, input, first) {
    await lockReports(act, ownKabkota(act))
    const request = await findUsul(act, input.peristiwa_id)
    const rows = await getRound(act, input, request)
    const failures = rows.flatMap((one) => one.failures)
    const failed = input.putusan_susulan === 'gugur' ? failures.map(monthOfFailure) : []
    const lines = [
      ...rows.flatMap((one) => one.lines ?? []),
      ...(await findWriteOffLines(act, input.program, failed)),
    ]
    const waiting = {
      debts: rows.flatMap(({ debts }) => debts),
      failures,
      lines: lines.filter(({ isOpen }) => isOpen),
    }
    await recordDecision(act, waiting, { ...input, first, proposed: request?.waktu ?? act.now })
  },
})

async function getRound(
  act: Act,
  input: Asked & { jumlah_susulan: number },
  request: Usul | null,
): Promise<Undecided[]> {
  const rows = await findRound(act, input, request)
  if (rows.length > 0 && rows.length <= input.jumlah_susulan) return rows
  const fault = rows.length === 0 ? 'galat.tanpa_utang' : 'galat.susulan_bertambah'
  throw new Problem('masukan.tidak_sah', {}, undefined, { putusan_susulan: fault })
}

async function findRound(act: Act, asked: Asked, request: Usul | null): Promise<Undecided[]> {
  if (request && request.kode_kabkota !== ownKabkota(act)) return []
  const all =
    asked.sebab_susulan === 'dikeluarkan'
      ? await findExcluded(act, asked.program, asked.periode, request)
      : await findUndecided(act, asked.program, request)
  return all.filter(({ dari, cause }) => dari === asked.periode && cause === asked.sebab_susulan)
}

/** Both officers read the same drawn rows. The form also lists the others. */
async function aboutRound(act: Act, typed: Readonly<Record<string, unknown>>): Promise<About | null> {
  const { peristiwa_id } = typed
  if (!Value.Check(Asked, typed)) return null
  const { program, periode, sebab_susulan } = typed
  const request = typeof peristiwa_id === 'string' ? await findUsul(act, peristiwa_id) : null
  const rows = await findRound(act, typed, request)
  if (rows.length === 0) return null
  const seed = createSign(act.keystore)('susulan', program, periode, sebab_susulan)
  // a request's card has only the drawn rows, and each name that is read is logged
  const most = request ? DRAWN_ROWS : MOST_NAMED
  const named = await tellRows(
    act,
    drawRows(rows, ({ individu_id }) => individu_id, seed, most),
  )
  const [drawn, others] = [named.slice(0, DRAWN_ROWS), named.slice(DRAWN_ROWS)]
  const title = nameOfProgram(program)
  const summary = [
    [say('program'), title],
    [say('periode'), formatPeriode(periode)],
    [say('sebab_susulan'), say(`sebab_susulan.${sebab_susulan}`)],
    [
      say('jumlah_susulan'),
      say(rows.length > DRAWN_ROWS ? 'susulan.sebagian' : 'buku.angka', { jumlah: rows.length }),
    ],
    [say('buku.nilai_temuan'), formatAmount(sumBy(rows, ({ jumlah }) => jumlah ?? NaN))],
  ]
  const rest: Section = {
    title: say('susulan.lainnya', { jumlah: others.length, semua: rows.length - drawn.length }),
    rows: others,
    isFolded: true,
  }
  return {
    title,
    sections: [
      { title: say('buku.tentang'), rows: summary },
      { title: say('susulan.dibaca'), rows: drawn },
    ],
    beside: others.length > 0 ? [rest] : [],
    links: [],
    presets: [],
    values: {},
    back: { href: programAddress(program), text: title },
    chosen: { program, periode, sebab_susulan, jumlah_susulan: String(rows.length) },
    ...(sebab_susulan === 'dikeluarkan' && {
      choices: { putusan_susulan: [{ value: 'gugur', text: say('putusan_susulan.gugur') }] },
    }),
  }
}

/** For the head, each name leads to the form that decides it alone. */
async function tellRows(act: Act, rows: readonly Undecided[]): Promise<Cell[][]> {
  const isHead = act.actor.peran === 'kepala_opd'
  const nameOf = await findNames(
    act,
    rows.map(({ individu_id }) => individu_id),
  )
  const villages = await findVillages(act, rows)
  return rows.map((one) => {
    const text = `${nameOf(one.individu_id)}, ${villages.get(one.kode_desa) ?? one.kode_desa}`
    return [
      isHead ? { text, href: decideAddress(one) } : text,
      `${formatMonths(one)}: ${formatAmount(one.jumlah)}`,
    ]
  })
}

function formatAmount(jumlah: number | null): string {
  return jumlah ? say('buku.rupiah', { jumlah }) : say('buku.tidak_diketahui')
}
