import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import type { Word } from '../../../platform/lib/formats/table/table-reading.ts'
import { sayCount } from '../../../platform/lib/formats/table/table-account.ts'
import { readDesilCell } from '../../../core/penduduk/desil.ts'
import { UNREAD } from '../../../core/table/table-columns.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { askMeaning, noteSample, quoteWords, sumRows } from '../../../core/table/table-choose.ts'
import type { Waiting } from '../account/survey-file.ts'
import { hasUnreadColumns } from '../account/account.ts'
import { findKolom, HARMFUL } from '../../../core/table/vocabulary/column-names.ts'
import { readDisabilitas } from '../read/values/disability-words.ts'
import { readPresence } from '../../../core/table/vocabulary/mark-words.ts'
import type { Asking, Doubt } from './doubt.ts'
import { judgeDifficulty } from './guess-difficulties.ts'
import { withOwnTitles } from '../../../platform/lib/words/village-wording.ts'

interface Meaning {
  means: string
  /** Headings that say nothing but this, as `headingKey` gives them. */
  plain: RegExp
  /** Bare numbers that mean the same in every list that we know, as `heading=number`. */
  coded: RegExp
  /** Whether a filled cell would do anything. */
  acts(cell: string): boolean
  tell(counts: readonly Word[]): string
}

const NAMED = 4
/** Programmes for the poor end below it. */
const FIRST_HIGH_DESIL = 6
const NUMBER = /^\d+$/
const REPORTED =
  'Yang masih tercatat sebagai penduduk dilaporkan kepada verifikator; yang lain tidak dimasukkan.'

const MEANINGS: Readonly<Record<(typeof HARMFUL)[number], Meaning>> = {
  status_dasar: {
    means: 'Menyebut bahwa orang di baris itu sendiri sudah meninggal, pindah, atau hilang',
    acts: (cell) => readPresence(cell) !== true,
    plain:
      /^(status|sts|stat|ket|keterangan|catatan|kondisi|keadaan|keberadaan|mutasi|dasar|hidup|mati|meninggal|pindah|(ke)?penduduk(an)?|warga|orang|individu|anggota|art|kpm|penerima|saatini|sekarang|terkini)+$/,
    coded: /^status(dasar|hidup)=|keberadaan=0*[2356]$/,
    tell(counts) {
      const gone = counts.filter(({ text }) => readPresence(text) === false)
      const unknown = sumRows(counts) - sumRows(gone)
      const held = unknown > 0 ? ` ${sayCount(unknown)} orang dengan kata lain menunggu artinya.` : ''
      if (gone.length === 0) return `Tidak ada yang terbaca meninggal atau pergi.${held}`
      return `${quoteWords(gone)} di sini membuat ${sayCount(sumRows(gone))} orang dianggap meninggal atau pergi. ${withOwnTitles(REPORTED)}${held}`
    },
  },
  tanggal_meninggal: {
    means: 'Berisi tanggal meninggalnya orang di baris itu sendiri',
    acts: (cell) => /[1-9]/.test(cell),
    plain: /^(tanggal|tgl)(meninggal|kematian|wafat|mati)$/,
    coded: /./,
    tell: (counts) => `${sayCount(sumRows(counts))} orang dianggap meninggal. ${withOwnTitles(REPORTED)}`,
  },
  disabilitas: {
    means: 'Menyebut disabilitas orang di baris itu sendiri, bukan jumlah anggota keluarganya',
    acts: (cell) => (readDisabilitas(cell) ?? []).length > 0,
    plain: /^(status|kode|jenis|ragam|penyandang)*(disabilitas|difabel|cacat|kecacatan)(id)?$|^pnydngcct$/,
    coded: /jenis|ragam|cacat|cct/,
    tell(counts) {
      const kinds = counts
        .slice(0, NAMED)
        .map((word) => `${quoteWords([word])} menjadi ${readDisabilitas(word.text)?.join(' dan ')}`)
      const how = kinds.join(', ').replaceAll('_', ' ') + (counts.length > NAMED ? ', dan lainnya' : '')
      return `${sayCount(sumRows(counts))} orang dicatat sebagai penyandang disabilitas${how && `: ${how}`}.`
    },
  },
  desil: {
    means: 'Berisi desil kesejahteraan, dari 1 (termiskin) sampai 10',
    acts: (cell) => (readDesilCell(cell)?.desil ?? null) !== null,
    plain: /desil|^peringkatkesejahteraan/,
    coded: /./,
    tell(counts) {
      const high = counts.filter(({ text }) => (readDesilCell(text)?.desil ?? 0) >= FIRST_HIGH_DESIL)
      return `${sayCount(sumRows(counts))} baris mendapat desil. ${sayCount(sumRows(high))} di antaranya desil ${FIRST_HIGH_DESIL} ke atas: bantuan yang dibatasi desil bisa berhenti.`
    },
  },
}

/** Each guessed column that says who is dead or gone, gives a disability, or ranks a family. It is likely where it changes nothing, or heading and cells agree. */
export function doubtColumns(asking: Asking): Doubt[] {
  const { columns, guess } = asking
  return columns.flatMap((column, n): Doubt[] => {
    const { sebagai, judul, words, isSample } = column
    const kolom = HARMFUL.find((one) => one === sebagai)
    if (!kolom || isSettled(asking, n) || isIdleGuess(asking, n)) return []
    const { means, acts, tell } = MEANINGS[kolom]
    const counts = words.filter(({ text }) => acts(readOptionalCell(text)))
    const isClear = (counts.length === 0 && !isSample) || guess.clues[n] === 'mirip'
    const question = askMeaning(column, [
      { nilai: kolom, label: means, akibat: noteSample(tell(counts), column) },
      { nilai: UNREAD, label: 'Hal lain, atau tentang orang lain: jangan dibaca' },
    ])
    const isLikely = isClear || isPlain(MEANINGS[kolom], judul, counts)
    return [{ ...question, certainty: isLikely ? 'likely' : 'unsure' }]
  })
}

/** A column that was guessed to say who is dead or gone, and says it of nobody. Nobody is asked, so it is not confirmed either. */
export function isIdleGuess({ columns, guess, susunan }: Waiting, n: number): boolean {
  const { sebagai, words = [], isSample } = columns[n] ?? {}
  if (isSample || (sebagai !== 'status_dasar' && sebagai !== 'tanggal_meninggal')) return false
  const isGuess =
    guess.susunan.kolom[n] === sebagai &&
    guess.clues[n] !== 'layout' &&
    !susunan.dipastikan?.includes(`kolom.${n}`)
  return isGuess && !words.some(({ text }) => MEANINGS[sebagai].acts(readOptionalCell(text)))
}

/** The sender, an officer of the region or a known layout has said what the column is. */
function isSettled(asking: Asking, n: number): boolean {
  const { kolom, kolom_hari, jawaban, dipastikan } = asking.susunan
  if (kolom[n] === 'tanggal_meninggal' && kolom_hari?.includes(n)) return true
  if (jawaban?.[`kolom.${n}`] === kolom[n] || dipastikan?.includes(`kolom.${n}`)) return true
  return isKnownColumn(asking, n)
}

/**
 * A named layout has the column, or it is one of our own. "Disabilitas" with numbers, among columns that we don't know,
 * is not ours: lists of aid count a family's members so.
 */
export function isKnownColumn({ guess, susunan, layout, account }: Asking, n: number): boolean {
  const { clues, columns } = guess
  const kolom = susunan.kolom[n]
  if (kolom === 'disabilitas' && columns[n] && judgeDifficulty(columns[n]) === 'plain') return true
  if (clues[n] === 'layout') return guess.named?.columns[n]?.as === kolom
  const judul = layout.headings[n]?.trim() ?? ''
  if (clues[n] !== 'nama_sendiri' || findKolom(judul) !== kolom) return false
  if (kolom === 'desil' || judul === kolom || judul.includes('_')) return true
  const isAllOwn = clues.every((clue) => clue === '' || clue === 'nama_sendiri')
  return isAllOwn && !(hasUnreadColumns(account) && columns[n]?.filled.some((cell) => NUMBER.test(cell)))
}

function isPlain({ plain, coded }: Meaning, judul: string, counts: readonly Word[]): boolean {
  const key = headingKey(judul)
  return plain.test(key) && counts.every(({ text }) => !NUMBER.test(text) || coded.test(`${key}=${text}`))
}
