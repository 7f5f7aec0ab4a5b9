import { sql } from 'kysely'
import { Type } from 'typebox'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { readRows, type TableKind } from '../../core/table/read-table.ts'
import { accountSection, handAccount, FILE_ACCOUNT } from '../../core/perkara/tell-table.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { countLeast, drawAreas, type FrameRow, LEAST_PER_STRATUM } from './draw.ts'
import { noteLikeStrata } from './read-sample.ts'
import { openUpload, readCount, requireSound, Upload, type Wrong } from './read-upload.ts'
import { auditSurvei, findFrame, listBlok, lockSurvei, PENELITI, seedOf } from './survei-store.ts'
import type { Reading } from '../../core/table/table-reading.ts'
import type { Act } from '../../platform/audit/act.ts'
import type { Answered } from '../../core/table/table-act.ts'
import type { Account } from '../../platform/lib/formats/table/table-account.ts'
import type { Survei } from './published-store.ts'

const FIELD = 'berkas_kerangka'
const MOST_BLOK = 1000
const MOST_LETTERS = 100

type Column = 'strata' | 'psu' | 'kode_desa' | 'jumlah_keluarga' | 'jatah'

const TABLE: TableKind<Column> = {
  field: FIELD,
  columns: ['strata', 'psu', 'kode_desa', 'jumlah_keluarga'],
  others: ['jatah'],
  missing: 'galat.kolom_kerangka',
}

/** Stores all areas of the regency, in place of an earlier frame. Problems: masukan.tidak_sah, survei.sudah_diundi. */
export const recordKerangka = defineOfficeAct('survei', 'recordKerangka', {
  correction: 'again',
  oleh: PENELITI,
  isFromRow: true,
  fields: { survei_id: Uuid, [FIELD]: Upload },
  hands: Type.Object(FILE_ACCOUNT),
  table: { field: FIELD, open: (act, input) => openUpload(act, input[FIELD], TABLE, input) },
  preview: async (act, input) => [accountSection((await readSent(act, input)).account)],
  async run(act, input) {
    const { peristiwa_id: kerangka_id, survei_id } = input
    const { survei, rows, account } = await readSent(act, input)
    const { kode_kabkota } = survei
    const urutan = (await findFrame(act, survei)).urutan + 1
    const row = { survei_id, urutan, kerangka_id, isi: { rows }, kode_kabkota }
    if ((await insertRows(act.tx, 'survei_kerangka', [row], sql`do nothing`)) > 0)
      await auditSurvei(act, 'recordKerangka', survei, { jumlah: rows.length })
    return handAccount(account)
  },
})

/** Draws the areas, once. Problems: survei.tanpa_kerangka, survei.sudah_diundi, masukan.tidak_sah. */
export const drawBlok = defineOfficeAct('survei', 'drawBlok', {
  correction: { final: 'undian' },
  oleh: PENELITI,
  isFromRow: true,
  fields: { survei_id: Uuid, jumlah_blok: Type.Integer({ minimum: 1, maximum: MOST_BLOK }) },
  async run(act, { survei_id, jumlah_blok }) {
    const survei = await lockSurvei(act, survei_id)
    const known = await listBlok(act, survei)
    if (known.length === jumlah_blok) return
    if (known.length > 0) throw new Problem('survei.sudah_diundi')
    const { frame } = await findFrame(act, survei)
    if (frame.length === 0) throw new Problem('survei.tanpa_kerangka')
    const wrong = (key: string, tertulis: number) =>
      new Problem('masukan.tidak_sah', {}, undefined, { jumlah_blok: { key, tertulis } })
    const least = countLeast(frame)
    if (jumlah_blok < least) throw wrong('galat.blok_sedikit', least)
    const areas = drawAreas(frame, jumlah_blok, seedOf(act, survei_id))
    if (areas.length < jumlah_blok) throw wrong('galat.blok_banyak', areas.length)
    const rows = areas.map((area) => ({ ...area, survei_id, kode_kabkota: survei.kode_kabkota }))
    await insertRows(act.tx, 'survei_blok', rows)
    await auditSurvei(act, 'drawBlok', survei, { jumlah: rows.length })
  },
})

async function readSent(
  act: Act,
  sent: Answered & { survei_id: string; [FIELD]: string },
): Promise<{ survei: Survei; rows: FrameRow[]; account: Account }> {
  const survei = await lockSurvei(act, sent.survei_id)
  if ((await listBlok(act, survei)).length > 0) throw new Problem('survei.sudah_diundi')
  return {
    survei,
    ...(await readFrame(await openUpload(act, sent[FIELD], TABLE, sent), survei.kode_kabkota)),
  }
}

async function readFrame(reading: Reading<Column>, kode_kabkota: string) {
  const wilayah = loadWilayah()
  const { rows: table, account } = await readRows(reading, TABLE, {
    kinds: { kode_desa: 'code', jumlah_keluarga: 'number', jatah: 'number' },
    check(row, fault) {
      for (const column of ['strata', 'psu'] as const)
        if (row[column] === '') fault(column, 'galat.required')
        else if (row[column].length > MOST_LETTERS) fault(column, 'galat.maxLength')
      const kode = row.kode_desa
      if (kode.length !== 10 || !kode.startsWith(kode_kabkota) || !wilayah.find(kode))
        fault('kode_desa', 'galat.desa_survei')
      if (readCount(row.jumlah_keluarga) === null) fault('jumlah_keluarga', 'galat.bulat')
      if (row.jatah !== '' && (readCount(row.jatah) ?? 0) < LEAST_PER_STRATUM) fault('jatah', 'galat.jatah')
    },
  })
  const given = table.filter((row) => row.jatah !== '')
  const jatahOf = new Map(given.toReversed().map((row) => [row.strata, readCount(row.jatah)]))
  const twice = [...Map.groupBy(table, (row) => `${row.strata}\0${row.psu}`).values()].flatMap((same) =>
    same.slice(1),
  )
  const other = given.filter((row) => readCount(row.jatah) !== jatahOf.get(row.strata))
  requireSound(FIELD, table, [
    ...twice.map(({ at }): Wrong => [`${at}.psu`, 'galat.psu_ganda']),
    ...other.map(({ at }): Wrong => [`${at}.jatah`, 'galat.jatah']),
  ])
  const rows = table.map(
    (row): FrameRow => ({
      strata: row.strata,
      psu: row.psu,
      kode_desa: row.kode_desa,
      jumlah_keluarga: readCount(row.jumlah_keluarga) ?? 1,
      jatah: jatahOf.get(row.strata) ?? null,
    }),
  )
  return { rows, account: { ...account, notes: [...account.notes, ...noteLikeStrata(rows)] } }
}
