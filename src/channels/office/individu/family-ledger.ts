import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { type Entry, findEntries } from '../../../core/kepesertaan/hak/entries.ts'
import { openAmount } from '../../../core/kepesertaan/hak/sealed-amount.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { monthOf } from '../../../core/periode/wib.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { type Family, peopleOf } from '../../../records/individu/public.ts'
import { isDecidedMonthly, PROGRAMS, SERVED } from '../../../core/aturan/load-programs.ts'
import {
  type Aid,
  findPlainRecipients,
  formatProgram,
  formatShortProgram,
} from '../../../administration/loket/family-aid.ts'
import { wordsIn, fill } from '../../../platform/lib/words/words.ts'
import { type Correction, deductionOf, findCorrectionsOf } from '../../../core/kepesertaan/hak/corrections.ts'
import { listPeriod, MONTHS_IN } from '../../../core/aturan/owed-months.ts'
import { findOwedDecisionsOf, type OwedDecision } from '../../../core/kepesertaan/hak/owed-decisions.ts'
import { linkOwedCorrection } from '../../../benefits/pembayaran/public.ts'
import type { DatedRow } from './history.ts'

/** An entry as this family's page tells it. `dialihkan`: the place went to another family. */
interface Told extends Omit<Entry, 'sebab' | 'kode_desa'> {
  sebab: Entry['sebab'] | 'dialihkan' | `ralat.${Exclude<Correction['sebab'], 'susulan'>}` | 'ralat.petugas'
  /** Of two officers' correction: rupiah for the period. */
  decided?: number | null
  /** Of a correction. */
  deduction?: number
}

/** Why the family is paid what it is: the ledger's entries, and the links to correct them. Not for the village. */
export async function lookLedger(
  act: Act,
  family: Family,
  { receives }: Aid,
): Promise<{ history: DatedRow[]; links: Section[] }> {
  const people = peopleOf(family).flatMap(({ records }) => records)
  const own = family.keluarga_id === null ? people : [family.keluarga_id, ...people]
  const left = receives.flatMap(({ isFollowed, keluarga_id }) => (isFollowed && keluarga_id) || [])
  const entries = await findEntries(act, family.kode_kabkota, [...own, ...left])
  const plain = await findPlainRecipients(
    act,
    family,
    entries.map(({ individu_id }) => individu_id),
  )
  // an amount counts the members, and those of another family may be protected too
  const hasAmount = ({ keluarga_id }: Told): boolean => !family.hasHidden && own.includes(keluarga_id)
  const decisions = [...(await findOwedDecisionsOf(act, entries)).values()].flat().map(tellOwedDecision)
  const corrections = [...(await findCorrectionsOf(act, entries)).values()]
    .flatMap((period) => tellCorrections(act, period))
    .concat(decisions)
    .filter((one) => hasAmount(one) && plain.includes(one.individu_id))
  const told = [...Map.groupBy(entries, ({ program, tempat_id }) => `${program} ${tempat_id}`).values()]
    .flatMap((place) => selectOwn(dropProtected(place, plain), own))
    .filter((one) => one.sebab !== 'nilai' || hasAmount(one))
    .concat(corrections)
    .toSorted(
      (a, b) =>
        b.periode.localeCompare(a.periode) || a.program.localeCompare(b.program) || b.urutan - a.urutan,
    )
  const history = told.map(
    (one): DatedRow => ({
      hari: monthOf(one.periode),
      icon: 'list-checks',
      text: `${formatShortProgram(one.program)} · ${say(`riwayat_hak.sebab.${one.sebab}`)}`,
      notes: [
        formatPeriode(monthOf(one.periode)),
        formatPayee(family, one),
        one.berjalan ? formatAmount(act, one, hasAmount(one)) : '',
      ],
    }),
  )
  return { history, links: lookOwedLinks(act, family, receives, entries) }
}

/** Those of a period's corrections that changed what is owed. They sort after their list's entries. */
function tellCorrections(act: Act, period: readonly Correction[]): Told[] {
  const told: Told[] = []
  for (const [at, one] of period.entries()) {
    const deduction = deductionOf(act, one)
    const endsTopUp = one.gugur.length > (period[at - 1]?.gugur.length ?? 0)
    if (one.sebab === 'susulan' || (deduction === (told.at(-1)?.deduction ?? 0) && !endsTopUp)) continue
    const periode = `${monthOf(one.daftar > one.periode ? one.daftar : one.periode)}.999`
    told.push({ ...one, sebab: `ralat.${one.sebab}`, periode, urutan: one.nomor, berjalan: true, deduction })
  }
  return told
}

function tellOwedDecision(one: OwedDecision): Told {
  const sebab = one.batal ? 'ralat.pulih' : 'ralat.petugas'
  const periode = `${one.periode}.999`
  return { ...one, sebab, periode, urutan: one.nomor, berjalan: true, nilai_enc: null, decided: one.nilai }
}

/** For each programme that the family has or had, the way to correct what a period is owed. */
function lookOwedLinks(
  act: Act,
  family: Family,
  receives: Aid['receives'],
  entries: readonly Entry[],
): Section[] {
  const members = peopleOf(family)
  const people = members.flatMap(({ records }) => records)
  const places = [
    ...receives.map((one) => ({
      program: one.program,
      id: one.penerima_id ?? one.individu_id ?? people[0] ?? '',
    })),
    ...entries.map(({ program, individu_id }) => ({ program, id: individu_id })),
  ]
  const rows = new Map<string, Cell[]>()
  for (const { program, id } of places) {
    const member = members.find(({ records }) => records.includes(id))
    const rule = SERVED.find((one) => one.program === program && isDecidedMonthly(one))
    const link = member && rule && linkOwedCorrection(act, { program, individu_id: member.individu_id })
    if (link) rows.set(link.href, [formatProgram(program), shownName(member.fakta), link])
  }
  const columns = [say('label.program'), say('riwayat_hak.penerima'), say('label.selanjutnya')]
  return rows.size > 0 ? [{ title: say('ralat_hak.tautan'), columns, rows: [...rows.values()] }] : []
}

function formatDeduction({ program, periode }: Told, deduction: number): string {
  if (deduction === Infinity) return say('riwayat_hak.tanpa_hak')
  const rupiah = Math.round((deduction * listPeriod(program, monthOf(periode)).length) / MONTHS_IN.tahun)
  const jumlah = formatAngka(bahasaShown(), Math.abs(rupiah))
  return rupiah === 0 ? '' : say(rupiah < 0 ? 'riwayat_hak.ditambah' : 'riwayat_hak.dikurangi', { jumlah })
}

/** A place's history begins after its last protected or erased payee, as if the ledger had been opened then. */
function dropProtected(place: readonly Entry[], plain: readonly string[]): readonly Entry[] {
  const last = place.findLastIndex(({ individu_id }) => !plain.includes(individu_id))
  if (last === -1) return place
  return place.slice(last + 1).map((one, at) => (at === 0 ? { ...one, sebab: 'dibuka' } : one))
}

/** Of a place's time with another family, only that it went there. */
function selectOwn(place: readonly Entry[], own: readonly string[]): Told[] {
  const isOwn = (one: Entry): boolean => own.includes(one.keluarga_id) || own.includes(one.individu_id)
  return place.flatMap((one, at): Told[] => {
    if (isOwn(one)) return [one]
    const before = place[at - 1]
    if (!before?.berjalan || !isOwn(before)) return []
    return [{ ...before, periode: one.periode, urutan: one.urutan, berjalan: false, sebab: 'dialihkan' }]
  })
}

/** Only the people on the page are named: they can read that they were shown. */
function formatPayee(family: Family, { individu_id }: Told): string {
  const member = peopleOf(family).find(({ records }) => records.includes(individu_id))
  return member ? shownName(member.fakta) : say('riwayat_hak.bukan_anggota')
}

function formatAmount(act: Act, entry: Told, isShown: boolean): string {
  const { program, nilai_enc, deduction, decided } = entry
  if (decided !== undefined)
    return decided === null ? '' : say('ralat_hak.setahap', { jumlah: formatAngka(bahasaShown(), decided) })
  if (deduction !== undefined) return formatDeduction(entry, deduction)
  const rule = PROGRAMS.findLast((one) => one.program === program)
  const rate = rule?.komponen.length === 0 ? rule.file.jumlah : null
  if (nilai_enc === null) return rate ? say('riwayat_hak.tarif') : ''
  if (!rate && !isShown) return ''
  const jumlah = `Rp${formatAngka(bahasaShown(), openAmount(act, entry, nilai_enc))}`
  return fill(wordsIn(bahasaShown()).kasus.bantuan.per[rate?.per ?? 'tahun'], { jumlah })
}
