import { headingKey } from '../../../platform/lib/formats/table-head.ts'
import { columnName } from '../../../platform/lib/formats/xlsx-write.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { readDesilCell } from '../../../core/penduduk/desil.ts'
import { UNREAD } from '../../../core/table/table-columns.ts'
import { readOptionalCell } from '../../../core/penduduk/cell.ts'
import { hasUnreadColumns } from '../account/account.ts'
import { findKolom, HARMFUL } from '../read/column-names.ts'
import { readDisabilitas } from '../read/disability-words.ts'
import { readPresence } from '../read/mark-words.ts'
import type { Asking, Question } from './ask-impor.ts'

type Counts = readonly (readonly [cell: string, rows: number])[]

interface Meaning {
  /** Completes "Apakah kolom X ...?". */
  asks: string
  yes: string
  /** What not reading it does. */
  without: string
  /** Headings that say nothing but this, as `headingKey` gives them. */
  plain: RegExp
  /** Bare numbers that mean the same in every list that we know, as `heading=number`. */
  coded: RegExp
  /** Whether a filled cell would do anything. */
  acts(cell: string): boolean
  tell(counts: Counts): string
}

const NAMED = 4
const LONGEST_CELL = 30
/** Programmes for the poor end below it. */
const FIRST_HIGH_DESIL = 6
const NUMBER = /^\d+$/
const ALIVE = 'Kolom ini tidak membuat siapa pun dianggap meninggal atau pergi.'

const MEANINGS: Readonly<Record<(typeof HARMFUL)[number], Meaning>> = {
  status_dasar: {
    asks: 'menyebut bahwa orang di baris itu sendiri sudah meninggal, pindah, atau hilang',
    yes: 'Ya, status orang itu',
    acts: (cell) => readPresence(cell) !== true,
    without: ALIVE,
    plain:
      /^(status|sts|stat|ket|keterangan|catatan|kondisi|keadaan|keberadaan|mutasi|dasar|hidup|mati|meninggal|pindah|(ke)?penduduk(an)?|warga|orang|individu|anggota|art|kpm|penerima|saatini|sekarang|terkini)+$/,
    coded: /^status(dasar|hidup)=|keberadaan=0*[2356]$/,
    tell(counts) {
      const gone = counts.filter(([cell]) => readPresence(cell) === false)
      const unknown = total(counts) - total(gone)
      const held = unknown > 0 ? ` ${count(unknown)} orang dengan kata lain menunggu artinya.` : ''
      if (gone.length === 0) return `Tidak ada yang terbaca meninggal atau pergi.${held}`
      return `${quote(gone)} di sini membuat ${count(total(gone))} orang dianggap meninggal atau pergi, dan tidak disimpan.${held}`
    },
  },
  tanggal_meninggal: {
    asks: 'berisi tanggal meninggalnya orang di baris itu sendiri',
    yes: 'Ya, tanggal meninggal orang itu',
    acts: (cell) => /[1-9]/.test(cell),
    without: ALIVE,
    plain: /^(tanggal|tgl)(meninggal|kematian|wafat|mati)$/,
    coded: /./,
    tell: (counts) => `${count(total(counts))} orang dianggap meninggal, dan tidak disimpan.`,
  },
  disabilitas: {
    asks: 'menyebut disabilitas orang di baris itu sendiri, bukan jumlah anggota keluarganya',
    yes: 'Ya, disabilitas orang itu',
    acts: (cell) => (readDisabilitas(cell) ?? []).length > 0,
    without: 'Tidak ada yang mendapat disabilitas dari kolom ini.',
    plain: /^(status|kode|jenis|ragam|penyandang)*(disabilitas|difabel|cacat|kecacatan)(id)?$|^pnydngcct$/,
    coded: /jenis|ragam|cacat|cct/,
    tell(counts) {
      const kinds = counts.slice(0, NAMED).map(([cell]) => {
        return `${quote([[cell, 0]])} menjadi ${readDisabilitas(cell)?.join(' dan ').replaceAll('_', ' ')}`
      })
      const how =
        kinds.length > 0 ? `: ${kinds.join(', ')}${counts.length > NAMED ? ', dan lainnya' : ''}` : ''
      return `${count(total(counts))} orang dicatat sebagai penyandang disabilitas${how}.`
    },
  },
  desil: {
    asks: 'berisi desil kesejahteraan, dari 1 (termiskin) sampai 10',
    yes: 'Ya, desil keluarganya',
    acts: (cell) => (readDesilCell(cell)?.desil ?? null) !== null,
    without: 'Tidak ada desil yang dicatat dari kolom ini.',
    plain: /desil|^peringkatkesejahteraan/,
    coded: /./,
    tell(counts) {
      const high = counts.filter(([cell]) => (readDesilCell(cell)?.desil ?? 0) >= FIRST_HIGH_DESIL)
      return `${count(total(counts))} baris mendapat desil. ${count(total(high))} di antaranya desil ${FIRST_HIGH_DESIL} ke atas: bantuan yang dibatasi desil bisa berhenti.`
    },
  },
}

/**
 * Asks about each guessed column that says who is dead or gone, gives a disability, or ranks a family. A program gets
 * a default where the column changes nothing, or where heading and cells leave no doubt.
 */
export function askColumns(asking: Asking): Question[] {
  const { columns, guess, isProgram } = asking
  return columns.flatMap(({ sebagai, judul, words, rows: within, isSample }, n): Question[] => {
    const kolom = HARMFUL.find((one) => one === sebagai)
    if (!kolom || isSettled(asking, n)) return []
    const { asks, yes, without, acts, tell } = MEANINGS[kolom]
    const counts: Counts = words.flatMap(({ text, rows }) =>
      acts(readOptionalCell(text)) ? [[text, rows]] : [],
    )
    const part = isSample ? `Di ${count(within)} baris pertama: ` : ''
    const isClear = (counts.length === 0 && !isSample) || guess.clues[n] === 'mirip'
    return [
      {
        tentang: 'kolom',
        parameter: `kolom.${n}`,
        teks: `Apakah kolom ${columnName(n)}${judul ? `, "${judul}",` : ''} ${asks}?`,
        pilihan: [
          { nilai: kolom, label: yes, akibat: part + tell(counts) },
          { nilai: UNREAD, label: 'Bukan, jangan dibaca', akibat: without },
        ],
        bawaan: isProgram && (isClear || isPlain(MEANINGS[kolom], judul, counts)) ? kolom : null,
      },
    ]
  })
}

/** The sender, an officer of the region or a known layout has said what the column is. */
function isSettled(asking: Asking, n: number): boolean {
  const { kolom, jawaban, dipastikan } = asking.susunan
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
  if (clues[n] === 'layout') return guess.named?.columns[n]?.as === kolom
  const judul = layout.headings[n]?.trim() ?? ''
  if (clues[n] !== 'nama_sendiri' || findKolom(judul) !== kolom) return false
  if (kolom === 'desil' || judul === kolom || judul.includes('_')) return true
  const isAllOwn = clues.every((clue) => clue === '' || clue === 'nama_sendiri')
  return isAllOwn && !(hasUnreadColumns(account) && columns[n]?.filled.some((cell) => NUMBER.test(cell)))
}

function isPlain({ plain, coded }: Meaning, judul: string, counts: Counts): boolean {
  const key = headingKey(judul)
  return plain.test(key) && counts.every(([cell]) => !NUMBER.test(cell) || coded.test(`${key}=${cell}`))
}

function total(counts: Counts): number {
  return sumBy(counts, ([, rows]) => rows)
}

function count(rows: number): string {
  return formatAngka('id', rows)
}

function quote(counts: Counts): string {
  const named = counts.slice(0, NAMED).map(([cell]) => `"${cell.slice(0, LONGEST_CELL)}"`)
  return `${named.join(', ')}${counts.length > NAMED ? ', dan lainnya' : ''}`
}
