import { isDeepStrictEqual } from 'node:util'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { guessNik } from '../../../core/table/guess-nik.ts'
import { UNREAD } from '../../../core/table/table-columns.ts'
import { holdsNames } from '../../../core/table/table-likeness.ts'
import { isNameHeading, namesOther } from '../../../core/table/table-relatives.ts'
import { surveyFile, type Waiting } from '../account/survey-file.ts'
import { isSameName } from '../compare/judge-person.ts'
import { hasHomes, hasPlace, type Susunan, villageOf } from '../read/layout/susunan.ts'
import { MOST_PEOPLE } from '../read/tally.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Batched } from '../store/read-batches.ts'
import type { Impor } from '../store/impor-store.ts'
import { toAsking } from './doubt.ts'
import { applyAnswers } from './apply-answers.ts'
import { isMostly } from './column.ts'
import { fillSheet, isCounted } from './fill-sheet.ts'
import { findSeenHolders, readUnplaced, withHomes } from './find-homes.ts'
import { findSharedHome } from './find-shared-home.ts'

/** What a sheet needs of its import, which a mere check does not store. */
export type SentFile = Batched & Pick<Impor, 'tahap' | 'kode_wilayah'>

const NAMES = 'kolom.nama_lengkap'

/** `fillSheet`, with what the register knows of the file's people: which columns have their NIKs and names, and where they live. */
export async function fillRegistered(run: ImporRun, impor: SentFile, said: Waiting): Promise<Waiting> {
  const sender = { ...impor, wilayah: run.wilayah }
  const isNew = impor.tahap === 'disusun'
  const mayGuess = isNew && impor.tujuan !== 'desil' && !isCounted(said)
  const found = mayGuess && (await guessByRegister(run, said))
  const named = found
    ? await surveyFile({ ...said, ...applyAnswers(found, said, said.layout) }, sender)
    : said
  const filled = await fillSheet(named, sender, isNew)
  const { desa_tercatat: before = {}, ...bare } = filled.susunan
  const arranged = { ...impor, susunan: bare, kamus: filled.kamus }
  const surveyed = isCounted(filled) ? MOST_PEOPLE : (filled.account.rows.isi ?? 0)
  const susunan: Susunan = needsHomes(impor, filled)
    ? await withHomes(run, arranged, readUnplaced(run, arranged, filled.layout), surveyed)
    : bare
  const kode_desa = isNew ? await findSharedHome(run, toAsking({ ...filled, susunan }, sender)) : ''
  const homed = kode_desa ? { ...susunan, kode_desa, jawaban: { ...susunan.jawaban, kode_desa } } : susunan
  const placed: Waiting = { ...filled, susunan: homed }
  const isSame = !kode_desa && isDeepStrictEqual(susunan.desa_tercatat ?? {}, before)
  return isSame || isCounted(filled) ? placed : surveyFile(placed, sender)
}

function needsHomes({ tujuan, tahap, kode_wilayah }: SentFile, { susunan, account }: Waiting): boolean {
  if (tujuan === 'desil' || hasPlace(susunan.kolom) || villageOf(kode_wilayah) !== '') return false
  // a file that has placed its people itself is read again to correct that
  if (hasHomes(susunan) || tahap !== 'disusun') return hasHomes(susunan)
  if (susunan.kode_desa !== '') return Boolean(susunan.jawaban?.['kode_desa'])
  return sumBy(account.villages, ({ jumlah }) => jumlah) < (account.rows.isi ?? 0)
}

/** The column of NIKs or of names that only the register can tell. */
export async function guessByRegister(run: ImporRun, said: Waiting): Promise<TableAnswers | null> {
  const numbers = await guessNumbers(run, said)
  const names = await guessNames(
    run,
    numbers ? { ...said, ...applyAnswers(numbers, said, said.layout) } : said,
  )
  return numbers || names ? { ...numbers, ...names } : null
}

async function guessNumbers(run: ImporRun, { layout, susunan }: Waiting): Promise<TableAnswers | null> {
  const { kolom, jawaban } = susunan
  return kolom.includes('nik') ? null : run.act((act) => guessNik(act, layout, kolom, jawaban))
}

/** The one unread column that calls the NIKs' holders by their names. Where nobody is new, none is needed. */
async function guessNames(run: ImporRun, said: Waiting): Promise<TableAnswers | null> {
  const { susunan, guess } = said
  const { kolom, jawaban = {} } = susunan
  if (kolom.includes('nama_lengkap') || jawaban[NAMES]) return null
  const nikList = guess.columns[kolom.indexOf('nik')]?.cells.map((cell) => cell.replace(/\D/g, '')) ?? []
  const holders = await run.act((act) => findSeenHolders(act, nikList))
  const known = nikList.flatMap((nik, n) => {
    const holder = holders.get(nik)
    return holder ? { n, nama: holder.nama_lengkap } : []
  })
  if (known.length === 0) return guessOnlyNames(said)
  const [only, second] = guess.columns.flatMap(({ cells }, at) => {
    // a list of mothers calls its own people so
    const isFree = kolom[at] === '' || kolom[at] === 'nama_ibu_kandung'
    const isOpen = isFree && !guess.isOthers[at] && !(`kolom.${at}` in jawaban)
    return isOpen && isMostly(known, ({ n, nama }) => isSameName(cells[n] ?? '', nama)) ? `kolom.${at}` : []
  })
  if (only && !second) return { [only]: 'nama_lengkap' }
  return !only && known.length === nikList.length ? { [NAMES]: UNREAD } : null
}

/** Where the register knows nobody: the only column of names that may be the rows' own. One that is headed so goes first. */
function guessOnlyNames({ susunan: { kolom, jawaban = {} }, columns, guess }: Waiting): TableAnswers | null {
  const own = columns.filter(
    (one) =>
      kolom[one.place] === '' && holdsNames(one) && !guess.isOthers[one.place] && !namesOther(one.judul),
  )
  const headed = own.filter(({ judul }) => isNameHeading(judul))
  // "Nama Sekolah" says what else it names
  const [only, second] = headed.length > 0 ? headed : own.filter(({ judul }) => !/nama/i.test(judul))
  if (!only || second || `kolom.${only.place}` in jawaban) return null
  return { [`kolom.${only.place}`]: 'nama_lengkap' }
}
