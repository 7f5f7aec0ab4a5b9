import { say } from '../../../platform/lib/language.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { CATALOGUE } from '../check/catalogue.ts'
import { type Beda, isWork, type Values } from '../compare/beda.ts'
import type { FileContext } from '../compare/find-changes.ts'
import type { Matches } from '../compare/match-people.ts'
import { formatField, formatValue } from '../compare/tell-beda.ts'
import { isGone } from '../mend/settle-left.ts'
import { type RowToStore, usulanOf } from '../read/facts.ts'
import { columnLabel } from '../../../core/table/vocabulary/column-names.ts'
import { readGone } from '../read/layout/extra-columns.ts'
import { isNameless } from '../read/row.ts'
import { BIT, isHard, isHeldCode, type Kode, kodeOf, UNSTORED } from '../read/values/codes.ts'
import { isAid } from '../../../core/table/vocabulary/mark-words.ts'
import { isSecretRow } from '../read/values/wish.ts'
import { readPrograms } from '../register/aid.ts'
import { isListOfGone } from '../store/impor-store.ts'
import { type Verdict, verdictOfCode } from './verdict.ts'

/** A person's row with what the check and the comparison have found. */
export interface Compared {
  row: RowToStore
  context: FileContext
  matches: Matches
  found: readonly Beda[]
  /** It puts its person in the place of somebody in the register. */
  isReplacing: boolean
}

type Changes = Required<Pick<Verdict, 'texts' | 'names'>>

/** `isRepeated`: a row above is about the same person. */
export function describeRow(compared: Compared, isRepeated: boolean): Verdict {
  const { row, matches, context, isReplacing } = compared
  const { read, mask } = row
  const codes: readonly string[] = kodeOf(mask)
  const unstored = UNSTORED.find((kode) => codes.includes(kode))
  if (unstored === 'DITOLAK' && read.nik === '' && read.nama_lengkap === '')
    return verdictOfCode('TANPA_NAMA')
  // the sheet puts the reason beside a held row itself
  if (unstored && isHeldCode(unstored)) return verdictOfCode('KABAR_PERGI')
  if (unstored && unstored !== 'BUKAN_PENDUDUK') return verdictOfCode(unstored)
  if (matches.doubted.has(row)) return describeDoubt(compared)
  if (isGone(row)) return describeGone(compared)
  if (mask & BIT.GANDA && context.impor.tujuan === 'usulan') return verdictOfCode('GANDA', 'keluar')
  const isKnown = matches.known.has(row)
  if (!isKnown && mask & BIT.A04) return verdictOfCode('A04')
  const { kind, texts, names = [] } = isKnown ? describeKnown(compared) : describeNew(compared, isRepeated)
  const faulty = listFaulty(compared, (kode) => (isHard(kode) && kode !== 'A10') || isUnknownWord(kode))
  const more = [
    isReplacing && say('hasil_baris.pengganti'),
    faulty.length > 0 && say('hasil_baris.periksa', { kolom: faulty.map(columnLabel).map(lower).join(', ') }),
  ]
  return {
    kind,
    texts: [...texts, ...more.filter((text) => text !== false)],
    names: [...names, ...faulty],
    isUnclear: listFaulty(compared, isUnknownWord).length > 0,
  }
}

function describeDoubt({ row, matches: { doubted, holders } }: Compared): Verdict {
  const holder = holders.get(row.read.nik)?.individu_id
  return doubted.get(row)?.some(({ individu_id }) => individu_id === holder)
    ? { kind: 'dilihat', texts: [say('hasil_baris.nik_lain')], names: ['nik'] }
    : { kind: 'dilihat', texts: [say('hasil_baris.ragu')], names: ['nama_lengkap'] }
}

function describeGone({ row, matches, found, context: { impor, extra } }: Compared): Verdict {
  const status = lower(formatValue('status', { status: readGone(row.cells, extra) ?? 'tiada' }))
  const names = ['status_dasar']
  const isNews = found.some(({ hal }) => isWork(hal))
  const text = isNews ? say('hasil_baris.dilaporkan', { kabar: status }) : status
  // in proposals it matters most that she is not proposed
  if (isNews && impor.tujuan === 'register') return { kind: 'berubah', texts: [text], names }
  if (!isListOfGone(impor)) return { kind: 'keluar', texts: [text], names }
  return matches.known.has(row)
    ? { kind: 'sama', texts: [] }
    : { kind: 'keluar', texts: [say('hasil_baris.tak_ada')] }
}

function describeKnown({ row, matches, found, context }: Compared): Verdict {
  const changes = found.filter(({ hal }) => hal !== 'mungkin').map(listChanges)
  const texts = [
    [...new Set(changes.flatMap((one) => one.texts))].join(', '),
    matches.probable.has(row) && !isSecretRow(row) ? say('hasil_baris.mungkin') : '',
    context.impor.tujuan === 'usulan'
      ? (tellProposed(row, context, 'dikenal') ?? say('hasil_baris.diusulkan'))
      : '',
  ]
  return {
    kind: changes.length > 0 ? 'berubah' : 'sama',
    texts: texts.filter(Boolean),
    names: changes.flatMap((one) => one.names),
  }
}

function listChanges({ hal, semula, menjadi, bersama }: Beda): Changes {
  if (hal === 'hidup') return { texts: [say('hasil_baris.hidup')], names: [] }
  if (hal === 'bantuan') {
    const program = menjadi.program ?? []
    const desil = menjadi.desil ? (['desil'] as const) : []
    return {
      texts: [formatPrograms(program), ...desil.map(formatField).map(lower)].filter(Boolean),
      names: [...program.map((one) => one.toLowerCase()), ...desil],
    }
  }
  const isOther = (name: keyof Values): boolean =>
    menjadi[name] !== semula[name] && (menjadi[name] !== null || name === 'hamil_sampai')
  const names = (Object.keys(menjadi) as (keyof Values)[])
    .filter(isOther)
    .map((name) => (name === 'presisi_tanggal' ? 'tanggal_lahir' : name))
  const isMoved = bersama && (bersama.isFounder || names.length === 0)
  return { texts: isMoved ? [say('hasil_baris.keluarga')] : names.map(formatField).map(lower), names }
}

function describeNew({ row, context }: Compared, isRepeated: boolean): Verdict {
  if (isRepeated || isNameless(row.read.nama_lengkap))
    return { kind: 'ikut', texts: [say('hasil_baris.GANDA')] }
  const text =
    context.impor.tujuan === 'usulan'
      ? tellProposed(row, context, 'baru')
      : formatPrograms(readPrograms(row.cells, context.extra))
  return { kind: 'baru', texts: text ? [text] : [] }
}

/** Null in a file without programmes. A known person's open proposal keeps its own. */
function tellProposed(
  row: RowToStore,
  { header, impor }: FileContext,
  hal: 'baru' | 'dikenal',
): string | null {
  if (header.program_usulan < 0) return null
  const written = usulanOf(row, header, impor.peran).program ?? say('hasil_baris.dtsen')
  const program = isAid(written.toLowerCase()) ? formatPrograms([written]) : written
  return say('hasil_baris.untuk', { program, hal })
}

/** The filled cells that would be stored with a finding. Whether a card has its head, only the whole file tells. */
function listFaulty(
  { row: { mask, cells }, context: { header, extra } }: Compared,
  isMeant: (kode: Kode) => boolean,
): string[] {
  const names = kodeOf(mask)
    .filter(isMeant)
    .map((kode) => CATALOGUE[kode].kolom)
  if (names.length === 0) return []
  const places = new Map<string, number>([...extra, ...Object.entries(header)])
  return [...new Set(names)].filter((name) => readOptionalCell(cells[places.get(name) ?? -1]) !== '')
}

function isUnknownWord(kode: Kode): boolean {
  return kode.endsWith('_TAK_DIKENAL')
}

function formatPrograms(program: readonly string[]): string {
  return program.map((one) => columnLabel(one.toLowerCase())).join(', ')
}

/** "NIK" stays as it is. */
function lower(label: string): string {
  return label.replace(/^\p{Lu}(?=\p{Ll})/u, (first) => first.toLowerCase())
}
