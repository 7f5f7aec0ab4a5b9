import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { ERASURE, KodeKabkota } from '../../../core/perkara/fields.ts'
import type { Look } from '../../../core/perkara/look.ts'
import { openSentTable, readRows, type TableKind } from '../../../core/table/read-table.ts'
import { type Answered, openReading } from '../../../core/table/table-act.ts'
import {
  accountSection,
  handAccount,
  handWrong,
  FILE_ACCOUNT,
  WRONG_ROWS,
  wrongSections,
} from '../../../core/perkara/tell-table.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { markWrong } from '../../../core/perkara/unggahan/mark-rows.ts'

const MOST_PEOPLE = 20_000_000
const FIELD = 'tabel_penduduk'

/**
 * Records how many people live in a regency, and in its subdistricts and villages as far as it is known, with the source: the open
 * figures are then also given per population. With one error a program stores nothing. Problem masukan.tidak_sah.
 */
export const recordPenduduk = defineOfficeAct('jumlah_penduduk', 'recordPenduduk', {
  correction: 'again',
  oleh: ['admin_kabkota', 'pusdatin'],
  fields: {
    kode_kabkota: KodeKabkota,
    tahun: Type.Integer({ minimum: 2000, maximum: 2100 }),
    sumber_penduduk: Type.String({ minLength: 3, maxLength: 100, pattern: '\\S' }),
    jumlah_penduduk: Type.Integer({ minimum: 1, maximum: MOST_PEOPLE }),
    [FIELD]: Type.Optional(
      Type.String({ maxLength: LIMITS.fileBytes, contentMediaType: 'text/csv', [ERASURE]: 'nobody' }),
    ),
  },
  hands: Type.Object({ dicatat: Type.Integer(), ...WRONG_ROWS, ...FILE_ACCOUNT }),
  table: { field: FIELD, open: openPlaces },
  async preview(act, input, sheet) {
    const table = await readPlaces(act, input)
    if (!table) return []
    const wilayah = loadWilayah()
    sheet?.set(table.rows, ({ kode_wilayah, jumlah }) => ({
      kind: 'ikut',
      text: `${wilayah.find(kode_wilayah)?.nama ?? 'tidak dikenal'}, ${formatAngka('id', Number(jumlah))}`,
    }))
    if (sheet) markWrong(sheet, table.wrong)
    return [...wrongSections(table.wrong), accountSection(table.account)]
  },
  async run(act, { peristiwa_id, kode_kabkota, tahun, sumber_penduduk: sumber, jumlah_penduduk, ...more }) {
    const tugas = requireTugas(act, kode_kabkota)
    if (tahun > act.now.getUTCFullYear())
      throw new Problem('masukan.tidak_sah', {}, undefined, { tahun: 'galat.tahun_depan' })
    const table = await readPlaces(act, { ...more, kode_kabkota })
    const inside = (table?.rows ?? []).map(({ kode_wilayah, jumlah }) => ({
      kode_wilayah,
      jumlah: Number(jumlah),
    }))
    const { petugas_id, peran } = act.actor
    const shared = { peristiwa_id, tahun, sumber, petugas_id, peran, tugas, kode_kabkota }
    const places = [{ kode_wilayah: kode_kabkota, jumlah: jumlah_penduduk }, ...inside]
    const dicatat = await insertRows(
      act.tx,
      'jumlah_penduduk',
      places.map((one) => ({ ...one, ...shared })),
      sql`do nothing`,
    )
    if (dicatat > 0)
      await recordAudit(act, {
        ...{ jenis: 'jumlah_penduduk.record', kode_kabkota, subject_id: null },
        isi: { peristiwa_id, tahun, sumber, dicatat },
      })
    return { dicatat, ...handWrong(table?.wrong ?? []), ...(table && handAccount(table.account)) }
  },
})

const TABLE: TableKind<'kode_wilayah' | 'jumlah'> = {
  field: FIELD,
  door: 'penduduk',
  columns: ['kode_wilayah', 'jumlah'],
  headings: {
    kode_wilayah: 'kode kodedesa kodekelurahan kodedesakelurahan kodekecamatan kodekemendagri',
    jumlah: 'jml total penduduk jumlahpenduduk jmlpenduduk totalpenduduk jiwa jumlahjiwa',
  },
  missing: 'galat.kolom_penduduk',
}

interface SentTable extends Answered {
  kode_kabkota: string
  [FIELD]?: string
}

/** Null without a table. */
async function openPlaces(act: Act, sent: SentTable) {
  requireTugas(act, sent.kode_kabkota)
  const table = sent[FIELD]
  return table?.trim() ? openReading(act, await openSentTable(act, FIELD, table), TABLE, sent) : null
}

async function readPlaces(act: Act, sent: SentTable) {
  const { kode_kabkota } = sent
  const reading = await openPlaces(act, sent)
  if (!reading) return null
  return readRows(reading, TABLE, {
    skips: 'onSheet',
    unique: 'kode_wilayah',
    kinds: { kode_wilayah: 'code', jumlah: 'number' },
    check({ kode_wilayah: kode, jumlah }, fault) {
      if (!/^[0-9]{6}([0-9]{4})?$/.test(kode) || !kode.startsWith(kode_kabkota))
        fault('kode_wilayah', 'galat.kode_di_sini')
      if (!/^[1-9][0-9]{0,7}$/.test(jumlah)) fault('jumlah', 'galat.jumlah_orang')
    },
  })
}

/** The newest number of each regency that the officer works for, and how many places inside it have one. */
export async function lookPenduduk({ tx }: Act): Promise<Look> {
  const { rows } = await sql<{ nama: string; tahun: number; jumlah: number; sumber: string; dalam: number }>`
    select distinct on (p.kode_kabkota) w.nama, p.tahun, p.jumlah, p.sumber,
      (select count(distinct d.kode_wilayah)::int from jumlah_penduduk d
        where d.kode_kabkota = p.kode_kabkota and d.kode_wilayah <> p.kode_kabkota) as dalam
    from jumlah_penduduk p join wilayah w on w.kode = p.kode_kabkota
    where p.kode_wilayah = p.kode_kabkota
    order by p.kode_kabkota, p.tahun desc, p.waktu desc`.execute(tx)
  return {
    sections: [
      {
        title: 'Yang dipakai di halaman Angka bulanan',
        columns: ['Daerah', 'Tahun', 'Penduduk', 'Sumber', 'Kecamatan dan desa yang diketahui'],
        rows: rows.map((one) => [
          one.nama,
          String(one.tahun),
          formatAngka('id', one.jumlah),
          one.sumber,
          formatAngka('id', one.dalam),
        ]),
      },
    ],
  }
}
