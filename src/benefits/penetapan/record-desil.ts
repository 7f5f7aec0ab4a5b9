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
import { openSentTable, readTable } from '../../core/perkara/read-table.ts'
import {
  accountSection,
  firstRowsSection,
  handAccount,
  RINCIAN,
  tellSkipped,
} from '../../core/perkara/tell-table.ts'

const Nama = Type.String({ minLength: 1, maxLength: 40, pattern: '^\\S' })
const BATCH = 5000

/**
 * Stores the desil of a regency's families from an external source: a table with the columns `no_kk` and `desil`, 1 to
 * 10, a range such as 6-10, or empty when the source has no rank.
 * With one error nothing is stored; each error has its row
 * and column. Families that are not in the register are skipped and counted. An existing version is not changed.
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
  hands: Type.Object({ dicatat: Type.Integer(), dilewati: Type.Integer(), ...RINCIAN }),
  async preview(act, { tabel, kode_kabkota }) {
    requireTugas(act, kode_kabkota)
    const { rows, account } = await readDesil(act, tabel)
    const known = new Set<string>()
    for (let at = 0; at < rows.length; at += BATCH) {
      const cards = rows.slice(at, at + BATCH).map(({ no_kk }) => no_kk)
      for (const one of await findKeluargaOfCards(act, cards))
        if (one.kode_kabkota === kode_kabkota) known.add(one.no_kk)
    }
    const unknown = rows.filter(({ no_kk }) => !known.has(no_kk))
    return [
      accountSection(account, tellSkipped(unknown, 'keluarganya tidak ada di register')),
      firstRowsSection(['No. KK', 'Desil'], rows, ({ no_kk, desil }) => [no_kk, desil || 'belum ada']),
    ]
  },
  async run(act, { tabel, kode_kabkota, sumber_desil: sumber, versi, tanggal }) {
    requireTugas(act, kode_kabkota)
    const { read, account } = await readDesil(act, tabel)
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
    const hasil = { dicatat, dilewati: read.length - dicatat }
    const isi = { ...hasil, sumber, tanggal, versi }
    await recordAudit(act, { jenis: 'desil.record_desil', kode_kabkota, subject_id: null, isi })
    return { ...hasil, ...handAccount(account) }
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

/** `read`: the table as [no_kk, desil]. */
async function readDesil(act: Act, tabel: string) {
  const seen = new Set<string>()
  const { rows, account } = await readTable(await openSentTable(act, 'tabel', tabel), {
    field: 'tabel',
    columns: ['no_kk', 'desil'],
    headings: { desil: 'desilkesejahteraan desilnasional desildtsen peringkatdesil' },
    kinds: { no_kk: 'code' },
    missing: 'galat.kolom_desil',
    check({ no_kk, desil }, fault) {
      if (!/^[0-9]{16}$/.test(no_kk)) fault('no_kk', 'galat.enam_belas')
      else if (seen.has(no_kk)) fault('no_kk', 'galat.dua_kali')
      if (!readDesilCell(desil)) fault('desil', 'galat.desil')
      seen.add(no_kk)
    },
  })
  const read = rows.map(({ no_kk, desil }) => [no_kk, readDesilCell(desil)] as const)
  return { read, rows, account }
}
