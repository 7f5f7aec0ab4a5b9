import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { FoundColumn } from '../../../platform/lib/formats/table/named-layout.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { draftLayout } from '../../../core/table/draft-layout.ts'
import { ALL_ROWS } from '../../../core/table/table-splits.ts'
import { type Office, keepOfficeLayout } from '../../../core/table/office-layout.ts'
import { wordKey } from '../../../core/penduduk/cells/cell.ts'
import { listSplitPairs, sampleColumns } from '../../../core/table/checks/pair-columns.ts'
import { isDayOnly, type Susunan } from '../read/layout/susunan.ts'
import { isWordColumn } from '../read/values/word-columns.ts'
import type { Impor } from '../store/impor-store.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { HARMFUL, type Kolom, PART_COLUMNS, REPEATABLE } from '../../../core/table/vocabulary/column-names.ts'
import type { Layout } from '../read/layout/lay-out.ts'
import type { Waiting } from '../account/survey-file.ts'
import type { Guess } from './guess-susunan.ts'
import type { Confirmed } from './susunan-store.ts'
import { answerDoubt, type Asking } from './doubt.ts'
import { doubtColumns, isIdleGuess } from './doubt-columns.ts'
import { doubtRelations } from './doubt-relations.ts'
import { askAlike, findMeanings } from './ask-unread.ts'
import { markTitles } from './unread-titles.ts'

/** Numbers of the DTKS list, which an officer chooses with `kamus`. */
const DTKS_RELATIONS = {
  1: 'kepala keluarga',
  2: 'istri/suami',
  3: 'anak',
  4: 'menantu',
  5: 'cucu',
  6: 'orang tua/mertua',
  7: 'pembantu',
  8: 'lainnya',
}

/**
 * Keeps a confirmed arrangement for the office's next file: as a layout, and by the hash of its head for one that can't be a layout.
 * What is still in doubt was only a default, and is not kept as an officer's word; nor are the columns of `ditebak`.
 * `marks`: the answers to its checks.
 */
export async function keepSusunan(
  act: Act,
  impor: Impor,
  said: Asking,
  { ditebak, marks }: { ditebak: readonly number[]; marks: readonly string[] },
): Promise<void> {
  const { impor_id, tujuan, kode_wilayah, kode_kabkota } = impor
  const { layout, susunan, kamus } = said
  if (listSplitPairs(sampleColumns(layout, susunan.kolom)).length > 0) return
  const { baris_judul, bulan_dulu, nama_bulan, kode_desa, lembar } = susunan
  // kept as the day of death, an event's day would report the next file's movers dead
  const kolom = susunan.kolom.map((one) => (one === 'tanggal_meninggal' && isDayOnly(susunan) ? '' : one))
  const parameters = kolom.map((one, n) => (one === 'hubungan_keluarga' ? 'kamus' : `kolom.${n}`))
  const doubts = [...doubtColumns(said), ...askAlike(said), ...doubtRelations(said)].map((one) =>
    answerDoubt(one, said),
  )
  const open = doubts.filter(({ certainty, jawaban }) => certainty !== 'sure' && jawaban === null)
  const isOpen = (n: number) => isIdleGuess(said, n) || open.some((one) => one.parameter === parameters[n])
  // a file without numbers has said nothing about their list
  const isSilent = (n: number) =>
    parameters[n] === 'kamus' ? !doubts.some((one) => one.tentang === 'kamus') : ditebak.includes(n)
  const doubted = said.columns.filter((column) => findMeanings(column, said).length > 0)
  const dipastikan = [
    ...markTitles(said),
    ...marks,
    ...parameters.filter((_, n) => kolom[n] !== '' && !isOpen(n) && !isSilent(n)),
    ...doubted.flatMap(({ place }) => (isOpen(place) ? [] : `isi.${place}`)),
    ...Object.entries(susunan.jawaban ?? {}).flatMap(([parameter, nilai]) =>
      nilai === ALL_ROWS ? parameter : [],
    ),
  ]
  // sheets and hidden rows are judged anew for each file
  const isi = { baris_judul, kolom, bulan_dulu, nama_bulan, kode_desa, lembar, dipastikan, ditebak, impor_id }
  const row = { kode_wilayah, kode_kabkota, judul_bi: hashHead(act.keystore, layout), kamus, isi }
  const columns = kolom.map((one, n) => (isOpen(n) || one !== susunan.kolom[n] ? null : mapColumn(said, n)))
  const { headings } = layout
  // a guessed column, too, may show that the head is somebody's row
  const isHead = draftLayout(tujuan, { headings, columns }) !== null
  const chosen = columns.map((one, n) => (isHead && ditebak.includes(n) ? null : one))
  await keepOfficeLayout(act, tujuan, { headings, columns: chosen }, row)
}

/** About a column that nobody proposed or chose, nothing was said. */
function mapColumn(
  { susunan: { kolom, kode, kata, ditampilkan }, kamus, guess }: Waiting,
  n: number,
): FoundColumn | null {
  const as = kolom[n] ?? ''
  if (as === '') return guess.clues[n] === '' ? null : { as }
  const mapped = Object.entries((isWordColumn(as) && kata?.[as]) || {})
  // our own heading is known without a layout, and among other columns "Disabilitas" may be a count
  const isOwn = guess.clues[n] === 'nama_sendiri' && guess.susunan.kolom[n] === as
  if (isOwn && mapped.length === 0 && ditampilkan && HARMFUL.some((one) => one === as)) return null
  const codes = {
    ...(as === 'hubungan_keluarga' && kamus === 'dtks' && DTKS_RELATIONS),
    ...(kode?.[n]?.kolom === as && kode[n].daftar),
    // with one number in the list, all others would be unknown
    ...Object.fromEntries(mapped.filter(([word]) => /\p{L}/u.test(word))),
  }
  return { as, codes }
}

/** Returns a function that gives what officers of a region last confirmed for a head; null when nobody did. */
export function knownFinder(run: ImporRun, { kode_wilayah, kode_kabkota }: Office) {
  return async (layout: Layout): Promise<Confirmed | null> => {
    const query = sql<Confirmed>`select isi as susunan, kamus from susunan
      where judul_bi = ${hashHead(run.keystore, layout)} and kode_wilayah = ${kode_wilayah} and kode_kabkota = ${kode_kabkota}
      order by waktu desc, susunan_id limit 1`
    return (await run.act((act) => query.execute(act.tx))).rows[0] ?? null
  }
}

/** Files with the same names in the same order have the same columns. */
function hashHead(keystore: Keystore, { headings }: Layout): Buffer {
  return keystore.blindIndex('berkas', JSON.stringify(headings.map(wordKey)))
}

/** What was confirmed without a question about hamlets and the like gets these; with two names for one thing, we ask. */
export function knownColumns(known: Susunan, { susunan, clues }: Guess): Susunan['kolom'] | null {
  // an earlier version knew no layouts, and what was confirmed there was its guess
  if (!known.dipastikan && clues.includes('layout')) {
    const isFree = (one: Kolom | '' = '') =>
      !susunan.kolom.some((other, at) => other === one && clues[at] === 'layout')
    return susunan.kolom.map((one, n) =>
      clues[n] === 'layout' ? one : (isFree(known.kolom[n]) && known.kolom[n]) || '',
    )
  }
  if (known.lembar) {
    const chosen = known.kolom.filter((one, n) => !known.ditebak?.includes(n) && !REPEATABLE.includes(one))
    return susunan.kolom.map((one, n) => {
      if (!known.ditebak?.includes(n)) return known.kolom[n] ?? ''
      return chosen.includes(one) ? '' : one
    })
  }
  if (clues.includes('dua')) return null
  const isAdded = (one: string) => [...PART_COLUMNS, 'status_dasar'].includes(one)
  return susunan.kolom.map(
    (one, n) => known.kolom[n] || (isAdded(one) && !known.kolom.includes(one) ? one : ''),
  )
}
