import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { findKeluargaOfCards } from '../../core/penduduk/keluarga-store.ts'
import { findByNikBulk } from '../../core/penduduk/nik-store.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { TableField, Uuid } from '../../core/perkara/fields.ts'
import {
  openSentTable,
  type ReadRow,
  type ReadTable,
  readRows,
  type TableKind,
} from '../../core/table/read-table.ts'
import { type Answered, openReading } from '../../core/table/table-act.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import {
  accountSection,
  firstRowsSection,
  handAccount,
  handWrong,
  RINCIAN,
  tellSkipped,
  WRONG_ROWS,
  wrongSections,
} from '../../core/perkara/tell-table.ts'
import { addNames, judgeNames, NomorTahap, type Refusal, type Wanted } from './add-penerima.ts'
import { findNameable, findResidents, IS_OFFERED } from './find-people.ts'
import { aboutAnggaran } from './look-anggaran.ts'
import { lockDraft, OWNERS } from './own-anggaran.ts'

type Column = 'nik' | 'no_kk' | 'nama' | 'jumlah' | 'nama_bank' | 'nomor_rekening'
type Row = ReadRow<Column>
type Skipped = Refusal | 'nama_lain'

const TABLE: TableKind<Column> = {
  field: 'tabel',
  grants: true,
  columns: ['nik'],
  others: ['no_kk', 'nama', 'jumlah', 'nama_bank', 'nomor_rekening'],
  instead: { nik: ['no_kk'] },
  headings: {
    nama: 'namalengkap namapenerima namakpm namakepalakeluarga',
    jumlah: 'nominal besaran nilai jumlahbantuan jumlahrp besaranrp',
    nama_bank: 'bank',
    nomor_rekening: 'rekening norekening norek',
  },
  missing: 'galat.kolom_penerima',
}

const WHY: Readonly<Record<Skipped, string>> = {
  tidak_ada: 'orangnya tidak ditemukan di wilayah ini',
  meninggal: 'orangnya tercatat meninggal',
  sudah_ada: 'orang atau keluarganya sudah ada di daftar',
  nama_lain: 'namanya lain dengan pemilik nomor itu',
}

/**
 * Adds a table's people to the draft: `nik`, or for a family `no_kk`, and optionally `nama`, `jumlah` for one round, `nama_bank` and
 * `nomor_rekening`. Rows that name nobody here are skipped and named. Problem masukan.tidak_sah.
 */
export const uploadPenerima = defineOfficeAct('anggaran', 'uploadPenerima', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'dropPenerima' },
  oleh: OWNERS,
  fields: { anggaran_id: Uuid, tabel: TableField, mulai_tahap: Type.Optional(NomorTahap) },
  hands: Type.Object({
    dicatat: Type.Integer(),
    tidak_ditambahkan: Type.Optional(Type.String()),
    ...WRONG_ROWS,
    ...RINCIAN,
  }),
  table: { field: 'tabel', open: openNames },
  async preview(act, input) {
    const state = await lockDraft(act, input.anggaran_id)
    const { rows, wrong, account } = await readNames(act, input)
    const matched = await matchRows(act, state.anggaran, rows)
    const judged = await judgeNames(act, state, input, [...matched.wanted.values()])
    const skipped = tellRefused(
      matched,
      judged.map((one) => (typeof one === 'string' ? one : null)),
    )
    const cellsOf = (row: Row): string[] => [
      row.nik || row.no_kk,
      row.nama,
      row.jumlah,
      `${row.nama_bank} ${row.nomor_rekening}`,
    ]
    return [
      ...wrongSections(wrong),
      accountSection(account, skipped),
      firstRowsSection(['NIK atau KK', 'Nama', 'Jumlah', 'Rekening'], rows, cellsOf),
    ]
  },
  async run(act, input) {
    const { anggaran } = await lockDraft(act, input.anggaran_id)
    const { rows, wrong, account } = await readNames(act, input)
    const matched = await matchRows(act, anggaran, rows)
    const refusals = await addNames(act, input, [...matched.wanted.values()])
    const skipped = tellRefused(matched, refusals).join(' ')
    const dicatat = refusals.filter((why) => why === null).length
    return {
      dicatat,
      ...(skipped && { tidak_ditambahkan: skipped }),
      ...handWrong(wrong),
      ...handAccount(account),
    }
  },
})

async function openNames(act: Act, sent: Answered & { tabel: string }): Promise<Reading<Column>> {
  return openReading(act, await openSentTable(act, 'tabel', sent.tabel), TABLE, sent)
}

async function readNames(act: Act, sent: Answered & { tabel: string }): Promise<ReadTable<Column>> {
  return readRows(await openNames(act, sent), TABLE, {
    kinds: { nik: 'code', no_kk: 'code', jumlah: 'number', nomor_rekening: 'account' },
    skips: 'onRequest',
    check({ nik, no_kk, jumlah, nama_bank, nomor_rekening }, fault) {
      if (!/^\d{16}$/.test(nik || no_kk)) fault(nik || !no_kk ? 'nik' : 'no_kk', 'galat.enam_belas')
      if (!/^([1-9]\d{0,7})?$/.test(jumlah)) fault('jumlah', 'galat.jumlah_penerima')
      if (!/^(\d[\d .-]{3,32}\d)?$/.test(nomor_rekening)) fault('nomor_rekening', 'galat.nomor_rekening')
      if (nomor_rekening !== '' && nama_bank === '') fault('nama_bank', 'galat.required')
    },
  })
}

interface Matched {
  wanted: Map<Row, Wanted>
  skipped: [Row, Skipped][]
}

/** A card stands for the member whom the row names, or else for the family's head. */
async function matchRows(act: Act, anggaran: Anggaran, rows: readonly Row[]): Promise<Matched> {
  const byNik = await findByNikBulk(
    act,
    rows.flatMap(({ nik }) => nik || []),
  )
  const owners = await findNameable(
    act,
    anggaran,
    [...byNik.values()].map((one) => one.individu_id),
  )
  const cards = await findKeluargaOfCards(
    act,
    rows.flatMap(({ nik, no_kk }) => (nik ? [] : no_kk)),
  )
  const members = await findResidents(
    act,
    anggaran,
    sql`${IS_OFFERED} and a.keluarga_id = any (${cards.map((one) => one.keluarga_id)}::uuid[])`,
  )
  const byFamily = Map.groupBy(members, ({ keluarga_id }) => keluarga_id)
  const byCard = new Map(cards.map(({ no_kk, keluarga_id }) => [no_kk, byFamily.get(keluarga_id) ?? []]))
  const facts = await findFaktaBulk(
    act,
    [...owners.values(), ...members].map((one) => one.individu_id),
  )
  const matched: Matched = { wanted: new Map(), skipped: [] }
  for (const row of rows) {
    const people = row.nik
      ? [owners.get(byNik.get(row.nik)?.individu_id ?? '') ?? []].flat()
      : (byCard.get(row.no_kk) ?? [])
    const words = wordsOf(row.nama)
    const shared = ({ individu_id }: { individu_id: string }): number =>
      words.intersection(wordsOf(facts.get(individu_id)?.nama_lengkap)).size
    const [person] = people
      .filter((one) => words.size === 0 || shared(one) > 0)
      .toSorted((a, b) => shared(b) - shared(a))
    const rekening = row.nomor_rekening
      ? { bank: row.nama_bank, nomor: row.nomor_rekening.replaceAll(/\D/g, '') }
      : null
    if (person)
      matched.wanted.set(row, {
        individu_id: person.individu_id,
        nilai: Number(row.jumlah) || undefined,
        rekening,
      })
    else matched.skipped.push([row, people.length > 0 ? 'nama_lain' : 'tidak_ada'])
  }
  return matched
}

function wordsOf(nama = ''): Set<string> {
  return new Set(nama.toLowerCase().match(/\p{L}{3,}/gu))
}

/** `refusals`: for each of `wanted`. */
function tellRefused({ wanted, skipped }: Matched, refusals: readonly (Refusal | null)[]): string[] {
  const all = [...skipped, ...[...wanted.keys()].map((row, at) => [row, refusals[at]] as const)]
  return Object.entries(WHY).flatMap(([why, text]) =>
    tellSkipped(
      all.flatMap(([row, own]) => (own === why ? [row] : [])),
      text,
    ),
  )
}
