import {
  CODE_WORDS,
  educationReader,
  hubunganReader,
  jenisKelaminReader,
  marriageReader,
  occupationReader,
  pregnancyReader,
  type Reader,
  type RelationCodes,
  UNKNOWN,
} from '../../../../core/penduduk/cells/code-tables.ts'
import { readDesilCell } from '../../../../core/penduduk/desil.ts'
import { DISABILITAS } from '../../../../core/penduduk/disabilitas.ts'
import { JOBS_ON_CARD } from '../../../../core/penduduk/cells/jobs-on-card.ts'
import { HUBUNGAN } from '../../../../core/penduduk/keluarga/keluarga.ts'
import type { SoftCode, WordCode } from './codes.ts'
import { readDisabilitas } from './disability-words.ts'
import {
  DWELLING_WORDS,
  type DwellingColumn,
  NO_ASSETS,
  POWERS,
  readAssets,
  readDwellingCell,
} from '../../../../core/table/vocabulary/dwelling-words.ts'
import {
  type AidColumn,
  readAidMark,
  readPresence,
  readSumberUsulan,
  SUMBER_USULAN,
} from '../../../../core/table/vocabulary/mark-words.ts'
import { ASSETS } from '../../../../core/penduduk/hunian/rumah.ts'

/** A column whose words stand for codes. */
interface Coded {
  /** The finding for a word that is not understood. */
  /** Null where a row's mask has no bit left: the sheet lists the unknown word, and the row has no finding. */
  kode: SoftCode | WordCode | null
  /** Makes the test for one file. */
  knows(kamus: RelationCodes): (cell: string) => boolean
  /** Words that are understood, one for each meaning. */
  words: readonly string[]
  /** Which of `words` a cell that is understood stands for. */
  meaningOf?(kamus: RelationCodes, cell: string): string | undefined
  /** What becomes of a row with another word. */
  akibat: string
}

const EMPTY = 'Untuk sementara disimpan kosong.'
const spaced = (word: string) => word.replaceAll('_', ' ')
/** The numbers of a disability from here on differ between the lists of SIAK and DTKS. */
const UNLIKE_NUMBER = /^0*[3-9]$/

function coded(
  kode: Coded['kode'],
  create: (kamus: RelationCodes) => Reader,
  words: readonly string[],
): Coded {
  const knows = (kamus: RelationCodes) => {
    const read = create(kamus)
    return (cell: string) => read(cell) !== UNKNOWN
  }
  const meaningOf = (kamus: RelationCodes, cell: string): string | undefined => {
    const read = create(kamus)
    return words.find((word) => read(word) === read(cell))
  }
  return { kode, knows, words, meaningOf, akibat: EMPTY }
}

function aid(kode: WordCode, kolom: AidColumn): Coded {
  const knows = () => (cell: string) => readAidMark(kolom, cell) !== null
  const words = ['ya', 'tidak']
  const meaningOf = (_kamus: RelationCodes, cell: string): string | undefined =>
    words.find((word) => readAidMark(kolom, word) === readAidMark(kolom, cell))
  return { kode, knows, words, meaningOf, akibat: 'Untuk sementara tidak dicatat sebagai penerima.' }
}

function dwelling(kode: WordCode | null, kolom: DwellingColumn, words: readonly string[]): Coded {
  const first = words.map((spellings) => spellings.replace(/\|.*/, ''))
  return coded(kode, () => (cell) => readDwellingCell(kolom, cell), first)
}

/** Every coded column of a file. */
export const CODED = {
  jenis_kelamin: coded('JENIS_KELAMIN_TAK_DIKENAL', jenisKelaminReader, ['laki-laki', 'perempuan']),
  hubungan_keluarga: coded('HUBUNGAN_TAK_DIKENAL', hubunganReader, Object.keys(HUBUNGAN).map(spaced)),
  status_kawin: coded('STATUS_KAWIN_TAK_DIKENAL', marriageReader, CODE_WORDS.status_kawin),
  pendidikan: coded('PENDIDIKAN_TAK_DIKENAL', educationReader, CODE_WORDS.pendidikan),
  pekerjaan: coded('PEKERJAAN_TAK_DIKENAL', occupationReader, JOBS_ON_CARD),
  hamil: coded('HAMIL_TAK_DIKENAL', pregnancyReader, ['hamil', 'tidak hamil']),
  disabilitas: {
    kode: 'DISABILITAS_TAK_DIKENAL',
    knows: (kamus) => (cell) =>
      readDisabilitas(cell) !== null && !(kamus === 'dtks' && UNLIKE_NUMBER.test(cell)),
    words: ['tidak ada', ...DISABILITAS.map(spaced), 'mendengar dan bicara', 'fisik dan mental'],
    akibat: EMPTY,
  },
  sumber_usulan: {
    kode: 'SUMBER_TAK_DIKENAL',
    knows: () => (cell) => readSumberUsulan(cell) !== undefined,
    words: SUMBER_USULAN,
    akibat: 'Usulannya berjalan seperti usulan tanpa sumber: lewat musyawarah desa.',
  },
  status_dasar: {
    kode: 'STATUS_DASAR_TAK_DIKENAL',
    knows: () => (cell) => readPresence(cell) !== null,
    words: ['hidup', 'meninggal', 'pindah', 'hilang', 'tidak valid'],
    akibat: 'Barisnya belum disimpan, karena belum jelas orang ini masih hidup dan tinggal di sini.',
  },
  desil: {
    kode: 'PERINGKAT_TAK_DIKENAL',
    knows: () => (cell) => readDesilCell(cell) !== null,
    words: ['1', '2', '3', '4', '5', '6', '7', '8', '9', '10', '6-10'],
    akibat: 'Desil dari baris ini tidak dicatat; desil yang lama tetap berlaku.',
  },
  bpnt: aid('BPNT_TAK_DIKENAL', 'bpnt'),
  pkh: aid('PKH_TAK_DIKENAL', 'pkh'),
  bst: aid('BST_TAK_DIKENAL', 'bst'),
  blt_desa: aid('BLT_DESA_TAK_DIKENAL', 'blt_desa'),
  pbi: aid('PBI_TAK_DIKENAL', 'pbi'),
  pip: aid('PIP_TAK_DIKENAL', 'pip'),
  lantai: dwelling('LANTAI_TAK_DIKENAL', 'lantai', DWELLING_WORDS.lantai),
  dinding: dwelling('DINDING_TAK_DIKENAL', 'dinding', DWELLING_WORDS.dinding),
  atap: dwelling('ATAP_TAK_DIKENAL', 'atap', DWELLING_WORDS.atap),
  air: dwelling('AIR_TAK_DIKENAL', 'air', DWELLING_WORDS.air),
  penerangan: dwelling('PENERANGAN_TAK_DIKENAL', 'penerangan', DWELLING_WORDS.penerangan),
  jamban: dwelling('JAMBAN_TAK_DIKENAL', 'jamban', DWELLING_WORDS.jamban),
  daya: dwelling(
    'DAYA_TAK_DIKENAL',
    'daya',
    POWERS.map((power) => `${power} VA`),
  ),
  luas_lantai: dwelling('LUAS_TAK_DIKENAL', 'luas_lantai', []),
  kepemilikan: dwelling(null, 'kepemilikan', DWELLING_WORDS.kepemilikan),
  bahan_bakar: dwelling(null, 'bahan_bakar', DWELLING_WORDS.bahan_bakar),
  kloset: dwelling(null, 'kloset', DWELLING_WORDS.kloset),
  pembuangan: dwelling(null, 'pembuangan', DWELLING_WORDS.pembuangan),
  aset: {
    kode: null,
    knows: () => (cell) => cell === '' || readAssets(cell) !== null,
    words: [NO_ASSETS, ...Object.keys(ASSETS).map(spaced)],
    akibat: EMPTY,
  },
} as const satisfies Record<string, Coded>

export type WordColumn = keyof typeof CODED

/** What a bare number is read as in this column, if anything. */
export function findCodeMeaning(kolom: WordColumn, kamus: RelationCodes, cell: string): string | undefined {
  const column: Coded = CODED[kolom]
  return /^\d{1,2}$/.test(cell) && column.knows(kamus)(cell) ? column.meaningOf?.(kamus, cell) : undefined
}

export function isWordColumn(kolom: string): kolom is WordColumn {
  return Object.hasOwn(CODED, kolom)
}
