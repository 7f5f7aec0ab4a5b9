import { type RowFate, tellAccount, sayCount } from '../../../platform/lib/formats/table/table-account.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { tellNikCount } from '../../../platform/lib/formats/table/table-reading.ts'
import { formatNote } from '../../../core/table/table-row-notes.ts'
import { SKIP } from '../../../core/table/table-sheets.ts'
import { ALL_ROWS } from '../../../core/table/table-splits.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { countRows, type Rows } from '../check/guard.ts'
import { columnLabel, columnWords } from '../../../core/table/vocabulary/column-names.ts'
import { followsHead } from '../read/guard-answers.ts'
import { AID_COLUMNS } from '../../../core/table/vocabulary/mark-words.ts'
import { DAFTAR, type Section } from '../read/layout/sections.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import { type Account, type Outcome, tellRow, toTableAccount } from './account.ts'

const LEFT_OUT: readonly RowFate[] = ['judul', 'nomor', 'jumlah', 'tanda_tangan', 'catatan']
const OUTCOMES: readonly (readonly [Outcome | 'ragu', string])[] = [
  ['disimpan', 'bisa disimpan'],
  ['ragu', 'perlu dipastikan orangnya'],
  ['ditolak', 'belum lengkap atau belum dikenali'],
  ['luar_wilayah', 'di luar wilayah Anda'],
  ['bukan_penduduk', 'tidak disimpan karena statusnya'],
  ['menunggu', 'menunggu karena keterangannya atau judul di atasnya'],
  ['ganda', 'sudah ada di baris sebelumnya'],
]
const MOST_WORDS = 30
const MOST_VILLAGES = 5

interface Told {
  susunan: Susunan | null
  tujuan: string
  wilayah: Pick<WilayahList, 'path'>
}

/** The account in sentences. `isPage`: without the columns, for which a page has a table. */
export function tellImpor(account: Account, { susunan, tujuan, wilayah }: Told, isPage = false): string[] {
  const noun = tujuan === 'desil' ? 'baris desil' : 'orang'
  const nik = account.leftOut?.nik
  const columns = isPage ? [] : account.columns
  const [rows = '', ...parts] = tellAccount(toTableAccount({ ...account, columns }), noun)
  return [
    account.isWhole ? rows : `Baru awal berkas yang dibaca. ${rows}`,
    ...tellPeople(account, isPage),
    ...tellLeftOut(account),
    ...tellDoubts(account),
    ...formatHeld(account),
    // an answer on the page, or another reading, has settled them
    ...((susunan?.per_baris || susunan?.ditampilkan) && susunan.ditahan !== 'diganti'
      ? formatRefusals(account, isPage)
      : []),
    ...tellSections(account, tujuan, isPage),
    ...parts,
    ...tellUnread(account, susunan, isPage),
    ...(nik && (isPage || nik.inColumns + nik.inRows > 0) ? tellNikCount(nik) : []),
    ...tellReading(account, susunan, isPage),
    ...tellVillages(account, wilayah),
    ...tellWords(account, isPage),
    ...tellChosen(susunan, wilayah, isPage),
  ]
}

/** For the preview, which has tables and questions for the rest. */
export function tellBriefly(account: Account, told: Told): string[] {
  return tellImpor({ ...account, examples: {}, words: [], leftOut: undefined }, told, true)
}

/** The columns that left rows out, and those that an earlier version passed by for a program. */
function tellUnread({ columns, refusals }: Account, susunan: Susunan | null, isPage: boolean): string[] {
  const { jawaban = {}, terlewat = [] } = susunan ?? {}
  return columns.flatMap(({ judul, place, kolom }) => {
    if (kolom !== '') return []
    const leavesOut = Object.keys(jawaban).some(
      (one) => one.startsWith(`saring.${place}.`) && jawaban[one] === SKIP,
    )
    if ((jawaban[`saring.${place}`] || (leavesOut && !isPage ? SKIP : ALL_ROWS)) !== ALL_ROWS)
      return `Kolom "${judul}" menentukan baris yang dibaca.${isPage ? '' : ` Jawaban saring.${place}=semua membaca semuanya.`}`
    if (refusals?.answers.includes(`saring.${place}=${ALL_ROWS}`)) return []
    if (terlewat.includes(`saring.${place}`))
      return `Kolom "${judul}" membagi daftar ini, tetapi semua baris dibaca. Pilih barisnya di halaman impor ini.`
    return terlewat.includes(`kolom.${place}`)
      ? `Kolom "${judul}" tidak dibaca, tetapi tampaknya bisa disimpan.${isPage ? '' : ` Sebut artinya dengan kolom.${place}.`}`
      : []
  })
}

function tellPeople({ rows, people, unclear, held = {} }: Account, isPage: boolean): string[] {
  // a check's reason has a sentence of its own
  const texts = new Map(OUTCOMES)
  if (Object.keys(held).length > 0) texts.set('menunggu', 'menunggu')
  if (isPage && !unclear) texts.set('bukan_penduduk', 'disebut meninggal atau pergi')
  const outcomes = [...texts].flatMap(([one, text]) =>
    people?.[one] ? [`${sayCount(people[one])} ${text}`] : [],
  )
  return outcomes.length > 0 ? [`Dari ${sayCount(rows.isi ?? 0)} orang: ${outcomes.join(', ')}.`] : []
}

/** Where the rows stand that are not read, so that the sender can see that nobody is among them. */
function tellLeftOut(account: Account): string[] {
  const { rows, examples } = account
  const tell = (what: string, fates: readonly RowFate[], least: number) => {
    const first = fates.flatMap((fate) => examples[fate] ?? []).sort((a, b) => a - b)
    const jumlah = sumBy(fates, (fate) => rows[fate] ?? 0)
    return first.length < least ? [] : [`${what}: ${tellRows(account, { jumlah, baris: first })}.`]
  }
  return [
    ...tell('Judul dan baris lain yang bukan data', LEFT_OUT, 2),
    ...tell('Yang tersembunyi', ['tersembunyi'], 1),
    ...tell('Yang dicoret', ['dicoret'], 1),
    ...tell(
      `Yang tidak dibaca menurut ${account.doubts?.footnotes?.length ? 'catatan atau ' : ''}isi sebuah kolom`,
      ['disaring'],
      1,
    ),
  ]
}

function tellDoubts(account: Account): string[] {
  const { doubts, holders, struck } = account
  const remarks = {
    jumlah: sumBy(doubts?.remarked ?? [], (one) => one.jumlah),
    baris: doubts?.remarks.map((one) => one.baris) ?? [],
  }
  const tell = (rows: Rows | undefined, what: string) =>
    rows?.jumlah ? [`${sayCount(rows.jumlah)} ${what}: ${tellRows(account, rows)}.`] : []
  return [
    ...(struck ? [`${sayCount(struck)} baris yang dicoret ikut dibaca.`] : []),
    ...tell(remarks, 'baris berketerangan meninggal atau pindah'),
    ...(doubts?.footnotes ?? []).map(formatNote),
    ...tell(doubts?.alone, 'istri, suami, atau anak tanpa nomor KK yang sah atau nomor keluarga'),
    ...tell(doubts?.husbands, 'orang menjadi suami kedua di keluarganya'),
    ...tell(holders, 'baris memakai NIK yang juga ada di baris lain atau di register, dan perlu dicocokkan'),
  ]
}

/** Which rows the checks hold, and why. */
export function formatHeld(account: Account): string[] {
  return Object.entries(account.held ?? {}).map(([check, rows]) => {
    const sebab = say('periksa_lembar.sebab', { check })
    return say('periksa_lembar.ditahan', { jumlah: rows.jumlah, sebab, baris: tellRows(account, rows) })
  })
}

function formatRefusals(account: Account, isPage: boolean): string[] {
  const { baris = [], answers = [] } = account.refusals ?? {}
  if (baris.length === 0) return []
  const held = say('berkas_ditahan.baris', {
    jumlah: baris.length,
    baris: tellRows(account, countRows(baris)),
  })
  return [isPage ? held : `${held} ${say('berkas_ditahan.baris.jawaban', { jawaban: answers.join(';') })}`]
}

/** Sections that are not stored plainly, or whose title names a programme that nobody has confirmed. */
function tellSections(account: Account, tujuan: string, isPage: boolean): string[] {
  return (account.doubts?.sections ?? []).flatMap((one) => {
    const who = `${sayCount(one.jumlah)} orang ${tellSection(account, one)}`
    if (one.meaning !== 'biasa') return [`${who}: ${tellMeaning(one.meaning, tujuan)}.`]
    const aid = AID_COLUMNS.find((kolom) => kolom === one.subject)
    const isUnread = aid && tujuan === 'register' && !account.columns.some(({ kolom }) => kolom === aid)
    if (!isUnread) return []
    const answer = `${account.doubts?.sections?.length === 1 && one.baris === 0 ? DAFTAR : one.parameter}=${aid}`
    const how = isPage
      ? `pilih "${tellMeaning(aid, tujuan)}" pada cara berkas ini dibaca`
      : `kirim lagi berkasnya dengan --jawab ${answer} (di API: ${answer})`
    return `${who}: judulnya menyebut ${(isPage ? columnLabel : columnWords)(aid)}, tetapi bantuan itu tidak dicatat untuk mereka. Untuk mencatatnya, ${how}.`
  })
}

export function tellSection({ sheets, doubts }: Account, { baris, lembar }: Section): string {
  const sheet = sheets.length > 1 ? ` lembar "${lembar}"` : ''
  if (baris > 0) return `di bawah baris ${baris}${sheet}`
  const isPart = doubts?.sections?.some((one) => one.lembar === lembar && one.baris > 0)
  return `di${isPart ? ' awal' : ''}${sheet || ' daftar ini'}`
}

const MEANINGS: Readonly<Record<string, string>> = {
  ikut: 'Sama dengan seluruh daftar',
  tunggu: 'Menunggu, belum disimpan',
  lewati: 'Tidak dibaca',
  meninggal: 'Sudah meninggal',
  pindah: 'Sudah pindah',
  pergi: 'Meninggal atau pindah, menurut barisnya',
}

/** An answer about a list or a section, in words. */
export function tellMeaning(meaning: string, tujuan: string): string {
  if (meaning === 'biasa') return tujuan === 'usulan' ? 'Diusulkan' : 'Penduduk saja'
  const program = meaning.toUpperCase().replace('_DESA', ' Desa').replace('BPNT', 'BPNT (Sembako)')
  return MEANINGS[meaning] ?? `${tujuan === 'usulan' ? 'Diusulkan untuk' : 'Penerima'} ${program}`
}

/** "baris 3, 5, dan lainnya". */
export function tellRows(account: Account, { jumlah, baris }: Rows): string {
  return `baris ${baris.map((one) => tellRow(account, one)).join(', ')}${baris.length < jumlah ? ', dan lainnya' : ''}`
}

function tellReading(
  { columns, carried, rows, doubts }: Account,
  susunan: Susunan | null,
  isPage: boolean,
): string[] {
  const filled = (kolom: string) => columns.find((one) => one.kolom === kolom)?.filled ?? 0
  const order = susunan?.bulan_dulu ? 'bulan dulu, seperti 12/31/1980' : 'hari dulu, seperti 31/12/1980'
  const hasBirth =
    filled('tanggal_lahir') + filled('tempat_tanggal_lahir') > 0 && !(isPage && lacksOrder(susunan))
  const isNumbered = filled('id_keluarga') > 0 || (susunan !== null && followsHead(susunan))
  const cardless =
    filled('no_kk') > 0 && !susunan?.blok && !isNumbered ? (rows.isi ?? 0) - filled('no_kk') - carried : 0
  return [
    hasBirth && `Tanggal lahir ${isPage ? 'yang tahunnya di belakang ' : ''}dibaca ${order}.`,
    hasBirth && susunan?.pintu && 'Bila NIK di barisnya menunjukkan urutan lain, urutan itu yang dipakai.',
    doubts?.fillers?.jumlah &&
      `Nomor KK ${sayCount(doubts.fillers.jumlah)} orang hanya angka pengisi, dan dibaca kosong.`,
    susunan?.blok === true && 'Nomor KK dan alamat diambil dari baris di atas tiap keluarga (buku induk).',
    carried > 0 && `Nomor KK ${sayCount(carried)} orang diambil dari baris di atasnya.`,
    cardless > 0 &&
      `Nomor KK ${sayCount(cardless)} orang kosong: mereka tidak digabung ke keluarga di atasnya.`,
  ].filter((line) => typeof line === 'string')
}

/** A sheet has a field for the order wherever a date could be turned. */
function lacksOrder(susunan: Susunan | null): boolean {
  return susunan?.ditampilkan === true && !susunan.bulan_dulu && !susunan.jawaban?.['bulan_dulu']
}

function tellVillages({ villages, places }: Account, wilayah: Told['wilayah']): string[] {
  const named = villages
    .map(({ kode_desa, jumlah }) => ({ nama: tellDesa(kode_desa, wilayah), jumlah }))
    .filter(({ nama }) => nama !== '')
  const first = named.slice(0, MOST_VILLAGES).map(({ nama, jumlah }) => `${nama} (${sayCount(jumlah)})`)
  return [
    ...(first.length > 0
      ? [`Desa: ${first.join('; ')}${named.length > first.length ? '; dan lainnya' : ''}.`]
      : []),
    ...places.map(
      ({ kata, jumlah }) =>
        `Desa "${kata}" tidak ditemukan, atau namanya dipakai beberapa desa: ${sayCount(jumlah)} baris tidak disimpan.`,
    ),
  ]
}

/** "Pondok Rajeg, Cibinong"; '' for a code that is no current village. */
export function tellDesa(kode_desa: string, wilayah: Told['wilayah']): string {
  return wilayah.path(kode_desa).slice(-2).toReversed().join(', ')
}

/** On a page the findings say what follows, and only of rows that are stored. */
function tellWords({ words }: Account, isPage: boolean): string[] {
  if (words.length === 0) return []
  const first = words.slice(0, MOST_WORDS)
  return [
    `${sayCount(words.length)} kata tidak dikenal${first.length < words.length ? `; ini ${first.length} di antaranya` : ''}.`,
    ...first.map(
      ({ kolom, kata, jumlah, akibat }) =>
        `"${kata}" di kolom ${isPage ? columnLabel(kolom) : kolom}, ${sayCount(jumlah)} baris.${isPage ? '' : ` ${akibat}`}`,
    ),
  ]
}

function tellChosen(susunan: Susunan | null, wilayah: Told['wilayah'], isPage: boolean): string[] {
  const words = Object.entries(susunan?.kata ?? {}).flatMap(([kolom, chosen]) =>
    Object.entries(chosen).map(
      ([kata, arti]) => `"${kata}" di kolom ${isPage ? columnLabel(kolom) : kolom} dibaca sebagai "${arti}".`,
    ),
  )
  const places = Object.entries(susunan?.desa ?? {}).map(
    ([kata, kode_desa]) => `Desa "${kata}" dibaca sebagai ${tellDesa(kode_desa, wilayah)}.`,
  )
  return [...words, ...places]
}
