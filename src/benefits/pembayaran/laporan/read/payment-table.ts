import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import type { TableChoice } from '../../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../../platform/lib/language.ts'
import type { TableKind } from '../../../../core/table/read-table.ts'
import { namesRound, type Programs } from '../programs.ts'
import { knowsRemark, saysUnpaid, UNPAID_REMARKS } from './read-remarks.ts'
import {
  CARD_KEPT,
  CODES,
  findKeadaan,
  type KodeKeadaan,
  NOT_DELIVERED,
  tellKeadaan,
  UNCOLLECTED,
} from '../../keadaan.ts'
import { findTitledPeriods, isPeriod, namesNoMonth } from './read-period.ts'
import { DTKS } from '../../../../core/kepesertaan/program-bantuan.ts'
import { WAYS, type PaymentRow } from '../payment-row.ts'
import { saysTransferred } from '../../meaning/read-status-word.ts'

/** The form's field with the file. */
export const FILE_FIELD = 'berkas_pembayaran'
export const COLUMNS = [
  'nik',
  'program',
  'periode',
  'keadaan',
  'tanggal',
  'jumlah',
  'lewat',
  'jatuh_tempo',
  'jumlah_bulan',
] as const
/** Who was paid, who instead, and who collected it. They are read only under a whole known heading. */
const PEOPLE = ['nama_lengkap', 'nik_pengganti', 'nama_pengganti', 'nik_pengambil', 'nama_pengambil'] as const
/** `tahap`: the number of a stage, in a file without the month. `tahun`: the year of a period that names none. */
export type Column =
  (typeof COLUMNS)[number] | (typeof PEOPLE)[number] | 'tahap' | 'tahun' | 'no_kk' | 'nomor_rekening'
/** How banks and programmes head the same columns. */
const HEADINGS = {
  program:
    'kodeprogram namaprogram bansos jenisbansos jenisbantuan programbansos namabansos namabantuan jenisprogram',
  periode:
    'bulan periodesalur periodepenyaluran periodebantuan bulanbantuan bulansalur bulanpenyaluran periodebayar alokasi alokasibulan bulanalokasi',
  keadaan:
    'status statuspembayaran statusbayar statuspenyaluran statussalur statustransaksi statuscair statuspencairan',
  tanggal:
    'tgl tanggalbayar tglbayar tanggalpembayaran tanggalsalur tglsalur tanggalpenyaluran tanggaltransaksi tgltransaksi tglpenyaluran tglpembayaran tanggalcair tglcair tanggalpencairan tglpencairan',
  jumlah:
    'jml nominal nilai jumlahbantuan nominalbantuan nilaibantuan jumlahrp nominalrp nominalcair nominalsalur nominalbayar nominaltransaksi jumlahcair jumlahsalur besaruang besarbantuan',
  lewat: 'melalui penyalur lembagapenyalur bankpenyalur',
  jatuh_tempo:
    'tanggaljatuhtempo tgljatuhtempo batasbayar bataspembayaran bataspenyaluran batassalur duedate',
  jumlah_bulan: 'jmlbulan jmlbln banyakbulan lamabulan months',
  tahap: 'tahapsalur tahappenyaluran tahapke',
  tahun: 'tahunanggaran tahunsalur',
  nama_lengkap:
    'nama namapenerima namapenerimamanfaat namapenerimabantuan namakpm namapm namapeserta namasiswa namanasabah namapengurus namasesuaiktp namaktp namawarga atasnama namapemilikrekening',
}

const OF_PERSON = /^(nama|(?:no|nomor)?(?:nik|ktp))?(?:lengkap)?(?:kpm|penerima|yang|yg)?(.*?)(nama|nik)?$/
const REPLACES = /^(pengganti(kpm|penerima)?|diganti(kan)?(oleh|dengan)?|dialihkan(ke|kepada)?|baru)$/
const COLLECTS =
  /^(pengambil(dana|bantuan)?|mengambil|mewakili|kuasa|perwakilan|ahliwaris|(diambil|diterima|dicairkan)oleh|(diwakilkan|diwakili|dikuasakan)(oleh|ke|kepada)?)$/

function findPersonColumn(heading: string): Column | '' {
  const key = headingKey(heading)
  const [, before, role = '', after] = OF_PERSON.exec(key) ?? []
  const part = /nik|ktp/.test(before ?? after ?? '') ? 'nik' : 'nama'
  // a new NIK or name alone may be the same person's
  if (REPLACES.test(role) && (role !== 'baru' || /kpm|penerima/.test(key))) return `${part}_pengganti`
  return COLLECTS.test(role) ? `${part}_pengambil` : ''
}

/** The banks and the post that pay aid, by the names that their own lists use. */
const PAYERS: readonly (readonly [RegExp, (typeof WAYS)[number]])[] = [
  [/^(pt)?bank|^(himbara|bri|bni|btn|bsi|mandiri)$/, 'bank'],
  [/^(pt|kantor)?pos(indonesia)?$/, 'pos'],
  [/^(kantor)?desa$/, 'desa'],
  [/^bpjs(kesehatan)?$/, 'bpjs'],
]

const OWN_STATUSES: readonly string[] = [CARD_KEPT, NOT_DELIVERED]

export function paymentTable({ choices: programs, find, local, statuses }: Programs): TableKind<Column> {
  const states = [...statesOf(...CODES), ...OWN_STATUSES.map((nilai) => ({ nilai, label: nilai }))]
  const ways = WAYS.map((nilai) => ({ nilai, label: nilai }))
  return {
    field: FILE_FIELD,
    door: 'pembayaran',
    columns: ['nik', 'program', 'periode', 'keadaan', 'tanggal'],
    others: ['jumlah', 'lewat', 'jatuh_tempo', 'jumlah_bulan', 'tahap', 'tahun', 'no_kk', ...PEOPLE],
    headings: HEADINGS,
    nameOf: findPersonColumn,
    takesFirst: ['nama_lengkap', 'no_kk'],
    instead: { periode: ['tahap'] },
    forAll: { program: programs, periode: [], keadaan: states, tanggal: [], jumlah: [] },
    amounts: ['jumlah'],
    // a title names the register as the source of its list
    byTitle: { program: (key) => find(key).filter((program) => program !== DTKS) },
    months: {
      column: 'periode',
      findTitled: findTitledPeriods,
      isVague(cell, judul, text) {
        const [program = ''] = find(text)
        // a programme made by form has rounds
        return !local.has(program) && namesNoMonth(cell, judul, program)
      },
    },
    words: {
      program: { choices: programs, isKnown: (word) => find(word).length > 0 },
      periode: { choices: [], isKnown: (word) => isPeriod(word) || (local.size > 0 && namesRound(word)) },
      keadaan: { choices: states, isKnown: (word) => isStatusKnown(statuses, word), guess: guessUncollected },
      lewat: { choices: ways, isKnown: (word) => headingKey(word) === '' || findPayerKind(word) !== null },
    },
    verdict: {
      columns: [],
      others: PEOPLE,
      tellOut: (counted) => say('tabel.pembayaran.akibat', counted),
      doubt: (column, { names }) => (!names.includes('keadaan') && saysUnpaid(column) ? ['keadaan'] : []),
    },
    isOut: (column, cell) =>
      column === 'keadaan' && findKeadaan(cell) !== 'dibayar' && !mayBePaid(statuses, cell),
    status: {
      column: 'keadaan',
      choices: [
        ...statesOf('tidak_transaksi', 'dikembalikan'),
        { nilai: NOT_DELIVERED, label: NOT_DELIVERED },
      ],
      blank: statesOf('dibayar', 'tidak_transaksi'),
    },
    dates: ['tanggal', 'jatuh_tempo'],
    isStatusFinal: true,
    knowsRemark,
    refusals: UNPAID_REMARKS,
    mistakenFor: ['usulan', 'penduduk', 'pergi'],
    missing: 'galat.kolom_pembayaran',
  }
}

function mayBePaid(statuses: Programs['statuses'], word: string): boolean {
  return statuses.read(word) === 'dibayar' || (statuses.hasOrders && saysTransferred(word))
}

/** A sheet offers meanings for any other word, also where Setara has a likely one. */
function isStatusKnown(statuses: Programs['statuses'], word: string): boolean {
  if (findKeadaan(word) !== undefined || OWN_STATUSES.includes(word)) return true
  return mayBePaid(statuses, word) || statuses.read(word) === 'diproses' || statuses.isAnswered(word)
}

function statesOf(...codes: KodeKeadaan[]): TableChoice[] {
  return codes.map((nilai) => ({ nilai, label: tellKeadaan(nilai) }))
}

/** A cell that spells our own name of that status with its heading: "Belum" under "Diambil". */
function guessUncollected(word: string, judul: string): KodeKeadaan | null {
  return headingKey(word + judul) === headingKey(UNCOLLECTED) ? 'tidak_transaksi' : null
}

export function findPayerKind(text: string): PaymentRow['lewat'] {
  const key = headingKey(text)
  return PAYERS.find(([pattern]) => pattern.test(key))?.[1] ?? null
}
