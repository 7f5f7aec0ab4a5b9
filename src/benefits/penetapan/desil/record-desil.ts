import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { readDesilCell } from '../../../core/penduduk/desil.ts'
import { insertDeciles } from '../../../core/penduduk/hunian/hunian-store.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { KodeKabkota, TableField, Tanggal } from '../../../core/perkara/fields.ts'
import { openSentTable, readRows, type TableKind } from '../../../core/table/read-table.ts'
import { type Answered, openReading } from '../../../core/table/table-act.ts'
import {
  accountSection,
  handAccount,
  handMisnamed,
  handWrong,
  MISNAMED,
  WRONG_ROWS,
  FILE_ACCOUNT,
  tellSkipped,
  wrongSections,
} from '../../../core/perkara/tell-table.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { say, showIn } from '../../../platform/lib/language.ts'
import { markDeciles } from '../../../core/penduduk/ubahan/uploads.ts'
import {
  type Comparison,
  lookComparison,
  readsPeople,
  summarizeRows,
} from '../../../core/perkara/unggahan/compared-rows.ts'
import { findUnggahan, insertUnggahan } from '../../../core/perkara/unggahan/unggahan-store.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { FAMILY_NAME_HEADINGS } from '../../../records/linkage/compare/judge-name.ts'
import { BATCH, type ComparedDesil, compareDesil, hideRanks, type Version } from './compare-desil.ts'
import { markCompared, markWrong } from '../../../core/perkara/unggahan/mark-rows.ts'
import type { DoorResult } from '../../../core/table/sheet-results.ts'

const Nama = Type.String({ minLength: 1, maxLength: 40, pattern: '^\\S' })

/**
 * Stores the desil of a regency's families from an external source: a table with the columns `no_kk` and `desil`, 1 to
 * 10, a range such as 6-10, or empty when the source has no rank.
 * Each error has its row and column; unless wrong rows are to be skipped, nothing is then
 * stored. Families that are not in the register, and rows whose `nama` is no member's, are skipped and counted. An existing version is not changed.
 * Problem masukan.tidak_sah.
 */
export const recordDesil = defineOfficeAct('desil', 'recordDesil', {
  correction: { by: 'takeBackDesil', text: 'versi' },
  oleh: ['admin_kabkota', 'pusdatin'],
  fields: {
    kode_kabkota: KodeKabkota,
    sumber_desil: Nama,
    versi: Nama,
    tanggal: Tanggal,
    tabel: TableField,
  },
  hands: Type.Object({
    dicatat: Type.Integer(),
    dilewati: Type.Integer(),
    ...MISNAMED,
    ...WRONG_ROWS,
    ...FILE_ACCOUNT,
  }),
  table: { field: 'tabel', open: openDesil },
  async preview(act, input, sheet) {
    const { rows, wrong, account } = await readDesil(act, input)
    const compared = await compareDesil(act, { ...input, sumber: input.sumber_desil }, rows)
    const loaded = compared.filter(({ isLoaded }) => isLoaded)
    const seen = readsPeople(act) ? compared : hideRanks(compared)
    if (sheet) {
      markWrong(sheet, wrong)
      markCompared(sheet, seen, (row) => resultOf(row, readsPeople(act)))
    }
    return [
      ...wrongSections(wrong),
      ...(await lookComparison(act, summarize(seen))),
      accountSection(account, tellSkipped(loaded, 'keluarganya sudah punya desil dari versi ini')),
    ]
  },
  async run(act, input) {
    const { peristiwa_id: unggahan_id, kode_kabkota, sumber_desil: sumber, versi, tanggal } = input
    const version = { sumber, versi, tanggal, kode_kabkota }
    const { rows, wrong, account } = await readDesil(act, input)
    if ((await findUnggahan(act, unggahan_id))?.penarik_id)
      return { dicatat: 0, dilewati: rows.length + wrong.length }
    const compare = (): Promise<ComparedDesil[]> => showIn('id', () => compareDesil(act, version, rows))
    // the answer counts what its sender sees; protected families get their deciles all the same
    const seen = await compare()
    const all = seesProtected(act.actor) ? seen : await withScope(act, SCOPE.protected, compare)
    const semula = await withScope(act, SCOPE.protected, () => storeRanks(act, version, [...seen, ...all]))
    const judul = `${sumber} ${versi}, ${loadWilayah().nama(kode_kabkota)}`
    await insertUnggahan(act, {
      unggahan_id,
      tindakan: 'recordDesil',
      judul,
      perbedaan: summarize(all),
      semula,
      kode_kabkota,
    })
    const dicatat = seen.filter(({ rank }) => rank).length
    const hasil = { dicatat, dilewati: rows.length - dicatat + wrong.length }
    const isi = { ...hasil, sumber, tanggal, versi }
    await recordAudit(act, { jenis: 'desil.record_desil', kode_kabkota, subject_id: null, isi })
    const misnamed = seen.filter(({ kind }) => kind === 'ragu')
    return { ...hasil, ...handMisnamed(misnamed), ...handWrong(wrong), ...handAccount(account) }
  },
})

function resultOf({ kind, isLoaded, movesAid, after }: ComparedDesil, seesRanks: boolean): DoorResult | null {
  if (isLoaded) return { kind: 'keluar', text: say('hasil_baris.desil.dimuat') }
  if (kind !== 'baru' && kind !== 'berubah') return null
  const text = say('hasil_baris.desil', { desil: after })
  if (!seesRanks) return { kind: 'ikut', text }
  return movesAid ? { kind, text, marks: ['desil'] } : { kind: 'ikut', text: say('unggahan.desil.lama') }
}

function summarize(rows: readonly ComparedDesil[]): Comparison {
  return summarizeRows(rows.filter(({ isLoaded }) => !isLoaded))
}

/** Returns the uploads that wait for a second person. */
async function storeRanks(act: Act, version: Version, rows: readonly ComparedDesil[]): Promise<string[]> {
  const ranks = [
    ...new Map(rows.flatMap(({ rank }) => (rank ? [[rank.keluarga_id, rank] as const] : []))).values(),
  ]
  const uploads: string[] = []
  for (let at = 0; at < ranks.length; at += BATCH) {
    const marked = await markDeciles(
      act,
      ranks.slice(at, at + BATCH).map((rank) => ({ ...rank, ...version })),
    )
    await insertDeciles(act, marked)
    if (marked[0]?.ubahan_id) uploads.push(marked[0].ubahan_id)
  }
  return uploads
}

const RANKS = [...Array.from({ length: 10 }, (_, n) => String(n + 1)), '6-10']

const TABLE: TableKind<'no_kk' | 'desil' | 'nama'> = {
  field: 'tabel',
  door: 'desil',
  mistakenFor: ['pembayaran', 'pergi'],
  columns: ['no_kk', 'desil'],
  others: ['nama'],
  takesFirst: ['nama'],
  headings: {
    nama: FAMILY_NAME_HEADINGS,
    desil: 'desilkesejahteraan desilnasional desildtsen peringkatdesil',
  },
  words: {
    desil: {
      choices: RANKS.map((nilai) => ({ nilai, label: nilai })),
      isKnown: (word) => readDesilCell(word) !== null,
    },
  },
  missing: 'galat.kolom_desil',
}

interface SentTable extends Answered {
  kode_kabkota: string
  tabel: string
}

async function openDesil(act: Act, sent: SentTable) {
  requireTugas(act, sent.kode_kabkota)
  return openReading(act, await openSentTable(act, 'tabel', sent.tabel), TABLE, sent)
}

async function readDesil(act: Act, sent: SentTable) {
  return readRows(await openDesil(act, sent), TABLE, {
    kinds: { no_kk: 'identity' },
    skips: 'onRequest',
    unique: 'no_kk',
    check({ no_kk, desil }, fault) {
      if (!/^[0-9]{16}$/.test(no_kk)) fault('no_kk', 'galat.enam_belas')
      if (!readDesilCell(desil)) fault('desil', 'galat.desil')
    },
  })
}
