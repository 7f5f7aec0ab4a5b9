import type { Act } from '../../platform/audit/act.ts'
import { NEIGHBOURS, INSIDE } from '../../platform/db/protection.ts'
import { say, bahasaShown } from '../../platform/lib/language.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { formatPeriode } from '../../core/periode/calendar.ts'
import type { Section } from '../../core/perkara/look.ts'
import {
  type Balance,
  findLocalLines,
  findOwnBalances,
  listStillOwed,
} from '../../benefits/pembayaran/public.ts'
import { type Family, peopleOf } from '../../records/individu/public.ts'
import { formatProgram, type Aid } from './family-aid.ts'
import { nextPeriode, periodeOf, addPeriode } from '../../core/periode/wib.ts'
import { listMonths } from '../../core/aturan/owed-months.ts'
import { mayName } from '../../core/kepesertaan/local-aid.ts'

const MONTHS_SHOWN = 6
const SUMS = ['owed', 'paid', 'returned', 'outstanding', 'excess', 'cancelled'] as const

/**
 * What the family is still owed and, once payments are reported, each recent period's balance. It would tell neighbours in
 * the village office of an appeal or a removal.
 */
export async function lookBalance(act: Act, family: Family, { payments }: Aid): Promise<Section[]> {
  if (NEIGHBOURS.includes(act.actor.peran)) return []
  const individuIds = peopleOf(family).flatMap(({ records }) => records)
  const isInside = INSIDE.includes(act.actor.peran)
  const isReported = isInside && payments.some(({ jumlah }) => jumlah !== null)
  const end = nextPeriode(periodeOf(act.now))
  const recent = isReported ? listMonths(addPeriode(end, -MONTHS_SHOWN), end) : []
  const balances = await findOwnBalances(act, { ...family, individuIds }, recent)
  const rows = listStillOwed(balances).map(({ program, months, jumlah, keadaan }) => [
    formatProgram(program),
    months.map(formatPeriode).join(', '),
    formatSum(isInside ? jumlah : null),
    say(`susulan.keadaan.${keadaan}`),
  ])
  const columns = [say('label.program'), say('periode'), say('lihat_pembayaran.jumlah'), say('label.keadaan')]
  const told = balances.filter((one) => isReported && one.isWhole && one.mayTellAmounts)
  return [{ title: say('susulan.terutang'), columns, rows }, formatBalances(told)].filter(
    (one) => one.rows.length > 0,
  )
}

/** Newest first, without the columns that are empty. */
function formatBalances(balances: readonly Balance[]): Section {
  const parted = balances.map((one) => {
    const writtenOff = one.writeOff?.jumlah ?? 0
    return { ...one, cancelled: writtenOff, moved: one.cancelled - writtenOff }
  })
  const sums = [...SUMS, 'moved' as const].filter((name) => parted.some((one) => one[name]))
  const rows = parted
    .filter((one) => sums.some((name) => one[name]))
    .toSorted((a, b) => b.months.join().localeCompare(a.months.join()) || a.program.localeCompare(b.program))
    .map((one) => [
      formatProgram(one.program),
      [...new Set([...one.months.slice(0, 1), ...one.months.slice(-1)])].map(formatPeriode).join(' – '),
      ...sums.map((name) => formatSum(one[name])),
    ])
  const columns = [say('label.program'), say('periode'), ...sums.map((name) => say(`saldo.${name}`))]
  return { title: say('saldo.judul'), columns, rows, isFolded: true }
}

/** Each opened round of the programmes made by form: for the regency's case workers, and for a village of its own. */
export async function lookLocalBalance(act: Act, { local }: Aid): Promise<Section[]> {
  const { actor } = act
  if (!INSIDE.includes(actor.peran) && !NEIGHBOURS.includes(actor.peran)) return []
  const lines = []
  for (const aid of local.filter(({ anggaran }) => mayName(actor, anggaran)))
    for (const line of await findLocalLines(act, aid)) lines.push({ ...line, nama: aid.anggaran.nama })
  if (lines.length === 0) return []
  const newest = lines.toSorted((a, b) => b.periode.localeCompare(a.periode))
  const sums = SUMS.filter((name) => newest.some((one) => one[name]))
  const rows = newest.map((one) => [
    one.nama,
    formatPeriode(one.periode),
    ...sums.map((name) => formatSum(one[name])),
  ])
  const headings = sums.map((name) => say(`saldo.${name}`))
  const columns = [say('label.program'), say('periode'), ...headings]
  return [{ title: say('setempat.saldo'), columns, rows, isFolded: true }]
}

function formatSum(jumlah: number | null): string {
  return jumlah === null ? '' : `Rp${formatAngka(bahasaShown(), jumlah)}`
}
