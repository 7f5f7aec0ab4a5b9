import { Type } from 'typebox'
import { type Act, requireTugas } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { storeAlsoProtected } from '../../platform/db/protection.ts'
import { type Rank, readDesilCell } from '../../core/penduduk/desil.ts'
import { recordDesilBulk } from '../../core/penduduk/hunian-store.ts'
import type { NewDesil } from '../../core/penduduk/keluarga.ts'
import { findKeluargaOfCards } from '../../core/penduduk/keluarga-store.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { KodeKabkota, TableField, Tanggal } from '../../core/perkara/fields.ts'
import { openSentTable, readRows, type TableKind } from '../../core/table/read-table.ts'
import { type Answered, openReading } from '../../core/table/table-act.ts'
import {
  accountSection,
  firstRowsSection,
  handAccount,
  handWrong,
  WRONG_ROWS,
  RINCIAN,
  tellSkipped,
  wrongSections,
} from '../../core/perkara/tell-table.ts'

const Nama = Type.String({ minLength: 1, maxLength: 40, pattern: '^\\S' })
const BATCH = 5000

/**
 * Stores the desil of a regency's families from an external source: a table with the columns `no_kk` and `desil`, 1 to
 * 10, a range such as 6-10, or empty when the source has no rank.
 * Each error has its row and column; unless wrong rows are to be skipped, nothing is then
 * stored. Families that are not in the register are skipped and counted. An existing version is not changed.
 * Problem masukan.tidak_sah.
 */
export const recordDesil = defineOfficeAct('desil', 'recordDesil', {
  correction: { by: 'recordDesil', text: 'versi' },
  oleh: ['admin_kabkota', 'pusdatin'],
  fields: {
    kode_kabkota: KodeKabkota,
    sumber_desil: Nama,
    versi: Nama,
    tanggal: Tanggal,
    tabel: TableField,
  },
  hands: Type.Object({ dicatat: Type.Integer(), dilewati: Type.Integer(), ...WRONG_ROWS, ...RINCIAN }),
  table: { field: 'tabel', open: openDesil },
  async preview(act, input) {
    const { kode_kabkota } = input
    const { rows, wrong, account } = await readDesil(act, input)
    const known = new Set<string>()
    for (let at = 0; at < rows.length; at += BATCH) {
      const cards = rows.slice(at, at + BATCH).map(({ no_kk }) => no_kk)
      for (const one of await findKeluargaOfCards(act, cards))
        if (one.kode_kabkota === kode_kabkota) known.add(one.no_kk)
    }
    const unknown = rows.filter(({ no_kk }) => !known.has(no_kk))
    return [
      ...wrongSections(wrong),
      accountSection(account, tellSkipped(unknown, 'keluarganya tidak ada di register')),
      firstRowsSection(['No. KK', 'Desil'], rows, ({ no_kk, desil }) => [no_kk, desil || 'belum ada']),
    ]
  },
  async run(act, input) {
    const { kode_kabkota, sumber_desil: sumber, versi, tanggal } = input
    const { read, wrong, account } = await readDesil(act, input)
    let dicatat = 0
    for (let at = 0; at < read.length; at += BATCH) {
      const desilOf = new Map(read.slice(at, at + BATCH))
      dicatat += await storeAlsoProtected(act, async () => {
        const rows = await findFamilies(act, kode_kabkota, desilOf)
        return recordDesilBulk(
          act,
          rows.map((row) => ({ ...row, sumber, versi, tanggal })),
        )
      })
    }
    const hasil = { dicatat, dilewati: read.length - dicatat + wrong.length }
    const isi = { ...hasil, sumber, tanggal, versi }
    await recordAudit(act, { jenis: 'desil.record_desil', kode_kabkota, subject_id: null, isi })
    return { ...hasil, ...handWrong(wrong), ...handAccount(account) }
  },
})

type Family = Pick<NewDesil, 'keluarga_id' | 'desil' | 'desil_sampai' | 'kode_kabkota'>

async function findFamilies(
  act: Act,
  kode_kabkota: string,
  desilOf: ReadonlyMap<string, Rank | null>,
): Promise<Family[]> {
  const found = await findKeluargaOfCards(act, [...desilOf.keys()])
  return found
    .filter((one) => one.kode_kabkota === kode_kabkota)
    .map(({ no_kk, keluarga_id }) => ({ keluarga_id, desil: null, ...desilOf.get(no_kk), kode_kabkota }))
}

const RANKS = [...Array.from({ length: 10 }, (_, n) => String(n + 1)), '6-10']

const TABLE: TableKind<'no_kk' | 'desil'> = {
  field: 'tabel',
  door: 'desil',
  columns: ['no_kk', 'desil'],
  headings: { desil: 'desilkesejahteraan desilnasional desildtsen peringkatdesil' },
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

/** `read`: the table as [no_kk, desil]. */
async function readDesil(act: Act, sent: SentTable) {
  const table = await readRows(await openDesil(act, sent), TABLE, {
    kinds: { no_kk: 'code' },
    skips: 'onRequest',
    unique: 'no_kk',
    check({ no_kk, desil }, fault) {
      if (!/^[0-9]{16}$/.test(no_kk)) fault('no_kk', 'galat.enam_belas')
      if (!readDesilCell(desil)) fault('desil', 'galat.desil')
    },
  })
  return { ...table, read: table.rows.map(({ no_kk, desil }) => [no_kk, readDesilCell(desil)] as const) }
}
