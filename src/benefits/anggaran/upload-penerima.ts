import { sql } from 'kysely'
import { mapPaced } from '../../platform/lib/memory/pace.ts'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import type { Anggaran } from '../../core/kepesertaan/anggaran.ts'
import { findKeluargaOfCards } from '../../core/penduduk/keluarga/keluarga-store.ts'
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
  handAccount,
  handWrong,
  FILE_ACCOUNT,
  tellSkipped,
  WRONG_ROWS,
  wrongSections,
} from '../../core/perkara/tell-table.ts'
import { addNames, judgeNames, NomorTahap, type Refusal, type Wanted } from './add-penerima.ts'
import { findNameable, findResidents, IS_OFFERED, type Resident } from './find-people.ts'
import { readKriteriaCell } from './kriteria/read-kriteria.ts'
import { hasKriteria, listKriteriaChoices, listKriteriaNotes } from './kriteria/say-kriteria.ts'
import { aboutAnggaran } from './look-anggaran.ts'
import { findServed, lockDraft, OWNERS, type State } from './own-anggaran.ts'
import { say } from '../../platform/lib/language.ts'
import { holderOfNama, listAllLines, type Nama } from '../../core/kepesertaan/keputusan.ts'
import { openPayees } from '../../core/kepesertaan/open-payees.ts'
import { type ComparedRow, lookComparison, summarizeRows } from '../../core/perkara/unggahan/compared-rows.ts'
import { findUnggahan, insertUnggahan } from '../../core/perkara/unggahan/unggahan-store.ts'
import { FAMILY_NAME_HEADINGS, findMeant } from '../../records/linkage/compare/judge-name.ts'
import { formatRupiah } from '../pembayaran/public.ts'
import { LIST_REFUSALS } from '../../core/table/vocabulary/list-refusals.ts'
import { isMasked } from '../../platform/lib/fields/nik.ts'
import { findUnmasked } from '../../records/linkage/unmask-nik.ts'
import { noteAssumed } from '../../core/table/table-assumed.ts'
import { checkAbsent, markCompared, markWrong } from '../../core/perkara/unggahan/mark-rows.ts'
import type { DoorResult } from '../../core/table/sheet-results.ts'
import { type Figures, requireLetter } from '../../core/table/checks/require-letter.ts'

type Column = 'nik' | 'no_kk' | 'nama' | 'jumlah' | 'nama_bank' | 'nomor_rekening' | 'kriteria'
/** Only the table of a village's BLT has `kriteria`. */
type Row = ReadRow<Exclude<Column, 'kriteria'>> & { kriteria?: string }
type Named = Pick<Row, 'nik' | 'no_kk' | 'nama'>
type Skipped = Refusal | 'nama_lain' | 'disamarkan' | 'dua_orang' | 'ditolak'

const TABLE: TableKind<Column> = {
  field: 'tabel',
  grants: true,
  refusals: LIST_REFUSALS,
  mistakenFor: ['pembayaran', 'penduduk', 'pergi'],
  columns: ['nik'],
  others: ['no_kk', 'nama', 'jumlah', 'nama_bank', 'nomor_rekening'],
  instead: { nik: ['no_kk'] },
  headings: {
    nama: FAMILY_NAME_HEADINGS,
    jumlah: 'nominal besaran nilai jumlahbantuan jumlahrp besaranrp',
    nama_bank: 'bank',
    nomor_rekening: 'rekening norekening norek',
  },
  missing: 'galat.kolom_penerima',
}

/** Under this heading some lists say who fails the criteria. */
const isRefusal = LIST_REFUSALS.inColumn('Kriteria')

const WHY: Readonly<Record<Skipped, string>> = {
  tidak_ada: 'orangnya tidak ditemukan di wilayah ini',
  meninggal: 'orangnya tercatat meninggal',
  sudah_ada: 'orang atau keluarganya sudah ada di daftar',
  ganda: 'orangnya mungkin tercatat dua kali, dan menunggu telaah verifikator',
  pengganti: 'orang yang digantikannya masih ada di daftar, dan harus diganti di sana',
  dua_orang: 'barisnya menyebut dua orang; tulis NIK dan nama keduanya',
  ditolak: 'kolom kriterianya menyebut bahwa ia tidak menerima',
  nama_lain: 'namanya lain dengan pemilik nomor itu',
  disamarkan: 'NIK-nya disamarkan, dan orangnya tidak bisa dipastikan',
}

/**
 * Adds a table's people to the draft: `nik`, or for a family `no_kk`, and optionally `nama`, `jumlah` for one round, `nama_bank`,
 * `nomor_rekening` and, for a village's BLT, `kriteria`. Rows that name nobody here are skipped and named. Problem masukan.tidak_sah.
 */
export const uploadPenerima = defineOfficeAct('anggaran', 'uploadPenerima', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'takeBackPenerima' },
  oleh: OWNERS,
  fields: { anggaran_id: Uuid, tabel: TableField, mulai_tahap: Type.Optional(NomorTahap) },
  hands: Type.Object({
    dicatat: Type.Integer(),
    tidak_ditambahkan: Type.Optional(Type.String()),
    ...WRONG_ROWS,
    ...FILE_ACCOUNT,
  }),
  table: { field: 'tabel', open: openNames },
  async preview(act, input, sheet) {
    const state = await lockDraft(act, input.anggaran_id)
    const { rows, wrong, account } = await readNames(act, input)
    const matched = await matchRows(act, state.anggaran, rows)
    const judged = await judgeNames(act, state, input, listWanted(matched))
    const compared = await compareNames(act, state, withOutcomes(matched, judged))
    if (sheet) {
      markWrong(sheet, wrong)
      markCompared(sheet, compared, resultOf)
      const absent = { ids: listAbsent(state, matched), kode_kabkota: state.anggaran.kode_kabkota }
      await checkAbsent(act, sheet, absent, (jumlah) => say('hasil_baris.tak_tercantum', { jumlah }))
      sheet.addLetter(countListed(state.anggaran, withOutcomes(matched, judged)))
    }
    return [
      ...wrongSections(wrong),
      ...(await lookComparison(act, summarizeRows(compared))),
      accountSection(account),
    ]
  },
  async run(act, input) {
    const { peristiwa_id: unggahan_id, anggaran_id } = input
    const { anggaran } = await lockDraft(act, anggaran_id)
    if ((await findUnggahan(act, unggahan_id))?.penarik_id) return { dicatat: 0 }
    const { rows, wrong, account } = await readNames(act, input)
    const matched = await matchRows(act, anggaran, rows)
    const judged = await addNames(act, input, listWanted(matched))
    const added = judged.filter((one) => typeof one !== 'string')
    const outcomes = withOutcomes(matched, judged)
    requireLetter('tabel', input, countListed(anggaran, outcomes))
    const assumed = noteAssumed(await openNames(act, input))
    await insertUnggahan(act, {
      unggahan_id,
      tindakan: 'uploadPenerima',
      anggaran_id,
      judul: [say('unggahan.penerima.judul', { jumlah: rows.length }), ...assumed].join('. '),
      semula: added.map(({ nama_id, individu_id }) => [nama_id, individu_id]),
      diulang: outcomes.flatMap(({ why, person }) => (why === 'sudah_ada' && person?.individu_id) || []),
      kode_kabkota: anggaran.kode_kabkota,
    })
    const skipped = Object.entries(WHY)
      .flatMap(([why, text]) =>
        tellSkipped(
          outcomes.filter((row) => row.why === why),
          text,
        ),
      )
      .join(' ')
    return {
      dicatat: added.length,
      ...(skipped && { tidak_ditambahkan: skipped }),
      ...handWrong(wrong),
      ...handAccount(account),
    }
  },
})

type SentTable = Answered & { anggaran_id: string; tabel: string }

async function openNames(act: Act, sent: SentTable): Promise<Reading<Column>> {
  const anggaran = await findServed(act, sent.anggaran_id)
  const kind = anggaran && hasKriteria(anggaran) ? describeBltTable() : TABLE
  return openReading(act, await openSentTable(act, 'tabel', sent.tabel), kind, sent)
}

/** A word that names no single criterion is asked about, and without an answer is not recorded. */
function describeBltTable(): TableKind<Column> {
  const isKnown = (cell: string): boolean => readKriteriaCell(cell) !== undefined || isRefusal(cell)
  const choices = listKriteriaChoices().map(({ value, text }) => ({ nilai: value, label: text }))
  return {
    ...TABLE,
    others: [...(TABLE.others ?? []), 'kriteria'],
    headings: { ...TABLE.headings, kriteria: 'kriteriablt kriteriabltdd kriteriakpm kriteriapenerima' },
    words: { kriteria: { isKnown, choices, isFreeText: true } },
  }
}

async function readNames(act: Act, sent: SentTable): Promise<ReadTable<Column>> {
  return readRows(await openNames(act, sent), TABLE, {
    kinds: { nik: 'identity', no_kk: 'identity', jumlah: 'number', nomor_rekening: 'account' },
    skips: 'onRequest',
    check({ nik, no_kk, jumlah, nama_bank, nomor_rekening }, fault) {
      if (!/^\d{16}$/.test(nik || no_kk) && !isMasked(nik))
        fault(nik || !no_kk ? 'nik' : 'no_kk', 'galat.enam_belas')
      if (!/^([1-9]\d{0,7})?$/.test(jumlah)) fault('jumlah', 'galat.jumlah_penerima')
      if (!/^(\d[\d .-]{3,32}\d)?$/.test(nomor_rekening)) fault('nomor_rekening', 'galat.nomor_rekening')
      if (nomor_rekening !== '' && nama_bank === '') fault('nama_bank', 'galat.required')
    },
  })
}

/** `why`: it adds nobody. For a stranger's name, `person` is the number's holder. */
type Matched = Row &
  Pick<Wanted, 'first'> & { person: Resident | undefined; isAlike: boolean; why: Skipped | null }

/** A card stands for the member whom the row names, or else for the family's head. */
async function matchRows(act: Act, anggaran: Anggaran, rows: readonly Row[]): Promise<Matched[]> {
  const all: Named[] = [...rows, ...rows.flatMap(({ replaced }) => replaced ?? [])]
  const unmasked = await findUnmasked(act, all)
  const nikOf = (row: Named): string => (isMasked(row.nik) ? (unmasked.get(row) ?? '') : row.nik)
  const byNik = await findByNikBulk(
    act,
    all.flatMap((row) => nikOf(row) || []),
  )
  const owners = await findNameable(
    act,
    anggaran,
    [...byNik.values()].map((one) => one.individu_id),
  )
  const cards = await findKeluargaOfCards(
    act,
    all.flatMap(({ nik, no_kk }) => (nik ? [] : no_kk)),
  )
  const members = await findResidents(
    act,
    anggaran,
    sql`${IS_OFFERED} and a.keluarga_id = any (${cards.map((one) => one.keluarga_id)}::uuid[])`,
  )
  const facts = await findFaktaBulk(
    act,
    [...owners.values(), ...members].map((one) => one.individu_id),
  )
  const withName = (one: Resident): Resident & { nama_lengkap: string } => ({
    ...one,
    nama_lengkap: facts.get(one.individu_id)?.nama_lengkap ?? '',
  })
  const byFamily = Map.groupBy(members.map(withName), ({ keluarga_id }) => keluarga_id)
  const byCard = new Map(cards.map(({ no_kk, keluarga_id }) => [no_kk, byFamily.get(keluarga_id) ?? []]))
  const peopleOf = (row: Named): ReturnType<typeof withName>[] =>
    row.nik
      ? [owners.get(byNik.get(nikOf(row))?.individu_id ?? '') ?? []].flat().map(withName)
      : (byCard.get(row.no_kk) ?? [])
  return mapPaced(rows, (row): Matched => {
    const people = peopleOf(row)
    const { meant, isAlike } = findMeant(row.nama, people)
    const isClear = isAlike ? meant.length === 1 : meant.length > 0
    const why = people.length > 0 ? 'nama_lain' : isMasked(row.nik) ? 'disamarkan' : 'tidak_ada'
    return {
      ...row,
      person: meant[0] ?? people[0],
      first: row.replaced && peopleOf(row.replaced)[0],
      isAlike: isAlike || unmasked.has(row),
      why: isClear ? judgeRow(row) : why,
    }
  })
}

/** Without a number, the replaced person's place is not found. Without a name, the account may be theirs. */
function judgeRow({ replaced, nama, nomor_rekening, kriteria = '' }: Row): Skipped | null {
  if (isRefusal(kriteria)) return 'ditolak'
  if (!replaced) return null
  const isVague = replaced.isOther ? !replaced.nik && !replaced.no_kk : nama === '' && nomor_rekening !== ''
  return isVague ? 'dua_orang' : null
}

type Terms = Pick<Wanted, 'nilai' | 'rekening' | 'kriteria'>

function listWanted(rows: readonly Matched[]): Wanted[] {
  return rows.flatMap((row) =>
    row.person && !row.why
      ? { ...readTerms(row), individu_id: row.person.individu_id, first: row.first }
      : [],
  )
}

function readTerms({ jumlah, nama_bank, nomor_rekening, kriteria = '' }: Row): Terms {
  const rekening = nomor_rekening ? { bank: nama_bank, nomor: nomor_rekening.replaceAll(/\D/g, '') } : null
  return { nilai: Number(jumlah) || undefined, rekening, kriteria: readKriteriaCell(kriteria) }
}

/** `judged`: for each of `listWanted`. */
function withOutcomes(rows: readonly Matched[], judged: readonly (Nama | Refusal)[]): Matched[] {
  const outcomes = judged.values()
  return rows.map((row) => {
    const outcome = row.why ?? outcomes.next().value
    return typeof outcome === 'string' ? { ...row, why: outcome } : row
  })
}

/** The rows beside the decrees and the draft. A file changes no place that is there already. */
async function compareNames(
  act: Act,
  { anggaran, signed, draft }: State,
  rows: readonly Matched[],
): Promise<ComparedRow[]> {
  const names = [...signed.flatMap((one) => one.names), ...draft].filter(({ berjalan }) => berjalan)
  const listed = new Map(names.map((one) => [one.individu_id, one]))
  const placeOf = ({ person }: Matched): Nama | undefined => listed.get(person?.individu_id ?? '')
  const payees = await openPayees(
    act,
    anggaran,
    rows.flatMap((row) => placeOf(row) ?? []),
  )
  const format = ({ nilai, rekening, kriteria }: Terms): string =>
    [
      formatRupiah(nilai ?? signed.at(-1)?.nilai ?? anggaran.nilai),
      ...(rekening ? [`${rekening.bank} ${rekening.nomor}`] : []),
      ...listKriteriaNotes(act, anggaran, kriteria ?? null),
    ].join(', ')
  return rows.map((row): ComparedRow => {
    const { why, person } = row
    const terms = readTerms(row)
    const said = { ...row, nomor: row.nik || row.no_kk, after: format(terms) }
    if (why === 'tidak_ada') return { ...said, kind: 'tak_ada', effect: say('unggahan.penerima.tidak_ada') }
    if (why === 'disamarkan') return { ...said, kind: 'tak_ada', effect: say('tabel.disamarkan') }
    const line = { ...said, individu_id: person?.individu_id }
    if (why === null) return { ...line, kind: 'baru', movesAid: true, effect: say('unggahan.penerima.baru') }
    if (why === 'nama_lain') return { ...line, kind: 'ragu' }
    const old = why === 'sudah_ada' && placeOf(row)
    if (!old) return { ...line, kind: 'berubah', effect: say(`unggahan.penerima.${why}`) }
    const { rekening = null, kriteria } = payees.get(old.nama_id) ?? {}
    const stored = { nilai: old.nilai ?? undefined, rekening, kriteria: kriteria ?? undefined }
    const before = format(stored)
    const after = format({
      nilai: terms.nilai ?? stored.nilai,
      rekening: terms.rekening ?? rekening,
      kriteria: terms.kriteria ?? stored.kriteria,
    })
    return {
      ...line,
      kind: before === after ? 'sama' : 'berubah',
      before,
      after,
      effect: say('unggahan.penerima.beda'),
    }
  })
}

/** A row that differs from the list changes nothing. */
function resultOf({ kind, effect = '' }: ComparedRow): DoorResult | null {
  return kind === 'berubah' || kind === 'tak_ada' ? { kind: 'keluar', text: effect } : null
}

/** The payees of the last round whom no row names. */
function listAbsent({ anggaran, signed, draft }: State, rows: readonly Matched[]): string[] {
  const ruling = { ...anggaran, mulai_tahap: 1, keperluan: null, names: draft }
  const places = listAllLines(anggaran, [...signed, ruling]).at(-1) ?? []
  const people = rows.flatMap(({ person }) => person ?? [])
  const named = new Set(people.flatMap((one) => [one.individu_id, holderOfNama(anggaran, one)]))
  return [...places].flatMap(([holder, { individu_id }]) =>
    named.has(holder) || named.has(individu_id) ? [] : individu_id,
  )
}

/** The file's people who have a place afterwards. */
function countListed(anggaran: Anggaran, outcomes: readonly Matched[]): Figures {
  const listed = outcomes.filter(({ why }) => why === null || why === 'sudah_ada')
  return { count: new Set(listed.map(({ person }) => person && holderOfNama(anggaran, person))).size }
}
