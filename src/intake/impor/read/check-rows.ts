import { readDateCell, withoutSigns } from '../../../platform/lib/formats/table/cell-values.ts'
import { findLayout } from '../../../platform/lib/formats/table/named-layout.ts'
import type { RowAt } from '../../../platform/lib/formats/table/sheet.ts'
import { isSixteenDigits, numberAt } from '../../../platform/lib/fields/nik.ts'
import { resultOfHold } from '../../../core/table/checks/list-row-checks.ts'
import { CHECK, type Hold, RowChecks } from '../../../core/table/checks/row-checks.ts'
import { UNREAD } from '../../../core/table/table-columns.ts'
import { findRelatives } from '../../../core/table/table-relatives.ts'
import type { SheetWalk } from '../../../core/table/table-walk.ts'
import { grants, takesPart, wouldGrant } from './doubt-rows.ts'
import type { PersonRecord } from './guard-answers.ts'
import { ON_PARENT } from './join-parents.ts'
import { readExtraColumns, readGone } from './layout/extra-columns.ts'
import type { Layout } from './layout/lay-out.ts'
import { isGranting, readDay, type Susunan } from './layout/susunan.ts'
import { countStaying } from './staying-rows.ts'
import { MOST_PEOPLE, type Tally } from './tally.ts'
import { withoutPlace } from './values/birth-cell.ts'
import { HELD_CODE } from './values/codes.ts'

/** The parameter that names the column with the days of death. */
const DAY_OF_DEATH = 'kolom.tanggal_meninggal'

interface Pass {
  layout: Layout
  susunan: Susunan
  /** The file's columns, then those that we add. */
  kolom: Susunan['kolom']
  tally: Tally | undefined
  /** The day that the file speaks of. */
  tanggal?: string
}

type Walk = SheetWalk<PersonRecord>

/** Returns a function that adds the checks which need no register to the walk over a sheet. A file that was stored without a sheet has none. */
export function walkChecker(pass: Pass): (walk: Walk, sheet: number) => Walk {
  const { susunan, kolom, tally } = pass
  if (!susunan.menahan && !susunan.jawaban?.[CHECK.count]) return (walk) => walk
  const checks = susunan.menahan ? openChecks(pass) : null
  const [seeDeath, seeGrant, seeUnaided] = [deathWatcher(pass), grantCounter(pass), unaidedCounter(pass)]
  const card = kolom.indexOf('no_kk')
  if (tally) tally.checks = checks
  return (walk, sheet) => {
    const see = checks?.watch(sheet)
    let hold: Hold | null = null
    return {
      ...walk,
      fateOf(record) {
        const fate = walk.fateOf(record)
        hold = see && fate !== 'kosong' ? see(record, fate) : null
        // no row of deciles can wait
        return hold && susunan.pintu === 'desil' ? 'disaring' : fate
      },
      take(record, fate, baris) {
        const row = { sheet, baris: record.baris }
        const person = walk.take?.(record, fate, baris) ?? null
        if (person) {
          checks?.seeCarried(person.cells[card] ?? '')
          seeGrant(person)
          hold ??= seeDeath(person, row)
          if (hold) person.held = HELD_CODE[hold.check]
          seeUnaided(person, row)
          if (tally && person.awaits === 'tinggal') countStaying(tally, person, susunan, row)
        }
        if (hold && tally) noteHold(tally, hold, baris)
        return person
      },
    }
  }
}

function openChecks({ layout, susunan, kolom }: Pass): RowChecks {
  const { pintu = 'usulan', jawaban = {}, dipastikan = [] } = susunan
  const named = findLayout(pintu, layout.headings)
  const owners = findRelatives(layout.headings)
  const known = layout.headings.flatMap((judul, at) => {
    // only the answer about a relative's number holds for the office's next file
    const isKept = owners[at] && dipastikan.includes(`saring.${at}`)
    const isExplained = named?.columns[at] || judul.endsWith(ON_PARENT) || isKept
    return isExplained && !kolom[at] ? at : []
  })
  const isAboutAid = isGranting({ ...susunan, kolom }) || susunan.jenis === 'penerima'
  return new RowChecks({ layout, names: susunan.kolom, answers: jawaban, isAboutAid, known })
}

/** Counts the deaths without a day. One waits only while its row has several dates, of which none is chosen. */
function deathWatcher({
  susunan,
  kolom,
  tally,
  tanggal,
}: Pass): (person: PersonRecord, row: RowAt) => Hold | null {
  const extra = readExtraColumns(kolom)
  if (susunan.pintu !== 'register' || !extra.has('status_dasar')) return () => null
  const at = kolom.indexOf('tanggal_meninggal')
  const open = susunan.jawaban?.[DAY_OF_DEATH] === UNREAD ? [] : listOpenDays(susunan)
  return ({ cells }, row) => {
    if (readGone(cells, extra) !== 'meninggal') return null
    const day = readDay(susunan, 'tanggal_meninggal', cells[at] ?? '')
    const isDated = day !== null && day <= (tanggal ?? day)
    if (tally) (tally.deaths[isDated ? 'dated' : 'undated'] ??= { jumlah: 0, row }).jumlah += 1
    const columns = open.filter((place) => isDay(withoutPlace(cells[place] ?? '')))
    return columns.length > 0 ? { check: 'hari', columns } : null
  }
}

/** The columns among which the sender must choose that of the days of death. */
export function listOpenDays({ kolom, kolom_hari = [] }: Susunan): number[] {
  const open = kolom_hari.filter((at) => kolom[at] === '')
  return open.length > 1 && !kolom.includes('tanggal_meninggal') ? open : []
}

export function isDay(cell: string): boolean {
  return (readDateCell(cell, 'hari') ?? readDateCell(cell, 'bulan')) !== null
}

/** Counts those whom the list gives something, each NIK once. */
function grantCounter({ susunan, kolom, tally }: Pass): (person: PersonRecord) => void {
  if (!tally || !isGranting({ ...susunan, kolom })) return () => {}
  const at = kolom.indexOf('nik')
  const seen = new Set<number>()
  const most = susunan.jawaban?.[CHECK.count] ? Number.POSITIVE_INFINITY : MOST_PEOPLE
  tally.granted = 0
  return (person) => {
    // without a letter, a long file's count is not worth its memory
    if (seen.size >= most) tally.granted = null
    if (typeof tally.granted !== 'number' || person.refusal || !wouldGrant(person, kolom, susunan)) return
    const nik = withoutSigns(person.cells[at] ?? '')
    const isNik = isSixteenDigits(nik) && !nik.startsWith('0')
    // fifteen digits are exact
    if (!isNik || seen.size < seen.add(numberAt(nik, 1, 16)).size) tally.granted += 1
  }
}

/** A range that says "only residents" has answered for its rows. */
function unaidedCounter({ susunan, kolom, tally }: Pass): (person: PersonRecord, row: RowAt) => void {
  if (!tally || !isGranting({ ...susunan, kolom })) return () => {}
  return (person, row) => {
    if (grants(person, kolom, susunan) || person.given?.['program'] === 'biasa') return
    if (takesPart(person, kolom, susunan)) (tally.unaided ??= { jumlah: 0, row }).jumlah += 1
  }
}

function noteHold(tally: Tally, hold: Hold, baris: number): void {
  const shown = tally.window?.rows.at(-1)
  if (shown?.number === baris) shown.result = resultOfHold(hold)
  tally.seeHeld(hold.check, baris)
}
